"""An OIDC provider for the scenario "production": serves its keys, and writes one token to a file.

usage: provider.py CERTIFICATE KEY TOKEN-FILE
"""

import base64
import json
import ssl
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa

ISSUER = "https://login.example.org"
KEY = rsa.generate_private_key(65537, 2048)


def encoded(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def token():
    claims = {"iss": ISSUER, "aud": "quorumkeep", "sub": "1", "exp": int(time.time()) + 3600}
    claims |= {"email": "Kim@example.org", "email_verified": True, "groups": ["kms-operators"]}
    signed = ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "RS256", "kid": "1"}, claims))
    return signed + "." + encoded(KEY.sign(signed.encode(), padding.PKCS1v15(), hashes.SHA256()))


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        modulus = encoded(KEY.public_key().public_numbers().n.to_bytes(256, "big"))
        keys = {"keys": [{"kty": "RSA", "kid": "1", "n": modulus, "e": "AQAB"}]}
        body = json.dumps(keys if self.path == "/keys" else {"issuer": ISSUER, "jwks_uri": ISSUER + "/keys"}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(sys.argv[1], sys.argv[2])
server = ThreadingHTTPServer(("10.77.0.1", 443), Handler)
server.socket = tls.wrap_socket(server.socket, server_side=True)
Path(sys.argv[3]).write_text(token(), "ascii")
server.serve_forever()
