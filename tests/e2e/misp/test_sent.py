#!/usr/bin/python3
"""What is sent of a MISP event reaches a partner's MISP whole, field by field, and ends when its original says less."""
import base64
import contextlib
import glob
import hashlib
import json
import os
import random
import subprocess
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import COMITY, OK, REFUSED, ROOT, check, check_equal, main, must, settle, short, skip, story  # noqa: E402
from misp.subscriber import folder_reader  # noqa: E402
from web import Web, enable, start, token  # noqa: E402
from world import now, virtual  # noqa: E402

DATA = os.path.join(os.environ.get("COMITY_SHARED", os.path.join(ROOT, "../shared")), "data/misp")
# The partner's node gives its own times, distributions and creator, and no numbers of the sender's server.
FIELDS = ("info", "date", "threat_level_id", "analysis", "type", "category", "value", "comment", "data", "object_relation", "name",
          "first_seen", "last_seen", "disable_correlation", "meta-category", "description", "template_uuid", "template_version",
          "content", "referenced_uuid", "relationship_type")


def named(name):
    return str(uuid.uuid5(uuid.NAMESPACE_URL, name))


HEAD = "x-misp-event--" + named("Curlew")


def attribute(kind, value, content=None, **more):
    data = {"data": base64.b64encode(content).decode()} if content else {}
    return dict({"uuid": named(value), "type": kind, "category": "Other", "value": value, "to_ids": False, "distribution": "5",
                 "timestamp": str(int(now()) - 900)}, **data, **more)


def reference(target, comment=""):
    return {"uuid": named("to " + target), "referenced_uuid": named(target), "relationship_type": "drops", "comment": comment}


def curlew(hosts=0):
    sample = "loader.exe|" + hashlib.md5(b"loader").hexdigest()
    names = ["host-%d.example" % number for number in range(hosts)]
    loader = {"uuid": named("loader"), "name": "file", "meta-category": "file", "description": "A file", "distribution": "5",
              "first_seen": "2026-01-02T03:04:05.000000+00:00", "last_seen": "2026-02-03T04:05:06.000000+00:00",
              "Attribute": [attribute("malware-sample", sample, b"\x00MZ" * 50000, object_relation="malware-sample", to_ids=True)],
              "ObjectReference": [reference(name, "by HTTPS") for name in ["mud.example"] + names] + [reference("notes")]}
    notes = {"uuid": named("notes"), "name": "annotation", "meta-category": "misc", "distribution": "5",
             "Attribute": [attribute("text", "It wakes at low tide.", object_relation="text")]}
    return {"uuid": named("Curlew"), "info": "Curlew", "date": "2026-01-01", "timestamp": str(int(now()) - 600), "published": True,
            "threat_level_id": "2", "analysis": "1", "distribution": "3", "Tag": [{"name": "tlp:green"}, {"name": "tide:low"}],
            "Attribute": [attribute("domain", "mud.example", to_ids=True, Tag=[{"name": "tide:low"}, {"name": "stage:one"}]),
                          attribute("url", "https://mud.example/gate", comment="like mud.example", disable_correlation=True),
                          attribute("link", "https://lab.example/curlew"), attribute("AS", "64511"),
                          attribute("attachment", "hosts.txt", b"It calls mud.example every hour.\n")] +
            [attribute("domain", name) for name in names], "Object": [loader, notes],
            "EventReport": [{"uuid": named("report"), "name": "Analysis", "content": "It calls mud.example.", "distribution": "5"}]}


def run(node, *words):
    result = node(*words)
    assert result.code == OK, result
    return result


def keep(node, event, *words):
    return run(node, "publish", node.place.path("in.json", json.dumps({"Event": event})), "--to", "self", *words)


def later(event, seconds):
    return dict(event, timestamp=str(int(event["timestamp"]) + seconds))


def fields(events):
    """Each event, object, attribute, report and reference by its UUID."""
    found = {}

    def add(thing, within):
        tags = sorted({tag["name"] for tag in thing.get("Tag", []) if not tag["name"].lower().startswith(("tlp:", "pap:"))})
        found[thing["uuid"]] = dict({key: thing[key] for key in FIELDS if thing.get(key)}, within=within, tags=tags)
        for key in ("Attribute", "Object", "EventReport", "ObjectReference"):
            for each in thing.get(key, []) if "referenced_uuid" not in thing else []:  # a reference repeats its target
                if not each.get("deleted"):
                    add(each, thing["uuid"])
    for each in events:
        add(each, None)
    return found


def differences(sent, got):
    return [(key, name, short(sent.get(key, {}).get(name), 60), short(got.get(key, {}).get(name), 60)) for key in {*sent, *got}
            for name in {*sent.get(key, ()), *got.get(key, ())} if sent.get(key, {}).get(name) != got.get(key, {}).get(name)][:6]


def feed(node):
    read = folder_reader(node)
    return fields(read(name + ".json")["Event"] for name in read("manifest.json"))


def exported(node, *words):
    return fields(each["Event"] for each in run(node, "export", "misp", "--quiet", *words).value["response"])


@story
@virtual
def whole(place):
    """The partner's feed and export have the one event, also if it was shared in two steps."""
    a, b, c = nodes = place.mesh("agency.a", "agency.b", "agency.c")
    event = curlew(hosts=70)
    keep(a, event)
    check_equal(set(feed(a)) - set(fields([event])), set(), "the own feed has nothing but the kept event")
    run(a, "share", HEAD, "--to", b.name)
    run(a, "share", HEAD, "--to", b.name, "--texts", "--files")
    run(a, "share", HEAD, "--to", c.name)
    settle(nodes)
    check_equal(differences(fields([event]), feed(b)), [], "the partner's feed has all that was sent, and nothing else")
    check_equal(differences(fields([event]), exported(b)), [], "and so has its export")
    check(named("to mud.example") in feed(c) and named("to notes") not in feed(c), "no reference leads to a text that stayed")
    keep(a, later(dict(event, info="Whimbrel"), 1))
    run(a, "share", HEAD, "--to", b.name)
    settle(nodes)
    check_equal(set(feed(b)) - set(fields([event])), set(), "a later state without files makes no event of the earlier ones")


@story
@virtual
def real(place):
    """Some of ESET's published events: each part that goes has all its fields."""
    if not os.path.isdir(DATA):
        skip("../shared/data is not there")
    a, b = nodes = place.mesh("agency.a", "agency.b")
    events = []
    for path in sorted(glob.glob(DATA + "/eset-events/*/*.json")):
        with open(path, encoding="utf-8") as file, contextlib.suppress(ValueError):  # one file is damaged
            document = json.load(file)
            events += [each["Event"] for each in document.get("response", [document]) if each.get("Event", {}).get("Object")]
    events = [dict(each, published=True, distribution="3") for each in events[:3]]
    for each in events:
        a("publish", place.path("in.json", json.dumps({"Event": each})), "--to", "self", "--tlp", "clear")
        a("share", "x-misp-event--" + each["uuid"], "--to", b.name, "--texts", "--files")
    settle(nodes)
    sent, got = fields(events), feed(b)
    check(len(got) > 0.9 * len(sent), "%d of %d parts go" % (len(got), len(sent)))
    check_equal(differences({key: each for key, each in sent.items() if key in got}, got), [], "none is changed or added")


@story
@virtual
def released(place):
    """A released draft goes with its files and with the parts that name each other. What is still closed, or a partner's, stays."""
    a, police, b = nodes = place.mesh("agency.a", "agency.police", "agency.b")
    event = dict(curlew(), published=False)
    keep(a, event)
    run(a, "correct", HEAD, "--set", "published=true", "--reason", "reviewed")
    result = a("share", HEAD, "--to", b.name, "--texts", "--files")
    settle(nodes)
    check_equal((result.code, differences(fields([event]), feed(b))), (OK, []), "all goes without an own source", result)
    run(police, "publish", "--value", "theirs.example", "--tlp", "amber+strict", "--to", a.name)
    settle(nodes)
    other = dict(event, uuid=named("Other"), Object=[], EventReport=[], Attribute=[
        attribute("domain", "ours.example", distribution="0"), attribute("text", "See ours.example too."),
        attribute("domain", "theirs.example"), attribute("attachment", "more.txt", b"Also theirs.example and so on.\n")])
    keep(a, other)
    run(a, "correct", "x-misp-event--" + named("Other"), "--set", "published=true", "--reason", "reviewed")
    result = a("share", "x-misp-event--" + named("Other"), "--to", b.name, "--texts", "--files")
    settle(nodes)
    held = json.dumps(b.feed())
    check(result.code == REFUSED and "ours.example" not in held and "theirs.example" not in held and "QWxzbyB0" not in held,
          "a closed part's value and a partner's go in no part", result)


@story
@virtual
def changed(place):
    """A report or file that MISP has changed or closed is recalled. A raised event has no weaker tag left."""
    a, b = nodes = place.mesh("agency.a", "agency.b")
    event = curlew()
    report, attachment = event["EventReport"][0], event["Attribute"][-1]
    changes = [(report, {"content": "It calls home."}), (report, {"distribution": "0"}),
               (attachment, {"data": base64.b64encode(b"Nothing to see.\n").decode()})]
    keep(a, event)
    for number, (part, change) in enumerate(changes, 1):
        a("share", HEAD, "--to", b.name, "--texts", "--files")
        settle(nodes)
        before = feed(b)
        part.update(change, timestamp=later(event, number)["timestamp"])
        keep(a, later(event, number))
        settle(nodes)
        check_equal(set(before) - set(feed(b)), {part["uuid"]}, "only the part with another %s ends" % list(change)[0])
    check("hosts.txt" not in json.dumps(b.feed()), "with its file")
    run(a, "correct", HEAD, "--tlp", "amber", "--reason", "an operation has begun")
    check("tlp:green" not in run(a, "get", HEAD, "--from", "list:own").text, "the head has its new label among its labels")
    a("share", HEAD, "--to", b.name)
    settle(nodes)
    check_equal({label for each in b.feed() for label in each["object"].get("labels", []) if label.startswith("tlp:")},
                {"tlp:amber"}, "and so have the copies")


@story
@virtual
def editions(place):
    """An edition without attachments deletes none."""
    a = place.alone("agency.a")
    event = curlew()
    keep(a, event, "--edition", "vendor")
    bare = json.loads(json.dumps(event), object_hook=lambda thing: {key: each for key, each in thing.items() if key != "data"})
    for each in (bare, later(bare, 1)):
        keep(a, each, "--edition", "vendor")
        check_equal(differences(fields([event]), exported(a, "--archive")), [], "the files stay")
    keep(a, dict(later(bare, 2), Attribute=bare["Attribute"][:-1]), "--edition", "vendor")
    check("hosts.txt" not in json.dumps(a.feed()), "until their attribute goes")


@story
def tools(place):
    """MISP's API finds each attribute by its value. A token comments on a kept event, and shares a released one."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    out = os.path.join(place.path("hooked"), "events.json")
    os.mkdir(os.path.dirname(out), 0o755)
    with open(os.path.join(b.dir, "hooks.yaml"), "w", encoding="utf-8") as file:
        file.write("version: 1\nhooks:\n  events:\n    file: %s\n    format: misp\n    max-label: TLP:GREEN\n" % out)
    for node in (a, b):
        enable(node)
    start(place, a, b)
    event = dict(curlew(), published=False)
    keep(a, event)
    run(a, "correct", HEAD, "--set", "published=true", "--reason", "reviewed")
    tool = Web(a, "soc", token(a, "soc", "--may", "query,share", "--publish-to", b.name, "--tlp-max", "amber+strict"))

    def post(path, **body):
        return tool(path, method="POST", body=json.dumps(body), Accept="application/json", Content_Type="application/json")

    def found(value):
        return sorted(each["value"] for each in post("/attributes/restSearch", value=value).value["response"]["Attribute"])

    wanted = ["64511", "It wakes at low tide.", "hosts.txt", "https://lab.example/curlew", "mud.example"]
    check_equal((found([each.upper() for each in wanted] + ["low tide"]), found("hosts")), (wanted, []), "texts are found")
    keep(a, dict(later(event, 1), published=True, uuid=named("Second"), Object=[], EventReport=[],
                 Attribute=[attribute("text", "Seen again.")]))
    check_equal(found("seen again."), ["Seen again."], "also those that come later")
    answer = post("/api/v1/objects/%s/comments" % HEAD, text="From the sandbox.")
    check(answer.status < 300 and "sandbox" in run(a, "comment", "list", HEAD).text, "the token comments", answer.body)
    answer = post("/api/v1/objects/%s/share" % HEAD, to=[b.name], texts=True, files=True)
    settle([a, b])
    check_equal(differences(fields([event]), feed(b)), [], "and shares the released event whole", answer.body)

    def hooked():
        with contextlib.suppress(FileNotFoundError), open(out, encoding="utf-8") as file:
            return fields(each["Event"] for each in json.load(file)["response"])

    must(lambda: hooked() == fields([event]), 30, "the partner's hook writes it")


@story
def memory(place):
    """An export holds the attachments of one event at a time."""
    a = place.alone("agency.a")
    size, count, base = 1 << 19, 24, curlew()
    content = random.Random(1).randbytes(4096) * (size // 4096)
    events = [dict(base, uuid=named(str(number)), Attribute=[], EventReport=[], Object=[
        {"uuid": named("file %d" % number), "name": "file", "Attribute": [attribute("attachment", "%d.bin" % number, content)]}])
        for number in range(count)]

    def peak(*words):
        """In a process of its own, since a child begins with its parent's peak."""
        script = "import resource, subprocess, sys; subprocess.run(sys.argv[1:], check=True); " \
                 "print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)"
        line = [COMITY, "export", "misp", "--dir", a.dir, "--quiet", "--out", place.path("out.json"), *words]
        no_quarantine = dict(os.environ, ASAN_OPTIONS=os.environ.get("ASAN_OPTIONS", "") + ":quarantine_size_mb=1")
        return 1024 * int(subprocess.run([sys.executable, "-c", script, *line], check=True, capture_output=True,
                                         env=no_quarantine).stdout)

    run(a, "publish", place.path("in.json", json.dumps({"response": [{"Event": each} for each in events[:4]]})), "--to", "self")
    few = max(peak(), peak("--archive"))
    run(a, "publish", place.path("in.json", json.dumps({"response": [{"Event": each} for each in events[4:]]})), "--to", "self")
    for words in ((), ("--archive",)):
        grown = peak(*words) - few
        check(grown < size * count / 2, "%d further attachments take the memory of %.1f" % (count - 4, grown / size))
        with open(place.path("out.json"), encoding="utf-8") as file:
            check_equal(differences(fields(events), fields(each["Event"] for each in json.load(file)["response"])), [], "whole")


main()
