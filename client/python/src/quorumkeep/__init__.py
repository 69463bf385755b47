# SPDX-License-Identifier: Apache-2.0
"""The client library of Quorumkeep, a replicated key management service."""

from ._blocking import Client, Envelope
from ._client import AsyncClient
from ._envelope import AsyncEnvelope
from ._envelope_format import key_version
from ._errors import (
    AlreadyExists,
    Cancelled,
    Code,
    Conflict,
    DeadlineExceeded,
    Error,
    FailedPrecondition,
    InvalidRequest,
    NotFound,
    PermissionDenied,
    ResourceExhausted,
    ServerFailure,
    Unauthenticated,
    Unavailable,
)
from ._names import full_name
from ._settings import Settings
from ._types import DataKey, Mac, Method, PublicKey, RetrievedKey, Signature, TraceHook

__version__ = "0.5.0"

__all__ = [
    "AlreadyExists",
    "AsyncClient",
    "AsyncEnvelope",
    "Cancelled",
    "Client",
    "Code",
    "Conflict",
    "DataKey",
    "DeadlineExceeded",
    "Envelope",
    "Error",
    "FailedPrecondition",
    "InvalidRequest",
    "Mac",
    "Method",
    "NotFound",
    "PermissionDenied",
    "PublicKey",
    "ResourceExhausted",
    "RetrievedKey",
    "ServerFailure",
    "Settings",
    "Signature",
    "TraceHook",
    "Unauthenticated",
    "Unavailable",
    "full_name",
    "key_version",
]
