# SPDX-License-Identifier: Apache-2.0
"""The values that calls take and return. Each `key_version` is the full name of a version."""

from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass, field

from google.protobuf.message import Message

type TraceHook = Callable[[str, dict[str, str]], AbstractContextManager[object]]
"""Takes a method's name and a dictionary to add headers to. The call, with all its attempts, runs in the result."""


@dataclass(frozen=True)
class Method[Request: Message, Response: Message]:
    """A method of the API. `quorumkeep.v1.services` has all of them."""

    name: str
    request: type[Request]
    response: type[Response]


@dataclass(frozen=True)
class RetrievedKey:
    """Key material, and the number of the audit record of its release."""

    key_version: str
    algorithm: str
    state: str
    material: bytes = field(repr=False)
    audit_sequence: int


@dataclass(frozen=True)
class DataKey:
    """A new key. Store the ciphertext, from which `decrypt` gets the plaintext again."""

    key_version: str
    plaintext: bytes = field(repr=False)
    ciphertext: bytes


@dataclass(frozen=True)
class Signature:
    """A signature. Store the version too, because verification needs it after a rotation."""

    key_version: str
    value: bytes


@dataclass(frozen=True)
class Mac:
    """A message authentication code. Store the version too, because verification needs it after a rotation."""

    key_version: str
    value: bytes = field(repr=False)


@dataclass(frozen=True)
class PublicKey:
    """The public half of a key pair, as a SubjectPublicKeyInfo."""

    key_version: str
    algorithm: str
    der: bytes
