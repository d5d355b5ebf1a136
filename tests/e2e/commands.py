"""commands: runs a program to its end, many times, and pays once for its dynamic linker and its sanitizers: the program waits at
the door of its main() (tests/e2e/forkserver/forkserver.c) and is copied for every command. What then runs is the program itself.

run() is used as subprocess.run(); what a copy cannot do (another kind of program, variables that the linker reads, very long words)
is started in the usual way.
"""
import array
import os
import selectors
import signal
import socket
import struct
import subprocess
import sys
import threading
import time

sys.path.append(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from tools import makefile  # noqa: E402

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
SOURCE = os.path.join(ROOT, "tests", "e2e", "forkserver", "forkserver.c")
LIBRARY = os.path.join(ROOT, os.environ.get("COMITY_BUILD", "build"), "tests", "e2e", "forkserver.so")
# Read before main() runs, so a copy comes too late for them.
READ_EARLY = ("LD_", "GLIBC_", "MALLOC_", "ASAN_", "LSAN_", "UBSAN_", "GNUTLS_", "NETTLE_")
PIPE_BYTES = 65536
WORDS_BYTES = 50000
SANITISED = os.environ.get("COMITY_BUILD", "").endswith("-san")
_leaks_sought = set()  # forms of commands: to look for leaks costs as much as the command, so once a form
_servers = threading.local()  # one for each thread, as a server does one thing at a time


def _built():
    """Is the library there? It is made by the first story that needs it; without a compiler commands are started in the usual
    way."""
    if os.path.exists(LIBRARY) and os.path.getmtime(LIBRARY) >= os.path.getmtime(SOURCE):
        return True
    fresh = "%s.%d" % (LIBRARY, os.getpid())
    try:
        subprocess.run(makefile.compiler() + ["-O2", "-fPIC", "-shared", SOURCE, "-o", fresh], stdin=subprocess.DEVNULL, check=True)
        os.rename(fresh, LIBRARY)
    except (OSError, subprocess.CalledProcessError):
        return False
    return True


class Server:
    def __init__(self, program, leaks):
        self.owner = os.getpid()
        self.socket, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        options = [os.environ.get("ASAN_OPTIONS", ""), "verify_asan_link_order=0", "detect_leaks=%d" % leaks]
        # What the dynamic linker would look up at a first call, it looks up once here, and not in every copy.
        early = dict(os.environ, LD_BIND_NOW="1", LD_PRELOAD=LIBRARY, COMITY_FORKSERVER=str(theirs.fileno()),
                     ASAN_OPTIONS=":".join(filter(None, options)))
        self.process = subprocess.Popen([program], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, env=early,
                                        pass_fds=[theirs.fileno()])
        theirs.close()

    def ask(self, words, environment, streams):
        """Starts one command; returns its process id."""
        text = [os.getcwd()] + words + ["%s=%s" % each for each in environment.items()]
        message = struct.pack("=i", len(words)) + b"".join(os.fsencode(each) + b"\0" for each in text)
        self.socket.sendmsg([message], [(socket.SOL_SOCKET, socket.SCM_RIGHTS, array.array("i", streams))])
        return self.number()

    def number(self):
        answer = self.socket.recv(4)
        if len(answer) != 4:
            raise RuntimeError("the fork server ended")
        return struct.unpack("=i", answer)[0]

    def close(self):
        self.socket.close()
        self.process.wait()


def _server(words):
    """The one that this thread has for this very file."""
    program, form = words[0], tuple(word for at, word in enumerate(words) if at < 2 or word.startswith("--"))
    leaks = SANITISED and form not in _leaks_sought
    _leaks_sought.add(form)
    known = _servers.__dict__.setdefault("by_program", {})
    state = os.stat(program)
    key = (program, leaks, state.st_ino, state.st_mtime_ns, state.st_size)
    server = known.get(key)
    if server is None or server.owner != os.getpid():
        with open(program, "rb") as file:
            server = Server(program, leaks) if file.read(4) == b"\x7fELF" and _built() else None
        known[key] = server
    return server


def close():
    """Ends the copies' originals of this thread."""
    for server in _servers.__dict__.pop("by_program", {}).values():
        if server:
            server.close()


def _read(streams, timeout, pid, words):
    """All that comes out of these descriptors, until they end."""
    parts = {each: [] for each in streams}
    deadline = time.monotonic() + timeout
    with selectors.DefaultSelector() as waiting:
        for each in streams:
            waiting.register(each, selectors.EVENT_READ)
        while waiting.get_map():
            ready = waiting.select(max(0.0, deadline - time.monotonic()))
            if not ready:
                os.kill(pid, signal.SIGKILL)
                raise subprocess.TimeoutExpired(words, timeout, b"".join(parts[streams[0]]), b"".join(parts[streams[1]]))
            for key, _ in ready:
                part = os.read(key.fd, 1 << 20)
                parts[key.fd].append(part)
                if not part:
                    waiting.unregister(key.fd)
    return [b"".join(parts[each]) for each in streams]


def run(words, input, timeout, env):
    """subprocess.run() with all three streams piped and nothing checked."""
    server = None
    early = any(name.startswith(READ_EARLY) and os.environ.get(name) != env[name] for name in env)
    if len(input) <= PIPE_BYTES and sum(map(len, words)) < WORDS_BYTES and not early:
        server = _server(words)
    if server is None:
        return subprocess.run(words, input=input, stdout=subprocess.PIPE, stderr=subprocess.PIPE, timeout=timeout, env=env,
                              check=False)
    pipes = [os.pipe() for _ in range(3)]
    theirs, ours = [pipes[0][0], pipes[1][1], pipes[2][1]], [pipes[1][0], pipes[2][0]]
    try:
        os.write(pipes[0][1], input)  # it fits
        os.close(pipes[0][1])
        try:
            pid = server.ask(words, env, theirs)
        finally:
            for each in theirs:
                os.close(each)
        try:
            out, err = _read(ours, timeout, pid, words)
        finally:
            status = server.number()
    finally:
        for each in ours:
            os.close(each)
    return subprocess.CompletedProcess(words, os.waitstatus_to_exitcode(status), out, err)
