"""providers: OpenID Connect providers on the loopback. Glewlwyd is a real one; Mock says whatever a story wants."""
import base64
import datetime
import hashlib
import hmac
import http.client
import http.server
import json
import os
import secrets
import shutil
import sqlite3
import ssl
import subprocess
import threading
import time
import urllib.parse

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa, utils

from lib import PATIENCE, check_equal, free_port, must, skip

CLIENT, SECRET = "comity", "a secret: with & and +"
PEM = serialization.Encoding.PEM


def private_pem(key):
    return key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())


def public_pem(key):
    return key.public_key().public_bytes(PEM, serialization.PublicFormat.SubjectPublicKeyInfo)


def certificate(place, name):
    """The files of a self-signed certificate for localhost, and of its key."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.datetime.now(datetime.timezone.utc)
    subject, day = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)]), datetime.timedelta(days=1)
    made = x509.CertificateBuilder(subject, subject, key.public_key(), x509.random_serial_number()) \
        .not_valid_before(now - day).not_valid_after(now + day).add_extension(x509.BasicConstraints(True, None), True) \
        .add_extension(x509.SubjectAlternativeName([x509.DNSName("localhost")]), False).sign(key, hashes.SHA256())
    return place.path(name + ".crt", made.public_bytes(PEM)), place.path(name + ".key", private_pem(key))


def configure(place, node, provider, **more):
    """Writes the node's sso.yaml, for its next start."""
    settings = {"version": 1, "name": "Agency login", "issuer": provider.issuer, "client": CLIENT, "authorities": provider.trusted,
                "client_secret_file": place.path("sso.secret", provider.secret.encode() + b"\n"), "console": console_of(node),
                "second_factor": ["mfa"], "role_max": "analyst", "tlp_max": "TLP:AMBER",
                "roles": [{"group": "chiefs", "role": "operator", "tlp_max": "TLP:AMBER+STRICT", "groups": "*"},
                          {"group": "desk", "role": "reader", "tlp_max": "TLP:GREEN"}], **more}
    with open(os.path.join(node.dir, "sso.yaml"), "w") as file:
        file.writelines("%s: %s\n" % (key, json.dumps(value)) for key, value in settings.items())


def console_of(node):
    return "https://127.0.0.1:%d/console/" % node.web_port


def query_of(url):
    return dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(url).query))


def b64(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def number(value, size=0):
    return b64(value.to_bytes(size or (value.bit_length() + 7) // 8, "big"))


class Mock:
    """Logs in whoever comes. `claims` and `head` are merged into the next tokens (None leaves a member out); `signer` signs them.
    It takes a code any number of times, so that the node's own guard against replays is what a story sees."""

    secret = SECRET

    def __init__(self, place):
        self.trusted, key = certificate(place, "mock")
        self.keys = {"rsa": rsa.generate_private_key(65537, 2048), "short": rsa.generate_private_key(65537, 1024),
                     "ec": ec.generate_private_key(ec.SECP256R1()), "stranger": ec.generate_private_key(ec.SECP256R1())}
        self.codes, self.claims, self.head, self.signer, self.discovery = {}, {}, {}, "rsa", {}
        self.userinfo, mock = {}, self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                if self.path.startswith("/authorize"):
                    return self.answer(302, {}, Location=query_of(self.path)["redirect_uri"] + "?"
                                       + urllib.parse.urlencode(mock.authorize(self.path)))
                if self.path == "/userinfo":
                    return self.answer(*((200, mock.userinfo) if self.headers["Authorization"] == "Bearer opaque" else (401, {})))
                return self.answer(200, mock.key_set() if self.path == "/keys" else mock.described())

            def do_POST(self):
                form = query_of("?" + self.rfile.read(int(self.headers["Content-Length"])).decode())
                self.answer(*mock.redeem(form, self.headers["Authorization"]))

            def answer(self, status, value, **headers):
                body = json.dumps(value).encode()
                self.send_response(status)
                for each in {"Content-Length": str(len(body)), **headers}.items():
                    self.send_header(*each)
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.handle_error = lambda *_: None
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.trusted, key)
        self.server.socket = context.wrap_socket(self.server.socket, server_side=True, do_handshake_on_connect=False)
        self.issuer = "https://localhost:%d" % self.server.server_port
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def described(self):
        return {"issuer": self.issuer, "authorization_endpoint": self.issuer + "/authorize",
                "token_endpoint": self.issuer + "/token",
                "jwks_uri": self.issuer + "/keys", "userinfo_endpoint": self.issuer + "/userinfo", **self.discovery}

    def jwk(self, name):
        numbers = self.keys[name].public_key().public_numbers()
        if hasattr(numbers, "n"):
            return {"kid": name, "kty": "RSA", "n": number(numbers.n), "e": number(numbers.e)}
        return {"kid": name, "kty": "EC", "crv": "P-256", "x": number(numbers.x, 32), "y": number(numbers.y, 32)}

    def key_set(self):
        return {"keys": [self.jwk(name) for name in ("short", "ec", "rsa")]}

    def authorize(self, url):
        """What the browser brings back."""
        code = secrets.token_urlsafe() + "+/= &"
        self.codes[code] = query_of(url)
        return {"code": code, "state": self.codes[code]["state"], "iss": self.issuer}

    def redeem(self, form, authorization):
        asked = self.codes.get(form["code"])
        client = [urllib.parse.unquote_plus(each) for each in base64.b64decode(authorization.split()[1]).decode().split(":")]
        if not asked or client != [CLIENT, SECRET] or form["redirect_uri"] != asked["redirect_uri"] \
                or b64(hashlib.sha256(form["code_verifier"].encode()).digest()) != asked["code_challenge"]:
            return 400, {"error": "invalid_grant"}
        now = int(time.time())
        claims = {"iss": self.issuer, "aud": CLIENT, "sub": "1001", "nonce": asked["nonce"], "iat": now, "exp": now + 300,
                  "auth_time": now, "preferred_username": "anna", "groups": ["desk"], **self.claims}
        head = {"alg": "ES256" if self.signer in ("ec", "stranger") else "RS256", "kid": self.signer, **self.head}
        text = ".".join(b64(json.dumps({key: value for key, value in part.items() if value is not None}).encode())
                        for part in (head, claims))
        return 200, {"token_type": "Bearer", "access_token": "opaque", "id_token": text + "." + b64(self.sign(text.encode()))}

    def sign(self, text):
        if self.signer == "nobody":
            return b""
        if self.signer == "public":  # the public key, misused as a shared secret
            return hmac.digest(public_pem(self.keys["rsa"]), text, "sha256")
        if self.signer in ("rsa", "short"):
            return self.keys[self.signer].sign(text, padding.PKCS1v15(), hashes.SHA256())
        halves = utils.decode_dss_signature(self.keys[self.signer].sign(text, ec.ECDSA(hashes.SHA256())))
        return b"".join(each.to_bytes(32, "big") for each in halves)


class Glewlwyd:
    """Debian's glewlwyd on a database of its own, set up through its administration API."""

    secret = "a-client-secret"

    def __init__(self, place, console):
        program = shutil.which("glewlwyd")
        if not program:
            skip("glewlwyd is not here: `make check-all` gets it")
        unpacked = os.path.join(os.path.dirname(program), "..", "glewlwyd")
        root = unpacked if os.path.isdir(unpacked) else "/"
        self.port, (self.trusted, key), self.cookie = free_port(), certificate(place, "glewlwyd"), ""
        self.issuer = "https://localhost:%d/api/oidc" % self.port
        with open(os.path.join(root, "usr/share/dbconfig-common/data/glewlwyd/install/sqlite3")) as schema:
            with sqlite3.connect(place.path("glewlwyd.db")) as database:
                database.executescript("PRAGMA synchronous = OFF; BEGIN;" + schema.read().replace(
                    '"data-format":{"picture"', '"data-format":{"groups":{"multiple":true,"read":true,"write":true},'
                    '"login":{"multiple":false,"read":true,"write":true},"picture"') + "COMMIT;")
        modules = {"user_module_path": "user", "client_module_path": "client", "user_auth_scheme_module_path": "scheme",
                   "plugin_module_path": "plugin"}
        os.mkdir(place.path("middleware"))
        settings = {"port": self.port, "bind_address": "127.0.0.1", "external_url": "https://localhost:%d" % self.port,
                    "api_prefix": "api", "login_url": "login.html", "log_mode": "console", "log_level": "INFO", "cookie_secure": 1,
                    "use_secure_connection": True, "secure_connection_key_file": key, "secure_connection_pem_file": self.trusted,
                    "admin_scope": "g_admin", "profile_scope": "g_profile", "hash_algorithm": "SHA512",
                    "user_middleware_module_path": place.path("middleware"),
                    **{name: os.path.join(root, "usr/lib/glewlwyd", folder) for name, folder in modules.items()}}
        text = "".join("%s=%s\n" % (name, json.dumps(value)) for name, value in settings.items())
        text += 'database = { type = "sqlite3"; path = "%s" };\n' % place.path("glewlwyd.db")
        with open(place.path("glewlwyd.log"), "w") as log:
            self.process = subprocess.Popen([program, "-c", place.path("glewlwyd.conf", text.encode())], stdout=log, stderr=log)
        try:
            must(self.answers, 20, "glewlwyd listens", lambda: open(place.path("glewlwyd.log")).read())
            self.set_up(console)
        except BaseException:
            self.close()
            raise

    def close(self):
        self.process.kill()
        self.process.wait()

    def answers(self):
        try:
            return self("GET", "/config")
        except OSError:
            return False

    def __call__(self, method, path, value=None):
        connection = http.client.HTTPSConnection("localhost", self.port, timeout=30 * PATIENCE,
                                                 context=ssl.create_default_context(cafile=self.trusted))
        connection.request(method, path, value and json.dumps(value), {"Content-Type": "application/json", "Cookie": self.cookie})
        response = connection.getresponse()
        self.cookie = response.getheader("Set-Cookie", self.cookie).partition(";")[0]
        response.text = response.read()
        connection.close()
        return response

    def post(self, path, value, method="POST"):
        response = self(method, "/api/" + path, value)
        check_equal(response.status, 200, "glewlwyd takes %s" % path, response.text)

    def set_up(self, console):
        key = rsa.generate_private_key(65537, 2048)
        claims = [{"name": name, "user-property": source, "type": "string", "mandatory": True}
                  for name, source in (("groups", "groups"), ("preferred_username", "login"))]
        self.post("auth", {"username": "admin", "password": "password"})  # the account of a fresh database
        self.post("mod/plugin", {"module": "oidc", "name": "oidc", "display_name": "oidc", "parameters": {
            "iss": self.issuer, "jwt-type": "rsa", "jwt-key-size": "256", "key": private_pem(key).decode(),
            "cert": public_pem(key).decode(), "jwks-show": True, "auth-type-code-enabled": True, "subject-type": "public",
            "access-token-duration": 600, "refresh-token-duration": 600, "code-duration": 600, "pkce-allowed": True,
            "pkce-required": True, "oauth-as-iss-id": True, "allowed-scope": ["openid", "console"], "claims": claims}})
        self.post("scope", {"name": "console", "display_name": "console", "password_required": True, "scheme": {}})
        self.post("client", {"client_id": CLIENT, "name": CLIENT, "confidential": True, "password": self.secret, "enabled": True,
                             "redirect_uri": [console], "authorization_type": ["code"], "scope": [],
                             "token_endpoint_auth_method": ["client_secret_basic"]})
        for name, groups in (("anna", ["canteen", "chiefs"]), ("bert", ["canteen"])):
            self.post("user", {"username": name, "login": name, "password": name + " knows it", "enabled": True, "groups": groups,
                               "scope": ["openid", "console", "g_profile"]})

    def authorize(self, url, name):
        """Does what the provider's login page does for this person, and returns what the browser brings back."""
        self.cookie = ""
        self.post("auth", {"username": name, "password": name + " knows it"})
        self.post("auth/grant/" + CLIENT, {"scope": "openid console"}, "PUT")
        parts = urllib.parse.urlsplit(url)
        return query_of(self("GET", "%s?%s&g_continue" % (parts.path, parts.query)).getheader("Location"))
