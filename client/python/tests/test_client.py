# SPDX-License-Identifier: Apache-2.0
import asyncio
import contextlib
import contextvars
import gc
import io
import os
import pickle
import threading
import tracemalloc
from concurrent.futures import ThreadPoolExecutor

import pytest

import quorumkeep
from fakes import HEADER, PATIENCE, VERSION, TcpServer
from quorumkeep.v1.services import KeyService


def client_threads():
    return [thread for thread in threading.enumerate() if thread.name == "quorumkeep"]


def hang(node):
    """Makes encryptions wait until they are cancelled, and returns events for their arrival and their end."""
    arrived, ended = threading.Event(), threading.Event()

    def wait(request, context):
        context.add_callback(ended.set)
        arrived.set()
        ended.wait(PATIENCE)

    node.on_encrypt = wait
    return arrived, ended


def test_given_a_call_in_flight_when_closing_then_it_fails_and_no_thread_or_key_is_left(node, client):
    cards = client.envelope("pay/card")
    cards.encrypt(b"")
    arrived, _ = hang(node)
    with ThreadPoolExecutor() as pool:
        call = pool.submit(client.encrypt, "pay/card", b"")
        assert arrived.wait(PATIENCE)
        client.close()
    error = pickle.loads(pickle.dumps(call.exception()))  # as multiprocessing does
    assert (type(error), error.outcome_unknown, len(error.request_id)) == (quorumkeep.Cancelled, True, 36)
    assert not client_threads()
    with pytest.raises(quorumkeep.Cancelled):
        cards.encrypt(b"")


def test_given_busy_threads_when_closing_at_any_moment_then_each_gets_cancelled(node, connect):
    def repeat(call, *arguments):
        while True:
            call(*arguments)

    with ThreadPoolExecutor(4) as pool:
        for head_start in [0, 1, 2] * 5:
            client = connect(node)
            cards = client.envelope("pay/card", max_messages=1)
            work = [(client.encrypt, "pay/card", b""), (cards.encrypt, b""), (cards.encrypt, b""), (cards.refresh,)]
            calls = [pool.submit(repeat, *each) for each in work]
            for _ in range(head_start):
                client.encrypt("pay/card", b"")
            client.close()
            assert {type(call.exception(PATIENCE)) for call in calls} == {quorumkeep.Cancelled}


def test_given_a_handshake_that_just_ended_when_closing_then_its_socket_is_closed(pki, closing, connect, monkeypatch):
    server, done = closing(TcpServer(pki)), threading.Event()
    server.serve = lambda connection: done.wait(PATIENCE)
    client = connect(server)
    connection_made, sockets = asyncio.StreamReaderProtocol.connection_made, []

    def close_now(protocol, transport):
        connection_made(protocol, transport)
        sockets.append(transport.get_extra_info("socket"))
        # A close takes two iterations of the loop to cancel the tasks, so this does that ahead of it.
        client._inner._runtime.close().stopping = True
        for task in asyncio.all_tasks():
            task.cancel()

    monkeypatch.setattr(asyncio.StreamReaderProtocol, "connection_made", close_now)
    with pytest.raises(quorumkeep.Cancelled):
        client.encrypt("pay/card", b"")
    client.close()
    assert {each.fileno() for each in sockets} == {-1}
    done.set()


def test_given_an_unclosed_client_when_its_last_envelope_is_dropped_then_its_thread_ends(node, settings):
    cards = quorumkeep.Client(settings(node)).envelope("pay/card")
    cards.encrypt(b"")
    [thread] = client_threads()
    del cards
    gc.collect()
    thread.join(PATIENCE)
    assert not thread.is_alive()


def test_given_tasks_that_share_a_load_when_the_first_is_cancelled_then_the_other_gets_the_key(node, settings):
    async def main():
        async with quorumkeep.AsyncClient(settings(node)) as client:
            first, second = (asyncio.create_task(client.envelope("pay/card").encrypt(b"")) for _ in range(2))
            asyncio.get_running_loop().call_soon(first.cancel)
            return await second

    assert quorumkeep.key_version(asyncio.run(main())) == VERSION
    assert len(node.peers("GenerateDataKey")) == 1


def test_given_too_many_bytes_in_progress_when_calling_then_it_is_refused(client):
    with pytest.raises(quorumkeep.ResourceExhausted, match="in progress"):
        client.encrypt("pay/card", bytes(64 << 20))


def test_given_large_items_when_batching_then_calls_are_split_by_size(node, client):
    messages = [os.urandom(90 << 10) for _ in range(5)]
    assert client.encrypt_batch("pay/card", ((each, b"") for each in messages)) == messages
    assert len(node.peers("Compute")) == 3


def test_given_a_request_without_an_id_when_calling_then_it_can_be_used_again(client):
    request = KeyService.RotateKey.request()
    client.call(KeyService.RotateKey, request)
    assert not request.request_id


def test_given_a_trace_hook_when_calling_then_it_has_the_callers_context_and_sets_headers(node, connect):
    span, seen, received = contextvars.ContextVar("span"), [], {}

    @contextlib.contextmanager
    def trace(method, headers):
        headers["traceparent"] = span.get()
        yield
        seen.append(method.split("/")[1])

    node.on_encrypt = lambda request, context: received.update(context.invocation_metadata())
    client = connect(node, trace=trace)
    span.set("00-ab")
    client.encrypt("pay/card", b"")
    client.envelope("pay/card").encrypt(b"")
    assert (seen, received["traceparent"]) == (["Encrypt", "GenerateDataKey"], "00-ab")


@pytest.mark.parametrize("header", [{"Authorization": "x"}, {"x": "a\r\nb: c"}, {"x": "a" * 5_000}])
def test_given_a_bad_header_from_a_hook_when_loading_a_key_then_the_caller_learns_it(node, connect, header):
    client = connect(node, trace=lambda method, headers: contextlib.nullcontext(headers.update(header)))
    with pytest.raises(ValueError, match="trace hook"):
        client.envelope("pay/card").encrypt(b"")


@pytest.mark.parametrize("wrong", [None, 7, "text"])
def test_given_a_value_that_is_not_bytes_when_encrypting_then_it_is_refused(client, wrong):
    with pytest.raises(TypeError, match="expected bytes"):
        client.encrypt("pay/card", wrong)
    with pytest.raises(TypeError, match="expected bytes"):
        client.envelope("pay/card").encrypt(b"", wrong)


def test_given_a_buffer_of_a_database_driver_when_decrypting_then_it_works(client):
    cards = client.envelope("pay/card")
    assert cards.decrypt(memoryview(cards.encrypt(bytearray(b"4111"))).cast("c")) == b"4111"


def test_given_a_signature_that_names_another_key_when_verifying_then_no_node_is_asked(node, client):
    with pytest.raises(quorumkeep.InvalidRequest, match="INPUT_REFUSED"):
        client.verify("pay/car", b"message", quorumkeep.Signature(VERSION, b"value"))
    assert not node.calls


def test_given_secrets_when_printed_then_they_are_left_out():
    values = quorumkeep.DataKey(VERSION, b"secret", HEADER), quorumkeep.RetrievedKey(VERSION, "", "", b"secret", 1)
    assert "secret" not in repr(values)


def test_given_a_large_file_when_streaming_then_memory_is_constant(client, tmp_path):
    client.encrypt("pay/card", b"")
    with open(tmp_path / "in", "w+b") as plain, open(tmp_path / "out", "w+b") as sealed, open(os.devnull, "wb") as null:
        plain.truncate(32 << 20)
        tracemalloc.start()
        client.encrypt_stream("pay/card", plain, sealed)
        sealed.seek(0)
        client.decrypt_stream("pay/card", sealed, null)
        _, peak = tracemalloc.get_traced_memory()
        tracemalloc.stop()
    assert peak < 2 << 20


def test_given_short_reads_and_writes_when_streaming_then_nothing_is_lost(client):
    class Trickle(io.BytesIO):
        def read(self, size):
            return super().read(min(size, 33))

        def write(self, data):
            return super().write(data[:33])

    content, sealed, opened = os.urandom(40_000), Trickle(), Trickle()
    client.encrypt_stream("pay/card", Trickle(content), sealed)
    client.decrypt_stream("pay/card", Trickle(sealed.getvalue()), opened)
    assert opened.getvalue() == content


@pytest.mark.parametrize("length", [0, 16_384, 40_000])
def test_given_a_source_that_would_block_when_encrypting_then_the_file_does_not_look_complete(client, length):
    class NonBlocking(io.BytesIO):
        def read(self, size):
            return super().read(size) or None

    sealed = io.BytesIO()
    with pytest.raises(TypeError, match="must wait"):
        client.encrypt_stream("pay/card", NonBlocking(bytes(length)), sealed)
    with pytest.raises(quorumkeep.InvalidRequest, match="truncated"):
        client.decrypt_stream("pay/card", io.BytesIO(sealed.getvalue()), io.BytesIO())


def test_given_a_long_list_when_its_keys_are_cached_then_other_tasks_still_run(node, settings):
    async def run():
        async with quorumkeep.AsyncClient(settings(node)) as client:
            cards = client.envelope("pay/card")
            pair = (await cards.encrypt(b"4111"), b"")
            await cards.decrypt(*pair)
            other = asyncio.create_task(asyncio.sleep(0))
            assert await cards.decrypt_all([pair] * 3_000) == [b"4111"] * 3_000
            assert other.done()

    asyncio.run(run())
