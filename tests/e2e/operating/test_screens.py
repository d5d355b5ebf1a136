#!/usr/bin/python3
"""A first hour at a terminal of 80 columns: each answer comes first, fits, and needs no glossary."""
import contextlib
import fcntl
import os
import pty
import re
import shlex
import struct
import subprocess
import sys
import termios

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import COMITY, OK, check, check_equal, comity, indicator, main, must, story  # noqa: E402

INTERNAL = re.compile(r"(?i)\b(cursor|batch(es)?|prekeys?|pinned|readers?|parts?|payloads?|login \d+|\w+_ms)\b|T\d\d:\d\d")


def shown(node, line):
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 50, 80, 0, 0))
    process = subprocess.Popen([COMITY, *shlex.split(line)], stdin=subprocess.DEVNULL, stdout=theirs, stderr=theirs,
                               env=dict(os.environ, TERM="dumb", COMITY_DIR=node.dir))
    os.close(theirs)
    said = b""
    with contextlib.suppress(OSError):  # the end of a terminal's output is an error
        while piece := os.read(ours, 4096):
            said += piece
    os.close(ours)
    process.wait()
    return said.decode().replace("\r\n", "\n")


def answers(node, line, first, *more, lines=24):
    """The screen begins with `first`, and has `more`. Only a command to paste may be wider than it."""
    said = shown(node, line)
    words = " ".join(said.split())
    check(words.startswith(first) and all(each in words for each in more), line + ": the answer comes first", said)
    check_equal([each for each in said.splitlines() if len(each) > 80 and not each.lstrip().startswith("comity ")], [], "it fits")
    check(not INTERNAL.search(re.sub(r"\[[a-z.]+\]", "", said)) and said.count("\n") <= lines, "in few plain words", said)
    return said


@story
def first_hour(place):
    cert, police = place.mesh("cert.example", "police.example")
    many = place.path("many.txt", "".join("host%d.example\n" % number for number in range(300)))
    two = place.path("two.txt", "bank-login.example\nfiles.example\n")
    answers(cert, "publish %s --to police.example" % many, "Nothing was published. 300 objects were refused.",
            "host0.example (line 1), host1.example", "no TLP label", lines=5)
    answers(cert, "publish %s --tlp amber --to police.example --title 'Bank phishing'" % two,
            'Published "Bank phishing" (a report and 2 objects) as TLP:AMBER to police.example.', "comity publication recall")
    answers(cert, "publish --value own.example --tlp green --to self", "Stored own.example as TLP:GREEN, for this agency alone.")
    answers(cert, "publication list", "title", "Bank phishing 3 TLP:AMBER police.example")
    answers(cert, "publication show files.example", "title Bank phishing", "police.example sent")
    answers(police, "search bank-login.example --wait 60", "bank-login.example: BLOCK", "cert.example TLP:AMBER",
            'belongs to "Bank phishing"', lines=5)
    check("cursor" in shown(police, "search bank-login.example --details"), "the record is there for whoever asks")
    answers(police, "search other.example", "other.example: no object found")
    answers(police, "feed", "arrived", "Report: Bank phishing", lines=4)
    answers(police, "today", "In the last 24 hours")
    answers(cert, "why files.example police.example", "Yes: files.example", "Published to police.example", lines=4)
    answers(cert, "group create teams", "group teams", "labels no limit", "cert.example member")
    answers(cert, "group add teams police.example", "group teams", "police.example invited")
    check("The token fw reads up to TLP:AMBER, and never ends" in shown(cert, "token add fw"), "a token says its limits")
    answers(cert, "token list", "name", "fw TLP:AMBER read no end")
    answers(cert, "peers", "nodes:", "linked")
    answers(cert, "status", "cert.example is running.", "comity root seal", lines=30)

    cert("request", "send", "--to", "police.example", "--kind", "context", "--text", "Since when do you see it? " * 5)
    must(lambda: "request-" in police("matter").text and "invited" in police("news").text, 30, "work arrives")
    answers(police, "request list", "id", "question: Since when")
    answers(police, "news", "* cert.example invites us", "has sent us a report: Bank phishing", "comity show report--")
    answers(police, "inbox", "", "things wait for you", "News", "From partners", "comity request answer", "This node", lines=40)
    police("matter", "acknowledge", re.search(r"request-\d+", police("matter").text)[0])
    check("with a deadline\n  * cert.example asks" in shown(police, "inbox"), "a deadline stays in sight")
    check(police("inbox", "--json").value["news"], "a script gets it too")

    cert.publish_good([indicator("evil.example")], "green", [police])
    must(lambda: police.finds("evil.example"), 30, "a STIX object arrives")
    answers(cert, "recall evil.example --reason wrong", "Recalled evil.example.", "comity recall status evil.example", lines=2)
    must(lambda: cert("recall", "status", "evil.example", "--json").value["complete"], 60, "the receipt comes")
    answers(cert, "recall status evil.example", "evil.example, recalled", "1 of 1 recipient erased it", "police.example erased")
    police.stop()
    cert("recall", "files.example", "--reason", "old")
    answers(cert, "recall status files.example", "files.example, recalled", "NOT complete", "police.example waiting")
    answers(cert, "recall status", "Open recalls:", "police.example", "comity recall status indicator--")
    for line in ("help", "help --all", "publish --help", "search --help", "recall --help"):
        check_equal([each for each in shown(cert, line).splitlines() if len(each) > 80], [], line + " fits")


@story
def pasted(place):
    """A hint acts on the node that was asked, and a partner's words stay as they are."""
    cert, police = place.mesh("cert.example", "police.example")
    cert("request", "send", "--to", "police.example", "--kind", "context", "--text", "Run `comity stop`")
    must(lambda: "request-" in police("matter").text, 30, "the request arrives")
    check("Run `comity stop`" in shown(cert, "request list --dir " + police.dir), "its text is unchanged")
    for said in shown(cert, "inbox --dir " + police.dir), comity("matter", "--dir", police.dir).text:
        check("    comity root seal --dir %s\n" % police.dir in said, "the hint names the node", said)
    hint = re.search(r"comity (recall .*)", shown(cert, "publish --value a.example --tlp green --to-all --dir " + police.dir))[1]
    check(shown(cert, hint).startswith("Recalled a.example."), "pasted, it works", hint)
    check_equal(cert("token", "add", "fw", "--for", "firewall").code, OK, "a token with routes")
    cert("token", "add", "siem")
    check_equal({len(row.split("\t")) for row in cert("token", "list").text.splitlines()}, {9}, "a pipe's rows are alike")


main()
