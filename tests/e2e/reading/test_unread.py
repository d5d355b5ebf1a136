#!/usr/bin/python3
"""The one reader of files, at each door: what it finds, what waits for a person, and what it refuses to unpack."""
import base64
import gzip
import json
import os
import resource
import signal
import subprocess
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from api.described import ALL, Api  # noqa: E402
from browser import Asker  # noqa: E402
from lib import COMITY, OK, REFUSED, check, check_equal, children, main, must, role, story  # noqa: E402
from reading.papers import (drawn, locked, mail, open_document, pdf, pdf_corners, rich, slides, tarred, word,  # noqa: E402
                            workbook, zipped)
from web import configure, enable, start  # noqa: E402

SECRET, ADDRESS = "night-ferry.example.net", "198.51.100.93"
PHOTOGRAPH = b"\xff\xd8\xff\xe0" + bytes(range(256)) * 4
APPLE_DOUBLE = b"\0\5\x16\7\0\2\0\0Mac OS X        \0\2\0\0\0\t\0\0\0\x32\0\0\0\x7e\0\0\0\2" + bytes(90)
GROUNDS = ("--purpose", "fraud", "--legal-basis", "Art. 3", "--retain-until", "90d")


def wrappings(text):
    plain = text.encode()
    return {"a.pdf": pdf(text), "b.pdf": pdf("See the notes.", attached=plain), "c.docx": word(text), "d.pptx": slides(text),
            "e.odt": open_document(text), "f.xlsx": workbook(text), "g.rtf": rich(text), "h.eml": mail(text),
            "i.eml": mail("See there.", attached={"a.zip": zipped({"x.txt": "Agenda", "y.docx": word(text)})}),
            "j.html": "<html><body><pre>%s</pre>" % "".join("&#%d;" % ord(each) for each in text),
            "k.tar.xz": tarred({"in/a.pdf": pdf(text), "b.txt": b"Agenda"}, "xz"), "l.txt": text.encode("utf-16-le"),
            "m.txt": b"As pasted:\n" + base64.encodebytes(plain), "n.txt": "".join("=%02X" % byte for byte in plain),
            "header.xlsx": workbook("Agenda", text),
            "picture.docx": drawn('<docPr descr="%s"/>' % text.replace("\n", "&#10;")),
            "watermark.docx": drawn('<textpath string="%s"/>' % text.replace("\n", "&#10;")),
            "o.docx": word("See the table.", **{"word/embeddings/table.xlsx": workbook(text)}),
            "p.json": '{"note": "%s"}' % "".join("\\u%04x" % ord(each) for each in text),
            "q.vcf": b"BEGIN:VCARD\r\nNOTE:" + b"\r\n ".join(bytes([byte]) for byte in plain.replace(b"\n", b"\\n")),
            "r.svg": "<svg>%s</svg>" % "".join("<text><tspan>%s</tspan></text>" % "</tspan><tspan>".join(line)
                                               for line in text.splitlines()),
            **pdf_corners(text)}


def unreadable():
    deep = b"Agenda"
    for _ in range(9):
        deep = zipped({"a.zip" if deep[:2] == b"PK" else "a.txt": deep})
    return {"scan.pdf": (pdf(None), "scan"), "annex.pdf": (pdf("Letter", None, "End"), "scan"),
            "torn.pdf": (b"%PDF-1.4 torn", "damaged"), "torn.docx": (word("Minutes")[:90], "damaged"),
            "filter.pdf": (pdf("Agenda", catalog=b"/Metadata 5 0 R", extra=(b"/Filter/FlateDecode", b"torn")), "damaged"),
            "old.doc": (b"\xd0\xcf\x11\xe0" + bytes(600), "format"), "deep.zip": (deep, "too deeply"),
            "scan.docx": (word("", **{"word/media/a.jpg": PHOTOGRAPH}), "scan"),
            "in.zip": (zipped({"a.txt": "Agenda", "scan.pdf": pdf(None)}), '"scan.pdf" in it'),
            "pgp.eml": (mail("-----BEGIN PGP MESSAGE-----\n\nhQEMA\n"), "encrypted")}


def agencies(place):
    """The first has the second's restricted values, and sends to the third."""
    nodes = place.mesh("a", "b", "c", start=False)
    for node in nodes:
        enable(node)
    configure(nodes[0], "web.second_factor", "optional")
    start(place, *nodes)
    nodes[1]("publish", "--value", SECRET, "--value", ADDRESS, "--tlp", "amber", "--to", "a")
    must(lambda: nodes[0].finds(SECRET) and nodes[0].finds(ADDRESS), 20, "the restricted values arrive")
    return nodes


def command_door(place, node):
    def send(name, content, *more):
        return node("publish", place.path(name, content), "--file", "--tlp", "green", "--to", "c", *more)

    for text, why in (("TLP:RED\nWe go in at dawn.\n", "TLP:RED stands in"), ("It calls %s at night.\n" % SECRET, "derived.")):
        results = {name: send(name, content, "--unread") for name, content in wrappings(text).items()}
        check_equal([name for name, each in results.items() if each.code != REFUSED or why not in str(each)], [], why)
    for name, content in (("scan_%s.txt" % ADDRESS, "Open"), ("a.zip", zipped({"dump-198-51-100-93_b.bin": "x"})),
                          ("b.zip", locked("TLP-RED_notes.txt")), ("c.zip", zipped({"a.txt": "x"}, b"TLP:RED")),
                          ("d.pdf", pdf("It calls night-fer-\nry.example.net")), ("e.txt", "It is TLP:\nRED"),
                          ("cells.docx", word("Date\nMonday\nTLP\nRED")), ("cells.odt", open_document("TLP\nAmber")),
                          ("cells.html", "<html><table><tr><td>TLP:</td>\n<td>RED</td></tr></table>"),
                          ("note.json", json.dumps({"note": "Monday\nTLP:RED\nWe go in."})),
                          ("link.pdf", pdf("Agenda", annotation=b"/Subtype/Link/A<</S/Launch/F(//%s/a)>>" % SECRET.encode())),
                          ("colour.pdf", pdf("Agenda", trailer=b"/Info<</TLP(Red)>>")),
                          ("f.gz", gzip.compress(b"\x7fELF\0\1\2" + SECRET.encode("utf-16-le")))):
        check_equal(send(name, content).code, REFUSED, name + " is refused")
    results = {name: (send(name, content), why) for name, (content, why) in unreadable().items()}
    check_equal([str(each) for each, why in results.values() if each.code != REFUSED or why not in str(each) or
                 "--unread" not in str(each)], [], "what cannot be read waits, and the refusal says why")
    check_equal(node.feed("--type", "file"), [], "nothing has left")
    legend = "TLP:CLEAR\n" + "Patch the server today.\n" * 40 + "The labels are TLP:\nRED, TLP:AMBER, TLP:GREEN and TLP:CLEAR.\n"
    check_equal(send("legend.pdf", pdf(legend)).code, OK, "a legend that a line's end cuts is no marking")
    for name, content in (("column.docx", word("Value\nTLP\nRed Hat's mirror\nGREEN")), ("green.docx", word("TLP\nGREEN")),
                          ("choice.pdf", pdf("A", catalog=b"/AcroForm<</Fields[<</Opt[(TLP:RED)(TLP:GREEN)]/V(TLP:GREEN)>>]>>")),
                          ("mac.zip", zipped({"a.pdf": pdf("Agenda"), "__MACOSX/._a.pdf": APPLE_DOUBLE}))):
        check_equal(send(name, content).code, OK, name + " goes")
    results = [send(name, content) for name, content in wrappings("We meet at ten in room four.\n").items()]
    check_equal([str(each) for each in results if each.code != OK or "checked" in str(each)], [], "clean files go")
    for name, content in (("a.jpg", PHOTOGRAPH), ("sample.zip", locked("a.exe")), ("cover.pdf", pdf(None, "A", "B", "C"))):
        result = send(name, content)
        check(result.code == OK and "only the name and plain strings" in str(result), name + " goes, with a note", result)
    check_equal(send("scan.pdf", pdf(None), "--unread").code, OK, "--unread is a person's yes")
    check_equal(node("publish", place.path("mine.pdf", pdf(None)), "--file", "--tlp", "green", "--to", "self").code, OK,
                "keeping never waits")
    asked = node("request", "send", "--to", "c", "--kind", "context", "--text", "Who?", "--attach", place.path("scan.pdf"))
    check(asked.code == REFUSED and "--unread" in str(asked), "an attachment waits too", asked)


def console_door(node):
    anna = Asker(node).enter("anna", "analyst", "--may", "share", "--max-label", "amber")

    def send(name, content, **more):
        status, answer = anna("file", name=name, uuid=str(uuid.uuid4()), tlp="TLP:GREEN", to="c",
                              content=base64.urlsafe_b64encode(content).rstrip(b"="), **more)
        return answer["checked"] if status == 200 else answer["id"] + answer["text"]

    check("TLP:RED stands in" in send("a.pdf", pdf("TLP:RED")), "the console reads a PDF")
    check("file.unread" not in (said := send("a.eml", mail("It calls " + SECRET))) and len(said) > 20, "and a mail", said)
    check(send("a.pdf", pdf(None), unread="b.pdf").startswith("file.unread"), "a scan waits for its own yes")
    check_equal([send("a.pdf", pdf(None), unread="a.pdf"), send("a.jpg", PHOTOGRAPH), send("a.pdf", pdf("Agenda"))],
                ["unread", "strings", "text"], "the answer says what was checked")
    _, freed = anna("file", name="a.txt", uuid=str(uuid.uuid4()), tlp="TLP:GREEN", to="c", own_source="a trap",
                    content=base64.urlsafe_b64encode(ADDRESS.encode()).rstrip(b"="))
    check_equal(freed.get("freed"), [ADDRESS + " (TLP:AMBER of b)"], "and what an own source has freed")


def api_door(node):
    api = Api(node, "soar", *ALL)

    def artifacts(contents):
        return [{"type": "artifact", "spec_version": "2.1", "id": "artifact--%s" % uuid.uuid4(),
                 "payload_bin": base64.b64encode(each).decode()} for each in contents]

    def gone(objects, **more):
        before = len(node.feed("--type", "artifact"))
        api.ask("publish", content=json.dumps({"type": "bundle", "objects": objects}), tlp="TLP:GREEN", to=["c"], **more)
        return len(node.feed("--type", "artifact")) - before

    def accepted(content, **more):
        return gone(artifacts(content[at:at + (128 << 10)] for at in range(0, len(content), 128 << 10)), **more)

    def scattered(text, order, **more):
        parts = artifacts(each.encode() for each in (text[:2], text[2:5], text[5:]))
        file = {"type": "file", "spec_version": "2.1", "id": "file--%s" % uuid.uuid4(), "name": "a.txt",
                "x_comity_parts": [each["id"] for each in parts]}
        return gone([(parts + [file])[number] for number in order], **more)

    long = os.urandom(200_000)
    check_equal([accepted(pdf("TLP:RED")), accepted(word(SECRET)), accepted(pdf(SECRET, padding=long)), accepted(pdf(None))],
                [0] * 4, "an artifact is read, also in several parts")
    check_equal([accepted(pdf(None), unread=True), accepted(pdf("Agenda at www.example.org", padding=long)), accepted(PHOTOGRAPH)],
                [1, 2, 1], "what may go, goes")
    check_equal([scattered(text, order) for order in ((3, 2, 0, 1), (1, 3, 0, 2), (2, 1, 0, 3))
                 for text in ("TLP:RED", SECRET, "Agenda")], [0, 0, 3] * 3, "parts are put together, in whatever order they come")
    check_equal([scattered("Agenda", (0, 3)), scattered("Agenda", (0, 3), unread=True)], [0, 1], "a file without a part is unread")
    part = {"type": "artifact", "spec_version": "2.1", "id": "artifact--%s" % uuid.uuid4(),
            "payload_bin": base64.b64encode(slides("TLP:RED")).decode()}
    said = node("publish", "-", "--tlp", "green", "--to", "c", input=json.dumps(part).encode())
    check("TLP:RED stands in the text, so" in str(said), "the refusal of a file without a name is a sentence", said)
    check("x_comity_words" not in json.dumps(node.feed()), "as it was given")


def unpackers(node):
    web = node.pid_of("web")
    os.kill(children(web)[0], signal.SIGKILL)
    must(lambda: not os.path.exists("/proc/%d" % web), 20, "the web process ends with its unpacker")
    must(lambda: any(role(pid).endswith("--role web") for pid in children(node.process.pid)) and children(node.pid_of("web")), 20,
         "both start again")
    helpers = children(node.pid_of("web")) + children(node.pid_of("engine"))
    node.stop()
    check_equal([pid for pid in helpers if os.path.exists("/proc/%d" % pid)], [], "a node that stops leaves no zombie")


@story
def doors(place):
    """A marking or a partner's restricted value is found in each wrapping, and what cannot be read waits for a yes."""
    node, _, _ = agencies(place)
    command_door(place, node)
    console_door(node)
    api_door(node)
    unpackers(node)


@story
def kept(place):
    """The engine's own unpacker reads what is added to a case, and the search finds her in each wrapping."""
    node = place.alone("a")
    node("case", "open", "K-1", *GROUNDS)
    files = {**wrappings("Statement of Jürgen Öster-\nmann.\n"), "scan.pdf": pdf(None), "p.jpg": PHOTOGRAPH,
             "q.docx": word("Agenda")}
    for name, content in files.items():
        check_equal(node("case", "add", "K-1", place.path(name, content), "--file").code, OK, name + " is kept without a question")

    def listed():
        found = node("ledger", "subject", "Jürgen Östermann", "--json").value
        return [[name for name in files if name in json.dumps(found[part])] for part in ("linked", "unread")]

    must(lambda: listed()[1] == ["scan.pdf"], 30, "only the scan stays unread", listed)
    check_equal(listed()[0], list(files)[:-3], "the others that name him are found")


@story
def bombs(place):
    """They are refused quickly, and by their own fault, although the command may map only 600 MB."""
    node, _ = place.mesh("a", "b")
    zeros = gzip.compress(bytes(1 << 20)) * 4000
    nested = b"From: a@example.org\nMIME-Version: 1.0\n" + b"Content-Type: message/rfc822\n\n" * 100_000 + b"\nHello\n"
    parts = b"From: a@example.org\n" + b"".join(b"Content-Type: multipart/mixed; boundary=%d\n\n--%d\n" % (n, n)
                                                for n in range(50_000))
    sanitized = "build-san" in COMITY  # the sanitizers map terabytes
    for name, content, why in (("a.gz", gzip.compress(zeros), "unpacks to more"),
                               ("a.docx", word("", big=bytes(40 << 20)), "unpacks"),
                               ("a.zip", zipped({str(n): zeros[:40_000] for n in range(200)}), "unpacks to more"),
                               ("a.eml", nested, "too deeply"), ("b.eml", parts, "too deeply")):
        before = sum(os.times()[2:4])
        words = ["publish", place.path(name, content), "--file", "--tlp", "green", "--to", "b", "--dir", node.dir]
        result = subprocess.run([COMITY, *words], capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL,
                                preexec_fn=None if sanitized else lambda: resource.setrlimit(resource.RLIMIT_AS, (600 << 20,) * 2))
        used = sum(os.times()[2:4]) - before
        check(result.returncode == REFUSED and why in result.stderr and (used < 5 or sanitized), name + " is refused", result, used)


main()
