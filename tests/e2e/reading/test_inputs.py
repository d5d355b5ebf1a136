#!/usr/bin/python3
"""Labels outside a file's text, and layouts, as `lint`, `publish`, `extract` and `fetch` meet them."""
import gzip
import io
import json
import os
import sys
import tarfile
import zipfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from backups.backup_folders import backing_up, now  # noqa: E402
from fetch.serving import blocked, fetch, server  # noqa: E402
from lib import OK, REFUSED, USAGE, check, check_equal, comity, indicator, main, story  # noqa: E402

LEGEND = "TLP:RED is for you.\nTLP:AMBER is for your unit.\nTLP:GREEN is for peers.\nTLP:CLEAR is for all.\n"
FINDINGS = "Seen by;Thing;Remark\n45.9.9.9;%s;loader\n"


def zipped(files, comment=b""):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        archive.comment = comment
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def tarred(name, content, **headers):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w", format=tarfile.PAX_FORMAT, pax_headers=headers) as archive:
        member = tarfile.TarInfo(name)
        member.size = len(content)
        archive.addfile(member, io.BytesIO(content.encode()))
    return packed.getvalue()


def gzipped(name, content):
    packed = io.BytesIO()
    with gzip.GzipFile(name, "wb", fileobj=packed) as file:
        file.write(content.encode())
    return packed.getvalue()


def written(place, name, content):
    path = os.path.join(os.path.dirname(place.path("any")), name)
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, "wb") as file:
        file.write(content.encode() if isinstance(content, str) else content)
    return path


def alone(place):
    node = place.node("cert.example")
    place.start(node, link=False)
    return node


def labels(node):
    return {each["object"]["pattern"].split("'")[1]: each["tlp"][4:] for each in node.feed() if "pattern" in each["object"]}


def said(result):
    return result.text + result.err.decode()


@story
def outer_labels(place):
    """A label in a name, a comment or a read-me binds what it covers, and the report says where it stood."""
    node = alone(place)

    def beside(name, content):
        return lambda value: zipped({name: content, "list.txt": value})

    cases = [("TLP-RED/a.txt", str, "RED", 'the name "TLP-RED"'),
             ("week_tlp_amber.json", lambda value: json.dumps(indicator(value)), "AMBER", "week_tlp_amber"),
             ("red.txt", str, "GREEN", ""),
             ("a.zip", lambda value: zipped({"TLP-AMBER iocs.txt": value, "README.md": "Hello"}), "AMBER", "the name"),
             ("a.zip", lambda value: zipped({"list.txt": value}, b"TLP:RED"), "RED", "the archive's comment"),
             ("a.tar", lambda value: tarred("list.txt", value, comment="TLP:RED"), "RED", "the archive's comment"),
             ("a.tar", lambda value: tarred("TLP-RED/" + "deep/" * 60 + "list.txt", value), "RED", "the name"),
             ("a.gz", lambda value: gzipped("TLP-RED.txt", value), "RED", "the name"),
             ("a.zip", lambda value: zipped({"домены.txt": value, "LIESMICH.txt": "TLP:AMBER"}), "AMBER", "liesmich.txt"),
             ("a.zip", beside("ПРОЧТИ.md", "# TLP:RED\nТекст"), "RED", "the read-me"),
             ("a.zip", beside("TLP-RED", ""), "RED", "the name"),
             ("a.zip", beside("report TLP-RED.pdf", "%PDF-1.4"), "RED", "the name"),
             ("a.zip", beside("README", LEGEND), "GREEN", ""),
             ("a.zip", beside("README.pdf", "%PDF-1.4"), "GREEN", '"readme.pdf" is no text')]
    cases += [("a.zip", beside("README.txt", "Grüße\r\nTLP:RED\r\n".encode(coding)), "RED", 'the read-me "readme.txt"')
              for coding in ("utf-16", "utf-16-be", "utf-32", "utf-32-be", "cp1252", "utf-8-sig")]
    for number, (name, make, _, where) in enumerate(cases):
        result = node("publish", written(place, name, make("n%d.example" % number)), "--tlp", "green", "--to", "self")
        check(result.code == OK and where in said(result), "case %d is taken, and its report has: %s" % (number, where), result)
    both = zipped({"TLP-RED/a.txt": "one.example\n", "b.txt": "two.example\n".encode("utf-16")})
    node("publish", written(place, "both.zip", both), "--member", "*.txt", "--tlp", "green", "--to", "self")
    wanted = {"n%d.example" % number: case[2] for number, case in enumerate(cases)}
    check_equal(labels(node), {**wanted, "one.example": "RED", "two.example": "GREEN"}, "each value has the label that covers it")

    publish = ("publish", written(place, "odd.zip", beside("README", "TLP:PURPLE\nPAP:RED")("odd.example")), "--tlp", "green",
               "--to", "self")
    result = node(*publish)
    check(result.code == REFUSED and "TLP:PURPLE" in said(result) and "odd.example" not in labels(node),
          "a marking that is not understood refuses the input", result)
    check_equal((node(*publish, "--marking", "TLP:PURPLE=TLP:AMBER").code, labels(node).get("odd.example")), (OK, "AMBER"),
                "until the operator explains it")
    check("PAP:RED" in json.dumps(node.feed()), "the read-me's PAP binds too", node.feed()[-1])
    for path in (written(place, "TLP-RED/r.txt", "It calls hxxp://bad[.]example.com/a"),
                 written(place, "r.zip", zipped({"r TLP-RED.txt": "It calls hxxp://bad[.]example.com/a"}))):
        check("TLP:RED" in comity("extract", path).text, "extract gives the label to each row", path)
    node("case", "open", "K-1", "--purpose", "fraud", "--legal-basis", "order 7", "--retain-until", "90d")
    result = node("case", "add", "K-1", written(place, "TLP-RED/own.txt", "own.example\n"), "--tlp", "green")
    check("TLP:RED stands in" in said(result), "a case's records get it too", result)
    with server(lambda request: (200, {}, b"fetched.example\n")) as url:
        code, row = fetch(node, "add", "list", url + "TLP%2DRED/list.txt")
    check_equal((code, labels(node).get("fetched.example")), (OK, "RED"), "a download's name is its address's path", row)


@story
def layouts(place):
    """lint saves a layout; publish and fetch use it by header, file name or option."""
    node = alone(place)
    table = written(place, "week-things.csv", FINDINGS % "one.example")
    result = node("lint", table, "--column", "Thing=domain", "--save-layout", "things")
    check_equal(result.code, OK, "lint saves it", result)
    shown = node("lint", table, "--json").value
    check_equal((shown["layout"], [each["kind"] for each in shown["columns"]]), ("things", ["none", "domain", "description"]),
                "and shows it")
    node("publish", table, "--tlp", "green", "--to", "self")
    check_equal(sorted(blocked(node)), ["one.example"], "publish finds it by the header")
    other = written(place, "other.csv", "ip,note\n45.9.1.1,x\n")
    saving = ("--save-layout", "things")
    codes = [node(*words).code for words in (("lint", other, *saving), ("lint", table, "--column", "Remark=none", *saving))]
    check_equal(codes, [REFUSED, OK], "only its own table replaces it")
    codes = [node(*words).code for words in (("lint", table, "--layout", "nonesuch"), ("publish", table, "--to", "self", *saving))]
    check_equal(codes, [USAGE, USAGE], "an unknown name, and saving while publishing, are errors")
    own = place.path("own.yaml")
    comity("lint", table, "--column", "Thing=domain", "--save-layout", own)
    check("domain 1" in comity("lint", table, "--layout", own).text, "a file needs no node")

    with server(lambda request: (200, {}, (FINDINGS % "two.example").encode())) as url:
        code, row = fetch(node, "add", "list", url + "week-scans.csv")
        check_equal((code, sorted(blocked(node))), (OK, ["one.example", "two.example"]), "fetch finds it by the header", row)
        check('--column "Seen by=ip"' in node("fetch", "show", "list").text, "and names the indicators that it leaves out", row)
        with open(os.path.join(node.dir, "layouts", "scans.yaml"), "w", encoding="utf-8") as file:
            file.write("version: 1\nfiles: '*-scans.csv'\ncolumns: {Seen by: ip, Thing: none, Remark: none}\n")
        result = node("lint", "-", input=(FINDINGS % "one.example").encode())
        check(result.code == REFUSED and "--layout" in result.text, "without a name, the user has to decide", result)
        code, row = fetch(node, "add", "list", url + "week-scans.csv", "--replace", "--every", "2h")
        check("45.9.9.9" in json.dumps(labels(node)), "the file's name decides", row)
        code, row = fetch(node, "add", "named", url + "week-scans.csv", "--layout", "things")
        check(code == OK and 'layout \\"things\\"' in json.dumps(row), "unless the user does", row)


@story
def layouts_restored(place):
    """A restored node would otherwise guess again, and might take the column that a layout leaves out."""
    node = backing_up(place).start()
    table = written(place, "things.csv", FINDINGS % "one.example")
    node("lint", table, "--column", "Thing=domain", "--save-layout", "things")
    now(node)
    check_equal(node("backup", place.path("copy")).code, OK, "a backup by hand")
    node.stop()
    for name, source in (("first", node.folder), ("second", place.path("copy"))):
        words = ("--dir", place.path(name))
        result = comity("restore", source, "--key", os.path.join(node.dir, "root.key"), *words, env=node.env)
        check_equal(comity("lint", table, "--json", *words).value.get("layout"), "things", "the %s heir has it" % name, result)


main()
