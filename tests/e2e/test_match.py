#!/usr/bin/python3
"""Logs in which held indicators are looked for: whole files, packed ones, pipes, and a file that goes on. Reports from which they are taken."""
import csv
import gzip
import io
import json
import os
import subprocess

from lib import COMITY, NOT_FOUND, OK, check, check_equal, indicator, main, must, story


def observed(place, b, joined):
    """Observed data is matched with whole patterns: both parts, in their order."""
    def observation(number, second, scos):
        return {"type": "observed-data", "id": "observed-data--%d" % number, "number_observed": 1, "object_refs": [sco["id"] for sco in scos],
                "first_observed": "2026-03-01T10:00:%02dZ" % second, "last_observed": "2026-03-01T10:00:%02dZ" % second}
    name = {"type": "domain-name", "id": "domain-name--1", "value": "joined.example"}
    process = {"type": "process", "id": "process--1", "command_line": "run -xx now"}
    bundle = {"type": "bundle", "id": "bundle--1", "objects": [observation(1, 5, [name]), observation(2, 9, [process]), name, process]}
    path = place.path("observed.json", json.dumps(bundle))
    found = [json.loads(line) for line in b("match", path, "--json").text.splitlines()]
    check_equal([(each["id"], each["observed"]) for each in found], [(joined["id"], ["observed-data--1", "observed-data--2"])], "a pattern matches as a whole")
    check("FOLLOWEDBY" in b("match", path).text, "and is printed")
    bundle["objects"][:2] = [observation(1, 9, [name]), observation(2, 5, [process])]
    check_equal(b("match", place.path("turned.json", json.dumps(bundle))).code, NOT_FOUND, "in the other order it does not")


@story
def logs(place):
    """A log of a partner's values: whose they are, under which label, where. What was recalled is found no more; a file that is followed may be replaced."""
    a, b = place.mesh("agency.a", "agency.b")
    listed = indicator("listed.example")
    a.publish_good([listed], "TLP:AMBER", [b])
    joined = indicator("joined.example")
    joined["pattern"] = "[domain-name:value = 'joined.example'] FOLLOWEDBY [process:command_line MATCHES ' -x+ ']"
    a.publish_good([indicator("public.example"), joined], "TLP:GREEN", [b])
    must(lambda: b.finds("listed.example") and b.finds("public.example"), 20, "B holds both", b.log_tail)
    said = b("search", "listed.example", "--explain")
    check(said.text.startswith("reported by  agency.a\n") and "of 60 days)" in said.text, "a search begins with what its objects say together", said)
    check_equal(len(b("search", "listed.example", "--json").value["object"]["id"]), len(listed["id"]), "as JSON it gives the objects, as ever")
    below = b("search", "www.listed.example")
    check("a parent domain is stored: comity search listed.example\n" in below.text, "who asks for a name below it hears of the listed one", below)
    check_equal(below.code, NOT_FOUND, "which is another one")
    text = "10.0.0.1 GET other.example\n10.0.0.2 GET www.listed.example twice listed.example\n\x1b[2J public.example"
    path = place.path("proxy.log", text)
    result = b("match", path)
    check_equal(result.code, OK, "something is found")
    rows = [line.split("\t") for line in result.text.splitlines()]
    check_equal([(row[0], row[1], row[2], row[4]) for row in rows],
                [("listed.example", "agency.a", "TLP:AMBER", path + ":2"), ("public.example", "agency.a", "TLP:GREEN", path + ":3")],
                "each value once a line, with author, label and place")
    check("\x1b" not in result.text, "nothing in a log reaches the terminal as a command", result.text)
    with gzip.open(path + ".1.gz", "wb") as file:
        file.write(text.encode())
    found = [json.loads(line) for line in b("match", path + ".1.gz", "--json").text.splitlines()]
    check_equal([(each["line"], each["objects"][0]["id"]) for each in found][:1], [(2, listed["id"])], "a packed log, as JSON")
    check_equal(b("match", input=b"nothing of interest\n").code, NOT_FOUND, "standard input without a value: exit 1")
    missing = b("match", place.path("missing.log"))
    check(missing.code not in (OK, NOT_FOUND) and "missing.log" in str(missing), "a file that is not there is named", missing)
    damaged = place.path("cut.gz", open(path + ".1.gz", "rb").read()[:-12])
    check("ends early" in str(b("match", damaged)), "a packed log that ends early is told from one without matches", b("match", damaged))
    observed(place, b, joined)
    rows = b("ledger", "show", "--json").text
    check('"match"' in rows, "the ledger tells of it", rows[-2000:])

    output = place.path("followed")
    with open(output, "wb") as out, subprocess.Popen([COMITY, "match", "--follow", path, "--dir", b.dir], stdout=out) as process:
        try:
            lines = lambda: open(output, encoding="utf-8").read().count("\n")
            must(lambda: lines() == 1, 20, "whole lines that stood there")
            with open(path, "a", encoding="utf-8") as file:
                file.write("\nlisted.exa")
                file.flush()
                file.write("mple again\n")
            must(lambda: lines() == 3, 20, "what is added, also when a line comes in parts")
            os.rename(path, path + ".2")
            place.path("proxy.log", "public.example in the new file\n")
            must(lambda: lines() == 4, 20, "the file that takes its place")
            a.publish_good([indicator("late.example")], "TLP:GREEN", [b])
            must(lambda: b.finds("late.example"), 20, "an indicator comes meanwhile", b.log_tail)

            def late():
                with open(path, "a", encoding="utf-8") as file:
                    file.write("late.example\n")
                return lines() > 4
            must(late, 20, "and is found from then on")
        finally:
            process.terminate()
    check_equal(a("recall", listed["id"], "--reason", "wrong").code, OK, "it is recalled")
    must(lambda: "listed.example" not in b("match", path + ".2").text.split("\t")[0], 20, "and found no more", b.log_tail)


@story
def spellings(place):
    """What its author wrote in another way than logs and people do is found by search, match and the ledger."""
    a, b = place.mesh("agency.a", "agency.b")
    written = {"Invoice.Box@mail.example": "invoice.box@mail.example",
               "http://user:pw@panel.example:8080/L\u00f6g?a=1#top": "http://panel.example:8080/L%C3%B6g?a=1"}
    check_equal(a("publish", place.path("list.txt", "\n".join(written) + "\n"), "--tlp", "green", "--to", "agency.b").code, OK, "both are published")
    log = place.path("log", "".join("x %s y\n" % value for value in written.values()))
    for value, wanted in written.items():
        must(lambda: b.finds(value), 20, "B finds it as it was written", b.log_tail)  # pylint: disable=cell-var-from-loop
        found = [json.loads(line) for line in b("search", wanted, "--json").text.splitlines()]
        check_equal([each["author"] for each in found], ["agency.a"], "%s: once, as logs have it" % wanted)
        shown = [line for line in b("search", wanted).text.splitlines() if line.startswith(("url ", "email "))]
        check_equal(len(shown), 1, "its value is shown once", shown)
    check("agency.a" in b("ledger", "subject", "invoice.box@mail.example").text, "the ledger says that the address is held")
    rows = [line.split("\t") for line in b("match", log).text.splitlines()]
    check_equal([row[0] for row in rows], list(written.values()), "a log of both")


REPORT = """A report

We saw hxxps://drop[.]listed[.]example/a?b=1 and 203.0.113[.]9:8443 on 3 December. See www.vendor.example for more.
=cmd() it also uses bad[.]com
"""


def pdf(lines):
    """The smallest file that a reader of PDF takes."""
    text = b"BT /F1 12 Tf 14 TL 50 750 Td " + b" ".join(b"(" + line.encode() + b") Tj T*" for line in lines) + b" ET"
    objects = [b"<</Type/Catalog/Pages 2 0 R>>", b"<</Type/Pages/Kids[3 0 R]/Count 1>>",
               b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 600 800]/Contents 4 0 R/Resources<</Font<</F1 5 0 R>>>>>>",
               b"<</Length %d>>stream\n" % len(text) + text + b"\nendstream", b"<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>"]
    out, places = b"%PDF-1.4\n", []
    for number, each in enumerate(objects, 1):
        places.append(len(out))
        out += b"%d 0 obj" % number + each + b"endobj\n"
    table = b"".join(b"%010d 00000 n \n" % place for place in places)
    return out + b"xref\n0 6\n0000000000 65535 f \n" + table + b"trailer<</Size 6/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n" % len(out)


@story
def reports(place):
    """Text, HTML, UTF-16 and PDF give the same values, as a table that publishes as it is."""
    page = "<html><head><title>bad[.]org</title></head><body><p>" + REPORT.replace("&", "&amp;").replace("\n", "<br>") + "<script>x[.]org</script>"
    wanted = {"https://drop.listed.example/a?b=1", "203.0.113.9", "bad.com"}
    for name, data in (("text", REPORT), ("html", page), ("utf16", REPORT.encode("utf-16")), ("pdf", pdf(REPORT.splitlines()))):
        result = subprocess.run([COMITY, "extract", place.path(name, data), "--dir", place.path("none")], stdout=subprocess.PIPE, check=False, timeout=60)
        rows = list(csv.reader(io.StringIO(result.stdout.decode())))
        check_equal({row[0] for row in rows[1:]}, wanted, "the values of a report as %s" % name)
        check(not any(row[1].startswith("=") for row in rows), "no sentence is a spreadsheet's formula", rows)
    table = place.path("findings.csv", result.stdout)
    lint = subprocess.run([COMITY, "lint", table], stdout=subprocess.PIPE, check=False, timeout=60).stdout.decode()
    check("3 objects, 0 refused" in lint, "the table could be published", lint)
    prose = subprocess.run([COMITY, "lint", place.path("text")], stdout=subprocess.PIPE, check=False, timeout=60).stdout.decode()
    check("comity extract" in prose, "who publishes the report itself learns what to do", prose)
    damaged = subprocess.run([COMITY, "extract", place.path("bad.pdf", b"%PDF-1.4 nothing")], stderr=subprocess.PIPE, check=False, timeout=60)
    check(damaged.returncode > 1 and b"cannot read" in damaged.stderr, "a damaged PDF is no report without values", damaged)


main()
