"""control: asks a running node at its control socket, as the program does (node/control/frame.h, node/control/protocol.h). For
stories that wait: an answer costs no start of the program. What a story checks about a command, it has the command say."""
import os
import socket
import struct

import msgpack

STATUS, PEERS = 86, 87
PUBLISH = 80
DONE, ERROR, DOCUMENT = 100, 101, 105
HEADER = struct.Struct(">IHHQ")


def document(folder, question, seconds=20):
    """The node's answer; None when it does not run, goes away, or refuses."""
    with socket.socket(socket.AF_UNIX) as node:
        node.settimeout(seconds)
        try:
            node.connect(os.path.join(folder, "control.sock"))
            node.sendall(HEADER.pack(1, question, 0, 1) + b"\x90")
            with node.makefile("rb") as answers:
                found = None
                while True:
                    size, kind, _, _ = HEADER.unpack(answers.read(HEADER.size))
                    body = answers.read(size)
                    if kind == DONE:
                        return found
                    if kind != DOCUMENT:
                        return None
                    found = msgpack.unpackb(body)
        except (OSError, struct.error):
            return None


class Connection:
    """One that stays open, as that of a command which publishes."""

    def __init__(self, folder, seconds=20):
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.settimeout(seconds)
        self.socket.connect(os.path.join(folder, "control.sock"))
        self.answers = self.socket.makefile("rb")

    def ask(self, question, body):
        text = msgpack.packb(body)
        self.socket.sendall(HEADER.pack(len(text), question, 0, 1) + text)

    def end(self):
        """How the answer ends: (DONE or ERROR, its body)."""
        while True:
            size, kind, _, _ = HEADER.unpack(self.answers.read(HEADER.size))
            body = self.answers.read(size)
            if kind in (DONE, ERROR):
                return kind, msgpack.unpackb(body)

    def close(self):
        self.answers.close()
        self.socket.close()
