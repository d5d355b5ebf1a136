#!/usr/bin/python3
"""The scripted partner of tests/conformance against our own node, in both directions."""
import os
import subprocess

from lib import PATIENCE, ROOT, check, check_equal, free_port, indicator, main, must, skip, story, wait_until

PARTNER = os.path.join(ROOT, "tests", "conformance", "partner.py")
NAME = "conformance.example"


def partner(place, node, name, wait, *words):
    """Starts it; its card is there soon after."""
    card = place.path(name + ".card")
    process = subprocess.Popen(["/usr/bin/python3", "-B", PARTNER, "--peer", node.card_path, "--card", card, "--wait",
                                str(wait * PATIENCE),
                                "--patience", str(10 * PATIENCE), *words], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                               text=True)
    must(lambda: process.poll() is not None or os.path.exists(card) and os.path.getsize(card), 20, "the partner has a card")
    return process, card


@story
def both_directions(place):
    """Every step of the script holds; a node that did not pin the partner is told the first step that does not."""
    if subprocess.run(["/usr/bin/python3", "-c", "import cryptography, msgpack, nacl, zmq, zstandard"],
                      stderr=subprocess.DEVNULL).returncode:
        skip("a Python package of tests/conformance/README.md is not installed")
    node = place.node("real.example", relayed=False)
    place.start(node, link=False)
    process, _ = partner(place, node, "stranger", 0)
    said = process.communicate(timeout=60 * PATIENCE)[0]
    check(process.returncode == 1 and "not ok dialled: HELLO: expected " in said and "PROTOCOL.md 6.1" in said,
          "a partner that is not pinned says so", said)

    process, card = partner(place, node, "partner", 30, "--listen", "tcp://127.0.0.1:%d" % free_port(), "--trace")
    added = node("trust", "add", card, "--as", NAME, "--yes")
    check_equal(added.code, 0, "the node pins the partner", added)
    node.publish_good([indicator("theirs.example")], "TLP:GREEN", [NAME])
    said = process.communicate(timeout=120 * PATIENCE)[0]
    check_equal(process.returncode, 0, "all steps hold", said, node.log_tail)
    steps = [line for line in said.splitlines() if line.startswith("ok ")]
    check(len(steps) > 25 and "theirs.example" in said, "in both directions, %d of them" % len(steps), said)
    shown = wait_until(lambda: [each for each in node.feed() if NAME in str(each)], 10)
    check("pushed." + NAME in str(shown) and "direct." + NAME not in str(shown),
          "the node shows the partner's objects, but the recalled one", shown)


main()
