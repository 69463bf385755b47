# SPDX-License-Identifier: Apache-2.0
import contextlib
import http.client
import os
import socket
import subprocess
import sys
from pathlib import Path

import pytest

from fakes import PATIENCE

# Python warns of every fork in a process with threads.
PYTHON = [sys.executable, "-W", "ignore::DeprecationWarning"]


@pytest.fixture
def options(pki, node, tmp_path):
    env = {name: value for name, value in os.environ.items() if name.startswith("PYTHON")}
    settings = {"NODES": f"127.0.0.1:{node.port}", "CA": pki.cert, "CERT": pki.cert, "KEY": pki.key}
    env |= {f"QUORUMKEEP_{name}": value for name, value in settings.items()} | {"HOME": tmp_path}
    return {"env": env, "cwd": Path(__file__).parent, "stderr": subprocess.PIPE, "text": True}


def test_given_a_busy_parent_when_it_forks_then_children_start_empty_and_its_connection_lasts(node, options):
    result = subprocess.run([*PYTHON, "forking_app.py", "15"], timeout=3 * PATIENCE, **options)
    assert (result.returncode, result.stderr) == (0, "")
    assert len(set(node.peers("Encrypt"))) == 1


def test_given_a_preloaded_master_with_keys_when_gunicorn_replaces_workers_then_each_serves(options):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        arguments = f"-m gunicorn --preload --workers 2 --max-requests 1 --bind fd://{listener.fileno()} forking_app"
        master = subprocess.Popen([*PYTHON, *arguments.split()], pass_fds=[listener.fileno()], **options)
        try:
            workers = {get(listener.getsockname()) for _ in range(4)}
        finally:
            master.terminate()
            _, log = master.communicate(timeout=3 * PATIENCE)
    assert (len(workers), master.returncode) == (4, 0)
    assert "Traceback" not in log


def get(address):
    with contextlib.closing(http.client.HTTPConnection(*address, timeout=PATIENCE)) as connection:
        connection.request("GET", "/")
        return int(connection.getresponse().read())
