# SPDX-License-Identifier: Apache-2.0
"""Single calls and batches: their request IDs, limits and traces (R5, R7)."""

import contextlib
import copy
import re
import secrets
import time
import uuid
from collections.abc import Iterator, Sequence
from typing import Any

from google.protobuf.message import Message

from .._errors import Cancelled, Error, ResourceExhausted, ServerFailure, is_outage, of_status
from .._types import Method, TraceHook
from ..v1.crypto_service_pb2 import ComputeItem
from ..v1.key_service_pb2 import BatchCreateKeysRequest
from .call import Call
from .link import Attempt, Link
from .nodes import Nodes

_MAX_BATCH_ITEMS = 256
_MAX_BATCH_BYTES = 192 << 10
_MAX_CALLS = 4_096
_MAX_BYTES = 64 << 20
_MAX_HEADER_BYTES = 4 << 10
_NODE_SPECIFIC = ("/GetNodeStatus", "/GetSealStatus", "/GetClusterStatus", "/CheckCluster", "/Unseal")
_RESERVED_HEADER = re.compile(
    r"(grpc|content|proxy)-.*|authorization|connection|expect|host|keep-alive|te|transfer-encoding|upgrade|user-agent"
)


class Cluster:
    """Takes ownership of the requests that it is given."""

    def __init__(self, nodes: Nodes, trace: TraceHook | None) -> None:
        self.nodes = nodes
        self._trace = trace
        self._calls = 0
        self._bytes = 0

    async def call[Request: Message, Response: Message](
        self, method: Method[Request, Response], request: Request, timeout: float
    ) -> Response:
        # Whoever gives one address and asks about a node means that node.
        pinned = method.name.endswith(_NODE_SPECIFIC) and len(self.nodes.members.given) == 1

        async def send(link: Link, attempt: Attempt) -> Response:
            return await link.call(method, request, attempt)

        call = Call(self.nodes, send, timeout, request_id=_identify(request), pinned=pinned)
        return await self._run(method.name, call, request.ByteSize())

    async def batch(self, method: Method[Any, Any], items: Sequence[Message], timeout: float) -> list[Any]:
        """Returns a response or an Error for each item of Compute or BatchRetrieveKeys."""
        results: list[Any] = []
        for chunk, size in _chunks(items):
            batch = _Batch(method, chunk)
            try:
                await self._run(method.name, Call(self.nodes, batch.send, timeout), size)
            except Error as error:
                batch.fail(error)
                if is_outage(error) or isinstance(error, Cancelled):
                    # Each further call would wait for its own deadline.
                    results += batch.results
                    why = f"not sent, because an earlier call failed: {error.message}"
                    return results + [type(error)(why, error.reason) for _ in items[len(results) :]]
            results += batch.results
        return results

    async def _run[T](self, method: str, call: Call[T], size: int) -> T:
        if self._calls >= _MAX_CALLS or self._bytes + size > _MAX_BYTES:
            limits = f"{_MAX_CALLS} calls in progress, with {_MAX_BYTES >> 20} MiB of requests"
            raise ResourceExhausted(f"the client allows {limits}; start fewer at a time, or use a batch")
        self._calls += 1
        self._bytes += size
        try:
            headers: dict[str, str] = {}
            with self._trace(method, headers) if self._trace else contextlib.nullcontext():
                call.headers = _checked(headers)
                return await call.run()
            raise RuntimeError("the call failed, and a trace hook must not suppress that")
        finally:
            self._calls -= 1
            self._bytes -= size


class _Batch:
    """The items of one call. Each attempt sends those that have no final result yet."""

    def __init__(self, method: Method[Any, Any], items: Sequence[Message]) -> None:
        self.results: list[Message | Error | None] = [None] * len(items)
        self._method = method
        self._open = dict(enumerate(items))

    async def send(self, link: Link, attempt: Attempt) -> None:
        sent = dict(self._open)
        request = self._method.request(**{self._method.request.DESCRIPTOR.fields[0].name: sent.values()})
        results = (await link.call(self._method, request, attempt)).results
        if len(results) != len(sent):
            raise ServerFailure(f"{link.endpoint} sent {len(results)} results for {len(sent)} items")
        retryable = []
        for index, result in zip(sent, results, strict=True):
            if index in self._open:  # Another attempt may have been faster.
                outcome = self.results[index] = _outcome(sent[index], result)
                if isinstance(outcome, Error) and outcome.retryable:
                    retryable.append(outcome)
                else:
                    del self._open[index]
        if retryable:
            raise max(retryable, key=lambda error: error.retry_after or 0)

    def fail(self, error: Error) -> None:
        for index in self._open:
            self.results[index] = self.results[index] or copy.copy(error)
        self._open.clear()


def _outcome(item: Message, result: Any) -> Message | Error:
    expected = item.WhichOneof("operation") if isinstance(item, ComputeItem) else "key"
    if result.HasField("error"):
        error = of_status(result.error)
        error.request_id = getattr(item, "request_id", "")
        return error
    if not expected or not result.HasField(expected):
        return ServerFailure("the result does not match the operation")
    response: Message = getattr(result, expected)
    return response


def _chunks(items: Sequence[Message]) -> Iterator[tuple[list[Message], int]]:
    chunk: list[Message] = []
    total = 0
    for item in items:
        _identify(item)
        size = item.ByteSize()
        if chunk and (len(chunk) == _MAX_BATCH_ITEMS or total + size > _MAX_BATCH_BYTES):
            yield chunk, total
            chunk, total = [], 0
        chunk.append(item)
        total += size
    if chunk:
        yield chunk, total


def _identify(request: Message) -> str:
    """Fills in an empty request ID, and returns it. A batch of changes goes by the ID of its first item."""
    if isinstance(request, BatchCreateKeysRequest):
        ids = [_identify(item) for item in request.requests]
        return ids[0] if ids else ""
    if not hasattr(request, "request_id"):
        return ""
    request.request_id = request.request_id or _uuid7()
    return str(request.request_id)


def _uuid7() -> str:
    """Nodes keep request IDs sorted, which is cheaper if they begin with the time."""
    millis = time.time_ns() // 1_000_000
    return str(uuid.UUID(int=millis << 80 | 7 << 76 | secrets.randbits(12) << 64 | 2 << 62 | secrets.randbits(62)))


def _checked(headers: dict[str, str]) -> dict[str, str]:
    checked = {name.lower(): value.strip(" ") for name, value in headers.items()}
    for name, value in checked.items():
        if _RESERVED_HEADER.fullmatch(name) or not re.fullmatch(r"[a-z0-9_.-]+\n[ -~]*", f"{name}\n{value}"):
            raise ValueError(f"a trace hook cannot set {name!r}: the name is reserved, or the header is not ASCII text")
    if sum(len(name) + len(value) for name, value in checked.items()) > _MAX_HEADER_BYTES:
        raise ValueError(f"the headers of a trace hook must be at most {_MAX_HEADER_BYTES} bytes")
    return checked
