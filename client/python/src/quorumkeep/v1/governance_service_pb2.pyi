# SPDX-License-Identifier: Apache-2.0
import datetime

from google.api import annotations_pb2 as _annotations_pb2
from google.protobuf import duration_pb2 as _duration_pb2
from google.protobuf import timestamp_pb2 as _timestamp_pb2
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

class GuardedOperation(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    GUARDED_OPERATION_UNSPECIFIED: _ClassVar[GuardedOperation]
    GUARDED_OPERATION_REVOKE_GRANT: _ClassVar[GuardedOperation]
    GUARDED_OPERATION_DESTROY_KEY: _ClassVar[GuardedOperation]
    GUARDED_OPERATION_EXPORT_ARCHIVE: _ClassVar[GuardedOperation]
    GUARDED_OPERATION_RECOVER_KEY: _ClassVar[GuardedOperation]
    GUARDED_OPERATION_SET_NAMESPACE_POLICY: _ClassVar[GuardedOperation]
    GUARDED_OPERATION_SET_OFFSITE_POLICY: _ClassVar[GuardedOperation]
    GUARDED_OPERATION_WAIVE_OFFSITE_POLICY: _ClassVar[GuardedOperation]
    GUARDED_OPERATION_FORGET_BACKUP_ARCHIVE: _ClassVar[GuardedOperation]
    GUARDED_OPERATION_UPDATE_ROLE: _ClassVar[GuardedOperation]

class ProposalState(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    PROPOSAL_STATE_UNSPECIFIED: _ClassVar[ProposalState]
    PROPOSAL_STATE_PENDING: _ClassVar[ProposalState]
    PROPOSAL_STATE_APPROVED: _ClassVar[ProposalState]
    PROPOSAL_STATE_EXPIRED: _ClassVar[ProposalState]
    PROPOSAL_STATE_WITHDRAWN: _ClassVar[ProposalState]
    PROPOSAL_STATE_CONSUMED: _ClassVar[ProposalState]
GUARDED_OPERATION_UNSPECIFIED: GuardedOperation
GUARDED_OPERATION_REVOKE_GRANT: GuardedOperation
GUARDED_OPERATION_DESTROY_KEY: GuardedOperation
GUARDED_OPERATION_EXPORT_ARCHIVE: GuardedOperation
GUARDED_OPERATION_RECOVER_KEY: GuardedOperation
GUARDED_OPERATION_SET_NAMESPACE_POLICY: GuardedOperation
GUARDED_OPERATION_SET_OFFSITE_POLICY: GuardedOperation
GUARDED_OPERATION_WAIVE_OFFSITE_POLICY: GuardedOperation
GUARDED_OPERATION_FORGET_BACKUP_ARCHIVE: GuardedOperation
GUARDED_OPERATION_UPDATE_ROLE: GuardedOperation
PROPOSAL_STATE_UNSPECIFIED: ProposalState
PROPOSAL_STATE_PENDING: ProposalState
PROPOSAL_STATE_APPROVED: ProposalState
PROPOSAL_STATE_EXPIRED: ProposalState
PROPOSAL_STATE_WITHDRAWN: ProposalState
PROPOSAL_STATE_CONSUMED: ProposalState

class NamespacePolicy(_message.Message):
    __slots__ = ("algorithms", "minimum_strength_bits", "required_approvals", "proposal_lifetime", "max_lease", "max_keys", "managed_by")
    ALGORITHMS_FIELD_NUMBER: _ClassVar[int]
    MINIMUM_STRENGTH_BITS_FIELD_NUMBER: _ClassVar[int]
    REQUIRED_APPROVALS_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_LIFETIME_FIELD_NUMBER: _ClassVar[int]
    MAX_LEASE_FIELD_NUMBER: _ClassVar[int]
    MAX_KEYS_FIELD_NUMBER: _ClassVar[int]
    MANAGED_BY_FIELD_NUMBER: _ClassVar[int]
    algorithms: _containers.RepeatedScalarFieldContainer[_resources_pb2.KeyAlgorithm]
    minimum_strength_bits: int
    required_approvals: _containers.RepeatedCompositeFieldContainer[RequiredApprovals]
    proposal_lifetime: _duration_pb2.Duration
    max_lease: _duration_pb2.Duration
    max_keys: int
    managed_by: str
    def __init__(self, algorithms: _Optional[_Iterable[_Union[_resources_pb2.KeyAlgorithm, str]]] = ..., minimum_strength_bits: _Optional[int] = ..., required_approvals: _Optional[_Iterable[_Union[RequiredApprovals, _Mapping]]] = ..., proposal_lifetime: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., max_lease: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., max_keys: _Optional[int] = ..., managed_by: _Optional[str] = ...) -> None: ...

class RequiredApprovals(_message.Message):
    __slots__ = ("operation", "count")
    OPERATION_FIELD_NUMBER: _ClassVar[int]
    COUNT_FIELD_NUMBER: _ClassVar[int]
    operation: GuardedOperation
    count: int
    def __init__(self, operation: _Optional[_Union[GuardedOperation, str]] = ..., count: _Optional[int] = ...) -> None: ...

class GuardedAction(_message.Message):
    __slots__ = ("operation", "resource", "policy", "digest")
    OPERATION_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_FIELD_NUMBER: _ClassVar[int]
    POLICY_FIELD_NUMBER: _ClassVar[int]
    DIGEST_FIELD_NUMBER: _ClassVar[int]
    operation: GuardedOperation
    resource: str
    policy: NamespacePolicy
    digest: str
    def __init__(self, operation: _Optional[_Union[GuardedOperation, str]] = ..., resource: _Optional[str] = ..., policy: _Optional[_Union[NamespacePolicy, _Mapping]] = ..., digest: _Optional[str] = ...) -> None: ...

class Approval(_message.Message):
    __slots__ = ("principal", "time")
    PRINCIPAL_FIELD_NUMBER: _ClassVar[int]
    TIME_FIELD_NUMBER: _ClassVar[int]
    principal: str
    time: _timestamp_pb2.Timestamp
    def __init__(self, principal: _Optional[str] = ..., time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ...) -> None: ...

class Proposal(_message.Message):
    __slots__ = ("name", "action", "reason", "proposer", "create_time", "expire_time", "approvals", "required_approvals", "state", "close_time", "closer")
    NAME_FIELD_NUMBER: _ClassVar[int]
    ACTION_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    PROPOSER_FIELD_NUMBER: _ClassVar[int]
    CREATE_TIME_FIELD_NUMBER: _ClassVar[int]
    EXPIRE_TIME_FIELD_NUMBER: _ClassVar[int]
    APPROVALS_FIELD_NUMBER: _ClassVar[int]
    REQUIRED_APPROVALS_FIELD_NUMBER: _ClassVar[int]
    STATE_FIELD_NUMBER: _ClassVar[int]
    CLOSE_TIME_FIELD_NUMBER: _ClassVar[int]
    CLOSER_FIELD_NUMBER: _ClassVar[int]
    name: str
    action: GuardedAction
    reason: str
    proposer: str
    create_time: _timestamp_pb2.Timestamp
    expire_time: _timestamp_pb2.Timestamp
    approvals: _containers.RepeatedCompositeFieldContainer[Approval]
    required_approvals: int
    state: ProposalState
    close_time: _timestamp_pb2.Timestamp
    closer: str
    def __init__(self, name: _Optional[str] = ..., action: _Optional[_Union[GuardedAction, _Mapping]] = ..., reason: _Optional[str] = ..., proposer: _Optional[str] = ..., create_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., expire_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., approvals: _Optional[_Iterable[_Union[Approval, _Mapping]]] = ..., required_approvals: _Optional[int] = ..., state: _Optional[_Union[ProposalState, str]] = ..., close_time: _Optional[_Union[datetime.datetime, _timestamp_pb2.Timestamp, _Mapping]] = ..., closer: _Optional[str] = ...) -> None: ...

class SetNamespacePolicyRequest(_message.Message):
    __slots__ = ("name", "policy", "reason", "proposal", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    POLICY_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    policy: NamespacePolicy
    reason: str
    proposal: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., policy: _Optional[_Union[NamespacePolicy, _Mapping]] = ..., reason: _Optional[str] = ..., proposal: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class SetNamespacePolicyResponse(_message.Message):
    __slots__ = ("policy",)
    POLICY_FIELD_NUMBER: _ClassVar[int]
    policy: NamespacePolicy
    def __init__(self, policy: _Optional[_Union[NamespacePolicy, _Mapping]] = ...) -> None: ...

class GetNamespacePolicyRequest(_message.Message):
    __slots__ = ("name",)
    NAME_FIELD_NUMBER: _ClassVar[int]
    name: str
    def __init__(self, name: _Optional[str] = ...) -> None: ...

class GetNamespacePolicyResponse(_message.Message):
    __slots__ = ("policy", "set")
    POLICY_FIELD_NUMBER: _ClassVar[int]
    SET_FIELD_NUMBER: _ClassVar[int]
    policy: NamespacePolicy
    set: bool
    def __init__(self, policy: _Optional[_Union[NamespacePolicy, _Mapping]] = ..., set: _Optional[bool] = ...) -> None: ...

class ListNamespacePoliciesRequest(_message.Message):
    __slots__ = ("page_size", "page_token")
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    page_size: int
    page_token: str
    def __init__(self, page_size: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ListNamespacePoliciesResponse(_message.Message):
    __slots__ = ("policies", "next_page_token")
    POLICIES_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    policies: _containers.RepeatedCompositeFieldContainer[NamedNamespacePolicy]
    next_page_token: str
    def __init__(self, policies: _Optional[_Iterable[_Union[NamedNamespacePolicy, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...

class NamedNamespacePolicy(_message.Message):
    __slots__ = ("name", "policy")
    NAME_FIELD_NUMBER: _ClassVar[int]
    POLICY_FIELD_NUMBER: _ClassVar[int]
    name: str
    policy: NamespacePolicy
    def __init__(self, name: _Optional[str] = ..., policy: _Optional[_Union[NamespacePolicy, _Mapping]] = ...) -> None: ...

class CreateProposalRequest(_message.Message):
    __slots__ = ("proposal_id", "action", "reason", "lifetime", "request_id")
    PROPOSAL_ID_FIELD_NUMBER: _ClassVar[int]
    ACTION_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    LIFETIME_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    proposal_id: str
    action: GuardedAction
    reason: str
    lifetime: _duration_pb2.Duration
    request_id: str
    def __init__(self, proposal_id: _Optional[str] = ..., action: _Optional[_Union[GuardedAction, _Mapping]] = ..., reason: _Optional[str] = ..., lifetime: _Optional[_Union[datetime.timedelta, _duration_pb2.Duration, _Mapping]] = ..., request_id: _Optional[str] = ...) -> None: ...

class CreateProposalResponse(_message.Message):
    __slots__ = ("proposal",)
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    proposal: Proposal
    def __init__(self, proposal: _Optional[_Union[Proposal, _Mapping]] = ...) -> None: ...

class ApproveProposalRequest(_message.Message):
    __slots__ = ("name", "reason", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    reason: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class ApproveProposalResponse(_message.Message):
    __slots__ = ("proposal",)
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    proposal: Proposal
    def __init__(self, proposal: _Optional[_Union[Proposal, _Mapping]] = ...) -> None: ...

class WithdrawProposalRequest(_message.Message):
    __slots__ = ("name", "reason", "request_id")
    NAME_FIELD_NUMBER: _ClassVar[int]
    REASON_FIELD_NUMBER: _ClassVar[int]
    REQUEST_ID_FIELD_NUMBER: _ClassVar[int]
    name: str
    reason: str
    request_id: str
    def __init__(self, name: _Optional[str] = ..., reason: _Optional[str] = ..., request_id: _Optional[str] = ...) -> None: ...

class WithdrawProposalResponse(_message.Message):
    __slots__ = ("proposal",)
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    proposal: Proposal
    def __init__(self, proposal: _Optional[_Union[Proposal, _Mapping]] = ...) -> None: ...

class GetProposalRequest(_message.Message):
    __slots__ = ("name",)
    NAME_FIELD_NUMBER: _ClassVar[int]
    name: str
    def __init__(self, name: _Optional[str] = ...) -> None: ...

class GetProposalResponse(_message.Message):
    __slots__ = ("proposal",)
    PROPOSAL_FIELD_NUMBER: _ClassVar[int]
    proposal: Proposal
    def __init__(self, proposal: _Optional[_Union[Proposal, _Mapping]] = ...) -> None: ...

class ListProposalsRequest(_message.Message):
    __slots__ = ("state", "page_size", "page_token")
    STATE_FIELD_NUMBER: _ClassVar[int]
    PAGE_SIZE_FIELD_NUMBER: _ClassVar[int]
    PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    state: ProposalState
    page_size: int
    page_token: str
    def __init__(self, state: _Optional[_Union[ProposalState, str]] = ..., page_size: _Optional[int] = ..., page_token: _Optional[str] = ...) -> None: ...

class ListProposalsResponse(_message.Message):
    __slots__ = ("proposals", "next_page_token")
    PROPOSALS_FIELD_NUMBER: _ClassVar[int]
    NEXT_PAGE_TOKEN_FIELD_NUMBER: _ClassVar[int]
    proposals: _containers.RepeatedCompositeFieldContainer[Proposal]
    next_page_token: str
    def __init__(self, proposals: _Optional[_Iterable[_Union[Proposal, _Mapping]]] = ..., next_page_token: _Optional[str] = ...) -> None: ...
