"""versions: nodes of the last release beside those of today's program."""
import os
import sys

from lib import BUILD, COMITY, OK, Node, check_equal, comity, note, skip

sys.path.append(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
import commits  # noqa: E402


def released():
    """The last release's program. The story is skipped in a checkout without that commit."""
    try:
        return commits.program(commits.RELEASE, BUILD, note, commits.PLAIN)
    except commits.Absent as why:
        return skip(str(why))


class Version(Node):
    """A node whose commands are those of its own program."""

    def __init__(self, place, name, program=COMITY, sibling_of=None):
        super().__init__(place, name, relayed=False, init=False)
        self.program = program
        if not sibling_of:
            self.init()
            return
        address = "tcp://127.0.0.1:%d" % self.port
        added = self("node", "add", "--from", sibling_of.dir, "--listen", address, "--advertise", address, "--no-passphrase")
        check_equal(added.code, OK, "%s becomes a node of %s's agency" % (name, sibling_of.name), str(added))

    def __call__(self, *words, **more):
        more.setdefault("env", self.env)
        return comity(*words, "--dir", self.dir, program=self.program, **more)

    def upgrade(self):
        self.stop()
        self.program = COMITY
        self.start()
