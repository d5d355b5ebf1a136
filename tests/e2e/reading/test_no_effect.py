#!/usr/bin/python3
"""Nothing done is no success: behind a closed pipe, at a terminal, in the API and in the console."""
import json
import os
import pty
import subprocess
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import one_time_codes  # noqa: E402
import web  # noqa: E402
from browser import Asker  # noqa: E402
from lib import COMITY, LATELY, OK, REFUSED, check, check_equal, main, must, story  # noqa: E402


def unread(node, *words):
    reading, writing = os.pipe()
    os.close(reading)
    with os.fdopen(writing, "wb") as output:
        return subprocess.run([COMITY, *words, "--dir", node.dir], stdout=output, stderr=subprocess.DEVNULL, check=False).returncode


@story
def closed(place):
    """A refusal is not hidden, a publication is not cut short, and a reader ends quietly."""
    node = place.mesh("agency.a")[0]
    terms = ("--tlp", "green", "--to", "self", "--verbose")
    short, long = place.path("short", "no value\n"), place.path("long", "no value\n" * 300 + "last.example\n")
    codes = [unread(node, "publish", path, "--format", "list", *terms) for path in (short, long)]
    check_equal(codes, [REFUSED] * 2, "refusals show")
    inputs = ((b"", ()), (b" \n", ()), (b"", ("--follow",)), (b"# no news today\n", ()), (b'{"type":"bundle","objects":[]}', ()))
    check_equal([node("publish", "-", *terms, *more, input=data).code for data, more in inputs], [REFUSED] * 2 + [OK] * 3,
                "an empty input is no success, but an idle stream is, and so is one that says that there is nothing")
    check(node.finds("last.example"), "what follows them was published")
    check_equal(unread(node, "lint", long, "--format", "list", "--verbose"), REFUSED, "they show in a check too")
    check_equal([unread(node, *words) for words in (["feed"], ["feed", "--follow"], ["export", "list"])], [OK] * 3, "readers end")


def draft(name):
    attribute = {"uuid": str(uuid.uuid4()), "type": "domain", "to_ids": True, "value": name, "timestamp": str(LATELY)}
    return json.dumps({"Event": {"uuid": str(uuid.uuid4()), "info": "A report", "published": False, "timestamp": str(LATELY),
                                 "Attribute": [attribute]}})


def at_terminal(node, answer, *words):
    ours, theirs = pty.openpty()
    os.write(ours, answer)
    code = subprocess.run([COMITY, *words, "--dir", node.dir], stdin=theirs, stdout=subprocess.DEVNULL, stderr=theirs,
                          check=False).returncode
    said = os.read(ours, 65536)
    os.close(ours)
    os.close(theirs)
    return code, said.count(b"[y/N]")


@story
def doors(place):
    """Each door says that a vendor's draft has not gone, and which value goes for a corrected one."""
    node, partner = web.web_mesh(place, "cert.example", "police.example")
    words = ("publish", place.path("event.json", draft("asked.example")), "--tlp", "green", "--to", partner.name)
    check_equal([at_terminal(node, answer, *words) for answer in (b"n\n", b"y\n")], [(REFUSED, 1), (OK, 1)],
                "a person is asked once")
    must(lambda: partner.finds("asked.example"), 20, "and a yes sends it")

    token = web.token(node, "soar", "--may", "query,share", "--tlp-max", "green", "--publish-to", partner.name)
    script = web.Web(node, "soar", token, bearer=True)
    body = json.dumps({"content": draft("posted.example"), "tlp": "TLP:GREEN", "to": [partner.name]}).encode()
    answer = script("/api/v1/publications", method="POST", body=body, Accept="application/json", Content_Type="application/json")
    check(answer.status == 422 and b"drafts" in answer.body, "the API refuses it, and names the member", answer.body)

    anna = Asker(node).enter("anna", "analyst", "--may", "share")
    one_time_codes.enrol(anna)

    def share(text, **more):
        return anna("share", step="send", text=text, tlp="green", to=partner.name, **more)[1]

    check(any("Nothing goes" in each for each in share(draft("shared.example"))["notes"]), "the console says it")
    share("wrong.example")
    node("correct", "wrong.example", "--set", "pattern=[domain-name:value = 'right.example']", "--reason", "a typo")
    (row,) = share("wrong.example")["rows"]
    check_equal((row["value"], row["instead_of"]), ("right.example", "wrong.example"), "it names the value that stands for a row")
    check_equal(share("wrong.example", again=row["id"])["accepted"], 1, "and can send the old one")
    must(lambda: {"right.example", "wrong.example"} <= set(partner("export", "list").text.split()), 20, "the partner blocks both")


main()
