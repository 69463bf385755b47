# SPDX-License-Identifier: Apache-2.0
from google.api import annotations_pb2 as _annotations_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable
from typing import ClassVar as _ClassVar, Optional as _Optional

DESCRIPTOR: _descriptor.FileDescriptor

class CreateBackupRequest(_message.Message):
    __slots__ = ("reason",)
    REASON_FIELD_NUMBER: _ClassVar[int]
    reason: str
    def __init__(self, reason: _Optional[str] = ...) -> None: ...

class CreateBackupResponse(_message.Message):
    __slots__ = ("backup", "description", "sealed_keys", "clone_sources")
    BACKUP_FIELD_NUMBER: _ClassVar[int]
    DESCRIPTION_FIELD_NUMBER: _ClassVar[int]
    SEALED_KEYS_FIELD_NUMBER: _ClassVar[int]
    CLONE_SOURCES_FIELD_NUMBER: _ClassVar[int]
    backup: str
    description: str
    sealed_keys: bytes
    clone_sources: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, backup: _Optional[str] = ..., description: _Optional[str] = ..., sealed_keys: _Optional[bytes] = ..., clone_sources: _Optional[_Iterable[str]] = ...) -> None: ...

class ReadBackupRequest(_message.Message):
    __slots__ = ("backup", "part")
    BACKUP_FIELD_NUMBER: _ClassVar[int]
    PART_FIELD_NUMBER: _ClassVar[int]
    backup: str
    part: int
    def __init__(self, backup: _Optional[str] = ..., part: _Optional[int] = ...) -> None: ...

class ReadBackupResponse(_message.Message):
    __slots__ = ("content", "last", "progress")
    CONTENT_FIELD_NUMBER: _ClassVar[int]
    LAST_FIELD_NUMBER: _ClassVar[int]
    PROGRESS_FIELD_NUMBER: _ClassVar[int]
    content: bytes
    last: bool
    progress: int
    def __init__(self, content: _Optional[bytes] = ..., last: _Optional[bool] = ..., progress: _Optional[int] = ...) -> None: ...

class ReadLogRequest(_message.Message):
    __slots__ = ("cluster_id", "after_index", "audit_sequence", "audit_head", "epoch", "await_change")
    CLUSTER_ID_FIELD_NUMBER: _ClassVar[int]
    AFTER_INDEX_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    AUDIT_HEAD_FIELD_NUMBER: _ClassVar[int]
    EPOCH_FIELD_NUMBER: _ClassVar[int]
    AWAIT_CHANGE_FIELD_NUMBER: _ClassVar[int]
    cluster_id: str
    after_index: int
    audit_sequence: int
    audit_head: str
    epoch: int
    await_change: bool
    def __init__(self, cluster_id: _Optional[str] = ..., after_index: _Optional[int] = ..., audit_sequence: _Optional[int] = ..., audit_head: _Optional[str] = ..., epoch: _Optional[int] = ..., await_change: _Optional[bool] = ...) -> None: ...

class ReadLogResponse(_message.Message):
    __slots__ = ("cluster_id", "chunk", "sealed_keys", "purged", "diverged", "more", "feature_level")
    CLUSTER_ID_FIELD_NUMBER: _ClassVar[int]
    CHUNK_FIELD_NUMBER: _ClassVar[int]
    SEALED_KEYS_FIELD_NUMBER: _ClassVar[int]
    PURGED_FIELD_NUMBER: _ClassVar[int]
    DIVERGED_FIELD_NUMBER: _ClassVar[int]
    MORE_FIELD_NUMBER: _ClassVar[int]
    FEATURE_LEVEL_FIELD_NUMBER: _ClassVar[int]
    cluster_id: str
    chunk: bytes
    sealed_keys: bytes
    purged: bool
    diverged: bool
    more: bool
    feature_level: int
    def __init__(self, cluster_id: _Optional[str] = ..., chunk: _Optional[bytes] = ..., sealed_keys: _Optional[bytes] = ..., purged: _Optional[bool] = ..., diverged: _Optional[bool] = ..., more: _Optional[bool] = ..., feature_level: _Optional[int] = ...) -> None: ...
