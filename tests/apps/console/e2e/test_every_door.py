#!/usr/bin/python3
"""One publisher: the same sequences of inputs go through the command, the console, the API, TAXII and a fetch. After each input the
partner has the same objects, and the doors give the same counts, refusals and remarks, but for what LIMITS declares. The same
inputs go to `self` too: then the node keeps the same from each door, and the partner gets nothing."""
import base64
import collections
import functools
import gzip
import http.server
import io
import json
import os
import re
import sys
import threading
import uuid
import zipfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import one_time_codes  # noqa: E402
import web  # noqa: E402
from browser import Asker  # noqa: E402
from lib import OK, bundle, check, check_equal, indicator, main, must, settle, story  # noqa: E402

# What a door does not do, and why. Sizes differ too, and only the command sends TLP:RED.
LIMITS = {
    ("taxii", "format"): "TAXII takes STIX alone",
    ("taxii", "title"): "a client of TAXII writes its report itself",
    ("taxii", "remarks"): "a status of TAXII has no place for remarks, and counts what is known as a success",
    ("taxii", "dry"): "TAXII has no dry run",
    ("fetch", "title"): "a fetched list is no report",
    ("fetch", "prose"): "nobody would see what a fetch takes out of prose",
    ("fetch", "history"): "an edition is all that its list has: what it lacks ends, under the editions' own guard",
    ("fetch", "counts"): "an edition counts its objects, and leaves out what others refuse",
    ("fetch", "archive"): "a fetched list is not the list `own`, which keeps drafts too",
    ("fetch", "dry"): "a fetch has no dry run",
}
REMARKS = ("never-block list", "not valid STIX", "NOT recalled", "in a later state", "not published in MISP", "deleted in MISP",
           "stands in the name")
THEN = 1767225600
OFFICE = "http://schemas.openxmlformats.org"

# `make` gives the bytes, with values that end in its argument. `has` is what the partner then holds of the sequence.
Step = collections.namedtuple("Step", "make has needs name title recall", defaults=((), "input", "", None))


def listed(*names):
    return lambda home: "".join("%s.%s\n" % (name, home) if " " not in name else name + "\n" for name in names).encode()


def objects(*names, **fields):
    return lambda home: bundle([indicator(name + "." + home, **fields) for name in names])


def mixed(home):
    expired = indicator("over." + home, valid_until="2026-01-02T00:00:00Z")
    unknown = indicator("marked." + home, object_marking_refs=["marking-definition--" + str(uuid.uuid4())])
    return bundle([indicator("good." + home), expired, unknown])


def event(later, names, deleted=(), **members):
    def make(home):
        def key(name):
            return str(uuid.uuid5(uuid.NAMESPACE_DNS, name + "." + home))
        attributes = [{"uuid": key(name), "type": "domain", "category": "Network activity", "to_ids": True, "timestamp": str(THEN),
                       "value": name + "." + home, "deleted": name in deleted} for name in names.split()]
        return json.dumps({"Event": {"uuid": key("event"), "info": "A lure", "date": "2026-01-01", "timestamp": str(THEN + later),
                                     "distribution": "3", "Attribute": attributes, **members}}).encode()
    return make


def zipped(files):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return out.getvalue()


def workbook(home):
    space = f'xmlns="{OFFICE}/spreadsheetml/2006/main"'
    relations = OFFICE + "/officeDocument/2006/relationships"
    rows = "".join(f'<row r="{at}"><c r="A{at}" t="inlineStr"><is><t>{cell}</t></is></c></row>'
                   for at, cell in enumerate(("Domain", "cell." + home), 1))
    return zipped({"xl/workbook.xml": f'<workbook {space} xmlns:r="{relations}"><sheets><sheet name="S" sheetId="1" r:id="r1"/>'
                                      "</sheets></workbook>",
                   "xl/_rels/workbook.xml.rels": f'<Relationships xmlns="{OFFICE}/package/2006/relationships"><Relationship '
                                                 f'Id="r1" Type="{relations}/worksheet" Target="s.xml"/></Relationships>',
                   "xl/s.xml": f"<worksheet {space}><sheetData>{rows}</sheetData></worksheet>"})


def letter(home):
    return zipped({"word/document.xml": f'<w:document xmlns:w="{OFFICE}/wordprocessingml/2006/main"><w:body>'
                                        f"<w:p><w:r><w:t>The lure came from hxxp://page.{home}/ last week.</w:t></w:r></w:p>"
                                        "</w:body></w:document>"})


def victims(home):
    return ("timestamp,ip,hostname,role\n" + "".join("2026-01-01 10:00:00,198.51.100.%d,pc%d.%s,victim\n" % (n, n, home)
                                                     for n in range(1, 4))).encode()


def private(home):
    return b"10.%d.%d.%d\n" % tuple(uuid.uuid5(uuid.NAMESPACE_DNS, home).bytes[:3])


TEXT, REPORT, HISTORY = ("format",), ("format", "title"), ("format", "history")
SEQUENCES = {
    "list": [Step(listed("a", "no value", "b"), "a b", TEXT), Step(listed("a", "b", "c"), "a b c", TEXT)],
    "bundle": [Step(mixed, "good")],
    "invalid": [Step(objects("odd", confidence="high"), "odd")],
    "recalled": [Step(objects("a", "b"), "a b"), Step(objects("a", "b", "c"), "a c", recall="b")],
    "unblocked": [Step(private, "", TEXT)],
    "victims": [Step(victims, "", TEXT)],
    "event": [Step(event(0, "a b c d"), "a b c d", TEXT), Step(event(100, "a b c", deleted=["b"]), "a c", TEXT),
              Step(event(50, "a b c d e"), "a c", HISTORY), Step(event(200, ""), "a c", HISTORY)],
    "draft": [Step(event(0, "a b c"), "a b c", TEXT), Step(event(100, "a b new", deleted=["b"], published=False), "a", TEXT),
              Step(event(100, "a new", published=True), "a new", TEXT)],
    "report": [Step(listed("a"), "a", REPORT), Step(listed("a", "b"), "", REPORT, title="torn", recall="a"),
               Step(listed("b", "no value"), "", REPORT, title="torn"), Step(listed("b", "c"), "b c whole", REPORT, title="whole")],
    "packed": [Step(lambda home: gzip.compress(listed("a")(home)), "a", TEXT)],
    "archive": [Step(lambda home: zipped({"TLP-AMBER/iocs.txt": listed("a")(home), "logo.png": "x"}), "a:AMBER", TEXT)],
    "named": [Step(listed("a"), "a:AMBER", TEXT, name="iocs_TLP-AMBER.txt")],
    "workbook": [Step(workbook, "cell", TEXT)],
    "letter": [Step(letter, "page", ("format", "prose"))],
}


def account(accepted, known, refused, withdrawn, rules, said):
    return {"counts": (accepted, known, refused, withdrawn), "rules": sorted(set(rules) - {None, "", "input", "report.whole"}),
            "remarks": [each for each in REMARKS if each in said]}


class Doors:
    """Each method sends one input, and returns its account."""

    def __init__(self, place, address):
        self.place, self.address, self.lists = place, address, set()
        self.node, self.partner = web.web_mesh(place, "cert.example", "police.example")
        self.user = Asker(self.node).enter("anna", "analyst", "--may", "share", "--tlp-max", "amber+strict")
        one_time_codes.enrol(self.user)
        self.address_to(self.partner.name)

    def address_to(self, audience):
        self.to, node = audience, self.node
        soar, poster = "soar-" + audience[:4], "poster-" + audience[:4]
        wide = ("--publish-to", audience, "--tlp-max", "amber+strict", "--rate", "10000")
        self.script = web.Web(node, soar, web.token(node, soar, "--may", "query,share", *wide), bearer=True)
        self.poster = web.Web(node, poster, web.token(node, poster, "--read", "--write", *wide))

    def command(self, home, step, dry):
        path = self.place.path("%s/%s" % (home, step.name), step.make(home))
        if "prose" in step.needs:
            path = self.place.path(home + "/extracted", self.node("extract", path).out)
        words = ["publish", path, "--tlp", "green", "--to", self.to]
        words += ["--title", step.title + "." + home] if step.title else []
        said = self.node(*words, "--dry-run").text if dry else ""
        done = self.node(*words, "--json", *["--dry-run"] * dry)
        told = collections.defaultdict(int, done.value)
        rules = [each["rule"] for each in told["objects" if dry else "refusals"] if not each.get("allow")]
        said += done.text + " not valid STIX" * told["invalid"] + " NOT recalled" * told["missing_kept"]
        return account(told["allowed" if dry else "accepted"], told["known"], told["refused"] + told["recalled"], told["withdrawn"],
                       rules + ["recalled"] * told["recalled"], said)

    def console(self, home, step, dry):
        content = base64.urlsafe_b64encode(step.make(home)).decode().rstrip("=")
        told = self.user("share", step="check" if dry else "send", content=content, name=step.name, tlp="green",
                         to=self.to, title=step.title and step.title + "." + home)[1]
        rows = told.get("rows", [])
        # The preview of a torn report still shows which parts are good.
        refused = [row for row in rows if row["state"] == "refused" or (told.get("torn") and row["state"] == "goes")]
        return account(told.get("accepted"), told.get("known"), len(refused), told.get("withdrawn"),
                       [row.get("rule") for row in refused], json.dumps(told))

    def api(self, home, step, dry):
        body = {"content_base64": base64.b64encode(step.make(home)).decode(), "tlp": "TLP:GREEN", "to": [self.to],
                "dry_run": dry, **({"title": step.title + "." + home} if step.title else {}),
                **({"name": step.name} if step.name != "input" else {}), **({"format": "text"} if "prose" in step.needs else {})}
        answer = self.script("/api/v1/publications", method="POST", body=json.dumps(body).encode(), Accept="application/json",
                             Content_Type="application/json")
        told = answer.value
        if told.get("id") == "api.nothing-published" or answer.status >= 400:
            return {"nothing": answer.status}
        return account(told["accepted"], told["known"], told["refused"], told["withdrawn"],
                       [each.get("rule") for each in told["entries"] if each["state"] == "refused"], json.dumps(told))

    def taxii(self, home, step, _):
        posted = self.poster(self.poster.collection("green") + "objects/", method="POST", body=step.make(home))
        status = functools.partial(self.poster, "/taxii2/api/status/%s/" % posted.value["id"])
        must(lambda: status().value["status"] == "complete", 30, "the post is done")
        told = status().value
        rules = [rule for each in told.get("failures", []) for rule in re.findall(r"\[([a-z.-]+)\]$", each["message"])]
        return account(told["success_count"], 0, told["failure_count"], 0, rules, "")

    def fetch(self, home, step, _):
        name = home.split(".")[0]
        self.place.path("www/%s/%s" % (name, step.name), step.make(home))
        if name in self.lists:
            self.node("fetch", "now", name)
        else:
            address = "%s%s/%s" % (self.address, name, step.name)
            self.node("fetch", "add", name, address, "--tlp", "green", "--to", self.to)
        self.lists.add(name)

    def held(self, node):
        """The names that the node has, by their sequence and door; a label other than TLP:GREEN follows its name."""
        found = collections.defaultdict(set)
        for each in node.feed():
            text = str(each["object"].get("pattern") or each["object"].get("objects") or each["object"].get("name"))
            for name, home in re.findall(r"(\w+)\.(\w+\.\w+\.example)", text):
                found[home].add(name + each["tlp"].replace("TLP:GREEN", "").replace("TLP", ""))
        return found


def as_told_by(door, wanted):
    """What this door is to say of an input of which the command gives this account."""
    accepted, known, refused, withdrawn = wanted["counts"]
    if door == "taxii":
        return dict(wanted, counts=(accepted + known, 0, refused, withdrawn), remarks=[])
    idle = accepted + withdrawn == 0 and (refused > 0 or "NOT recalled" in wanted["remarks"])
    return {"nothing": 422} if door == "api" and idle else wanted


def step_take(doors, sequence, step):
    """Returns the homes of the doors that have taken it."""
    homes, wanted = [], None
    for door in ("command", "console", "api", "taxii", "fetch"):
        archived = doors.to == "self" and b'"Event"' in step.make("any.example")
        if any((door, need) in LIMITS for need in step.needs + ("archive",) * archived):
            continue
        home, send = "%s.%s.example" % (sequence, door), getattr(doors, door)
        os.makedirs(doors.place.path(home), exist_ok=True)
        os.makedirs(doors.place.path("www/" + sequence), exist_ok=True)
        if step.recall:
            check_equal(doors.node("recall", step.recall + "." + home, "--reason", "a mistake").code, OK, "a value is recalled")
        foreseen = None if (door, "dry") in LIMITS else send(home, step, True)
        told = send(home, step, False)
        wanted = wanted or told
        if foreseen:
            check_equal(foreseen, wanted, "%s: the dry run at the %s is the run" % (sequence, door))
        if door != "command" and (door, "counts") not in LIMITS:
            check_equal(told, as_told_by(door, wanted), "%s: the %s says what the command says" % (sequence, door))
        homes.append(home)
    return homes


def rounds(doors, prefix):
    """The sequences go on side by side, so that the nodes settle once for each round of inputs."""
    for number in range(max(len(steps) for steps in SEQUENCES.values())):
        taken = [(step_take(doors, prefix + sequence, steps[number]), steps[number].has)
                 for sequence, steps in SEQUENCES.items() if number < len(steps)]
        settle([doors.node, doors.partner])
        yield taken


class Quiet(http.server.SimpleHTTPRequestHandler):
    def send_head(self):
        del self.headers["If-Modified-Since"]  # a file may change twice in a second
        return super().send_head()

    def log_message(self, *_):
        pass


@story
def every_door(place):
    """First to the partner, then to `self`."""
    os.makedirs(place.path("www"))
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Quiet, directory=place.path("www"))) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            doors = Doors(place, "http://127.0.0.1:%d/" % server.server_port)
            for taken in rounds(doors, ""):
                held = doors.held(doors.partner)
                for homes, has in taken:
                    for home in homes:
                        check_equal(sorted(held[home]), sorted(has.split()), "the partner has " + home)
            doors.address_to("self")
            for taken in rounds(doors, "own"):
                held = doors.held(doors.node)
                for homes, has in taken:
                    check(held[homes[0]] or not has, "the node keeps " + homes[0])
                    for home in homes[1:]:
                        check_equal(sorted(held[home]), sorted(held[homes[0]]), "the node keeps the same of " + home)
            check_equal([home for home in doors.held(doors.partner) if home.startswith("own")], [], "and the partner has none")
        finally:
            server.shutdown()
    told = doors.user("share", step="read", text=victims("prose.console.example").decode(), prose="yes", tlp="green")[1]
    check("victim" in told.get("text", ""), "a table of victims is not read as prose either", told)


main()
