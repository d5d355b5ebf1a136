#!/usr/bin/python3
"""`comity webhook` posts a hook's lines to a server on the loopback, signed as Standard Webhooks specifies."""
import base64
import hmac
import http.server
import json
import os
import ssl
import subprocess
import sys
import threading
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import COMITY, OK, REFUSED, USAGE, check, check_equal, indicator, main, must, story  # noqa: E402
from web import web_mesh  # noqa: E402

KEYS = [bytes(range(32)), b"\xfe" * 64]


class Receiver(http.server.ThreadingHTTPServer):
    """Keeps each post, and answers with the next of `statuses`; after those, with 204."""

    def __init__(self, statuses=(), folder=None):
        super().__init__(("127.0.0.1", 0), Taker)
        self.statuses, self.posts, self.most_bytes = list(statuses), [], 1 << 30
        self.url = "%s://127.0.0.1:%d/in?key=hidden" % ("https" if folder else "http", self.server_port)
        if folder:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(os.path.join(folder, "web.crt"), os.path.join(folder, "web.key"))
            self.socket = context.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def changes(self):
        return [each for _, body in self.posts for each in json.loads(body)["data"]["changes"]]


class Taker(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if len(body) > self.server.most_bytes:
            self.send_response(413)
        else:
            self.server.posts.append((self.headers, body))
            self.send_response(self.server.statuses.pop(0) if self.server.statuses else 204)
        self.send_header("Location", self.server.url)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


def signature(key, headers, body):
    signed = ("%s.%s." % (headers["webhook-id"], headers["webhook-timestamp"])).encode() + body
    return "v1," + base64.b64encode(hmac.digest(key, signed, "sha256")).decode()


def secret_file(place, name, *keys, mode=0o600):
    path = place.path(name, b"".join(b"whsec_" + base64.b64encode(key) + b"\n" for key in keys))
    os.chmod(path, mode)
    return path


def post(url, *options, lines=b'{"reset":true}\n'):
    done = subprocess.run([COMITY, "webhook", url, *options], input=lines, capture_output=True, timeout=60)
    return done.returncode, done.stderr.decode()


@story
def hooked(place):
    """The hook retries with the same id and a new signature. What is sent anew gets a new id, and a recall follows."""
    author, node = place.mesh("cert.example", "soc.example", start=False)
    secret = secret_file(place, "secret", KEYS[0])
    with Receiver([503]) as receiver:
        with open(os.path.join(node.dir, "hooks.yaml"), "w") as file:
            json.dump({"version": 1, "hooks": {"soar": {
                "command": [os.path.abspath(COMITY), "webhook", receiver.url, "--secret", secret], "max-label": "TLP:GREEN",
                "network": "yes", "reads": [secret], "wait": "0 seconds"}}}, file)
        place.start(author, node)
        one = indicator("dropper.example")
        author.publish_good([one], "TLP:GREEN", [node])
        must(lambda: len(receiver.posts) >= 2, 30, "the refused post comes again", node.log_tail)
        (first, body), (second, again) = receiver.posts[:2]
        check_equal((second["webhook-id"], again), (first["webhook-id"], body), "with the same id and body")
        check(int(first["webhook-timestamp"]) < int(second["webhook-timestamp"]) <= time.time(), "and the time of this attempt")
        for headers in (first, second):
            check_equal(headers["webhook-signature"], signature(KEYS[0], headers, body), "each attempt is signed")
        message = json.loads(body)
        data = message["data"]
        check_equal((first["Content-Type"], message["type"], data["hook"], data["changes"][0]["object"]["id"]),
                    ("application/json", "comity.changes", "soar", one["id"]), "the message has the hook's line")
        check("answered with status 503" in node.log() and "hidden" not in node.log(), "the log says why, without the URL's key")

        must(lambda: node("hook", "list", "--json").value["hooks"][0]["objects"] == 1, 20, "the hook has moved on")
        check_equal(node("subscription", "rewind", "hook.soar", "--to", "start").code, OK, "the operator rewinds it")
        node("hook", "run", "soar")
        must(lambda: len(receiver.posts) >= 3, 30, "the object comes anew", node.log_tail)
        check(receiver.posts[2][0]["webhook-id"] != first["webhook-id"], "under a new id")
        author("recall", one["id"], "--reason", "a mistake")
        must(lambda: any(each.get("withdrawn") == one["id"] for each in receiver.changes()), 30, "a recall is posted")


@story
def answers(place):
    """Only 2xx is success, two secrets give two signatures, and a certificate is checked."""
    secret = secret_file(place, "secret", *KEYS)
    with Receiver([200, 307, 410]) as receiver:
        check_equal(post(receiver.url, "--secret", secret), (OK, ""), "200 is success")
        headers, body = receiver.posts[0]
        check_equal(headers["webhook-signature"].split(" "), [signature(key, headers, body) for key in KEYS], "both secrets sign")
        for words in ("redirect is not followed", "remove the hook"):
            code, said = post(receiver.url, "--secret", secret)
            check(code == REFUSED and words in said, "a failure: " + words, said)
        check_equal(len(receiver.posts), 3, "each was posted once")
    node, _ = web_mesh(place, "cert.example", "soc.example")
    with Receiver(folder=node.dir) as receiver:
        check_equal((post(receiver.url, "--secret", secret)[0], receiver.posts), (REFUSED, []), "a strange certificate fails")
        check_equal(post(receiver.url, "--secret", secret, "--ca", os.path.join(node.dir, "web.crt")), (OK, ""), "a named one does")


@story
def too_big(place):
    """A post that is too big is split in its order, and only a line that is too big alone is left out."""
    secret = secret_file(place, "secret", KEYS[0])
    changes = [{"object": {"id": "note--%d" % i, "content": "x" * (9000 if i == 4 else 700)}} for i in range(11)]
    lines = "".join(json.dumps(each) + "\n" for each in changes).encode()
    with Receiver() as receiver:
        receiver.most_bytes = 2500
        code, said = post(receiver.url, "--secret", secret, lines=lines)
        check(code == OK and "note--4: set aside" in said, "the hook may move on, and the log names the line", said)
        check_equal(receiver.changes(), changes[:4] + changes[5:], "all others arrive once, in order")
    with Receiver([400] * 2) as receiver:
        code, said = post(receiver.url, "--secret", secret, lines=lines)
        check(code == REFUSED and "set aside" not in said, "a receiver that refuses everything loses nothing", said)


@story
def bad_input(place):
    """Nothing is posted with a weak or open secret, or with lines that are not JSON."""
    good = secret_file(place, "good", KEYS[0])
    with Receiver() as receiver:
        for path, words in ((secret_file(place, "short", b"x" * 23), "24 to 64"),
                            (secret_file(place, "long", b"x" * 65), "24 to 64"),
                            (secret_file(place, "empty"), "24 to 64"), (place.path("absent"), "cannot be read"),
                            (secret_file(place, "open", KEYS[0], mode=0o644), "chmod 600")):
            code, said = post(receiver.url, "--secret", path)
            check(code == REFUSED and words in said, "the secret '%s' is refused" % os.path.basename(path), said)
        code, said = post(receiver.url, "--secret", good, lines=b'{"a":1}\n1],"more":[2\n')
        check(code == REFUSED and "line 2" in said, "a line that is not JSON is named", said)
        check_equal(post(receiver.url)[0], USAGE, "a secret is needed")
        # This spelling reaches the same server, but is not one of the names that count as the loopback.
        code, said = post(receiver.url.replace("127.0.0.1", "[::ffff:127.0.0.1]"), "--secret", good)
        check(code == USAGE and "https://" in said, "other hosts need https", said)
        check_equal(receiver.posts, [], "nothing was posted")


main()
