# SPDX-License-Identifier: Apache-2.0
"""Envelope encryption."""

from collections.abc import Awaitable, Callable, Iterable, Sequence
from concurrent.futures import Future
from typing import Protocol

from . import _names
from ._envelope_format import MAX_PLAINTEXT_BYTES, Cipher, as_bytes, encrypted_key, require_version
from ._errors import Error, refused
from ._leases.cache import Cache
from ._leases.port import SECOND, Slot, Terms

type Buffer = bytes | bytearray | memoryview

MAX_MESSAGES = 2**32
"""Keeps the chance that two messages of a data key have the same salt below 2^-64."""
DEFAULT_MAX_BYTES = 2**50
_MAX_CONTEXT_BYTES = 2_048
_HOUR = 3_600
_DAY = 24 * _HOUR


class Wait(Protocol):
    """Suspends a task or blocks a thread. That is the only difference between the two clients."""

    def __call__[T](self, future: Future[T], /) -> Awaitable[T]: ...


def terms_of(key: str, context: bytes, max_age: float | None, max_messages: int, max_bytes: int) -> Terms:
    name, version = _names.split(key)
    context = as_bytes(context)
    if version:
        raise ValueError(f"an envelope takes a key, not a version; use {name}")
    if len(context) > _MAX_CONTEXT_BYTES:
        raise ValueError("key_context must be at most 2,048 bytes")
    if max_age is not None and not 1 <= max_age <= _DAY:
        raise ValueError("max_age must be 1 to 86,400 seconds")
    if not 1 <= max_messages <= MAX_MESSAGES:
        raise ValueError("max_messages must be 1 to 2**32")
    if not max_bytes >= 1:
        raise ValueError("max_bytes must be at least 1")
    lease, life = (round((max_age or default) * SECOND) for default in (_HOUR, _DAY))
    return Terms(name, context, lease, life, max_messages, max_bytes)


class AsyncEnvelope:
    """Encrypts and decrypts in this process, with data keys that the cluster leases to the client.

    Get one from `AsyncClient.envelope`. It is cheap to create, and has nothing to close.
    """

    def __init__(self, cache: Callable[[], Cache], wait: Wait, terms: Terms) -> None:
        self._cache, self._wait = cache, wait
        self._writing = terms
        self._reading = terms._replace(max_life=terms.lease, max_messages=MAX_MESSAGES, max_bytes=DEFAULT_MAX_BYTES)
        self._max_length = min(terms.max_bytes, MAX_PLAINTEXT_BYTES)

    @property
    def key(self) -> str:
        """The full name of the key."""
        return self._writing.key

    def cached_keys(self) -> int:
        """How many data keys of this key the client holds now."""
        return self._cache().count(self.key)

    async def encrypt(self, plaintext: Buffer, associated_data: Buffer = b"") -> bytes:
        """Encrypts a message. The associated data, such as a row's ID, is not stored, and decryption needs it again."""
        plaintext, associated_data = as_bytes(plaintext), as_bytes(associated_data)
        length = len(plaintext)
        if length > self._max_length:
            raise ValueError(f"this envelope takes messages of up to {self._max_length} bytes; use encrypt_stream")
        cache, slot = self._cache(), (self._writing, b"")
        began = cache.now()
        cipher = cache.take(slot, length, began) or (await self._take_all(cache, [slot], length, began))[slot]
        return cipher.encrypt(plaintext, associated_data)

    async def decrypt(self, envelope: Buffer, associated_data: Buffer = b"") -> bytes:
        """Decrypts a message. One that was changed, or is of another key, fails with the reason INPUT_REFUSED."""
        envelope, associated_data = as_bytes(envelope), as_bytes(associated_data)
        cache, slot = self._cache(), (self._reading, encrypted_key(envelope))
        began = cache.now()
        if not (cipher := cache.take(slot, 0, began)):
            self._require_own(slot)  # A cached key has passed this.
            cipher = (await self._take_all(cache, [slot], 0, began))[slot]
        return cipher.decrypt(envelope, associated_data)

    async def decrypt_all(self, messages: Iterable[tuple[Buffer, Buffer]]) -> list[bytes]:
        """Decrypts pairs of an envelope and its associated data, with one call per 256 data keys."""
        pairs = [(as_bytes(envelope), as_bytes(associated_data)) for envelope, associated_data in messages]
        positions: dict[Slot, list[int]] = {}
        for index, (envelope, _) in enumerate(pairs):
            await self._share_loop(index)
            positions.setdefault((self._reading, encrypted_key(envelope)), []).append(index)
        cache, slots, plaintexts = self._cache(), list(positions), [b""] * len(pairs)
        for slot in slots:
            self._require_own(slot)
        for start in range(0, len(slots), cache.batch_size):
            ciphers = await self._take_all(cache, slots[start : start + cache.batch_size], 0, cache.now())
            for slot, cipher in ciphers.items():
                for index in positions[slot]:
                    await self._share_loop(index)
                    try:
                        plaintexts[index] = cipher.decrypt(*pairs[index])
                    except Error as error:
                        error.add_note(f"This concerns the message at index {index}.")
                        raise
        return plaintexts

    async def re_encrypt_all(self, messages: Iterable[tuple[Buffer, Buffer]]) -> list[bytes]:
        """Takes the same as `decrypt_all`, and returns new envelopes under the version that is current now."""
        pairs = list(messages)
        await self.refresh()
        envelopes = []
        for index, plaintext in enumerate(await self.decrypt_all(pairs)):
            await self._share_loop(index)
            envelopes.append(await self.encrypt(plaintext, pairs[index][1]))
        return envelopes

    async def refresh(self) -> str:
        """Makes this client encrypt under the current version from now on, and returns that version's name."""
        return await self._wait(self._cache().refresh(self._writing))

    async def _share_loop(self, index: int) -> None:
        """Cached keys need no waiting, so a long list would otherwise keep other tasks from running."""
        if index % 1_000 == 999:
            done: Future[None] = Future()
            done.set_result(None)
            await self._wait(done)

    def _require_own(self, slot: Slot) -> None:
        if (key := require_version(slot[1]).key) != self.key:
            raise refused(f"the envelope belongs to {key}, not to {self.key}")

    async def _take_all(self, cache: Cache, slots: Sequence[Slot], length: int, began: int) -> dict[Slot, Cipher]:
        """Other callers may use up or evict a key that was loaded, so this repeats until the deadline."""
        ciphers: dict[Slot, Cipher] = {}
        while True:
            ciphers |= {slot: cipher for slot in slots if (cipher := cache.take(slot, length, began))}
            if not (slots := [slot for slot in slots if slot not in ciphers]):
                return ciphers
            for waiter in cache.prepare(slots, began):
                await self._wait(waiter)
