# SPDX-License-Identifier: Apache-2.0
import datetime

from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class KeyAlgorithm(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    KEY_ALGORITHM_UNSPECIFIED: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_AES_128: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_AES_256: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_AES_192: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_CHACHA20: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_XCHACHA20: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_HMAC_SHA256: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_HMAC_SHA384: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_HMAC_SHA512: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_HMAC_SHA224: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_SECRET: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_RSA_2048: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_RSA_3072: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_RSA_4096: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_RSA_2048_PKCS1: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_RSA_3072_PKCS1: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_RSA_4096_PKCS1: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_EC_P256: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_EC_P384: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_EC_P521: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_ED25519: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_X25519: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_EC_SECP256K1: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_ML_KEM_768: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_ML_KEM_1024: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_X_WING: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_X_WING_AES_256: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_ML_DSA_44: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_ML_DSA_65: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_ML_DSA_87: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_SLH_DSA_SHA2_128S: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_SLH_DSA_SHA2_192S: _ClassVar[KeyAlgorithm]
    KEY_ALGORITHM_SLH_DSA_SHA2_256S: _ClassVar[KeyAlgorithm]

class KeyUsage(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    KEY_USAGE_UNSPECIFIED: _ClassVar[KeyUsage]
    KEY_USAGE_ENCRYPT: _ClassVar[KeyUsage]
    KEY_USAGE_DECRYPT: _ClassVar[KeyUsage]
    KEY_USAGE_WRAP_KEY: _ClassVar[KeyUsage]
    KEY_USAGE_UNWRAP_KEY: _ClassVar[KeyUsage]
    KEY_USAGE_MAC_GENERATE: _ClassVar[KeyUsage]
    KEY_USAGE_MAC_VERIFY: _ClassVar[KeyUsage]
    KEY_USAGE_DERIVE_KEY: _ClassVar[KeyUsage]
    KEY_USAGE_SIGN: _ClassVar[KeyUsage]
    KEY_USAGE_VERIFY: _ClassVar[KeyUsage]
    KEY_USAGE_KEY_AGREEMENT: _ClassVar[KeyUsage]

class KeyState(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    KEY_STATE_UNSPECIFIED: _ClassVar[KeyState]
    KEY_STATE_PRE_ACTIVE: _ClassVar[KeyState]
    KEY_STATE_ACTIVE: _ClassVar[KeyState]
    KEY_STATE_SUSPENDED: _ClassVar[KeyState]
    KEY_STATE_DEACTIVATED: _ClassVar[KeyState]
    KEY_STATE_COMPROMISED: _ClassVar[KeyState]
    KEY_STATE_DESTROYED: _ClassVar[KeyState]

class RevocationReason(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    REVOCATION_REASON_UNSPECIFIED: _ClassVar[RevocationReason]
    REVOCATION_REASON_KEY_COMPROMISE: _ClassVar[RevocationReason]
    REVOCATION_REASON_CA_COMPROMISE: _ClassVar[RevocationReason]
    REVOCATION_REASON_AFFILIATION_CHANGED: _ClassVar[RevocationReason]
    REVOCATION_REASON_SUPERSEDED: _ClassVar[RevocationReason]
    REVOCATION_REASON_CESSATION_OF_OPERATION: _ClassVar[RevocationReason]
    REVOCATION_REASON_PRIVILEGE_WITHDRAWN: _ClassVar[RevocationReason]

class OffsiteConfirmation(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    OFFSITE_CONFIRMATION_UNSPECIFIED: _ClassVar[OffsiteConfirmation]
    OFFSITE_CONFIRMATION_CONFIRMED: _ClassVar[OffsiteConfirmation]
    OFFSITE_CONFIRMATION_PENDING: _ClassVar[OffsiteConfirmation]

class AttributeType(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    ATTRIBUTE_TYPE_TEXT: _ClassVar[AttributeType]
    ATTRIBUTE_TYPE_URI: _ClassVar[AttributeType]
    ATTRIBUTE_TYPE_INTEGER: _ClassVar[AttributeType]
    ATTRIBUTE_TYPE_ENUMERATION: _ClassVar[AttributeType]
    ATTRIBUTE_TYPE_BOOLEAN: _ClassVar[AttributeType]
    ATTRIBUTE_TYPE_TIME: _ClassVar[AttributeType]
    ATTRIBUTE_TYPE_BYTES: _ClassVar[AttributeType]
    ATTRIBUTE_TYPE_TTLV: _ClassVar[AttributeType]
KEY_ALGORITHM_UNSPECIFIED: KeyAlgorithm
KEY_ALGORITHM_AES_128: KeyAlgorithm
KEY_ALGORITHM_AES_256: KeyAlgorithm
KEY_ALGORITHM_AES_192: KeyAlgorithm
KEY_ALGORITHM_CHACHA20: KeyAlgorithm
KEY_ALGORITHM_XCHACHA20: KeyAlgorithm
KEY_ALGORITHM_HMAC_SHA256: KeyAlgorithm
KEY_ALGORITHM_HMAC_SHA384: KeyAlgorithm
KEY_ALGORITHM_HMAC_SHA512: KeyAlgorithm
KEY_ALGORITHM_HMAC_SHA224: KeyAlgorithm
KEY_ALGORITHM_SECRET: KeyAlgorithm
KEY_ALGORITHM_RSA_2048: KeyAlgorithm
KEY_ALGORITHM_RSA_3072: KeyAlgorithm
KEY_ALGORITHM_RSA_4096: KeyAlgorithm
KEY_ALGORITHM_RSA_2048_PKCS1: KeyAlgorithm
KEY_ALGORITHM_RSA_3072_PKCS1: KeyAlgorithm
KEY_ALGORITHM_RSA_4096_PKCS1: KeyAlgorithm
KEY_ALGORITHM_EC_P256: KeyAlgorithm
KEY_ALGORITHM_EC_P384: KeyAlgorithm
KEY_ALGORITHM_EC_P521: KeyAlgorithm
KEY_ALGORITHM_ED25519: KeyAlgorithm
KEY_ALGORITHM_X25519: KeyAlgorithm
KEY_ALGORITHM_EC_SECP256K1: KeyAlgorithm
KEY_ALGORITHM_ML_KEM_768: KeyAlgorithm
KEY_ALGORITHM_ML_KEM_1024: KeyAlgorithm
KEY_ALGORITHM_X_WING: KeyAlgorithm
KEY_ALGORITHM_X_WING_AES_256: KeyAlgorithm
KEY_ALGORITHM_ML_DSA_44: KeyAlgorithm
KEY_ALGORITHM_ML_DSA_65: KeyAlgorithm
KEY_ALGORITHM_ML_DSA_87: KeyAlgorithm
KEY_ALGORITHM_SLH_DSA_SHA2_128S: KeyAlgorithm
KEY_ALGORITHM_SLH_DSA_SHA2_192S: KeyAlgorithm
KEY_ALGORITHM_SLH_DSA_SHA2_256S: KeyAlgorithm
KEY_USAGE_UNSPECIFIED: KeyUsage
KEY_USAGE_ENCRYPT: KeyUsage
KEY_USAGE_DECRYPT: KeyUsage
KEY_USAGE_WRAP_KEY: KeyUsage
KEY_USAGE_UNWRAP_KEY: KeyUsage
KEY_USAGE_MAC_GENERATE: KeyUsage
KEY_USAGE_MAC_VERIFY: KeyUsage
KEY_USAGE_DERIVE_KEY: KeyUsage
KEY_USAGE_SIGN: KeyUsage
KEY_USAGE_VERIFY: KeyUsage
KEY_USAGE_KEY_AGREEMENT: KeyUsage
KEY_STATE_UNSPECIFIED: KeyState
KEY_STATE_PRE_ACTIVE: KeyState
KEY_STATE_ACTIVE: KeyState
KEY_STATE_SUSPENDED: KeyState
KEY_STATE_DEACTIVATED: KeyState
KEY_STATE_COMPROMISED: KeyState
KEY_STATE_DESTROYED: KeyState
REVOCATION_REASON_UNSPECIFIED: RevocationReason
REVOCATION_REASON_KEY_COMPROMISE: RevocationReason
REVOCATION_REASON_CA_COMPROMISE: RevocationReason
REVOCATION_REASON_AFFILIATION_CHANGED: RevocationReason
REVOCATION_REASON_SUPERSEDED: RevocationReason
REVOCATION_REASON_CESSATION_OF_OPERATION: RevocationReason
REVOCATION_REASON_PRIVILEGE_WITHDRAWN: RevocationReason
OFFSITE_CONFIRMATION_UNSPECIFIED: OffsiteConfirmation
OFFSITE_CONFIRMATION_CONFIRMED: OffsiteConfirmation
OFFSITE_CONFIRMATION_PENDING: OffsiteConfirmation
ATTRIBUTE_TYPE_TEXT: AttributeType
ATTRIBUTE_TYPE_URI: AttributeType
ATTRIBUTE_TYPE_INTEGER: AttributeType
ATTRIBUTE_TYPE_ENUMERATION: AttributeType
ATTRIBUTE_TYPE_BOOLEAN: AttributeType
ATTRIBUTE_TYPE_TIME: AttributeType
ATTRIBUTE_TYPE_BYTES: AttributeType
ATTRIBUTE_TYPE_TTLV: AttributeType

class RotationPolicy(_message.Message):
    __slots__ = ("period", "max_operations", "max_bytes")
    PERIOD_FIELD_NUMBER: _ClassVar[int]
    MAX_OPERATIONS_FIELD_NUMBER: _ClassVar[int]
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    period: _duration_pb2.Duration
    max_operations: int
    max_bytes: int
    def __init__(self, period: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., max_operations: _Optional[int] = ..., max_bytes: _Optional[int] = ...) -> None: ...

class UsageBudget(_message.Message):
    __slots__ = ("max_operations", "max_bytes")
    MAX_OPERATIONS_FIELD_NUMBER: _ClassVar[int]
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    max_operations: int
    max_bytes: int
    def __init__(self, max_operations: _Optional[int] = ..., max_bytes: _Optional[int] = ...) -> None: ...

class KeyTraits(_message.Message):
    __slots__ = ("mac_secret", "derived", "convergent", "external", "import_only", "standard_aead")
    MAC_SECRET_FIELD_NUMBER: _ClassVar[int]
    DERIVED_FIELD_NUMBER: _ClassVar[int]
    CONVERGENT_FIELD_NUMBER: _ClassVar[int]
    EXTERNAL_FIELD_NUMBER: _ClassVar[int]
    IMPORT_ONLY_FIELD_NUMBER: _ClassVar[int]
    STANDARD_AEAD_FIELD_NUMBER: _ClassVar[int]
    mac_secret: bool
    derived: bool
    convergent: bool
    external: bool
    import_only: bool
    standard_aead: bool
    def __init__(self, mac_secret: _Optional[bool] = ..., derived: _Optional[bool] = ..., convergent: _Optional[bool] = ..., external: _Optional[bool] = ..., import_only: _Optional[bool] = ..., standard_aead: _Optional[bool] = ...) -> None: ...

class VersionLimits(_message.Message):
    __slots__ = ("older_versions_protect", "min_protect_version", "min_process_version")
    OLDER_VERSIONS_PROTECT_FIELD_NUMBER: _ClassVar[int]
    MIN_PROTECT_VERSION_FIELD_NUMBER: _ClassVar[int]
    MIN_PROCESS_VERSION_FIELD_NUMBER: _ClassVar[int]
    older_versions_protect: bool
    min_protect_version: int
    min_process_version: int
    def __init__(self, older_versions_protect: _Optional[bool] = ..., min_protect_version: _Optional[int] = ..., min_process_version: _Optional[int] = ...) -> None: ...

class Key(_message.Message):
    __slots__ = ("name", "algorithm", "state", "current_version", "create_time", "creator", "originator_usage_period", "recipient_usage_period", "labels", "etag", "usages", "owner", "description", "deletable", "exportable", "mirrored", "rotation_policy", "usage_budget", "scheduled_activation_time", "next_rotation_time", "scheduled_destruction_time", "revocation_reason", "compromise_time", "waiting_version", "traits", "version_limits", "compact_ciphertexts", "import_target", "managed_by")
    class LabelsEntry(_message.Message):
        __slots__ = ("key", "value")
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    NAME_FIELD_NUMBER: _ClassVar[int]
    ALGORITHM_FIELD_NUMBER: _ClassVar[int]
    STATE_FIELD_NUMBER: _ClassVar[int]
    CURRENT_VERSION_FIELD_NUMBER: _ClassVar[int]
    CREATE_TIME_FIELD_NUMBER: _ClassVar[int]
    CREATOR_FIELD_NUMBER: _ClassVar[int]
    ORIGINATOR_USAGE_PERIOD_FIELD_NUMBER: _ClassVar[int]
    RECIPIENT_USAGE_PERIOD_FIELD_NUMBER: _ClassVar[int]
    LABELS_FIELD_NUMBER: _ClassVar[int]
    ETAG_FIELD_NUMBER: _ClassVar[int]
    USAGES_FIELD_NUMBER: _ClassVar[int]
    OWNER_FIELD_NUMBER: _ClassVar[int]
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    DELETABLE_FIELD_NUMBER: _ClassVar[int]
    EXPORTABLE_FIELD_NUMBER: _ClassVar[int]
    MIRRORED_FIELD_NUMBER: _ClassVar[int]
    ROTATION_POLICY_FIELD_NUMBER: _ClassVar[int]
    USAGE_BUDGET_FIELD_NUMBER: _ClassVar[int]
    SCHEDULED_ACTIVATION_TIME_FIELD_NUMBER: _ClassVar[int]
    NEXT_ROTATION_TIME_FIELD_NUMBER: _ClassVar[int]
    SCHEDULED_DESTRUCTION_TIME_FIELD_NUMBER: _ClassVar[int]
    REVOCATION_REASON_FIELD_NUMBER: _ClassVar[int]
    COMPROMISE_TIME_FIELD_NUMBER: _ClassVar[int]
    WAITING_VERSION_FIELD_NUMBER: _ClassVar[int]
    TRAITS_FIELD_NUMBER: _ClassVar[int]
    VERSION_LIMITS_FIELD_NUMBER: _ClassVar[int]
    COMPACT_CIPHERTEXTS_FIELD_NUMBER: _ClassVar[int]
    IMPORT_TARGET_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    name: str
    algorithm: KeyAlgorithm
    state: KeyState
    current_version: int
    create_time: _timestamp_pb2.Timestamp
    creator: str
    originator_usage_period: _duration_pb2.Duration
    recipient_usage_period: _duration_pb2.Duration
    labels: _containers.ScalarMap[str, str]
    etag: str
    usages: _containers.RepeatedScalarFieldContainer[KeyUsage]
    owner: str
    description: str
    deletable: bool
    exportable: bool
    mirrored: bool
    rotation_policy: RotationPolicy
    usage_budget: UsageBudget
    scheduled_activation_time: _timestamp_pb2.Timestamp
    next_rotation_time: _timestamp_pb2.Timestamp
    scheduled_destruction_time: _timestamp_pb2.Timestamp
    revocation_reason: RevocationReason
    compromise_time: _timestamp_pb2.Timestamp
    waiting_version: int
    traits: KeyTraits
    version_limits: VersionLimits
    compact_ciphertexts: bool
    import_target: str
    managed_by: str
    def __init__(self, name: _Optional[str] = ..., algorithm: _Optional[_Union[KeyAlgorithm, str]] = ..., state: _Optional[_Union[KeyState, str]] = ..., current_version: _Optional[int] = ..., create_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., creator: _Optional[str] = ..., originator_usage_period: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., recipient_usage_period: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., labels: _Optional[_Mapping[str, str]] = ..., etag: _Optional[str] = ..., usages: _Optional[_Iterable[_Union[KeyUsage, str]]] = ..., owner: _Optional[str] = ..., description: _Optional[str] = ..., deletable: _Optional[bool] = ..., exportable: _Optional[bool] = ..., mirrored: _Optional[bool] = ..., rotation_policy: _Optional[_Union[RotationPolicy, _Mapping]] = ..., usage_budget: _Optional[_Union[UsageBudget, _Mapping]] = ..., scheduled_activation_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., next_rotation_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., scheduled_destruction_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., revocation_reason: _Optional[_Union[RevocationReason, str]] = ..., compromise_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., waiting_version: _Optional[int] = ..., traits: _Optional[_Union[KeyTraits, _Mapping]] = ..., version_limits: _Optional[_Union[VersionLimits, _Mapping]] = ..., compact_ciphertexts: _Optional[bool] = ..., import_target: _Optional[str] = ..., managed_by: _Optional[str] = ...) -> None: ...

class KeyVersion(_message.Message):
    __slots__ = ("name", "state", "create_time", "activation_time", "protect_stop_time", "deactivation_time", "revocation_reason", "compromise_time", "use_count", "last_use_time", "last_use_sequence", "last_use_principal", "last_use_operation", "protect_operations", "protect_bytes", "scheduled_destruction_time", "waiting", "imported", "attributes", "update_time", "revocation_time", "digests", "kmip_state", "never_exportable")
    NAME_FIELD_NUMBER: _ClassVar[int]
    STATE_FIELD_NUMBER: _ClassVar[int]
    CREATE_TIME_FIELD_NUMBER: _ClassVar[int]
    ACTIVATION_TIME_FIELD_NUMBER: _ClassVar[int]
    PROTECT_STOP_TIME_FIELD_NUMBER: _ClassVar[int]
    DEACTIVATION_TIME_FIELD_NUMBER: _ClassVar[int]
    REVOCATION_REASON_FIELD_NUMBER: _ClassVar[int]
    COMPROMISE_TIME_FIELD_NUMBER: _ClassVar[int]
    USE_COUNT_FIELD_NUMBER: _ClassVar[int]
    LAST_USE_TIME_FIELD_NUMBER: _ClassVar[int]
    LAST_USE_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    LAST_USE_PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    LAST_USE_OPERATION_FIELD_NUMBER: _ClassVar[int]
    PROTECT_OPERATIONS_FIELD_NUMBER: _ClassVar[int]
    PROTECT_BYTES_FIELD_NUMBER: _ClassVar[int]
    SCHEDULED_DESTRUCTION_TIME_FIELD_NUMBER: _ClassVar[int]
    WAITING_FIELD_NUMBER: _ClassVar[int]
    IMPORTED_FIELD_NUMBER: _ClassVar[int]
    ATTRIBUTES_FIELD_NUMBER: _ClassVar[int]
    UPDATE_TIME_FIELD_NUMBER: _ClassVar[int]
    REVOCATION_TIME_FIELD_NUMBER: _ClassVar[int]
    DIGESTS_FIELD_NUMBER: _ClassVar[int]
    KMIP_STATE_FIELD_NUMBER: _ClassVar[int]
    NEVER_EXPORTABLE_FIELD_NUMBER: _ClassVar[int]
    name: str
    state: KeyState
    create_time: _timestamp_pb2.Timestamp
    activation_time: _timestamp_pb2.Timestamp
    protect_stop_time: _timestamp_pb2.Timestamp
    deactivation_time: _timestamp_pb2.Timestamp
    revocation_reason: RevocationReason
    compromise_time: _timestamp_pb2.Timestamp
    use_count: int
    last_use_time: _timestamp_pb2.Timestamp
    last_use_sequence: int
    last_use_principal: str
    last_use_operation: str
    protect_operations: int
    protect_bytes: int
    scheduled_destruction_time: _timestamp_pb2.Timestamp
    waiting: bool
    imported: bool
    attributes: _containers.RepeatedCompositeFieldContainer[Attribute]
    update_time: _timestamp_pb2.Timestamp
    revocation_time: _timestamp_pb2.Timestamp
    digests: _containers.RepeatedScalarFieldContainer[bytes]
    kmip_state: KeyState
    never_exportable: bool
    def __init__(self, name: _Optional[str] = ..., state: _Optional[_Union[KeyState, str]] = ..., create_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., activation_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., protect_stop_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., deactivation_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., revocation_reason: _Optional[_Union[RevocationReason, str]] = ..., compromise_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., use_count: _Optional[int] = ..., last_use_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., last_use_sequence: _Optional[int] = ..., last_use_principal: _Optional[str] = ..., last_use_operation: _Optional[str] = ..., protect_operations: _Optional[int] = ..., protect_bytes: _Optional[int] = ..., scheduled_destruction_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., waiting: _Optional[bool] = ..., imported: _Optional[bool] = ..., attributes: _Optional[_Iterable[_Union[Attribute, _Mapping]]] = ..., update_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., revocation_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., digests: _Optional[_Iterable[bytes]] = ..., kmip_state: _Optional[_Union[KeyState, str]] = ..., never_exportable: _Optional[bool] = ...) -> None: ...

class Attribute(_message.Message):
    __slots__ = ("name", "value", "type", "public_key")
    NAME_FIELD_NUMBER: _ClassVar[int]
    VALUE_FIELD_NUMBER: _ClassVar[int]
    TYPE_FIELD_NUMBER: _ClassVar[int]
    PUBLIC_KEY_FIELD_NUMBER: _ClassVar[int]
    name: str
    value: str
    type: AttributeType
    public_key: bool
    def __init__(self, name: _Optional[str] = ..., value: _Optional[str] = ..., type: _Optional[_Union[AttributeType, str]] = ..., public_key: _Optional[bool] = ...) -> None: ...
