# SPDX-License-Identifier: Apache-2.0
"""The thread that does a client's I/O, and what makes it safe to fork beside it (L14).

A child inherits every lock of OpenSSL and the resolver in the state that it had, but not the thread that would
release it. So each thread of this library holds a `_busy` lock while it works, and a fork waits for those.
"""

import _thread
import asyncio
import contextlib
import logging
import os
import selectors
import socket
import threading
import time
import weakref
from collections.abc import Callable, Coroutine, Iterator
from concurrent.futures import Future
from typing import Any

from .._errors import Error

if not hasattr(selectors, "PollSelector"):
    raise ImportError("quorumkeep needs poll(), which Windows and eventlet lack; use WSL, or real threads")

_MAX_FORK_DELAY = 2.0
_MAX_CLOSING_ITERATIONS = 20
"""asyncio takes a few iterations of the loop to close the socket of a connection that has ended."""

_busy: set[threading.Lock] = set()
_forking = threading.local()


@contextlib.contextmanager
def _delaying_forks(lock: threading.Lock) -> Iterator[None]:
    _busy.add(lock)
    try:
        with lock:
            yield
    finally:
        _busy.discard(lock)


def _before_fork() -> None:
    _forking.held = held = []
    deadline = time.monotonic() + _MAX_FORK_DELAY
    seen: set[threading.Lock] = set()
    while unseen := _busy.copy() - seen:
        lock = min(unseen, key=id)  # Two threads that fork must agree on the order.
        seen.add(lock)
        if lock.acquire(timeout=max(0.05, deadline - time.monotonic())):
            held.append(lock)


def _after_fork_in_parent() -> None:
    for lock in vars(_forking).pop("held", ()):
        lock.release()


os.register_at_fork(before=_before_fork, after_in_parent=_after_fork_in_parent, after_in_child=_busy.clear)


class _Selector(selectors.PollSelector):
    """Lets forks happen while the loop waits. Unlike epoll, poll has no state that a child shares with its parent."""

    def __init__(self) -> None:
        super().__init__()
        self.busy = threading.Lock()

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        self.busy.release()
        try:
            return super().select(timeout)
        finally:
            self.busy.acquire()


class IoThread(threading.Thread):
    def __init__(self) -> None:
        # As a greenlet, this would survive a fork, and its loop would count as running in all other greenlets.
        if _thread.get_ident.__module__.startswith(("gevent", "eventlet")):
            raise RuntimeError("quorumkeep needs real threads; use workers without gevent or eventlet, such as gthread")
        super().__init__(name="quorumkeep", daemon=True)
        self._selector = _Selector()
        self.loop = asyncio.SelectorEventLoop(self._selector)
        self.stopping = False
        self._sockets: weakref.WeakSet[socket.socket] = weakref.WeakSet()
        self._tasks: set[asyncio.Task[Any]] = set()

    def run(self) -> None:
        with _delaying_forks(self._selector.busy), contextlib.closing(self.loop):
            self.loop.run_forever()

    def stop(self, close_connections: Callable[[], None]) -> None:
        """Cancels all tasks, and ends the thread. Any thread may call this, once."""

        async def shut_down() -> None:
            self.stopping = True
            while tasks := asyncio.all_tasks() - {asyncio.current_task()}:
                for task in tasks:
                    task.cancel()
                await asyncio.wait(tasks)
            close_connections()
            for _ in range(_MAX_CLOSING_ITERATIONS):
                if any(each.fileno() >= 0 for each in self._sockets):
                    await asyncio.sleep(0)
            self.loop.call_soon(self.loop.stop)

        self.loop.call_soon_threadsafe(self.spawn, shut_down())

    def disown(self) -> None:
        """In a child, closes its copies of the sockets. That sends nothing, so the parent's connections go on."""
        self.loop.set_exception_handler(lambda loop, context: None)
        for each in list(self._sockets):
            with contextlib.suppress(OSError):
                each.close()

    def spawn[T](self, coroutine: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
        """Starts a task that nobody has to wait for."""
        task = self.loop.create_task(coroutine)
        self._tasks.add(task)
        task.add_done_callback(self._forget)
        return task

    def _forget(self, task: asyncio.Task[Any]) -> None:
        self._tasks.discard(task)
        if not task.cancelled() and not isinstance(error := task.exception(), Error | None):
            logging.getLogger("quorumkeep").error("a background task failed; please report this", exc_info=error)

    def new_socket(self, ip: str) -> socket.socket:
        made = socket.socket(socket.AF_INET6 if ":" in ip else socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP)
        made.setblocking(False)
        self._sockets.add(made)
        return made

    async def resolve(self, host: str) -> list[str]:
        """The loop's own resolver uses a thread pool, which delays the interpreter's exit, and fails during it."""
        result: Future[list[str]] = Future()
        result.set_running_or_notify_cancel()
        registered = threading.Event()

        def look_up() -> None:
            with _delaying_forks(threading.Lock()):
                registered.set()
                try:
                    found = socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)
                    result.set_result([str(address[0]) for *_, address in found])
                except Exception as error:
                    result.set_exception(error)

        threading.Thread(target=look_up, name="quorumkeep-dns", daemon=True).start()
        registered.wait()
        return await asyncio.wrap_future(result)
