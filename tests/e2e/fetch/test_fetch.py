#!/usr/bin/python3
"""The node fetches lists from nginx, from another node, and from a server that misbehaves. All of them are on the loopback."""
import gzip
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import sys
import time
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from fetch.serving import blocked, fetch, names, server  # noqa: E402
from lib import OK, REFUSED, USAGE, bundle, check, check_equal, free_port, indicator, main, must, skip, story  # noqa: E402
from web import enable, start, token  # noqa: E402

ROOT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "..")
NGINX = """daemon off; master_process off; pid %(folder)s/pid; error_log stderr;
events {}
http {
  log_format short '$uri $status'; access_log %(folder)s/access short;
  client_body_temp_path %(folder)s; proxy_temp_path %(folder)s; fastcgi_temp_path %(folder)s; uwsgi_temp_path %(folder)s;
  scgi_temp_path %(folder)s; gzip on; gzip_types *; gzip_min_length 1;
  server { listen 127.0.0.1:%(port)d; root %(folder)s/www; location = /moved { return 302 /drop.txt; } }
}
"""


class Nginx:
    def __init__(self, place):
        if not shutil.which("nginx"):
            skip("nginx is not installed")
        self.folder, self.port, self.writes = place.path("nginx"), free_port(), 0
        os.makedirs(self.folder + "/www")
        settings = place.path("nginx/conf", NGINX % {"folder": self.folder, "port": self.port})
        self.process = subprocess.Popen(["nginx", "-e", "stderr", "-c", settings])
        self.url = "http://127.0.0.1:%d/" % self.port

    def __enter__(self):
        with socket.socket() as probe:
            must(lambda: probe.connect_ex(("127.0.0.1", self.port)) == 0, 10, "nginx listens")
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def put(self, name, data):
        """nginx's ETag has the time in seconds, so each write gets a second of its own."""
        self.writes += 1
        with open(self.folder + "/new", "wb") as file:
            file.write(data if isinstance(data, bytes) else data.encode())
        os.utime(self.folder + "/new", (0, 1767225600 + self.writes))
        os.rename(self.folder + "/new", self.folder + "/www/" + name)

    def asked(self):
        """The requests since the last call."""
        with open(self.folder + "/access", "r+", encoding="ascii") as file:
            lines = file.read().splitlines()
            file.truncate(0)
        return lines


def fresh(place):
    node = place.node("cert.example")
    enable(node)
    start(place, node, link=False)
    return node


@story
def never_block_list(place):
    """A fetched never-block list protects and stays current, but cannot lift many blocks without a person."""
    node, served = fresh(place), {"body": b"45.80.1.0/28\nblock anyway: google.com\nn0.example\n"}
    values = ["45.80.1.7", "45.80.2.7", "google.com", *names(30)]
    node("publish", "-", "--to", "self", "--tlp", "green", input="\n".join(values).encode())
    must(lambda: len(blocked(node)) == 32, 20, "all but the popular name are blocked")
    with server(lambda _: (200, {}, served["body"])) as url:
        code, row = fetch(node, "add", "fronts", url + "ranges.txt", "--never-block")
        check_equal((code, row["objects"], row["refused"]), (OK, 2, 1), "the list is taken without its exception", row)
        check_equal(sorted(blocked(node)), ["45.80.2.7", *names(29, 1)], "and protects")
        check("fronts" in node("never-block", "check", "45.80.1.9").text, "under its name")
        for body, words in ((b"45.80.1.0/28\n46.0.0.0/8\n", "large part of the internet"), (b"<html>\n<p>moved\n", "not taken"),
                            (json.dumps({"name": "x", "version": 1, "type": "hostname", "matching_attributes": ["domain"],
                                         "list": names(30)}).encode(), "more than 20 blocks")):
            served["body"] = body
            code, row = fetch(node, "now", "fronts")
            check(code == REFUSED and words in row["error"] and len(blocked(node)) == 30, "nothing changes: " + words, row)
        check("fetch show fronts" in node("matter", "list").text, "a matter asks for a person")
        check_equal(fetch(node, "now", "fronts", "--recall-missing")[0], OK, "who accepts the edition")
        check_equal(sorted(blocked(node)), values[:2], "it replaces the earlier one")
    check_equal((fetch(node, "remove", "fronts")[0], len(blocked(node))), (OK, 32), "a removed list protects nothing")


@story
def speaks_for_itself(place):
    """What would count as the agency's own verdict or deed is left out, however much it is. A budget ends a large list."""
    node, partner = place.mesh("cert.example", "police.example")
    ours, listed = indicator("ours.example"), indicator("listed.example")
    check_equal(node("publish", place.path("ours.json", bundle([ours])), "--tlp", "green", "--to", partner.name).code, OK, "own")
    made = lambda kind, **more: {"type": kind, "spec_version": "2.1", "id": "%s--%s" % (kind, uuid.uuid4()),
                                 "created": ours["created"], "modified": ours["created"], **more}
    unwanted = [indicator("ours.example", "1", labels=["Benign"]), indicator("ours.example", "2", revoked=True),
                made("opinion", opinion="strongly-disagree", object_refs=[ours["id"]]),
                made("sighting", sighting_of_ref=ours["id"]),
                made("x-comity-task", description="Search the flat"), made("x-comity-invented"),
                made("identity", name="Dora Example", x_comity_corrected=ours["created"], x_comity_correction="Wrong person"),
                made("file", name="a", x_comity_parts=["artifact--%s" % uuid.uuid4()]),
                dict(ours, modified="2026-02-01T00:00:00.000Z", valid_until="2026-01-02T00:00:00Z")]
    served = [listed, made("malware", name="Loader", is_family=True), made("x-vendor-tactic", name="T")] + unwanted
    with server(lambda request: (200, {}, bundle(served))) as url:
        code, row = fetch(node, "add", "feed", url, "--to", partner.name, "--tlp", "green")
        check_equal((code, row["objects"], row["refused"]), (OK, 3, len(unwanted)), "values and context are taken", row)
        check_equal(sorted(blocked(node)), ["listed.example", "ours.example"], "the own report stands")
        served[0] = dict(listed, modified="2026-02-01T00:00:00.000Z", revoked=True)
        check_equal((fetch(node, "now", "feed")[0], blocked(node)), (OK, ["ours.example"]), "a list still ends its own value")
        served[:] = [indicator(name) for name in names(5)]
        code, row = fetch(node, "add", "large", url, "--max-objects", "4")
        check(code == REFUSED and "--max-objects raises" in row["error"] and len(blocked(node)) == 1,
              "past the budget, nothing", row)
        check_equal((fetch(node, "add", "large", url, "--max-objects", "5", "--replace")[0], len(blocked(node))), (OK, 6),
                    "within it")


@story
def a_recipient_returns(place):
    """A recipient that was left out gets the list at the next fetch, although the server has nothing new."""
    node, partner = place.mesh("cert.example", "police.example")
    values = names(3)
    with server(lambda request: (200, {}, "\n".join(values).encode())) as url:
        check_equal(fetch(node, "add", "feed", url, "--to", partner.name, "--tlp", "green")[0], OK, "the first edition")
        check_equal(node("trust", "suspend", partner.name).code, OK, "the recipient is suspended")
        values.append("meanwhile.example")
        check_equal(fetch(node, "now", "feed")[0], OK, "the second edition")
        check("goes on without" in node("matter").text, "a matter names the recipient")
        check_equal(node("trust", "resume", partner.name).code, OK, "it is a member again")
        check_equal(fetch(node, "now", "feed")[0], OK, "an unchanged list")
        check("goes on without" not in node("matter").text, "the matter has ended")
        must(lambda: blocked(partner) == sorted(values), 20, "the recipient has all values")


def acts_survive(place, path, edition):
    """`edition` makes the served files from a title and the values. A person corrects one value, and recalls another."""
    node, partner = place.mesh("cert.example", "police.example")
    values = names(4)
    served = edition("first", values)
    with server(lambda request: (200, {}, served[request.path].encode())) as url:
        check_equal(fetch(node, "add", "feed", url + path, "--to", partner.name, "--tlp", "green")[0], OK, "the first edition")
        must(lambda: blocked(partner) == values, 20, "the partner has it")
        wrong, recalled = (re.search("indicator--[-0-9a-f]{36}", node("search", value, "--json").text)[0] for value in values[:2])
        result = node("correct", wrong, "--set", "pattern=[domain-name:value = 'right.example']", "--reason", "a slip")
        check_equal(result.code, OK, "a correction", result.err)
        result = node("recall", recalled, "--reason", "harmless")
        check_equal(result.code, OK, "a recall", result.err)
        for title in ("second", "third"):
            values.append(title + ".example")
            served.update(edition(title, values))
            code, row = fetch(node, "now", "feed")
            expected = sorted(values[2:] + ["right.example"])
            check_equal((code, blocked(node)), (OK, expected), "both outlast the %s edition" % title, row)
            must(lambda: blocked(partner) == expected, 20, "at the partner too")


@story
def acts_outlast_editions(place):
    """A correction and a recall of a fetched value hold, although the server goes on listing the values."""
    acts_survive(place, "list.txt", lambda _, values: {"/list.txt": "\n".join(values)})


@story
def acts_outlast_edits(place):
    """So they do for the attributes of a fetched MISP event that is renamed and grows."""
    event_id, began = str(uuid.uuid4()), int(time.time()) - 60

    def feed(title, values):
        stamp = str(began if title == "first" else int(time.time()) + len(values))
        attributes = [{"uuid": str(uuid.uuid5(uuid.NAMESPACE_DNS, value)), "type": "domain", "category": "Network activity",
                       "value": value, "to_ids": True, "timestamp": str(began)} for value in values]
        head = {"info": title, "date": "2026-01-01", "timestamp": stamp}
        return {"/manifest.json": json.dumps({event_id: head}),
                "/%s.json" % event_id: json.dumps({"Event": dict(head, uuid=event_id, Attribute=attributes)})}

    acts_survive(place, "manifest.json", feed)


@story
def three_commands(place):
    """The manual's three commands put a public list into the firewall of a node without partners, and it stays current."""
    with open(os.path.join(ROOT, "deploy/manual/tools/fetching.md"), encoding="utf-8") as file:
        add, grant, pull = re.search(r"```\n(.*?)\n```", file.read(), re.DOTALL).group(1).splitlines()
    node = fresh(place)
    with Nginx(place) as nginx:
        addresses = ["203.0.114.%d" % number for number in range(10, 20)]
        nginx.put("drop.txt", "; a public list\n" + "".join("%s ; SBL1\n" % each for each in addresses))
        result = node(*shlex.split(add.replace("https://lists.example/", nginx.url).replace("1h", "1s"))[1:])
        check_equal(result.code, OK, add, result)
        secret = re.search(r"Password: +(\S+)", node(*shlex.split(grant)[1:]).text).group(1)
        for word, meant in (("TOKEN", secret), ("HOST:PORT", "127.0.0.1:%d" % node.web_port), ("web.crt", node.dir + "/web.crt")):
            pull = pull.replace(word, meant)
        firewall = lambda: subprocess.run(shlex.split(pull), stdout=subprocess.PIPE, check=True).stdout.decode().split()
        check_equal(firewall(), addresses, "the firewall has the list")
        must(lambda: "/drop.txt 304" in nginx.asked(), 10, "an unchanged list is not downloaded again")
        addresses = addresses[1:] + ["203.0.114.20"]
        nginx.put("drop.txt", "\n".join(addresses))
        must(lambda: firewall() == addresses, 20, "and follows it, unasked", firewall)
        node.stop()
        nginx.put("drop.txt", "\n".join(addresses[1:]))
        start(place, node, link=False)
        must(lambda: firewall() == addresses[1:], 20, "also after a restart", firewall)
        check("drop: 9 objects, current" in node("status").text, "the status has its age", lambda: node("status"))
        check_equal((node("fetch", "remove", "drop").code, firewall(), node("fetch", "--json").value), (OK, [], {"lists": []}),
                    "its values end with it")


@story
def encodings(place):
    """A list's encoding is the one that the operator names, or else the server, unless the list is UTF-8."""
    node = fresh(place)
    for name, saved, charset, words in (("header", "cp1251", "; charset=windows-1251", ()),
                                        ("sloppy", "utf-8", "; charset=latin1", ()),
                                        ("option", "koi8-r", "; charset=windows-1251", ("--encoding", "koi8-r")),
                                        ("silent", "cp1251", "", ())):
        answer = (200, {"Content-Type": "text/csv" + charset}, f"domain,note\n{name}.example,Ольга {name}\n".encode(saved))
        with server(lambda request: answer) as url:
            code, row = fetch(node, "add", name, url, *words)
        kept = "Ольга " + name in str(node.feed())
        check((code, kept) == (OK, True) if charset else code == REFUSED and "--encoding" in str(row), name, row)


@story
def kinds_of_input(place):
    """A packed table behind a redirect, and a MISP feed of which only changed events are downloaded."""
    node = fresh(place)
    with Nginx(place) as nginx:
        nginx.put("drop.txt", gzip.compress(b"where,tlp\none.example,\ntwo.example,TLP:AMBER\nnot a name,\n"))
        code, row = fetch(node, "add", "table", nginx.url + "moved", "--column", "where=domain")
        check_equal((code, row["objects"], row["refused"], row["refusal"][:7]), (OK, 2, 1, "line 4:"),
                    "a bad row costs itself only", row)
        check_equal(node("export", "list", "--tlp-max", "green", "--quiet").text, "one.example\n", "a label in the data counts")
        check_equal(node("fetch", "remove", "table").code, OK, "it is removed")

        keys = [str(uuid.UUID(int=number + 1, version=4)) for number in range(4)]
        times = dict.fromkeys(keys, 1767225600)

        def feed(values):
            for key, value in values.items():
                attribute = {"uuid": str(uuid.uuid5(uuid.NAMESPACE_DNS, value)), "type": "domain", "category": "Network activity",
                             "value": value, "to_ids": True, "timestamp": str(times[key])}
                nginx.put(key + ".json",
                          json.dumps({"Event": {"uuid": key, "info": "phishing", "date": "2026-01-01", "distribution": "3",
                                                               "timestamp": str(times[key]), "Attribute": [attribute]}}))
            nginx.put("manifest.json", json.dumps({key: {"info": "phishing", "timestamp": str(times[key])} for key in values}))
            nginx.asked()

        values = dict(zip(keys, names(4)))
        feed(values)
        code, row = fetch(node, "add", "osint", nginx.url + "manifest.json")
        check_equal((code, row["format"], blocked(node)), (OK, "misp-feed", names(4)), "a MISP feed", row)
        check(not node.contains(b"n1.example"), "whose cache is sealed")
        del values[keys[0]]
        values[keys[1]], times[keys[1]] = "other.example", 1767229200
        feed(values)
        check_equal((fetch(node, "now", "osint")[0], blocked(node)), (OK, names(2, 2) + ["other.example"]), "its next edition")
        check_equal(nginx.asked(), ["/manifest.json 200", "/%s.json 200" % keys[1]], "cost one event")
        times[keys[2]] += 60
        feed(values)
        os.remove("%s/www/%s.json" % (nginx.folder, keys[2]))
        code, row = fetch(node, "now", "osint")
        check_equal((code, len(blocked(node))), (OK, 3), "an event that the feed lacks keeps its last values")
        check(keys[2] in json.dumps(row) and "404" in json.dumps(row), "and the account names it", row)


@story
def from_a_node(place):
    """Another node's TAXII collection and list, by TLS and with credentials. Only the named partner gets the list."""
    source, (a, b, c) = place.node("source.example"), place.mesh("agency.a", "agency.b", "agency.c", start=False)
    enable(source)
    start(place, source, link=False)
    place.start(a, b, c)
    objects = [indicator(each) for each in names(25)]
    result = source("publish", "-", "--tlp", "green", "--to", "self", input=json.dumps(objects).encode())
    check_equal(result.code, OK, "the source has objects", result)
    secret, root = token(source, "reader"), "https://127.0.0.1:%d/" % source.web_port
    add = ["add", "theirs", root + "taxii2/api/collections/all/?limit=10", "--tlp", "clear", "--to", "agency.b", "--replace"]
    trusting = ["--authorities", source.dir + "/web.crt"]
    check("certificate" in fetch(a, *add)[1]["error"].lower(), "an unknown authority is refused")
    check("401" in fetch(a, *add, *trusting)[1]["error"], "so are missing credentials")
    code, row = fetch(a, *add, *trusting, "--credentials", place.path("basic", "reader:%s\n" % secret))
    check_equal((code, row["format"], blocked(a)), (OK, "taxii", names(25)), "all pages of the collection", row)
    must(lambda: blocked(b) == names(25), 30, "reach the partner", lambda: blocked(b))
    check_equal(b("export", "list", "--tlp-max", "clear", "--quiet").text, "", "under their own label")
    check_equal(fetch(a, "now", "theirs")[1]["changed"], row["changed"], "an unchanged collection is no new edition")
    check_equal(source("recall", objects[0]["id"], "--reason", "a mistake").code, OK, "the source recalls an object")
    check_equal(fetch(a, "now", "theirs")[0], OK, "the next edition")
    must(lambda: blocked(b) == names(25)[1:], 30, "ends it at the partner", lambda: blocked(b))
    check_equal(blocked(c), [], "the other partner has nothing")
    ours = indicator("ours.example")
    a.publish_good([ours], "TLP:GREEN", [b])
    forged = dict(ours, pattern="[domain-name:value = 'forged.example']",
                  modified=time.strftime("%Y-%m-%dT%H:%M:%S.000Z", time.gmtime()))
    check_equal(source("publish", "-", "--tlp", "green", "--to", "self", input=json.dumps(forged).encode()).code, OK,
                "a version of ours")
    code, row = fetch(a, "now", "theirs")
    check_equal((code, row["refused"], blocked(a)), (OK, 1, names(25)[1:] + ["ours.example"]), "does not replace ours", row)
    check_equal(a("fetch", "remove", "theirs").code, OK, "the list is removed")
    must(lambda: blocked(b) == ["ours.example"], 30, "and ends at the partner", lambda: blocked(b))
    check("fetch add" in a("ledger", "show").text and secret not in a("ledger", "show").text + a.log(), "the ledger has the grant")
    code, row = fetch(c, "add", "names", root + "lists/domain.txt", "--tlp", "green", *trusting,
                      "--credentials", place.path("bearer", "Authorization: Bearer %s\n" % secret))
    check_equal((code, blocked(c)), (OK, ["forged.example"] + names(25)[1:]), "its list, with a header", row)


@story
def fetched_rules(place):
    """A server's rules wait for a release, also in a list that goes to partners in our name. A person's edition does not."""
    a, b = place.mesh("agency.a", "agency.b")
    rule = lambda sid, port=80: b'alert tcp any any -> any %d (msg:"a rule"; sid:%d;)\n' % (port, sid)
    sensor = lambda: sorted(re.findall(r"sid:(\d+)", a("export", "suricata-rules").text))
    served = {"/kept": rule(7001), "/shared": rule(7002)}
    sending = ["--tlp", "green", "--to", "agency.b"]
    check_equal(a("publish", place.path("own.rules", rule(7003)), *sending, "--edition", "own").code, OK, "a person's edition")
    with server(lambda request: (200, {}, served[request.path])) as url:
        check_equal(fetch(a, "add", "kept", url + "kept")[0], OK, "a list for self")
        check_equal(fetch(a, "add", "shared", url + "shared", *sending)[0], OK, "a list for a partner")
        check_equal(sensor(), ["7003"], "only the person's rule reaches the sensor")
        check_equal(a("rule", "release", "--waiting", "--from", "agency.a").code, OK, "a person releases the shared list's")
        check_equal(sensor(), ["7002", "7003"], "which reaches it then")
        served["/shared"] = rule(7002, 443)
        check_equal((fetch(a, "now", "shared")[0], sensor()), (OK, ["7003"]), "a changed rule waits again")
    check("control.refused" not in a.log(), "a fetch that works leaves no warning", a.log)
    check_equal(a("fetch", "remove", "shared", "--keep").code, OK, "the list is no longer fetched")
    a.stop()
    place.start(a)
    check_equal(sensor(), ["7003"], "its rule still waits, also after a restart")


@story
def advice_works(place):
    """The commands that refusals name for a fetched list do what they say."""
    node, served = fresh(place), names(12)
    with server(lambda request: (200, {}, "\n".join(served).encode())) as url:
        check_equal(fetch(node, "add", "few", url)[0], OK, "a list")
        del served[2:]
        advice = re.search("`comity (.*)`", fetch(node, "now", "few")[1]["error"])
        check(advice and "publish FILE" not in node("matter", "list").text, "a small edition's error and matter name no file")
        check_equal((node(*advice.group(1).split()).code, blocked(node)), (OK, served), "the error's command takes it")
    advice = re.search("`comity (.*)`", node("publication", "recall", served[0], "--reason", "a mistake").err.decode())
    check(advice, "a list for self is no publication of the agency, and the refusal names a command")
    check_equal((node(*shlex.split(advice.group(1).replace("NAME", "few"))).code, blocked(node)), (OK, []), "which recalls it")


@story
def failures(place):
    """Whatever a server does wrong, the values stay, and the error says what it was."""
    node = fresh(place)
    whole = "\n".join(names(40)).encode()
    answers, elsewhere = [lambda: (200, {}, whole)], []

    def slow():
        time.sleep(3)
        return 200, {}, whole

    with server(lambda _: answers[-1]()) as url, \
            server(lambda request: elsewhere.append(request.path) or (200, {}, whole)) as other:
        code, row = fetch(node, "add", "bad", url + "list?key=hidden", "--max-size", "20K", "--timeout", "2s")
        check_equal((code, blocked(node)), (OK, names(40)), "a good edition", row)
        for said, answer in (("another origin", lambda: (302, {"Location": other}, b"")),
                             ("not followed", lambda: (302, {"Location": "file://" + place.path("local", "x.example")}, b"")),
                             ("more than 5 times", lambda: (302, {"Location": "/again"}, b"")),
                             ("HTTP status 304", lambda: (304, {}, b"")),
                             ("bytes remaining|bytes missing", lambda: (200, {"Content-Length": 9999}, whole[:-30])),
                             ("--max-size", lambda: (200, {"Content-Encoding": "gzip"}, gzip.compress(whole * 100))),
                             ("--timeout", slow),
                             (".", lambda: (200, {}, b"")),
                             (".", lambda: (200, {}, b"<html><body>Please log in</body></html>")),
                             (".", lambda: (200, {}, b"n0.example\n")),
                             ("429", lambda: (429, {"Retry-After": "40000"}, b"later"))):
            answers.append(answer)
            code, row = fetch(node, "now", "bad")
            check(code == REFUSED and re.search(said, row["error"]) and blocked(node) == names(40),
                  "changes nothing: " + row["error"], row)
        check_equal((elsewhere, row["failures"], row["next_s"] > 39000), ([], 11, True),
                    "no other server was asked, and this one not soon")
        told = node("status").text + node("fetch", "list").text + node("matter", "list").text + node.log()
        check("(failures in a row: 11)" in told and "hidden" not in told, "a matter says so, without the address's key", told)
        answers.append(lambda: (200, {}, b"n0.example\n"))
        code, row = fetch(node, "now", "bad", "--recall-missing")
        check_equal((code, row["error"], blocked(node)), (OK, "", names(1)), "the operator can accept a small edition")

        check_equal(fetch(node, "add", "far", url + "far", "--proxy", other)[0], OK, "a list by a proxy")
        check_equal((elsewhere, node("fetch", "remove", "far", "--keep").code, blocked(node)), ([url + "far"], OK, names(40)),
                    "which was asked for it; its values can outlast it")
        for code, words in ((USAGE, ["x", "ftp://127.0.0.1/"]), (USAGE, ["x", url.replace("//", "//me:word@")]),
                            (USAGE, ["x", url, "--every", "soon"]), (USAGE, ["x", url, "--format", "pdf"]),
                            (USAGE, ["x", url, "--to", "agency.b"]),
                            (USAGE, ["x", url, "--tlp", "red", "--credentials", place.path("empty", "")]),
                            (REFUSED, ["bad", url]), (REFUSED, ["../x", url])):
            check_equal(node("fetch", "add", *words).code, code, "refused: " + " ".join(words[2:] or words))


main()
