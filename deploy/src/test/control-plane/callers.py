"""Calls with stock gRPC and HTTP clients, for at most an hour.

usage: callers.py GRPC-TARGET SERVICE-CONFIG HTTP-URL
"""

import itertools
import os
import socket
import sys
import time
from pathlib import Path

import grpc
import urllib3
from google.protobuf.wrappers_pb2 import StringValue

target, service_config, url = sys.argv[1:]
ca, key, cert = (os.environ["QUORUMKEEP_" + name] for name in ("CA", "KEY", "CERT"))
turn = itertools.count()
resolve = socket.getaddrinfo


def as_service_proxy(*arguments):
    """Sends each new connection to the next ready pod."""
    pods = sorted(resolve(*arguments))
    return [pods[next(turn) % len(pods)]]


socket.getaddrinfo = as_service_proxy
pools = [urllib3.PoolManager(ca_certs=ca, cert_file=cert, key_file=key) for _ in range(15)]
tls = grpc.ssl_channel_credentials(*(Path(file).read_bytes() for file in (ca, key, cert)))
channel = grpc.secure_channel(target, tls, [("grpc.service_config", service_config)])
get_key = channel.unary_unary("/quorumkeep.v1.KeyService/GetKey")
# The name is the first field of that request too.
card = StringValue(value="namespaces/pay/keys/card").SerializeToString()

for pool in itertools.islice(itertools.cycle(pools), 18_000):
    try:
        get_key(card)
        response = pool.request("GET", url + "/v1/namespaces/pay/keys")
        if response.status != 200:
            print("FAILED", response.data, flush=True)
    except (grpc.RpcError, urllib3.exceptions.HTTPError) as error:
        print("FAILED", error, flush=True)
    time.sleep(0.2)
