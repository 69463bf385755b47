# SPDX-License-Identifier: Apache-2.0
"""The driver for integration-tests/CONFORMANCE.md. With --asyncio it uses the asyncio client."""

import asyncio
import contextvars
import hashlib
import inspect
import json
import os
import sys
import threading
import traceback
from collections.abc import Awaitable, Callable
from concurrent.futures import CancelledError, Future
from functools import partial
from typing import Any

import quorumkeep
from quorumkeep import _blocking, _client, _envelope
from quorumkeep._leases.cache import Cache
from quorumkeep.v1.key_service_pb2 import CreateKeyRequest
from quorumkeep.v1.resources_pb2 import KEY_ALGORITHM_AES_256
from quorumkeep.v1.services import KeyService
from simulation import Json, Simulation

_command_id: contextvars.ContextVar[int] = contextvars.ContextVar("command_id")
_output = threading.Lock()


def emit(line: Json) -> None:
    with _output:
        print(json.dumps(line), flush=True)


def failure(error: BaseException) -> Json:
    if isinstance(error, ValueError):
        error = quorumkeep.InvalidRequest(str(error))
    elif isinstance(error, CancelledError | asyncio.CancelledError):
        error = quorumkeep.Cancelled("the call was cancelled")
    elif not isinstance(error, quorumkeep.Error):
        error = quorumkeep.Error("".join(traceback.format_exception(error)), "DRIVER_FAILED")
    outcome = {"unknown": error.outcome_unknown, "requestId": error.request_id}
    return {"error": {"code": error.code.name, "reason": error.reason, "message": str(error), **outcome}}


def encode(result: Any) -> Json:
    match result:
        case None:
            return {}
        case bytes():
            return {"data": result.hex()}
        case str():
            return {"name": result}
        case int():
            return {"count": result}
        case list():
            return {"items": [encode(item) for item in result]}
        case quorumkeep.Error():
            return failure(result)
        case quorumkeep.RetrievedKey():
            return {"name": result.key_version, "data": hashlib.sha256(result.material).hexdigest()}
        case quorumkeep.Signature() | quorumkeep.Mac():
            return {"name": result.key_version, "data": result.value.hex()}
        case quorumkeep.DataKey():
            return {"data": result.ciphertext.hex(), "digest": hashlib.sha256(result.plaintext).hexdigest()}
    return {"name": result.key.name}


def binary(fields: Json, name: str) -> bytes:
    return bytes.fromhex(fields.get(name, ""))


class Driver:
    def __init__(self, use_asyncio: bool) -> None:
        self._asyncio = use_asyncio
        self._loop = asyncio.new_event_loop()
        threading.Thread(target=self._loop.run_forever, daemon=True).start()
        self._client: Any = None
        self._cache: Cache | None = None
        self._simulation = Simulation(emit)
        self._changed = threading.Condition()
        self._calls: dict[int, Future[Any] | None] = {}  # what each call in progress waits for
        self._cancels: dict[int, Callable[[], object]] = {}

    def handle(self, command: Json) -> None:
        reply = {"id": command["id"]}
        try:
            match command["op"]:
                case "connect":
                    self._connect(command.get("env", {}))
                case "simulate":
                    self.close()
                    self._simulation = Simulation(emit)
                    self._cache = Cache(self._simulation, command.get("maxKeys", 10_000))
                case "advance":
                    self._simulation.advance(command.get("ms", 0), self._settle)
                case "jump":
                    self._simulation.jump(command.get("ms", 0))
                case "respond":
                    self._simulation.respond(command)
                case "settle":
                    self._settle()
                case "cancel":
                    self._settle()
                    self._cancels.get(command["call"], lambda: None)()
                case "fork":
                    reply["replies"] = self._fork(command["commands"])
                case _:
                    self._start(command)
                    return
        except Exception as error:
            reply |= failure(error)
        emit(reply)

    def close(self) -> None:
        if self._cache:
            self._cache.close()
            self._settle()
        if self._client and inspect.iscoroutine(closing := self._client.close()):
            asyncio.run(closing)
        self._client = self._cache = None

    def _connect(self, variables: dict[str, str]) -> None:
        self.close()
        for name in list(os.environ):
            if name.startswith("QUORUMKEEP_") or name in ("HOME", "XDG_CONFIG_HOME"):
                del os.environ[name]
        os.environ.update(variables)
        self._client = (quorumkeep.AsyncClient if self._asyncio else quorumkeep.Client).from_environment()
        inner = self._client if self._asyncio else self._client._inner
        inner._wait = self._observed(inner._wait)

    def _observed(self, wait: _envelope.Wait) -> _envelope.Wait:
        def observed[T](future: Future[T]) -> Awaitable[T]:
            if (number := _command_id.get(None)) is not None:
                task = asyncio.current_task() if self._asyncio else None
                with self._changed:
                    self._calls[number] = future
                    # A KeyboardInterrupt cancels the future of a blocking call, but reaches only the main thread.
                    self._cancels[number] = (
                        partial(self._loop.call_soon_threadsafe, task.cancel) if task else future.cancel
                    )
                    self._changed.notify()
            return wait(future)

        return observed

    def _settle(self) -> None:
        with self._changed:
            self._changed.wait_for(lambda: all(future and not future.done() for future in self._calls.values()))

    def _start(self, command: Json) -> None:
        async def run() -> None:
            _command_id.set(command["id"])
            emit(await self._reply(command))
            with self._changed:
                del self._calls[command["id"]]
                self._cancels.pop(command["id"], None)
                self._changed.notify()

        with self._changed:
            self._calls[command["id"]] = None
        if self._asyncio:
            asyncio.run_coroutine_threadsafe(run(), self._loop)
        else:
            threading.Thread(target=_blocking._run, args=[run()], daemon=True).start()

    def _fork(self, commands: list[Json]) -> Any:
        reading, writing = os.pipe()
        if not (child := os.fork()):
            try:
                with open(writing, "w") as pipe:
                    json.dump([asyncio.run(self._reply(command)) for command in commands], pipe)
            finally:
                os._exit(0)
        os.close(writing)
        with open(reading) as pipe:
            replies = pipe.read()
        os.waitpid(child, 0)
        return json.loads(replies)

    async def _reply(self, command: Json) -> Json:
        try:
            result = self._call(command)
            reply = encode(await result if inspect.isawaitable(result) else result)
        except (Exception, asyncio.CancelledError) as error:
            reply = failure(error)
        return {"id": command.get("id")} | reply

    def _call(self, command: Json) -> Any:
        client, key = self._client, command.get("key", "")
        data, aad, proof = (binary(command, name) for name in ("data", "aad", "proof"))
        items = [(binary(item, "data"), binary(item, "aad")) for item in command.get("items", ())]
        operations: dict[str, Callable[[], Any]] = {
            "retrieve": lambda: client.retrieve(key),
            "retrieveAll": lambda: client.retrieve_batch(command.get("keys", ())),
            "encrypt": lambda: client.encrypt(key, data, aad),
            "decrypt": lambda: client.decrypt(key, data, aad),
            "encryptBatch": lambda: client.encrypt_batch(key, items),
            "sign": lambda: client.sign(key, data),
            "mac": lambda: client.generate_mac(key, data),
            "verify": lambda: client.verify(key, data, proof),
            "verifyMac": lambda: client.verify_mac(key, data, proof),
            "dataKey": lambda: client.generate_data_key(key, aad),
            "createKey": lambda: self._create_key(command),
            "encryptFile": lambda: self._convert(client.encrypt_stream, command),
            "decryptFile": lambda: self._convert(client.decrypt_stream, command),
            "envelopeEncrypt": lambda: self._envelope(command).encrypt(data, aad),
            "envelopeDecrypt": lambda: self._envelope(command).decrypt(data, aad),
            "envelopeDecryptAll": lambda: self._envelope(command).decrypt_all(items),
            "envelopeReEncryptAll": lambda: self._envelope(command).re_encrypt_all(items),
            "envelopeRefresh": lambda: self._envelope(command).refresh(),
            "envelopeCount": lambda: self._envelope(command).cached_keys(),
        }
        return operations[command["op"]]()

    def _create_key(self, command: Json) -> Any:
        request = CreateKeyRequest(
            parent=command.get("parent"),
            key_id=command.get("keyId"),
            request_id=command.get("requestId"),
            algorithm=KEY_ALGORITHM_AES_256,
        )
        return self._client.call(KeyService.CreateKey, request)

    async def _convert(self, convert: Callable[..., Any], command: Json) -> None:
        with open(command["in"], "rb") as source, open(command["out"], "wb") as target:
            if self._asyncio:
                files = _blocking.BlockingFiles(source, target)
                await convert(command.get("key", ""), files, files)
            else:
                convert(command.get("key", ""), source, target)

    def _envelope(self, command: Json) -> Any:
        key, context = command.get("key", ""), binary(command, "context")
        limits: Json = {
            "max_age": command["maxAge"] / 1_000 if "maxAge" in command else None,
            "max_messages": command.get("maxMessages", _envelope.MAX_MESSAGES),
            "max_bytes": command.get("maxBytes", _envelope.DEFAULT_MAX_BYTES),
        }
        if not (cache := self._cache):
            return self._client.envelope(key, key_context=context, **limits)
        wait = self._observed(_client._suspend if self._asyncio else _blocking._block)
        envelope = quorumkeep.AsyncEnvelope(lambda: cache, wait, _envelope.terms_of(key, context, **limits))
        return envelope if self._asyncio else quorumkeep.Envelope(envelope)


if __name__ == "__main__":
    if sys.argv[1:] not in ([], ["--asyncio"]):
        sys.exit("usage: driver [--asyncio]")
    driver = Driver(use_asyncio=bool(sys.argv[1:]))
    for line in sys.stdin:
        driver.handle(json.loads(line))
    driver.close()
