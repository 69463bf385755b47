# SPDX-License-Identifier: Apache-2.0
"""One call, with all its attempts (R1 to R6)."""

import asyncio
import copy
import math
from collections.abc import Callable, Coroutine
from random import SystemRandom
from time import monotonic
from typing import Any

from .._errors import TLS_FAILED, Code, DeadlineExceeded, Error, Unavailable, closed, is_outage
from .link import Attempt, Link
from .nodes import Node, Nodes

_MAX_ATTEMPTS = 16
_FIRST_BACKOFF = 0.02
_MAX_BACKOFF = 0.5
_WATCH_INTERVAL = 1.0
_REMEMBERED_ATTEMPTS = 64
_DECISIONS = {
    Code.NOT_FOUND,
    Code.ALREADY_EXISTS,
    Code.PERMISSION_DENIED,
    Code.FAILED_PRECONDITION,
    Code.INVALID_ARGUMENT,
}
# The reasons that concern one node. Those of the transport are the names of their codes.
_NODE_FAULTS = {
    "UNAVAILABLE",
    "DEADLINE_EXCEEDED",
    TLS_FAILED,
    "NO_LEADER",
    "OUTCOME_UNKNOWN",
    "SEALED",
    "SHUTTING_DOWN",
    "CLUSTER_NOT_FORMED",
    "WITNESS_NOT_HEARD",
    "ISSUER_UNAVAILABLE",
}


class Call[T]:
    """Runs `send` at one node after another. A pinned call goes only to the configured address."""

    def __init__(
        self,
        nodes: Nodes,
        send: Callable[[Link, Attempt], Coroutine[Any, Any, T]],
        timeout: float,
        *,
        request_id: str = "",
        pinned: bool = False,
        urgent: bool = False,
    ) -> None:
        self.headers: dict[str, str] = {}
        self.only_silence = True
        """Whether every attempt that failed has timed out or found no node (L6)."""
        self._nodes, self._send, self._timeout = nodes, send, timeout
        self._request_id, self._pinned, self._urgent = request_id, pinned, urgent
        self._deadline = monotonic() + timeout
        self._running: dict[asyncio.Task[T], tuple[Node, Attempt]] = {}
        self._due = [-math.inf]  # when further attempts start
        self._tried: list[Node] = []
        self._untrusted: set[Node] = set()
        self._attempts_left = _MAX_ATTEMPTS - 1
        self._backoff = _FIRST_BACKOFF
        self._hedged = False
        self._hedge_at = math.inf
        self._unknown = False
        self._last: Error | None = None

    async def run(self) -> T:
        try:
            with self._nodes.in_use():
                await self._nodes.prepare(self._deadline)
                return await self._run()
        except Error as error:
            raise self._summary(error) from None
        except asyncio.CancelledError:
            if self._nodes.io.stopping:
                raise self._summary(closed()) from None
            raise
        finally:
            for task in self._running:
                task.cancel()

    async def _run(self) -> T:
        while (now := monotonic()) < self._deadline:
            self._hedge_if_due(now)
            while self._due and self._due[0] <= now:
                del self._due[0]
                self._start(now)
            if self._last and not self._running and not self._due:
                raise self._last
            wait = min(now + _WATCH_INTERVAL, self._deadline, self._hedge_at, *self._due) - now
            if self._running:
                done, _ = await asyncio.wait(self._running, timeout=wait, return_when=asyncio.FIRST_COMPLETED)
                for task in sorted(done, key=lambda task: task.exception() is not None):
                    node, attempt = self._running.pop(task)
                    if not isinstance(error := task.exception(), Error):
                        node.awaited_since = math.inf
                        return task.result()
                    self._failed(node, attempt, error)
            else:
                await asyncio.sleep(wait)
        last = f"; the last failure was: {self._last.message}" if self._last else ""
        raise DeadlineExceeded(f"no node responded within {self._timeout:g} s{last}")

    def _start(self, now: float) -> None:
        node = self._nodes.pick(self._pinned, self._tried, [node for node, _ in self._running.values()])
        if node is None:
            self._last = Unavailable(self._nodes.unresolved())
            self._retry(0)
            return
        self._tried = [*self._tried[-_REMEMBERED_ATTEMPTS:], node]
        attempt = Attempt(self._deadline, self.headers, self._urgent)
        self._running[self._nodes.io.spawn(self._send(node.link, attempt))] = node, attempt
        if not self._hedged and self._attempts_left:
            self._hedge_at = (now + self._deadline) / 2

    def _hedge_if_due(self, now: float) -> None:
        """A frozen node looks like one that waits for an election, so its attempt goes on beside the next (R4)."""
        if self._hedge_at == math.inf:
            return
        [(node, attempt)] = self._running.values()
        if now >= self._hedge_at or (node.missed_probe and self._has_untried()):
            self._hedged, self._hedge_at = True, math.inf
            self._attempts_left -= 1
            self._nodes.avoid(node, attempt)
            self._start(now)

    def _failed(self, node: Node, attempt: Attempt, error: Error) -> None:
        self._hedge_at = math.inf
        self._unknown |= error.outcome_unknown or (attempt.generation is not None and not error.from_node)
        self.only_silence &= is_outage(error) and not error.from_node
        if of_one_node := error.reason in _NODE_FAULTS:
            self._nodes.avoid(node, attempt)
        else:
            node.awaited_since = math.inf
        if is_outage(error) and monotonic() >= self._deadline:
            return  # A node gives up at the deadline too, and the error should not depend on whose timer is first.
        if not error.retryable:
            raise error
        self._last = error
        if error.reason == TLS_FAILED:
            self._untrusted.add(node)
            # A node that responds neither to this call nor to probes has not passed verification either.
            others = set(self._nodes.usable(self._pinned)) - self._untrusted
            if not self._running and all(each.missed_probe and each in self._tried for each in others):
                raise error
        if error.reason == "NO_LEADER":
            self._attempts_left += 1
        self._retry(0 if of_one_node and self._has_untried() else error.retry_after or 0)

    def _retry(self, at_least: float) -> None:
        due = monotonic() + max(at_least, self._backoff * SystemRandom().uniform(0.5, 1))
        self._backoff = min(2 * self._backoff, _MAX_BACKOFF)
        if self._attempts_left and due < self._deadline:
            self._attempts_left -= 1
            self._due = sorted([*self._due, due])

    def _has_untried(self) -> bool:
        return any(node not in self._tried for node in self._nodes.usable(self._pinned))

    def _summary(self, last: Error) -> Error:
        error = copy.copy(last)
        in_flight = any(attempt.generation is not None for _, attempt in self._running.values())
        decided = error.from_node and error.code in _DECISIONS and not error.outcome_unknown
        error.request_id = self._request_id
        error.outcome_unknown = (self._unknown or in_flight) and not decided and bool(self._request_id)
        if is_outage(error) and self._tried:
            tried = ", ".join(dict.fromkeys(str(node.link.endpoint) for node in self._tried))
            error.message += f'; tried {tried}; check the cluster with "quorumkeep cluster status"'
        return error
