# SPDX-License-Identifier: Apache-2.0
from google.api import annotations_pb2 as _annotations_pb2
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

class RetrieveKeyRequest(_message.Message):
    __slots__ = ("name", "request_id", "protect_operations", "protect_bytes", "mac_secret")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    PROTECT_OPERATIONS_FIELD_NUMBER: _ClassVar[int]
    PROTECT_BYTES_FIELD_NUMBER: _ClassVar[int]
    MAC_SECRET_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    protect_operations: int
    protect_bytes: int
    mac_secret: bool
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ..., protect_operations: _Optional[int] = ..., protect_bytes: _Optional[int] = ..., mac_secret: _Optional[bool] = ...) -> None: ...

class RetrieveKeyResponse(_message.Message):
    __slots__ = ("name", "algorithm", "state", "material", "audit_sequence", "attributes")
    NAME_FIELD_NUMBER: _ClassVar[int]
    ALGORITHM_FIELD_NUMBER: _ClassVar[int]
    STATE_FIELD_NUMBER: _ClassVar[int]
    MATERIAL_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    ATTRIBUTES_FIELD_NUMBER: _ClassVar[int]
    name: str
    algorithm: _resources_pb2.KeyAlgorithm
    state: _resources_pb2.KeyState
    material: bytes
    audit_sequence: int
    attributes: _containers.RepeatedCompositeFieldContainer[_resources_pb2.Attribute]
    def __init__(self, name: _Optional[str] = ..., algorithm: _Optional[_Union[_resources_pb2.KeyAlgorithm, str]] = ..., state: _Optional[_Union[_resources_pb2.KeyState, str]] = ..., material: _Optional[bytes] = ..., audit_sequence: _Optional[int] = ..., attributes: _Optional[_Iterable[_Union[_resources_pb2.Attribute, _Mapping]]] = ...) -> None: ...

class BatchRetrieveKeysRequest(_message.Message):
    __slots__ = ("requests",)
    REQUESTS_FIELD_NUMBER: _ClassVar[int]
    requests: _containers.RepeatedCompositeFieldContainer[RetrieveKeyRequest]
    def __init__(self, requests: _Optional[_Iterable[_Union[RetrieveKeyRequest, _Mapping]]] = ...) -> None: ...

class BatchRetrieveKeysResponse(_message.Message):
    __slots__ = ("results",)
    RESULTS_FIELD_NUMBER: _ClassVar[int]
    results: _containers.RepeatedCompositeFieldContainer[RetrieveKeyResult]
    def __init__(self, results: _Optional[_Iterable[_Union[RetrieveKeyResult, _Mapping]]] = ...) -> None: ...

class RetrieveKeyResult(_message.Message):
    __slots__ = ("key", "error")
    KEY_FIELD_NUMBER: _ClassVar[int]
    ERROR_FIELD_NUMBER: _ClassVar[int]
    key: RetrieveKeyResponse
    error: _status_pb2.Status
    def __init__(self, key: _Optional[_Union[RetrieveKeyResponse, _Mapping]] = ..., error: _Optional[_Union[_status_pb2.Status, _Mapping]] = ...) -> None: ...

class StreamRetrieveKeysRequest(_message.Message):
    __slots__ = ("tag", "request")
    TAG_FIELD_NUMBER: _ClassVar[int]
    REQUEST_FIELD_NUMBER: _ClassVar[int]
    tag: int
    request: RetrieveKeyRequest
    def __init__(self, tag: _Optional[int] = ..., request: _Optional[_Union[RetrieveKeyRequest, _Mapping]] = ...) -> None: ...

class StreamRetrieveKeysResponse(_message.Message):
    __slots__ = ("tag", "result")
    TAG_FIELD_NUMBER: _ClassVar[int]
    RESULT_FIELD_NUMBER: _ClassVar[int]
    tag: int
    result: RetrieveKeyResult
    def __init__(self, tag: _Optional[int] = ..., result: _Optional[_Union[RetrieveKeyResult, _Mapping]] = ...) -> None: ...
