# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2_1
from quorumkeep.v1 import permission_pb2 as _permission_pb2
from quorumkeep.v1 import resources_pb2 as _resources_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class Effect(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    EFFECT_UNSPECIFIED: _ClassVar[Effect]
    EFFECT_ALLOW: _ClassVar[Effect]
    EFFECT_DENY: _ClassVar[Effect]
EFFECT_UNSPECIFIED: Effect
EFFECT_ALLOW: Effect
EFFECT_DENY: Effect

class Grant(_message.Message):
    __slots__ = ("name", "principal", "resource", "permissions", "effect", "create_time", "creator", "conditions", "role", "managed_by")
    NAME_FIELD_NUMBER: _ClassVar[int]
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_FIELD_NUMBER: _ClassVar[int]
    PERMISSIONS_FIELD_NUMBER: _ClassVar[int]
    EFFECT_FIELD_NUMBER: _ClassVar[int]
    CREATE_TIME_FIELD_NUMBER: _ClassVar[int]
    CREATOR_FIELD_NUMBER: _ClassVar[int]
    CONDITIONS_FIELD_NUMBER: _ClassVar[int]
    ROLE_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    name: str
    principal: str
    resource: str
    permissions: _containers.RepeatedScalarFieldContainer[_permission_pb2.Permission]
    effect: Effect
    create_time: _timestamp_pb2.Timestamp
    creator: str
    conditions: GrantConditions
    role: str
    managed_by: str
    def __init__(self, name: _Optional[str] = ..., principal: _Optional[str] = ..., resource: _Optional[str] = ..., permissions: _Optional[_Iterable[_Union[_permission_pb2.Permission, str]]] = ..., effect: _Optional[_Union[Effect, str]] = ..., create_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., creator: _Optional[str] = ..., conditions: _Optional[_Union[GrantConditions, _Mapping]] = ..., role: _Optional[str] = ..., managed_by: _Optional[str] = ...) -> None: ...

class GrantConditions(_message.Message):
    __slots__ = ("expire_time", "hours", "networks", "associated_data", "uses_per_day")
    EXPIRE_TIME_FIELD_NUMBER: _ClassVar[int]
    HOURS_FIELD_NUMBER: _ClassVar[int]
    NETWORKS_FIELD_NUMBER: _ClassVar[int]
    ASSOCIATED_DATA_FIELD_NUMBER: _ClassVar[int]
    USES_PER_DAY_FIELD_NUMBER: _ClassVar[int]
    expire_time: _timestamp_pb2.Timestamp
    hours: _containers.RepeatedScalarFieldContainer[str]
    networks: _containers.RepeatedScalarFieldContainer[str]
    associated_data: _containers.RepeatedScalarFieldContainer[str]
    uses_per_day: int
    def __init__(self, expire_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., hours: _Optional[_Iterable[str]] = ..., networks: _Optional[_Iterable[str]] = ..., associated_data: _Optional[_Iterable[str]] = ..., uses_per_day: _Optional[int] = ...) -> None: ...

class CreateGrantRequest(_message.Message):
    __slots__ = ("grant_id", "principal", "resource", "permissions", "effect", "request_id", "conditions", "role", "managed_by", "replace", "proposal", "reason")
    GRANT_ID_FIELD_NUMBER: _ClassVar[int]
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_FIELD_NUMBER: _ClassVar[int]
    PERMISSIONS_FIELD_NUMBER: _ClassVar[int]
    EFFECT_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    CONDITIONS_FIELD_NUMBER: _ClassVar[int]
    ROLE_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    REPLACE_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    grant_id: str
    principal: str
    resource: str
    permissions: _containers.RepeatedScalarFieldContainer[_permission_pb2.Permission]
    effect: Effect
    request_id: str
    conditions: GrantConditions
    role: str
    managed_by: str
    replace: bool
    proposal: str
    reason: str
    def __init__(self, grant_id: _Optional[str] = ..., principal: _Optional[str] = ..., resource: _Optional[str] = ..., permissions: _Optional[_Iterable[_Union[_permission_pb2.Permission, str]]] = ..., effect: _Optional[_Union[Effect, str]] = ..., request_id: _Optional[str] = ..., conditions: _Optional[_Union[GrantConditions, _Mapping]] = ..., role: _Optional[str] = ..., managed_by: _Optional[str] = ..., replace: _Optional[bool] = ..., proposal: _Optional[str] = ..., reason: _Optional[str] = ...) -> None: ...

class CreateGrantResponse(_message.Message):
    __slots__ = ("grant", "offsite", "warnings")
    GRANT_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    WARNINGS_FIELD_NUMBER: _ClassVar[int]
    grant: Grant
    offsite: _resources_pb2.OffsiteConfirmation
    warnings: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, grant: _Optional[_Union[Grant, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ..., warnings: _Optional[_Iterable[str]] = ...) -> None: ...

class RevokeGrantRequest(_message.Message):
    __slots__ = ("name", "request_id", "proposal", "reason", "managed_by")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    proposal: str
    reason: str
    managed_by: str
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., proposal: _Optional[str] = ..., reason: _Optional[str] = ..., managed_by: _Optional[str] = ...) -> None: ...

class RevokeGrantResponse(_message.Message):
    __slots__ = ("grant", "offsite")
    GRANT_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    grant: Grant
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, grant: _Optional[_Union[Grant, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class ListGrantsRequest(_message.Message):
    __slots__ = ("page_size", "page_token")
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    page_size: int
    page_token: str
    def __init__(self, page_size: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ListGrantsResponse(_message.Message):
    __slots__ = ("grants", "next_page_token")
    GRANTS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    grants: _containers.RepeatedCompositeFieldContainer[Grant]
    next_page_token: str
    def __init__(self, grants: _Optional[_Iterable[_Union[Grant, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class Role(_message.Message):
    __slots__ = ("name", "built_in", "description", "permissions", "managed_by")
    NAME_FIELD_NUMBER: _ClassVar[int]
    BUILT_IN_FIELD_NUMBER: _ClassVar[int]
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    PERMISSIONS_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    name: str
    built_in: bool
    description: str
    permissions: _containers.RepeatedScalarFieldContainer[_permission_pb2.Permission]
    managed_by: str
    def __init__(self, name: _Optional[str] = ..., built_in: _Optional[bool] = ..., description: _Optional[str] = ..., permissions: _Optional[_Iterable[_Union[_permission_pb2.Permission, str]]] = ..., managed_by: _Optional[str] = ...) -> None: ...

class CreateRoleRequest(_message.Message):
    __slots__ = ("role_id", "permissions", "description", "managed_by", "request_id")
    ROLE_ID_FIELD_NUMBER: _ClassVar[int]
    PERMISSIONS_FIELD_NUMBER: _ClassVar[int]
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    role_id: str
    permissions: _containers.RepeatedScalarFieldContainer[_permission_pb2.Permission]
    description: str
    managed_by: str
    request_id: str
    def __init__(self, role_id: _Optional[str] = ..., permissions: _Optional[_Iterable[_Union[_permission_pb2.Permission, str]]] = ..., description: _Optional[str] = ..., managed_by: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class CreateRoleResponse(_message.Message):
    __slots__ = ("role",)
    ROLE_FIELD_NUMBER: _ClassVar[int]
    role: Role
    def __init__(self, role: _Optional[_Union[Role, _Mapping]] = ...) -> None: ...

class UpdateRoleRequest(_message.Message):
    __slots__ = ("name", "permissions", "description", "managed_by", "request_id", "proposal")
    NAME_FIELD_NUMBER: _ClassVar[int]
    PERMISSIONS_FIELD_NUMBER: _ClassVar[int]
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    name: str
    permissions: _containers.RepeatedScalarFieldContainer[_permission_pb2.Permission]
    description: str
    managed_by: str
    request_id: str
    proposal: str
    def __init__(self, name: _Optional[str] = ..., permissions: _Optional[_Iterable[_Union[_permission_pb2.Permission, str]]] = ..., description: _Optional[str] = ..., managed_by: _Optional[str] = ..., request_id: _Optional[str] = ..., proposal: _Optional[str] = ...) -> None: ...

class UpdateRoleResponse(_message.Message):
    __slots__ = ("role", "offsite")
    ROLE_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    role: Role
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, role: _Optional[_Union[Role, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class DeleteRoleRequest(_message.Message):
    __slots__ = ("name", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class DeleteRoleResponse(_message.Message):
    __slots__ = ("role",)
    ROLE_FIELD_NUMBER: _ClassVar[int]
    role: Role
    def __init__(self, role: _Optional[_Union[Role, _Mapping]] = ...) -> None: ...

class GetRoleRequest(_message.Message):
    __slots__ = ("name",)
    NAME_FIELD_NUMBER: _ClassVar[int]
    name: str
    def __init__(self, name: _Optional[str] = ...) -> None: ...

class GetRoleResponse(_message.Message):
    __slots__ = ("role",)
    ROLE_FIELD_NUMBER: _ClassVar[int]
    role: Role
    def __init__(self, role: _Optional[_Union[Role, _Mapping]] = ...) -> None: ...

class ListRolesRequest(_message.Message):
    __slots__ = ("page_size", "page_token")
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    page_size: int
    page_token: str
    def __init__(self, page_size: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ListRolesResponse(_message.Message):
    __slots__ = ("roles", "next_page_token")
    ROLES_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    roles: _containers.RepeatedCompositeFieldContainer[Role]
    next_page_token: str
    def __init__(self, roles: _Optional[_Iterable[_Union[Role, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class GetCallerRequest(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class GetCallerResponse(_message.Message):
    __slots__ = ("principal", "groups", "access", "truncated")
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    GROUPS_FIELD_NUMBER: _ClassVar[int]
    ACCESS_FIELD_NUMBER: _ClassVar[int]
    TRUNCATED_FIELD_NUMBER: _ClassVar[int]
    principal: str
    groups: _containers.RepeatedScalarFieldContainer[str]
    access: _containers.RepeatedCompositeFieldContainer[ResourceAccess]
    truncated: bool
    def __init__(self, principal: _Optional[str] = ..., groups: _Optional[_Iterable[str]] = ..., access: _Optional[_Iterable[_Union[ResourceAccess, _Mapping]]] = ..., truncated: _Optional[bool] = ...) -> None: ...

class ResourceAccess(_message.Message):
    __slots__ = ("resource", "permissions")
    RESOURCE_FIELD_NUMBER: _ClassVar[int]
    PERMISSIONS_FIELD_NUMBER: _ClassVar[int]
    resource: str
    permissions: _containers.RepeatedScalarFieldContainer[_permission_pb2.Permission]
    def __init__(self, resource: _Optional[str] = ..., permissions: _Optional[_Iterable[_Union[_permission_pb2.Permission, str]]] = ...) -> None: ...
