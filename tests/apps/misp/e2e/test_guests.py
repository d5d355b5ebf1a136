#!/usr/bin/python3
"""Guests: the requests of a MISP 2.5's connection test, pull and push, and a firewall's lists."""
import json
import os
import shutil
import socket
import sys
import time
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
from lib import COMITY, LATELY, OK, check, check_equal, free_port, indicator, main, must, story  # noqa: E402
from misp.guest import VIEW, Guest  # noqa: E402
from versions import Version  # noqa: E402
from web import Web, configure, enable, start, token  # noqa: E402


def good(node, *words):
    result = node(*words)
    if result.code != OK:
        raise RuntimeError("%s: %s" % (" ".join(words), result))
    return result.text


def hosts(place, *names):
    nodes = place.mesh(*names, start=False)
    for node in nodes:
        enable(node)
        node.guest_port = free_port()
        configure(node, "web.guests", "127.0.0.1:%d" % node.guest_port)
    start(place, *nodes)
    return nodes


def publish(node, objects, label, *to):
    path = os.path.join(os.path.dirname(node.dir), "objects.json")
    with open(path, "w") as file:
        json.dump({"type": "bundle", "id": "bundle--%s" % uuid.uuid4(), "objects": objects}, file)
    return node("publish", path, "--tlp", label, *to)


def sent(node, value, label, to):
    made = indicator(value)
    check_equal(publish(node, [made], label, "--to", to).code, OK, "%s is published" % value)
    return made


def event(name, values, label="green", at=LATELY, **more):
    return {"Event": dict({"uuid": str(uuid.uuid5(uuid.NAMESPACE_URL, name)), "info": name, "date": "2026-01-01", "published": True,
                           "timestamp": str(at), "distribution": "3", "Tag": [{"name": "tlp:" + label}] if label else [],
                           "Orgc": {"name": "agency.b", "uuid": str(uuid.uuid5(uuid.NAMESPACE_URL, "creator"))},
                           "Attribute": [{"uuid": str(uuid.uuid5(uuid.NAMESPACE_DNS, value.lstrip("-"))), "type": "domain",
                                          "category": "Network activity", "to_ids": True, "value": value.lstrip("-"),
                                          "deleted": value[0] == "-", "timestamp": str(at)} for value in values]}, **more)}


def status_says(node, key, words):
    must(lambda: words in node("recall", "status", key).text, 20, words, lambda: node("recall", "status", key))


@story
def pull_and_recall(place):
    """Test, pull, a correction, the recall of a whole event across a crash, and the removal."""
    a, = hosts(place, "agency.a")
    far, idle = Guest(a, "cert.far"), Guest(a, "cert.idle")
    version = far("/servers/getVersion").value
    check(version["version"].startswith("2.5.") and not version["perm_sync"], "a 2.5 that takes no push: %s" % version)
    check_equal(far("/servers/postTest", {"testString": "abc"}).value["body"], {"testString": "abc"}, "the test is echoed")
    check(not far("/users/view/me.json").value["Role"]["perm_sync_internal"], "a pull lowers the distribution")
    typo, other = indicator("typo.example"), indicator("other.example")
    check_equal(publish(a, [typo, other], "green", "--to", "guests").code, OK, "published to all guests")
    check("has not fetched" in good(a, "why", typo["id"], "cert.far"), "why knows that nothing was fetched")
    far.comes_to(["other.example", "typo.example"], "the guest has the publication")
    check_equal([str(each["distribution"]) for each in far.events.values()], ["2"], "GREEN arrives as this community only")
    creator = "%(name)s  %(uuid)s" % next(iter(far.events.values()))["Orgc"]
    check(creator in good(a, "guest", "add", "cert.late"), "the settings name the events' organisation")
    check("which has fetched" in good(a, "why", typo["id"], "cert.far"), "why knows the fetch")
    check("guest fetch" in good(a, "ledger", "show"), "and so does the ledger")
    check_equal((len(far.index(tags=["tlp:green"])), far.index(tags=["!tlp:green"])), (1, []), "pull rules select")
    later = time.strftime("%Y-%m-%dT%H:%M:%S.000Z", time.gmtime())
    right = dict(typo, modified=later, pattern="[domain-name:value = 'right.example']")
    check_equal(publish(a, [right], "green", "--to", "guests").code, OK, "corrected")
    far.comes_to(["other.example", "right.example"], "the correction arrives")
    good(a, "recall", other["id"], "--reason", "a mistake")
    status_says(a, other["id"], "deletion waits")
    status_says(a, other["id"], "never fetched")
    far.comes_to(["right.example"], "a recall deletes")
    status_says(a, other["id"], "fetched the deletion")
    good(a, "recall", typo["id"], "--reason", "a mistake")
    a.kill()
    start(place, a)
    status_says(a, typo["id"], "deletion waits")
    far.comes_to([], "the whole event is emptied")
    status_says(a, typo["id"], "fetched the deletion")
    check_equal(idle.pull(), [], "a guest that comes late gets nothing")
    kept = sent(a, "kept.example", "amber", "cert.far")
    far.comes_to(["kept.example"], "AMBER arrives")
    check("still holds 1 object" in good(a, "guest", "remove", "cert.far"), "the removal counts what stays")
    check(far("/servers/getVersion").status in (401, 403), "the key has ended")
    check_equal(Guest(a, "cert.far").pull(), [], "the name inherits nothing")
    good(a, "recall", kept["id"], "--reason", "a mistake")
    status_says(a, kept["id"], "was removed")


@story
def one_recall_after_another(place):
    """Each recall from one publication waits for its own deletion, and not for the values that stay."""
    a, = hosts(place, "agency.a")
    far, left = Guest(a, "cert.far"), {value: indicator(value) for value in ("a.example", "b.example", "c.example", "d.example")}
    check_equal(publish(a, list(left.values()), "green", "--to", "cert.far").code, OK, "four values are published")
    far.comes_to(left, "the guest has them")
    for value in "c.example", "d.example", "a.example":
        recalled = left.pop(value)["id"]
        good(a, "recall", recalled, "--reason", "a mistake")
        status_says(a, recalled, "deletion waits")
        far.comes_to(left, "it loses " + value)
        status_says(a, recalled, "fetched the deletion")


@story
def kept_through_another_publication(place):
    """A value went to two guests, and the publication for one of them is recalled."""
    a, = hosts(place, "agency.a")
    far, wrong, both = Guest(a, "cert.far"), Guest(a, "cert.wrong"), indicator("both.example")
    first, _ = (publish(a, [both], "green", "--to", name, "--json").value["publication"] for name in ("cert.wrong", "cert.far"))
    for guest in far, wrong:
        guest.comes_to(["both.example"], "each has it")
    good(a, "publication", "recall", first, "--reason", "a mistake")
    wrong.comes_to([], "one loses it")
    far.comes_to(["both.example"], "the other keeps it")

    def states():
        return {(row["agency"], row["state"]) for row in a("recall", "status", both["id"], "--json").value["receipts"]}

    wanted = {("cert.far", "kept: another publication"), ("cert.wrong", "guest: fetched the deletion; cannot confirm")}
    must(lambda: wanted <= states(), 20, "the status says so", states)
    good(a, "recall", both["id"], "--reason", "a mistake")
    far.comes_to([], "then it loses the value too")
    check("kept" not in good(a, "recall", "status", "both.example"), "and keeps nothing", states())


@story
def a_report_alone(place):
    """A report gives an event its title. So the guest has fetched it, and its recall waits for the next pull."""
    a, = hosts(place, "agency.a")
    far, part = Guest(a, "cert.far"), indicator("part.example")
    report = {"type": "report", "spec_version": "2.1", "id": "report--%s" % uuid.uuid4(), "name": "Operation Heron",
              "object_refs": [part["id"]], **{key: part["created"] for key in ("created", "modified", "published")}}
    check_equal(publish(a, [report, part], "green", "--to", "cert.far").code, OK, "it is published")
    far.comes_to(["part.example"], "the guest has the part")
    check("Heron" in json.dumps(far.events), "and the title")
    check("which has fetched" in good(a, "why", report["id"], "cert.far"), "why knows that")
    good(a, "recall", report["id"], "--reason", "the title says too much")
    status_says(a, report["id"], "deletion waits")
    must(lambda: far.pull() == ["part.example"] and "Heron" not in json.dumps(far.events), 20, "the title goes", lambda: far.events)
    status_says(a, report["id"], "fetched the deletion")


@story
def only_what_is_addressed(place):
    """Two guests, a partner and a token: each word reaches only its addressee, by every route."""
    a, b = hosts(place, "agency.a", "agency.b")
    one, two = Guest(a, "cert.one", "--write"), Guest(a, "cert.two", "--tlp-max", "green")
    sent(a, "one.example", "amber", "cert.one")
    sent(a, "two.example", "green", "cert.two,agency.b")
    sent(a, "both.example", "clear", "guests")
    script = Web(a, "script", token(a, "script", "--may", "query,share", "--publish-to", "cert.one"), bearer=True)
    listed = script("/api/v1/partners", Accept="application/json").value["items"]
    check_equal(sorted(each["agency"] for each in listed if each.get("guest")), ["cert.one", "cert.two"], "the API names guests")
    check_equal(publish(a, [indicator("secret-all.example")], "clear", "--to-all").code, OK, "published to all")
    for label, to in (("red", "cert.one"), ("amber", "cert.two")):
        check(publish(a, [indicator("secret-%s.example" % label)], label, "--to", to).code != OK, "%s is refused" % label)
    check_equal(one("/events/add/metadata:1", event("pushed", ["secret-pushed.example"])).status, 200, "one pushes")
    green, amber = sent(b, "shared.example", "green", "agency.a"), sent(b, "secret-amber.example", "amber", "agency.a")
    must(lambda: a.finds("secret-amber.example") and a.finds("shared.example"), 20, "the partner's objects are here")
    one.comes_to(["both.example", "one.example"], "one has its own")
    two.comes_to(["both.example", "two.example"], "and two")
    check_equal((one.listed(), two.listed()), (one.pull(), two.pull()), "the lists have the same")
    check_equal(set(one.events) & set(two.events), set(), "each guest has its own UUIDs, which count no blocks")
    for each in list(one.events) + [event("pushed", [])["Event"]["uuid"]]:
        check_equal((two(VIEW % each).status, two("/events/view/" + each, method="HEAD").status), (404, 404), "no other's event")
    check(a("share", amber["id"], "--to", "cert.one").code != OK, "a partner's AMBER is not shared")
    good(a, "share", green["id"], "--to", "cert.two")
    two.comes_to(["both.example", "shared.example", "two.example"], "a partner's GREEN is")
    good(b, "recall", green["id"], "--reason", "a mistake")
    two.comes_to(["both.example", "two.example"], "and its recall follows")
    one.pull()
    check("secret" not in json.dumps([one.events, two.events, one.index(), two.index()]), "no other word shows")
    good(a, "guest", "change", "cert.one", "--tlp-max", "green")
    one.comes_to(["both.example"], "a lower limit deletes")


@story
def doors(place):
    """The guests' port takes only their keys, and has only their routes. A stalled guest holds nobody up."""
    a, = hosts(place, "agency.a")
    far = Guest(a, "cert.far")
    sent(a, "one.example", "green", "cert.far")
    tool, inside = Guest(a, "tool", key=token(a, "tool")), Guest(a, "cert.far", key=far.key, port=a.web_port)
    for path in ("/servers/getVersion", "/lists/domain.txt", "/events/index"):
        check(tool(path).status in (401, 403) and inside(path).status in (401, 403), "%s: each key has its own port" % path)
    for path in ("/", "/login", "/taxii2/", "/misp/manifest.json", "/api/v1/status", "/attributes/restSearch", "/metrics"):
        check_equal(far(path).status, 404, "%s is not here" % path)
    check_equal(far("/events/add", event("x", ["x.example"])).status, 403, "no push without --write")
    for body in ([], {"timestamp": "soon"}, {"tags": ["t"] * 300}):
        check_equal(far("/events/index", body).status, 400, "bad rules are refused")
    for words in (("cert.far",), ("agency.a",), ("guests",), ("cert.red", "--tlp-max", "red")):
        check(a("guest", "add", *words).code != OK, "%s is no new guest" % words[0])
    stalled = [far.context.wrap_socket(socket.create_connection(("127.0.0.1", far.port)), server_hostname="127.0.0.1")
               for _ in range(3)]
    for each in stalled:
        each.sendall(b"POST /events/index HTTP/1.1\r\nHost: a\r\nAuthorization: %s\r\nContent-Length: 9\r\n\r\n{"
                     % far.key.encode())
    check_equal(Guest(a, "cert.next").pull(), [], "another guest is served meanwhile")
    for each in stalled:
        each.close()
    renewed = Guest(a, "cert.far", key=json.loads(good(a, "guest", "change", "cert.far", "--new-key", "--json"))["key"])
    check(far("/servers/getVersion").status in (401, 403), "the old key has ended")
    renewed.comes_to(["one.example"], "the new one has the same objects")


@story
def push(place):
    """Pushed events stand under the guest's name, change only its own, and end with it."""
    a, b = hosts(place, "agency.a", "agency.b")
    one, two = Guest(a, "cert.one", "--write"), Guest(a, "cert.two", "--write")
    first = event("campaign", ["first.example", "wrong.example"])
    key = first["Event"]["uuid"]
    wanted = lambda guest, at: guest("/events/filterEventIdsForPush", [{"Event": {"uuid": key, "timestamp": str(at)}}]).value
    check_equal(wanted(one, LATELY), [key], "a new event is wanted")
    check("id" in one("/events/add/metadata:1", first).value["Event"], "and taken")
    check("guest:cert.one" in good(a, "search", "first.example"), "under the guest's name, whatever it claims")
    check_equal((wanted(one, LATELY), wanted(one, LATELY + 1), wanted(two, LATELY)), ([], [key], [key]), "each guest's own state")
    two("/events/edit/%s/metadata:1" % key, event("campaign", ["-first.example", "-wrong.example"], at=LATELY + 9))
    check(a.finds("first.example"), "another guest deletes nothing of it")
    one("/events/edit/%s/metadata:1" % key, event("campaign", ["first.example", "-wrong.example"], at=LATELY + 5))
    must(lambda: not a.finds("wrong.example"), 20, "its own deletion counts")
    one("/events/add", event("bare", ["bare.example"], label=None))
    check("AMBER" in good(a, "search", "bare.example"), "an event without a label is AMBER")
    one("/events/add", event("narrow", ["narrow.example"], distribution="1"))
    check("AMBER" in good(a, "search", "narrow.example"), "and so is one for connected communities, which arrives as 1")
    check_equal(one("/events/add", event("signed", ["signed.example"], protected=True)).status, 403, "a protected one is refused")
    check_equal(one("/events/add", {"Event": {"uuid": "x"}}).status, 400, "and one without a UUID")
    sent(a, "ours.example", "green", "cert.one")
    one.comes_to(["ours.example"], "the guest has our event")
    echo, = one.events.values()
    changed = dict(echo, timestamp=str(int(echo["timestamp"]) + 9))
    check_equal(one("/events/add", {"Event": changed}).status, 200, "an echo is taken")
    check("guest:" not in good(a, "search", "ours.example"), "and dropped")
    found = lambda value: json.loads(good(a, "search", value, "--json").splitlines()[0])["object"]["id"]
    check(a("share", found("bare.example"), "--to", "agency.b").code != OK, "a guest's AMBER is not passed on")
    check(not b.finds("first.example"), "nothing goes on by itself")
    good(a, "share", found("first.example"), "--to", "agency.b")
    must(lambda: b.finds("first.example"), 20, "its GREEN is, on request")
    good(a, "guest", "remove", "cert.one")
    must(lambda: not a.finds("bare.example"), 20, "what it pushed ends with it")


@story
def borrowed_uuids(place):
    """A guest that pushes under the UUIDs of others takes the place of none of their objects."""
    a, = hosts(place, "agency.a")
    one, two = Guest(a, "cert.one", "--write"), Guest(a, "cert.two", "--write")
    ours = event("ours", ["ours.example"])
    key, attribute = ours["Event"]["uuid"], ours["Event"]["Attribute"][0]
    good(a, "publish", place.path("ours.json", json.dumps(ours)), "--to", "cert.one")
    one.comes_to(["ours.example"], "one has our event")
    check_equal(one("/events/add", event("ours", ["planted.example"], at=LATELY + 9)).status, 200, "it names another creator")
    check(not a.finds("planted.example"), "which is an echo all the same")
    for to_ids in (True, False):
        other = event("other %s" % to_ids, ["new.example"], at=LATELY + 9)
        other["Event"]["Attribute"].append(dict(attribute, value="swapped.example", to_ids=to_ids, timestamp=str(LATELY + 9)))
        check_equal(sorted(one("/events/add", other).value["Event"]), ["id", "uuid"], "the answer tells of no refusal")
        check(a.finds("new.example") and not a.finds("swapped.example"), "our attribute's UUID is dropped, and the rest taken")
    two("/events/add", event("ours", ["rival.example"], at=LATELY + 9))
    refused = a("share", key, "--to", "cert.one")
    check(refused.code != OK and b"--from guest:cert.two" in refused.err, "our event's UUID does not mean a guest's", str(refused))
    good(a, "share", key, "--from", "guest:cert.two", "--to", "cert.one")
    one.comes_to(["ours.example", "rival.example"], "unless it is named")
    for _ in range(2):
        good(a, "share", other["Event"]["uuid"], "--to", "cert.two")
    check("gets no recall" in good(a, "trust", "suspend", "cert.one"), "a suspension promises no recalls")


@story
def quota_and_move(place):
    """What the quota refuses is asked for again. Only --move takes a guest to another node."""
    a = Version(place, "agency.a")
    configure(a, "allowance.disk", "1 MiB")
    second = Version(place, "second", COMITY, a)
    for node in (a, second):
        node.guest_port = free_port()
        configure(node, "web.guests", "127.0.0.1:%d" % node.guest_port)
        node.web_port = node.guest_port
        start(place, node, link=False)
    must(a.writes, 40, "the node writes")
    far = Guest(a, "cert.far", "--write")
    large, late = event("large", ["v%d.example" % i for i in range(1200)]), event("late", ["late.example"])
    far("/events/add", large)
    check_equal(far("/events/add", late).status, 507, "past the quota, an event is refused")
    check_equal(far("/events/filterEventIdsForPush", [late]).value, [late["Event"]["uuid"]], "and still wanted")
    far("/events/add", event("large", [], at=LATELY + 5))
    must(lambda: far("/events/add", late).status == 200 and a.finds("late.example"), 20, "deletions make room for it")
    check_equal(far("/events/filterEventIdsForPush", [late]).value, [], "then it is wanted no more")
    must(lambda: "cert.far" in good(second, "guest", "list"), 20, "the second node knows the guest")
    refused = second("guest", "change", "cert.far", "--new-key")
    check(refused.code != OK and b"--move" in refused.err, "a new key does not move it", str(refused))
    moved = Guest(second, "cert.far", key=json.loads(good(second, "guest", "change", "cert.far", "--move", "--json"))["key"])
    check_equal(moved("/servers/getVersion").status, 200, "--move does")
    must(lambda: far("/servers/getVersion").status == 403, 20, "and the old key ends")


@story
def restored_node(place):
    """A restored node serves the lost node's guests, also after a second restore. A sibling's removal holds."""
    a = Version(place, "agency.a")
    second = Version(place, "second", COMITY, a)
    a.web_port = a.guest_port = free_port()
    configure(a, "web.guests", "127.0.0.1:%d" % a.guest_port)
    key = shutil.copy(os.path.join(a.dir, "root.key"), place.dir)
    second.start()
    start(place, a, link=False)
    must(a.writes, 40, "the node writes")
    far, removed = Guest(a, "cert.far"), Guest(a, "cert.removed")
    left = {value: sent(a, value, "green", "cert.far")["id"] for value in ("one.example", "two.example", "three.example")}
    far.comes_to(left, "the guest has three values")
    second.caught_up()
    must(lambda: second.finds("three.example") and "cert.removed" in good(second, "guest", "list"), 60, "the sibling knows all")
    for value in "one.example", "two.example":
        good(a, "backup", place.path("before-" + value))
        recalled = left.pop(value)
        good(a, "recall", recalled, "--reason", "a mistake")
        must(lambda: not second.finds(value), 20, "the sibling has the recall")
        lost = a.now()["node"]
        a.kill()
        if value == "one.example":
            good(second, "guest", "remove", "cert.removed")
        shutil.rmtree(a.dir)
        good(a, "restore", place.path("before-" + value), "--key", key)
        start(place, a, link=False)
        must(lambda: a("search", "three.example").code == OK, 90, "the restored node shows objects", a.log_tail)
        check_equal(far("/servers/getVersion").status, 200, "it admits the guest")
        far.comes_to(left, "which loses what was recalled since the backup")
        status_says(a, recalled, "fetched the deletion")
        must(lambda: removed("/servers/getVersion").status == 403, 20, "the removed guest stays out")
        must(lambda: "no more partners" in good(a, "matter"), 60, "it has heard its sibling")
        good(a, "node", "revoke", lost, "--key", key)


main()
