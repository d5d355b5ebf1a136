"""engines: real servers of NATS JetStream and OpenSearch on the loopback, and small clients that read what a sink left there.

Both kinds of store have: settings, the section of a sink's file; documents(), by key; objects(), by author and id; alarms(), the
values that a reader would act on; and crash(), which kills a server and starts it again.
"""
import atexit
import http.client
import contextlib
import json
import os
import pwd
import random
import shutil
import socket
import subprocess
import tempfile
import threading

from lib import PATIENCE, TOOLS, _die_with_parent, free_port, skip, wait_until

_running = []


def spawn(words, log, **more):
    with open(log, "ab") as out:
        process = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=out, stderr=out, preexec_fn=_die_with_parent, **more)
    _running.append(process)
    return process


def end(process):
    process.kill()
    process.wait()
    if process in _running:
        _running.remove(process)


def end_all(spared=None):
    for process in [each for each in _running if each is not spared]:
        end(process)


atexit.register(end_all)


def text_of(path):
    with open(path, errors="replace") as file:
        return file.read()


def certificate(place, name, address="127.0.0.1"):
    """Makes NAME.crt, which signs itself, and NAME.key."""
    paths = place.path(name + ".crt"), place.path(name + ".key")
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2",
                    "-subj", "/CN=" + name, "-addext", "subjectAltName=IP:" + address, "-out", paths[0], "-keyout", paths[1]],
                   check=True, stderr=subprocess.DEVNULL)
    return paths


# --- JetStream ---

class Nats:
    """A connection in the protocol's plain text."""

    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=3 * PATIENCE)
        self.file = self.socket.makefile("rb")
        self.inbox = b"_INBOX.%x" % random.SystemRandom().getrandbits(64)
        self.socket.sendall(b'CONNECT {"verbose":false,"headers":true,"no_responders":true}\r\nSUB %s 1\r\n' % self.inbox)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.file.close()
        self.socket.close()

    def request(self, subject, body):
        return b"PUB %s %s %d\r\n%s\r\n" % (subject.encode(), self.inbox, len(body), body)

    def next(self):
        """Subject and body; a status has no body."""
        while True:
            words = self.file.readline().split()
            if not words:
                raise ConnectionError("the server closed the connection")
            if words[0] == b"PING":
                self.socket.sendall(b"PONG\r\n")
            if words[0] in (b"MSG", b"HMSG"):
                return words[1].decode(), self.file.read(int(words[-1]) + 2)[int(words[-2]) if words[0] == b"HMSG" else 0:-2]

    def ask(self, subject, body=None):
        self.socket.sendall(self.request(subject, json.dumps(body).encode() if body is not None else b""))
        answer = json.loads(self.next()[1] or '{"error": "nobody answers"}')
        if "error" in answer:
            raise ConnectionError(str(answer["error"]))
        return answer


class Meddler:
    """A relay to one server. It passes the body of each message for the client through `change`; None loses the message."""

    def __init__(self, port):
        self.change = lambda body: body
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = "nats://127.0.0.1:%d" % self.listener.getsockname()[1]
        threading.Thread(target=self.serve, args=(port,), daemon=True).start()

    def serve(self, port):
        while True:
            client, server = self.listener.accept()[0], socket.create_connection(("127.0.0.1", port))
            for ends in ((client, server), (server, client)):
                threading.Thread(target=self.relay, args=ends, daemon=True).start()

    def relay(self, source, target):
        with contextlib.suppress(OSError), source.makefile("rb") as lines:
            for line in lines:
                words = line.split()
                if words[:1] == [b"MSG"]:
                    body = self.change(lines.read(int(words[-1]) + 2)[:-2])
                    line = b"" if body is None else b"%s %d\r\n%s\r\n" % (b" ".join(words[:-1]), len(body), body)
                target.sendall(line)
            target.shutdown(socket.SHUT_WR)


class JetStream:
    def __init__(self, place, count=3, more=""):
        self.program = shutil.which("nats-server")
        if not self.program:
            skip("nats-server is not installed")
        self.ports, routes = [free_port() for _ in range(count)], [free_port() for _ in range(count)]
        self.files = [place.path("nats%d" % port) for port in self.ports]
        for port, route, path in zip(self.ports, routes, self.files):
            others = ", ".join('"nats://127.0.0.1:%d"' % each for each in routes)
            cluster = 'cluster {name: test, listen: "127.0.0.1:%d", routes: [%s]}\n' % (route, others) if count > 1 else ""
            place.path(path + ".conf", 'server_name: s%d\nlisten: "127.0.0.1:%d"\njetstream {store_dir: "%s"}\n%s%s\n' % (
                port, port, path, cluster, more))
        self.servers = [self.start(i) for i in range(count)]
        self.settings = {"jetstream": {"servers": ["nats://127.0.0.1:%d" % port for port in self.ports], "stream": "COMITY",
                                       "subject": "comity.green", "copies": count}}
        if not wait_until(lambda: all("Server is ready" in text_of(path + ".log") for path in self.files), 20):
            raise RuntimeError("nats-server did not start:\n" + text_of(self.files[0] + ".log"))

    def start(self, index):
        return spawn([self.program, "-c", self.files[index] + ".conf"], self.files[index] + ".log")

    def crash(self, chance):
        index = chance.randrange(len(self.servers))
        end(self.servers[index])
        self.servers[index] = self.start(index)

    def copies_current(self):
        try:
            others = self.ask("$JS.API.STREAM.INFO.COMITY").get("cluster", {}).get("replicas", [])
        except OSError:
            return False
        return len(others) == len(self.servers) - 1 and all(each["current"] and not each.get("lag") for each in others)

    def ask(self, subject, body=None):
        with Nats(self.ports[0]) as nats:
            return nats.ask(subject, body)

    def messages(self, word):
        """By key. None while the stream has no leader."""
        try:
            with Nats(self.ports[0]) as nats:
                config = {"ack_policy": "none", "filter_subject": "comity.green.%s.*" % word,
                          "mem_storage": True, "num_replicas": 1}
                name = nats.ask("$JS.API.CONSUMER.CREATE.COMITY", {"stream_name": "COMITY", "config": config})["name"]
                found = {}
                while True:
                    nats.socket.sendall(nats.request("$JS.API.CONSUMER.MSG.NEXT.COMITY." + name, b'{"batch":1000,"no_wait":true}'))
                    for _ in range(1000):
                        subject, body = nats.next()
                        if not body:
                            nats.ask("$JS.API.CONSUMER.DELETE.COMITY." + name)
                            return found
                        found[subject.split(".")[-1]] = json.loads(body)
        except OSError:
            return None

    def documents(self):
        """Waits for a leader: on a busy machine the servers may elect a new one at any time."""
        answers = []
        wait_until(lambda: answers.append(self.messages("object")) or answers[-1] is not None, 20)
        return answers[-1]

    def objects(self):
        found = self.documents()
        return found and {(each["author"], each["object"]["id"]): each["object"] for each in found.values()}

    def alarms(self):
        found = self.documents()
        return None if found is None else {value["value"] for each in found.values() for value in each["values"]}

    def put(self, key, document):
        self.ask("comity.green.object." + key, document)

    def remove(self, key):
        self.ask("$JS.API.STREAM.PURGE.COMITY", {"filter": "comity.green.object." + key})

    def holds(self, text):
        """Has a file of the stream's messages this text?"""
        return any(text in text_of(os.path.join(folder, name)) for path in self.files for folder, _, names in os.walk(path)
                   for name in names if "/streams/COMITY/" in folder)


# --- OpenSearch ---

JVM_OPTIONS = ["-Xms1g", "-Xmx1g", "-XX:+UseSerialGC", "-Djava.io.tmpdir=${OPENSEARCH_TMPDIR}",
               "-javaagent:agent/opensearch-agent.jar"]
# The conditions that Elastic's rules "Threat Intel ... Indicator Match" put on an indicator, and the fields that they compare.
RULES = [{"range": {"@timestamp": {"gte": "now-30d/d"}}}, {"prefix": {"event.module": "ti_"}},
         {"match_phrase": {"event.kind": "enrichment"}}, {"match_phrase": {"event.category": "threat"}},
         {"match_phrase": {"event.type": "indicator"}}]
FIELDS = ["threat.indicator." + name for name in ("ip", "url.full", "url.domain", "email.address", "file.hash.md5",
                                                  "file.hash.sha1", "file.hash.sha256")]


class OpenSearch:
    """One server for all stories of a file. For root it runs as nobody, as it demands."""
    shared = None

    @classmethod
    def get(cls, quick=True):
        cls.shared = cls.shared or cls(quick)
        return cls.shared

    def __init__(self, quick):
        self.prefix = os.path.join(TOOLS, "opensearch")
        if not os.path.isdir(os.path.join(self.prefix, "libexec", "opensearch", "plugins")):
            skip("OpenSearch is not installed; tests/tools/opensearch.py gets it")
        self.dir, self.port, self.user = tempfile.mkdtemp(prefix="ce2e-search-"), free_port(), []
        atexit.register(self.close)
        config = os.path.join(self.dir, "config")
        shutil.copytree(os.path.join(self.prefix, "libexec", "opensearch", "config"), config)
        settings = {"discovery.type": "single-node", "network.host": "127.0.0.1", "http.port": self.port,
                    "transport.port": free_port(), "path.data": self.dir + "/data", "path.logs": self.dir + "/logs",
                    "cluster.routing.allocation.disk.threshold_enabled": "false"}
        with open(os.path.join(config, "opensearch.yml"), "w") as file:
            file.writelines("%s: %s\n" % each for each in settings.items())
        with open(os.path.join(config, "jvm.options"), "w") as file:
            file.write("\n".join(JVM_OPTIONS + (["-XX:TieredStopAtLevel=1"] if quick else [])) + "\n")
        self.process = None
        if os.geteuid() == 0:
            self.hand_over()
        self.start()

    def hand_over(self):
        nobody = pwd.getpwnam("nobody")
        self.user = ["setpriv", "--reuid", str(nobody.pw_uid), "--regid", str(nobody.pw_gid), "--clear-groups",
                     "--pdeathsig", "KILL"]
        subprocess.run(["chown", "-R", "nobody:", self.dir], check=True)
        if subprocess.run(self.user + ["test", "-x", self.prefix + "/bin/opensearch"], check=False).returncode != 0:
            self.prefix = shutil.copytree(self.prefix, os.path.join(self.dir, "prefix"), symlinks=True)

    def start(self):
        environment = {"PATH": "/usr/bin:/bin", "OPENSEARCH_JAVA_HOME": self.prefix + "/lib/jvm", "OPENSEARCH_TMPDIR": self.dir,
                       "OPENSEARCH_PATH_CONF": self.dir + "/config"}
        self.process = spawn(self.user + [self.prefix + "/bin/opensearch"], self.dir + "/log", env=environment, cwd=self.dir)
        wait_until(lambda: self.process.poll() is not None or self.ready(), 180)
        if not self.ready():
            raise RuntimeError("OpenSearch did not start:\n" + text_of(self.dir + "/log")[-3000:])

    def ready(self):
        try:
            return self.ask("GET", "/_cluster/health")["status"] != "red"
        except OSError:
            return False

    def close(self):
        if self.process:
            end(self.process)
        shutil.rmtree(self.dir, ignore_errors=True)

    def ask(self, method, path, body=None):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=30 * PATIENCE)
        try:
            data = body if body is None or isinstance(body, bytes) else json.dumps(body)
            connection.request(method, path, data, {"Content-Type": "application/json"})
            answer = connection.getresponse()
            text = answer.read()
        finally:
            connection.close()
        if answer.status >= 300:
            raise ConnectionError("%d: %s" % (answer.status, text[:500]))
        return json.loads(text)


class Index:
    def __init__(self, place, quick=True):
        self.server = OpenSearch.get(quick)
        self.name = "logs-ti_comity." + place.name
        self.settings = {"opensearch": {"servers": ["http://127.0.0.1:%d" % self.server.port], "index": self.name}}

    def crash(self, _chance):
        end(self.server.process)
        self.server.start()

    def copies_current(self):
        """There is only one copy."""
        return True

    def hits(self, query):
        """None while the index is missing."""
        try:
            page = self.server.ask("POST", "/%s/_search?scroll=1m" % self.name, dict(query, size=2000, sort=["_doc"]))
            found = []
            while page["hits"]["hits"]:
                found += page["hits"]["hits"]
                page = self.server.ask("POST", "/_search/scroll", {"scroll": "1m", "scroll_id": page["_scroll_id"]})
            self.server.ask("DELETE", "/_search/scroll", {"scroll_id": page["_scroll_id"]})
            return found
        except OSError:
            return None

    def documents(self):
        found = self.hits({})
        return None if found is None else {each["_id"]: each["_source"] for each in found}

    def objects(self):
        found = self.hits({"_source": ["comity.author", "comity.id", "event.original"]})
        sources = [each["_source"] for each in found or []]
        return found and {(each["comity"]["author"], each["comity"]["id"]): json.loads(each["event"]["original"])
                          for each in sources}

    def alarms(self):
        found = self.hits({"query": {"bool": {"filter": RULES}}, "_source": False, "docvalue_fields": FIELDS})
        lists = [values for each in found or [] for values in each.get("fields", {}).values()]
        return None if found is None else {value for values in lists for value in values}

    def matches(self, field, value):
        query = {"query": {"bool": {"filter": RULES + [{"match": {field: value}}]}}}
        return self.server.ask("POST", "/logs-ti_*%s/_count" % self.name.split(".")[1], query)["count"]

    def put(self, key, document):
        self.server.ask("PUT", "/%s/_doc/%s" % (self.name, key), document)

    def remove(self, key):
        self.server.ask("DELETE", "/%s/_doc/%s" % (self.name, key))
