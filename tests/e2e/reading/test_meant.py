#!/usr/bin/python3
"""The node takes from a file what its author means, and what it makes of it is valid STIX."""
import json
import os
import sys
import zipfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import OK, REFUSED, check, check_equal, comity, indicator, main, must, note, story  # noqa: E402
from reading import oasis  # noqa: E402
from web import Web, token, web_mesh  # noqa: E402

HASH = "9f" * 32
HARMLESS = {
    "class.csv": "domain,classification\nbad1.example,malvertising\ngood.example,legitimate\n",
    "register.csv": "domain,InsertDate,DeleteDate\nbad2.example,2026-01-01,\ngood.example,2026-01-01,2026-02-01\n",
    "struck.md": "| domain | note |\n|---|---|\n| bad3.example | loader |\n| ~~good.example~~ | ours |\n",
    "nested.md": "## False positives\n\n### Cloud\n\n| domain | note |\n|---|---|\n| good.example | cdn |\n",
    "nested.txt": "## Legitimate domains\n\n### Cloud\n- good.example\n\n## Loader\n- bad1.example\n",
    "section.csv": "domain,note\nbad1.example,c2\n,\nLegitimate domains (do not block),\ngood.example,cdn\n",
    "title.csv": "Legitimate domains (do not block),\ndomain,note\ngood.example,cdn\n",
    "notes.csv": "domain,note\nbad1.example,Imitates a legitimate site\ngood.example,This is a legitimate domain\n",
    "dated": "bad1.example\n\n# Removed 2026-12-01\ngood.example\n",
    "hosts": "45.9.1.7 bad4.example\n45.9.1.7 bad5.example\n45.9.1.7 bad6.example\n",
    "hash.json": json.dumps(indicator("x", pattern="[file:hashes.'SHA-256' = '%s' AND file:name = 'a.exe']" % HASH)),
    "place.json": json.dumps(indicator("y",
                                       pattern="[file:hashes.MD5 = '%s' AND file:parent_directory_ref.path = '/tmp']" % HASH[:32]))}
MADE = """artifact extension-definition file identity indicator marking-definition observed-data opinion relationship report
sighting x-comity-alert x-comity-note x-comity-request x-comity-task"""
RULE = 'alert tcp any any -> any any (msg:"%s"; content:"%s"; sid:9001; rev:%d;)\n'
SIGMA = """action: global
title: Loader
date: yesterday
logsource: {product: windows}
detection:
  condition: selection
---
detection:
  selection: {Image|endswith: loader.exe}
"""
MAIL = """From: analyst@cert.example\nSubject: see this\nMIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n
--b\nContent-Type: text/plain\n\nIt is like hxxp://earlier[.]example.com/a
--b\nContent-Type: message/rfc822\n\nFrom: post@sender.example.com\nContent-Type: text/html\n
<head><base href="https://lure.example.com/pay/"><body><a href="../login">Your parcel</a>
--b--
"""


def blocked(node):
    return sorted(node("export", "list", "--quiet").text.split())


def publish(node, name, text, *words):
    return node("publish", node.place.path(name, text), "--tlp", "green", "--to-all", *words)


@story
def harmless_is_not_blocked(place):
    """No row that its file takes back is blocked, and none cancels a partner's report. Limits and merging lose no value."""
    node, partner = web_mesh(place, "cert.example", "police.example")
    for name, text in HARMLESS.items():
        foreseen, result = comity("lint", place.path(name, text)), publish(node, name, text)
        check_equal(foreseen.code, result.code, "lint foresees " + name, foreseen, result)
    bad = [HASH] + ["bad%d.example" % number for number in range(1, 7)]
    check_equal(blocked(node), bad, "only what the files accuse is blocked")
    partner.publish_good([indicator("good.example")], "TLP:GREEN", [node])
    must(lambda: blocked(node) == bad + ["good.example"], 20, "another's report of the name counts")

    check_equal(publish(node, "nets", "45.9.2.0/25\n45.9.2.128/25\n45.9.2.1\n45.9.2.2\n45.9.4.1\n").code, OK, "networks")
    web = Web(node, "fw", token(node, "fw"))
    listed = lambda query: sorted(web("/lists/ipv4.txt?" + query).body.decode().split())
    check_equal((len(listed("")), listed("limit=3")), (5, ["45.9.2.0/25", "45.9.2.128/25", "45.9.4.1"]),
                "covered addresses take no place")
    check_equal(sorted(listed("limit=2") + listed("limit=2&offset=2")), listed("limit=3"), "the parts make the whole")
    check_equal((listed("merge=yes"), web("/lists/ipv4.txt?page=2").status), (["45.9.2.0/24", "45.9.4.1"], 400), "merged; no pages")


@story
def the_report_is_true(place):
    """Counts and reasons are those of the input."""
    archive = place.path("feed.zip")
    with zipfile.ZipFile(archive, "w") as packed:
        packed.writestr("d.txt", "bad1.example\n")
        packed.writestr("false_positives.txt", "good1.example\n\ngood2.example\n")
    told = comity("lint", archive, "--member", "*.txt")
    check('left out 2: lines of "false_positives"' in told.text and "1 objects" in told.text,
          "a harmless file of an archive is named, and its lines are counted", told)
    nested = place.path("j.json", json.dumps({"data": [{"domain": name, "attributes": {"false_positive": name < "c"}}
                                                       for name in ("a.example", "d.example")]}))
    told = comity("lint", nested)
    check("a nested member" in told.text and "1 objects" in told.text, "a nested status is called so", told)
    check('--column "attributes.false_positive=none"' in told.text, "with an option", told)
    check_equal([comity("lint", nested, "--column", name + "=none").code
                 for name in ("attributes.false_positive", "attributes", "status within")], [OK] * 3,
                "which works, as do those of earlier releases")
    dated = place.path("d.csv", "domain,listed\na.example,2020-01-01\nb.example,2020-01-02\n")
    check_equal([b"columns left out" in comity("lint", dated, *more).err for more in ([], ["--max-age", "30d"])], [True, False],
                "a column that decides the age is not called left out")


@story
def links_and_rules(place):
    """An attached mail keeps its link, and a rule its identity."""
    found = comity("extract", place.path("note.eml", MAIL))
    check("https://lure.example.com/login" in found.text, "a relative link behind its text, in a mail below a defanged note", found)
    node = place.alone("cert.example")
    codes = [publish(node, "a.rules", RULE % each).code
             for each in (("Loader beacon", "beacon-one", 1), ("Coin miner", "stratum", 1),
                                                                     ("Loader beacon", "beacon-two", 2))]
    rules = node("export", "suricata-rules").text
    check_equal((codes, "beacon-two" in rules, rules.count("sid:9001")), ([OK, REFUSED, OK], True, 1),
                "only a revision replaces a rule")
    check_equal(publish(node, "a.yml", SIGMA).code, OK, "a Sigma collection")
    rules = node("export", "sigma").text
    check("loader.exe" in rules and "\ndate:" not in rules and "action" not in rules, "is exported whole, without its faulty date",
          rules)

    node.stop()
    place.nodes[1].stop()
    node.start()
    codes = [publish(node, "a.rules", (RULE % each).replace("9001", "9002")).code
             for each in (("Checkin", "/emo", 1), ("Shell", "/s.php", 1))]
    check_equal(codes, [OK, REFUSED], "a rule that still waits in the outbox is not replaced either")


@story
def all_stix_is_valid(place):
    """Whatever the program makes, of files and of commands, passes OASIS's schemas."""
    node, partner, reader = place.mesh("cert.example", "police.example", "desk.example")
    grounds = ("--purpose", "fraud", "--legal-basis", "order 7", "--retain-until", "90d")
    key = lambda number: "00000000-0000-4000-8000-%012d" % number
    pairs = [("domain", "m.example"), ("ip-dst|port", "45.9.1.8|80"), ("filename|sha256", "a.exe|" + HASH),
             ("link", "https://a.example/"),
             ("comment", "seen twice"), ("vulnerability", "CVE-2026-1000"), ("email-src", "a@m.example"), ("AS", "64500")]
    attributes = [{"uuid": key(at + 1), "type": kind, "value": value, "to_ids": at < 3, "timestamp": "1767225600"}
                  for at, (kind, value) in enumerate(pairs)]
    attributes[1]["Sighting"] = [{"uuid": key(50 + kind), "type": str(kind), "date_sighting": "1767225600"} for kind in (0, 1)]
    event = {"uuid": key(0), "info": "An event", "date": "2026-01-01", "timestamp": "1767225600", "Attribute": attributes[1:],
             "Object": [{"uuid": key(99), "name": "domain-ip", "timestamp": "1767225600", "Attribute": attributes[:1]}]}
    results = [
        publish(node, "values",
                "a.example\n45.9.1.0/24\n2a01:4f8::1\nhttp://a.example/x\nme@a.example\n%s\nja3:%s\n" % (HASH, HASH[:32]),
                "--title", "Parcels", "--summary", "Phishing", "--source", "our mail gateway", "--pap", "amber"),
        publish(node, "t.csv", "domain,confidence,tags,expires,to_ids\nb.example,80,c2,2036-01-01,1\nc.example,low,,,0\n",
                "--title", "Table", "--source", "https://cert.example/1"),
        publish(node, "event.json", json.dumps({"Event": event})), publish(node, "photo.bin", "picture", "--file"),
        publish(node, "a.rules", RULE % ("Loader", "beacon", 1)), publish(node, "a.yml", SIGMA),
        publish(node, "a.yar", 'rule Loader { strings: $a = "beacon" condition: $a }\n'),
        node("alert", "send", "--kind", "warning", "--tlp", "amber", "--to", partner.name, "--text", "Phishing from a.example"),
        node("request", "send", "--to", partner.name, "--kind", "context", "--about", "a.example", "--deadline", "3d",
             "--copy", reader.name),
        node("publish", place.path("p.csv", "name,date_of_birth,phone\nIlka Beispiel,1981-02-17,+43 664 555 0188\n"),
             "--tlp", "amber", "--to", partner.name, "--personal", *grounds),
        publish(node, "sample.bin", "sample", "--file", "--linked-to", "indicator--" + key(2)),
        publish(node, "marked", "marked.example\n", "--handling", "H1", "--grading", "B2", "--case", "K-1", *grounds),
        node("correct", "b.example", "--set", "confidence=30", "--reason", "it is less certain"),
        node("case", "open", "K-1", *grounds), node("case", "add", "K-1", "--text", "A note"),
        node("case", "add", "K-1", "--value", "Anna Example 1980-03-04", "--value", "+43 660 555 0123", "--value", "k.example"),
        node("group", "create", "daybreak"), node("group", "add", "daybreak", partner.name),
        node("group", "task", "daybreak", "--text", "Watch the harbour")]
    must(lambda: "b.example" in blocked(partner), 20, "the partner has the values")
    results += [partner("sighting", "b.example", "--seen"), partner("sighting", "b.example", "--opinion", "agree")]
    must(lambda: partner("request", "list", "--json").value["requests"], 20, "and the request")
    asked = partner("request", "list", "--json").value["requests"][0]["id"]
    results += [partner("request", "answer", asked, "--text", "It is known here. " * 200), node("case", "export", "K-1")]
    check_equal([str(each) for each in results if each.code != OK], [], "all is taken")
    objects = [each for one in (node, partner) for each in one("export", "stix", "--quiet").value["objects"] + one.feed()]
    objects += results[-1].value["objects"]
    objects = {json.dumps(each.get("object", each), sort_keys=True) for each in objects}
    objects = [json.loads(each) for each in sorted(objects)]
    check_equal(sorted(set(MADE.split()) - {each["type"] for each in objects}), [], "each type that the program makes is there")
    if not oasis.present():
        note("the OASIS schemas are not here: nothing is judged by them")
        return
    check_equal(oasis.errors(objects), [], "%d objects are valid" % len(objects))


main()
