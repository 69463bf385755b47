# SPDX-License-Identifier: Apache-2.0
"""A clock and a cluster for the cache, which the conformance suite controls."""

import heapq
import itertools
from collections.abc import Callable, Sequence
from typing import Any

from quorumkeep._errors import Code, of_code
from quorumkeep._leases.port import MILLISECOND, SECOND, Check, Leased, Loaded, Outcome, Terms

type Json = dict[str, Any]

_numbers = itertools.count(1)


class Simulation:
    timeout = 10 * SECOND

    def __init__(self, emit: Callable[[Json], None]) -> None:
        self._emit = emit
        self._now = 0
        self._timers: list[tuple[int, int, Callable[[], None]]] = []
        self._requests: dict[int, Callable[[Json], None]] = {}

    def jump(self, millis: int) -> None:
        self._now += millis * MILLISECOND

    def advance(self, millis: int, settle: Callable[[], None]) -> None:
        end = self._now + millis * MILLISECOND
        while self._timers and self._timers[0][0] <= end:
            due, _, task = heapq.heappop(self._timers)
            self._now = max(self._now, due)
            task()
            settle()
        self._now = end

    def respond(self, response: Json) -> None:
        self._requests.pop(response["request"])(response)

    def now(self) -> int:
        return self._now

    def schedule(self, delay: int, task: Callable[[], None]) -> None:
        heapq.heappush(self._timers, (self._now + delay, next(_numbers), task))

    def generate(self, terms: Terms, done: Callable[[Loaded], None]) -> None:
        self._load({"method": "generate"}, terms, done)

    def decrypt(self, terms: Terms, loads: dict[bytes, Callable[[Loaded], None]]) -> None:
        for encrypted, done in loads.items():
            self._load({"method": "decrypt", "encrypted": encrypted.hex()}, terms, done)

    def check(self, sequences: Sequence[int], timeout: int, done: Callable[[Check], None]) -> None:
        def checked(response: Json) -> None:
            valid = frozenset(response.get("valid", ()))
            done(Check(Outcome[response["outcome"]], valid, response.get("restoredClusterId", "")))

        self._ask({"method": "check", "sequences": sequences, "deadline": timeout // MILLISECOND}, checked)

    def _load(self, request: Json, terms: Terms, done: Callable[[Loaded], None]) -> None:
        def loaded(response: Json) -> None:
            if failure := response.get("error"):
                error = of_code(Code[failure["code"]], "a simulated error")
                error.reason = failure.get("reason", error.reason)
                done(error)
            else:
                material, encrypted = (bytes.fromhex((response | request)[name]) for name in ("material", "encrypted"))
                lease = response["lease"] * MILLISECOND
                done(Leased(response["name"], material, encrypted, response["sequence"], lease))

        fields = {"key": terms.key, "context": terms.context.hex(), "lease": terms.lease // MILLISECOND}
        self._ask(request | fields, loaded)

    def _ask(self, request: Json, done: Callable[[Json], None]) -> None:
        number = next(_numbers)
        self._requests[number] = done
        self._emit({"request": number} | request)
