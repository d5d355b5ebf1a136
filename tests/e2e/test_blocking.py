#!/usr/bin/python3
"""What blocks holds only what somebody wants blocked, at the time for which it is wanted, and rules alarm on the URLs that were
meant."""
import csv
import io
import json
import os
import shutil
import subprocess
import tempfile
import time
import uuid

import capture
from lib import LATELY, OK, PATIENCE, check, check_equal, indicator, main, must, must_hold, skip, story
from web import Web, enable, listens, token

REASONS = {
    "observable": {"type": "domain-name", "spec_version": "2.1", "id": "domain-name--0d4c1b0e-7d3f-5a0a-9a3c-5f3f6f9b2a11",
                   "value": "seen.example"},
    "observation": {"type": "observed-data", "spec_version": "2.1", "id": "observed-data--8f0a3f50-6c7c-4c57-8b0f-0a5f5e9c7a21",
                    "created": "2026-01-01T00:00:00.000Z", "modified": "2026-01-01T00:00:00.000Z",
                    "first_observed": "2026-01-01T00:00:00Z",
                    "last_observed": "2026-01-01T00:00:00Z", "number_observed": 1,
                    "objects": {"0": {"type": "domain-name", "value": "hit.example"}}},
    "benign": indicator("harmless.example", indicator_types=["benign"]),
    "to-ids": indicator("told.example", labels=['misp:to_ids="0"']),
    "not-yet-valid": indicator("next-century.example", valid_from="2199-01-01T00:00:00Z"),
    "expired": indicator("last-year.example",
                         pattern="[domain-name:value = 'last-year.example'] START t'2025-03-01T00:00:00Z' STOP "
                         "t'2025-04-01T00:00:00Z'"),
    "no-value": indicator("like.example", pattern="[domain-name:value MATCHES 'like.example$']"),
    "conjunction": indicator("twice.example", pattern="[domain-name:value = 'twice.example'] REPEATS 3 TIMES WITHIN 60 SECONDS"),
}


def moment(seconds):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + seconds))


@story
def asked_for(place):
    """Each exit that blocks leaves out what nobody asked to block, and says why; an indicator enters a hook's file and leaves it
    with the clock."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    enable(b)
    path = place.path("kept")
    with open(os.path.join(b.dir, "hooks.yaml"), "w", encoding="ascii") as file:
        file.write("version: 1\nhooks:\n  kept:\n    file: %s\n    format: list\n    max-label: TLP:AMBER\n" % path)
    place.start(a, b)
    must(lambda: listens(b), 20, "the web process listens", b.log_tail)
    wanted = list(REASONS.values()) + [indicator("wanted.example")]
    a.publish_good(wanted, "TLP:GREEN", [b])
    must_hold(b, len(wanted), 60, "B has the objects", b.log_tail)
    read = lambda: open(path, encoding="utf-8").read().split() if os.path.exists(path) else None
    must(lambda: read() == ["wanted.example"], 6, "the hook's file has what is in force", read)

    result = b("export", "list", "--out", place.path("list"), "--json")
    left = result.value["left_out"]
    check_equal(left, {reason: 1 for reason in REASONS}, "each is counted with its reason")
    check("left out 1: an indicator of something benign [benign]" in b("export", "rpz").err.decode(), "people are told, too")
    names = lambda text: {word for word in text.replace("*.", " ").split()
                          if word.endswith(".example") and not word.startswith(".")}
    for form in ("hosts", "rpz", "zeek"):
        check_equal(names(b("export", form, "--quiet").out.decode()), {"wanted.example"}, form)
    soc = token(b, "soc")
    lists = [subprocess.run(["curl", "-s", "--cacert", os.path.join(b.dir, "web.crt"), "-u", "soc:" + soc,
                             "https://127.0.0.1:%d/lists/domain.%s" % (b.web_port, form)],
                            stdout=subprocess.PIPE, check=True).stdout.decode() for form in ("txt", "csv")]
    check_equal(set(lists[0].split()), {"wanted.example"}, "the list that firewalls pull")
    check({"seen.example", "hit.example", "told.example"} <= {row["value"] for row in csv.DictReader(io.StringIO(lists[1]))},
          "the table tells all that is held")

    began, ends = time.time() + 4, 4 + 5 * PATIENCE
    turning = indicator("turning.example", pattern="[domain-name:value = 'turning.example'] START t'%s' STOP t'%s'"
                        % (moment(4), moment(ends)))
    a.publish_good([turning], "TLP:GREEN", [b])
    must_hold(b, len(wanted) + 1, 60, "B has one that begins in a moment", b.log_tail)
    before = read()
    check("turning.example" not in before or time.time() >= began - 1, "it is not in the file before its time", before)
    must(lambda: read() == ["turning.example", "wanted.example"], 20, "an indicator comes into force while the file stands", read)
    must(lambda: read() == ["wanted.example"], 20, "and ends", read)


@story
def kept_current(place):
    """Lists, their ETags and their changes, a hook's file, feeds and TAXII follow the verdict, as far as each may see."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    enable(b)
    path = place.path("kept")
    with open(os.path.join(b.dir, "hooks.yaml"), "w", encoding="ascii") as file:
        file.write("version: 1\nhooks:\n  kept:\n    file: %s\n    format: list\n    max-label: TLP:GREEN\n" % path)
    place.start(a, b)
    must(lambda: listens(b), 20, "the web process listens", b.log_tail)
    web = Web(b, "firewall", token(b, "firewall", "--max-label", "green"))
    read = lambda: open(path, encoding="utf-8").read().split() if os.path.exists(path) else None
    changes = lambda after: [json.loads(line) for line in web("/lists/domain.jsonl", after and {"after": after}).body.splitlines()]
    polls = lambda: [web("/lists/domain." + form, If_None_Match=etag).status for form, etag in etags.items()]
    a.publish_good([indicator("bad.example"), indicator("cleared.example")], "TLP:GREEN", [b])
    must(lambda: read() == ["bad.example", "cleared.example"], 20, "the hook's file has both", read)
    etags = {form: web("/lists/domain." + form).headers["etag"] for form in ("txt", "csv")}
    reset, *first, end = changes(None)
    keys = {each["block"]: each["key"] for each in first}
    check_equal((reset, sorted(keys)), ({"reset": True}, read()), "without a position, all values come")

    a.publish_good([indicator("hidden.example")], "TLP:AMBER", [b])
    must_hold(b, 3, 60, "B has the object above the token's label", b.log_tail)
    check_equal((polls(), changes(end["position"])), ([304, 304], [end]), "what the token may not see changes nothing")

    b.publish_good([indicator("cleared.example", indicator_types=["benign"])], "TLP:GREEN", [a])
    must(lambda: read() == ["bad.example"], 20, "the own benign verdict takes the value out of the hook's file", read)
    check_equal(changes(end["position"])[:-1], [{"unblock": keys["cleared.example"], "kind": "domain"}], "and is one change")
    check_equal((polls(), web("/lists/domain.txt").body), ([200, 200], b"bad.example\n"), "and a new list")
    check_equal(b("export", "list", "--out", place.path("list"), "--json").value["left_out"], {"overruled": 1, "benign": 1},
                "an export counts it")
    verdicts = ["block", "harmless", "harmless"]
    lines = web("/feed.jsonl", {"after": "0"}).body.splitlines()
    check_equal(sorted(json.loads(line)["verdict"] for line in lines), verdicts, "the feed has all objects, with verdicts")
    check_equal(sorted(filter(None, web(web.collection("all") + "objects/").value["x_comity_verdicts"])), verdicts, "so has TAXII")
    check_equal(web("/lists/domain.jsonl", {"after": "yesterday"}).status, 400, "a position that is none is refused")


@story
def lists_that_fit(place):
    """A list comes in each format that carries values, is cut to the best scores, and refuses what it cannot obey."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    enable(b)
    place.start(a, b)
    must(lambda: listens(b), 20, "the web process listens", b.log_tail)
    web = Web(b, "firewall", token(b, "firewall", "--max-label", "green"))
    of = lambda kind, value, **more: indicator(value, pattern="[%s:value = '%s']" % (kind, value), valid_from=moment(-60), **more)
    addresses = [of("ipv4-addr", "203.0.114.%d" % sure, confidence=sure) for sure in (20, 90, 40, 70)]
    long = "http://long.example/" + "x" * 242
    urls = ["https://user@one.example/a#top", "http://one.example/a", "http://two.example:8080/b", "http://three.example:81/",
            "http://four.example", "http://five.example/*", "http://six.example/a^b", "ftp://seven.example/c", long]
    a.publish_good(addresses + [indicator("name.example")] + [of("url", each) for each in urls], "TLP:GREEN", [b])
    a.publish_good([of("ipv4-addr", "203.0.114.99", confidence=99)], "TLP:AMBER", [b])
    must_hold(b, 6 + len(urls), 60, "B has the objects", b.log_tail)
    lines = lambda name, **query: web("/lists/" + name, query).body.decode().split()

    best = web("/lists/ipv4.txt", {"limit": "2"})
    check_equal(best.body.split(), [b"203.0.114.70", b"203.0.114.90"], "the best of what the token may see")
    check(best.headers["x-comity-limit"].startswith("kept=2, cut=2, lowest-score="), "a header says what was cut", best.headers)
    check_equal(web("/lists/ipv4.txt", {"limit": "4"}).headers["x-comity-limit"], "kept=4, cut=0", "or that nothing was")
    again = web("/lists/ipv4.txt", {"limit": "2"}, If_None_Match=best.headers["etag"])
    check_equal((again.status, again.headers["x-comity-limit"]), (304, best.headers["x-comity-limit"]), "also if it is unchanged")
    check_equal(lines("ipv4.txt", limit="1", filter="confidence < 50"), ["203.0.114.40"], "the limit follows the selection")
    check_equal(b("subscription", "add", "sure", "--filter", "confidence >= 80", "--exit", "live").code, OK, "a subscription")
    check_equal([lines("all.txt", subscription="sure") for _ in range(2)], [["203.0.114.90"]] * 2, "it selects, and does not move")

    check_equal(lines("url.paloalto"), ["four.example/", "one.example/a", "two.example/b"], "Palo Alto's form")
    check_equal(web("/lists/url.paloalto").headers["x-comity-left-out"], "bad-characters=2, other-scheme=1, too-long=1, port=1",
                "and what it cannot carry")
    check_equal(lines("url.fortinet"), ["http://four.example/", long, "http://one.example/a", "http://six.example/a^b",
                                        "http://three.example:81/", "http://two.example:8080/b", "https://one.example/a"],
                "Fortinet's")
    for form in ("hosts", "nftables", "zeek", "suricata", "paloalto"):
        check_equal(web("/lists/all." + form).body, b("export", form, "--tlp-max", "green", "--quiet").out, form + " is the export")
    check_equal(lines("all.suricata-datasets/comity-domains.lst"), ["bmFtZS5leGFtcGxl"], "one file of several")
    zone = web("/lists/domain.rpz", {"zone": "rpz.team"})
    check(zone.body.startswith(b"$ORIGIN rpz.team.\n") and b"\nname.example CNAME .\n" in zone.body, "a zone", zone.body)
    poll = lambda: web("/lists/domain.rpz", {"zone": "rpz.team"}, If_None_Match=zone.headers["etag"]).status
    a.publish_good([of("ipv4-addr", "203.0.114.1")], "TLP:GREEN", [b])
    must_hold(b, 7 + len(urls), 60, "B has another address", b.log_tail)
    check_equal(poll(), 304, "a zone whose names are the same is not sent again")
    b.publish_good([indicator("name.example", indicator_types=["benign"])], "TLP:GREEN", [a])
    must(lambda: poll() == 200, 20, "one that has lost a name is")

    refused = ["ipv4.txt?limit=0", "ipv4.txt?limit=-1", "ipv4.txt?limit=9x", "all.jsonl?limit=1", "all.jsonl?subscription=sure",
               "domain.nftables", "ipv4.paloalto", "all.txt?zone=a.example", "all.rpz?zone=a%20b"]
    check_equal({each: web("/lists/" + each).status for each in refused}, dict.fromkeys(refused, 400), "what cannot be obeyed")
    unknown = ["all.stix", "all.txt/x", "all.suricata-datasets", "all.txt?subscription=none"]
    check_equal({each: web("/lists/" + each).status for each in unknown}, dict.fromkeys(unknown, 404), "what does not exist")


HEAD = "%YAML 1.1\n---\nvars:\n  address-groups: {HOME_NET: any, EXTERNAL_NET: any}\noutputs:\n  - eve-log: {enabled: yes, " \
    "filetype: regular, filename: eve.json, types: [alert]}\n"
# How Suricata undoes escapes depends on whose server it plays.
SETTINGS = ["app-layer: {protocols: {http: {enabled: yes}}}\n",
            "app-layer: {protocols: {http: {enabled: yes, libhtp: {default-config: {personality: IDS}}}}}\n"]
LONG = "/" + "long" * 90 + "?" + "%7C" * 80
URLS = {  # what is published; requests that it means, others
    "http://m1.example/a/../b%20c?d=%65#top": (["m1.example /b%20c?d=e", "M1.example /b%20c?d=%65"],
                                               ["m1.example /b%20c", "m1.example /b%20c?d=ee"]),
    "http://user:word@m2.example:8080/x": (["m2.example:8080 /x", "M2.Example:8080 /x?more"],
                                           ["m2.example /x", "m2.example:8081 /x", "sub.m2.example:8080 /x"]),
    "http://m3.example:80": (["m3.example /", "m3.example:80 /"],
                             ["m3.example /index", "m3.example:8000 /", "m3.example.net /", "not-m3.example /"]),
    "https://M4.example:443?q": (["m4.example /?q", "m4.example:443 /?q"], ["m4.example /", "m4.example /?Q"]),
    "http://[2001:0DB8::5:0]/six": (["[2001:db8::5:0] /six", "[2001:DB8::5:0]:80 /six"],
                                    ["[2001:db8::5:0]:8080 /six", "[2001:db8::5] /six", "2001 /six"]),
    "http://[2001:db8::6]:81/": (["[2001:db8::6]:81 /"], ["[2001:db8::6] /", "[2001:db8::6]:81 /x"]),
    "http://m7.example/%C3%BCber//all%2Fes": (["m7.example /%C3%BCber//all%2Fes"], ["m7.example /ber/all/es"]),
    "http://m8.example" + LONG: (["m8.example " + LONG], ["m8.example " + LONG[:-3], "m8.example " + LONG + "x"]),
    "http://m9.example/k;e:y=\"v\"|w": (["m9.example /k;e:y=\"v\"|w", "m9.example /k;e:y=%22v%22%7Cw"], ["m9.example /k"]),
}


def events(place, rules, conversations, settings, more=""):
    """What Suricata logs about a capture."""
    folder = tempfile.mkdtemp(dir=place.path(""))
    with open(os.path.join(folder, "conf"), "w", encoding="ascii") as file:
        file.write(HEAD.replace("[alert]", "[alert%s]" % more)
                   + "classification-file: %s/classes\nreference-config-file: %s/references\n" % (folder, folder)
                   + "threshold-file: /dev/null\n"
                   + settings)
    with open(os.path.join(folder, "classes"), "w", encoding="ascii") as file:
        file.write("config classification: trojan-activity,A Network Trojan was detected,1\n")
    with open(os.path.join(folder, "references"), "w", encoding="ascii") as file:
        file.write("config reference: url http://\n")
    capture.write_conversations(os.path.join(folder, "pcap"), conversations)
    run = subprocess.run(["suricata", "-c", os.path.join(folder, "conf"), "-S", rules, "-r", os.path.join(folder, "pcap"), "-l",
                          folder, "-k", "none"], cwd=os.path.dirname(rules),
                         stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=120, check=False)
    check(run.returncode == 0 and b"rror" not in run.stdout, "Suricata takes the rules", run.stdout.decode())
    with open(os.path.join(folder, "eve.json"), encoding="utf-8") as file:
        return [json.loads(line) for line in file]


def alarms(place, rules, requests, settings):
    """Which of the requests Suricata alarms on."""
    found = events(place, rules, [(80, capture.http(*request.split(" "))) for request in requests], SETTINGS[settings])
    return {requests[event["src_port"] - capture.PORT] for event in found}


@story
def urls(place):
    """Suricata's rules alarm on the requests that a URL means, and on no others; Zeek's entries are what Zeek makes of those
    requests."""
    a, b = place.mesh("agency.a", "agency.b")
    result = a.publish("\n".join(URLS).encode(), "TLP:GREEN", [b])
    check_equal(result.code, OK, "a list of URLs is published", lambda: result)
    must_hold(b, len(URLS), 60, "B has them", b.log_tail)
    zeek = [line.split("\t")[0] for line in b("export", "zeek", "--quiet").out.decode().splitlines()[1:]
            if not line.startswith("#")]
    check_equal(set(zeek), {"m1.example/b c?d=e", "m2.example:8080/x", "m3.example/", "m4.example/?q", "[2001:db8::5:0]/six",
                            "[2001:db8::6]:81/",
                            "m7.example/\u00fcber//all/es", "m8.example" + LONG.replace("%7C", "|"), "m9.example/k;e:y=\"v\"|w"},
                "Zeek's entries")
    if not shutil.which("suricata"):
        skip("suricata is not installed")
    rules = place.path("rules")
    check_equal(b("export", "suricata", "--out", rules, "--quiet").code, OK, "the rules")
    meant = {request for good, _ in URLS.values() for request in good}
    requests = sorted(meant | {request for _, others in URLS.values() for request in others})
    for settings in range(len(SETTINGS)):
        found = alarms(place, rules, requests, settings)
        check_equal((sorted(meant - found), sorted(found - meant)), ([], []),
                    "the requests that were meant, with settings %d" % settings)


@story
def pairs(place):
    """MISP's composite attributes alarm when both halves are seen, in an export and in a hook's file. Neither half is blocked."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    enable(b)
    path = place.path("kept.rules")
    with open(os.path.join(b.dir, "hooks.yaml"), "w", encoding="ascii") as file:
        file.write("version: 1\nhooks:\n  kept:\n    file: %s\n    format: suricata\n    max-label: TLP:GREEN\n" % path)
    place.start(a, b)
    told = [("ip-dst|port", capture.SERVER + "|8443"), ("ip-dst|port", capture.SERVER + "|8444"),
            ("ip-src|port", capture.SERVER + "|25"),
            ("hostname|port", "port.example|8080"), ("domain|ip", "here.example|" + capture.SERVER),
            ("domain|ip", "there.example|2001:db8::7"), ("domain|ip", "inner.example|10.0.0.1"),
            ("hostname|port", "youtube.com|80")]
    event = {"uuid": str(uuid.uuid4()), "info": "servers", "date": "2026-01-01", "timestamp": str(LATELY), "distribution": "3",
             "Attribute": [{"uuid": str(uuid.uuid4()), "type": kind, "category": "Network activity", "value": value, "to_ids": True,
                            "timestamp": str(LATELY)} for kind, value in told]}
    result = a.publish(json.dumps({"Event": event}).encode(), "TLP:GREEN", [b])
    check_equal(result.code, OK, "the event is published", result)
    read = lambda: open(path, "rb").read() if os.path.exists(path) else b""
    must(lambda: read().count(b"alert ") == 9, 20, "a rule for each address, and two for each name that may be looked for", read)
    check_equal((b("export", "suricata", "--quiet").out, b("export", "list", "--quiet").out), (read(), b""),
                "only the sensor gets them")
    must(lambda: listens(b), 20, "the web process listens", b.log_tail)
    check_equal(Web(b, "ids", token(b, "ids"))("/lists/all.suricata").body, read(), "and pulls the same")
    if not shutil.which("suricata"):
        skip("suricata is not installed")
    request = lambda host: capture.http(host, "/")
    hello = capture.tls("Here.example", "ECDHE-ECDSA-AES128-GCM-SHA256")[0]
    meant = [(8443, request("any.example")), (8444, request("any.example")), (25, request("any.example")),
             (8080, request("Port.example:8080")), (80, request("here.example")), (443, hello)]
    others = [(8445, request("any.example")), (80, request("port.example")), (8080, request("sub.port.example")),
              (80, request("there.example"))]
    found = events(place, path, meant + others, "app-layer: {protocols: {http: {enabled: yes}, tls: {enabled: yes}}}\n")
    check_equal({max(each["src_port"], each["dest_port"]) - capture.PORT for each in found}, set(range(len(meant))), "the alarms",
                found)


@story
def fingerprints(place):
    """The TLS fingerprints that Suricata logged for one of two handshakes are published in a table. Its rules then alarm on that
    handshake alone, `match` finds it in the log, and no sensor takes a fingerprint for a file's hash."""
    if not shutil.which("suricata"):
        skip("suricata is not installed")
    (bad, sha1), (good, _) = (capture.tls("same.example", "ECDHE-ECDSA-AES%s" % each) for each in ("128-GCM-SHA256", "256-SHA"))
    handshakes, tls = [(443, bad), (443, good)], "app-layer: {protocols: {tls: {enabled: yes%s}}}\n"
    logged = events(place, place.path("none.rules", ""), handshakes, tls % ", ja3-fingerprints: yes, ja4-fingerprints: yes",
                    ", {tls: {extended: yes, ja4: on}}")
    logged.sort(key=lambda event: event["src_port"])
    seen = logged[0]["tls"]
    ja3, ja3s, ja4 = seen["ja3"]["hash"], seen["ja3s"]["hash"], seen["ja4"]
    a, b = place.mesh("agency.a", "agency.b")
    table = "ja3_md5,JA3S,JA4,Certificate SHA-1\n%s,%s,%s,%s\n" % (ja3.upper(), ja3s, ja4, seen["fingerprint"])
    result = a.publish(table.encode(), "TLP:GREEN", [b])
    check_equal(result.code, OK, "a table of fingerprints is published", result)
    must_hold(b, 4, 60, "B has them", b.log_tail)
    for form, path, rules in (("suricata", "rules", "rules"), ("suricata-datasets", "sets", "sets/comity.rules")):
        check_equal(b("export", form, "--out", place.path(path), "--quiet").code, OK, form)
        found = events(place, place.path(rules), handshakes, tls % "")
        check_equal(sorted(min({event["src_port"], event["dest_port"]} - {443}) for event in found), [capture.PORT] * 4,
                    "each rule of %s alarms on the one handshake" % form, found)
    check_equal(os.path.getsize(place.path("sets/comity-md5.lst")), 0, "a JA3 is no MD5 of a file")
    zeek = {tuple(line.split("\t")[:2]) for line in b("export", "zeek", "--quiet").text.splitlines() if line[0] != "#"}
    check_equal(zeek, {(ja3, "Intel::JA3"), (sha1, "Intel::CERT_HASH")}, "Zeek gets those that it has types for")
    hits = b("match", place.path("eve.json", "".join(json.dumps(event) + "\n" for event in logged)), "--json").values
    check_equal({(hit["line"], hit["value"]) for hit in hits}, {(1, each) for each in (ja3, ja3s, ja4, sha1)},
                "match finds all four")
    check_equal([b("search", each).code for each in (ja3.upper(), ja4, seen["fingerprint"])], [OK] * 3, "and so does search")


@story
def texts(place):
    """Partners' text stays text: in a spreadsheet, where it could be a formula, and on a terminal, where it could hide or turn."""
    a, b = place.mesh("agency.a", "agency.b")
    hidden = "abc\u202egpj.exe\u2066\u200b\u061c\u0085\ufeff\U000e0041"
    mail = "+2+3@box.example"
    objects = [indicator("shown.example", name=hidden, description=hidden),
               indicator(mail, pattern="[email-addr:value = '%s']" % mail),
               indicator("mutex", pattern="[mutex:name = '%s']" % hidden), indicator("formula", pattern="[mutex:name = '=2+3']")]
    a.publish_good(objects, "TLP:GREEN", [b])
    must_hold(b, len(objects), 60, "B has the objects", b.log_tail)
    unseen = [letter for letter in hidden if ord(letter) > 126]
    for words in (["feed"], ["feed", "--json"], ["search", "shown.example"], ["search", "shown.example", "--json"],
                  ["search", hidden], ["search", hidden, "--json"],
                  ["get", objects[0]["id"]], ["get", objects[0]["id"], "--json"], ["ledger", "show"], ["ledger", "show", "--json"]):
        result = b(*words)
        text = (result.out + result.err).decode()
        check(result.code == OK and not [letter for letter in unseen if letter in text],
              "nothing hides in comity %s" % " ".join(words[::2] if hidden in words else words),
              lambda: result)
        if "--json" in words and words[0] in ("feed", "search", "get"):
            found = [json.loads(line)["object"] for line in text.splitlines()]
            check(all(each["name"] == next(one["name"] for one in objects if one["id"] == each["id"]) for each in found),
                  "and its JSON is the same")
    refused = a.publish(b'[{"type":"indicator","id":"x\xe2\x80\xae","pattern":"\xe2\x80\xae"}]', "TLP:GREEN", [b])
    check("\u202e" not in (refused.out + refused.err).decode(), "nor in a refusal")

    table = b("export", "csv", "--quiet").out
    rows = [row for row in csv.reader(io.StringIO(table.decode()))]
    check_equal([cell for row in rows for cell in row if cell[:1] in tuple("=+-@\t\r")], [], "no cell is a formula")
    check({"'" + mail, "'=2+3"} <= {row[0] for row in rows}, "an apostrophe marks the text")


main()
