# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from quorumkeep.v1 import resources_pb2 as _resources_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class ArchiveImage(_message.Message):
    __slots__ = ("name", "image_digest", "commitment", "archive_time", "size_bytes")
    NAME_FIELD_NUMBER: _ClassVar[int]
    IMAGE_DIGEST_FIELD_NUMBER: _ClassVar[int]
    COMMITMENT_FIELD_NUMBER: _ClassVar[int]
    ARCHIVE_TIME_FIELD_NUMBER: _ClassVar[int]
    SIZE_BYTES_FIELD_NUMBER: _ClassVar[int]
    name: str
    image_digest: bytes
    commitment: bytes
    archive_time: _timestamp_pb2.Timestamp
    size_bytes: int
    def __init__(self, name: _Optional[str] = ..., image_digest: _Optional[bytes] = ..., commitment: _Optional[bytes] = ..., archive_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., size_bytes: _Optional[int] = ...) -> None: ...

class ListImagesRequest(_message.Message):
    __slots__ = ("parent", "page_size", "page_token")
    PARENT_FIELD_NUMBER: _ClassVar[int]
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    parent: str
    page_size: int
    page_token: str
    def __init__(self, parent: _Optional[str] = ..., page_size: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ListImagesResponse(_message.Message):
    __slots__ = ("images", "next_page_token")
    IMAGES_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    images: _containers.RepeatedCompositeFieldContainer[ArchiveImage]
    next_page_token: str
    def __init__(self, images: _Optional[_Iterable[_Union[ArchiveImage, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class GetImageRequest(_message.Message):
    __slots__ = ("name", "proposal", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    proposal: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., proposal: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class GetImageResponse(_message.Message):
    __slots__ = ("image", "content")
    IMAGE_FIELD_NUMBER: _ClassVar[int]
    CONTENT_FIELD_NUMBER: _ClassVar[int]
    image: ArchiveImage
    content: bytes
    def __init__(self, image: _Optional[_Union[ArchiveImage, _Mapping]] = ..., content: _Optional[bytes] = ...) -> None: ...

class VerifyImageRequest(_message.Message):
    __slots__ = ("name",)
    NAME_FIELD_NUMBER: _ClassVar[int]
    name: str
    def __init__(self, name: _Optional[str] = ...) -> None: ...

class VerifyImageResponse(_message.Message):
    __slots__ = ("image", "intact", "recipients")
    IMAGE_FIELD_NUMBER: _ClassVar[int]
    INTACT_FIELD_NUMBER: _ClassVar[int]
    RECIPIENTS_FIELD_NUMBER: _ClassVar[int]
    image: ArchiveImage
    intact: bool
    recipients: _containers.RepeatedCompositeFieldContainer[ArchiveRecipient]
    def __init__(self, image: _Optional[_Union[ArchiveImage, _Mapping]] = ..., intact: _Optional[bool] = ..., recipients: _Optional[_Iterable[_Union[ArchiveRecipient, _Mapping]]] = ...) -> None: ...

class ArchiveRecipient(_message.Message):
    __slots__ = ("issuer", "serial_number", "in_image", "configured")
    ISSUER_FIELD_NUMBER: _ClassVar[int]
    SERIAL_NUMBER_FIELD_NUMBER: _ClassVar[int]
    IN_IMAGE_FIELD_NUMBER: _ClassVar[int]
    CONFIGURED_FIELD_NUMBER: _ClassVar[int]
    issuer: str
    serial_number: str
    in_image: bool
    configured: bool
    def __init__(self, issuer: _Optional[str] = ..., serial_number: _Optional[str] = ..., in_image: _Optional[bool] = ..., configured: _Optional[bool] = ...) -> None: ...

class ArchiveKeyVersionRequest(_message.Message):
    __slots__ = ("name", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class ArchiveKeyVersionResponse(_message.Message):
    __slots__ = ("image",)
    IMAGE_FIELD_NUMBER: _ClassVar[int]
    image: ArchiveImage
    def __init__(self, image: _Optional[_Union[ArchiveImage, _Mapping]] = ...) -> None: ...

class RecoverKeyVersionRequest(_message.Message):
    __slots__ = ("name", "payload", "proposal", "reason", "request_id", "from_backup", "keep_proposal")
    NAME_FIELD_NUMBER: _ClassVar[int]
    PAYLOAD_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    FROM_BACKUP_FIELD_NUMBER: _ClassVar[int]
    KEEP_PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    name: str
    payload: bytes
    proposal: str
    reason: str
    request_id: str
    from_backup: bool
    keep_proposal: bool
    def __init__(self, name: _Optional[str] = ..., payload: _Optional[bytes] = ..., proposal: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ..., from_backup: _Optional[bool] = ..., keep_proposal: _Optional[bool] = ...) -> None: ...

class RecoverKeyVersionResponse(_message.Message):
    __slots__ = ("key", "offsite")
    KEY_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class DeleteImageRequest(_message.Message):
    __slots__ = ("name", "reason", "request_id", "proposal")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    name: str
    reason: str
    request_id: str
    proposal: str
    def __init__(self, name: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ..., proposal: _Optional[str] = ...) -> None: ...

class DeleteImageResponse(_message.Message):
    __slots__ = ("key",)
    KEY_FIELD_NUMBER: _ClassVar[int]
    key: _resources_pb2.Key
    def __init__(self, key: _Optional[_Union[_resources_pb2.Key, _Mapping]] = ...) -> None: ...

class PlanRecoveryRequest(_message.Message):
    __slots__ = ("parent", "payload", "page_size", "page_token")
    PARENT_FIELD_NUMBER: _ClassVar[int]
    PAYLOAD_FIELD_NUMBER: _ClassVar[int]
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    parent: str
    payload: bytes
    page_size: int
    page_token: str
    def __init__(self, parent: _Optional[str] = ..., payload: _Optional[bytes] = ..., page_size: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class PlanRecoveryResponse(_message.Message):
    __slots__ = ("versions", "next_page_token")
    VERSIONS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    versions: _containers.RepeatedCompositeFieldContainer[PlannedRecovery]
    next_page_token: str
    def __init__(self, versions: _Optional[_Iterable[_Union[PlannedRecovery, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class PlannedRecovery(_message.Message):
    __slots__ = ("name", "destroy_time", "state", "problem", "erased")
    NAME_FIELD_NUMBER: _ClassVar[int]
    DESTROY_TIME_FIELD_NUMBER: _ClassVar[int]
    STATE_FIELD_NUMBER: _ClassVar[int]
    PROBLEM_FIELD_NUMBER: _ClassVar[int]
    ERASED_FIELD_NUMBER: _ClassVar[int]
    name: str
    destroy_time: _timestamp_pb2.Timestamp
    state: _resources_pb2.KeyState
    problem: str
    erased: bool
    def __init__(self, name: _Optional[str] = ..., destroy_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., state: _Optional[_Union[_resources_pb2.KeyState, str]] = ..., problem: _Optional[str] = ..., erased: _Optional[bool] = ...) -> None: ...
