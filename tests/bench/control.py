"""control: a client of a running node's control socket, for measuring without the time that a command takes to start."""
import os
import socket
import struct

import msgpack

ASK_SUBSCRIPTION, ASK_TAKE, ASK_STATUS, DONE, ERROR = 115, 116, 86, 100, 101


class Control:
    """A client of the engine's control socket."""

    def __init__(self, node):
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.connect(os.path.join(node.dir, "control.sock"))
        self.file = self.socket.makefile("rb")

    def send(self, kind, value):
        self.send_packed(kind, msgpack.packb(value))

    def send_packed(self, kind, body):
        self.socket.sendall(struct.pack(">IHHQ", len(body), kind, 0, 1) + body)

    def answer(self):
        """The type and body of the next frame."""
        size, kind, _, _ = struct.unpack(">IHHQ", self.file.read(16))
        return kind, self.file.read(size)

    def done(self):
        """Reads up to the end of an answer; the sum of the bytes before it, and its last frame."""
        total = 0
        while True:
            kind, body = self.answer()
            if kind == ERROR:
                raise RuntimeError("the engine refuses: %r" % body)
            if kind == DONE:
                return total, body
            total += len(body)

    def close(self):
        self.file.close()
        self.socket.close()

    def document(self, kind, value):
        """What a question is answered with that has one document for an answer."""
        self.send(kind, value)
        kind, body = self.answer()
        if kind == ERROR:
            raise RuntimeError("the engine refuses: %r" % body)
        self.done()
        return msgpack.unpackb(body)
