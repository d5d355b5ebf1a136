#!/usr/bin/python3
"""Somebody guesses the command line: shared verbs, options before the command, a verb where a path belongs, and errors in JSON."""
import json
import os
import pty
import socket
import struct
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import COMITY, NOT_FOUND, NOT_RUNNING, OK, USAGE, check, check_equal, comity, main, must, story  # noqa: E402


@story
def shared_verbs(place):
    node, partner = place.alone("cert.example"), place.node("police.example", relayed=False)
    node.trust(partner)
    for noun in "trust node token user client group case request alert agreement permission evidence".split():
        # The state of a link may change between two commands.
        must(lambda noun=noun: (node(noun).code, node(noun).text) == (OK, node(noun, "ls").text), 20, "`%s` lists" % noun)
    for name in ("wall", "siem"):
        check_equal(node("token", "create", name).code, OK, "`create` adds")
        check_equal(node("user", "create", name, "--role", "reader").code, OK, "also a user")
        key = node("client", "keygen", os.path.join(node.dir, name + ".key"), "--json").value["key"]
        check_equal(node("client", "add", "--dir", node.dir, name, key).code, OK, "a client")
    for noun, name in (("token", "siem"), ("user", "siem"), ("client", "siem"), ("trust", "police.example")):
        check_equal(node(noun, "show", name, "--json").value["name"], name, "`%s show` has the one" % noun)
        check(name in node(noun, "show", name).text and "wall" not in node(noun, "show", name).text, "in words too")
        missing = node(noun, "show", "nobody", "--json")
        check_equal((missing.code, missing.out), (NOT_FOUND, b""), "and no other")
    with open(os.path.join(node.dir, "hooks.yaml"), "w", encoding="utf-8") as file:
        file.write("version: 1\nhooks:\n  dns:\n    file: %s.rpz\n    format: rpz\n    max-label: TLP:GREEN\n" % node.dir)
    node("hook", "reload")
    must(lambda: node("hook", "show", "dns").code == OK, 30, "`hook show` has the hook")
    check_equal(node("node", "show", "self", "--json").value, node("node", "list", "--json").value[0], "a node")
    check_equal([node("token", "revoke", "wall").code, node("token", "rm", "siem").code], [OK, OK], "two words for `remove`")
    check_equal(node("token", "--json").value, [], "both tokens are gone")
    check_equal([node("case", "create", "heron").code, node("case", "show", "heron").code], [OK, OK], "`create` opens")
    for line, verb in (("case delete heron", "erase"), ("node rm self", "revoke"), ("token lsit", "list")):
        done = node(*line.split())
        check(done.code == USAGE and "did you mean '%s'" % verb in done.err.decode(), "only a suggestion: " + verb, done)
    check_equal(comity("--json", "--dir", node.dir, "case", "show", "heron").value["name"], "heron", "options before the command")
    check_equal(comity("--dir=/nowhere", "case", "--dir", node.dir).code, OK, "the later --dir counts")


@story
def near_misses(place):
    node = place.alone("cert.example")
    for line, hint in (("partners", "did you mean 'trust'"), ("whoami", "did you mean 'card show'"),
                       ("publish --value a.example --expires 7d", "did you mean '--valid-for'"),
                       ("token add wall --ttl 7d", "did you mean '--until'"), ("today --since 2d", "did you mean '--hours'"),
                       ("export --format csv", "usage: comity export FORMAT"), ("config get backup", "backup.folder, backup.other"),
                       ("feed --filter arrived>7d", "age < 7d"), ("feed --follow --out x", ">> FILE"),
                       ("feed --subscription s --out x", ">> FILE")):
        done = node(*line.split())
        check(done.code != OK and hint in done.err.decode(), "`%s` is told the way" % line, done)


@story
def one_of_a_list(place):
    node, _ = place.mesh("cert.example", "police.example")
    node("token", "add", "wall")
    node("publish", "--value", "one-host.net", "--value", "two-host.net", "--value", "late-host.net", "--tlp", "amber", "--to-all")
    path = node.dir + ".lines"
    check_equal(node("feed", "--json", "--out", path).out, b"", "--out prints nothing")
    with open(path, encoding="utf-8") as file:
        lines = file.read()
    check_equal(lines, node("feed", "--json").text, "the file has the feed")
    first, second, third = (json.loads(line)["object"]["id"] for line in lines.splitlines())
    for held in (first, second):
        node("evidence", "hold", held, "--order", "17/31")
        node("permission", "grant", held, "--for", "police.example", "--to", "ab" * 32)
    for noun, key, field, what, other in (("evidence", "holds", "object", second, third),
                                          ("grant", "grants", "name", "wall", "none"),
                                          ("permission", "permissions", "object", second, third)):
        check_equal([row[field] for row in node(noun, "show", what, "--json").value[key]], [what], "`%s show` has the one" % noun)
        check(what in node(noun, "show", what).text, "in words too")
        check_equal(node(noun, "show", other).code, NOT_FOUND, "and no other")
    check_equal(node("news", "show", "1").code, NOT_FOUND, "there is no news")
    check_equal(node("recall", third, "--reason", "mistake").code, OK, "a recall")
    check("mistake" in node("recall", "show", third).text, "`recall show` is its status")
    check_equal(node("recall", "list").code, OK, "`recall list` too")
    check_equal(node("recall", "list", "--reason", "mistake").code, NOT_FOUND, "with a reason the word is an id, as ever")


@story
def a_verb_is_no_path(place):
    node = place.alone("cert.example")
    folder = node.dir + "-desk"
    os.mkdir(folder)
    ours, theirs = pty.openpty()

    def backup(word, stream):
        return subprocess.run([COMITY, "backup", word, "--dir", node.dir], cwd=folder, stdin=stream, stdout=stream,
                              stderr=subprocess.PIPE, text=True, check=False)

    for word, named in (("list", "comity status"), ("now", "backup --now"), ("drill", "backup --drill"), ("help", "help backup")):
        done = backup(word, theirs)
        check(done.returncode == USAGE and named in done.stderr and "./" + word in done.stderr, "refused: " + word, done.stderr)
    check_equal(os.listdir(folder), [], "and nothing is copied")
    check("single copy" not in node("status").text, "the status knows no copy")
    check_equal(backup("./now", theirs).returncode, OK, "a path is taken")
    for word in "list", "verify", "monday":
        check_equal(backup(word, subprocess.DEVNULL).returncode, USAGE, "a script is refused too: " + word)
    check_equal(os.listdir(folder), ["now"], "only that copy is there")
    line = [line for line in node("status").text.splitlines() if "single copy" in line][0]
    check(os.path.realpath(folder) + "/now" in line and "on the node's own disk" in line, "the status has the last", line)
    os.close(ours)
    os.close(theirs)


@story
def errors_in_json(place):
    node = place.alone("cert.example")

    def error(done):
        said = json.loads(done.err.splitlines()[-1])
        check(said["exit_code"] == done.code and said["error"], "the line has the exit code and a sentence", said)
        return said["id"]

    node("case", "open", "heron")
    node("case", "close", "heron")
    closed = ("case", "add", "heron", "--value", "late.example")
    check_equal(error(node(*closed, "--json")), "case.closed", "the node's refusal has its id")
    check(b"case.closed" not in node(*closed).err, "without --json there are only words")
    for line in (["status", "--bogus", "--json"], ["--json", "sattus"], ["token", 'x"\udcff\n', "--json"]):
        check_equal(error(comity(*line)), "command.usage", "a wrong line: %a" % line)
    nothing = node("search", "nothing.example", "--json")
    check(nothing.code == NOT_FOUND and b"exit_code" not in nothing.err, "no match is no error", nothing)
    node.stop()
    stopped = node("group", "--json")
    check_equal((stopped.code, error(stopped)), (NOT_RUNNING, "command.not-running"), "a stopped node")


@story
def refusals_have_ids(place):
    """A refusal has its id, whatever tag the client has given its request."""
    node = place.alone("cert.example")
    ask_case, body = 161, b"\x92\xa5close\xa4none"
    for tag in 1, (1 << 48) + 1:
        with socket.socket(socket.AF_UNIX) as control:
            control.settimeout(30)
            control.connect(os.path.join(node.dir, "control.sock"))
            control.sendall(struct.pack(">IHHQ", len(body), ask_case, 0, tag) + body)
            with control.makefile("rb") as stream:
                size, kind, _, answered = struct.unpack(">IHHQ", stream.read(16))
                check_equal((kind, answered, b"case.unknown" in stream.read(size)), (101, tag, True), "tag %d" % tag)


main()
