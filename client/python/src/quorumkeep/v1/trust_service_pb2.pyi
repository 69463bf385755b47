# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from quorumkeep.v1 import resources_pb2 as _resources_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class TrustKind(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    TRUST_KIND_UNSPECIFIED: _ClassVar[TrustKind]
    TRUST_KIND_UNSEAL_KEY: _ClassVar[TrustKind]
    TRUST_KIND_RECOVERY_KEY: _ClassVar[TrustKind]
    TRUST_KIND_CLIENT_CA: _ClassVar[TrustKind]
    TRUST_KIND_CLUSTER_CA: _ClassVar[TrustKind]
    TRUST_KIND_CERTIFICATE: _ClassVar[TrustKind]
    TRUST_KIND_UNKNOWN: _ClassVar[TrustKind]

class TrustStatus(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    TRUST_STATUS_UNSPECIFIED: _ClassVar[TrustStatus]
    TRUST_STATUS_CURRENT: _ClassVar[TrustStatus]
    TRUST_STATUS_UNUSED: _ClassVar[TrustStatus]
    TRUST_STATUS_RETIRED: _ClassVar[TrustStatus]
TRUST_KIND_UNSPECIFIED: TrustKind
TRUST_KIND_UNSEAL_KEY: TrustKind
TRUST_KIND_RECOVERY_KEY: TrustKind
TRUST_KIND_CLIENT_CA: TrustKind
TRUST_KIND_CLUSTER_CA: TrustKind
TRUST_KIND_CERTIFICATE: TrustKind
TRUST_KIND_UNKNOWN: TrustKind
TRUST_STATUS_UNSPECIFIED: TrustStatus
TRUST_STATUS_CURRENT: TrustStatus
TRUST_STATUS_UNUSED: TrustStatus
TRUST_STATUS_RETIRED: TrustStatus

class TrustEntry(_message.Message):
    __slots__ = ("kind", "status", "fingerprint", "nodes", "principal", "issued_before", "retire_time")
    KIND_FIELD_NUMBER: _ClassVar[int]
    STATUS_FIELD_NUMBER: _ClassVar[int]
    FINGERPRINT_FIELD_NUMBER: _ClassVar[int]
    NODES_FIELD_NUMBER: _ClassVar[int]
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    ISSUED_BEFORE_FIELD_NUMBER: _ClassVar[int]
    RETIRE_TIME_FIELD_NUMBER: _ClassVar[int]
    kind: TrustKind
    status: TrustStatus
    fingerprint: str
    nodes: _containers.RepeatedScalarFieldContainer[str]
    principal: str
    issued_before: _timestamp_pb2.Timestamp
    retire_time: _timestamp_pb2.Timestamp
    def __init__(self, kind: _Optional[_Union[TrustKind, str]] = ..., status: _Optional[_Union[TrustStatus, str]] = ..., fingerprint: _Optional[str] = ..., nodes: _Optional[_Iterable[str]] = ..., principal: _Optional[str] = ..., issued_before: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., retire_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class ListTrustRequest(_message.Message):
    __slots__ = ("page_size", "page_token")
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    page_size: int
    page_token: str
    def __init__(self, page_size: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ListTrustResponse(_message.Message):
    __slots__ = ("entries", "next_page_token")
    ENTRIES_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    entries: _containers.RepeatedCompositeFieldContainer[TrustEntry]
    next_page_token: str
    def __init__(self, entries: _Optional[_Iterable[_Union[TrustEntry, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class RevokeCertificateRequest(_message.Message):
    __slots__ = ("principal", "fingerprint", "issued_before", "reason", "request_id")
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    FINGERPRINT_FIELD_NUMBER: _ClassVar[int]
    ISSUED_BEFORE_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    principal: str
    fingerprint: str
    issued_before: _timestamp_pb2.Timestamp
    reason: str
    request_id: str
    def __init__(self, principal: _Optional[str] = ..., fingerprint: _Optional[str] = ..., issued_before: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class RevokeCertificateResponse(_message.Message):
    __slots__ = ("entry", "offsite", "warnings")
    ENTRY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    WARNINGS_FIELD_NUMBER: _ClassVar[int]
    entry: TrustEntry
    offsite: _resources_pb2.OffsiteConfirmation
    warnings: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, entry: _Optional[_Union[TrustEntry, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ..., warnings: _Optional[_Iterable[str]] = ...) -> None: ...

class RetireTrustedKeyRequest(_message.Message):
    __slots__ = ("fingerprint", "reason", "request_id")
    FINGERPRINT_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    fingerprint: str
    reason: str
    request_id: str
    def __init__(self, fingerprint: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class RetireTrustedKeyResponse(_message.Message):
    __slots__ = ("entry", "offsite")
    ENTRY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    entry: TrustEntry
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, entry: _Optional[_Union[TrustEntry, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...
