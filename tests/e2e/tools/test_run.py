#!/usr/bin/python3
"""Real tools, with the lines of their pages in the manual. Everything stays on the loopback."""
import contextlib
import json
import os
import re
import shutil
import signal
import socket
import struct
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import BUILD, OK, PATIENCE, ROOT, _die_with_parent, check_equal, free_port, main, must, skip, story  # noqa: E402
from life import NAMES, Tool, live  # noqa: E402
from web import web_mesh  # noqa: E402

NXDOMAIN = 3


def blocks(page):
    with open(os.path.join(ROOT, "deploy", "manual", "tools", page), encoding="utf-8") as file:
        return re.findall(r"^```\w*\n(.*?)^```", file.read(), re.M | re.S)


class Running(Tool):
    """A shell's lines, and all that they start."""

    def __init__(self, place, lines, node=None):
        self.lines, self.folder, self.log = lines, place.dir, place.path("%s-%x.log" % (type(self).__name__, id(self)))
        self.environment = dict(os.environ, PATH=BUILD + ":" + os.environ["PATH"], COMITY_DIR=node.dir if node else "")
        self.start()

    def start(self):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(["sh", "-c", self.lines], cwd=self.folder, env=self.environment, stdin=subprocess.PIPE,
                                            stdout=log, stderr=log, start_new_session=True, preexec_fn=_die_with_parent)

    def said(self):
        with open(self.log, errors="replace") as file:
            return file.read()

    def close(self):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.communicate()

    def restart(self):
        self.close()
        self.start()


class Knot(Running):
    """It asks no other server: the modules that would are unloaded, and the last rule refuses what the zone does not block."""
    values = NAMES

    def __init__(self, place, zone):
        self.port = free_port()
        rule = next(each for each in blocks("resolvers.md") if "policy.rpz" in each)
        place.path("kresd.conf", "\n".join([
            "log_target('stderr')", "net.listen('127.0.0.1', %d)" % self.port, "cache.open(10 * MB, 'lmdb://%s')" % place.dir,
            "trust_anchors.remove('.')", "net.outgoing_v4('127.0.0.1')", "net.ipv6 = false",
            *("modules.unload('%s')" % name for name in ("priming", "detect_time_skew", "ta_update", "ta_signal_query")),
            re.sub(r"/srv/[\w/.]+", zone, rule), "policy.add(policy.all(policy.REFUSE))"]))
        super().__init__(place, "exec kresd --noninteractive --config kresd.conf .")

    def knows(self, value):
        labels = b"".join(bytes([len(label)]) + label.encode() for label in ["www"] + value.split("."))
        with socket.socket(type=socket.SOCK_DGRAM) as asker:
            asker.settimeout(PATIENCE)
            asker.connect(("127.0.0.1", self.port))
            asker.send(struct.pack(">6H", 1, 0x100, 1, 0, 0, 0) + labels + struct.pack(">BHH", 0, 1, 1))
            try:
                return asker.recv(512)[3] & 15 == NXDOMAIN
            except OSError:
                return False


@story
def knot_resolver(place):
    """Knot Resolver follows the zone of a hook, without a command to reload it."""
    if not shutil.which("kresd"):
        skip("knot-resolver and lua-cqueues are not installed; make leaves them out, because they bring a service")
    node, partner = web_mesh(place, "agency.a", "agency.b")
    zone = os.path.join(place.path("knot"), "rpz.zone")
    os.mkdir(os.path.dirname(zone))
    with open(os.path.join(node.dir, "hooks.yaml"), "w") as file:
        file.write("version: 1\nhooks:\n  knot:\n    file: %s\n    format: rpz\n    max-label: TLP:AMBER\n" % zone)
    check_equal(node("hook", "reload").code, OK, "a hook writes the zone")
    must(lambda: os.path.exists(zone), 20, "which is there before the first value")
    with contextlib.closing(Knot(place, zone)) as knot:
        live(place, node, partner, [knot])


@contextlib.contextmanager
def broker(place):
    """The address of librdkafka's mock of a cluster, which lives in a producer that waits for input."""
    if not shutil.which("kcat"):
        skip("kcat is not installed")
    with contextlib.closing(Running(place, "exec kcat -b 127.0.0.1:1 -P -t unused -X test.mock.num.brokers=1")) as mock:
        yield must(lambda: re.search(r"replaced with (127\.0\.0\.1:\d+)", mock.said()), 20, "the mock listens", mock.said)[1]


class Topic(Running):
    """What a consumer has that reads the topic from its start. The pipe is started again when it ends, as a service would be."""
    values = NAMES

    def __init__(self, place, node, address):
        subscribe, pipe = blocks("kafka.md")[1].replace("BROKER", address).split("\n", 1)
        self.address = address
        super().__init__(place, "%s\nwhile sleep 1; do\n%s\ndone" % (subscribe, pipe), node)

    def knows(self, value):
        read = subprocess.run(["kcat", "-b", self.address, "-C", "-t", "comity", "-e", "-q", "-f", r"%k\t%s\n", "-X",
                               "fetch.wait.max.ms=10"], capture_output=True, text=True, timeout=30 * PATIENCE, check=False)
        held = {}
        for key, message in (line.split("\t", 1) for line in read.stdout.splitlines()):
            held = {} if key == "reset" else dict(held, **{key: message})
        return any(value in json.loads(message)["object"]["pattern"] for message in held.values() if message)


@story
def to_kafka(place):
    """Objects and tombstones reach the topic."""
    with broker(place) as address:
        node, partner = web_mesh(place, "agency.a", "agency.b")
        with contextlib.closing(Topic(place, node, address)) as topic:
            live(place, node, partner, [topic])


@story
def from_kafka(place):
    """Each message of the topic is published, also one that came while the pipe was down."""
    with broker(place) as address:
        node, partner = place.mesh("agency.a", "agency.b")

        def produce(value):
            subprocess.run(["kcat", "-b", address, "-P", "-t", "indicators"], input=value, text=True, check=True)

        produce("first.example")
        pipe = blocks("kafka.md")[0].replace("BROKER", address + " -X session.timeout.ms=6000")
        with contextlib.closing(Running(place, pipe, node)) as running:
            must(lambda: partner("search", "first.example").code == OK, 30, "a message from before the start arrives", running.said)
            running.close()
            produce("second.example")
            running.start()
            must(lambda: partner("search", "second.example").code == OK, 60, "and so does one from between two runs", running.said)
            check_equal(len(partner.feed()), 2, "each once")


main()
