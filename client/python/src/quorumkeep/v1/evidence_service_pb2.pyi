# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from quorumkeep.v1 import audit_service_pb2 as _audit_service_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class DrillOutcome(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    DRILL_OUTCOME_UNSPECIFIED: _ClassVar[DrillOutcome]
    DRILL_OUTCOME_PASSED: _ClassVar[DrillOutcome]
    DRILL_OUTCOME_FAILED: _ClassVar[DrillOutcome]
DRILL_OUTCOME_UNSPECIFIED: DrillOutcome
DRILL_OUTCOME_PASSED: DrillOutcome
DRILL_OUTCOME_FAILED: DrillOutcome

class SignReportRequest(_message.Message):
    __slots__ = ("content_sha256", "citations_sha256", "title", "request_id")
    CONTENT_SHA256_FIELD_NUMBER: _ClassVar[int]
    CITATIONS_SHA256_FIELD_NUMBER: _ClassVar[int]
    TITLE_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    content_sha256: str
    citations_sha256: str
    title: str
    request_id: str
    def __init__(self, content_sha256: _Optional[str] = ..., citations_sha256: _Optional[str] = ..., title: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class SignReportResponse(_message.Message):
    __slots__ = ("sequence",)
    SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    sequence: int
    def __init__(self, sequence: _Optional[int] = ...) -> None: ...

class AcceptCustodyRequest(_message.Message):
    __slots__ = ("person", "custody", "duties", "document_sha256", "request_id")
    PERSON_FIELD_NUMBER: _ClassVar[int]
    CUSTODY_FIELD_NUMBER: _ClassVar[int]
    DUTIES_FIELD_NUMBER: _ClassVar[int]
    DOCUMENT_SHA256_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    person: str
    custody: str
    duties: str
    document_sha256: str
    request_id: str
    def __init__(self, person: _Optional[str] = ..., custody: _Optional[str] = ..., duties: _Optional[str] = ..., document_sha256: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class AcceptCustodyResponse(_message.Message):
    __slots__ = ("record",)
    RECORD_FIELD_NUMBER: _ClassVar[int]
    record: _audit_service_pb2.AuditRecord
    def __init__(self, record: _Optional[_Union[_audit_service_pb2.AuditRecord, _Mapping]] = ...) -> None: ...

class EndCustodyRequest(_message.Message):
    __slots__ = ("acceptance", "reason", "request_id")
    ACCEPTANCE_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    acceptance: int
    reason: str
    request_id: str
    def __init__(self, acceptance: _Optional[int] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class EndCustodyResponse(_message.Message):
    __slots__ = ("record",)
    RECORD_FIELD_NUMBER: _ClassVar[int]
    record: _audit_service_pb2.AuditRecord
    def __init__(self, record: _Optional[_Union[_audit_service_pb2.AuditRecord, _Mapping]] = ...) -> None: ...

class RecordDrillRequest(_message.Message):
    __slots__ = ("exercise", "outcome", "start_time", "duration", "participants", "findings", "request_id", "damaged_archive_id", "recovery_key")
    EXERCISE_FIELD_NUMBER: _ClassVar[int]
    OUTCOME_FIELD_NUMBER: _ClassVar[int]
    START_TIME_FIELD_NUMBER: _ClassVar[int]
    DURATION_FIELD_NUMBER: _ClassVar[int]
    PARTICIPANTS_FIELD_NUMBER: _ClassVar[int]
    FINDINGS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    DAMAGED_ARCHIVE_ID_FIELD_NUMBER: _ClassVar[int]
    RECOVERY_KEY_FIELD_NUMBER: _ClassVar[int]
    exercise: str
    outcome: DrillOutcome
    start_time: _timestamp_pb2.Timestamp
    duration: _duration_pb2.Duration
    participants: str
    findings: str
    request_id: str
    damaged_archive_id: str
    recovery_key: str
    def __init__(self, exercise: _Optional[str] = ..., outcome: _Optional[_Union[DrillOutcome, str]] = ..., start_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., duration: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., participants: _Optional[str] = ..., findings: _Optional[str] = ..., request_id: _Optional[str] = ..., damaged_archive_id: _Optional[str] = ..., recovery_key: _Optional[str] = ...) -> None: ...

class RecordDrillResponse(_message.Message):
    __slots__ = ("record",)
    RECORD_FIELD_NUMBER: _ClassVar[int]
    record: _audit_service_pb2.AuditRecord
    def __init__(self, record: _Optional[_Union[_audit_service_pb2.AuditRecord, _Mapping]] = ...) -> None: ...

class RecordRootKeyRequest(_message.Message):
    __slots__ = ("providers", "shares", "threshold", "request_id")
    PROVIDERS_FIELD_NUMBER: _ClassVar[int]
    SHARES_FIELD_NUMBER: _ClassVar[int]
    THRESHOLD_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    providers: _containers.RepeatedScalarFieldContainer[str]
    shares: int
    threshold: int
    request_id: str
    def __init__(self, providers: _Optional[_Iterable[str]] = ..., shares: _Optional[int] = ..., threshold: _Optional[int] = ..., request_id: _Optional[str] = ...) -> None: ...

class RecordRootKeyResponse(_message.Message):
    __slots__ = ("record",)
    RECORD_FIELD_NUMBER: _ClassVar[int]
    record: _audit_service_pb2.AuditRecord
    def __init__(self, record: _Optional[_Union[_audit_service_pb2.AuditRecord, _Mapping]] = ...) -> None: ...

class ListKeptRecordsRequest(_message.Message):
    __slots__ = ("page_size", "page_token")
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    page_size: int
    page_token: str
    def __init__(self, page_size: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ListKeptRecordsResponse(_message.Message):
    __slots__ = ("records", "next_page_token")
    RECORDS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    records: _containers.RepeatedCompositeFieldContainer[_audit_service_pb2.AuditRecord]
    next_page_token: str
    def __init__(self, records: _Optional[_Iterable[_Union[_audit_service_pb2.AuditRecord, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...
