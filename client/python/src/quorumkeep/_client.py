# SPDX-License-Identifier: Apache-2.0
"""The operations of both clients."""

import asyncio
import copy
from collections.abc import Iterable, Sequence
from concurrent.futures import Future
from typing import Any, Self

from google.protobuf.message import Message

from ._envelope import DEFAULT_MAX_BYTES, MAX_MESSAGES, AsyncEnvelope, Wait, terms_of
from ._envelope_format import as_bytes
from ._errors import Error
from ._file_format import AsyncSource, AsyncTarget, FileCipher, Header
from ._names import expect, full_name, split
from ._runtime import DEFAULT_TIMEOUT, Runtime
from ._settings import Settings, check_timeout
from ._types import DataKey, Mac, Method, PublicKey, RetrievedKey, Signature, TraceHook
from .v1 import crypto_service_pb2 as crypto
from .v1.audit_service_pb2 import ListAuditRecordsRequest
from .v1.resources_pb2 import KeyAlgorithm, KeyState
from .v1.retrieval_service_pb2 import RetrieveKeyRequest, RetrieveKeyResponse
from .v1.services import CryptoService, RetrievalService

_RETRIEVAL_TIMEOUT = 2.0
_ALGORITHMS = {number: name.removeprefix("KEY_ALGORITHM_") for name, number in KeyAlgorithm.items()}
_STATES = {number: name.removeprefix("KEY_STATE_") for name, number in KeyState.items()}


async def _suspend[T](future: Future[T]) -> T:
    """Lets other tasks run even if the future is done, which `wrap_future` alone does not."""
    if future.done():
        await asyncio.sleep(0)
    return await asyncio.wrap_future(future)


class AsyncClient:
    """A client for asyncio. Create one per process. It connects at its first call, and works on any event loop.

    A `key` is a name such as `pay/card`, or `pay/card/3` for a version. A `timeout` is in seconds, and covers all
    attempts. Calls fail with a `quorumkeep.Error`, and wrong arguments with a ValueError or TypeError.
    """

    def __init__(self, settings: Settings, *, trace: TraceHook | None = None) -> None:
        self._settings = settings
        self._runtime = Runtime(settings, trace)
        self._wait: Wait = _suspend

    @classmethod
    def from_environment(cls, *, trace: TraceHook | None = None) -> Self:
        """A client with the connection settings of the CLI."""
        return cls(Settings.from_environment(), trace=trace)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()

    async def close(self) -> None:
        """Drops all keys and connections. Calls in progress fail with `Cancelled`."""
        if thread := self._runtime.close():
            await asyncio.to_thread(thread.join)

    def envelope(
        self,
        key: str,
        *,
        key_context: bytes = b"",
        max_age: float | None = None,
        max_messages: int = MAX_MESSAGES,
        max_bytes: int = DEFAULT_MAX_BYTES,
    ) -> AsyncEnvelope:
        """Encrypts locally under this key. The limits apply to each data key, and `max_age` is in seconds."""
        terms = terms_of(key, key_context, max_age, max_messages, max_bytes)
        return AsyncEnvelope(self._runtime.cache, self._wait, terms)

    async def call[Request: Message, Response: Message](
        self, method: Method[Request, Response], request: Request, *, timeout: float | None = None
    ) -> Response:
        """Calls any method of `quorumkeep.v1.services`, with failover. An empty request ID is filled in, in a copy."""
        if not isinstance(request, method.request):
            raise TypeError(f"{method.name} takes a {method.request.__name__}, not a {type(request).__name__}")
        own = copy.deepcopy(request)
        seconds = self._timeout(method, timeout)
        if timeout is None and isinstance(request, ListAuditRecordsRequest) and request.HasField("wait"):
            seconds += 2 * (max(0, request.wait.seconds) + 1)  # A call asks a second node after half of its time.
        return await self._wait(self._runtime.submit(lambda cluster: cluster.call(method, own, seconds)))

    async def retrieve(self, key: str, *, timeout: float | None = None) -> RetrievedKey:
        """Gets the material of a version, or of a key's current version."""
        request = RetrieveKeyRequest(name=full_name(key))
        return _retrieved(await self.call(RetrievalService.RetrieveKey, request, timeout=timeout))

    async def encrypt(
        self, key: str, plaintext: bytes, associated_data: bytes = b"", *, timeout: float | None = None
    ) -> bytes:
        """Encrypts in the cluster, which authorizes and audits each message."""
        request = _encryption(key, plaintext, associated_data)
        return (await self.call(CryptoService.Encrypt, request, timeout=timeout)).ciphertext

    async def decrypt(
        self, key: str, ciphertext: bytes, associated_data: bytes = b"", *, timeout: float | None = None
    ) -> bytes:
        """Decrypts in the cluster, which refuses a ciphertext of any other key."""
        request = _decryption(key, ciphertext, associated_data)
        return (await self.call(CryptoService.Decrypt, request, timeout=timeout)).plaintext

    async def generate_data_key(
        self, key: str, associated_data: bytes = b"", *, timeout: float | None = None
    ) -> DataKey:
        """Makes a 32-byte key, and encrypts it."""
        name, version = split(key)
        request = crypto.GenerateDataKeyRequest(
            name=name, key_version=version, associated_data=as_bytes(associated_data)
        )
        response = await self.call(CryptoService.GenerateDataKey, request, timeout=timeout)
        return DataKey(response.name, response.plaintext, response.ciphertext)

    async def sign(self, key: str, message: bytes, *, timeout: float | None = None) -> Signature:
        """Signs a message."""
        name, version = split(key)
        request = crypto.SignRequest(name=name, key_version=version, message=as_bytes(message))
        response = await self.call(CryptoService.Sign, request, timeout=timeout)
        return Signature(response.name, response.signature)

    async def verify(
        self, key: str, message: bytes, signature: Signature | bytes, *, timeout: float | None = None
    ) -> None:
        """Fails unless this key made the signature. For plain bytes, `key` also decides the version."""
        name, value = _proof(key, signature)
        request = crypto.VerifyRequest(name=name, message=as_bytes(message), signature=value)
        await self.call(CryptoService.Verify, request, timeout=timeout)

    async def generate_mac(self, key: str, message: bytes, *, timeout: float | None = None) -> Mac:
        """Makes a message authentication code."""
        name, version = split(key)
        request = crypto.GenerateMacRequest(name=name, key_version=version, data=as_bytes(message))
        response = await self.call(CryptoService.GenerateMac, request, timeout=timeout)
        return Mac(response.name, response.mac)

    async def verify_mac(self, key: str, message: bytes, mac: Mac | bytes, *, timeout: float | None = None) -> None:
        """Fails unless this key made the MAC. For plain bytes, `key` also decides the version."""
        name, value = _proof(key, mac)
        request = crypto.VerifyMacRequest(name=name, data=as_bytes(message), mac=value)
        await self.call(CryptoService.VerifyMac, request, timeout=timeout)

    async def public_key(self, key: str, *, timeout: float | None = None) -> PublicKey:
        """Gets the public key of a version, or of a key's current version."""
        request = crypto.GetPublicKeyRequest(name=full_name(key))
        response = await self.call(CryptoService.GetPublicKey, request, timeout=timeout)
        return PublicKey(response.name, _ALGORITHMS.get(response.algorithm, "UNKNOWN"), response.public_key)

    async def retrieve_batch(self, keys: Iterable[str], *, timeout: float | None = None) -> list[RetrievedKey | Error]:
        """Returns a key or an error for each name. The timeout applies to each call of up to 256."""
        requests = [RetrieveKeyRequest(name=full_name(key)) for key in keys]
        results = await self._batch(RetrievalService.BatchRetrieveKeys, requests, timeout)
        return [each if isinstance(each, Error) else _retrieved(each) for each in results]

    async def encrypt_batch(
        self, key: str, messages: Iterable[tuple[bytes, bytes]], *, timeout: float | None = None
    ) -> list[bytes | Error]:
        """Returns a ciphertext or an error for each pair of a plaintext and its associated data."""
        items = [crypto.ComputeItem(encrypt=_encryption(key, *message)) for message in messages]
        results = await self._batch(CryptoService.Compute, items, timeout)
        return [each if isinstance(each, Error) else each.ciphertext for each in results]

    async def decrypt_batch(
        self, key: str, messages: Iterable[tuple[bytes, bytes]], *, timeout: float | None = None
    ) -> list[bytes | Error]:
        """Returns a plaintext or an error for each pair of a ciphertext and its associated data."""
        items = [crypto.ComputeItem(decrypt=_decryption(key, *message)) for message in messages]
        results = await self._batch(CryptoService.Compute, items, timeout)
        return [each if isinstance(each, Error) else each.plaintext for each in results]

    async def compute_batch(
        self, items: Iterable[crypto.ComputeItem], *, timeout: float | None = None
    ) -> list[Message | Error]:
        """Runs any operations of the crypto service, and returns the response or an error for each."""
        own = list(crypto.ComputeRequest(items=items).items)
        return await self._batch(CryptoService.Compute, own, timeout)

    async def encrypt_stream(self, key: str, source: AsyncSource, target: AsyncTarget) -> None:
        """Writes an encrypted file, in constant memory. After an error, no reader accepts what was written."""
        made = await self.generate_data_key(key)
        await FileCipher(Header(made.key_version.encode(), made.ciphertext), made.plaintext).encrypt(source, target)

    async def decrypt_stream(self, key: str, source: AsyncSource, target: AsyncTarget) -> None:
        """Decrypts a file of this key. The output is complete only if this returns, so discard it after an error."""
        expected = full_name(key)
        header = await Header.read(source)
        version = expect(expected, header.key_version.decode(errors="replace"))
        await FileCipher(header, await self.decrypt(version, header.encrypted_key)).decrypt(source, target)

    async def _batch(self, method: Method[Any, Any], items: Sequence[Message], timeout: float | None) -> list[Any]:
        seconds = self._timeout(method, timeout)
        return await self._wait(self._runtime.submit(lambda cluster: cluster.batch(method, items, seconds)))

    def _timeout(self, method: Method[Any, Any], chosen: float | None) -> float:
        check_timeout(chosen)
        retrieves = method in (RetrievalService.RetrieveKey, RetrievalService.BatchRetrieveKeys)
        return chosen or self._settings.timeout or (_RETRIEVAL_TIMEOUT if retrieves else DEFAULT_TIMEOUT)


# Protobuf takes None for an empty field, so without `as_bytes` a missing value would be encrypted as an empty one.
def _encryption(key: str, plaintext: bytes, associated_data: bytes) -> crypto.EncryptRequest:
    name, version = split(key)
    return crypto.EncryptRequest(
        name=name, key_version=version, plaintext=as_bytes(plaintext), associated_data=as_bytes(associated_data)
    )


def _decryption(key: str, ciphertext: bytes, associated_data: bytes) -> crypto.DecryptRequest:
    return crypto.DecryptRequest(
        name=full_name(key), ciphertext=as_bytes(ciphertext), associated_data=as_bytes(associated_data)
    )


def _proof(key: str, proof: Signature | Mac | bytes) -> tuple[str, bytes]:
    if isinstance(proof, Signature | Mac):
        return expect(key, proof.key_version), as_bytes(proof.value)
    return full_name(key), as_bytes(proof)


def _retrieved(response: RetrieveKeyResponse) -> RetrievedKey:
    algorithm, state = _ALGORITHMS.get(response.algorithm, "UNKNOWN"), _STATES.get(response.state, "UNKNOWN")
    return RetrievedKey(response.name, algorithm, state, response.material, response.audit_sequence)
