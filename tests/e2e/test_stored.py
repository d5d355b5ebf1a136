#!/usr/bin/python3
"""Directories that the releases left behind open completely: the nodes of one mesh, beside what that version answered about them.
They stand in the shared folder next to the checkout; without it there is nothing to open."""
import glob
import json
import os
import subprocess
import sys
import time

from lib import (COMITY, NOT_FOUND, OK, ROOT, Node, check, check_equal, feed_id, indicator, indicators, main, must, skip, story,
                 wait_until)

ARCHIVE = os.path.join(ROOT, "..", "shared", "releases", "a20d11e.tar.zst")
SECOND_ARCHIVE = os.path.join(os.path.dirname(ARCHIVE), "484b1f0.tar.zst")
COPIES = os.path.join(ROOT, "tests", "e2e", "released", "copies-of-0.3.0.tar.zst")
SPACE = "COMITY_STORED_SPACE"
NAMES = ["alpha", "beta", "gamma"]
ASKED = {"groups": ["group", "list"], "agreements": ["agreement", "list"], "requests": ["request", "list"],
         "trust": ["trust", "list"],
         "subscriptions": ["subscription", "list"], "tokens": ["token", "list"], "ledger": ["ledger", "verify"]}


def differs(old, new, path=""):
    """Where an answer of now lacks something of the old one, or says otherwise; what was added since is no difference."""
    if isinstance(old, dict) and isinstance(new, dict):
        return [each for key in old
                for each in (differs(old[key], new[key], path + "/" + key) if key in new else [path + "/" + key + " is gone"])]
    if isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        return [each for at, pair in enumerate(zip(old, new)) for each in differs(*pair, "%s/%d" % (path, at))]
    return [] if old == new else ["%s: was %.80r, is %.80r" % (path, old, new)]


TLP = {"TLP:CLEAR": "94868c89-83c2-464b-929b-a1a8aa3c8487", "TLP:GREEN": "bab4a63c-aed9-4cf5-a766-dfca5abac2bb",
       "TLP:AMBER": "55d920b0-5e8b-4f79-9ee9-91f868d9b421", "TLP:AMBER+STRICT": "939a9414-2ddd-4d32-a0cd-375ea402b003",
       "TLP:RED": "e828b379-4e03-4974-9ac4-e53a884c97c1"}


def labelled_so(rows):
    """The rows with the label under which each object stands in its text: the released version left weaker ones there."""
    for row in rows:
        refs = row["object"].get("object_marking_refs", [])
        others = [each for each in refs if each.replace("marking-definition--", "") not in TLP.values()]
        row["object"]["object_marking_refs"] = others + ["marking-definition--" + TLP[row["tlp"]]]
    return rows


def soon_after(made_at):
    """The setting of a clock that shows ten minutes after an archive was made. By today's date, keys are renewed and terms end."""
    return {"COMITY_CLOCK_OFFSET_MS": str((int(made_at) + 600 - int(time.time())) * 1000)}


def opened(place):
    """The three nodes, running, each at the address that its certificate names: nobody else has these ports in this network
    namespace."""
    subprocess.run(["tar", "--zstd", "-x", "--warning=no-timestamp", "-f", ARCHIVE, "-C", place.dir], check=True)
    clock = soon_after(os.path.getmtime(place.path("expected/recalled.id")))
    nodes = []
    for name in NAMES:
        node = Node(place, name + ".example", relayed=False, init=False)
        node.dir = os.path.join(place.dir, name)
        node.env.update(clock)
        nodes.append(node)
    place.start(*nodes, link=False)
    return nodes


def expected(place, name, lines=False):
    path = os.path.join(place.dir, "expected", name)
    if not os.path.exists(path):
        return None
    with open(path, encoding="utf-8") as file:
        return [json.loads(line) for line in file] if lines else json.load(file)


@story
def what_the_released_version_stored(place):
    """Every object, group, agreement, request, pin, subscription and token is there, and the three go on with each other."""
    if not os.path.exists(ARCHIVE):
        skip("the shared folder is not beside this checkout")
    if SPACE not in os.environ:
        skip("no network namespace can be made here")
    nodes = opened(place)
    for name, node in zip(NAMES, nodes):
        check_equal(differs(labelled_so(expected(place, name + ".feed.jsonl", lines=True)), node.feed()), [],
                    "%s has every object, as it was" % name)
        for what, words in ASKED.items():
            was = expected(place, "%s.%s.json" % (name, what))
            if was is None:
                continue
            is_now = node(*words, "--json")
            if what == "ledger":
                check(is_now.value["whole"] and is_now.value["rows"] >= was["rows"],
                      "%s's ledger is whole, with all its rows" % name, is_now)
            else:
                # `behind` counts the nodes' messages too, such as the rosters that an upgraded admin sends again.
                said = is_now.value
                for old, new in zip(was["subscriptions"], said["subscriptions"]) if what == "subscriptions" else ():
                    new["behind"] = min(new["behind"], old["behind"])
                # Each node replaces its prekey at once, since those of the first release have no ML-KEM key.
                changes = [each for each in differs(was, said) if "/prekey/" not in each]
                check_equal(changes, [], "%s: comity %s answers as before" % (name, " ".join(words)))
    a, b, c = nodes
    with open(os.path.join(place.dir, "expected", "recalled.id"), encoding="ascii") as file:
        recalled = file.read().strip()
    check_equal(differs(expected(place, "alpha.recall.json"), a("recall", "status", recalled, "--json").value), [],
                "who erased a recalled object is known")
    check(all(node("get", recalled).code == NOT_FOUND for node in nodes), "it is shown by nobody")
    go_on(a, b, c)


def go_on(a, b, c):
    """Links, new objects, and a recall of an object that the released version had published."""
    must(lambda: a.linked(b, c) and b.linked(a, c) and all(node.writes() for node in (a, b, c)), 60, "they find each other",
         a.log_tail, b.log_tail)
    objects, values = indicators("later", 3)
    a.publish_good(objects, "TLP:AMBER", ["beta.example", "gamma.example"])
    must(lambda: b.finds(values[1]) and c.finds(values[1]), 45, "what is published now arrives", a.log_tail, b.log_tail)
    own = next(feed_id(each) for each in a.feed() if each["author"] == a.name)
    check_equal(a("recall", own, "--reason", "a mistake").code, OK, "an old object is recalled")
    must(lambda: all(own not in node.feed_ids() for node in (a, b, c)), 60, "it is gone everywhere", b.log_tail, c.log_tail)
    for asked, other in ((a, b), (b, c), (c, a)):
        must(lambda: asked("verify", "--with", other.name).code == OK, 60, "%s and %s hold the same" % (asked.name, other.name),
             lambda: asked("verify", "--with", other.name))


# Keys whose values are wording, or describe the moment of the question and not what is stored.
PASSING = {"cause", "command", "why", "problem", "unreachable", "linked", "unlinked_reason", "card", "idle", "used", "last_used"}
# The stored part of answers that also hold what the program computes or ships.
STORED = {
    # The upgrade holds back a partner's wide network.
    "held": lambda said: [dict(each, examples=None) for each in said["entries"] if each["reason"] != "wide"],
    "look": lambda said: dict(said, seen=None),
    "matter": lambda said: [{key: each[key] for key in ("kind", "acknowledged", "acknowledged_by", "note", "deadline")}
                            for each in said["matters"]],
    "never-block": lambda said: [[each["action"], each["entries"]] for each in said["lists"] if each["name"] == "our-services"],
    "policy": lambda said: said["min_sources"],
    "source": lambda said: [each["agency"] for each in said["sources"]],
    "trust": lambda said: [[each[key] for key in ("name", "agency_id", "introduced_by", "accepted_by_policy")] for each in said],
}
GROWING = {"ledger", "matter"}
IN_A_BACKUP = {"feed", "group", "agreement", "request", "permission", "alert", "token", "client", "evidence", "held", "never-block",
               "treaty"}


def holds(new, old, growing, passing=PASSING):
    """Does the new answer say all that the old one said, in any order?"""
    if isinstance(old, dict) and isinstance(new, dict):
        return all(key in new and (key in passing or holds(new[key], old[key], growing, () if key == "object" else passing))
                   for key in old)
    if isinstance(old, list) and isinstance(new, list):
        fits = len(new) >= len(old) if growing else len(new) == len(old)
        return fits and all(any(holds(other, each, growing, passing) for other in new[at:] + new[:at]) for at,
                            each in enumerate(old))
    return old == new


def answers_as_before(place, node, name, kinds=None):
    with open(place.path("expected/questions.tsv"), encoding="utf-8") as file:
        questions = [line.rstrip("\n").split("\t")[1:] for line in file if line.startswith(name + "\t")]
    other = []
    for answer, *words in questions:
        kind = answer.split(".")[1]
        part = lambda values: STORED[kind](values[0]) if kind in STORED else values
        was = part(expected(place, answer, lines=True))

        def same():
            said = node(*words, "--json")
            return said.code == OK and holds(part(said.values), was, kind in GROWING)
        if (kinds is None or kind in kinds) and not wait_until(same, 3):
            other.append("comity %s: was %.600s, is %s" % (" ".join(words), was, node(*words, "--json")))
    check(len(questions) > 20 and not other, "%s answers as %s did" % (node.name, name), *other)


def misp_places(node, form):
    """The event and UUID of each attribute. The format misp gives those that the release's feed gave."""
    path = node.place.path("%s-%s" % (node.name, form))
    check_equal(node("export", form, "--out", path, "--quiet").code, OK, "export %s" % form)
    events = []
    for name in glob.glob(path + "/*-*.json") if form == "misp-feed" else [path]:
        with open(name, encoding="utf-8") as file:
            found = json.load(file)
        events += [each["Event"] for each in found.get("response", [found])]
    return {(event["uuid"], each["uuid"]) for event in events for holder in [event] + event.get("Object", [])
            for each in holder["Attribute"] if not each["deleted"]}


@story
def what_the_second_release_stored(place):
    """Five nodes and a backup answer as they did, each alone, so that no partner makes up for a loss. Then they go on together."""
    if not os.path.exists(SECOND_ARCHIVE):
        skip("the shared folder is not beside this checkout")
    if SPACE not in os.environ:
        skip("no network namespace can be made here")
    subprocess.run(["tar", "--zstd", "-x", "--no-same-owner", "--warning=no-timestamp", "-f", SECOND_ARCHIVE, "-C", place.dir],
                   check=True)
    facts = expected(place, "facts.json")
    nodes = {name: Node(place, name, relayed=False, init=False)
             for name in ("alpha", "alpha2", "beta", "gamma", "delta", "restored")}
    clock = soon_after(facts["made_at"])
    for node in nodes.values():
        node.env.update(clock)
    os.mkdir(place.path("credentials"))
    os.rename(place.path("keep/delta.passphrase"), place.path("credentials/passphrase"))
    nodes["delta"].env["CREDENTIALS_DIRECTORY"] = place.path("credentials")
    restored = nodes.pop("restored")
    check_equal(restored("restore", place.path("backup"), "--offline").code, OK, "the backup is restored")
    for node, name, kinds in [(node, name, None) for name, node in nodes.items()] + [(restored, "beta", IN_A_BACKUP)]:
        node.spawn()
        must(lambda: node("status").code == OK, 60, "%s opens" % node.name, node.log_tail)
        answers_as_before(place, node, name, kinds)
        check_equal([node("get", facts[each]).code for each in ("recalled", "court")], [NOT_FOUND] * 2,
                    "what was recalled stays so")
        check_equal(misp_places(node, "misp-feed"), misp_places(node, "misp"), "a subscribed MISP finds each value where it has it")
        check_equal(node("ledger", "show").code, OK, "its ledger can be read")
        node.stop()
        check_equal(node("ledger", "verify").code, OK, "and is whole")
    place.start(*nodes.values(), link=False)
    must(lambda: nodes["delta"].finds("waits-for-delta.example"), 90, "what waited for a reader arrives", nodes["delta"].log_tail)
    objects, values = indicators("later", 1)
    nodes["alpha"].publish_good(objects, "TLP:AMBER", ["group:nightfall"])
    must(lambda: nodes["alpha2"].finds(values[0]) and nodes["beta"].finds(values[0]), 90, "a group of then takes new objects",
         nodes["alpha"].log_tail)
    check_equal(nodes["alpha"]("recall", facts["passed_on"], "--reason", "a mistake").code, OK,
                "an old object that was passed on is recalled")
    must(lambda: all(node("get", facts["passed_on"]).code == NOT_FOUND for node in nodes.values()), 90, "it is gone everywhere")


@story
def later_releases(place):
    """Each later archive comes with a script that asks its nodes, tools and backups. They have the same ports, so each gets a
    network namespace."""
    if SPACE not in os.environ:
        skip("the shared folder is not beside this checkout, or no network namespace can be made here")
    for commit in ("178df0a8", "0db2cf9d", "ebf1ab01", "6cbdee31", "7afbbab8"):
        script = os.path.join(os.path.dirname(ARCHIVE), "check-" + commit)
        done = subprocess.run(["unshare", "-n", "sh", "-c", 'ip link set lo up && exec "$0"', script], cwd=place.dir, text=True,
                              env=dict(os.environ, COMITY=COMITY), stdin=subprocess.DEVNULL, capture_output=True, check=False)
        check_equal(done.returncode, 0, "what %s stored opens whole" % commit, done.stdout[-2000:], done.stderr[-2000:])


@story
def copies_of_the_third_release(place):
    """Release 0.3.0 told its sibling of no copy. It does so after its upgrade, and the sibling recalls the copy in its name.

    In the archive, `old` ran 0.3.0 and the others 0.6.0. It had published single.example to `first`, copied.example to `first` and
    then to `later`, and part-0.example and part-1.example one by one to a group, which `later` then joined with its history."""
    if SPACE not in os.environ:
        skip("no network namespace can be made here")
    subprocess.run(["tar", "--zstd", "-x", "--no-same-owner", "--warning=no-timestamp", "-f", COPIES, "-C", place.dir], check=True)
    with open(place.path("facts.json"), encoding="ascii") as file:
        clock = soon_after(json.load(file)["made_at"])
    nodes = [Node(place, name, relayed=False, init=False) for name in ("old", "sibling", "first", "later")]
    old, sibling, first, later = nodes
    for node in nodes:
        node.env.update(clock)
    place.start(*nodes, link=False)
    copied, single, gone, stays = (indicator(name + ".example")["id"] for name in ("copied", "single", "part-0", "part-1"))
    must(lambda: "Published to" in sibling("why", copied, first.name).text, 60, "the sibling learns the first reader")
    must(lambda: "Published to" in sibling("why", copied, later.name).text, 60, "and the reader of the copy")
    said = sibling("why", single, later.name, "--json")
    check("sent_known_at" in said.text, "for other objects it names the node that knows of all copies", said)
    retired = old("status", "--json").value["node"]
    old.stop()
    check_equal(sibling("node", "revoke", retired, "--key", os.path.join(old.dir, "root.key")).code, OK, "the node is revoked")
    said = sibling("publication", "recall", gone, "--reason", "a mistake")
    check_equal(said.code, OK, "the sibling recalls one publication", said)
    check_equal(sibling("recall", copied, "--reason", "a mistake").code, OK, "and the copied object")
    must(lambda: not {copied, gone} & set(later.feed_ids()), 60, "the copies end", sibling.log_tail)
    check(stays in sibling.feed_ids() and stays in later.feed_ids(), "the other publication stays")
    said = sibling("recall", "status", copied)
    check("may have sent copies" not in said.text, "no copy is in doubt", said)


def main_in_space():
    """This script again, in a network namespace of its own, where one can be made."""
    if SPACE in os.environ or not os.path.exists(ARCHIVE) or subprocess.run(["unshare", "-n", "ip", "link", "set", "lo", "up"],
                                                                            check=False,
                                                                             stdout=subprocess.DEVNULL,
                                                                            stderr=subprocess.DEVNULL).returncode != 0:
        main()
    os.environ[SPACE] = "1"
    os.execvp("unshare", ["unshare", "-n", "sh", "-c", 'ip link set lo up && exec "$@"', "sh", sys.executable, "-B", __file__]
              + sys.argv[1:])


main_in_space()
