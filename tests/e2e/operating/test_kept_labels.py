#!/usr/bin/python3
"""Release 0.7.0 kept a partner's value, and the parts of a raised event, under too weak a label. The upgrade raises them."""
import json
import os
import sys
import time
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import web  # noqa: E402
from lib import OK, check, check_equal, main, must, settle, story  # noqa: E402
from versions import Version, released  # noqa: E402

NOTICE = "kept objects get the stricter label"


def keep(place, node, values, *more):
    """Imports a TLP:GREEN event with these domains, and returns its id."""
    name, now = str(uuid.uuid4()), str(int(time.time()))
    attributes = [{"uuid": str(uuid.uuid4()), "type": "domain", "value": each, "to_ids": True, "timestamp": now} for each in values]
    event = {"uuid": name, "info": "Waders", "timestamp": now, "published": True, "distribution": "3",
             "Tag": [{"name": "tlp:green"}], "Attribute": attributes}
    done = node("publish", place.path(name + ".json", json.dumps({"Event": event})), "--to", "self", *more)
    check_equal(done.code, OK, "the event with %s is kept" % values[0], str(done))
    return "x-misp-event--" + name


def labels(node):
    rows = node("feed", "--json", "--filter", "type = indicator").values
    return {each["title"]: each["tlp"] for each in rows if each["author"] == "list:own"}


def matter(node):
    return [each for each in node("matter", "--json").value["matters"] if each["id"] == "problem-weak-labels"]


@story
def upgrade(place):
    ours, police, bank = nodes = [Version(place, name + ".example", released()) for name in ("ours", "police", "bank")]
    ours.trust(police, bank)
    for other in (police, bank):
        other.trust(ours)
    web.enable(ours)
    place.start(*nodes, link=False)
    check_equal(ours("token", "add", "firewall", "--tlp-max", "green").code, OK, "a token reads TLP:GREEN")
    sent = police("publish", "-", "--tlp", "red", "--to", ours.name, input=b"heron.example\negret.example\nibis.example\n")
    check_equal(sent.code, OK, "a partner sends three values in confidence")
    must(lambda: ours("search", "ibis.example").code == OK, 30, "they arrive")
    shared = keep(place, ours, ["heron.example", "stork.example"])
    keep(place, ours, ["egret.example"], "--own-source", "our sinkhole")
    keep(place, ours, ["ibis.example"])
    raised = keep(place, ours, ["crane.example"])
    check_equal(ours("correct", raised, "--tlp", "red", "--reason", "sensitive").code, OK, "an event is raised")
    check_equal(ours("share", shared, "--to", bank.name).code, OK, "another is shared")
    must(lambda: bank("search", "heron.example").code == OK, 30, "the release lets the partner's value out")
    check_equal(ours("tag", "plover.example", "watch").code, OK, "an unknown value is tagged")
    check_equal(set(labels(ours).values()), {"TLP:GREEN"}, "and it keeps all five values as TLP:GREEN")

    ours.upgrade()
    red, green = "TLP:RED", "TLP:GREEN"
    right = {"heron.example": red, "ibis.example": red, "crane.example": red, "stork.example": green, "egret.example": green}
    must(lambda: labels(ours) == right, 30, "the upgrade raises what has no source", lambda: labels(ours))
    said = " ".join(ours("status").text.split())
    check("3 " + NOTICE in said and "3 from firewall" in said, "status says which token loses how much", said)
    check_equal(ours("publish", "--value", "ibis.example", "--tlp", "green", "--to", bank.name).code, 3, "keeping frees nothing")
    check_equal(ours("publish", "--value", "plover.example", "--tlp", "green", "--to", bank.name).code, OK, "a tag bars nothing")
    check("watch" in ours("tag", "plover.example").text, "and is still there")
    settle(nodes)
    check_equal(bank("search", "stork.example").code, OK, "the rest of the shared event stays with its reader")

    ours.upgrade()
    must(lambda: matter(ours), 30, "a matter outlasts a restart")
    cause = matter(ours)[0]["cause"]
    check("heron.example" in cause and "stork" not in cause and "ibis" not in cause, "it names only what has left", cause)
    check("as TLP:GREEN to bank.example" in ours.log(), "and the log names its readers")
    check_equal((labels(ours), ours.log().count(NOTICE)), (right, 1), "the pass is not repeated")


@story
def alone(place):
    """No peer answers after the upgrade, so the node cannot write its log. Later the raise arrives at a sibling that has shared."""
    ours, police, bank = [Version(place, name + ".example", released()) for name in ("ours", "police", "bank")]
    ours.trust(police, bank)
    for other in (police, bank):
        other.trust(ours)
    web.enable(ours)
    second = Version(place, "second", released(), sibling_of=ours)
    place.start(ours, second, police, bank, link=False)
    firewall = web.Web(ours, "firewall", web.token(ours, "firewall", "--tlp-max", "green"))
    police("publish", "--value", "heron.example", "--tlp", "red", "--to", ours.name)
    must(lambda: ours("search", "heron.example").code == OK, 30, "a partner's value arrives")
    shared = keep(place, ours, ["heron.example", "stork.example"])
    must(lambda: len(labels(second)) == 2, 30, "the sibling has the event")
    second("share", shared, "--to", bank.name)
    must(lambda: bank("search", "heron.example").code == OK and len(ours("search", "heron.example", "--json").values) == 3, 30,
         "and shares it")
    raised = keep(place, ours, ["crane.example"])
    ours("correct", raised, "--tlp", "amber", "--reason", "sensitive")

    def read():
        must(lambda: web.listens(ours), 30, "the web process listens")
        firewall.connection.close()
        found = firewall("/attributes/restSearch", method="POST", body=b"{}", Accept="application/json",
                         Content_Type="application/json").body + firewall("/lists/domain.txt").body
        return [name for name in ("crane", "stork") if (name + ".example").encode() in found]

    must(lambda: read() == ["crane", "stork"], 30, "the release gives a token a part of a raised event", read)
    for other in (second, police, bank):
        other.stop()
    ours.upgrade()
    must(lambda: read() == ["stork"], 30, "after the upgrade the node withholds it", read)
    ours.upgrade()
    check_equal((read(), labels(ours)["crane.example"]), (["stork"], "TLP:GREEN"), "also after a restart, with no label written")
    check("are withheld from tools" in " ".join(ours("status").text.split()), "status says so")
    check("crane" not in ours("export", "list", "--quiet").text, "no export has it")
    for act, listed in (("add", False), ("remove", True)):
        check_equal(ours("never-block", act, "stork.example").code, OK, "meanwhile, never-block %s works" % act)
        must(lambda: ("stork" in ours("export", "list", "--quiet").text) == listed, 30, "and takes effect")

    second.program = ours.program
    place.start(second, police, bank, link=False)
    right = {"heron.example": "TLP:RED", "crane.example": "TLP:AMBER", "stork.example": "TLP:GREEN"}
    must(lambda: labels(ours) == labels(second) == right, 60, "once a peer answers, both nodes have the labels")
    check("crane" in ours("export", "list", "--quiet").text, "and an export has the value again")
    for node in (ours, second):
        node.upgrade()  # the next import waits until the node has followed all changes
        keep(place, node, ["wren.example"])
    settle([ours, second, police, bank])
    check_equal(bank("search", "heron.example").code, OK, "neither node recalls what has left")
    check(matter(ours), "for a person decides that")


main()
