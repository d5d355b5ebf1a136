#!/usr/bin/python3
"""/api/v1 between real nodes: each operation, what binds a token, the conventions, and writes that are repeated."""
import base64
import concurrent.futures
import datetime
import gzip
import json
import os
import re
import ssl
import sys
import time
import urllib.request

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from browser import Asker  # noqa: E402
from described import ALL, Api, methods, operations  # noqa: E402
from lib import bundle, check, check_equal, indicator, main, must, settle, story  # noqa: E402
from lib import free_port, wait_until  # noqa: E402
from web import Authority, Web, configure, enable, start, web_mesh  # noqa: E402

AMBER, GREEN = "TLP:AMBER", "TLP:GREEN"


def run(node, *words):
    done = node(*words)
    assert done.code == 0, done
    return done


def group(lead, name, *members):
    run(lead, "group", "create", name)
    run(lead, "group", "add", name, *[member.name for member in members])
    for member in members:
        assert wait_until(lambda node=member: node("group", "join", name).code == 0, 30)


def id_of(api, value):
    assert wait_until(lambda: api.search(value=value)["items"], 30), value
    return api.search(value=value)["items"][0]["id"]


def verdicts(api, *values):
    return [item["verdict"] for item in api.look_up(values=values)["items"]]


def publishing(ours, theirs):
    terms = {"values": ["phish.example", "5.44.7.0/24"], "title": "Invoice phishing", "tlp": AMBER, "to": ["group:harbour"]}
    dry = ours.publish(dry_run=True, **terms)
    check_equal((dry["accepted"], "id" in dry, verdicts(ours, "phish.example")), (3, False, ["none"]),
                "a dry run publishes nothing")
    sent = ours.publish(pap="PAP:GREEN", retain_until="2099-01-01T02:00:00+02:00", **terms)
    check_equal((sent["accepted"], [each["agency"] for each in sent["recipients"]]), (3, ["b"]), "a report goes to the group")
    must(lambda: theirs.list_dossiers(words="invoice")["items"], 30, "the partner finds its dossier")
    found = theirs.look_up(values=["phish[.]example", "5.44.7.9", "https://www.phish.example/a", "clean.example"])["items"]
    check_equal([(each["verdict"], each["reasons"], each["authors"]) for each in found],
                [("block", ["reported"], ["a"])] * 2 + [("block", ["reported"], []), ("none", [], [])],
                "defanged values, addresses in a network, and a link below a domain")
    inside = [theirs.search(value=value)["items"] for value in ("5.44.0.0/16", "5.44.7.0/24", "*.phish.example", "5.45.0.0/16")]
    check_equal([len(each) for each in inside], [1, 1, 1, 0], "a search looks inside, and lists an object once")
    check(found[0]["score"] > 0 and found[2]["matches"][0]["value"] == "phish.example", "a score, and the domain above a link",
          found)
    many = ["host%d.example" % number for number in range(999)] + ["phish.example"]
    check_equal(verdicts(theirs, *many), ["none"] * 999 + ["block"], "1,000 values, in their order")
    dossier = theirs.get_dossier(found[0]["dossiers"][0]["id"])
    check_equal(sorted(part.get("value", "") for part in dossier["parts"]), ["", "5.44.7.0/24", "phish.example"], "the dossier")
    one = theirs.get_object(id_of(theirs, "phish.example"))["items"][0]
    check_equal((one["stix"]["id"], one["tlp"], one["conditions"]["pap"], one["conditions"]["retain_until"][:19]),
                (one["id"], AMBER, "PAP:GREEN", "2099-01-01T00:00:00"), "an object with its conditions")
    check_equal(len(theirs.all("list_objects", limit=1)), 3, "pages of one object")
    check_equal(len(theirs.all("list_objects", filter="type = indicator")), 2, "a filter")
    check_equal(len(ours.all("list_publication_objects", sent["id"], limit=2)), 3, "the publication's objects")
    check_equal([(each["id"], each["by"], each["group"]) for each in ours.all("list_publications")],
                [(sent["id"], "token soar", "harbour")], "the publication names its token")
    check_equal([each["author"] for each in theirs.all("list_publications", side="received")], ["a"], "the partner lists it")
    must(lambda: ours.get_publication(sent["id"])["recipients"][0]["received"], 30, "the partner has it")
    return sent["id"], one["id"]


def discussion(ours, theirs, one):
    said = theirs.add_comment(one, text="For all of you.", readers=True)
    check_equal(said["readers"], ["a"], "a comment for all readers")
    must(lambda: [each.get("readers") for each in theirs.list_comments(one)["items"] if each["id"] == said["id"]] == ["held"], 30,
         "its writer learns that there was no other reader")
    check_equal(ours.close_comments(one)["id"], one, "the author passes no further one on")
    topic = ours.start_topic("harbour", title="Ports", text="Who has any?", tlp=GREEN)["id"]
    must(lambda: [each["unread"] for each in theirs.list_topics("harbour")["items"]] == [1], 30, "a topic arrives")
    check_equal(theirs.add_post(topic, text="We do.")["to"], ["a"], "a reply goes to the group")
    must(lambda: [each["text"] for each in ours.list_posts(topic)["items"]] == ["Who has any?", "We do."], 30, "and is read")


def tags(ours, theirs, one):
    changed = theirs.add_tags(tags=["lockbit", "owner=anna"], subjects=[one, "nowhere.example"])
    check_equal(changed, {"changed": 2, "found": 1, "unknown": ["nowhere.example"]}, "an object is tagged")
    check_equal([each["id"] for each in theirs.all("list_objects", filter="private = lockbit")], [one], "and found by its tag")
    check_equal(theirs.remove_tags(tags=["owner"], subjects=[one])["changed"], 1, "a tag is removed")
    check_equal([[each["tag"] for each in api.find_tags(subject=one)["items"]] for api in (ours, theirs)], [[], ["lockbit"]],
                "the other one stays, in its agency")


def reactions(ours, theirs, one):
    check_equal(theirs.report_sighting(one, count=3)["total"], 3, "a sighting")
    check_equal(theirs.report_sighting(one, kind="false-positive")["kind"], "false-positive", "a false positive")
    must(lambda: ours.get_object_recipients(one)["recipients"][0]["sightings"] == 3, 30, "the author learns of it")
    comment = theirs.add_comment(one, text="Since Monday.")
    must(lambda: ours.list_comments(one)["items"], 30, "a comment arrives")
    check_equal(ours.add_comment(comment["id"], text="Thank you.")["to"], "b", "a reply goes back")
    news = ours.list_news()["items"]
    check("comment" in [each["kind"] for each in news], "it is news", news)
    ours.mark_news_read(ids=[each["id"] for each in news])
    check(not {each["id"] for each in news} & {each["id"] for each in ours.list_news()["items"]}, "until it is read")
    ours.correct_object(one, reason="a better name", changes=["name=Harbour phishing"])
    must(lambda: [each["stix"].get("name") for each in theirs.get_object(one)["items"]] == ["Harbour phishing"], 30, "a correction")


def objections(ours, theirs):
    sent = ours.publish(values=["portal.example"], tlp=GREEN, to=["b"])
    one = id_of(ours, "portal.example")
    must(lambda: theirs.ask("get_object", one).status == 200, 30, "the partner has it")
    theirs.add_comment(one, text="Our portal.", disputes=True, unblock=True)
    must(lambda: ours.list_objections(about=one)["items"], 30, "an objection arrives")
    first = ours.list_objections(about=one)["items"][0]
    check_equal((first["kind"], first["state"], first["effect"], first["publication"]),
                ("dispute", "open", "recall", sent["id"]), "it is open")
    check_equal(ours.decline_objection(first["id"], reason="It is infected.")["declined"],
                [{"id": first["id"], "agency": "b"}], "declined")
    must(lambda: theirs.list_objections(about=one)["items"][0].get("answer") == "It is infected.", 30, "the objector reads why")
    check_equal(ours.accept_objection(first["id"])["recalled"], [one], "accepted after all")
    must(lambda: "heeded" in [each["kind"] for each in theirs.list_news()["items"]], 30, "that is news")


def requests(ours, theirs, one):
    ids = [ours.send_request(to="b", kind="context", about=one, text="Question %d" % number)["id"] for number in range(3)]
    must(lambda: len(theirs.list_requests()["items"]) == 3, 30, "requests arrive")
    matters = theirs.all("list_matters", kind="request", limit=1)
    check_equal(sorted(each["subject_id"] for each in matters), sorted(ids), "each is a matter, page by page")
    check("answer" in theirs.get_matter(matters[0]["id"])["acts"], "which says what settles it")
    theirs.acknowledge_matter(matters[0]["id"], note="ticket 7")
    check_equal(theirs.get_matter(matters[0]["id"])["acknowledged_by"], "token soar", "a matter is acknowledged")
    asked = theirs.get_request(ids[0])
    check_equal((asked["incoming"], asked["about"], asked["text"]), (True, one, "Question 0"), "the request")
    theirs.answer_request(ids[0], text="Two members.")
    theirs.refuse_request(ids[1], reason="not ours")
    ours.cancel_request(ids[2], reason="solved")
    must(lambda: [ours.get_request(each)["state"] for each in ids] == ["answered", "refused", "cancelled"], 30, "all three end")
    check_equal((ours.get_request(ids[0])["answer"], "seen" in ours.get_request(ids[0])), ("Two members.", False),
                "the answer is there, and no person is said to have seen the request")


def asking(b, ours, theirs):
    theirs.publish(values=["archived.example"], tlp=AMBER, to=["self"])
    run(b, "hit", "offer", "--to", "group:harbour")
    asked = ours.look_up(values=["archived.example", "unheard.example", "anna@mail.example"], ask="group:harbour")["question"]
    check_equal((asked["waiting"], asked["skipped"]), (True, ["anna@mail.example"]), "a look-up does not wait for the community")
    must(lambda: not ours.get_question(asked["id"])["waiting"], 30, "the member answers")
    check_equal([(each["yes"], each["no"]) for each in ours.get_question(asked["id"])["values"]], [(["b"], 0), ([], 1)],
                "yes and no")


def constituents(place):
    node, port = place.node("c", relayed=False), free_port()
    enable(node)
    configure(node, "constituents.listen", "127.0.0.1:%d" % port)
    configure(node, "constituents.url", "https://127.0.0.1:%d" % port)
    start(place, node, link=False)
    api = Api(node, "register", "--may", "query,constituents,advise", "--rate", "5000")
    made = [api.add_constituent(name=name, networks="5.47.%d.0/24" % at) for at, name in enumerate(("Port", "dairy"))]
    check_equal(api.refusal("replace_constituent", made[1]["id"], networks="5.47.0.0/24")[1], "constituent.equal", "one owner")
    edited = api.replace_constituent(made[0]["id"], asns="64500", contact="IT@port.example")
    check_equal((edited["asns"], edited["contact"]), ("AS64500", "it@port.example"), "an edit")
    check_equal([each["name"] for each in api.all("list_constituents", limit=1)], ["dairy", "Port"], "a list, page by page")
    check_equal([api.end_constituent_links(made[0]["id"])["name"], api.remove_constituent(made[1]["id"])["name"]],
                ["Port", "dairy"], "links end, and a constituent goes")
    report = b"seen,ip,asn\n" + b"".join(b"2026-05-06T07:08:09Z,5.47.0.%d,64500\n" % last for last in (1, 2))
    run(node, "notify", place.path("own.csv", report), "--to", "self", "--type", "scanner")
    link, unchecked = run(node, "constituent", "link", "Port").text.strip(), ssl._create_unverified_context()
    with urllib.request.urlopen(link, context=unchecked) as page:
        form = "".join("h=%s&" % key for key in re.findall(r'name="h" value="(\w+)"', page.read().decode())) + "answer=not-ours"
    urllib.request.urlopen(link, form.encode(), context=unchecked).close()
    waiting = {each["host"]: each["id"] for each in api.list_disowned_hosts()["items"]}
    api.confirm_disowned_host(waiting["5.47.0.1"])
    api.reject_disowned_host(waiting["5.47.0.2"])
    rows = run(node, "notify", "rows", "--json").value["rows"]
    check_equal((api.list_disowned_hosts()["total"], [row["state"] for row in rows]), (0, ["not-ours", "open"]), "decided")
    alert = api.send_constituent_alert(text="Patch now", to="sector:all", tlp=GREEN)["id"]
    check_equal([each["id"] for each in api.list_constituent_alerts()["items"]], [alert], "an alert to constituents")
    incidents(node)


def incidents(node):
    api = Api(node, "portal", "--may", "cases", "--max-label", "amber", "--rate", "5000")
    name = api.report_incident(name="2027-14", constituent="Port", deadlines="nis2")["name"]
    check_equal(api.refusal("close_incident", name)[0], 403, "a portal closes no incident while a step is owed")
    api.add_incident_step(name, step="early-warning", text="The cranes stand still")
    check_equal([each["step"] for each in api.get_incident(name)["steps"]], ["aware", "early-warning"], "it adds a step")
    other = api.report_incident(name="2027-15", constituent="Port", kind="near-miss")["name"]
    check_equal(api.close_incident(other)["name"], other, "and closes one without deadlines")
    check_equal([each["name"] for each in api.all("list_incidents", limit=1)], [other, name], "the newest is listed first")


def advice(node):
    api = Api(node, "adviser", *ALL[2:], "--may", "query,share,findings,constituents,advise")
    dairy = api.add_constituent(name="dairy", networks="5.45.0.0/24")["id"]
    listed = b"cveID,vendorProject,dateAdded\nCVE-2031-1000,Maker,2026-04-12\n"
    run(node, "publish", node.place.path("kev.csv", listed), "--to", "self", "--tlp", "clear")
    must(lambda: api.get_flaw("CVE-2031-1000").get("exploited", "").startswith("2026-04-12"), 30, "a flaw is exploited")
    api.publish_wave_totals(problem="scanner", group="harbour")
    groups = must(lambda: api.get_wave_totals(problem="scanner")["groups"], 30, "totals are published")
    check_equal((groups[0]["organisations_least"], groups[0]["organisations_most"]), (1, 4), "and blurred")
    api.remove_constituent(dairy)


def findings(a, b, plain):
    ours, theirs = (Api(node, "desk", *ALL[2:], "--may", "query,share,findings") for node in (a, b))
    run(a, "notify", "load", "harbour", a.place.path("routes.csv", b"5.45.0.0/16,b\n"))
    report = {"group": "harbour", "type": "scanner",
              "report": "seen,ip,malware\n" + "".join("2026-05-06T07:08:09Z,5.%s,mass\n" % at
                                                   for at in ("45.0.1", "45.0.2", "46.0.1"))}
    scan = {"group": "harbour", "dry_run": True, "report": '{"found": [{"When": "13/05/2026 07:08:09Z", "Box": "5.45.0.9"}]}'}
    check_equal(ours.send_notification(**scan, rows="found", columns=["When=seen", "Box=ip"], dates="day-first")["sent"], 1,
                "rows and columns can be named")
    check_equal(ours.refusal("send_notification", **scan, layout="unheard")[0], 422, "a layout must be the node's")
    sent = ours.send_notification(**report)
    check_equal((sent["sent"], sent["unrouted"], "5.46.0.1" in sent["unsent"]), (2, 1, True), "a report is split")
    must(lambda: [each["open"] for each in theirs.list_notifications()["items"]] == [2], 30, "the member has its rows")
    rows = theirs.all("list_findings", limit=1)
    check_equal([(row["address"], row["seen"][:19], row["columns"]) for row in rows],
                [("5.45.0.%d" % last, "2026-05-06T07:08:09", [{"name": "malware", "value": "mass"}]) for last in (1, 2)],
                "page by page")
    check_equal(theirs.refusal("mark_findings", sent["id"], mark="handled", rows=[])[0], 400, "no rows are not all rows")
    check_equal(theirs.mark_findings(sent["id"], mark="not-ours", rows=[rows[1]["id"]])["marked"], 1, "it marks one")
    must(lambda: ours.get_notification(sent["id"])["members"][0]["not_ours"] == 1, 30, "the sender learns that")
    check_equal([row["address"] for row in theirs.all("list_findings", state="open")], ["5.45.0.1"], "a filter")
    check_equal([len(theirs.all("list_findings", since=datetime.datetime(year, 1, 1, tzinfo=datetime.timezone.utc)))
                 for year in (2020, 2099)], [2, 0], "a time in a query")
    check_equal(sorted((each["host"], each["problem"], each["state"]) for each in theirs.all("list_affected_hosts", limit=1)),
                [("5.45.0.1", "mass", "open"), ("5.45.0.2", "mass", "not-ours")], "each host has its state")
    wave = theirs.get_wave(problem="Mass")
    check_equal((wave["hosts"], wave["not_ours"], [each["constituents"] for each in wave["sectors"]]), (2, 1, [False]), "a wave")
    check_equal(plain.refusal("list_findings"), (403, "notify.token"), "a token without that right gets none")
    for api in (plain, theirs):
        check("x-comity-findings" not in json.dumps(api.all("list_objects")), "and no token gets their objects")


def cases(node):
    api = Api(node, "court", "--may", "query,records,case-export", "--tlp-max", "amber", "--rate", "5000")
    run(node, "case", "open", "K-3", "--purpose", "investigation", "--legal-basis", "order 7", "--retain-until", "365d")
    run(node, "case", "add", "K-3", "--value", "kept.example", "--value", "dropped.example")
    check_equal(api.refusal("preview_case_export", case="K-3")[0], 404, "the right alone opens no case")
    with open(os.path.join(node.dir, "policy.yaml"), "w", encoding="ascii") as file:
        file.write("version: 1\nexits: {taxii: {own_records: yes}}\n")
    run(node, "reload")
    key, = [each["key"] for each in api.preview_case_export(case="K-3")["items"] if each["title"] == "dropped.example"]
    archive = base64.b64decode(api.export_case(case="K-3", without=[key])["archive"])
    check(b"kept.example" in archive and b"dropped.example" not in archive and b"SHA256SUMS.sig" in archive, "a case is exported")
    run(node, "case", "add", "K-3", "--value", "Ilse Kranich 1970-01-02", "--role", "witness")
    run(node, "case", "add", "K-3", "--text", "Call back on 0664 555 0188.")
    check_equal([each["number"] for each in api.preview_case_export(case="K-3")["items"] if each.get("reason") == "number"],
                ["0664 555 0188"], "a preview names the number that keeps a note out")


def keeping(ours, theirs):
    """What the agency keeps is shared, corrected, commented on and recalled by its one id."""
    ours.publish(values=["drawer.example"], tlp=GREEN, to=["self"])
    kept = id_of(ours, "drawer.example")
    check_equal(ours.share_object(kept, to=["b"], dry_run=True)["accepted"], 1, "a dry run foresees the sharing of a kept value")
    check_equal(ours.share_object(kept, to=["b"])["accepted"], 1, "it is shared")
    check_equal((id_of(theirs, "drawer.example"), [each["author"] for each in ours.get_object(kept)["items"]]),
                (kept, ["list:own"]), "the partner has it, and here it is still one object")
    ours.add_comment(kept, text="From the sandbox.")
    check_equal([each["gets"] for each in ours.correct_object(kept, reason="closer", tlp=AMBER)["recipients"]], ["correction"],
                "a stricter label is passed on")
    check_equal([each["sent"] for each in ours.get_object_recipients(kept)["recipients"]], ["yes"], "its recipients are its copy's")
    ours.recall_object(kept, reason="wrong")
    must(lambda: not theirs.search(value="drawer.example")["items"] + ours.search(value="drawer.example")["items"], 30, "both end")
    check_equal(ours.refusal("share_object", kept, to=["b"]), (404, "share.not-kept"), "and nothing is left to share")


@story
def every_operation(place):
    """Two agencies' programs do a week's work, and use each operation."""
    a, b = web_mesh(place, "a", "b")
    group(a, "harbour", b)
    run(b, "group", "profile", "harbour", "--name", "B CERT", "--domains", "b.example", "--email", "duty@b.example")
    ours, theirs = Api(a, "soar", *ALL), Api(b, "soar", *ALL)
    publication, one = publishing(ours, theirs)
    reactions(ours, theirs, one)
    discussion(ours, theirs, one)
    tags(ours, theirs, one)
    requests(ours, theirs, one)
    findings(a, b, theirs)
    advice(b)
    constituents(place)
    asking(b, ours, theirs)
    keeping(ours, theirs)

    warning = {"kind": "warning", "text": "Patch the gateway.", "tlp": GREEN, "to_all": True, "urgent": True}
    check("no_person" in ours.send_alert(dry_run=True, **warning).get("warning", ""), "a warning is told which tools will lack it")
    sent = ours.send_alert(no_person=True, **warning)
    check(not sent["warned"], "unless it is about nobody", sent)
    alert = sent["id"]
    must(lambda: [each["id"] for each in theirs.all("list_alerts")] == [alert], 30, "an alert arrives")
    check_equal(ours.recall_object(alert, reason="over")["objects"], 1, "and is recalled")
    must(lambda: [each for each in ours.get_object_recipients(alert)["receipts"] if "withdrawn" in each], 30, "with a receipt")
    check_equal(ours.recall_publication(publication, reason="wrong group")["recalled"], 3, "the whole publication is recalled")
    must(lambda: ours.get_publication(publication)["recipients"][0]["state"] in ("withdrawn", "erased"), 30, "with a receipt")
    check_equal((verdicts(theirs, "phish.example"), theirs.refusal("get_object", one)[0]), (["none"], 404), "it is gone")

    for form, members in (("stix", {"content": bundle([indicator("stix.example")]).decode()}),
                          ("csv", {"content": "domain,note\ncsv.example,x\n"}),
                          ("csv", {"content": "src_ip,dst_ip\n5.44.9.7,5.44.9.8\n", "columns": ["dst_ip=ip"]}),
                          ("list", {"content_base64": base64.b64encode("wide.example\n".encode("utf-16")).decode()}),
                          ("yara", {"content": 'rule harbour { strings: $a = "tide" condition: $a }'}),
                          ("csv", {"content": "They wrote from 5.44.9.1 today.", "format": "text"})):
        sent = ours.publish(tlp=GREEN, to=["b"], **members)
        check_equal((sent["format"], sent["accepted"]), (form, 1),
                    "it publishes %s" % list(members.values())[0][:20].split("\n")[0])
    greek = base64.b64encode("domain,note\ngreek.example,Ελένη\n".encode("cp1253")).decode()
    table = {"content_base64": greek, "tlp": GREEN, "to": ["b"]}
    answer = ours.ask("publish", **table)
    check(answer.status == 422 and "not UTF-8" in str(answer.value), "a code page is not guessed", answer.value)
    check_equal(ours.refusal("publish", **table, encoding="morse"), (422, "api.member-invalid"), "its name must be known")
    check("Ελένη" in str(ours.get_object(ours.publish(**table, encoding="windows-1253")["entries"][0]["id"])), "then it is read")

    objections(ours, theirs)
    check_equal(ours.list_partners()["items"], [{"agency": "b", "linked": True}], "the partners")
    check_equal([each["name"] for each in ours.list_groups()["items"]], ["harbour"], "the groups")
    check_equal(sorted(each["agency"] for each in ours.get_group("harbour")["members"]), ["a", "b"], "a group's members")
    check_equal([each["email"] for each in ours.find_contacts(value="www.b.example")["items"]], ["duty@b.example"], "who")
    status = ours.get_status()
    check_equal((status["agency"], status["partners_linked"], status["rights"]),
                ("a", 1, ["query", "share", "requests", "decide", "tags", "ask"]), "status")
    cases(a)
    check_equal(sorted(methods() - Api.succeeded), [], "no method of the Python client was left out")
    rows = [json.dumps(row) for row in run(a, "ledger", "show", "--json").values]
    for act in ("publish", "request send", "correct", "search"):
        check(any('"token soar"' in row and '"%s"' % act in row for row in rows), "the ledger names the token for: " + act)


def example(name):
    operation = operations()[name][2]
    part = [each["schema"]["examples"][0] for each in operation["parameters"] if each["in"] == "path"]
    return part, operation.get("requestBody",
                               {"content": {"application/json": {"example": {}}}})["content"]["application/json"]["example"]


def rights(a):
    old = Api(a, "old", "--read", "--write", "--sightings", "--publish-to", "*", "--rate", "5000")
    for may in ("none", "query", "query,share", "query,requests", "query,decide"):
        run(a, "token", "change", "old", "--may", may)
        for name, (_, _, operation) in operations().items():
            part, body = example(name)
            answer = old.ask(name, *part, **dict(body, dry_run=True) if name in ("publish", "send_alert") else body).value
            lacking = "query" if may == "none" else None if operation["x-right"] in may else operation["x-right"]
            assert (answer["values"]["right"] if answer.get("id") == "right.lacking" else None) == lacking, (may, name, answer)
        check(True, "--may %s: each operation needs the right that its description names" % may)
    for words in (["--may", "share"], ["--may", "query,accounts"], ["--may", "query,records"], ["--may", "query,share"]):
        check_equal(a("token", "add", "odd", *words).code, 2, "no token with " + " ".join(words))
    api = Api(a, "sharer", *ALL)
    posted = api.web("/taxii2/api/collections/green/objects/", None, "POST", bundle([indicator("taxii.example")]))
    check_equal(posted.status, 403, "the right to share opens no TAXII post")


def sight(a, b, everything):
    a.publish_good("red.example\n", "red", [b])
    b.publish_good("amber.example\n", "amber", [a])
    b.publish_good("green.example\n", "green", [a])
    b.publish_good("grouped.example\n", "green", ["group:harbour"])
    assert b("publish", "-", "--tlp", "green", "--to", "a", "--handling", "H3", "--handling-text", "ask first",
             input=b"h3.example\n").code == 0
    run(a, "case", "open", "tide")
    assert a("case", "add", "tide", "-", input=b"record.example\n").code == 0
    settle([a, b])
    values = ["green.example", "grouped.example", "amber.example", "red.example", "h3.example", "record.example"]
    green = Api(a, "green", "--may", "query,share", "--publish-to", "b", "--tlp-max", "green", "--collections", "all")
    member = Api(a, "member", "--may", "query,share", "--collections", "group:harbour")
    for api, seen in ((everything, values[:3]), (green, values[:1]), (member, values[1:2])):
        check_equal([each["value"] for each in api.look_up(values=values)["items"] if each["objects"]
                     or each["verdict"] != "none"], seen,
                    "%s looks up what its label, its groups and the exit taxii allow" % api.web.name)
        check_equal(sorted(each["title"] for each in api.all("list_objects")), sorted(seen), "and lists the same")
    for value, api in (("amber.example", green), ("h3.example", everything), ("red.example", everything)):
        hidden = json.loads(run(a, "search", value, "--json").text.splitlines()[0])["object"]["id"]
        names = ("get_object", "get_dossier", "get_object_recipients", "list_comments", "add_comment", "report_sighting",
                 "recall_object", "correct_object", "get_publication", "recall_publication")
        got, absent = ([api.refusal(name, each, **example(name)[1]) for name in names] for each in (hidden, indicator("no")["id"]))
        check(got == absent and all(status == 404 and not why.startswith("general.") for status, why in got),
              "%s does not exist for %s" % (value, api.web.name), (got, absent))
    check_equal((green.list_groups()["items"], green.refusal("get_group", "harbour")[0]), ([], 404), "nor does another's group")
    check_equal([green.refusal("list_topics", "harbour")[0],
                 green.refusal("start_topic", "harbour", title="t", text="t", tlp=GREEN)[0]],
                [404, 404], "nor do its topics")
    check_equal(green.refusal("publish", values=["x.example"], tlp=AMBER, to=["b"]), (403, "api.label"),
                "it sends no stricter label")
    check_equal(green.refusal("publish", values=["x.example"], tlp=GREEN, to=["group:harbour"])[0], 403, "and to no other group")
    check_equal(member.publish(values=["x.example"], tlp=GREEN, to=["group:harbour"])["accepted"], 1, "a group's token does")

    one = id_of(everything, "green.example")
    run(a, "comment", "add", one, "--text", "Between us.", "--internal")
    inside = run(a, "comment", "list", one, "--json").value["comments"][0]["id"]
    check_equal((everything.list_comments(one)["items"], everything.list_news()["items"],
                 everything.all("list_objects", words="Between"),
                 everything.refusal("add_comment", inside, text="Yes.")[0]), ([], [], [], 404), "an internal comment stays out")
    check_equal(everything.refusal("add_comment", id_of(everything, "x.example"), text="Mine."), (403, "api.comment-internal"),
                "and a token writes none")


def recipients(a, b, everything):
    limited = Api(a, "limited", "--may", "query,share,requests", "--publish-to", "c")
    both = everything.publish(values=["both.example"], tlp=GREEN, to=["b", "c"])
    asked = run(b, "request", "send", "--to", "a", "--kind", "context", "--text", "Any?", "--json").value["id"]
    settle([a, b])
    own, theirs = id_of(limited, "both.example"), id_of(limited, "green.example")
    for name, part, members in (("send_request", "", {"to": "b", "kind": "context"}),
                                ("answer_request", asked, {"no_record": True}),
                                ("report_sighting", theirs, {}), ("add_comment", theirs, {"text": "Hello."}),
                                ("correct_object", own, {"reason": "r", "changes": ["name=n"]}),
                                ("recall_object", own, {"reason": "r"}),
                                ("recall_publication", both["id"], {"reason": "r"})):
        check_equal(limited.refusal(name, part, **members), (403, "api.recipient"), name + " reaches nobody else")
    for to in ({"to": ["b"]}, {"to": ["c", "b"]}, {"to": ["c + b"]}, {"to": ["all"]}, {"to_all": True}):
        check_equal(limited.refusal("publish", values=["y.example"], tlp=GREEN, **to), (403, "api.recipient"),
                    "nor does a publication to %s" % to)
    shared = indicator("shared.example")
    a.publish_good([shared], "TLP:GREEN", [b])
    newer = json.dumps(dict(shared, modified=time.strftime("%Y-%m-%dT%H:%M:%S.999Z", time.gmtime()), description="More."))
    check_equal(limited.refusal("publish", content=newer, tlp=GREEN, to=["c"])[0], 422, "nor does a newer version withdraw any")
    sent = limited.publish(values=["y.example", "z.example"], tlp=GREEN, to=["c"])
    limited.send_request(to="c", kind="context")
    limited.recall_object(id_of(limited, "y.example"), reason="r")
    check_equal(limited.recall_publication(sent["id"], reason="r")["recalled"], 1, "with its own recipient it does all that")


def partners_values(a, b, api):
    """b's TLP:AMBER values do not go to c."""
    b.publish_good("".join("of-b-%d.example\n" % number for number in range(5)), "amber", [a])
    settle([a, b])
    own = id_of(api, "both.example")
    alert = {"kind": "warning", "text": "Careful.", "to": ["c"]}
    for name, part, members in (
            ("publish", "", {"values": ["ours.example", "of-b-0.example"], "tlp": AMBER, "to": ["c"]}),
            ("send_alert", "", dict(alert, about="of-b-1.example", tlp=AMBER)),
            ("send_request", "", {"to": "c", "kind": "context", "about": "of-b-2.example"}),
            ("correct_object", None, {"reason": "r", "changes": ["pattern=[domain-name:value = 'of-b-3.example']"]})):
        part = id_of(api, "ours.example") if part is None else part
        if name == "correct_object":
            check_equal(api.refusal(name, part, **members)[0], 403, "a correction is refused for a partner's value")
        elif name == "send_alert":
            check_equal(api.refusal(name, part, **members)[0], 422, "an alert is refused for a partner's value")
        elif name == "send_request":
            check_equal(api.refusal(name, part, **members), (403, "message.policy"), "and so is a request")
        else:
            answer = api.publish(**members)
            check_equal((answer["refused"], answer["warned"]), (1, False), name + " refuses a partner's value")
    sourced = api.send_alert(about="of-b-1.example", tlp=AMBER, own_source="a sensor", **alert)
    check_equal((sourced["refused"], [each.split()[0] for each in sourced["freed"]]), (0, ["of-b-1.example"]),
                "a source lets it go, and the answer names what it frees")
    dry = api.send_alert(about="of-b-4.example", tlp=GREEN, dry_run=True, **alert)
    check_equal((dry["refused"], dry["rule"]), (1, "derived.held"), "an alert's dry run names the rule against it")
    check_equal(api.refusal("correct_object", own, reason="r", content="[]"), (422, "correction.invalid"), "a bad correction")


@story
def what_binds_a_token(place):
    """Its rights, label, groups and recipients, and the policy's exit taxii."""
    a, b, _ = web_mesh(place, "a", "b", "c")
    group(a, "harbour", b)
    rights(a)
    everything = Api(a, "everything", *ALL)
    sight(a, b, everything)
    recipients(a, b, everything)
    partners_values(a, b, everything)
    with open(os.path.join(a.dir, "policy.yaml"), "w", encoding="ascii") as file:
        file.write("version: 1\ntwo_persons: [close]\n")
        file.flush()
        run(a, "reload")
        a("group", "close", "harbour")
        check("second person" in run(a, "matter", "list").text
              and "act" not in [each["subject"] for each in everything.all("list_matters")],
              "an act that waits for a second person stays out")
        file.write("reason_for_looking: yes\nexits:\n  taxii: {label_max: TLP:GREEN}\n")
    run(a, "reload")
    check_equal(verdicts(everything, "green.example", "amber.example"), ["block", "none"], "the policy narrows the exit")
    check_equal(everything.refusal("list_requests")[0], 403, "and may demand a reason")
    check_equal(everything.list_requests(reason="ticket 7")["items"], [], "with which the TLP:AMBER requests are still hidden")
    check_equal(everything.refusal("list_requests")[0], 403, "a reason holds once")


@story
def conventions(place):
    """Bad input is refused by an id that says what and where; a repeated write acts once, also after a restart."""
    a, b = web_mesh(place, "a", "b")
    api = Api(a, "soar", *ALL)
    good = {"values": ["once.example"], "tlp": GREEN, "to": ["b"]}
    for name, members, wanted in (
            ("publish", dict(good, dryrun=True), (400, "api.member-unknown", "dryrun")),
            ("publish", dict(good, tlp="TLP:RED"), (400, "api.member-invalid", "tlp")),
            ("publish", dict(good, retain_until="tomorrow"), (400, "api.member-invalid", "retain_until")),
            ("publish", dict(good, content="a.example"), (422, "api.member-choice", None)),
            ("publish", dict(good, values=["no value"]), (422, "api.nothing-published", None)),
            *(("publish", {"content_base64": base64.b64encode(data).decode(), "tlp": GREEN, "to": ["b"], "dry_run": True},
               (422, "api.not-text", None)) for data in (gzip.compress(b"once.example\n")[:20], b"PK\x03\x04", b"%PDF-1.7\n")),
            ("look_up", {}, (400, "api.member-missing", "values")),
            ("look_up", {"values": ["a"] * 1001}, (400, "api.member-invalid", "values")),
            ("look_up", {"values": ["a\0b"]}, (400, "api.member-invalid", "values")),
            ("look_up", {"values": [0] * 70000}, (413, "api.too-large", None)),
            ("list_objects", {"limit": 201}, (400, "api.member-invalid", "limit")),
            ("list_objects", {"cursor": "abc"}, (400, "api.member-invalid", "cursor")),
            ("list_objects", {"page": 2}, (400, "api.member-unknown", "page"))):
        answer = api.ask(name, **members)
        check_equal((answer.status, answer.value["id"], answer.value["values"].get("member")), wanted, "%s: %s" % wanted[1:],
                    answer)
    sent = {"Content_Type": "application/json"}
    for path, method, body, headers, wanted in (
            ("/api/v1/lookups", "POST", "{", sent, (400, "api.not-json")),
                                                ("/api/v1/lookups", "POST", "{}", {}, (415, "api.media-type")),
            ("/api/v1/lookups", "GET", None, {}, (405, "api.method")),
                                                ("/api/v2/status", "GET", None, {}, (404, "api.no-operation")),
            ("/api/v1/status", "GET", None, {"Authorization": None}, (401, "api.token-unknown"))):
        answer = api.web(path, None, method, body, **headers)
        check_equal((answer.status, answer.value["id"], answer.headers["content-type"]), wanted + ("application/problem+json",),
                    wanted[1])
    cookies = "; ".join("%s=%s" % each for each in Asker(a).enter("anna", "operator").cookies.items())
    check_equal(api.web("/api/v1/status", Authorization=None, Cookie=cookies).status, 401, "a session's cookie opens nothing")
    slow = Api(a, "slow", "--may", "query", "--rate", "1")
    check((429, "api.rate") in [slow.refusal("get_status") for _ in range(30)], "too many requests")

    question = {"to": "b", "kind": "context", "text": "Once?"}
    check_equal(api.refusal("send_request", key="k1", **dict(question, to="nobody"))[0], 403, "a refused write")
    first, published = api.send_request(key="k1", **question), api.publish(key="k2", **good)
    api.recall_publication(published["id"], reason="a test")
    check_equal(api.refusal("send_request", key="k1", **dict(question, text="Twice?")), (422, "api.key-reused"),
                "a key has one body")
    a.stop()
    start(place, a, link=False)
    again = api.ask("send_request", key='"k1"', **question)
    check_equal((again.value, again.headers["idempotent-replayed"], len(api.list_requests()["items"])), (first, "true", 1),
                "a repeat after a restart gets the first answer, and does nothing")
    repeated = api.ask("publish", key="k2", **good)
    check_equal((repeated.value["id"], repeated.value["accepted"], b"once.example" in repeated.body, verdicts(api, "once.example")),
                (published["id"], 1, False, ["none"]), "it brings nothing recalled back")
    mixed = dict(good, values=["twice.example", "no value", "thrice.example"])
    whole, kept = api.publish(key="k4", **mixed), api.publish(key="k4", **mixed)
    check_equal((kept["entries"], kept["recipients"][0]["agency"]),
                ([{"line": 2, "state": "refused", "rule": each["rule"]} for each in whole["entries"] if each["line"] == 2], "b"),
                "a repeat names the refused line and the recipients")
    flood = dict(good, values=["one.more.example"] + ["no value"] * 4000)
    api.publish(key="k5", **flood)
    kept = api.publish(key="k5", **flood)
    check(kept["refused"] == 4000 and 1000 < len(kept["entries"]) < 4000, "of very many, it names the first", kept["refused"])
    for written, reason in (("Fall Müller", "Fall Müller"), ("Fall Sø".encode(), "Fall Sø"),
                            ("utf-8''%C5%9Bledztwo%201", "śledztwo 1"), ("100%25", "100%25")):
        check_equal(api.ask("list_requests", reason=written).status, 200, "the reason %r is taken" % written)
        must(lambda text=reason: text in json.dumps(run(a, "ledger", "show", "--json").values, ensure_ascii=False), 20,
             "and recorded as " + reason)
    check_equal({api.refusal("list_requests", reason="UTF-8''" + each) for each in ("", "%", "%C5", "a%00b", "%zz")},
                {(400, "api.header-invalid")}, "a broken encoding is refused")
    check(Api(a, "other", *ALL).send_request(key="k1", **question)["id"] != first["id"], "each token has its own keys")

    def ask_at_once(_):
        return Web(a, "soar", api.web.secret, bearer=True)("/api/v1/requests", None, "POST", json.dumps(question),
                                                           Idempotency_Key="k3", **sent)
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        ids = {answer.value["id"] for answer in pool.map(ask_at_once, range(16))}
    check_equal((len(ids - {"api.key-running"}), len(api.list_requests()["items"])), (1, 3), "repeats at the same moment act once",
                ids)


@story
def by_certificate(place):
    """A client certificate alone stands for its token, with that token's rights."""
    node, authority = place.node("a", relayed=False), Authority(place.dir, "authority")
    enable(node)
    configure(node, "web.client_ca", authority.certificate)
    start(place, node, link=False)
    for name, may, status in (("script", "query", 200), ("firewall", "none", 403)):
        identity = authority.client(name)
        run(node, "token", "add", name, "--may", may, "--certificate", identity.fingerprint)
        check_equal(Web(node, name, "", identity=identity)("/api/v1/status", Authorization=None).status, status, "--may " + may)


main()
