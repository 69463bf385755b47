# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from quorumkeep.v1 import audit_service_pb2 as _audit_service_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from quorumkeep.v1 import grant_service_pb2 as _grant_service_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2_1
from quorumkeep.v1 import permission_pb2 as _permission_pb2
from quorumkeep.v1 import resources_pb2 as _resources_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class Moment(_message.Message):
    __slots__ = ("time", "sequence")
    TIME_FIELD_NUMBER: _ClassVar[int]
    SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    time: _timestamp_pb2.Timestamp
    sequence: int
    def __init__(self, time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., sequence: _Optional[int] = ...) -> None: ...

class GetKeyAtRequest(_message.Message):
    __slots__ = ("name", "at")
    NAME_FIELD_NUMBER: _ClassVar[int]
    AT_FIELD_NUMBER: _ClassVar[int]
    name: str
    at: Moment
    def __init__(self, name: _Optional[str] = ..., at: _Optional[_Union[Moment, _Mapping]] = ...) -> None: ...

class GetKeyAtResponse(_message.Message):
    __slots__ = ("key", "version", "grants", "grants_truncated", "time", "last_event_sequence")
    KEY_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    GRANTS_FIELD_NUMBER: _ClassVar[int]
    GRANTS_TRUNCATED_FIELD_NUMBER: _ClassVar[int]
    TIME_FIELD_NUMBER: _ClassVar[int]
    LAST_EVENT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    version: _resources_pb2.KeyVersion
    grants: _containers.RepeatedCompositeFieldContainer[_grant_service_pb2.Grant]
    grants_truncated: bool
    time: _timestamp_pb2.Timestamp
    last_event_sequence: int
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., version: _Optional[_Union[_resources_pb2.KeyVersion, _Mapping]] = ..., grants: _Optional[_Iterable[_Union[_grant_service_pb2.Grant, _Mapping]]] = ..., grants_truncated: _Optional[bool] = ..., time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., last_event_sequence: _Optional[int] = ...) -> None: ...

class ListKeyEventsRequest(_message.Message):
    __slots__ = ("name", "page_size", "page_token")
    NAME_FIELD_NUMBER: _ClassVar[int]
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    name: str
    page_size: int
    page_token: str
    def __init__(self, name: _Optional[str] = ..., page_size: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ListKeyEventsResponse(_message.Message):
    __slots__ = ("events", "next_page_token")
    EVENTS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    events: _containers.RepeatedCompositeFieldContainer[KeyEvent]
    next_page_token: str
    def __init__(self, events: _Optional[_Iterable[_Union[KeyEvent, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class KeyEvent(_message.Message):
    __slots__ = ("type", "time", "sequence", "version", "principal", "details")
    TYPE_FIELD_NUMBER: _ClassVar[int]
    TIME_FIELD_NUMBER: _ClassVar[int]
    SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    DETAILS_FIELD_NUMBER: _ClassVar[int]
    type: str
    time: _timestamp_pb2.Timestamp
    sequence: int
    version: int
    principal: str
    details: _containers.RepeatedCompositeFieldContainer[_audit_service_pb2.AuditDetail]
    def __init__(self, type: _Optional[str] = ..., time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., sequence: _Optional[int] = ..., version: _Optional[int] = ..., principal: _Optional[str] = ..., details: _Optional[_Iterable[_Union[_audit_service_pb2.AuditDetail, _Mapping]]] = ...) -> None: ...

class CheckAccessRequest(_message.Message):
    __slots__ = ("principal", "name", "permission", "at", "source_address", "associated_data", "groups")
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    PERMISSION_FIELD_NUMBER: _ClassVar[int]
    AT_FIELD_NUMBER: _ClassVar[int]
    SOURCE_ADDRESS_FIELD_NUMBER: _ClassVar[int]
    ASSOCIATED_DATA_FIELD_NUMBER: _ClassVar[int]
    GROUPS_FIELD_NUMBER: _ClassVar[int]
    principal: str
    name: str
    permission: _permission_pb2.Permission
    at: Moment
    source_address: str
    associated_data: str
    groups: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, principal: _Optional[str] = ..., name: _Optional[str] = ..., permission: _Optional[_Union[_permission_pb2.Permission, str]] = ..., at: _Optional[_Union[Moment, _Mapping]] = ..., source_address: _Optional[str] = ..., associated_data: _Optional[str] = ..., groups: _Optional[_Iterable[str]] = ...) -> None: ...

class CheckAccessResponse(_message.Message):
    __slots__ = ("allowed", "reason", "detail", "grants", "time")
    ALLOWED_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    DETAIL_FIELD_NUMBER: _ClassVar[int]
    GRANTS_FIELD_NUMBER: _ClassVar[int]
    TIME_FIELD_NUMBER: _ClassVar[int]
    allowed: bool
    reason: str
    detail: str
    grants: _containers.RepeatedCompositeFieldContainer[_grant_service_pb2.Grant]
    time: _timestamp_pb2.Timestamp
    def __init__(self, allowed: _Optional[bool] = ..., reason: _Optional[str] = ..., detail: _Optional[str] = ..., grants: _Optional[_Iterable[_Union[_grant_service_pb2.Grant, _Mapping]]] = ..., time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class ListRecipientsRequest(_message.Message):
    __slots__ = ("name", "page_token")
    NAME_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    name: str
    page_token: str
    def __init__(self, name: _Optional[str] = ..., page_token: _Optional[str] = ...) -> None: ...

class Recipient(_message.Message):
    __slots__ = ("principal", "count", "first_time", "last_time", "first_sequence", "last_sequence", "lease_expire_time")
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    COUNT_FIELD_NUMBER: _ClassVar[int]
    FIRST_TIME_FIELD_NUMBER: _ClassVar[int]
    LAST_TIME_FIELD_NUMBER: _ClassVar[int]
    FIRST_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    LAST_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    LEASE_EXPIRE_TIME_FIELD_NUMBER: _ClassVar[int]
    principal: str
    count: int
    first_time: _timestamp_pb2.Timestamp
    last_time: _timestamp_pb2.Timestamp
    first_sequence: int
    last_sequence: int
    lease_expire_time: _timestamp_pb2.Timestamp
    def __init__(self, principal: _Optional[str] = ..., count: _Optional[int] = ..., first_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., last_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., first_sequence: _Optional[int] = ..., last_sequence: _Optional[int] = ..., lease_expire_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class ListRecipientsResponse(_message.Message):
    __slots__ = ("recipients", "next_page_token", "from_sequence", "to_sequence", "end_sequence", "deleted_records", "coverage")
    RECIPIENTS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    FROM_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    TO_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    END_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    DELETED_RECORDS_FIELD_NUMBER: _ClassVar[int]
    COVERAGE_FIELD_NUMBER: _ClassVar[int]
    recipients: _containers.RepeatedCompositeFieldContainer[Recipient]
    next_page_token: str
    from_sequence: int
    to_sequence: int
    end_sequence: int
    deleted_records: int
    coverage: _audit_service_pb2.AnswerCoverage
    def __init__(self, recipients: _Optional[_Iterable[_Union[Recipient, _Mapping]]] = ..., next_page_token: _Optional[str] = ..., from_sequence: _Optional[int] = ..., to_sequence: _Optional[int] = ..., end_sequence: _Optional[int] = ..., deleted_records: _Optional[int] = ..., coverage: _Optional[_Union[_audit_service_pb2.AnswerCoverage, _Mapping]] = ...) -> None: ...

class ListKeyUsesRequest(_message.Message):
    __slots__ = ("name", "start_time", "end_time", "page_token")
    NAME_FIELD_NUMBER: _ClassVar[int]
    START_TIME_FIELD_NUMBER: _ClassVar[int]
    END_TIME_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    name: str
    start_time: _timestamp_pb2.Timestamp
    end_time: _timestamp_pb2.Timestamp
    page_token: str
    def __init__(self, name: _Optional[str] = ..., start_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., end_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., page_token: _Optional[str] = ...) -> None: ...

class KeyUse(_message.Message):
    __slots__ = ("principal", "version", "operation", "received", "protects", "count", "first_time", "last_time", "last_sequence", "lease_expire_time")
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    OPERATION_FIELD_NUMBER: _ClassVar[int]
    RECEIVED_FIELD_NUMBER: _ClassVar[int]
    PROTECTS_FIELD_NUMBER: _ClassVar[int]
    COUNT_FIELD_NUMBER: _ClassVar[int]
    FIRST_TIME_FIELD_NUMBER: _ClassVar[int]
    LAST_TIME_FIELD_NUMBER: _ClassVar[int]
    LAST_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    LEASE_EXPIRE_TIME_FIELD_NUMBER: _ClassVar[int]
    principal: str
    version: int
    operation: str
    received: bool
    protects: bool
    count: int
    first_time: _timestamp_pb2.Timestamp
    last_time: _timestamp_pb2.Timestamp
    last_sequence: int
    lease_expire_time: _timestamp_pb2.Timestamp
    def __init__(self, principal: _Optional[str] = ..., version: _Optional[int] = ..., operation: _Optional[str] = ..., received: _Optional[bool] = ..., protects: _Optional[bool] = ..., count: _Optional[int] = ..., first_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., last_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., last_sequence: _Optional[int] = ..., lease_expire_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class DailyUses(_message.Message):
    __slots__ = ("day", "count")
    DAY_FIELD_NUMBER: _ClassVar[int]
    COUNT_FIELD_NUMBER: _ClassVar[int]
    day: _timestamp_pb2.Timestamp
    count: int
    def __init__(self, day: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., count: _Optional[int] = ...) -> None: ...

class ListKeyUsesResponse(_message.Message):
    __slots__ = ("uses", "days", "next_page_token", "to_sequence", "end_sequence", "held_since_time", "coverage")
    USES_FIELD_NUMBER: _ClassVar[int]
    DAYS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    TO_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    END_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    HELD_SINCE_TIME_FIELD_NUMBER: _ClassVar[int]
    COVERAGE_FIELD_NUMBER: _ClassVar[int]
    uses: _containers.RepeatedCompositeFieldContainer[KeyUse]
    days: _containers.RepeatedCompositeFieldContainer[DailyUses]
    next_page_token: str
    to_sequence: int
    end_sequence: int
    held_since_time: _timestamp_pb2.Timestamp
    coverage: _audit_service_pb2.AnswerCoverage
    def __init__(self, uses: _Optional[_Iterable[_Union[KeyUse, _Mapping]]] = ..., days: _Optional[_Iterable[_Union[DailyUses, _Mapping]]] = ..., next_page_token: _Optional[str] = ..., to_sequence: _Optional[int] = ..., end_sequence: _Optional[int] = ..., held_since_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., coverage: _Optional[_Union[_audit_service_pb2.AnswerCoverage, _Mapping]] = ...) -> None: ...

class DryRunGrantRequest(_message.Message):
    __slots__ = ("create", "revoke", "from_sequence", "to_sequence", "max_examples", "page_token")
    CREATE_FIELD_NUMBER: _ClassVar[int]
    REVOKE_FIELD_NUMBER: _ClassVar[int]
    FROM_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    TO_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    MAX_EXAMPLES_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    create: _grant_service_pb2.Grant
    revoke: str
    from_sequence: int
    to_sequence: int
    max_examples: int
    page_token: str
    def __init__(self, create: _Optional[_Union[_grant_service_pb2.Grant, _Mapping]] = ..., revoke: _Optional[str] = ..., from_sequence: _Optional[int] = ..., to_sequence: _Optional[int] = ..., max_examples: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class DryRunGrantResponse(_message.Message):
    __slots__ = ("uses", "would_be_denied", "would_be_allowed", "examples", "next_page_token", "from_sequence", "to_sequence", "end_sequence", "undecided", "coverage")
    USES_FIELD_NUMBER: _ClassVar[int]
    WOULD_BE_DENIED_FIELD_NUMBER: _ClassVar[int]
    WOULD_BE_ALLOWED_FIELD_NUMBER: _ClassVar[int]
    EXAMPLES_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    FROM_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    TO_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    END_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    UNDECIDED_FIELD_NUMBER: _ClassVar[int]
    COVERAGE_FIELD_NUMBER: _ClassVar[int]
    uses: int
    would_be_denied: int
    would_be_allowed: int
    examples: _containers.RepeatedCompositeFieldContainer[DryRunExample]
    next_page_token: str
    from_sequence: int
    to_sequence: int
    end_sequence: int
    undecided: int
    coverage: _audit_service_pb2.AnswerCoverage
    def __init__(self, uses: _Optional[int] = ..., would_be_denied: _Optional[int] = ..., would_be_allowed: _Optional[int] = ..., examples: _Optional[_Iterable[_Union[DryRunExample, _Mapping]]] = ..., next_page_token: _Optional[str] = ..., from_sequence: _Optional[int] = ..., to_sequence: _Optional[int] = ..., end_sequence: _Optional[int] = ..., undecided: _Optional[int] = ..., coverage: _Optional[_Union[_audit_service_pb2.AnswerCoverage, _Mapping]] = ...) -> None: ...

class DryRunExample(_message.Message):
    __slots__ = ("sequence", "time", "principal", "operation", "resource", "version", "recorded", "would_be_allowed", "reason")
    SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    TIME_FIELD_NUMBER: _ClassVar[int]
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    OPERATION_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    RECORDED_FIELD_NUMBER: _ClassVar[int]
    WOULD_BE_ALLOWED_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    sequence: int
    time: _timestamp_pb2.Timestamp
    principal: str
    operation: str
    resource: str
    version: int
    recorded: _audit_service_pb2.Decision
    would_be_allowed: bool
    reason: str
    def __init__(self, sequence: _Optional[int] = ..., time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., principal: _Optional[str] = ..., operation: _Optional[str] = ..., resource: _Optional[str] = ..., version: _Optional[int] = ..., recorded: _Optional[_Union[_audit_service_pb2.Decision, str]] = ..., would_be_allowed: _Optional[bool] = ..., reason: _Optional[str] = ...) -> None: ...

class ListAuditSumsRequest(_message.Message):
    __slots__ = ("start_time", "end_time", "principal", "refused_only", "recipients_of", "page_token")
    START_TIME_FIELD_NUMBER: _ClassVar[int]
    END_TIME_FIELD_NUMBER: _ClassVar[int]
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    REFUSED_ONLY_FIELD_NUMBER: _ClassVar[int]
    RECIPIENTS_OF_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    start_time: _timestamp_pb2.Timestamp
    end_time: _timestamp_pb2.Timestamp
    principal: str
    refused_only: bool
    recipients_of: str
    page_token: str
    def __init__(self, start_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., end_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., principal: _Optional[str] = ..., refused_only: _Optional[bool] = ..., recipients_of: _Optional[str] = ..., page_token: _Optional[str] = ...) -> None: ...

class RequestSum(_message.Message):
    __slots__ = ("first", "count", "last_sequence", "last_time", "last_source", "coarse")
    FIRST_FIELD_NUMBER: _ClassVar[int]
    COUNT_FIELD_NUMBER: _ClassVar[int]
    LAST_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    LAST_TIME_FIELD_NUMBER: _ClassVar[int]
    LAST_SOURCE_FIELD_NUMBER: _ClassVar[int]
    COARSE_FIELD_NUMBER: _ClassVar[int]
    first: _audit_service_pb2.AuditRecord
    count: int
    last_sequence: int
    last_time: _timestamp_pb2.Timestamp
    last_source: str
    coarse: bool
    def __init__(self, first: _Optional[_Union[_audit_service_pb2.AuditRecord, _Mapping]] = ..., count: _Optional[int] = ..., last_sequence: _Optional[int] = ..., last_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., last_source: _Optional[str] = ..., coarse: _Optional[bool] = ...) -> None: ...

class ListAuditSumsResponse(_message.Message):
    __slots__ = ("sums", "next_page_token", "to_sequence", "end_sequence", "coverage")
    SUMS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    TO_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    END_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    COVERAGE_FIELD_NUMBER: _ClassVar[int]
    sums: _containers.RepeatedCompositeFieldContainer[RequestSum]
    next_page_token: str
    to_sequence: int
    end_sequence: int
    coverage: _audit_service_pb2.AnswerCoverage
    def __init__(self, sums: _Optional[_Iterable[_Union[RequestSum, _Mapping]]] = ..., next_page_token: _Optional[str] = ..., to_sequence: _Optional[int] = ..., end_sequence: _Optional[int] = ..., coverage: _Optional[_Union[_audit_service_pb2.AnswerCoverage, _Mapping]] = ...) -> None: ...
