# SPDX-License-Identifier: Apache-2.0
"""What the two transports have in common."""

import abc
import asyncio
import contextlib
import socket
import ssl
import time
from collections import deque
from collections.abc import Mapping
from dataclasses import dataclass
from random import SystemRandom
from typing import NamedTuple

from google.protobuf.message import DecodeError, Message

from .._errors import TLS_FAILED, Code, DeadlineExceeded, Error, ResourceExhausted, ServerFailure, Unavailable, of_code
from .._settings import Address
from .._types import Method
from .credentials import Credentials
from .io_thread import IoThread

MAX_RESPONSE_BYTES = 32 << 20
USER_AGENT = "quorumkeep-python"
CONNECT_TIMEOUT = 5.0
MAX_IDLE = 60.0
"""An idle client sends no pings, so after this long a NAT or a load balancer may have forgotten its connection."""

_REDIAL_DELAYS = (0.5, 1.0)

type Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]


class Endpoint(NamedTuple):
    address: Address
    """What the certificate must name."""
    ip: str

    def __str__(self) -> str:
        return str(self.address) if self.ip == self.address.host else f"{self.address} ({self.ip})"


@dataclass
class Attempt:
    deadline: float
    headers: Mapping[str, str]
    urgent: bool
    """Checks of leases and nodes must not wait behind the application's calls."""
    generation: int | None = None
    """The link's generation when the request was sent, and None for as long as it was not."""


class Budget:
    """Allows something a number of times in any period of a length."""

    def __init__(self, times: int, period: float) -> None:
        self._spent = deque([-float("inf")] * times, maxlen=times)
        self._period = period

    def take(self) -> bool:
        now = time.monotonic()
        if allowed := now - self._spent[0] >= self._period:
            self._spent.append(now)
        return allowed


class Link(abc.ABC):
    """The connections to one endpoint."""

    def __init__(self, endpoint: Endpoint, io: IoThread, credentials: Credentials, calls: int, checks: int) -> None:
        self.endpoint = endpoint
        self.generation = 0
        self.maybe_balanced = False
        """Whether a new connection may be the only way to another node, as through a load balancer."""
        self._io = io
        self._credentials = credentials
        self._calls, self._checks = asyncio.Semaphore(calls), asyncio.Semaphore(checks)
        self._closed = False
        self._broken_handshakes = 0
        self._paused_until = 0.0

    async def call[Request: Message, Response: Message](
        self, method: Method[Request, Response], request: Request, attempt: Attempt
    ) -> Response:
        try:
            async with asyncio.timeout_at(attempt.deadline), self._checks if attempt.urgent else self._calls:
                if self._closed:
                    raise Unavailable(f"{self.endpoint} is no longer an address of the cluster")
                body = await self._exchange(method.name, request.SerializeToString(), attempt)
            return method.response.FromString(body)
        except TimeoutError:
            raise DeadlineExceeded(f"{self.endpoint} did not respond") from None
        except DecodeError:
            raise ServerFailure(f"{self.endpoint} sent a malformed response") from None

    def renew(self) -> None:
        """Makes later calls use a new connection. The calls in flight end on theirs."""
        self.generation += 1

    def close(self) -> None:
        self._closed = True
        self.renew()

    @abc.abstractmethod
    async def _exchange(self, method: str, body: bytes, attempt: Attempt) -> bytes: ...

    async def _dial(self) -> Streams:
        """A load balancer may pick a frozen node, so further handshakes start beside one that is slow."""
        dials: list[asyncio.Task[Streams]] = []
        try:
            for delay in (*_REDIAL_DELAYS, None) if self.maybe_balanced else (None,):
                dials.append(self._io.spawn(self._handshake()))
                done, _ = await asyncio.wait(dials, timeout=delay, return_when=asyncio.FIRST_COMPLETED)
                if done:
                    break
            first = done.pop()
            dials.remove(first)
            return first.result()
        finally:
            for other in dials:
                if not other.cancel() and not other.cancelled() and not other.exception():
                    other.result()[1].transport.abort()

    async def _handshake(self) -> Streams:
        (host, port), ip = self.endpoint
        if time.monotonic() < self._paused_until:
            raise Unavailable(f"waiting to reconnect to {self.endpoint}, because a handshake broke off")
        try:
            async with asyncio.timeout(CONNECT_TIMEOUT):
                connected = self._io.new_socket(ip)
                try:
                    await self._io.loop.sock_connect(connected, (ip, port))
                    tls = self._credentials.tls()
                except BaseException:
                    connected.close()
                    raise
                try:
                    streams = await asyncio.open_connection(sock=connected, ssl=tls, server_hostname=host.rstrip("."))
                except Exception, asyncio.CancelledError:  # Not GeneratorExit, which a forked child may see.
                    # asyncio owns the socket now, and would keep it until the node has answered its close_notify.
                    with contextlib.suppress(OSError):  # It may have closed the socket already.
                        connected.shutdown(socket.SHUT_RDWR)
                    raise
        except OSError as error:
            if isinstance(error, TimeoutError | ConnectionResetError):  # The node may be overloaded (C6).
                self._broken_handshakes = min(self._broken_handshakes + 1, 6)
                pause = CONNECT_TIMEOUT if isinstance(error, TimeoutError) else 0.01 * 2**self._broken_handshakes
                self._paused_until = time.monotonic() + SystemRandom().uniform(pause / 2, pause)
            raise connect_error(self.endpoint, error) from None
        self._broken_handshakes, self._paused_until = 0, 0.0
        return streams


def connect_error(endpoint: Endpoint, error: Exception) -> Error:
    if isinstance(error, ssl.SSLCertVerificationError):
        problem = f"{error.verify_message}; check the CA file, the host name and this machine's clock"
    elif isinstance(error, ssl.SSLError) and error.errno == ssl.SSL_ERROR_SSL:
        problem = f"{error.reason}; check the port, and that the client certificate is valid and of the cluster's CA"
        problem += ", with a P-256, P-384 or RSA key"
    else:
        problem = repr(error) if isinstance(error, OSError) else "no gRPC response; check the port"
        return Unavailable(f"cannot connect to {endpoint}: {problem}")
    return Unavailable(f"no secure connection to {endpoint}: {problem}", TLS_FAILED)


def http_error(endpoint: Endpoint, status: int, port: str) -> Error:
    """For a response that is not of the API, such as a proxy's."""
    code = Code.UNAVAILABLE if status >= 500 or status == 429 else Code.UNIMPLEMENTED
    return of_code(code, f"{endpoint} sent the HTTP status {status}; check that it leads to the {port} port of a node")


def too_large(endpoint: Endpoint) -> Error:
    return ResourceExhausted(f"the response of {endpoint} exceeds {MAX_RESPONSE_BYTES >> 20} MiB; ask for less")
