#!/usr/bin/python3
"""Who asks: the ledger names the login, token, client and hook behind each look and publication, over the real connections of the
processes."""
import os
import subprocess

import live
import web
from lib import COMITY, OK, check, check_equal, indicator, main, must, story


def rows(node, kind):
    return [row["details"] for row in node("ledger", "show", "--json", "--kind", kind).values]


def looked(node, by):
    return [row for row in rows(node, "look") if row.get("by") == by]


@story
def everybody(place):
    """One node with a web process, a live feed and a hook: each user of theirs looks under a name of its own, and sees what that
    one may."""
    node, partner = place.mesh("agency.a", "agency.b", start=False)
    web.enable(node)
    live.enable(node)
    out = place.path("list.txt")
    with open(os.path.join(node.dir, "hooks.yaml"), "w") as file:
        file.write("version: 1\nhooks:\n  wall:\n    file: %s\n    format: list\n    max-label: TLP:GREEN\n    interval: 1 "
                   "seconds\n" % out)
    place.start(node, partner)
    must(lambda: web.listens(node), 20, "the web process listens", node.log_tail)
    green, amber = indicator("green.example"), indicator("amber.example")
    node.publish_good([green], "TLP:GREEN", [partner])
    node.publish_good([amber], "TLP:AMBER", [partner])
    login = "login %d" % os.geteuid()
    check_equal([row["by"] for row in rows(node, "act") if row["act"] == "publish"], [login, login],
                "publications name who published")
    check_equal([row["by"] for row in rows(node, "out") if row["labels"]][-2:], [login, login], "their blocks too")

    client = web.Web(node, "soc", web.token(node, "soc", "--read", "--max-label", "TLP:GREEN"))
    check_equal(client.ids(), [green["id"]], "a token sees what it may")
    check(looked(node, "token soc"), "and looks under its own name", rows(node, "look"))
    check_equal(node("token", "remove", "soc").code, OK, "it is revoked")
    check_equal(client("/taxii2/api/collections/").status, 401, "and sees nothing any more")

    keys = live.Keys(node, "probe").admit(node, "--max-label", "TLP:GREEN")
    session = live.Session(node, keys)
    check_equal(session.objects(1), [green["id"]], "so does a client of the live feed")
    session.close()
    must(lambda: looked(node, "client probe"), 20, "under its own name", lambda: rows(node, "look"))

    must(lambda: os.path.exists(out) and "green.example" in open(out).read(), 30, "so does a hook", lambda: node("hook", "list"))
    check("amber.example" not in open(out).read(), "which sees what it may")
    check(looked(node, "hook wall"), "under its own name", rows(node, "look"))


@story
def behind_sudo(place):
    """Who logged in stays known whoever the program runs as: the kernel keeps it for a session."""
    node, = place.mesh("agency.a", start=False)
    place.start(node)
    words = 'echo 4711 >/proc/self/loginuid && exec "$0" get none --dir "$1"'
    result = subprocess.run(["sh", "-c", words, COMITY, node.dir], capture_output=True, check=False)
    if b"loginuid" in result.stderr or b"nonexistent" in result.stderr:
        return  # this kernel keeps no logins, or this test runs in a session of its own already
    must(lambda: looked(node, "login 4711"), 20, "the ledger tells of the login", result, lambda: rows(node, "look"))
    check_equal({row["uid"] for row in looked(node, "login 4711")}, {os.geteuid()}, "and as whom it ran")


if __name__ == "__main__":
    main()
