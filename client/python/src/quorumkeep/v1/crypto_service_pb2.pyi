# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from google.rpc import status_pb2 as _status_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from quorumkeep.v1 import resources_pb2 as _resources_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class EncryptRequest(_message.Message):
    __slots__ = ("name", "request_id", "plaintext", "associated_data", "deterministic", "schemes", "key_version", "context", "allow_compact")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    PLAINTEXT_FIELD_NUMBER: _ClassVar[int]
    ASSOCIATED_DATA_FIELD_NUMBER: _ClassVar[int]
    DETERMINISTIC_FIELD_NUMBER: _ClassVar[int]
    SCHEMES_FIELD_NUMBER: _ClassVar[int]
    KEY_VERSION_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_FIELD_NUMBER: _ClassVar[int]
    ALLOW_COMPACT_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    plaintext: bytes
    associated_data: bytes
    deterministic: bool
    schemes: _containers.RepeatedScalarFieldContainer[str]
    key_version: int
    context: bytes
    allow_compact: bool
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., plaintext: _Optional[bytes] = ..., associated_data: _Optional[bytes] = ..., deterministic: _Optional[bool] = ..., schemes: _Optional[_Iterable[str]] = ..., key_version: _Optional[int] = ..., context: _Optional[bytes] = ..., allow_compact: _Optional[bool] = ...) -> None: ...

class EncryptResponse(_message.Message):
    __slots__ = ("name", "ciphertext", "audit_sequence", "version_create_time")
    NAME_FIELD_NUMBER: _ClassVar[int]
    CIPHERTEXT_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    VERSION_CREATE_TIME_FIELD_NUMBER: _ClassVar[int]
    name: str
    ciphertext: bytes
    audit_sequence: int
    version_create_time: _timestamp_pb2.Timestamp
    def __init__(self, name: _Optional[str] = ..., ciphertext: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ..., version_create_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class DecryptRequest(_message.Message):
    __slots__ = ("name", "request_id", "ciphertext", "associated_data", "schemes", "lease", "context")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    CIPHERTEXT_FIELD_NUMBER: _ClassVar[int]
    ASSOCIATED_DATA_FIELD_NUMBER: _ClassVar[int]
    SCHEMES_FIELD_NUMBER: _ClassVar[int]
    LEASE_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    ciphertext: bytes
    associated_data: bytes
    schemes: _containers.RepeatedScalarFieldContainer[str]
    lease: _duration_pb2.Duration
    context: bytes
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., ciphertext: _Optional[bytes] = ..., associated_data: _Optional[bytes] = ..., schemes: _Optional[_Iterable[str]] = ..., lease: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., context: _Optional[bytes] = ...) -> None: ...

class DecryptResponse(_message.Message):
    __slots__ = ("name", "plaintext", "audit_sequence", "lease")
    NAME_FIELD_NUMBER: _ClassVar[int]
    PLAINTEXT_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    LEASE_FIELD_NUMBER: _ClassVar[int]
    name: str
    plaintext: bytes
    audit_sequence: int
    lease: _duration_pb2.Duration
    def __init__(self, name: _Optional[str] = ..., plaintext: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ..., lease: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ...) -> None: ...

class ReEncryptRequest(_message.Message):
    __slots__ = ("name", "request_id", "ciphertext", "associated_data", "new_associated_data", "source", "schemes", "new_schemes", "key_version", "context", "new_context", "allow_compact")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    CIPHERTEXT_FIELD_NUMBER: _ClassVar[int]
    ASSOCIATED_DATA_FIELD_NUMBER: _ClassVar[int]
    NEW_ASSOCIATED_DATA_FIELD_NUMBER: _ClassVar[int]
    SOURCE_FIELD_NUMBER: _ClassVar[int]
    SCHEMES_FIELD_NUMBER: _ClassVar[int]
    NEW_SCHEMES_FIELD_NUMBER: _ClassVar[int]
    KEY_VERSION_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_FIELD_NUMBER: _ClassVar[int]
    NEW_CONTEXT_FIELD_NUMBER: _ClassVar[int]
    ALLOW_COMPACT_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    ciphertext: bytes
    associated_data: bytes
    new_associated_data: bytes
    source: str
    schemes: _containers.RepeatedScalarFieldContainer[str]
    new_schemes: _containers.RepeatedScalarFieldContainer[str]
    key_version: int
    context: bytes
    new_context: bytes
    allow_compact: bool
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., ciphertext: _Optional[bytes] = ..., associated_data: _Optional[bytes] = ..., new_associated_data: _Optional[bytes] = ..., source: _Optional[str] = ..., schemes: _Optional[_Iterable[str]] = ..., new_schemes: _Optional[_Iterable[str]] = ..., key_version: _Optional[int] = ..., context: _Optional[bytes] = ..., new_context: _Optional[bytes] = ..., allow_compact: _Optional[bool] = ...) -> None: ...

class ReEncryptResponse(_message.Message):
    __slots__ = ("name", "ciphertext", "audit_sequence", "source")
    NAME_FIELD_NUMBER: _ClassVar[int]
    CIPHERTEXT_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    SOURCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    ciphertext: bytes
    audit_sequence: int
    source: str
    def __init__(self, name: _Optional[str] = ..., ciphertext: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ..., source: _Optional[str] = ...) -> None: ...

class GenerateDataKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "length", "associated_data", "without_plaintext", "schemes", "key_version", "lease", "context", "allow_compact")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    LENGTH_FIELD_NUMBER: _ClassVar[int]
    ASSOCIATED_DATA_FIELD_NUMBER: _ClassVar[int]
    WITHOUT_PLAINTEXT_FIELD_NUMBER: _ClassVar[int]
    SCHEMES_FIELD_NUMBER: _ClassVar[int]
    KEY_VERSION_FIELD_NUMBER: _ClassVar[int]
    LEASE_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_FIELD_NUMBER: _ClassVar[int]
    ALLOW_COMPACT_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    length: int
    associated_data: bytes
    without_plaintext: bool
    schemes: _containers.RepeatedScalarFieldContainer[str]
    key_version: int
    lease: _duration_pb2.Duration
    context: bytes
    allow_compact: bool
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., length: _Optional[int] = ..., associated_data: _Optional[bytes] = ..., without_plaintext: _Optional[bool] = ..., schemes: _Optional[_Iterable[str]] = ..., key_version: _Optional[int] = ..., lease: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., context: _Optional[bytes] = ..., allow_compact: _Optional[bool] = ...) -> None: ...

class GenerateDataKeyResponse(_message.Message):
    __slots__ = ("name", "plaintext", "ciphertext", "audit_sequence", "lease")
    NAME_FIELD_NUMBER: _ClassVar[int]
    PLAINTEXT_FIELD_NUMBER: _ClassVar[int]
    CIPHERTEXT_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    LEASE_FIELD_NUMBER: _ClassVar[int]
    name: str
    plaintext: bytes
    ciphertext: bytes
    audit_sequence: int
    lease: _duration_pb2.Duration
    def __init__(self, name: _Optional[str] = ..., plaintext: _Optional[bytes] = ..., ciphertext: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ..., lease: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ...) -> None: ...

class CheckLeasesRequest(_message.Message):
    __slots__ = ("audit_sequences",)
    AUDIT_SEQUENCES_FIELD_NUMBER: _ClassVar[int]
    audit_sequences: _containers.RepeatedScalarFieldContainer[int]
    def __init__(self, audit_sequences: _Optional[_Iterable[int]] = ...) -> None: ...

class CheckLeasesResponse(_message.Message):
    __slots__ = ("confirmed", "valid_audit_sequences", "restored_cluster_id")
    CONFIRMED_FIELD_NUMBER: _ClassVar[int]
    VALID_AUDIT_SEQUENCES_FIELD_NUMBER: _ClassVar[int]
    RESTORED_CLUSTER_ID_FIELD_NUMBER: _ClassVar[int]
    confirmed: bool
    valid_audit_sequences: _containers.RepeatedScalarFieldContainer[int]
    restored_cluster_id: str
    def __init__(self, confirmed: _Optional[bool] = ..., valid_audit_sequences: _Optional[_Iterable[int]] = ..., restored_cluster_id: _Optional[str] = ...) -> None: ...

class GenerateDataKeyPairRequest(_message.Message):
    __slots__ = ("name", "request_id", "algorithm", "associated_data", "without_private_key", "schemes")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    ALGORITHM_FIELD_NUMBER: _ClassVar[int]
    ASSOCIATED_DATA_FIELD_NUMBER: _ClassVar[int]
    WITHOUT_PRIVATE_KEY_FIELD_NUMBER: _ClassVar[int]
    SCHEMES_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    algorithm: _resources_pb2.KeyAlgorithm
    associated_data: bytes
    without_private_key: bool
    schemes: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., algorithm: _Optional[_Union[_resources_pb2.KeyAlgorithm, str]] = ..., associated_data: _Optional[bytes] = ..., without_private_key: _Optional[bool] = ..., schemes: _Optional[_Iterable[str]] = ...) -> None: ...

class GenerateDataKeyPairResponse(_message.Message):
    __slots__ = ("name", "public_key", "private_key", "ciphertext", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    PUBLIC_KEY_FIELD_NUMBER: _ClassVar[int]
    PRIVATE_KEY_FIELD_NUMBER: _ClassVar[int]
    CIPHERTEXT_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    public_key: bytes
    private_key: bytes
    ciphertext: bytes
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., public_key: _Optional[bytes] = ..., private_key: _Optional[bytes] = ..., ciphertext: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class WrapKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "key")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    key: bytes
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., key: _Optional[bytes] = ...) -> None: ...

class WrapKeyResponse(_message.Message):
    __slots__ = ("name", "wrapped_key", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    WRAPPED_KEY_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    wrapped_key: bytes
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., wrapped_key: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class UnwrapKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "wrapped_key")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    WRAPPED_KEY_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    wrapped_key: bytes
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., wrapped_key: _Optional[bytes] = ...) -> None: ...

class UnwrapKeyResponse(_message.Message):
    __slots__ = ("name", "key", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    key: bytes
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., key: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class SignRequest(_message.Message):
    __slots__ = ("name", "request_id", "message", "digest", "schemes", "key_version", "context")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    DIGEST_FIELD_NUMBER: _ClassVar[int]
    SCHEMES_FIELD_NUMBER: _ClassVar[int]
    KEY_VERSION_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    message: bytes
    digest: bytes
    schemes: _containers.RepeatedScalarFieldContainer[str]
    key_version: int
    context: bytes
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., message: _Optional[bytes] = ..., digest: _Optional[bytes] = ..., schemes: _Optional[_Iterable[str]] = ..., key_version: _Optional[int] = ..., context: _Optional[bytes] = ...) -> None: ...

class SignResponse(_message.Message):
    __slots__ = ("name", "signature", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    SIGNATURE_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    signature: bytes
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., signature: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class VerifyRequest(_message.Message):
    __slots__ = ("name", "request_id", "message", "digest", "signature", "schemes", "any_salt_length", "context")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    DIGEST_FIELD_NUMBER: _ClassVar[int]
    SIGNATURE_FIELD_NUMBER: _ClassVar[int]
    SCHEMES_FIELD_NUMBER: _ClassVar[int]
    ANY_SALT_LENGTH_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    message: bytes
    digest: bytes
    signature: bytes
    schemes: _containers.RepeatedScalarFieldContainer[str]
    any_salt_length: bool
    context: bytes
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., message: _Optional[bytes] = ..., digest: _Optional[bytes] = ..., signature: _Optional[bytes] = ..., schemes: _Optional[_Iterable[str]] = ..., any_salt_length: _Optional[bool] = ..., context: _Optional[bytes] = ...) -> None: ...

class VerifyResponse(_message.Message):
    __slots__ = ("name", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class GenerateMacRequest(_message.Message):
    __slots__ = ("name", "request_id", "data", "schemes", "key_version")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    DATA_FIELD_NUMBER: _ClassVar[int]
    SCHEMES_FIELD_NUMBER: _ClassVar[int]
    KEY_VERSION_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    data: bytes
    schemes: _containers.RepeatedScalarFieldContainer[str]
    key_version: int
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., data: _Optional[bytes] = ..., schemes: _Optional[_Iterable[str]] = ..., key_version: _Optional[int] = ...) -> None: ...

class GenerateMacResponse(_message.Message):
    __slots__ = ("name", "mac", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    MAC_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    mac: bytes
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., mac: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class VerifyMacRequest(_message.Message):
    __slots__ = ("name", "request_id", "data", "mac", "schemes")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    DATA_FIELD_NUMBER: _ClassVar[int]
    MAC_FIELD_NUMBER: _ClassVar[int]
    SCHEMES_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    data: bytes
    mac: bytes
    schemes: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., data: _Optional[bytes] = ..., mac: _Optional[bytes] = ..., schemes: _Optional[_Iterable[str]] = ...) -> None: ...

class VerifyMacResponse(_message.Message):
    __slots__ = ("name", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class DeriveKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "salt", "info", "length")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    SALT_FIELD_NUMBER: _ClassVar[int]
    INFO_FIELD_NUMBER: _ClassVar[int]
    LENGTH_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    salt: bytes
    info: bytes
    length: int
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., salt: _Optional[bytes] = ..., info: _Optional[bytes] = ..., length: _Optional[int] = ...) -> None: ...

class DeriveKeyResponse(_message.Message):
    __slots__ = ("name", "derived_key", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    DERIVED_KEY_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    derived_key: bytes
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., derived_key: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class AgreeKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "peer_public_key", "schemes")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    PEER_PUBLIC_KEY_FIELD_NUMBER: _ClassVar[int]
    SCHEMES_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    peer_public_key: bytes
    schemes: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., peer_public_key: _Optional[bytes] = ..., schemes: _Optional[_Iterable[str]] = ...) -> None: ...

class AgreeKeyResponse(_message.Message):
    __slots__ = ("name", "shared_secret", "audit_sequence", "external")
    NAME_FIELD_NUMBER: _ClassVar[int]
    SHARED_SECRET_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    EXTERNAL_FIELD_NUMBER: _ClassVar[int]
    name: str
    shared_secret: bytes
    audit_sequence: int
    external: bool
    def __init__(self, name: _Optional[str] = ..., shared_secret: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ..., external: _Optional[bool] = ...) -> None: ...

class EncapsulateRequest(_message.Message):
    __slots__ = ("name", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class EncapsulateResponse(_message.Message):
    __slots__ = ("name", "shared_secret", "ciphertext", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    SHARED_SECRET_FIELD_NUMBER: _ClassVar[int]
    CIPHERTEXT_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    shared_secret: bytes
    ciphertext: bytes
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., shared_secret: _Optional[bytes] = ..., ciphertext: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class DecapsulateRequest(_message.Message):
    __slots__ = ("name", "request_id", "ciphertext")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    CIPHERTEXT_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    ciphertext: bytes
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., ciphertext: _Optional[bytes] = ...) -> None: ...

class DecapsulateResponse(_message.Message):
    __slots__ = ("name", "shared_secret", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    SHARED_SECRET_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    shared_secret: bytes
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., shared_secret: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class GetPublicKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "context")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    CONTEXT_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    context: bytes
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., context: _Optional[bytes] = ...) -> None: ...

class GetPublicKeyResponse(_message.Message):
    __slots__ = ("name", "algorithm", "public_key", "audit_sequence", "usages")
    NAME_FIELD_NUMBER: _ClassVar[int]
    ALGORITHM_FIELD_NUMBER: _ClassVar[int]
    PUBLIC_KEY_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    USAGES_FIELD_NUMBER: _ClassVar[int]
    name: str
    algorithm: _resources_pb2.KeyAlgorithm
    public_key: bytes
    audit_sequence: int
    usages: _containers.RepeatedScalarFieldContainer[_resources_pb2.KeyUsage]
    def __init__(self, name: _Optional[str] = ..., algorithm: _Optional[_Union[_resources_pb2.KeyAlgorithm, str]] = ..., public_key: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ..., usages: _Optional[_Iterable[_Union[_resources_pb2.KeyUsage, str]]] = ...) -> None: ...

class ImportMaterialRequest(_message.Message):
    __slots__ = ("name", "request_id", "wrapped_material", "key", "algorithm", "usages", "traits", "version", "wrapped_mac_secret")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    WRAPPED_MATERIAL_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    ALGORITHM_FIELD_NUMBER: _ClassVar[int]
    USAGES_FIELD_NUMBER: _ClassVar[int]
    TRAITS_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    WRAPPED_MAC_SECRET_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    wrapped_material: bytes
    key: str
    algorithm: _resources_pb2.KeyAlgorithm
    usages: _containers.RepeatedScalarFieldContainer[_resources_pb2.KeyUsage]
    traits: _resources_pb2.KeyTraits
    version: int
    wrapped_mac_secret: bytes
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., wrapped_material: _Optional[bytes] = ..., key: _Optional[str] = ..., algorithm: _Optional[_Union[_resources_pb2.KeyAlgorithm, str]] = ..., usages: _Optional[_Iterable[_Union[_resources_pb2.KeyUsage, str]]] = ..., traits: _Optional[_Union[_resources_pb2.KeyTraits, _Mapping]] = ..., version: _Optional[int] = ..., wrapped_mac_secret: _Optional[bytes] = ...) -> None: ...

class ImportMaterialResponse(_message.Message):
    __slots__ = ("name", "sealed_material", "fingerprint", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    SEALED_MATERIAL_FIELD_NUMBER: _ClassVar[int]
    FINGERPRINT_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    sealed_material: bytes
    fingerprint: bytes
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., sealed_material: _Optional[bytes] = ..., fingerprint: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class ExportKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "recipient_public_key", "recipient_algorithm", "mac_secret")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    RECIPIENT_PUBLIC_KEY_FIELD_NUMBER: _ClassVar[int]
    RECIPIENT_ALGORITHM_FIELD_NUMBER: _ClassVar[int]
    MAC_SECRET_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    recipient_public_key: bytes
    recipient_algorithm: _resources_pb2.KeyAlgorithm
    mac_secret: bool
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., recipient_public_key: _Optional[bytes] = ..., recipient_algorithm: _Optional[_Union[_resources_pb2.KeyAlgorithm, str]] = ..., mac_secret: _Optional[bool] = ...) -> None: ...

class ExportKeyResponse(_message.Message):
    __slots__ = ("name", "wrapped_material", "audit_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    WRAPPED_MATERIAL_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    wrapped_material: bytes
    audit_sequence: int
    def __init__(self, name: _Optional[str] = ..., wrapped_material: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class ComputeRequest(_message.Message):
    __slots__ = ("items",)
    ITEMS_FIELD_NUMBER: _ClassVar[int]
    items: _containers.RepeatedCompositeFieldContainer[ComputeItem]
    def __init__(self, items: _Optional[_Iterable[_Union[ComputeItem, _Mapping]]] = ...) -> None: ...

class ComputeItem(_message.Message):
    __slots__ = ("encrypt", "decrypt", "re_encrypt", "generate_data_key", "wrap_key", "unwrap_key", "sign", "verify", "generate_mac", "verify_mac", "derive_key", "agree_key", "encapsulate", "decapsulate", "get_public_key", "import_material", "export_key", "generate_data_key_pair")
    ENCRYPT_FIELD_NUMBER: _ClassVar[int]
    DECRYPT_FIELD_NUMBER: _ClassVar[int]
    RE_ENCRYPT_FIELD_NUMBER: _ClassVar[int]
    GENERATE_DATA_KEY_FIELD_NUMBER: _ClassVar[int]
    WRAP_KEY_FIELD_NUMBER: _ClassVar[int]
    UNWRAP_KEY_FIELD_NUMBER: _ClassVar[int]
    SIGN_FIELD_NUMBER: _ClassVar[int]
    VERIFY_FIELD_NUMBER: _ClassVar[int]
    GENERATE_MAC_FIELD_NUMBER: _ClassVar[int]
    VERIFY_MAC_FIELD_NUMBER: _ClassVar[int]
    DERIVE_KEY_FIELD_NUMBER: _ClassVar[int]
    AGREE_KEY_FIELD_NUMBER: _ClassVar[int]
    ENCAPSULATE_FIELD_NUMBER: _ClassVar[int]
    DECAPSULATE_FIELD_NUMBER: _ClassVar[int]
    GET_PUBLIC_KEY_FIELD_NUMBER: _ClassVar[int]
    IMPORT_MATERIAL_FIELD_NUMBER: _ClassVar[int]
    EXPORT_KEY_FIELD_NUMBER: _ClassVar[int]
    GENERATE_DATA_KEY_PAIR_FIELD_NUMBER: _ClassVar[int]
    encrypt: EncryptRequest
    decrypt: DecryptRequest
    re_encrypt: ReEncryptRequest
    generate_data_key: GenerateDataKeyRequest
    wrap_key: WrapKeyRequest
    unwrap_key: UnwrapKeyRequest
    sign: SignRequest
    verify: VerifyRequest
    generate_mac: GenerateMacRequest
    verify_mac: VerifyMacRequest
    derive_key: DeriveKeyRequest
    agree_key: AgreeKeyRequest
    encapsulate: EncapsulateRequest
    decapsulate: DecapsulateRequest
    get_public_key: GetPublicKeyRequest
    import_material: ImportMaterialRequest
    export_key: ExportKeyRequest
    generate_data_key_pair: GenerateDataKeyPairRequest
    def __init__(self, encrypt: _Optional[_Union[EncryptRequest, _Mapping]] = ..., decrypt: _Optional[_Union[DecryptRequest, _Mapping]] = ..., re_encrypt: _Optional[_Union[ReEncryptRequest, _Mapping]] = ..., generate_data_key: _Optional[_Union[GenerateDataKeyRequest, _Mapping]] = ..., wrap_key: _Optional[_Union[WrapKeyRequest, _Mapping]] = ..., unwrap_key: _Optional[_Union[UnwrapKeyRequest, _Mapping]] = ..., sign: _Optional[_Union[SignRequest, _Mapping]] = ..., verify: _Optional[_Union[VerifyRequest, _Mapping]] = ..., generate_mac: _Optional[_Union[GenerateMacRequest, _Mapping]] = ..., verify_mac: _Optional[_Union[VerifyMacRequest, _Mapping]] = ..., derive_key: _Optional[_Union[DeriveKeyRequest, _Mapping]] = ..., agree_key: _Optional[_Union[AgreeKeyRequest, _Mapping]] = ..., encapsulate: _Optional[_Union[EncapsulateRequest, _Mapping]] = ..., decapsulate: _Optional[_Union[DecapsulateRequest, _Mapping]] = ..., get_public_key: _Optional[_Union[GetPublicKeyRequest, _Mapping]] = ..., import_material: _Optional[_Union[ImportMaterialRequest, _Mapping]] = ..., export_key: _Optional[_Union[ExportKeyRequest, _Mapping]] = ..., generate_data_key_pair: _Optional[_Union[GenerateDataKeyPairRequest, _Mapping]] = ...) -> None: ...

class ComputeResponse(_message.Message):
    __slots__ = ("results",)
    RESULTS_FIELD_NUMBER: _ClassVar[int]
    results: _containers.RepeatedCompositeFieldContainer[ComputeResult]
    def __init__(self, results: _Optional[_Iterable[_Union[ComputeResult, _Mapping]]] = ...) -> None: ...

class ComputeResult(_message.Message):
    __slots__ = ("error", "encrypt", "decrypt", "re_encrypt", "generate_data_key", "wrap_key", "unwrap_key", "sign", "verify", "generate_mac", "verify_mac", "derive_key", "agree_key", "encapsulate", "decapsulate", "get_public_key", "import_material", "export_key", "generate_data_key_pair")
    ERROR_FIELD_NUMBER: _ClassVar[int]
    ENCRYPT_FIELD_NUMBER: _ClassVar[int]
    DECRYPT_FIELD_NUMBER: _ClassVar[int]
    RE_ENCRYPT_FIELD_NUMBER: _ClassVar[int]
    GENERATE_DATA_KEY_FIELD_NUMBER: _ClassVar[int]
    WRAP_KEY_FIELD_NUMBER: _ClassVar[int]
    UNWRAP_KEY_FIELD_NUMBER: _ClassVar[int]
    SIGN_FIELD_NUMBER: _ClassVar[int]
    VERIFY_FIELD_NUMBER: _ClassVar[int]
    GENERATE_MAC_FIELD_NUMBER: _ClassVar[int]
    VERIFY_MAC_FIELD_NUMBER: _ClassVar[int]
    DERIVE_KEY_FIELD_NUMBER: _ClassVar[int]
    AGREE_KEY_FIELD_NUMBER: _ClassVar[int]
    ENCAPSULATE_FIELD_NUMBER: _ClassVar[int]
    DECAPSULATE_FIELD_NUMBER: _ClassVar[int]
    GET_PUBLIC_KEY_FIELD_NUMBER: _ClassVar[int]
    IMPORT_MATERIAL_FIELD_NUMBER: _ClassVar[int]
    EXPORT_KEY_FIELD_NUMBER: _ClassVar[int]
    GENERATE_DATA_KEY_PAIR_FIELD_NUMBER: _ClassVar[int]
    error: _status_pb2.Status
    encrypt: EncryptResponse
    decrypt: DecryptResponse
    re_encrypt: ReEncryptResponse
    generate_data_key: GenerateDataKeyResponse
    wrap_key: WrapKeyResponse
    unwrap_key: UnwrapKeyResponse
    sign: SignResponse
    verify: VerifyResponse
    generate_mac: GenerateMacResponse
    verify_mac: VerifyMacResponse
    derive_key: DeriveKeyResponse
    agree_key: AgreeKeyResponse
    encapsulate: EncapsulateResponse
    decapsulate: DecapsulateResponse
    get_public_key: GetPublicKeyResponse
    import_material: ImportMaterialResponse
    export_key: ExportKeyResponse
    generate_data_key_pair: GenerateDataKeyPairResponse
    def __init__(self, error: _Optional[_Union[_status_pb2.Status, _Mapping]] = ..., encrypt: _Optional[_Union[EncryptResponse, _Mapping]] = ..., decrypt: _Optional[_Union[DecryptResponse, _Mapping]] = ..., re_encrypt: _Optional[_Union[ReEncryptResponse, _Mapping]] = ..., generate_data_key: _Optional[_Union[GenerateDataKeyResponse, _Mapping]] = ..., wrap_key: _Optional[_Union[WrapKeyResponse, _Mapping]] = ..., unwrap_key: _Optional[_Union[UnwrapKeyResponse, _Mapping]] = ..., sign: _Optional[_Union[SignResponse, _Mapping]] = ..., verify: _Optional[_Union[VerifyResponse, _Mapping]] = ..., generate_mac: _Optional[_Union[GenerateMacResponse, _Mapping]] = ..., verify_mac: _Optional[_Union[VerifyMacResponse, _Mapping]] = ..., derive_key: _Optional[_Union[DeriveKeyResponse, _Mapping]] = ..., agree_key: _Optional[_Union[AgreeKeyResponse, _Mapping]] = ..., encapsulate: _Optional[_Union[EncapsulateResponse, _Mapping]] = ..., decapsulate: _Optional[_Union[DecapsulateResponse, _Mapping]] = ..., get_public_key: _Optional[_Union[GetPublicKeyResponse, _Mapping]] = ..., import_material: _Optional[_Union[ImportMaterialResponse, _Mapping]] = ..., export_key: _Optional[_Union[ExportKeyResponse, _Mapping]] = ..., generate_data_key_pair: _Optional[_Union[GenerateDataKeyPairResponse, _Mapping]] = ...) -> None: ...
