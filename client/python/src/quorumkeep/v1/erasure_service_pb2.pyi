# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class ErasurePhase(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    ERASURE_PHASE_UNSPECIFIED: _ClassVar[ErasurePhase]
    ERASURE_PHASE_IDLE: _ClassVar[ErasurePhase]
    ERASURE_PHASE_DISTRIBUTING: _ClassVar[ErasurePhase]
    ERASURE_PHASE_REWRAPPING: _ClassVar[ErasurePhase]
    ERASURE_PHASE_PURGING: _ClassVar[ErasurePhase]
ERASURE_PHASE_UNSPECIFIED: ErasurePhase
ERASURE_PHASE_IDLE: ErasurePhase
ERASURE_PHASE_DISTRIBUTING: ErasurePhase
ERASURE_PHASE_REWRAPPING: ErasurePhase
ERASURE_PHASE_PURGING: ErasurePhase

class Erasure(_message.Message):
    __slots__ = ("phase", "epoch", "materials", "destroyed_versions", "certificates", "last_complete_time", "from_epoch", "to_epoch", "start_time", "started_by", "reason", "total", "remaining", "members", "skipped_listeners")
    PHASE_FIELD_NUMBER: _ClassVar[int]
    EPOCH_FIELD_NUMBER: _ClassVar[int]
    MATERIALS_FIELD_NUMBER: _ClassVar[int]
    DESTROYED_VERSIONS_FIELD_NUMBER: _ClassVar[int]
    CERTIFICATES_FIELD_NUMBER: _ClassVar[int]
    LAST_COMPLETE_TIME_FIELD_NUMBER: _ClassVar[int]
    FROM_EPOCH_FIELD_NUMBER: _ClassVar[int]
    TO_EPOCH_FIELD_NUMBER: _ClassVar[int]
    START_TIME_FIELD_NUMBER: _ClassVar[int]
    STARTED_BY_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    TOTAL_FIELD_NUMBER: _ClassVar[int]
    REMAINING_FIELD_NUMBER: _ClassVar[int]
    MEMBERS_FIELD_NUMBER: _ClassVar[int]
    SKIPPED_LISTENERS_FIELD_NUMBER: _ClassVar[int]
    phase: ErasurePhase
    epoch: int
    materials: int
    destroyed_versions: int
    certificates: int
    last_complete_time: _timestamp_pb2.Timestamp
    from_epoch: int
    to_epoch: int
    start_time: _timestamp_pb2.Timestamp
    started_by: str
    reason: str
    total: int
    remaining: int
    members: _containers.RepeatedCompositeFieldContainer[ErasureMember]
    skipped_listeners: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, phase: _Optional[_Union[ErasurePhase, str]] = ..., epoch: _Optional[int] = ..., materials: _Optional[int] = ..., destroyed_versions: _Optional[int] = ..., certificates: _Optional[int] = ..., last_complete_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., from_epoch: _Optional[int] = ..., to_epoch: _Optional[int] = ..., start_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., started_by: _Optional[str] = ..., reason: _Optional[str] = ..., total: _Optional[int] = ..., remaining: _Optional[int] = ..., members: _Optional[_Iterable[_Union[ErasureMember, _Mapping]]] = ..., skipped_listeners: _Optional[_Iterable[str]] = ...) -> None: ...

class ErasureMember(_message.Message):
    __slots__ = ("node", "holds_secret", "attestation")
    NODE_FIELD_NUMBER: _ClassVar[int]
    HOLDS_SECRET_FIELD_NUMBER: _ClassVar[int]
    ATTESTATION_FIELD_NUMBER: _ClassVar[int]
    node: str
    holds_secret: bool
    attestation: Attestation
    def __init__(self, node: _Optional[str] = ..., holds_secret: _Optional[bool] = ..., attestation: _Optional[_Union[Attestation, _Mapping]] = ...) -> None: ...

class Attestation(_message.Message):
    __slots__ = ("node", "time", "snapshot_index", "first_log_index")
    NODE_FIELD_NUMBER: _ClassVar[int]
    TIME_FIELD_NUMBER: _ClassVar[int]
    SNAPSHOT_INDEX_FIELD_NUMBER: _ClassVar[int]
    FIRST_LOG_INDEX_FIELD_NUMBER: _ClassVar[int]
    node: str
    time: _timestamp_pb2.Timestamp
    snapshot_index: int
    first_log_index: int
    def __init__(self, node: _Optional[str] = ..., time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., snapshot_index: _Optional[int] = ..., first_log_index: _Optional[int] = ...) -> None: ...

class ErasureCertificate(_message.Message):
    __slots__ = ("number", "epoch", "start_time", "turn_time", "complete_time", "started_by", "reason", "destroyed_versions", "rewrapped", "attestations", "skipped_listeners", "forgotten_archives")
    NUMBER_FIELD_NUMBER: _ClassVar[int]
    EPOCH_FIELD_NUMBER: _ClassVar[int]
    START_TIME_FIELD_NUMBER: _ClassVar[int]
    TURN_TIME_FIELD_NUMBER: _ClassVar[int]
    COMPLETE_TIME_FIELD_NUMBER: _ClassVar[int]
    STARTED_BY_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    DESTROYED_VERSIONS_FIELD_NUMBER: _ClassVar[int]
    REWRAPPED_FIELD_NUMBER: _ClassVar[int]
    ATTESTATIONS_FIELD_NUMBER: _ClassVar[int]
    SKIPPED_LISTENERS_FIELD_NUMBER: _ClassVar[int]
    FORGOTTEN_ARCHIVES_FIELD_NUMBER: _ClassVar[int]
    number: int
    epoch: int
    start_time: _timestamp_pb2.Timestamp
    turn_time: _timestamp_pb2.Timestamp
    complete_time: _timestamp_pb2.Timestamp
    started_by: str
    reason: str
    destroyed_versions: int
    rewrapped: int
    attestations: _containers.RepeatedCompositeFieldContainer[Attestation]
    skipped_listeners: _containers.RepeatedScalarFieldContainer[str]
    forgotten_archives: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, number: _Optional[int] = ..., epoch: _Optional[int] = ..., start_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., turn_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., complete_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., started_by: _Optional[str] = ..., reason: _Optional[str] = ..., destroyed_versions: _Optional[int] = ..., rewrapped: _Optional[int] = ..., attestations: _Optional[_Iterable[_Union[Attestation, _Mapping]]] = ..., skipped_listeners: _Optional[_Iterable[str]] = ..., forgotten_archives: _Optional[_Iterable[str]] = ...) -> None: ...

class FinalizeDestructionRequest(_message.Message):
    __slots__ = ("reason", "request_id")
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    reason: str
    request_id: str
    def __init__(self, reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class FinalizeDestructionResponse(_message.Message):
    __slots__ = ("erasure",)
    ERASURE_FIELD_NUMBER: _ClassVar[int]
    erasure: Erasure
    def __init__(self, erasure: _Optional[_Union[Erasure, _Mapping]] = ...) -> None: ...

class GetErasureRequest(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class GetErasureResponse(_message.Message):
    __slots__ = ("erasure",)
    ERASURE_FIELD_NUMBER: _ClassVar[int]
    erasure: Erasure
    def __init__(self, erasure: _Optional[_Union[Erasure, _Mapping]] = ...) -> None: ...

class ListErasuresRequest(_message.Message):
    __slots__ = ("page_size", "page_token")
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    page_size: int
    page_token: str
    def __init__(self, page_size: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ListErasuresResponse(_message.Message):
    __slots__ = ("certificates", "next_page_token")
    CERTIFICATES_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    certificates: _containers.RepeatedCompositeFieldContainer[ErasureCertificate]
    next_page_token: str
    def __init__(self, certificates: _Optional[_Iterable[_Union[ErasureCertificate, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...
