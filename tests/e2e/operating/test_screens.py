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
from lib import COMITY, NOT_FOUND, OK, USAGE, check, check_equal, comity, indicator, main, must, story  # noqa: E402

INTERNAL = re.compile(r"(?i)\b(cursor|batch(es)?|prekeys?|(un)?pinned|seq|pid"
                      r"|readers?|parts?|payloads?|login \d+|\w+_ms)\b|T\d\d:\d\d")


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
    wide = [each for each in said.splitlines() if len(each) > 80 and not each.lstrip().startswith(("comity ", "sudo ", "/"))]
    check_equal(wide, [], "it fits")
    prose = re.sub(r"\[[a-z.]+\]|(role|reading) +reader", "", said)  # without the names of rules and of a role
    check(not INTERNAL.search(prose) and said.count("\n") <= lines, "in few plain words", said)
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
    answers(cert, "group add teams police.example", "group teams", "police.example invited", "gets the group's objects already")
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
    check(shown(cert, hint.replace("TEXT", "wrong")).startswith("Recalled a.example."), "pasted, it works", hint)
    check_equal(cert("token", "add", "fw", "--for", "firewall").code, OK, "a token with routes")
    cert("token", "add", "siem")
    check_equal({len(row.split("\t")) for row in cert("token", "list").text.splitlines()}, {9}, "a pipe's rows are alike")


@story
def after_a_recall(place):
    """The value is erased, so a recipient learns of it by naming it, and the author by the id's first digits."""
    cert, police = place.mesh("cert.example", "police.example")
    publish = "publish --value gone.example --tlp green --to police.example"
    for value in "gone.example", "kept.example", "erased.example":
        cert(*publish.replace("gone.example", value).split())
    must(lambda: police.finds("erased.example"), 30, "three values arrive")
    digits = re.search(r"indicator--(\w{8})", cert("search", "gone.example", "--json").text)[1]
    hint = re.search(r"comity (recall .*)", shown(cert, publish.replace("gone", "late")))[1]
    answers(cert, hint, "comity recall: TEXT is a placeholder")
    check(cert.finds("late.example"), "a hint that was pasted whole recalls nothing")
    cert("recall", "erased.example", "--reason", "the law", "--erasure")
    cert("recall", "gone.example", "--reason", "wrong")
    must(lambda: cert("recall", "status", "gone.example", "--json").value["complete"], 60, "the receipt comes")
    for line in "news", "inbox":
        check("comity search --stdin --recalled < FILE" in shown(police, line), line + " says how to find the values")
    answers(police, "search gone.example", "gone.example: no object found cert.example recalled this value just now")
    answers(police, "show gone.example", "cert.example recalled this value")
    check("recalled" not in shown(police, "search erased.example"), "an erased value is not confirmed")
    listed = police("search", "--stdin", "--recalled", input=b"kept.example\ngone[.]example\nerased.example\nother.example\n")
    check_equal((listed.code, [row.split("\t")[:2] for row in listed.text.splitlines()]),
                (OK, [["gone[.]example", "cert.example"]]), "a tool's list is searched for them")
    check_equal(police("search", "--stdin", "--recalled", input=b"kept.example\n").code, NOT_FOUND, "a clean list gives 1")
    answers(cert, "recall status " + digits, "comity recall: note: " + digits, "1 of 1 recipient erased it")
    said = shown(cert, "recall status gone.example --details")
    check(re.search(r"\nrecipient +police.example\nnode +\w{32}\nstate +erased\n", said), "each node has its lines", said)
    check_equal(cert(*publish.split(), "--again", digits, "--json").value["accepted"], 1, "--again takes the id's first digits")
    twins = [dict(indicator("twin%d.example" % i), id="indicator--aaaaaaaa-0000-4000-8000-00000000000%d" % i) for i in (1, 2)]
    cert.publish_good(twins, "green", [police])
    cert("recall", twins[0]["id"], "--reason", "wrong")
    check(b"ambiguous" in cert(*publish.split(), "--again", "aaaaaaaa").err, "unless two ids begin so")
    police.stop()
    cert("recall", "kept.example", "--reason", "old")
    answers(cert, "recall status", "Open recalls:", "Indicator, recalled just now", "comity recall status VALUE")
    must(lambda: "no link with police.example" in shown(cert, "status"), 30, "the partner is missed")
    check_equal(shown(cert, "status").count("* no link"), 1, "as one problem")


@story
def plain_answers(place):
    cert, police, court = place.mesh("cert.example", "police.example", "court.example")
    answers(police, "trust remove court.example", "court.example is no longer trusted")
    answers(police, "trust remove court.example", "comity trust: no agency is trusted as")
    answers(cert, "publish --value 10.1.2.3 --tlp green --to police.example", "Published",
            "10.1.2.3: a private or reserved address")
    values = place.path("values.txt", "http://pages.example/login\n")
    check("private" not in shown(cert, "publish %s --tlp green --to police.example --title 'Bank phishing'" % values), "no other")
    cert("alert", "send", "--to", "police.example", "--kind", "warning", "--text", "One\ntwo `comity stop`",
         "--tlp", "amber", "--until", "2d")
    cert("group", "create", "teams")
    cert("group", "add", "teams", "police.example", court.name)
    must(lambda: "court" in cert("group", "show", "teams").text and "invites" in shown(police, "news"), 30, "all arrives")
    answers(police, "search pages.example", "pages.example: no object found",
            "But cert.example has reported http://pages.example/login", "comity search pages.example --below")
    answers(police, "search phishing", "phishing: 1 object found", "the exit code is 1")
    check_equal([police("search", word).code for word in ("pages.example", "phishing")], [NOT_FOUND] * 2, "as the manual says")
    must(lambda: "unknown (" in shown(police, "group show teams"), 30, "the roster arrives")
    answers(police, "group show teams", "group teams", "not trusted here", "comity group join teams")
    answers(police, "group list", "name", "no limit invited")
    answers(cert, "group list", "name", "no limit member")
    check("\tmember\t" in police("group", "list").text, "a pipe says member")
    police("group", "join", "teams")
    must(lambda: "group join" not in shown(police, "group show teams"), 30, "a member needs no hint")
    answers(police, "group list", "name", "no limit member")
    terms = ("agreement: Ports\nparties: [self, police.example]\nuntil: 2099-01-01T00:00:00Z\nclauses: [{from: any, to: any, "
             "label_max: TLP:AMBER}]\n")
    for more, after in ("", "sharing is refused"), ("on_end: policy\n", "the policy alone decides"):
        made = cert("agreement", "propose", place.path("terms.yaml", terms + more), "--json").value["id"]
        said = shown(cert, "agreement show " + made)
        check(re.search("afterwards +" + after, said) and "comity:" not in said, "an agreement says what holds after it", said)
    answers(police, "alert list", "*", "warning from cert.example (TLP:AMBER, just now", '"One two `comity stop`"')
    answers(police, "publication list --received", "title", "Bank phishing 2 TLP:GREEN", lines=4)
    check("One\\x0atwo" in police("alert", "list").text, "but in a pipe")
    answers(police, "card show", "Agency police.example")
    check(re.match(r"From cert.example, TLP:GREEN, arrived just now:\n\{.*\}\n$", shown(police, "get 10.1.2.3")),
          "get has no cursor")
    answers(cert, "ledger", "row", "sent 1 object (TLP:GREEN) to police.example", lines=60)
    answers(police, "ledger show --kind in", "row", "received 1 object from cert.example")
    answers(police, "ledger verify", "The ledger is whole")
    check("seq: " in shown(police, "ledger --details"), "the numbers are there for whoever asks")
    for name, options, job in (("anna", "--job casework,warning", "casework,warning"), ("bert", "--role reader", "reading"),
                               ("cleo", "--role operator --may act", "custom")):
        cert("user", "add", name, *options.split())
        answers(cert, "user show " + name, "user %s job %s role" % (name, job))
    answers(cert, "user list", "name job", "anna casework,warning", lines=4)


@story
def forgiving(place):
    """A line that is nearly right works, or says how to write it."""
    node = place.node("cert.example")
    for line, hint in (("search a.example b.example", "    'a.example b.example'"),
                       ("publish list.txt --to a b --tlp green", "--to a,b"), ("publish --to a b list.txt", "--to a,b"),
                       ("publish --value x.example --to a b", "--to NAME,NAME"),
                       ("recall x.example --reason a false positive", "--reason 'a false positive'")):
        said = node(*line.split())
        check(said.code == USAGE and hint.encode() in said.err, line + " gets a hint", said)
    other = place.path("other")
    comity("init", "--dir", other, "--agency", "other.example", "--no-passphrase", "--listen", "127.0.0.1:7447")
    comity("config", "set", "advertise", "a.example:7447, b.example:7447", "--dir", other)
    settings = comity("config", "--json", "--dir", other).value
    check_equal((settings["listen"], settings["advertise"]), ("tcp://127.0.0.1:7447", "tcp://a.example:7447,tcp://b.example:7447"),
                "tcp:// may be left out")
    node.start()
    answers(node, "config set backup.folder PATH", "comity config: PATH is a placeholder")
    answers(node, "config set backup.folder " + place.path("no/such/folder"), "", "does not exist", "sudo install -d")
    folder = place.path("backups")
    answers(node, "config set backup.folder " + os.path.relpath(folder), "", "Created", "own disk", "restart",
            "comity backup --now")
    answers(node, "backup --now", "", "takes effect after a restart")
    node.stop()
    node.start()
    check(node("backup", "--now").code == OK and os.listdir(folder), "one call and a restart set up the backup")


main()
