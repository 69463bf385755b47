# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
from quorumkeep.v1 import offsite_service_pb2 as _offsite_service_pb2
from quorumkeep.v1 import options_pb2 as _options_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from quorumkeep.v1 import resources_pb2 as _resources_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class SafeguardState(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    SAFEGUARD_STATE_UNSPECIFIED: _ClassVar[SafeguardState]
    SAFEGUARD_STATE_OK: _ClassVar[SafeguardState]
    SAFEGUARD_STATE_GAP: _ClassVar[SafeguardState]
    SAFEGUARD_STATE_ACCEPTED: _ClassVar[SafeguardState]
    SAFEGUARD_STATE_UNKNOWN: _ClassVar[SafeguardState]

class MemberState(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    MEMBER_STATE_UNSPECIFIED: _ClassVar[MemberState]
    MEMBER_STATE_INVITED: _ClassVar[MemberState]
    MEMBER_STATE_JOINING: _ClassVar[MemberState]
    MEMBER_STATE_ACTIVE: _ClassVar[MemberState]
    MEMBER_STATE_LEAVING: _ClassVar[MemberState]
SAFEGUARD_STATE_UNSPECIFIED: SafeguardState
SAFEGUARD_STATE_OK: SafeguardState
SAFEGUARD_STATE_GAP: SafeguardState
SAFEGUARD_STATE_ACCEPTED: SafeguardState
SAFEGUARD_STATE_UNKNOWN: SafeguardState
MEMBER_STATE_UNSPECIFIED: MemberState
MEMBER_STATE_INVITED: MemberState
MEMBER_STATE_JOINING: MemberState
MEMBER_STATE_ACTIVE: MemberState
MEMBER_STATE_LEAVING: MemberState

class GetClusterStatusRequest(_message.Message):
    __slots__ = ("state_digest",)
    STATE_DIGEST_FIELD_NUMBER: _ClassVar[int]
    state_digest: bool
    def __init__(self, state_digest: _Optional[bool] = ...) -> None: ...

class GetClusterStatusResponse(_message.Message):
    __slots__ = ("cluster_id", "node", "leader", "term", "commit_index", "applied_index", "members", "audit_sequence", "audit_chain_head", "published_sequence", "state_digest", "digest_index", "feature_level", "waiting", "restores", "site_warnings", "offsite", "node_health", "cluster_name")
    CLUSTER_ID_FIELD_NUMBER: _ClassVar[int]
    NODE_FIELD_NUMBER: _ClassVar[int]
    LEADER_FIELD_NUMBER: _ClassVar[int]
    TERM_FIELD_NUMBER: _ClassVar[int]
    COMMIT_INDEX_FIELD_NUMBER: _ClassVar[int]
    APPLIED_INDEX_FIELD_NUMBER: _ClassVar[int]
    MEMBERS_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    AUDIT_CHAIN_HEAD_FIELD_NUMBER: _ClassVar[int]
    PUBLISHED_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    STATE_DIGEST_FIELD_NUMBER: _ClassVar[int]
    DIGEST_INDEX_FIELD_NUMBER: _ClassVar[int]
    FEATURE_LEVEL_FIELD_NUMBER: _ClassVar[int]
    WAITING_FIELD_NUMBER: _ClassVar[int]
    RESTORES_FIELD_NUMBER: _ClassVar[int]
    SITE_WARNINGS_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    NODE_HEALTH_FIELD_NUMBER: _ClassVar[int]
    CLUSTER_NAME_FIELD_NUMBER: _ClassVar[int]
    cluster_id: str
    node: str
    leader: str
    term: int
    commit_index: int
    applied_index: int
    members: _containers.RepeatedCompositeFieldContainer[Member]
    audit_sequence: int
    audit_chain_head: bytes
    published_sequence: int
    state_digest: bytes
    digest_index: int
    feature_level: int
    waiting: str
    restores: _containers.RepeatedCompositeFieldContainer[Restore]
    site_warnings: _containers.RepeatedScalarFieldContainer[str]
    offsite: _offsite_service_pb2.OffsiteStatus
    node_health: NodeHealth
    cluster_name: str
    def __init__(self, cluster_id: _Optional[str] = ..., node: _Optional[str] = ..., leader: _Optional[str] = ..., term: _Optional[int] = ..., commit_index: _Optional[int] = ..., applied_index: _Optional[int] = ..., members: _Optional[_Iterable[_Union[Member, _Mapping]]] = ..., audit_sequence: _Optional[int] = ..., audit_chain_head: _Optional[bytes] = ..., published_sequence: _Optional[int] = ..., state_digest: _Optional[bytes] = ..., digest_index: _Optional[int] = ..., feature_level: _Optional[int] = ..., waiting: _Optional[str] = ..., restores: _Optional[_Iterable[_Union[Restore, _Mapping]]] = ..., site_warnings: _Optional[_Iterable[str]] = ..., offsite: _Optional[_Union[_offsite_service_pb2.OffsiteStatus, _Mapping]] = ..., node_health: _Optional[_Union[NodeHealth, _Mapping]] = ..., cluster_name: _Optional[str] = ...) -> None: ...

class NodeHealth(_message.Message):
    __slots__ = ("certificates", "witnesses", "witness_problems", "warnings", "root_key_providers")
    CERTIFICATES_FIELD_NUMBER: _ClassVar[int]
    WITNESSES_FIELD_NUMBER: _ClassVar[int]
    WITNESS_PROBLEMS_FIELD_NUMBER: _ClassVar[int]
    WARNINGS_FIELD_NUMBER: _ClassVar[int]
    ROOT_KEY_PROVIDERS_FIELD_NUMBER: _ClassVar[int]
    certificates: _containers.RepeatedCompositeFieldContainer[CertificateExpiry]
    witnesses: int
    witness_problems: _containers.RepeatedScalarFieldContainer[str]
    warnings: _containers.RepeatedScalarFieldContainer[str]
    root_key_providers: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, certificates: _Optional[_Iterable[_Union[CertificateExpiry, _Mapping]]] = ..., witnesses: _Optional[int] = ..., witness_problems: _Optional[_Iterable[str]] = ..., warnings: _Optional[_Iterable[str]] = ..., root_key_providers: _Optional[_Iterable[str]] = ...) -> None: ...

class CheckClusterRequest(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class CheckClusterResponse(_message.Message):
    __slots__ = ("results", "node")
    RESULTS_FIELD_NUMBER: _ClassVar[int]
    NODE_FIELD_NUMBER: _ClassVar[int]
    results: _containers.RepeatedCompositeFieldContainer[SafeguardResult]
    node: str
    def __init__(self, results: _Optional[_Iterable[_Union[SafeguardResult, _Mapping]]] = ..., node: _Optional[str] = ...) -> None: ...

class SafeguardResult(_message.Message):
    __slots__ = ("id", "state", "finding", "consequence", "fix", "acceptance")
    ID_FIELD_NUMBER: _ClassVar[int]
    STATE_FIELD_NUMBER: _ClassVar[int]
    FINDING_FIELD_NUMBER: _ClassVar[int]
    CONSEQUENCE_FIELD_NUMBER: _ClassVar[int]
    FIX_FIELD_NUMBER: _ClassVar[int]
    ACCEPTANCE_FIELD_NUMBER: _ClassVar[int]
    id: str
    state: SafeguardState
    finding: str
    consequence: str
    fix: str
    acceptance: GapAcceptance
    def __init__(self, id: _Optional[str] = ..., state: _Optional[_Union[SafeguardState, str]] = ..., finding: _Optional[str] = ..., consequence: _Optional[str] = ..., fix: _Optional[str] = ..., acceptance: _Optional[_Union[GapAcceptance, _Mapping]] = ...) -> None: ...

class GapAcceptance(_message.Message):
    __slots__ = ("principal", "reason", "expire_time", "audit_sequence")
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    EXPIRE_TIME_FIELD_NUMBER: _ClassVar[int]
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    principal: str
    reason: str
    expire_time: _timestamp_pb2.Timestamp
    audit_sequence: int
    def __init__(self, principal: _Optional[str] = ..., reason: _Optional[str] = ..., expire_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., audit_sequence: _Optional[int] = ...) -> None: ...

class AcceptGapRequest(_message.Message):
    __slots__ = ("gap", "reason", "duration", "request_id")
    GAP_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    DURATION_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    gap: str
    reason: str
    duration: _duration_pb2.Duration
    request_id: str
    def __init__(self, gap: _Optional[str] = ..., reason: _Optional[str] = ..., duration: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., request_id: _Optional[str] = ...) -> None: ...

class AcceptGapResponse(_message.Message):
    __slots__ = ("acceptance",)
    ACCEPTANCE_FIELD_NUMBER: _ClassVar[int]
    acceptance: GapAcceptance
    def __init__(self, acceptance: _Optional[_Union[GapAcceptance, _Mapping]] = ...) -> None: ...

class CertificateExpiry(_message.Message):
    __slots__ = ("use", "expire_time")
    USE_FIELD_NUMBER: _ClassVar[int]
    EXPIRE_TIME_FIELD_NUMBER: _ClassVar[int]
    use: str
    expire_time: _timestamp_pb2.Timestamp
    def __init__(self, use: _Optional[str] = ..., expire_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class Restore(_message.Message):
    __slots__ = ("audit_sequence", "former_cluster_id", "restore_time", "state_time", "loss_known", "lost_records", "replayed_records", "held", "accepted_in", "clone_sources", "deleted_in")
    AUDIT_SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    FORMER_CLUSTER_ID_FIELD_NUMBER: _ClassVar[int]
    RESTORE_TIME_FIELD_NUMBER: _ClassVar[int]
    STATE_TIME_FIELD_NUMBER: _ClassVar[int]
    LOSS_KNOWN_FIELD_NUMBER: _ClassVar[int]
    LOST_RECORDS_FIELD_NUMBER: _ClassVar[int]
    REPLAYED_RECORDS_FIELD_NUMBER: _ClassVar[int]
    HELD_FIELD_NUMBER: _ClassVar[int]
    ACCEPTED_IN_FIELD_NUMBER: _ClassVar[int]
    CLONE_SOURCES_FIELD_NUMBER: _ClassVar[int]
    DELETED_IN_FIELD_NUMBER: _ClassVar[int]
    audit_sequence: int
    former_cluster_id: str
    restore_time: _timestamp_pb2.Timestamp
    state_time: _timestamp_pb2.Timestamp
    loss_known: bool
    lost_records: int
    replayed_records: int
    held: bool
    accepted_in: int
    clone_sources: _containers.RepeatedScalarFieldContainer[str]
    deleted_in: int
    def __init__(self, audit_sequence: _Optional[int] = ..., former_cluster_id: _Optional[str] = ..., restore_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., state_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., loss_known: _Optional[bool] = ..., lost_records: _Optional[int] = ..., replayed_records: _Optional[int] = ..., held: _Optional[bool] = ..., accepted_in: _Optional[int] = ..., clone_sources: _Optional[_Iterable[str]] = ..., deleted_in: _Optional[int] = ...) -> None: ...

class Member(_message.Message):
    __slots__ = ("node", "client_address", "peer_address", "voter", "supported_feature_level", "state", "site")
    NODE_FIELD_NUMBER: _ClassVar[int]
    CLIENT_ADDRESS_FIELD_NUMBER: _ClassVar[int]
    PEER_ADDRESS_FIELD_NUMBER: _ClassVar[int]
    VOTER_FIELD_NUMBER: _ClassVar[int]
    SUPPORTED_FEATURE_LEVEL_FIELD_NUMBER: _ClassVar[int]
    STATE_FIELD_NUMBER: _ClassVar[int]
    SITE_FIELD_NUMBER: _ClassVar[int]
    node: str
    client_address: str
    peer_address: str
    voter: bool
    supported_feature_level: int
    state: MemberState
    site: str
    def __init__(self, node: _Optional[str] = ..., client_address: _Optional[str] = ..., peer_address: _Optional[str] = ..., voter: _Optional[bool] = ..., supported_feature_level: _Optional[int] = ..., state: _Optional[_Union[MemberState, str]] = ..., site: _Optional[str] = ...) -> None: ...

class AddMemberRequest(_message.Message):
    __slots__ = ("name", "listener", "replaces", "reason", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    LISTENER_FIELD_NUMBER: _ClassVar[int]
    REPLACES_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    listener: bool
    replaces: str
    reason: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., listener: _Optional[bool] = ..., replaces: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class AddMemberResponse(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class RemoveMemberRequest(_message.Message):
    __slots__ = ("name", "reason", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    reason: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class RemoveMemberResponse(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class TransferLeadershipRequest(_message.Message):
    __slots__ = ("node", "reason")
    NODE_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    node: str
    reason: str
    def __init__(self, node: _Optional[str] = ..., reason: _Optional[str] = ...) -> None: ...

class TransferLeadershipResponse(_message.Message):
    __slots__ = ("leader",)
    LEADER_FIELD_NUMBER: _ClassVar[int]
    leader: str
    def __init__(self, leader: _Optional[str] = ...) -> None: ...

class RaiseFeatureLevelRequest(_message.Message):
    __slots__ = ("level", "reason", "request_id")
    LEVEL_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    level: int
    reason: str
    request_id: str
    def __init__(self, level: _Optional[int] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class RaiseFeatureLevelResponse(_message.Message):
    __slots__ = ("level",)
    LEVEL_FIELD_NUMBER: _ClassVar[int]
    level: int
    def __init__(self, level: _Optional[int] = ...) -> None: ...

class UnsealRequest(_message.Message):
    __slots__ = ("share", "share_number", "request_id", "lifted_seal")
    SHARE_FIELD_NUMBER: _ClassVar[int]
    SHARE_NUMBER_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    LIFTED_SEAL_FIELD_NUMBER: _ClassVar[int]
    share: bytes
    share_number: int
    request_id: str
    lifted_seal: int
    def __init__(self, share: _Optional[bytes] = ..., share_number: _Optional[int] = ..., request_id: _Optional[str] = ..., lifted_seal: _Optional[int] = ...) -> None: ...

class UnsealResponse(_message.Message):
    __slots__ = ("status",)
    STATUS_FIELD_NUMBER: _ClassVar[int]
    status: SealStatus
    def __init__(self, status: _Optional[_Union[SealStatus, _Mapping]] = ...) -> None: ...

class SealRequest(_message.Message):
    __slots__ = ("reason", "request_id")
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    reason: str
    request_id: str
    def __init__(self, reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class SealResponse(_message.Message):
    __slots__ = ("sealed_nodes", "unconfirmed_nodes", "offsite")
    SEALED_NODES_FIELD_NUMBER: _ClassVar[int]
    UNCONFIRMED_NODES_FIELD_NUMBER: _ClassVar[int]
    OFFSITE_FIELD_NUMBER: _ClassVar[int]
    sealed_nodes: _containers.RepeatedScalarFieldContainer[str]
    unconfirmed_nodes: _containers.RepeatedScalarFieldContainer[str]
    offsite: _resources_pb2.OffsiteConfirmation
    def __init__(self, sealed_nodes: _Optional[_Iterable[str]] = ..., unconfirmed_nodes: _Optional[_Iterable[str]] = ..., offsite: _Optional[_Union[_resources_pb2.OffsiteConfirmation, str]] = ...) -> None: ...

class LiftSealRequest(_message.Message):
    __slots__ = ("reason", "request_id")
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    reason: str
    request_id: str
    def __init__(self, reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class LiftSealResponse(_message.Message):
    __slots__ = ("status",)
    STATUS_FIELD_NUMBER: _ClassVar[int]
    status: SealStatus
    def __init__(self, status: _Optional[_Union[SealStatus, _Mapping]] = ...) -> None: ...

class AcceptLossRequest(_message.Message):
    __slots__ = ("reason", "request_id", "release_names", "take_over", "deleted_cluster")
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    RELEASE_NAMES_FIELD_NUMBER: _ClassVar[int]
    TAKE_OVER_FIELD_NUMBER: _ClassVar[int]
    DELETED_CLUSTER_FIELD_NUMBER: _ClassVar[int]
    reason: str
    request_id: str
    release_names: _containers.RepeatedScalarFieldContainer[str]
    take_over: bool
    deleted_cluster: str
    def __init__(self, reason: _Optional[str] = ..., request_id: _Optional[str] = ..., release_names: _Optional[_Iterable[str]] = ..., take_over: _Optional[bool] = ..., deleted_cluster: _Optional[str] = ...) -> None: ...

class AcceptLossResponse(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class RotateRootKeysRequest(_message.Message):
    __slots__ = ("reason",)
    REASON_FIELD_NUMBER: _ClassVar[int]
    reason: str
    def __init__(self, reason: _Optional[str] = ...) -> None: ...

class RotateRootKeysResponse(_message.Message):
    __slots__ = ("rotated_nodes", "unconfirmed_nodes")
    ROTATED_NODES_FIELD_NUMBER: _ClassVar[int]
    UNCONFIRMED_NODES_FIELD_NUMBER: _ClassVar[int]
    rotated_nodes: _containers.RepeatedScalarFieldContainer[str]
    unconfirmed_nodes: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, rotated_nodes: _Optional[_Iterable[str]] = ..., unconfirmed_nodes: _Optional[_Iterable[str]] = ...) -> None: ...

class GetSealStatusRequest(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class GetSealStatusResponse(_message.Message):
    __slots__ = ("status",)
    STATUS_FIELD_NUMBER: _ClassVar[int]
    status: SealStatus
    def __init__(self, status: _Optional[_Union[SealStatus, _Mapping]] = ...) -> None: ...

class SealStatus(_message.Message):
    __slots__ = ("sealed", "reason", "unseal_key", "threshold", "entered_shares")
    SEALED_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    UNSEAL_KEY_FIELD_NUMBER: _ClassVar[int]
    THRESHOLD_FIELD_NUMBER: _ClassVar[int]
    ENTERED_SHARES_FIELD_NUMBER: _ClassVar[int]
    sealed: bool
    reason: str
    unseal_key: str
    threshold: int
    entered_shares: _containers.RepeatedScalarFieldContainer[int]
    def __init__(self, sealed: _Optional[bool] = ..., reason: _Optional[str] = ..., unseal_key: _Optional[str] = ..., threshold: _Optional[int] = ..., entered_shares: _Optional[_Iterable[int]] = ...) -> None: ...

class GetNodeStatusRequest(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class GetNodeStatusResponse(_message.Message):
    __slots__ = ("node", "leader", "term", "commit_index", "applied_index", "problems", "members", "site", "uptime", "warnings", "election_stalled", "offloaded", "cluster_id", "caller_address")
    NODE_FIELD_NUMBER: _ClassVar[int]
    LEADER_FIELD_NUMBER: _ClassVar[int]
    TERM_FIELD_NUMBER: _ClassVar[int]
    COMMIT_INDEX_FIELD_NUMBER: _ClassVar[int]
    APPLIED_INDEX_FIELD_NUMBER: _ClassVar[int]
    PROBLEMS_FIELD_NUMBER: _ClassVar[int]
    MEMBERS_FIELD_NUMBER: _ClassVar[int]
    SITE_FIELD_NUMBER: _ClassVar[int]
    UPTIME_FIELD_NUMBER: _ClassVar[int]
    WARNINGS_FIELD_NUMBER: _ClassVar[int]
    ELECTION_STALLED_FIELD_NUMBER: _ClassVar[int]
    OFFLOADED_FIELD_NUMBER: _ClassVar[int]
    CLUSTER_ID_FIELD_NUMBER: _ClassVar[int]
    CALLER_ADDRESS_FIELD_NUMBER: _ClassVar[int]
    node: str
    leader: str
    term: int
    commit_index: int
    applied_index: int
    problems: _containers.RepeatedScalarFieldContainer[str]
    members: _containers.RepeatedCompositeFieldContainer[MemberContact]
    site: str
    uptime: _duration_pb2.Duration
    warnings: _containers.RepeatedScalarFieldContainer[str]
    election_stalled: bool
    offloaded: bool
    cluster_id: str
    caller_address: str
    def __init__(self, node: _Optional[str] = ..., leader: _Optional[str] = ..., term: _Optional[int] = ..., commit_index: _Optional[int] = ..., applied_index: _Optional[int] = ..., problems: _Optional[_Iterable[str]] = ..., members: _Optional[_Iterable[_Union[MemberContact, _Mapping]]] = ..., site: _Optional[str] = ..., uptime: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., warnings: _Optional[_Iterable[str]] = ..., election_stalled: _Optional[bool] = ..., offloaded: _Optional[bool] = ..., cluster_id: _Optional[str] = ..., caller_address: _Optional[str] = ...) -> None: ...

class MemberContact(_message.Message):
    __slots__ = ("node", "client_address", "voter", "last_heard_time", "fault")
    NODE_FIELD_NUMBER: _ClassVar[int]
    CLIENT_ADDRESS_FIELD_NUMBER: _ClassVar[int]
    VOTER_FIELD_NUMBER: _ClassVar[int]
    LAST_HEARD_TIME_FIELD_NUMBER: _ClassVar[int]
    FAULT_FIELD_NUMBER: _ClassVar[int]
    node: str
    client_address: str
    voter: bool
    last_heard_time: _timestamp_pb2.Timestamp
    fault: str
    def __init__(self, node: _Optional[str] = ..., client_address: _Optional[str] = ..., voter: _Optional[bool] = ..., last_heard_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., fault: _Optional[str] = ...) -> None: ...
