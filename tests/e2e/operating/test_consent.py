#!/usr/bin/python3
"""At a terminal, a command that destroys shows what would go, and asks."""
import contextlib
import os
import pty
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import COMITY, OK, REFUSED, check, check_equal, main, must, story  # noqa: E402


def typed(node, words, answer):
    """Runs the command at a terminal, and answers its question. Returns the exit code and all that was shown."""
    pid, terminal = pty.fork()
    if pid == 0:
        os.execv(COMITY, [COMITY, *words, "--dir", node.dir])
    shown = b""
    with contextlib.suppress(OSError):  # the end of a terminal's output is an error
        while piece := os.read(terminal, 4096):
            shown += piece
            if shown.endswith(b"[y/N] "):
                os.write(terminal, answer.encode() + b"\n")
    os.close(terminal)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]), shown.decode()


@story
def nothing_goes_unseen(place):
    node = place.alone("cert.example")
    for line in ("group create heron", "group add heron partner.cert.example", "case open Wren",
                 "case add Wren --value in-case.example",
                 "publish --value recalled.example --value erased.example --tlp green --to self",
                 "publish --value in-group.example --tlp green --to group:heron"):
        check_equal(node(*line.split()).code, OK, line)
    acts = ((("recall", "--filter", "value = recalled.example", "--reason", "old"), "recalled.example",
             ("search", "recalled.example")),
            (("ledger", "erase", "erased.example", "--reason", "wish"), "would be erased: 1", ("search", "erased.example")),
            (("case", "erase", "Wren", "--reason", "cleared"), "in-case.example", ("case", "show", "Wren")),
            (("group", "close", "heron"), "in-group.example", ("search", "in-group.example")))
    for words, seen, probe in acts:
        must(lambda probe=probe: node(*probe).code == OK, 20, "it is there")
        code, shown = typed(node, words, "")
        check(code == REFUSED and seen in shown.split("[y/N]")[0], words[0] + " shows what would go, and Enter refuses", shown)
        check_equal(node(*probe).code, OK, "nothing has gone")
        check_equal(typed(node, words, "y")[0], OK, "with a yes it is done")
        must(lambda probe=probe: node(*probe).code != OK, 20, "it is gone")
    code, shown = typed(node, ("ledger", "erase", "other.example", "--reason", "wish", "--yes"), "")
    check(code == OK and "[y/N]" not in shown, "--yes is not asked", shown)


main()
