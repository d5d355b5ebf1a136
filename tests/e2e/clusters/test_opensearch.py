#!/usr/bin/python3
"""comity-sink keeps an index of a real OpenSearch equal to what its client may see, in the form that Elastic's rules read."""
import base64
import http.server
import json
import os
import ssl
import sys
import threading

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import sinking  # noqa: E402
from engines import Index, certificate  # noqa: E402
from lib import OK, check, check_equal, indicator, main, must  # noqa: E402
from sinking import DIFFERENT, UNREACHED, Sink, pair, sink_story  # noqa: E402


@sink_story
def changes(place):
    """Updates, recalls, expiry, raised labels and lost permissions arrive; personal data does not."""
    sinking.changes_arrive(place, Index(place))


@sink_story
def verdicts(place):
    """Elastic's rules find only values with the verdict block or detect, also when the verdict changes later."""
    sinking.verdicts_hold(place, Index(place))


@sink_story
def verified(place):
    """`comity-sink verify` finds what somebody changed in the index, and the sink mends it."""
    sinking.differences_show(place, Index(place))


@sink_story
def other_node(place):
    """The sink changes to the agency's other node, and empties nothing."""
    sinking.nodes_change(place, Index(place))


@sink_story
def fields(place):
    """Each kind of value stands in the field that Elastic's rules compare, and stays young enough for them."""
    index = Index(place)
    a, b = pair(place)
    md5, sha256, ja3 = "5c1f" * 8, "7e2a" * 16, "3b9d" * 8
    b.publish_good("\n".join(["45.77.1.9", "2a03:b0c0::17", "45.78.0.0/24", "https://evil.example/a?b=1", "named.example",
                              "phish@mail.example", md5, sha256, "ja3:" + ja3]), "TLP:GREEN", [a])
    odd = indicator("odd.example", description='"}\n{"delete":{}} \u2028 \U0001f600 \x7f' + "x" * 40000,
                    confidence=75, labels=["kit"])
    seen = {"type": "domain-name", "spec_version": "2.1", "id": "domain-name--3c0f6a52-7f0b-4c57-9d1e-3b6a8c2f4d10",
            "value": "seen.example"}
    b.publish_good([odd, seen], "TLP:GREEN", [a])
    sink = Sink([b], index).start()
    sink.settles(11)
    must(lambda: len(index.documents()) == 11, 10, "the index has all objects")
    for field, value in (("ip", "45.77.1.9"), ("ip", "2a03:b0c0:0:0:0:0:0:17"), ("url.full", "https://evil.example/a?b=1"),
                         ("url.original", "https://evil.example/a?b=1"), ("url.domain", "named.example"),
                         ("email.address", "phish@mail.example"), ("file.hash.md5", md5), ("file.hash.sha256", sha256),
                         ("confidence", "High")):
        check_equal(index.matches("threat.indicator." + field, value), 1, "%s has %s" % (field, value))
    check_equal(index.matches("comity.network", "45.78.0.7"), 1, "a network is found by an address in it")
    check_equal(index.matches("comity.value", ja3), 1, "a fingerprint has a field of its own")
    check(not {ja3, "seen.example", "45.78.0.0"} & index.alarms(), "and neither they nor a mere observable pass for other values")
    check_equal(index.objects()["agency.b", odd["id"]]["description"], odd["description"], "an author's text stays text")
    sinking.equal(sink)
    sink.stop()
    key, document = next(iter(index.documents().items()))
    index.put(key, {**document, "@timestamp": sinking.moment(-31 * 86400)})
    check_equal(sink("verify").code, DIFFERENT, "a document that is too old for the rules is a difference")
    sink.start().settles(11)
    check_equal(sink.metric("writes_total"), 1, "and is renewed")
    index.server.ask("DELETE", "/comity-" + index.name)
    b.publish_good("again.example\n", "TLP:GREEN", [a])
    must(lambda: len(index.documents() or {}) == 12, 30, "an index that was deleted is made and filled again", sink.said)
    check_equal(index.matches("comity.network", "45.78.0.7"), 1, "with its mappings")
    sink.stop()
    index.server.ask("PUT", "/theirs/_doc/%s?refresh" % ("ab" * 16), {"their": "document"})
    sink.settings["opensearch"]["index"] = "theirs"
    check_equal(sink("run", "--once").code, UNREACHED, "somebody else's index is refused")
    check_equal(index.server.ask("GET", "/theirs/_count")["count"], 1, "and left alone")


class Front(http.server.BaseHTTPRequestHandler):
    """TLS and a login in front of the server, which has neither. The first writes meet a full queue."""
    logins = ("Basic " + base64.b64encode(b"sink:an invented one").decode(), "ApiKey aW52ZW50ZWQ=")

    def answer(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", "0")))
        if self.headers.get("Authorization") not in self.logins:
            return 401, {}
        if len(body) > self.server.most:
            return 413, {}
        if "/_bulk" in self.path and self.server.busy > 0:
            self.server.busy -= 1
            return 200, {"items": [{"index": {"status": 429, "error": {"type": "rejected_execution_exception"}}}]}
        try:
            return 200, self.server.engine.ask(self.command, self.path, body or None)
        except ConnectionError as error:
            return int(str(error)[:3]), {}

    def do_GET(self):
        status, answer = self.answer()
        text = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_POST = do_PUT = do_DELETE = do_GET

    def log_message(self, *_):
        pass


@sink_story
def secured(place):
    """TLS with a certificate on each side, a password or a key from a file, a dead server, a full queue, and a 413."""
    index = Index(place)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(*certificate(place, "server"))
    context.load_verify_locations(certificate(place, "client")[0])
    context.verify_mode = ssl.CERT_REQUIRED
    front = http.server.HTTPServer(("127.0.0.1", 0), Front)
    front.socket, front.engine, front.busy = context.wrap_socket(front.socket, server_side=True), index.server, 2
    front.most = 20000
    front.handle_error = lambda *_: None
    threading.Thread(target=front.serve_forever, daemon=True).start()
    a, b = pair(place)
    b.publish_good([indicator("secured.example")], "TLP:GREEN", [a])
    for name, text in (("password", "an invented one\n"), ("wrong", "another\n"), ("api.key", "aW52ZW50ZWQ=\n")):
        os.chmod(place.path(name, text), 0o600)
    sink = Sink([b], index)
    servers = ["https://127.0.0.1:%d" % port for port in (sinking.free_port(), front.server_port)]
    tls = dict(sink.settings["opensearch"], servers=servers, ca_file="server.crt", certificate_file="client.crt",
               key_file="client.key")
    good = dict(tls, user="sink", password_file="password")
    for fault, change in (("an unknown authority", {"ca_file": "client.crt"}), ("a wrong password", {"password_file": "wrong"})):
        sink.settings["opensearch"] = dict(good, **change)
        check_equal(sink("run", "--once").code, UNREACHED, fault + " stops it")
    sink.settings["opensearch"] = good
    result = sink("run", "--once")
    check_equal((result.code, front.busy), (OK, 0), "with the right files it runs, and waits for a full queue", result)
    sink.settings["opensearch"] = dict(tls, api_key_file="api.key")
    check_equal(sinking.equal(sink)["objects"], 1, "it has written")
    large = indicator("large.example", description="long " * 5000)
    either = indicator("either", pattern="[ipv4-addr:value = '45.77.2.1' OR ipv4-addr:value = '45.77.2.2']")
    b.publish_good([large, either] + [indicator("small%d.example" % i) for i in range(50)], "TLP:GREEN", [a])
    result = sink("run", "--once")
    check(result.code == OK and large["id"].encode() in result.err, "an object that no request can hold is named", result)
    must(lambda: len(index.documents()) == 53, 10, "the others arrive in smaller requests")
    addresses = lambda: sorted(filter(None, (each["threat"]["indicator"].get("ip") for each in index.documents().values())))
    check_equal(addresses(), [["45.77.2.1"], ["45.77.2.2"]], "each of an indicator's addresses has a document")
    sink.start()
    must(lambda: sink.metric("passes_total") > 0, 20, "the sink follows", sink.said)
    sinking.recall(b, either["id"])
    must(lambda: addresses() == [], 20, "a recall takes both", sink.said)
    front.shutdown()


@sink_story
def endurance(place):
    """Sink, node and server are killed in turn while objects come and change; both sides end equal."""
    sinking.endures(place, Index(place))


main()
