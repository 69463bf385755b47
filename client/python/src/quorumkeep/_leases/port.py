# SPDX-License-Identifier: Apache-2.0
"""What the cache needs of the cluster and of time."""

import enum
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple, Protocol

MILLISECOND = 1_000_000
SECOND = 1_000 * MILLISECOND
MAX_BATCH = 256


class Terms(NamedTuple):
    """The key, context and limits of an envelope."""

    key: str
    context: bytes
    lease: int
    max_life: int
    max_messages: int
    max_bytes: int


type Slot = tuple[Terms, bytes]
"""The place of a data key in the cache (L2). The bytes are its ciphertext, or empty for the key that encrypts."""


@dataclass(frozen=True)
class Leased:
    key_version: str
    material: bytes = field(repr=False)
    encrypted: bytes
    sequence: int
    lease: int


type Loaded = Leased | Exception


class Outcome(enum.Enum):
    CONFIRMED = enum.auto()
    UNCONFIRMED = enum.auto()
    NO_RESPONSE = enum.auto()


class Check(NamedTuple):
    outcome: Outcome
    valid: frozenset[int] = frozenset()
    restored_cluster_id: str = ""


class Source(Protocol):
    """The cache calls these methods with its lock held, so they neither block nor run a callback themselves."""

    timeout: int
    """How long a load may take."""

    def now(self) -> int: ...

    def schedule(self, delay: int, task: Callable[[], None]) -> None: ...

    def generate(self, terms: Terms, done: Callable[[Loaded], None]) -> None: ...

    def decrypt(self, terms: Terms, loads: dict[bytes, Callable[[Loaded], None]]) -> None: ...

    def check(self, sequences: Sequence[int], timeout: int, done: Callable[[Check], None]) -> None: ...
