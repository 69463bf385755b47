# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from quorumkeep.v1 import audit_service_pb2 as _audit_service_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from quorumkeep.v1 import governance_service_pb2 as _governance_service_pb2
from quorumkeep.v1 import grant_service_pb2 as _grant_service_pb2
from quorumkeep.v1 import key_service_pb2 as _key_service_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2_1
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class PlannedChange(_message.Message):
    __slots__ = ("set_namespace_policy", "create_key", "update_key", "set_alias", "delete_alias", "create_role", "update_role", "delete_role", "create_grant", "revoke_grant")
    SET_NAMESPACE_POLICY_FIELD_NUMBER: _ClassVar[int]
    CREATE_KEY_FIELD_NUMBER: _ClassVar[int]
    UPDATE_KEY_FIELD_NUMBER: _ClassVar[int]
    SET_ALIAS_FIELD_NUMBER: _ClassVar[int]
    DELETE_ALIAS_FIELD_NUMBER: _ClassVar[int]
    CREATE_ROLE_FIELD_NUMBER: _ClassVar[int]
    UPDATE_ROLE_FIELD_NUMBER: _ClassVar[int]
    DELETE_ROLE_FIELD_NUMBER: _ClassVar[int]
    CREATE_GRANT_FIELD_NUMBER: _ClassVar[int]
    REVOKE_GRANT_FIELD_NUMBER: _ClassVar[int]
    set_namespace_policy: _governance_service_pb2.SetNamespacePolicyRequest
    create_key: _key_service_pb2.CreateKeyRequest
    update_key: _key_service_pb2.UpdateKeyRequest
    set_alias: _key_service_pb2.SetAliasRequest
    delete_alias: _key_service_pb2.DeleteAliasRequest
    create_role: _grant_service_pb2.CreateRoleRequest
    update_role: _grant_service_pb2.UpdateRoleRequest
    delete_role: _grant_service_pb2.DeleteRoleRequest
    create_grant: _grant_service_pb2.CreateGrantRequest
    revoke_grant: _grant_service_pb2.RevokeGrantRequest
    def __init__(self, set_namespace_policy: _Optional[_Union[_governance_service_pb2.SetNamespacePolicyRequest, _Mapping]] = ..., create_key: _Optional[_Union[_key_service_pb2.CreateKeyRequest, _Mapping]] = ..., update_key: _Optional[_Union[_key_service_pb2.UpdateKeyRequest, _Mapping]] = ..., set_alias: _Optional[_Union[_key_service_pb2.SetAliasRequest, _Mapping]] = ..., delete_alias: _Optional[_Union[_key_service_pb2.DeleteAliasRequest, _Mapping]] = ..., create_role: _Optional[_Union[_grant_service_pb2.CreateRoleRequest, _Mapping]] = ..., update_role: _Optional[_Union[_grant_service_pb2.UpdateRoleRequest, _Mapping]] = ..., delete_role: _Optional[_Union[_grant_service_pb2.DeleteRoleRequest, _Mapping]] = ..., create_grant: _Optional[_Union[_grant_service_pb2.CreateGrantRequest, _Mapping]] = ..., revoke_grant: _Optional[_Union[_grant_service_pb2.RevokeGrantRequest, _Mapping]] = ...) -> None: ...

class ValidateChangesRequest(_message.Message):
    __slots__ = ("changes", "fields_only")
    CHANGES_FIELD_NUMBER: _ClassVar[int]
    FIELDS_ONLY_FIELD_NUMBER: _ClassVar[int]
    changes: _containers.RepeatedCompositeFieldContainer[PlannedChange]
    fields_only: bool
    def __init__(self, changes: _Optional[_Iterable[_Union[PlannedChange, _Mapping]]] = ..., fields_only: _Optional[bool] = ...) -> None: ...

class ValidateChangesResponse(_message.Message):
    __slots__ = ("results", "feature_level", "read_time")
    RESULTS_FIELD_NUMBER: _ClassVar[int]
    FEATURE_LEVEL_FIELD_NUMBER: _ClassVar[int]
    READ_TIME_FIELD_NUMBER: _ClassVar[int]
    results: _containers.RepeatedCompositeFieldContainer[ChangeValidation]
    feature_level: int
    read_time: _timestamp_pb2.Timestamp
    def __init__(self, results: _Optional[_Iterable[_Union[ChangeValidation, _Mapping]]] = ..., feature_level: _Optional[int] = ..., read_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class ChangeValidation(_message.Message):
    __slots__ = ("reason", "detail", "field", "normalized", "permission_denied", "approval_required", "warnings", "override")
    REASON_FIELD_NUMBER: _ClassVar[int]
    DETAIL_FIELD_NUMBER: _ClassVar[int]
    FIELD_FIELD_NUMBER: _ClassVar[int]
    NORMALIZED_FIELD_NUMBER: _ClassVar[int]
    PERMISSION_DENIED_FIELD_NUMBER: _ClassVar[int]
    APPROVAL_REQUIRED_FIELD_NUMBER: _ClassVar[int]
    WARNINGS_FIELD_NUMBER: _ClassVar[int]
    OVERRIDE_FIELD_NUMBER: _ClassVar[int]
    reason: str
    detail: str
    field: str
    normalized: PlannedChange
    permission_denied: bool
    approval_required: bool
    warnings: _containers.RepeatedScalarFieldContainer[str]
    override: GrantOverride
    def __init__(self, reason: _Optional[str] = ..., detail: _Optional[str] = ..., field: _Optional[str] = ..., normalized: _Optional[_Union[PlannedChange, _Mapping]] = ..., permission_denied: _Optional[bool] = ..., approval_required: _Optional[bool] = ..., warnings: _Optional[_Iterable[str]] = ..., override: _Optional[_Union[GrantOverride, _Mapping]] = ...) -> None: ...

class GrantOverride(_message.Message):
    __slots__ = ("principal", "time", "reason", "replaced")
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    TIME_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REPLACED_FIELD_NUMBER: _ClassVar[int]
    principal: str
    time: _timestamp_pb2.Timestamp
    reason: str
    replaced: bool
    def __init__(self, principal: _Optional[str] = ..., time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., reason: _Optional[str] = ..., replaced: _Optional[bool] = ...) -> None: ...

class DryRunChangesRequest(_message.Message):
    __slots__ = ("changes", "period", "page_token")
    CHANGES_FIELD_NUMBER: _ClassVar[int]
    PERIOD_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    changes: _containers.RepeatedCompositeFieldContainer[PlannedChange]
    period: _duration_pb2.Duration
    page_token: str
    def __init__(self, changes: _Optional[_Iterable[_Union[PlannedChange, _Mapping]]] = ..., period: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., page_token: _Optional[str] = ...) -> None: ...

class DryRunChangesResponse(_message.Message):
    __slots__ = ("refused", "next_page_token", "uses", "undecided", "to_sequence", "end_sequence", "held_since_time", "coverage")
    REFUSED_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    USES_FIELD_NUMBER: _ClassVar[int]
    UNDECIDED_FIELD_NUMBER: _ClassVar[int]
    TO_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    END_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    HELD_SINCE_TIME_FIELD_NUMBER: _ClassVar[int]
    COVERAGE_FIELD_NUMBER: _ClassVar[int]
    refused: _containers.RepeatedCompositeFieldContainer[RefusedCaller]
    next_page_token: str
    uses: int
    undecided: int
    to_sequence: int
    end_sequence: int
    held_since_time: _timestamp_pb2.Timestamp
    coverage: _audit_service_pb2.AnswerCoverage
    def __init__(self, refused: _Optional[_Iterable[_Union[RefusedCaller, _Mapping]]] = ..., next_page_token: _Optional[str] = ..., uses: _Optional[int] = ..., undecided: _Optional[int] = ..., to_sequence: _Optional[int] = ..., end_sequence: _Optional[int] = ..., held_since_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., coverage: _Optional[_Union[_audit_service_pb2.AnswerCoverage, _Mapping]] = ...) -> None: ...

class RefusedCaller(_message.Message):
    __slots__ = ("principal", "operation", "resource", "count", "last_time")
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    OPERATION_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_FIELD_NUMBER: _ClassVar[int]
    COUNT_FIELD_NUMBER: _ClassVar[int]
    LAST_TIME_FIELD_NUMBER: _ClassVar[int]
    principal: str
    operation: str
    resource: str
    count: int
    last_time: _timestamp_pb2.Timestamp
    def __init__(self, principal: _Optional[str] = ..., operation: _Optional[str] = ..., resource: _Optional[str] = ..., count: _Optional[int] = ..., last_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...
