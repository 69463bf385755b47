# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import duration_pb2 as _duration_pb2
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

class OffsiteStatus(_message.Message):
    __slots__ = ("copies", "required_copies", "confirmed_sequence", "confirm_time", "unconfirmed_records", "unconfirmed_changes", "waiting_versions", "waived_versions", "unconfirmed_older_versions", "waiver_end_time", "last_backup_time", "last_drill_time", "recovery_keys", "removed_recovery_keys", "depends_on_local_disk", "key_loss", "change_loss", "forgotten_copies")
    COPIES_FIELD_NUMBER: _ClassVar[int]
    REQUIRED_COPIES_FIELD_NUMBER: _ClassVar[int]
    CONFIRMED_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    CONFIRM_TIME_FIELD_NUMBER: _ClassVar[int]
    UNCONFIRMED_RECORDS_FIELD_NUMBER: _ClassVar[int]
    UNCONFIRMED_CHANGES_FIELD_NUMBER: _ClassVar[int]
    WAITING_VERSIONS_FIELD_NUMBER: _ClassVar[int]
    WAIVED_VERSIONS_FIELD_NUMBER: _ClassVar[int]
    UNCONFIRMED_OLDER_VERSIONS_FIELD_NUMBER: _ClassVar[int]
    WAIVER_END_TIME_FIELD_NUMBER: _ClassVar[int]
    LAST_BACKUP_TIME_FIELD_NUMBER: _ClassVar[int]
    LAST_DRILL_TIME_FIELD_NUMBER: _ClassVar[int]
    RECOVERY_KEYS_FIELD_NUMBER: _ClassVar[int]
    REMOVED_RECOVERY_KEYS_FIELD_NUMBER: _ClassVar[int]
    DEPENDS_ON_LOCAL_DISK_FIELD_NUMBER: _ClassVar[int]
    KEY_LOSS_FIELD_NUMBER: _ClassVar[int]
    CHANGE_LOSS_FIELD_NUMBER: _ClassVar[int]
    FORGOTTEN_COPIES_FIELD_NUMBER: _ClassVar[int]
    copies: _containers.RepeatedCompositeFieldContainer[OffsiteCopy]
    required_copies: int
    confirmed_sequence: int
    confirm_time: _timestamp_pb2.Timestamp
    unconfirmed_records: int
    unconfirmed_changes: bool
    waiting_versions: int
    waived_versions: int
    unconfirmed_older_versions: bool
    waiver_end_time: _timestamp_pb2.Timestamp
    last_backup_time: _timestamp_pb2.Timestamp
    last_drill_time: _timestamp_pb2.Timestamp
    recovery_keys: _containers.RepeatedScalarFieldContainer[str]
    removed_recovery_keys: _containers.RepeatedScalarFieldContainer[str]
    depends_on_local_disk: bool
    key_loss: SiteLoss
    change_loss: SiteLoss
    forgotten_copies: _containers.RepeatedCompositeFieldContainer[OffsiteCopy]
    def __init__(self, copies: _Optional[_Iterable[_Union[OffsiteCopy, _Mapping]]] = ..., required_copies: _Optional[int] = ..., confirmed_sequence: _Optional[int] = ..., confirm_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., unconfirmed_records: _Optional[int] = ..., unconfirmed_changes: _Optional[bool] = ..., waiting_versions: _Optional[int] = ..., waived_versions: _Optional[int] = ..., unconfirmed_older_versions: _Optional[bool] = ..., waiver_end_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., last_backup_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., last_drill_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., recovery_keys: _Optional[_Iterable[str]] = ..., removed_recovery_keys: _Optional[_Iterable[str]] = ..., depends_on_local_disk: _Optional[bool] = ..., key_loss: _Optional[_Union[SiteLoss, _Mapping]] = ..., change_loss: _Optional[_Union[SiteLoss, _Mapping]] = ..., forgotten_copies: _Optional[_Iterable[_Union[OffsiteCopy, _Mapping]]] = ...) -> None: ...

class OffsiteCopy(_message.Message):
    __slots__ = ("name", "in_policy", "confirmed_sequence", "confirm_time", "epochs", "location", "local_disk", "recovery_keys", "problem", "archive_id", "highest_sequence")
    NAME_FIELD_NUMBER: _ClassVar[int]
    IN_POLICY_FIELD_NUMBER: _ClassVar[int]
    CONFIRMED_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    CONFIRM_TIME_FIELD_NUMBER: _ClassVar[int]
    EPOCHS_FIELD_NUMBER: _ClassVar[int]
    LOCATION_FIELD_NUMBER: _ClassVar[int]
    LOCAL_DISK_FIELD_NUMBER: _ClassVar[int]
    RECOVERY_KEYS_FIELD_NUMBER: _ClassVar[int]
    PROBLEM_FIELD_NUMBER: _ClassVar[int]
    ARCHIVE_ID_FIELD_NUMBER: _ClassVar[int]
    HIGHEST_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    name: str
    in_policy: bool
    confirmed_sequence: int
    confirm_time: _timestamp_pb2.Timestamp
    epochs: _containers.RepeatedScalarFieldContainer[int]
    location: str
    local_disk: bool
    recovery_keys: _containers.RepeatedScalarFieldContainer[str]
    problem: str
    archive_id: str
    highest_sequence: int
    def __init__(self, name: _Optional[str] = ..., in_policy: _Optional[bool] = ..., confirmed_sequence: _Optional[int] = ..., confirm_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., epochs: _Optional[_Iterable[int]] = ..., location: _Optional[str] = ..., local_disk: _Optional[bool] = ..., recovery_keys: _Optional[_Iterable[str]] = ..., problem: _Optional[str] = ..., archive_id: _Optional[str] = ..., highest_sequence: _Optional[int] = ...) -> None: ...

class SetOffsitePolicyRequest(_message.Message):
    __slots__ = ("copies", "required_copies", "reason", "proposal", "request_id")
    COPIES_FIELD_NUMBER: _ClassVar[int]
    REQUIRED_COPIES_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    copies: _containers.RepeatedScalarFieldContainer[str]
    required_copies: int
    reason: str
    proposal: str
    request_id: str
    def __init__(self, copies: _Optional[_Iterable[str]] = ..., required_copies: _Optional[int] = ..., reason: _Optional[str] = ..., proposal: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class SetOffsitePolicyResponse(_message.Message):
    __slots__ = ("offsite",)
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class ConfirmOffsiteRequest(_message.Message):
    __slots__ = ("archive", "archive_id", "cluster_id", "log_index", "audit_sequence", "chain_head", "epochs", "damaged", "location", "local_disk", "base_index", "recovery_keys", "base_checked", "next_base_index", "sweep_index")
    ARCHIVE_FIELD_NUMBER: _ClassVar[int]
    ARCHIVE_ID_FIELD_NUMBER: _ClassVar[int]
    CLUSTER_ID_FIELD_NUMBER: _ClassVar[int]
    LOG_INDEX_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    CHAIN_HEAD_FIELD_NUMBER: _ClassVar[int]
    EPOCHS_FIELD_NUMBER: _ClassVar[int]
    DAMAGED_FIELD_NUMBER: _ClassVar[int]
    LOCATION_FIELD_NUMBER: _ClassVar[int]
    LOCAL_DISK_FIELD_NUMBER: _ClassVar[int]
    BASE_INDEX_FIELD_NUMBER: _ClassVar[int]
    RECOVERY_KEYS_FIELD_NUMBER: _ClassVar[int]
    BASE_CHECKED_FIELD_NUMBER: _ClassVar[int]
    NEXT_BASE_INDEX_FIELD_NUMBER: _ClassVar[int]
    SWEEP_INDEX_FIELD_NUMBER: _ClassVar[int]
    archive: str
    archive_id: str
    cluster_id: str
    log_index: int
    audit_sequence: int
    chain_head: bytes
    epochs: _containers.RepeatedScalarFieldContainer[int]
    damaged: bool
    location: str
    local_disk: bool
    base_index: int
    recovery_keys: _containers.RepeatedScalarFieldContainer[str]
    base_checked: bool
    next_base_index: int
    sweep_index: int
    def __init__(self, archive: _Optional[str] = ..., archive_id: _Optional[str] = ..., cluster_id: _Optional[str] = ..., log_index: _Optional[int] = ..., audit_sequence: _Optional[int] = ..., chain_head: _Optional[bytes] = ..., epochs: _Optional[_Iterable[int]] = ..., damaged: _Optional[bool] = ..., location: _Optional[str] = ..., local_disk: _Optional[bool] = ..., base_index: _Optional[int] = ..., recovery_keys: _Optional[_Iterable[str]] = ..., base_checked: _Optional[bool] = ..., next_base_index: _Optional[int] = ..., sweep_index: _Optional[int] = ...) -> None: ...

class ConfirmOffsiteResponse(_message.Message):
    __slots__ = ("confirmed_sequence", "oldest_needed_epoch", "recovery_keys", "min_base_index", "sweep_index")
    CONFIRMED_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    OLDEST_NEEDED_EPOCH_FIELD_NUMBER: _ClassVar[int]
    RECOVERY_KEYS_FIELD_NUMBER: _ClassVar[int]
    MIN_BASE_INDEX_FIELD_NUMBER: _ClassVar[int]
    SWEEP_INDEX_FIELD_NUMBER: _ClassVar[int]
    confirmed_sequence: int
    oldest_needed_epoch: int
    recovery_keys: _containers.RepeatedScalarFieldContainer[str]
    min_base_index: int
    sweep_index: int
    def __init__(self, confirmed_sequence: _Optional[int] = ..., oldest_needed_epoch: _Optional[int] = ..., recovery_keys: _Optional[_Iterable[str]] = ..., min_base_index: _Optional[int] = ..., sweep_index: _Optional[int] = ...) -> None: ...

class WaiveOffsitePolicyRequest(_message.Message):
    __slots__ = ("duration", "reason", "proposal", "request_id")
    DURATION_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    duration: _duration_pb2.Duration
    reason: str
    proposal: str
    request_id: str
    def __init__(self, duration: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., reason: _Optional[str] = ..., proposal: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class WaiveOffsitePolicyResponse(_message.Message):
    __slots__ = ("end_time",)
    END_TIME_FIELD_NUMBER: _ClassVar[int]
    end_time: _timestamp_pb2.Timestamp
    def __init__(self, end_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class ForgetBackupArchiveRequest(_message.Message):
    __slots__ = ("archive", "reason", "request_id", "proposal")
    ARCHIVE_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    archive: str
    reason: str
    request_id: str
    proposal: str
    def __init__(self, archive: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ..., proposal: _Optional[str] = ...) -> None: ...

class ForgetBackupArchiveResponse(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class SiteLoss(_message.Message):
    __slots__ = ("none_lost", "some_lost", "text")
    NONE_LOST_FIELD_NUMBER: _ClassVar[int]
    SOME_LOST_FIELD_NUMBER: _ClassVar[int]
    TEXT_FIELD_NUMBER: _ClassVar[int]
    none_lost: bool
    some_lost: bool
    text: str
    def __init__(self, none_lost: _Optional[bool] = ..., some_lost: _Optional[bool] = ..., text: _Optional[str] = ...) -> None: ...
