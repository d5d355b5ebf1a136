"""nodes: two agencies' nodes as real processes for measuring: init, cards, trust, run, status; ended by their pids."""
import contextlib
import json
import os
import random
import signal
import socket
import subprocess
import time

import control


def wait_until(condition, seconds, every=0.005):
    """The first true value of condition(), or its last one when the time is up."""
    deadline = time.monotonic() + seconds
    while True:
        value = condition()
        if value or time.monotonic() > deadline:
            return value
        time.sleep(every)


def free_port():
    for _ in range(200):
        port = random.SystemRandom().randrange(20000, 32000)
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
                return port
            except OSError:
                continue
    raise RuntimeError("no free port")


def descendants(pid):
    found = []
    try:
        for task in os.listdir("/proc/%d/task" % pid):
            with open("/proc/%d/task/%s/children" % (pid, task)) as file:
                for child in file.read().split():
                    found += [int(child)] + descendants(int(child))
    except OSError:
        pass
    return found


def memory_bytes(pid):
    with open("/proc/%d/smaps_rollup" % pid) as file:
        return sum(int(line.split()[1]) * 1024 for line in file if line.startswith("Pss:"))


def ended(pid):
    """Has the last of its threads ended, and so given up its locks?"""
    try:
        with open("/proc/%d/stat" % pid) as file:
            return file.read().rsplit(")", 1)[1].split()[0] == "Z" and len(os.listdir("/proc/%d/task" % pid)) == 1
    except OSError:
        return True


class Relay:
    """tests/e2e/link_relay.c in front of a node: it counts what passes, and can make the line thin."""

    def __init__(self, build, port):
        relay = os.path.join(build, "tests", "e2e", "link_relay")
        self.process = subprocess.Popen([relay, "127.0.0.1:%d" % port], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                        bufsize=1)
        self.port = int(self.process.stdout.readline().split()[1])

    def say(self, command):
        self.process.stdin.write(command + "\n")
        self.process.stdin.flush()
        return self.process.stdout.readline().split()

    def bytes(self):
        words = self.say("count")
        return int(words[2]) + int(words[4])

    def close(self):
        self.process.stdin.close()
        self.process.wait()
        self.process.stdout.close()


class Node:
    largest_bytes = 0  # the most memory that a node had when it was stopped

    def __init__(self, comity, folder, name, advertise=None, listen=True):
        self.comity, self.name = comity, name
        self.dir = os.path.join(folder, name)
        self.card = os.path.join(folder, name + ".card")
        self.log = os.path.join(folder, name + ".log")
        self.port = free_port()
        self.process = self.asked = None
        more = ["--advertise", "tcp://127.0.0.1:%d" % advertise(self.port)] if advertise and listen else []
        more += ["--listen", "tcp://127.0.0.1:%d" % self.port] if listen else []
        self.must("init", "--agency", name, "--no-passphrase", *more)
        with open(self.card, "w", encoding="utf-8") as file:
            file.write(self.must("card"))

    def run(self, *words):
        return subprocess.run([self.comity, *words, "--dir", self.dir], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE, text=True, check=False)

    def must(self, *words):
        result = self.run(*words)
        if result.returncode != 0:
            raise RuntimeError("comity %s: exit %d\n%s%s" % (" ".join(words), result.returncode, result.stdout[-2000:],
                                                             result.stderr[-2000:]))
        return result.stdout

    def json(self, *words):
        return json.loads(self.must(*words, "--json"))

    def trust(self, other):
        self.must("trust", "add", other.card, "--as", other.name, "--yes")

    def start(self, prefix=()):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen([*prefix, self.comity, "run", "--dir", self.dir], stdin=subprocess.DEVNULL, stdout=log,
                                            stderr=log)
        if not wait_until(lambda: self.run("status", "--json").returncode == 0 or self.process.poll() is not None, 30, 0.05):
            raise RuntimeError("%s did not start: %s" % (self.name, self.log_tail()))
        if self.process.poll() is not None:
            raise RuntimeError("%s ended: %s" % (self.name, self.log_tail()))

    def log_tail(self):
        with open(self.log, encoding="utf-8", errors="replace") as file:
            return file.read()[-2000:]

    def status(self):
        return json.loads(self.run("status", "--json").stdout)

    def linked(self):
        links = self.status()["links"]
        return links if isinstance(links, int) else sum(bool(link.get("open", True)) for link in links)

    def log_of(self, agency):
        """What this node has of that agency's log: how far it is on disk."""
        self.asked = self.asked or control.Control(self)
        logs = [log for log in self.asked.document(control.ASK_STATUS, [])["logs"] if log["agency"] == agency]
        return logs[0] if logs else {"entries": 0, "head": 0}

    def finds(self, value):
        return self.run("search", value).returncode == 0

    def publish(self, path):
        """Publishes a file to all; returns the CPU time of that command."""
        words = [self.comity, "publish", path, "--to-all", "--tlp", "green", "--quiet", "--dir", self.dir]
        with subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as process:
            output = process.stdout.read()
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode != 0:
            raise RuntimeError("publish: exit %d\n%s" % (process.returncode, output[-2000:]))
        return usage.ru_utime + usage.ru_stime

    def pids(self):
        return [self.process.pid] + descendants(self.process.pid) if self.process else []

    def cpu_s(self):
        """CPU time of this node's processes so far, by role."""
        used = {}
        for pid in self.pids():
            with open("/proc/%d/stat" % pid) as file:
                name, rest = file.read().split("(", 1)[1].rsplit(")", 1)
            fields = rest.split()
            used[name] = used.get(name, 0) + (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
        return used

    def memory_bytes(self):
        """Proportional share of all its processes: what is shared counts once."""
        return sum(map(memory_bytes, self.pids()))

    def disk_bytes(self):
        total = 0
        for folder, _, names in os.walk(self.dir):
            for name in names:
                try:
                    total += os.lstat(os.path.join(folder, name)).st_blocks * 512
                except OSError:
                    pass
        return total

    def stop(self, crash=False):
        if not self.process:
            return
        if self.asked:
            self.asked.close()
            self.asked = None
        pids = self.pids()
        with contextlib.suppress(OSError):  # it has ended
            Node.largest_bytes = max(Node.largest_bytes, self.memory_bytes())
        if crash:
            for pid in pids:
                os.kill(pid, signal.SIGSTOP)  # so that none sees the others end
            for pid in reversed(pids):
                os.kill(pid, signal.SIGKILL)
            wait_until(lambda: all(ended(pid) for pid in pids), 30)
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
            try:
                self.process.wait(10)
            except subprocess.TimeoutExpired:
                for pid in pids:
                    try:
                        os.kill(pid, signal.SIGKILL)
                    except ProcessLookupError:
                        pass
                self.process.wait()
        self.process = None


class Pair:
    """Two nodes that trust each other; linked when both run."""

    def __init__(self, comity, folder, advertise=None):
        os.makedirs(folder)
        self.a, self.b = Node(comity, folder, "alpha", advertise), Node(comity, folder, "beta", advertise)
        self.a.trust(self.b)
        self.b.trust(self.a)

    def start(self):
        self.a.start()
        self.b.start()
        self.link()
        return self

    def link(self, seconds=45):
        if not wait_until(lambda: self.a.linked() and self.b.linked(), seconds, 0.05):
            raise RuntimeError("the nodes do not find each other: %s" % self.b.log_tail())
        # Copies wait for the reader's ML-KEM key, which is among its first four entries. An earlier release writes only three.
        wait_until(lambda: self.a.log_of(self.b.name)["head"] >= 4, 3, 0.05)

    def caught_up(self):
        """Has B on its disk what A has?"""
        own, there = self.a.log_of(self.a.name), self.b.log_of(self.a.name)
        return own["head"] == there["entries"] and not there.get("missing")

    def stop(self):
        self.a.stop()
        self.b.stop()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()
