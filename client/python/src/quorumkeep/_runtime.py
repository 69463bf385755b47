# SPDX-License-Identifier: Apache-2.0
"""A client's thread, connections and keys. Each process gets its own at its first call (L14)."""

import asyncio
import os
import threading
import weakref
from collections.abc import Callable, Coroutine
from concurrent.futures import Future
from typing import Any

from ._errors import closed
from ._leases.cache import Cache
from ._leases.cluster_source import ClusterSource
from ._net.cluster import Cluster
from ._net.credentials import Credentials
from ._net.io_thread import IoThread
from ._net.nodes import Nodes
from ._settings import Settings
from ._types import TraceHook

DEFAULT_TIMEOUT = 10.0


class _Engine:
    """Does not refer to its Runtime, so that a client that nobody closes is still collected."""

    def __init__(self, settings: Settings, credentials: Credentials, trace: TraceHook | None) -> None:
        self.pid = os.getpid()
        self.io = IoThread()
        self.cluster = Cluster(Nodes(settings, credentials, self.io), trace)
        self.cache = Cache(ClusterSource(self.cluster, settings.timeout or DEFAULT_TIMEOUT), settings.max_data_keys)
        self.io.start()

    def stop(self) -> None:
        """Takes no lock, because the garbage collector may call it on any thread."""
        if self.pid == os.getpid():
            self.io.loop.call_soon_threadsafe(self.cache.close)
            self.io.stop(self.cluster.nodes.close)


class Runtime:
    def __init__(self, settings: Settings, trace: TraceHook | None) -> None:
        self._settings, self._trace = settings, trace
        self._credentials = Credentials(settings)
        self._locks: dict[int, threading.RLock] = {}
        self._engine: _Engine | None = None
        self._closed = False
        _runtimes.add(self)

    def cache(self) -> Cache:
        engine = self._engine
        # A server that forks from C, such as uWSGI, may run none of Python's fork handlers.
        if engine and engine.pid == os.getpid():
            return engine.cache
        with self._lock():
            return self._started().cache

    def submit[T](self, work: Callable[[Cluster], Coroutine[Any, Any, T]]) -> Future[T]:
        with self._lock():
            engine = self._started()
            return asyncio.run_coroutine_threadsafe(work(engine.cluster), engine.io.loop)

    def close(self) -> IoThread | None:
        """Returns the thread, which ends soon, if there is one."""
        with self._lock():
            self._closed = True
            self.disown_inherited()
            if not self._engine:
                return None
            if self._finalizer.detach():
                self._engine.stop()
            return self._engine.io

    def disown_inherited(self) -> None:
        if (engine := self._engine) and engine.pid != os.getpid():
            self._engine = None
            _inherited.append(engine)
            engine.cache.disown()
            engine.io.disown()

    def _lock(self) -> threading.RLock:
        """A child must not wait for a lock that a thread of its parent held. A signal handler may reenter."""
        return self._locks.setdefault(os.getpid(), threading.RLock())

    def _started(self) -> _Engine:
        if self._closed:
            raise closed()
        self.disown_inherited()
        if not self._engine:
            engine = _Engine(self._settings, self._credentials, self._trace)
            self._finalizer = weakref.finalize(self, engine.stop)
            self._finalizer.atexit = False  # The application's own exit handlers may still need the client.
            self._engine = engine
        return self._engine


_runtimes: weakref.WeakSet[Runtime] = weakref.WeakSet()
_inherited: list[_Engine] = []
"""Collecting these would run the cleanup of the parent's calls in the child."""


def _after_fork_in_child() -> None:
    for runtime in list(_runtimes):
        runtime.disown_inherited()


os.register_at_fork(after_in_child=_after_fork_in_child)
