# SPDX-License-Identifier: Apache-2.0
from google.api import annotations_pb2 as _annotations_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class GetCheckpointRequest(_message.Message):
    __slots__ = ("fresh",)
    FRESH_FIELD_NUMBER: _ClassVar[int]
    fresh: bool
    def __init__(self, fresh: _Optional[bool] = ...) -> None: ...

class GetCheckpointResponse(_message.Message):
    __slots__ = ("checkpoint",)
    CHECKPOINT_FIELD_NUMBER: _ClassVar[int]
    checkpoint: str
    def __init__(self, checkpoint: _Optional[str] = ...) -> None: ...

class ListCheckpointKeysRequest(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class ListCheckpointKeysResponse(_message.Message):
    __slots__ = ("keys", "imported_keys")
    KEYS_FIELD_NUMBER: _ClassVar[int]
    IMPORTED_KEYS_FIELD_NUMBER: _ClassVar[int]
    keys: _containers.RepeatedScalarFieldContainer[str]
    imported_keys: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, keys: _Optional[_Iterable[str]] = ..., imported_keys: _Optional[_Iterable[str]] = ...) -> None: ...

class ProveAuditRecordsRequest(_message.Message):
    __slots__ = ("sequences", "tree_size")
    SEQUENCES_FIELD_NUMBER: _ClassVar[int]
    TREE_SIZE_FIELD_NUMBER: _ClassVar[int]
    sequences: _containers.RepeatedScalarFieldContainer[int]
    tree_size: int
    def __init__(self, sequences: _Optional[_Iterable[int]] = ..., tree_size: _Optional[int] = ...) -> None: ...

class ProveAuditRecordsResponse(_message.Message):
    __slots__ = ("checkpoint", "paths")
    CHECKPOINT_FIELD_NUMBER: _ClassVar[int]
    PATHS_FIELD_NUMBER: _ClassVar[int]
    checkpoint: str
    paths: _containers.RepeatedCompositeFieldContainer[RecordPath]
    def __init__(self, checkpoint: _Optional[str] = ..., paths: _Optional[_Iterable[_Union[RecordPath, _Mapping]]] = ...) -> None: ...

class RecordPath(_message.Message):
    __slots__ = ("sequence", "canonical", "previous_head", "index", "hashes")
    SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    CANONICAL_FIELD_NUMBER: _ClassVar[int]
    PREVIOUS_HEAD_FIELD_NUMBER: _ClassVar[int]
    INDEX_FIELD_NUMBER: _ClassVar[int]
    HASHES_FIELD_NUMBER: _ClassVar[int]
    sequence: int
    canonical: bytes
    previous_head: bytes
    index: int
    hashes: _containers.RepeatedScalarFieldContainer[bytes]
    def __init__(self, sequence: _Optional[int] = ..., canonical: _Optional[bytes] = ..., previous_head: _Optional[bytes] = ..., index: _Optional[int] = ..., hashes: _Optional[_Iterable[bytes]] = ...) -> None: ...

class ProveUseRequest(_message.Message):
    __slots__ = ("name", "sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    sequence: int
    def __init__(self, name: _Optional[str] = ..., sequence: _Optional[int] = ...) -> None: ...

class ProveUseResponse(_message.Message):
    __slots__ = ("proof",)
    PROOF_FIELD_NUMBER: _ClassVar[int]
    proof: str
    def __init__(self, proof: _Optional[str] = ...) -> None: ...
