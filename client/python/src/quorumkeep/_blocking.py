# SPDX-License-Identifier: Apache-2.0
"""The blocking client.

It runs the coroutines of the asyncio client on the caller's thread. Their only way to wait is replaced with one that
blocks, so they never suspend, and need no event loop.
"""

import functools
import io
import threading
from collections.abc import Callable, Coroutine
from concurrent.futures import Future
from typing import Any, Concatenate, Protocol, Self

from google.protobuf.message import Message

from ._client import AsyncClient
from ._envelope import DEFAULT_MAX_BYTES, MAX_MESSAGES, AsyncEnvelope
from ._net.io_thread import IoThread
from ._settings import Settings
from ._types import Method, TraceHook


class Source(Protocol):
    def read(self, size: int, /) -> bytes: ...


class Target(Protocol):
    def write(self, data: bytes, /) -> int | None: ...


async def _block[T](future: Future[T]) -> T:
    try:
        if isinstance(threading.current_thread(), IoThread):
            raise RuntimeError("a trace hook must not call the client, because it runs on the client's thread")
        return future.result()
    finally:
        future.cancel()  # for a KeyboardInterrupt


def _run[T](coroutine: Coroutine[Any, Any, T]) -> T:
    try:
        coroutine.send(None)
    except StopIteration as end:
        result: T = end.value
        return result
    raise AssertionError("a coroutine of the blocking client has suspended")


def _blocking[**P, T](
    method: Callable[Concatenate[Any, P], Coroutine[Any, Any, T]],
) -> Callable[Concatenate[Any, P], T]:
    @functools.wraps(method)
    def blocking(self: Any, /, *args: P.args, **kwargs: P.kwargs) -> T:
        return _run(method(self._inner, *args, **kwargs))

    return blocking


class Envelope:
    """Encrypts and decrypts in this process, with data keys that the cluster leases to the client.

    Get one from `Client.envelope`. It is thread-safe and cheap to create, and has nothing to close.
    """

    def __init__(self, inner: AsyncEnvelope) -> None:
        self._inner = inner

    @property
    def key(self) -> str:
        """The full name of the key."""
        return self._inner.key

    def cached_keys(self) -> int:
        """How many data keys of this key the client holds now."""
        return self._inner.cached_keys()

    encrypt = _blocking(AsyncEnvelope.encrypt)
    decrypt = _blocking(AsyncEnvelope.decrypt)
    decrypt_all = _blocking(AsyncEnvelope.decrypt_all)
    re_encrypt_all = _blocking(AsyncEnvelope.re_encrypt_all)
    refresh = _blocking(AsyncEnvelope.refresh)


class Client:
    """A blocking client. Create one per process. It connects at its first call, and is safe with threads and forks.

    A `key` is a name such as `pay/card`, or `pay/card/3` for a version. A `timeout` is in seconds, and covers all
    attempts. Calls fail with a `quorumkeep.Error`, and wrong arguments with a ValueError or TypeError.
    """

    def __init__(self, settings: Settings, *, trace: TraceHook | None = None) -> None:
        self._inner = AsyncClient(settings, trace=trace)
        self._inner._wait = _block

    @classmethod
    def from_environment(cls, *, trace: TraceHook | None = None) -> Self:
        """A client with the connection settings of the CLI."""
        return cls(Settings.from_environment(), trace=trace)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def close(self) -> None:
        """Drops all keys and connections. Calls in progress fail with `Cancelled`."""
        if thread := self._inner._runtime.close():
            # A signal handler may have interrupted a call that holds a lock which the thread needs.
            thread.join(timeout=2)

    def envelope(
        self,
        key: str,
        *,
        key_context: bytes = b"",
        max_age: float | None = None,
        max_messages: int = MAX_MESSAGES,
        max_bytes: int = DEFAULT_MAX_BYTES,
    ) -> Envelope:
        """Encrypts locally under this key. The limits apply to each data key, and `max_age` is in seconds."""
        inner = self._inner.envelope(
            key, key_context=key_context, max_age=max_age, max_messages=max_messages, max_bytes=max_bytes
        )
        return Envelope(inner)

    def call[Request: Message, Response: Message](
        self, method: Method[Request, Response], request: Request, *, timeout: float | None = None
    ) -> Response:
        """Calls any method of `quorumkeep.v1.services`, with failover. An empty request ID is filled in, in a copy."""
        return _run(self._inner.call(method, request, timeout=timeout))

    retrieve = _blocking(AsyncClient.retrieve)
    encrypt = _blocking(AsyncClient.encrypt)
    decrypt = _blocking(AsyncClient.decrypt)
    generate_data_key = _blocking(AsyncClient.generate_data_key)
    sign = _blocking(AsyncClient.sign)
    verify = _blocking(AsyncClient.verify)
    generate_mac = _blocking(AsyncClient.generate_mac)
    verify_mac = _blocking(AsyncClient.verify_mac)
    public_key = _blocking(AsyncClient.public_key)
    retrieve_batch = _blocking(AsyncClient.retrieve_batch)
    encrypt_batch = _blocking(AsyncClient.encrypt_batch)
    decrypt_batch = _blocking(AsyncClient.decrypt_batch)
    compute_batch = _blocking(AsyncClient.compute_batch)

    def encrypt_stream(self, key: str, source: Source, target: Target) -> None:
        """Writes an encrypted file, in constant memory. After an error, no reader accepts what was written."""
        files = BlockingFiles(source, target)
        _run(self._inner.encrypt_stream(key, files, files))

    def decrypt_stream(self, key: str, source: Source, target: Target) -> None:
        """Decrypts a file of this key. The output is complete only if this returns, so discard it after an error."""
        files = BlockingFiles(source, target)
        _run(self._inner.decrypt_stream(key, files, files))


class BlockingFiles:
    def __init__(self, source: Source, target: Target) -> None:
        self._source, self._target = source, target

    async def read(self, size: int) -> bytes:
        return self._source.read(size)

    async def write(self, data: bytes) -> int | None:
        count = self._target.write(data)
        # From a raw file, None means that it has taken nothing.
        return 0 if count is None and isinstance(self._target, io.RawIOBase) else count
