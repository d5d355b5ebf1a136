#!/usr/bin/python3
"""A one-way link with real processes: the hooks at both ends."""
import json
import os
import pathlib
import random
import shlex
import shutil
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Browser  # noqa: E402
from lib import COMITY, OK, check, check_equal, indicator, indicators, main, must, skip, story  # noqa: E402

OPEN = "version: 1\nexits:\n  oneway: open\n"


def write(node, name, text):
    pathlib.Path(node.dir, name).write_text(text, encoding="utf-8")


def good(result):
    check_equal(result.code, OK, "comity %s succeeds" % " ".join(result.words[:2]), result)
    return result


def folder(place, name):
    os.mkdir(place.path(name))
    return place.path(name)


def linked(place, outer, inner, settings=""):
    """Sets the link up; returns the outer folder."""
    outgoing = folder(place, "outgoing")
    write(outer, "policy.yaml", OPEN)
    write(outer, "hooks.yaml", "version: 1\nhooks:\n  diode: {parcels-to: %s, max-label: TLP:AMBER, interval: 1 second%s}\n"
          % (outgoing, settings))
    good(outer("parcel", "key", "diode", "--out", place.path("diode.link")))
    good(outer("reload"))
    good(inner("parcel", "trust", place.path("diode.link")))
    return outgoing


def parcels(path):
    return sorted(name for name in os.listdir(path) if not name.startswith("."))


def start_enclosed(place, node, incoming):
    """Starts the node in namespaces of its own: it has no network, not even a loopback, and cannot write into the folder."""
    enclose = ["unshare", "--net", "--mount"] + ([] if os.geteuid() == 0 else ["--map-current-user", "--keep-caps"])
    script = 'mount --bind -o ro "$0" "$0" && exec "$@"'
    if subprocess.run(enclose + ["sh", "-c", script, incoming, "true"], stderr=subprocess.DEVNULL, check=False).returncode != 0:
        skip("this user may make no network and mount namespace")
    command = shlex.join(enclose + ["sh", "-c", script, incoming, COMITY])
    node.program = place.path("enclosed", ('#!/bin/sh\nexec %s "$@"\n' % command).encode())
    os.chmod(node.program, 0o700)
    node.spawn()
    node.program = COMITY
    must(node.ready, 30, "the inner node starts", node.log_tail)
    check(os.readlink("/proc/%d/ns/net" % node.process.pid) != os.readlink("/proc/self/ns/net"), "in a network of its own")
    mounts = pathlib.Path("/proc/%d/mounts" % node.process.pid).read_text(encoding="utf-8").splitlines()
    options = [line.split()[3] for line in mounts if line.split()[1] == incoming]
    check(options and options[-1].startswith("ro"), "with a read-only folder", mounts)


class Diode:
    """Moves files inward, and loses every tenth."""

    def __init__(self, outgoing, incoming):
        self.outgoing, self.incoming, self.count, self.lost = outgoing, incoming, 0, 0

    def carry(self):
        for name in parcels(self.outgoing):
            self.count += 1
            if self.count % 10 == 2:
                self.lost += 1
                os.unlink(os.path.join(self.outgoing, name))
            else:  # names mean nothing inside
                shutil.move(os.path.join(self.outgoing, name), os.path.join(self.incoming, "%08x" % random.getrandbits(32)))
        return self.count


def objects(node):
    return sorted(json.dumps([each["author"], each["tlp"], each["arrived"], each["object"]]) for each in node.feed())


@story
def closed_network(place):
    """A partner's indicator reaches the inner firewall's list, its recall removes it, and a full round closes the gaps."""
    partner, outer = place.mesh("partner", "outer")
    inner = place.node("inner", relayed=False, init=False)
    good(inner("init", "--agency", "inner", "--no-passphrase"))
    incoming, firewall = folder(place, "incoming"), pathlib.Path(folder(place, "firewall"), "domains.txt")
    write(inner, "hooks.yaml", "version: 1\nhooks:\n  diode: {parcels-from: %s, interval: 1 second}\n"
          "  firewall: {file: %s, format: list, max-label: TLP:AMBER}\n" % (incoming, firewall))
    start_enclosed(place, inner, incoming)
    diode = Diode(linked(place, outer, inner, ", heartbeat: 1 second"), incoming)

    def state():
        diode.carry()
        return inner("parcel", "status", "--json").value["oneway_in"][0]

    def blocks(value):
        diode.carry()
        return firewall.exists() and value in firewall.read_text(encoding="utf-8").split()

    must(lambda: parcels(diode.outgoing), 20, "the outer node writes parcels", outer.log_tail)
    made, values = indicators("lost", 40)
    partner.publish_good(made, "green", [outer])
    must(lambda: outer("parcel", "status", "--json").value["oneway_out"][0]["objects"] == 40, 20, "they leave")
    must(lambda: any(pathlib.Path(diode.outgoing, name).stat().st_size > 1500 for name in parcels(diode.outgoing)), 20, "in a file")
    for name in parcels(diode.outgoing):
        data = pathlib.Path(diode.outgoing, name).read_bytes()
        check(values[0].encode() not in data and b"partner" not in data, "a parcel is encrypted")
        if len(data) > 1500:  # chance might spare it
            os.unlink(os.path.join(diode.outgoing, name))
    must(lambda: state()["lacking"] == 40 and diode.lost > 0, 20, "the inner node knows what it lacks", state)
    check("misses the parcels" in inner("status").text, "status names the gap", inner("status"))

    def sent_until(value, act):
        """The diode loses only every tenth file, so the next one is safe once it has lost one."""
        must(lambda: diode.carry() % 10 in (2, 3, 4), 30, "a file was lost just now")
        act()
        must(lambda: blocks(value), 30, "%s reaches the inner firewall" % value, state, inner.log_tail)

    evil = indicator("evil.example")
    sent_until("evil.example", lambda: partner.publish_good([evil], "amber", [outer]))
    found = inner("search", "evil.example", "--json").value
    check_equal((found["author"], found["tlp"], found["link"]), ("partner", "TLP:AMBER", "diode"), "with author, label and link")
    good(partner("recall", evil["id"], "--reason", "a false positive"))
    must(lambda: not blocks("evil.example"), 30, "its recall removes it", state)
    check("removal unconfirmed" in outer("parcel", "status", evil["id"]).text, "the outer node cannot know that")
    for _ in range(2):  # the first round's file may be the tenth
        good(outer("hook", "run", "diode"))
        diode.carry()
    must(lambda: state()["lacking"] == 0 and blocks(values[0]), 30, "a full round brings the rest", state)
    check_equal(objects(inner), objects(outer), "both sets are equal")
    status = inner("status")
    check("one-way" not in inner("matter", "list").text and "no partner" not in status.text, "and all is well", status)
    check_equal(inner.contains(b"evil.example"), None, "no file has the recalled value")


@story
def guard_and_folder(place):
    """A guard reads clear parcels as JSON lines. The hook deletes its old files, and no others."""
    outer, inner = place.node("outer", relayed=False).start(), place.node("inner", relayed=False).start()
    good(outer("publish", "-", "--tlp", "green", "--to", "self", input=b"evil.example\n"))
    outgoing = linked(place, outer, inner, ", encrypt: no")
    must(lambda: parcels(outgoing), 20, "a parcel is written", outer.log_tail)
    first = pathlib.Path(outgoing, parcels(outgoing)[0])
    lines = [json.loads(line) for line in first.read_bytes().splitlines()]
    check_equal([lines[1]["label"], lines[1]["values"], lines[2]["type"], list(lines[-1])],
                ["TLP:GREEN", ["domain", "evil.example"], "indicator", ["signature"]], "every line is JSON", lines)
    check_equal(good(inner("parcel", "read", outgoing, "--json")).value["stored"], 1, "the inner node takes it")
    others = [pathlib.Path(outgoing, name) for name in ("diode-notes.parcel", "diode2-1-1.parcel")]
    for path in others + [first]:
        path.touch()
        os.utime(path, (1, 1))
    must(lambda: not first.exists(), 20, "an old parcel is deleted")
    check(all(path.exists() for path in others), "other files stay")


@story
def console(place):
    """The operator sees the gap, and an object says which link brought it."""
    outer, inner = place.node("outer", relayed=False).start(), place.node("inner", relayed=False)
    web.enable(inner)
    web.configure(inner, "web.second_factor", "optional")
    web.start(place, inner, link=False)
    good(outer("publish", "-", "--tlp", "green", "--to", "self", input=b"lost.example\n"))
    outgoing = linked(place, outer, inner)
    must(lambda: parcels(outgoing), 20, "a parcel is written", outer.log_tail)
    os.unlink(os.path.join(outgoing, parcels(outgoing)[0]))
    good(outer("publish", "-", "--tlp", "green", "--to", "self", input=b"evil.example\n"))
    must(lambda: parcels(outgoing), 20, "and another", outer.log_tail)
    good(inner("parcel", "read", outgoing))
    page = Browser()
    try:
        page.enter(inner, "otto", "operator", "--tlp-max", "amber+strict")
        page.sees("one-way link diode")
        page.open(inner, "#partners")
        page.sees("One-way links that lead in", "incomplete")
        page.judge("one-way-link")
        check_equal(page.wrong(), [], "the operator's pages are in order")
        page.driver.delete_all_cookies()
        page.enter(inner, "anna", "analyst")
        page.wrong()  # the earlier page may have asked once more, without its cookie
        page.open(inner, "#search?value=evil.example")
        page.sees("the one-way link diode; the author is the outer node's word")
        page.judge("one-way-object")
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


main()
