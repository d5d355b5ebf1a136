#!/usr/bin/python3
"""Markings that nobody here understands: one question each, answers that are kept for their source, and what the ledger says of
them."""
import json
import os
import pty
import select
import time

from lib import COMITY, OK, REFUSED, USAGE, bundle, check, check_equal, feed_text, indicator, main, must, story
from web import Web, token, web_mesh

HOUSE = "marking-definition--7d1f0c52-3b0e-4a55-9a0e-5f2f5c0a1b11"
AUTHOR = "identity--0e1d4b1c-6a57-4a2f-8d0b-0a5c3d2e1f00"


def yellow(value, **more):
    return dict(indicator(value), created_by_ref=AUTHOR, object_marking_refs=[HOUSE], **more)


def definition():
    return {"type": "marking-definition", "spec_version": "2.1", "id": HOUSE, "created": "2031-01-01T00:00:00.000Z",
            "definition_type": "house", "name": "House: it's yellow"}


def typed(words, answers, seconds=30):
    """Runs a command at a terminal, answers each time that it waits behind a question, and returns its exit code and all that it
    said."""
    pid, terminal = pty.fork()
    if pid == 0:
        os.execv(words[0], words)
    said, waiting, end = b"", list(answers), time.monotonic() + seconds
    while time.monotonic() < end:
        if not select.select([terminal], [], [], 0.2)[0]:
            continue
        try:
            piece = os.read(terminal, 4096)
        except OSError:
            break
        said += piece
        if waiting and said.rstrip(b" ").endswith((b"means:", b"[y/N]")):
            os.write(terminal, waiting.pop(0).encode() + b"\n")
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]), said.decode()


def label_at(node, value):
    return next((each["tlp"] for each in node.feed() if value in json.dumps(feed_text(each))), None)


@story
def one_question_for_a_marking(place):
    a, b = web_mesh(place, "a", "b")
    path = place.path("made.json", bundle([yellow("y%d.example" % i) for i in range(30)] + [definition()]))
    words = ("publish", path, "--tlp", "green", "--to", b.name)

    done = a(*words)
    check_equal(done.code, REFUSED, "without an answer the objects are refused", str(done))
    check(done.text.count("is not understood") == 1 and "30 objects" in done.text, "once for the marking, with their number",
          done.text)
    check("--marking 'House: it'\\''s yellow=LABEL'" in done.text,
          "the refusal names the option that answers, as a shell takes it", done.text)
    told = a(*words, "--json").value
    check_equal([(each["marking"], each["objects"], each["sources"]) for each in told["markings"]],
                [("House: it's yellow", 30, [AUTHOR])], "as JSON")
    check_equal(len([each for each in told["refusals"] if each["rule"] == "marking.unknown"]), 30,
                "where each object is told of as well")
    check_equal(a(*words, "--marking", "House: it's yellow=mauve").code, USAGE, "a meaning that is none is a usage error")
    check_equal(a(*words, "--remember").code, USAGE, "and so is --remember without an answer")

    code, said = typed([COMITY, *words, "--dir", a.dir], ["purple", "TLP:AMBER", "y"])
    check_equal(code, OK, "answered at the terminal, all are published", said)
    check(said.count("It means:") == 2 and "none of these" in said, "one question, put again after an answer that is none", said)
    must(lambda: label_at(b, "y29.example") == "TLP:AMBER", 20, "the answer is their label")
    rows = [row["details"] for row in a("ledger", "show", "--json").values if row.get("kind") == "out"]
    check(any("House: it's yellow = TLP:AMBER" in row.get("answers", []) for row in rows), "the ledger's row names the answer",
          str(rows))

    one, other = yellow("kept.example"), dict(yellow("other.example"), created_by_ref=AUTHOR[:-1] + "1")
    path = place.path("next.json", bundle([one, other, definition()]))
    done = a("publish", path, "--tlp", "green", "--to", b.name)
    check(done.code == REFUSED and "1 object," in done.text, "the answer was kept for its source, and for no other", done.text)
    must(lambda: label_at(b, "kept.example") == "TLP:AMBER", 20, "and holds from then on")

    writer = Web(a, "writer", token(a, "writer", "--read", "--write", "--publish-to", b.name))
    posted = [yellow("posted.example"), dict(yellow("strange.example"), created_by_ref=AUTHOR[:-1] + "2"), definition()]
    answer = writer(writer.collection("amber") + "objects/", method="POST", body=json.dumps({"objects": posted}).encode())
    where = "/taxii2/api/status/%s/" % answer.value["id"]
    status = must(lambda: next((each for each in [writer(where).value] if each["status"] == "complete"), None), 20,
                  "a POST is done")
    check_equal([each["id"] for each in status["failures"]], [posted[1]["id"]],
                "what is posted over TAXII is judged by the same answers", str(status))
    check("markings.yaml" in status["failures"][0]["message"], "a refusal tells the poster who can answer", str(status))
    must(lambda: label_at(b, "posted.example") == "TLP:AMBER", 20, "and published under them")


main()
