# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf import field_mask_pb2 as _field_mask_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from google.rpc import status_pb2 as _status_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2_1
from quorumkeep.v1 import resources_pb2 as _resources_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class CreateKeyRequest(_message.Message):
    __slots__ = ("parent", "key_id", "algorithm", "pre_active", "originator_usage_period", "recipient_usage_period", "labels", "request_id", "usages", "activation_time", "without_end", "owner", "description", "deletable", "exportable", "mirrored", "rotation_policy", "usage_budget", "reason", "sealed_material", "traits", "version_limits", "compact_ciphertexts", "first_version", "attributes", "material", "registered", "import_target", "managed_by")
    class LabelsEntry(_message.Message):
        __slots__ = ("key", "value")
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    PARENT_FIELD_NUMBER: _ClassVar[int]
    KEY_ID_FIELD_NUMBER: _ClassVar[int]
    ALGORITHM_FIELD_NUMBER: _ClassVar[int]
    PRE_ACTIVE_FIELD_NUMBER: _ClassVar[int]
    ORIGINATOR_USAGE_PERIOD_FIELD_NUMBER: _ClassVar[int]
    RECIPIENT_USAGE_PERIOD_FIELD_NUMBER: _ClassVar[int]
    LABELS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    USAGES_FIELD_NUMBER: _ClassVar[int]
    ACTIVATION_TIME_FIELD_NUMBER: _ClassVar[int]
    WITHOUT_END_FIELD_NUMBER: _ClassVar[int]
    OWNER_FIELD_NUMBER: _ClassVar[int]
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    DELETABLE_FIELD_NUMBER: _ClassVar[int]
    EXPORTABLE_FIELD_NUMBER: _ClassVar[int]
    MIRRORED_FIELD_NUMBER: _ClassVar[int]
    ROTATION_POLICY_FIELD_NUMBER: _ClassVar[int]
    USAGE_BUDGET_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    SEALED_MATERIAL_FIELD_NUMBER: _ClassVar[int]
    TRAITS_FIELD_NUMBER: _ClassVar[int]
    VERSION_LIMITS_FIELD_NUMBER: _ClassVar[int]
    COMPACT_CIPHERTEXTS_FIELD_NUMBER: _ClassVar[int]
    FIRST_VERSION_FIELD_NUMBER: _ClassVar[int]
    ATTRIBUTES_FIELD_NUMBER: _ClassVar[int]
    MATERIAL_FIELD_NUMBER: _ClassVar[int]
    REGISTERED_FIELD_NUMBER: _ClassVar[int]
    IMPORT_TARGET_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    parent: str
    key_id: str
    algorithm: _resources_pb2.KeyAlgorithm
    pre_active: bool
    originator_usage_period: _duration_pb2.Duration
    recipient_usage_period: _duration_pb2.Duration
    labels: _containers.ScalarMap[str, str]
    request_id: str
    usages: _containers.RepeatedScalarFieldContainer[_resources_pb2.KeyUsage]
    activation_time: _timestamp_pb2.Timestamp
    without_end: bool
    owner: str
    description: str
    deletable: bool
    exportable: bool
    mirrored: bool
    rotation_policy: _resources_pb2.RotationPolicy
    usage_budget: _resources_pb2.UsageBudget
    reason: str
    sealed_material: bytes
    traits: _resources_pb2.KeyTraits
    version_limits: _resources_pb2.VersionLimits
    compact_ciphertexts: bool
    first_version: int
    attributes: _containers.RepeatedCompositeFieldContainer[_resources_pb2.Attribute]
    material: bytes
    registered: bool
    import_target: str
    managed_by: str
    def __init__(self, parent: _Optional[str] = ..., key_id: _Optional[str] = ..., algorithm: _Optional[_Union[_resources_pb2.KeyAlgorithm, str]] = ..., pre_active: _Optional[bool] = ..., originator_usage_period: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., recipient_usage_period: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., labels: _Optional[_Mapping[str, str]] = ..., request_id: _Optional[str] = ..., usages: _Optional[_Iterable[_Union[_resources_pb2.KeyUsage, str]]] = ..., activation_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., without_end: _Optional[bool] = ..., owner: _Optional[str] = ..., description: _Optional[str] = ..., deletable: _Optional[bool] = ..., exportable: _Optional[bool] = ..., mirrored: _Optional[bool] = ..., rotation_policy: _Optional[_Union[_resources_pb2.RotationPolicy, _Mapping]] = ..., usage_budget: _Optional[_Union[_resources_pb2.UsageBudget, _Mapping]] = ..., reason: _Optional[str] = ..., sealed_material: _Optional[bytes] = ..., traits: _Optional[_Union[_resources_pb2.KeyTraits, _Mapping]] = ..., version_limits: _Optional[_Union[_resources_pb2.VersionLimits, _Mapping]] = ..., compact_ciphertexts: _Optional[bool] = ..., first_version: _Optional[int] = ..., attributes: _Optional[_Iterable[_Union[_resources_pb2.Attribute, _Mapping]]] = ..., material: _Optional[bytes] = ..., registered: _Optional[bool] = ..., import_target: _Optional[str] = ..., managed_by: _Optional[str] = ...) -> None: ...

class CreateKeyResponse(_message.Message):
    __slots__ = ("key", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class BatchCreateKeysRequest(_message.Message):
    __slots__ = ("requests",)
    REQUESTS_FIELD_NUMBER: _ClassVar[int]
    requests: _containers.RepeatedCompositeFieldContainer[CreateKeyRequest]
    def __init__(self, requests: _Optional[_Iterable[_Union[CreateKeyRequest, _Mapping]]] = ...) -> None: ...

class BatchCreateKeysResponse(_message.Message):
    __slots__ = ("results",)
    RESULTS_FIELD_NUMBER: _ClassVar[int]
    results: _containers.RepeatedCompositeFieldContainer[CreateKeyResult]
    def __init__(self, results: _Optional[_Iterable[_Union[CreateKeyResult, _Mapping]]] = ...) -> None: ...

class CreateKeyResult(_message.Message):
    __slots__ = ("created", "error")
    CREATED_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    created: CreateKeyResponse
    error: _status_pb2.Status
    def __init__(self, created: _Optional[_Union[CreateKeyResponse, _Mapping]] = ..., error: _Optional[_Union[_status_pb2.Status, _Mapping]] = ...) -> None: ...

class GetKeyRequest(_message.Message):
    __slots__ = ("name", "allow_stale")
    NAME_FIELD_NUMBER: _ClassVar[int]
    ALLOW_STALE_FIELD_NUMBER: _ClassVar[int]
    name: str
    allow_stale: bool
    def __init__(self, name: _Optional[str] = ..., allow_stale: _Optional[bool] = ...) -> None: ...

class GetKeyResponse(_message.Message):
    __slots__ = ("key", "version", "skipped_versions", "next_version", "following_version", "read_time", "last_use_warning")
    KEY_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    SKIPPED_VERSIONS_FIELD_NUMBER: _ClassVar[int]
    NEXT_VERSION_FIELD_NUMBER: _ClassVar[int]
    FOLLOWING_VERSION_FIELD_NUMBER: _ClassVar[int]
    READ_TIME_FIELD_NUMBER: _ClassVar[int]
    LAST_USE_WARNING_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    version: _resources_pb2.KeyVersion
    skipped_versions: int
    next_version: int
    following_version: int
    read_time: _timestamp_pb2.Timestamp
    last_use_warning: str
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., version: _Optional[_Union[_resources_pb2.KeyVersion, _Mapping]] = ..., skipped_versions: _Optional[int] = ..., next_version: _Optional[int] = ..., following_version: _Optional[int] = ..., read_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., last_use_warning: _Optional[str] = ...) -> None: ...

class FindVersionsRequest(_message.Message):
    __slots__ = ("parent", "attributes", "page_size", "page_token", "without_attributes")
    PARENT_FIELD_NUMBER: _ClassVar[int]
    ATTRIBUTES_FIELD_NUMBER: _ClassVar[int]
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    WITHOUT_ATTRIBUTES_FIELD_NUMBER: _ClassVar[int]
    parent: str
    attributes: _containers.RepeatedCompositeFieldContainer[_resources_pb2.Attribute]
    page_size: int
    page_token: str
    without_attributes: bool
    def __init__(self, parent: _Optional[str] = ..., attributes: _Optional[_Iterable[_Union[_resources_pb2.Attribute, _Mapping]]] = ..., page_size: _Optional[int] = ..., page_token: _Optional[str] = ..., without_attributes: _Optional[bool] = ...) -> None: ...

class FindVersionsResponse(_message.Message):
    __slots__ = ("versions", "next_page_token", "read_time")
    VERSIONS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    READ_TIME_FIELD_NUMBER: _ClassVar[int]
    versions: _containers.RepeatedCompositeFieldContainer[FoundVersion]
    next_page_token: str
    read_time: _timestamp_pb2.Timestamp
    def __init__(self, versions: _Optional[_Iterable[_Union[FoundVersion, _Mapping]]] = ..., next_page_token: _Optional[str] = ..., read_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class FoundVersion(_message.Message):
    __slots__ = ("key", "version")
    KEY_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    version: _resources_pb2.KeyVersion
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., version: _Optional[_Union[_resources_pb2.KeyVersion, _Mapping]] = ...) -> None: ...

class SetAttributesRequest(_message.Message):
    __slots__ = ("name", "attributes", "etag", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    ATTRIBUTES_FIELD_NUMBER: _ClassVar[int]
    ETAG_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    attributes: _containers.RepeatedCompositeFieldContainer[_resources_pb2.Attribute]
    etag: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., attributes: _Optional[_Iterable[_Union[_resources_pb2.Attribute, _Mapping]]] = ..., etag: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class SetAttributesResponse(_message.Message):
    __slots__ = ("key", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class ListKeysRequest(_message.Message):
    __slots__ = ("parent", "page_size", "page_token", "allow_stale", "filter", "order_by", "with_dates", "due_before", "unused_since")
    PARENT_FIELD_NUMBER: _ClassVar[int]
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    ALLOW_STALE_FIELD_NUMBER: _ClassVar[int]
    FILTER_FIELD_NUMBER: _ClassVar[int]
    ORDER_BY_FIELD_NUMBER: _ClassVar[int]
    WITH_DATES_FIELD_NUMBER: _ClassVar[int]
    DUE_BEFORE_FIELD_NUMBER: _ClassVar[int]
    UNUSED_SINCE_FIELD_NUMBER: _ClassVar[int]
    parent: str
    page_size: int
    page_token: str
    allow_stale: bool
    filter: str
    order_by: str
    with_dates: bool
    due_before: _timestamp_pb2.Timestamp
    unused_since: _timestamp_pb2.Timestamp
    def __init__(self, parent: _Optional[str] = ..., page_size: _Optional[int] = ..., page_token: _Optional[str] = ..., allow_stale: _Optional[bool] = ..., filter: _Optional[str] = ..., order_by: _Optional[str] = ..., with_dates: _Optional[bool] = ..., due_before: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., unused_since: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class ListKeysResponse(_message.Message):
    __slots__ = ("keys", "next_page_token", "dates", "warnings")
    KEYS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    DATES_FIELD_NUMBER: _ClassVar[int]
    WARNINGS_FIELD_NUMBER: _ClassVar[int]
    keys: _containers.RepeatedCompositeFieldContainer[_resources_pb2.Key]
    next_page_token: str
    dates: _containers.RepeatedCompositeFieldContainer[KeyDates]
    warnings: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, keys: _Optional[_Iterable[_Union[_resources_pb2.Key, _Mapping]]] = ..., next_page_token: _Optional[str] = ..., dates: _Optional[_Iterable[_Union[KeyDates, _Mapping]]] = ..., warnings: _Optional[_Iterable[str]] = ...) -> None: ...

class KeyDates(_message.Message):
    __slots__ = ("last_use_time", "due_time", "due", "names", "older_versions_in_service", "kmip_state")
    LAST_USE_TIME_FIELD_NUMBER: _ClassVar[int]
    DUE_TIME_FIELD_NUMBER: _ClassVar[int]
    DUE_FIELD_NUMBER: _ClassVar[int]
    NAMES_FIELD_NUMBER: _ClassVar[int]
    OLDER_VERSIONS_IN_SERVICE_FIELD_NUMBER: _ClassVar[int]
    KMIP_STATE_FIELD_NUMBER: _ClassVar[int]
    last_use_time: _timestamp_pb2.Timestamp
    due_time: _timestamp_pb2.Timestamp
    due: str
    names: _containers.RepeatedScalarFieldContainer[str]
    older_versions_in_service: _containers.RepeatedScalarFieldContainer[int]
    kmip_state: _resources_pb2.KeyState
    def __init__(self, last_use_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., due_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., due: _Optional[str] = ..., names: _Optional[_Iterable[str]] = ..., older_versions_in_service: _Optional[_Iterable[int]] = ..., kmip_state: _Optional[_Union[_resources_pb2.KeyState, str]] = ...) -> None: ...

class ListNamespacesRequest(_message.Message):
    __slots__ = ("page_size", "page_token", "with_details", "declared_only")
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    WITH_DETAILS_FIELD_NUMBER: _ClassVar[int]
    DECLARED_ONLY_FIELD_NUMBER: _ClassVar[int]
    page_size: int
    page_token: str
    with_details: bool
    declared_only: bool
    def __init__(self, page_size: _Optional[int] = ..., page_token: _Optional[str] = ..., with_details: _Optional[bool] = ..., declared_only: _Optional[bool] = ...) -> None: ...

class ListNamespacesResponse(_message.Message):
    __slots__ = ("namespaces", "next_page_token")
    NAMESPACES_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    namespaces: _containers.RepeatedCompositeFieldContainer[Namespace]
    next_page_token: str
    def __init__(self, namespaces: _Optional[_Iterable[_Union[Namespace, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class Namespace(_message.Message):
    __slots__ = ("name", "declared", "description", "labels", "in_use")
    class LabelsEntry(_message.Message):
        __slots__ = ("key", "value")
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    NAME_FIELD_NUMBER: _ClassVar[int]
    DECLARED_FIELD_NUMBER: _ClassVar[int]
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    LABELS_FIELD_NUMBER: _ClassVar[int]
    IN_USE_FIELD_NUMBER: _ClassVar[int]
    name: str
    declared: bool
    description: str
    labels: _containers.ScalarMap[str, str]
    in_use: bool
    def __init__(self, name: _Optional[str] = ..., declared: _Optional[bool] = ..., description: _Optional[str] = ..., labels: _Optional[_Mapping[str, str]] = ..., in_use: _Optional[bool] = ...) -> None: ...

class GetNamespaceRequest(_message.Message):
    __slots__ = ("name",)
    NAME_FIELD_NUMBER: _ClassVar[int]
    name: str
    def __init__(self, name: _Optional[str] = ...) -> None: ...

class GetNamespaceResponse(_message.Message):
    __slots__ = ("namespace",)
    NAMESPACE_FIELD_NUMBER: _ClassVar[int]
    namespace: Namespace
    def __init__(self, namespace: _Optional[_Union[Namespace, _Mapping]] = ...) -> None: ...

class SetNamespaceRequest(_message.Message):
    __slots__ = ("name", "description", "labels", "request_id")
    class LabelsEntry(_message.Message):
        __slots__ = ("key", "value")
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    NAME_FIELD_NUMBER: _ClassVar[int]
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    LABELS_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    description: str
    labels: _containers.ScalarMap[str, str]
    request_id: str
    def __init__(self, name: _Optional[str] = ..., description: _Optional[str] = ..., labels: _Optional[_Mapping[str, str]] = ..., request_id: _Optional[str] = ...) -> None: ...

class SetNamespaceResponse(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class DeleteNamespaceRequest(_message.Message):
    __slots__ = ("name", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class DeleteNamespaceResponse(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class ActivateKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "reason")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    reason: str
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., reason: _Optional[str] = ...) -> None: ...

class ActivateKeyResponse(_message.Message):
    __slots__ = ("key", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class RotateKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "reason", "sealed_material", "imported_version", "attributes")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    SEALED_MATERIAL_FIELD_NUMBER: _ClassVar[int]
    IMPORTED_VERSION_FIELD_NUMBER: _ClassVar[int]
    ATTRIBUTES_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    reason: str
    sealed_material: bytes
    imported_version: int
    attributes: _containers.RepeatedCompositeFieldContainer[_resources_pb2.Attribute]
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., reason: _Optional[str] = ..., sealed_material: _Optional[bytes] = ..., imported_version: _Optional[int] = ..., attributes: _Optional[_Iterable[_Union[_resources_pb2.Attribute, _Mapping]]] = ...) -> None: ...

class RotateKeyResponse(_message.Message):
    __slots__ = ("key", "offsite", "warnings")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    WARNINGS_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    warnings: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ..., warnings: _Optional[_Iterable[str]] = ...) -> None: ...

class ExtendKeyVersionRequest(_message.Message):
    __slots__ = ("name", "deactivation_time", "without_end", "reason", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    DEACTIVATION_TIME_FIELD_NUMBER: _ClassVar[int]
    WITHOUT_END_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    deactivation_time: _timestamp_pb2.Timestamp
    without_end: bool
    reason: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., deactivation_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., without_end: _Optional[bool] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class ExtendKeyVersionResponse(_message.Message):
    __slots__ = ("key", "version", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    version: _resources_pb2.KeyVersion
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., version: _Optional[_Union[_resources_pb2.KeyVersion, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class SuspendKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "reason")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    reason: str
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., reason: _Optional[str] = ...) -> None: ...

class SuspendKeyResponse(_message.Message):
    __slots__ = ("key", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class ReactivateKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "reason")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    reason: str
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., reason: _Optional[str] = ...) -> None: ...

class ReactivateKeyResponse(_message.Message):
    __slots__ = ("key", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class RevokeKeyRequest(_message.Message):
    __slots__ = ("name", "reason", "compromise_time", "request_id", "comment")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    COMPROMISE_TIME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    COMMENT_FIELD_NUMBER: _ClassVar[int]
    name: str
    reason: _resources_pb2.RevocationReason
    compromise_time: _timestamp_pb2.Timestamp
    request_id: str
    comment: str
    def __init__(self, name: _Optional[str] = ..., reason: _Optional[_Union[_resources_pb2.RevocationReason, str]] = ..., compromise_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., request_id: _Optional[str] = ..., comment: _Optional[str] = ...) -> None: ...

class RevokeKeyResponse(_message.Message):
    __slots__ = ("key", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class UpdateKeyRequest(_message.Message):
    __slots__ = ("key", "update_mask", "request_id", "reason")
    KEY_FIELD_NUMBER: _ClassVar[int]
    UPDATE_MASK_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    update_mask: _field_mask_pb2.FieldMask
    request_id: str
    reason: str
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., update_mask: _Optional[_Union[_field_mask_pb2.FieldMask, _Mapping]] = ..., request_id: _Optional[str] = ..., reason: _Optional[str] = ...) -> None: ...

class UpdateKeyResponse(_message.Message):
    __slots__ = ("key", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class ScheduleDestructionRequest(_message.Message):
    __slots__ = ("name", "after", "reason", "request_id", "etag")
    NAME_FIELD_NUMBER: _ClassVar[int]
    AFTER_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    ETAG_FIELD_NUMBER: _ClassVar[int]
    name: str
    after: _duration_pb2.Duration
    reason: str
    request_id: str
    etag: str
    def __init__(self, name: _Optional[str] = ..., after: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ..., etag: _Optional[str] = ...) -> None: ...

class ScheduleDestructionResponse(_message.Message):
    __slots__ = ("key", "version", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    version: _resources_pb2.KeyVersion
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., version: _Optional[_Union[_resources_pb2.KeyVersion, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class CancelDestructionRequest(_message.Message):
    __slots__ = ("name", "reason", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    reason: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class CancelDestructionResponse(_message.Message):
    __slots__ = ("key", "offsite", "warnings")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    WARNINGS_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    warnings: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ..., warnings: _Optional[_Iterable[str]] = ...) -> None: ...

class DestroyKeyRequest(_message.Message):
    __slots__ = ("name", "proposal", "reason", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    proposal: str
    reason: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., proposal: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class DestroyKeyResponse(_message.Message):
    __slots__ = ("key", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class GenerateRandomBytesRequest(_message.Message):
    __slots__ = ("length",)
    LENGTH_FIELD_NUMBER: _ClassVar[int]
    length: int
    def __init__(self, length: _Optional[int] = ...) -> None: ...

class GenerateRandomBytesResponse(_message.Message):
    __slots__ = ("data",)
    DATA_FIELD_NUMBER: _ClassVar[int]
    data: bytes
    def __init__(self, data: _Optional[bytes] = ...) -> None: ...

class Alias(_message.Message):
    __slots__ = ("alias_id", "key_id", "managed_by")
    ALIAS_ID_FIELD_NUMBER: _ClassVar[int]
    KEY_ID_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    alias_id: str
    key_id: str
    managed_by: str
    def __init__(self, alias_id: _Optional[str] = ..., key_id: _Optional[str] = ..., managed_by: _Optional[str] = ...) -> None: ...

class SetAliasRequest(_message.Message):
    __slots__ = ("parent", "alias_id", "key_id", "replace", "request_id", "managed_by")
    PARENT_FIELD_NUMBER: _ClassVar[int]
    ALIAS_ID_FIELD_NUMBER: _ClassVar[int]
    KEY_ID_FIELD_NUMBER: _ClassVar[int]
    REPLACE_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    parent: str
    alias_id: str
    key_id: str
    replace: bool
    request_id: str
    managed_by: str
    def __init__(self, parent: _Optional[str] = ..., alias_id: _Optional[str] = ..., key_id: _Optional[str] = ..., replace: _Optional[bool] = ..., request_id: _Optional[str] = ..., managed_by: _Optional[str] = ...) -> None: ...

class SetAliasResponse(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class DeleteAliasRequest(_message.Message):
    __slots__ = ("parent", "alias_id", "request_id")
    PARENT_FIELD_NUMBER: _ClassVar[int]
    ALIAS_ID_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    parent: str
    alias_id: str
    request_id: str
    def __init__(self, parent: _Optional[str] = ..., alias_id: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class DeleteAliasResponse(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class GetAliasRequest(_message.Message):
    __slots__ = ("parent", "alias_id")
    PARENT_FIELD_NUMBER: _ClassVar[int]
    ALIAS_ID_FIELD_NUMBER: _ClassVar[int]
    parent: str
    alias_id: str
    def __init__(self, parent: _Optional[str] = ..., alias_id: _Optional[str] = ...) -> None: ...

class GetAliasResponse(_message.Message):
    __slots__ = ("alias",)
    ALIAS_FIELD_NUMBER: _ClassVar[int]
    alias: Alias
    def __init__(self, alias: _Optional[_Union[Alias, _Mapping]] = ...) -> None: ...

class ListAliasesRequest(_message.Message):
    __slots__ = ("parent", "page_size", "page_token", "key_id")
    PARENT_FIELD_NUMBER: _ClassVar[int]
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    KEY_ID_FIELD_NUMBER: _ClassVar[int]
    parent: str
    page_size: int
    page_token: str
    key_id: str
    def __init__(self, parent: _Optional[str] = ..., page_size: _Optional[int] = ..., page_token: _Optional[str] = ..., key_id: _Optional[str] = ...) -> None: ...

class ListAliasesResponse(_message.Message):
    __slots__ = ("aliases", "next_page_token")
    ALIASES_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    aliases: _containers.RepeatedCompositeFieldContainer[Alias]
    next_page_token: str
    def __init__(self, aliases: _Optional[_Iterable[_Union[Alias, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...
