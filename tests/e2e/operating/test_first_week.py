#!/usr/bin/python3
"""What an operator does in the first week: reads the status, protects own values, changes a tool's rights, and stops the node."""
import fcntl
import os
import re
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from fetch.serving import fetch, server  # noqa: E402
from lib import NOT_FOUND, NOT_RUNNING, OK, REFUSED, USAGE, bundle, check, check_equal, indicator, main, must, story  # noqa: E402
from web import Web, token, web_mesh  # noqa: E402


def pulled(web):
    return sorted(web("/lists/domain.txt").body.decode().split())


def line(node, heading, *options):
    return " ".join(re.search(r"^%s +(.*\n(?: .*\n)*)" % heading, node("status", *options).text, re.MULTILINE)[1].split())


@story
def a_firewall(place):
    """Status, the never-block list and a token's rights, as the firewall sees them."""
    cert, police = web_mesh(place, "cert.example", "police.example")
    police.publish_good(bundle([indicator("green.example"), indicator("ours.example")]), "green", ["cert.example"])
    police.publish_good(bundle([indicator("amber.example")]), "amber", ["cert.example"])
    must(lambda: cert.finds("amber.example"), 20, "the partner's values arrive")
    check_equal((line(cert, "partners"), line(cert, "blocked")), ("police.example", "3 values on the block lists"), "the status")
    check(line(cert, "tools").startswith("none") and line(cert, "backup").startswith("none"), "no tool and no backup yet")
    check("own log at" not in cert("status").text and "own log at" in cert("status", "--details").text, "internals need --details")
    check("tools" not in cert("status", "--json").value, "the JSON is as it was")
    check_equal(cert("status", "--details", "--json").value["blocked_values"], 3, "unless the details are asked for")

    firewall = Web(cert, "fw", token(cert, "fw", "--rate", "500", "--until", "30d"))
    check_equal(line(cert, "tools"), "fw (token): no pull since this node started", "a new token")
    check_equal(pulled(firewall), ["amber.example", "green.example", "ours.example"], "the firewall pulls")
    check(re.fullmatch(r"fw \(token\): pulled .* ago", line(cert, "tools")), "and the status says so", line(cert, "tools"))

    added = cert("never-block", "add", "Ours[.]example", "--note", "our portal")
    check_equal((added.code, pulled(firewall)), (OK, ["amber.example", "green.example"]), "a protected value goes at once", added)
    check_equal(line(cert, "blocked"), "2 values on the block lists", "also from the count")
    check_equal(cert("never-block", "add", "green.example", "not a name").code, USAGE, "a bad value is refused")
    check_equal(cert("never-block", "remove", "ours.example", "absent.example").code, NOT_FOUND, "so is one that is not there")
    check_equal(pulled(firewall), ["amber.example", "green.example"], "and neither command has changed anything")
    check_equal(cert("never-block", "remove", "ours.example").code, OK, "the entry is removed")
    must(lambda: len(pulled(firewall)) == 3, 20, "and its value is blocked again")

    vast = cert("never-block", "add", "*.example", "0.0.0.0/0", "*.cert.example", "192.0.2.0/24")
    check_equal(re.findall(rb"warning: (\S+)", vast.err), [b"*.example", b"0.0.0.0/0"], "a vast entry gets a warning")
    removed = cert("never-block", "remove", "*.example", "0.0.0.0/0", "*.cert.example", "192.0.2.0/24")
    check("still protected" not in removed.text, "and its removal does not claim that all within it stays protected", removed)
    must(lambda: len(pulled(firewall)) == 3, 20, "for it does not")
    useless = cert("token", "add", "odd", "--tlp-max", "green", "--collections", "amber", "--read", "--write", "--publish-to", "x")
    check(b"reads nothing" in useless.err and b"is named x" in useless.err, "useless rights get warnings", useless)
    cert("token", "remove", "odd")

    before = cert("token", "list", "--json").value[0]
    etag = firewall("/lists/domain.csv").headers["etag"]
    follower = Web(cert, "fw", firewall.secret).connection
    follower.request("GET", "/feed", headers={"Authorization": firewall.authorization, "Accept": "text/event-stream"})
    stream = follower.getresponse()
    changed = cert("token", "change", "fw", "--tlp-max", "green")
    check_equal((changed.code, pulled(firewall)), (OK, ["green.example", "ours.example"]), "the same token reads less", changed)
    table = firewall("/lists/domain.csv", If_None_Match=etag)
    check(b"green.example" in table.body and b"amber.example" not in table.body, "also where the tool has the earlier list", table)
    check(stream.status == 200 and b"" in (stream.readline() for _ in range(10)), "an open stream ends")
    check(b"amber.example" not in firewall(firewall.collection("all") + "objects/").body, "over TAXII too")
    check_equal(cert("token", "list", "--json").value, [dict(before, max_label="TLP:GREEN")], "its other rights are as they were")
    granted = [row for row in cert("grant", "list").text.splitlines() if re.search(r"token\tfw\t", row)]
    check(granted and all(re.search(r"AMBER.*\tup to TLP:GREEN", row) for row in granted), "grants show today's rights", granted)
    for words in (["--write"], ["--tlp-max", "red"], ["--without", "read"], ["--without", "dir"], []):
        check_equal(cert("token", "change", "fw", *words).code, USAGE, "token change %s" % " ".join(words))
    check_equal(cert("token", "change", "nobody", "--read").code, NOT_FOUND, "an unknown token")
    objects = firewall.collection("all") + "objects/"
    post = lambda: firewall(objects, method="POST", body=bundle([indicator("posted.example")])).status
    cert("token", "change", "fw", "--write", "--publish-to", "police.example")
    check_equal(post(), 202, "it may write")
    cert("token", "change", "fw", "--without", "write,until")
    check_equal((post(), cert("token", "list", "--json").value[0]["expires"]), (403, None), "and then no more")

    refused = cert("recall", "green.example", "--reason", "wrong")
    check(refused.code == NOT_FOUND and b"only the author can recall" in refused.err, "a partner's value is not recalled", refused)


@story
def messages(place):
    """A message begins with its cause, and claims nothing that has not happened."""
    node = place.node("cert.example")
    place.start(node, link=False)
    with server(lambda request: (200, {}, b"<!DOCTYPE html>\n<html><body><form>Sign in</form></body></html>\n")) as address:
        error = fetch(node, "add", "drop", address + "/list.txt")[1]["error"]
    check(re.match(r"[^;]*a web page", error), "a login page is named first", error)
    refused = node("publish", place.path("list.txt", "TLP:RED\nsecret.example\n"), "--tlp", "green", "--to-all")
    check("On disk" not in refused.text and refused.code == REFUSED, "what is refused is not on disk", refused)
    check("blocks:" not in node("recall", "status").text, "no empty keys", node("recall", "status"))


@story
def stopping(place):
    """`comity stop` ends this directory's node, and no other process."""
    node = place.node("cert.example")
    check_equal(node("stop").code, NOT_RUNNING, "a node that never ran")
    place.start(node, link=False)
    stopped = node("stop")
    check_equal((stopped.code, node("status").code, node.process.wait(20)), (OK, NOT_RUNNING, 0), "it stops in order", stopped)
    check_equal(node("stop").code, NOT_RUNNING, "and only once")
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as bystander, open(os.path.join(node.dir, "lock"), "w") as lock:
        print(bystander.pid, file=lock, flush=True)
        check_equal(node("stop").code, NOT_RUNNING, "a number that is left in the file")
        fcntl.flock(lock, fcntl.LOCK_EX)
        check_equal(node("stop").code, REFUSED, "a number that is not the holder's, as from a container")
        check_equal(bystander.poll(), None, "the process of that number lives")


main()
