"""world: stories whose nodes run in one process and in virtual time (tests/world/test_host.c), as they need no process of their
own.

    @story
    @virtual
    def test_joint_operation(place): ...

All that lib offers works as ever: nodes are asked by the program's commands, and `must` lets the nodes' time pass instead of the
story's. There is no relay (`node.cut(other)` and `node.heal(other)` do it), no process id, and no web, live or hook process.
COMITY_REAL=1 runs such stories with real ones.

`@in_turns`, in the place of `@virtual`, tells the story once more. The first agency of its mesh then has a second node, which gets
every second act. WORLD_TURNS=1 or 2 runs any virtual story so, and says which act is the first to go there.
"""
import functools
import itertools
import os
import socket
import struct
import subprocess
import tempfile
import time

import lib

STEP_MS = 100
PATIENCE = 4  # times longer than a story says may pass: it costs next to nothing
MEMORY = "/dev/shm"
ACTS = {"publish", "correct", "recall", "share", "tag", "constituent", "comment", "sighting", "ledger"}
TURN_MS = 5000  # a person needs that long to go to the other node
_now = []  # the world of the story that is told


def virtual(function, first_turn=int(os.environ.get("WORLD_TURNS", 0))):
    @functools.wraps(function)
    def told(place):
        os.rmdir(place.dir)
        place.dir = tempfile.mkdtemp(prefix="ce2e-", dir=MEMORY if os.access(MEMORY, os.W_OK) else None)
        world, real = World(place.dir), lib.wait_until
        place.node = lambda name, **more: Node(place, world, name, **more)
        if first_turn:
            place.mesh = functools.partial(_mesh_in_turns, place, first_turn)
        _now.append(world)
        lib.wait_until = world.wait_until
        try:
            function(place)
            world.close()
        finally:
            lib.wait_until = real
            _now.pop()
            world.process.kill()
            for node in place.nodes:
                node.process = None
    return function if os.environ.get("COMITY_REAL") == "1" else told


def in_turns(function):
    @functools.wraps(function)
    def again(place):
        virtual(function, 2)(place)
    again.__name__ += "_in_turns"
    lib.story(again)
    return virtual(function)


def _mesh_in_turns(place, first_turn, *names):
    nodes = lib.Place.mesh(place, *names)
    sibling = place.node(names[0] + ".second", init=False)
    result = sibling("node", "add", "--from", nodes[0].dir, "--listen", "tcp://127.0.0.1:%d" % sibling.port, "--no-passphrase")
    assert result.code == lib.OK, result
    sibling.start().caught_up().world.run(60000)
    nodes[0].turns = itertools.cycle([sibling, nodes[0]] if first_turn == 1 else [nodes[0], sibling])
    return nodes


def now():
    """The nodes' wall clock, in seconds."""
    return _now[-1].now() if _now else time.time()


class World:
    def __init__(self, folder):
        self.path, self.ms, self.started = os.path.join(folder, "world.log"), 0.0, time.time()
        self.socket, theirs = socket.socketpair()
        with open(self.path, "wb") as log:
            self.process = subprocess.Popen([os.path.join(lib.BUILD, "tests", "world", "test_host"), str(theirs.fileno())],
                                            stdin=subprocess.DEVNULL, stdout=log, stderr=log, pass_fds=[theirs.fileno()])
        theirs.close()
        self.answers = self.socket.makefile("rb")

    def ask(self, *words, input=b""):
        """(exit code, standard output, standard error)"""
        text = b"".join(os.fsencode(str(word)) + b"\0" for word in words)
        try:
            self.socket.sendall(struct.pack(">I", len(text)) + text + struct.pack(">I", len(input)) + input)
            code, size = struct.unpack(">II", self.answers.read(8))
            out = self.answers.read(size)
            return code, out, self.answers.read(struct.unpack(">I", self.answers.read(4))[0])
        except (OSError, struct.error):
            with open(self.path, encoding="utf-8", errors="replace") as log:
                raise RuntimeError("the world ended at '%s':\n%s" % (" ".join(map(str, words)), log.read()[-4000:])) from None

    def run(self, ms):
        self.ask("run", ms)
        self.ms += ms

    def now(self):
        return self.started + self.ms / 1000

    def wait_until(self, condition, seconds, every=0.0):
        """As lib.wait_until, in the nodes' time."""
        del every
        end, step = self.ms + PATIENCE * 1000 * seconds, STEP_MS
        while True:
            value = condition()
            if value or self.ms >= end:
                return value
            self.run(step)
            step = min(2 * step, 2000)

    def close(self):
        """Ends it, and complains when it found something wrong: the sanitizers speak at the end."""
        self.answers.close()
        self.socket.close()
        if self.process.wait(60 * lib.PATIENCE) != 0:
            with open(self.path, encoding="utf-8", errors="replace") as log:
                raise RuntimeError("the world ended badly:\n" + log.read()[-4000:])


class Node(lib.Node):
    """A node as lib has it, but in the world."""

    def __init__(self, place, world, name, relayed=True, init=True):
        del relayed  # lines are cut in the world itself
        self.world, self.turns = world, None
        super().__init__(place, name, relayed=False, init=init)

    def __call__(self, *words, input=None, seconds=0, env=None, program=None):
        del seconds, program
        if env:
            raise RuntimeError("in a world commands have no environment of their own")
        node = next(self.turns) if self.turns and words[0] in ACTS else self
        words = [str(word) for word in words] + ["--dir", node.dir]
        if node is not self:
            self.world.run(TURN_MS)
        result = lib.Result(words, *self.world.ask("comity", *words, input=input or b""))
        if node is not self:
            self.world.run(TURN_MS)
        return result

    def spawn(self):
        if self.env or self.program != lib.COMITY:
            raise RuntimeError("%s is a program of its own: its story needs real processes" % self.name)
        self.world.ask("start", self.dir, self.log_path)
        self.process = self
        return self

    def start(self, seconds=30):
        self.spawn()
        if not lib.wait_until(self.ready, seconds):
            raise RuntimeError("%s did not start:\n%s" % (self.name, self.log_tail()))
        return self

    def poll(self):
        """As the node's process: it runs."""

    def ready(self):
        return self.status()["publishing"]

    def stop(self, seconds=10):
        self._end("stop")
        return 0.0 * seconds

    def kill(self):
        self._end("crash")

    def _end(self, how):
        if self.process is not None:
            self.process = None
            self.world.ask(how, self.dir)

    def now(self):
        return self.status()

    def links(self):
        result = self("peers", "--json")
        return lib.link_names(result.value) if result.code == lib.OK else set()

    def cut(self, other):
        self.world.ask("cut", self.dir, other.dir)

    def heal(self, other):
        self.world.ask("heal", self.dir, other.dir)
