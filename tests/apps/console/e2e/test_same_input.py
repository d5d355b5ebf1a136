#!/usr/bin/python3
"""One intake: the command, a stream, the console and a fetched list get the same values, labels and counts from the same text."""
import collections
import contextlib
import csv
import functools
import http.server
import json
import os
import sys
import threading

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import one_time_codes  # noqa: E402
import web  # noqa: E402
from browser import Asker  # noqa: E402
from lib import OK, REFUSED, check_equal, comity, main, story  # noqa: E402

# Each door gets names of its own, in place of DOOR. The columns: text, labels by name, refused lines, and whether it is a stream.
TEXTS = (
    ("a.DOOR.example\nno value\nb[.]DOOR[.]example\n", {"a": "GREEN", "b": "GREEN"}, 1, True),
    ("k.DOOR.example\n~~l.DOOR.example~~\n<del>m.DOOR.example</del>\n", {"k": "GREEN"}, 2, True),
    ("domain,verdict\nn.DOOR.example,malicious\no.DOOR.example,legitimate\n", {"n": "GREEN"}, 1, False),
    ('{"type": "indicator", "spec_version": "2.1", "id": "indicator--00000000-0000-4000-8000-000000000001", "pattern_type": "stix",'
     '"created": "2020-01-01T00:00:00.000Z", "modified": "2020-01-01T00:00:00.000Z", "valid_from": "2020-01-01T00:00:00Z",'
     '"valid_until": "2020-02-01T00:00:00Z", "pattern": "[domain-name:value = \'p.DOOR.example\']"}\n', {}, 1, False),
    ("||c.DOOR.example^\n||d.DOOR.example^$script\n", {"c": "GREEN"}, 1, True),
    ("e.DOOR.example\nf.DOOR.example\n# TLP:AMBER\n", {"e": "AMBER", "f": "AMBER"}, 0, False),
    ("Domain;TLP\ng.DOOR.example;amber\nh.DOOR.example;\ni DOOR;\n", {"g": "AMBER", "h": "GREEN"}, 1, False),
    ("[resolver]\nport = 53\nmode=strict\nj.DOOR.example\n", {}, 1, False),
)
BOTH = "left_out_and_refused"
MAIL = "Received: by mx.own.example\nFrom: a@lure.example\nTo: desk@own.example\n\nhttp://lure.example/x\n"


def sharing(place):
    node, partner = web.web_mesh(place, "cert.example", "police.example")
    anna = Asker(node).enter("anna", "analyst", "--may", "share")
    one_time_codes.enrol(anna)
    return node, partner, anna


def stored(node, door):
    rows = csv.DictReader(node("export", "csv", "--quiet").out.decode().splitlines())
    return {row["value"].split(".")[0]: row["label"][len("TLP:"):] for row in rows if "." + door + "." in row["value"]}


@contextlib.contextmanager
def served(folder):
    """Yields the address under which the folder's files are served on the loopback."""
    class Quiet(http.server.SimpleHTTPRequestHandler):
        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Quiet, directory=folder)) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield "http://127.0.0.1:%d/" % server.server_port
        finally:
            server.shutdown()


@story
def same_input(place):
    """Lists and tables give the same at each door. The console takes no values out of a mail's source or a document's bytes."""
    node, partner, anna = sharing(place)

    def command(text, *more):
        last = node("publish", "-", "--tlp", "green", "--to", partner.name, "--json", *more, input=text.encode())
        reports = [json.loads(line) for line in last.out.splitlines()]
        account = {key: sum(report[key] for report in reports) for key in ("accepted", "refused")}
        check_equal(last.code, REFUSED if account["refused"] else OK, "the exit code", last)
        return dict(account, **{key: [each for report in reports for each in report.get(key, [])] for key in ("left_out", BOTH)})

    def linted(text):
        report = comity("lint", "-", "--tlp", "green", "--json", input=text.encode()).value
        return dict(report, accepted=report["objects_read"])

    def fetched(text):
        name = "list%d" % len(os.listdir(place.path("www")))
        place.path("www/" + name, text)
        with served(place.path("www")) as address:
            row = node("fetch", "add", name, address + name, "--tlp", "green", "--to", partner.name, "--json").value["lists"][0]
        return dict(row, accepted=row["objects"])

    os.makedirs(place.path("www"))
    doors = {"command": command, "lint": linted, "fetch": fetched,
             "stream": lambda text: command(text, "--follow"),
             "console": lambda text: anna("share", step="send", text=text, tlp="green", to=partner.name)[1]}
    first = {}
    for door, give in doors.items():
        wanted = {}
        for text, labels, refused, streams in TEXTS:
            if door == "stream" and not streams:
                continue
            account = give(text.replace("DOOR", door))
            if door != "fetch":  # an edition refuses nothing that it leaves out
                check_equal((account["accepted"], account["refused"]), (len(labels), refused), "the %s counts %r" % (door, text))
            left_out = collections.Counter()
            for each in account["left_out"] + account.get(BOTH, []):
                left_out[each["reason"]] += each["count"]
            told = (account["accepted"], account["refused"] - sum(each["count"] for each in account.get(BOTH, [])), left_out)
            check_equal(told, first.setdefault(text, told), "the %s gives the same account of %r" % (door, text))
            wanted.update({} if door == "lint" else labels)
        check_equal(stored(node, door), wanted, "the values and labels of the %s" % door)
    for text in (MAIL, "\n" + MAIL, "PK\x03\x04 part.example", "%PDF-1.7 part.example"):
        check_equal(anna("share", step="read", text=text, prose="yes")[1].get("error"), "ERR_FORMAT", "%r is no prose" % text)
        check_equal(anna("share", step="read", text=text, tlp="green")[1]["accepted"], 0, "nor a list")


@story
def persons(_):
    """`lint` reads a table of persons without a node as `publish` would, with --personal."""
    table = "Прізвище;Ім'я;Дата народження\nЗразок;Ольга;01.02.1990\n".encode()
    check_equal([comity("lint", "-", *more, input=table).code for more in ([], ["--personal"])], [REFUSED, OK], "only then")


main()
