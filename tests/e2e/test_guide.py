#!/usr/bin/python3
"""Officers find the command for what they want to do by `comity help` and their own words, and every command that it names
exists. The examples in each command's help work as they stand."""
import contextlib
import http.server
import json
import os
import pty
import re
import shlex
import shutil
import signal
import subprocess
import threading
import time

from lib import COMITY, PATIENCE, alive, bundle, check, check_equal, comity, free_port, indicator, main, must, story

# What an officer asks for, and what the answer must name.
ASKED = {
    "wanted person": "alert send --kind wanted",
    "first contact": "invite",
    "quarantine": "held list",
    "fix wrong": "correct OBJECT-ID",
    "suspect": "case add",
    "deconfliction": "hit deconflict",
    "no record": "request answer ID --none",
    "police": "case open",
    "campaign": "related",
    "report": "extract",
    "false positive": "sighting",
    "treaty": "agreement propose",
    "operation": "group create",
    "leave operation": "group leave",
    "raid": "group task",
    "urgent": "request send",
    "license plate": "request send",
    "mistake": "recall",
    "citizen": "ledger subject",
    "erase": "ledger erase",
    "auditor": "ledger",
    "second person": "matter confirm",
    "how do I send a photo": "publish photo.jpg --file",
    "add agency operation": "group add",
    "password": "user add",
    "grading": "publish FILE",
    "find person": "search",
    "Court": "permission ask",
    "firewall": "export nftables",
    "dns": "export rpz",
    "csv": "publish findings.csv",
    "why did partner not get": "why OBJECT-ID",
    "take a node out of service": "node revoke",
    "restore backup": "restore",
    "forgotten passphrase": "root rotate",
    "root keys": "root rotate --key",
    "shutdown": "stop",
    "recall indicator": "recall",
    "rollback": "restore",
    "air gap": "parcel",
    "allowlist": "never-block add",
    "blacklist": "export nftables",
    "whitelist": "never-block add",
    "IOC": "search VALUE",
    "audit log": "ledger show",
    "2FA": "user reset",
    "schedule": "fetch add",
    "community": "group join",
    "token rights": "token change",
    "proxy": "config set proxy.socks5",
    "upgrade": "backup",
    "liveness": "status --alive",
    "subscribe": "token add team",
    "NAT": "join",
    "metrics": "top",
    "public feed": "fetch add drop",
    "docker": "run --config",
    "renew certificate": "node renew",
    "TLS": "node certificate",
    "log file": "config set log_level",
    "GDPR": "ledger subject",
    "second node": "node add",
    "lost password": "user reset",
    "delete partner": "trust remove",
    "undo a publication": "publication recall",
    "partner not connecting": "peers",
}


def steps(*words):
    """[(what, [words of its command])]"""
    found = re.findall(r"((?:^\S.*\n)+)    (.*)", comity("help", *words).text.replace("\\\n", ""), re.MULTILINE)
    return [(" ".join(what.split()), shlex.split(command)) for what, command in found]


@story
def every_command_exists(place):
    """Commands, verbs and options of the steps stand in the program's own help."""
    del place
    told = steps("steps")
    check(len(told) > 30, "the steps of an operation", len(told))
    pages = {}
    for what, words in told:
        check_equal(words[0], "comity", what)
        if words[1] not in pages:
            pages[words[1]] = comity("help", words[1]).text
        said = pages[words[1]]
        check("\nUsage: comity %s" % words[1] in said, "%s: there is a command %s" % (what, words[1]), said[:80])
        synopsis, options = said.split("\n\n")[1], said.split("\nOptions:\n")[1]
        if len(words) > 2 and re.fullmatch("[a-z]+", words[2]):
            verbs = said if words[1] == "export" else synopsis  # its formats stand below
            check(re.search(r"\b%s\b" % words[2], verbs) is not None, "%s: it has the verb %s" % (what, words[2]), verbs)
        for option in [word for word in words if word.startswith("--")]:
            check(re.search(r"^  %s( |$)" % option, options, re.MULTILINE) is not None, "%s: it has %s" % (what, option), options)


@story
def own_words(place):
    """Words that are no command find the steps; what is in none is refused as before."""
    del place
    for asked, command in ASKED.items():
        found = [" ".join(words[1:]) for _, words in steps(*asked.split())]
        check(any(each.startswith(command) for each in found), "help %s names %s" % (asked, command), found)
    near = comity("help", "missing", "zebra").text
    check(near.startswith("No step has all of these words.") and "comity alert send" in near,
          "the nearest steps where none has all words", near)
    check(b"`comity help restart`" in comity("restart").err, "a word of the guide is no typing error", comity("restart"))
    check_equal(comity("help", "token", "--dir", "/srv/zzq").text, comity("help", "token").text, "a command before unknown words")
    check_equal(comity("help", "group", "admins").text, comity("group", "admins", "--help").text, "a command with its verb")
    refused = comity("help", "xyzzy")
    check_equal(refused.code, 2, "an unknown word")
    check(b"there is no command 'xyzzy'" in refused.err, "says so", refused.err)


def examples(command):
    """The lines for a shell with which its help begins."""
    first = comity("help", command).text.split("\n\n")[0]
    return re.findall(r"^  (comity .*)", first.replace("\\\n", ""), re.MULTILINE) if first.startswith("Examples:\n") else []


class Scene:
    """What the examples take for granted: cert.example with partners, files, objects, a group, and a request that waits."""

    def __init__(self, place):
        self.place = place
        self.started = []  # by the examples, in the background
        self.own, self.police, _ = place.mesh("cert.example", "police.example", "court.example")
        self.inviter, self.ministry = place.node("customs.example"), place.node("ministry.example", relayed=False)
        self.words = {"FINGERPRINT": self.ministry.fingerprint(), "https://lists.example": "http://127.0.0.1:%d" % free_port()}
        for name, text in {
                "passphrase.txt": "correct horse battery staple\n", "values.txt": "one.example\n192.0.2.7\n",
                "bundle.json": bundle([indicator("ours.example")]), "findings.csv": "domain,comment\nfound.example,seen twice\n",
                "report.txt": "The implant calls hxxp://implant[.]net/gate.\n", "proxy.log": "GET http://evil.example/\n",
                "scan.csv": time.strftime("timestamp,ip,type\n%FT%TZ,203.0.113.9,infected-system\n", time.gmtime()),
                "list.csv": "name,networks,contact\nCity clinic,192.0.2.0/26,it@clinic.example\n",
                "statement.csv": "2031-01-30;evil.example;-49\n",
                "hooks.yaml": "version: 1\nhooks:\n  resolver:\n    file: %s\n    format: rpz\n    max-label: TLP:GREEN\n"
                              % place.path("rpz/zone"),
                "treaty.yaml": "agreement: A treaty\nparties: [self, police.example]\nfrom: 2026-01-01T00:00:00Z\n"
                               "until: 2099-01-01T00:00:00Z\nclauses:\n"
                               "  - from: self\n    to: police.example\n    label_max: TLP:RED\n"}.items():
            place.path(name, text)
        os.mkdir(place.path("rpz"), 0o755)
        shutil.copy(os.path.join(self.own.dir, "root.key"), place.dir)
        evil = indicator("evil.example", id="indicator--3f1c9a52-7b0e-4d68-9c41-5e2a8d7b6001", pattern=
                         "[domain-name:value = 'evil.example' OR ipv4-addr:value = '198.51.100.7']")
        actor = {"type": "intrusion-set", "spec_version": "2.1", "id": "intrusion-set--5b1f0c1e-6f0b-4f43-9d0a-2f6a3d1c7e01",
                 "created": evil["created"], "modified": evil["created"], "name": "Sandworm Team"}
        self.police.publish_good(bundle([evil, actor, indicator("portal.example")]), "green", ["cert.example"])
        self.police.publish_good(bundle([indicator("botnet.example")]), "amber", ["cert.example"])
        self.own.publish_good(bundle([indicator("mistake.example")]), "green", ["police.example"])
        for node, line in ((self.own, "group create nightfall"), (self.own, "group add nightfall police.example court.example"),
                           (self.own, "group profile nightfall --networks 192.0.2.0/24"),
                           (self.police, "request send --to cert.example --kind context --about one.example")):
            done = node(*line.split())
            check_equal(done.code, 0, line, done)
        must(lambda: self.police("group", "join", "nightfall").code == 0, 20, "a partner joins the group")
        must(lambda: "request-1" in self.own("matter").text and self.own.finds("botnet.example"), 20, "the partner's part arrives")

    def folder_for(self, command):
        """Prepares a command's examples, and returns the node's directory for them."""
        if command == "init":
            return self.place.path("new")
        if command == "run":  # a node that listens nowhere
            comity("init", "--agency", "idle.example", "--passphrase-file", self.place.path("passphrase.txt"),
                   "--dir", self.place.path("idle"))
            return self.place.path("idle")
        if command == "stop":
            return self.place.path("idle")
        if command == "join":
            self.words["CODE"] = self.inviter.start()("invite", "--yes", "--json").value["code"]
        if command == "publication":
            self.own.publish_good(bundle([indicator("misdirected.example")]), "green", ["police.example"])
        if command == "client":
            self.words["KEY"] = comity("client", "keygen", self.place.path("other.key"), "--json").value["key"]
        if command == "request":
            self.preservation_ask()
        if command == "matter":  # the examples of `request` have answered the first ones
            self.police("request", "send", "--to", "cert.example", "--kind", "context", "--about", "two.example")
            waiting = lambda: re.search(r"request-\d+", self.own("matter", "list", "--kind", "request").text)
            must(waiting, 20, "another request arrives", self.own("matter"))
            self.words["request-3"] = waiting()[0]
        if command == "notify":
            self.notification_get()
        if command == "webhook":
            self.receiver_start()
        if command == "hit":
            self.hits_allow()
        if command == "guest":
            self.own("config", "set", "web.guests", "127.0.0.1:%d" % free_port())
        if command == "policy":
            self.place.path("cert.example/policy.yaml", "version: 1\n")
        if command == "rebuild":
            self.own.stop()
        if command == "scrub" and not self.own.process:
            self.own.start()
        return self.own.dir

    def notification_get(self):
        for node, other in ((self.own, self.police), (self.police, self.own)):
            routes = self.place.path("routes.csv", "203.0.113.0/24,%s\n" % other.name)
            check_equal(node("notify", "load", "nightfall", routes).code, 0, "%s has a routing table" % node.name)
        must(lambda: self.police("notify", self.place.path("scan.csv"), "--to", "group:nightfall").code == 0, 20, "one is sent")
        must(lambda: self.own("notify", "rows").code == 0, 20, "a notification arrives")
        check_equal(self.own("constituent", "add", "school", "--networks", "203.0.113.0/28").code, 0, "it has a constituent")

    def receiver_start(self):
        class Receiver(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                self.rfile.read(int(self.headers["Content-Length"]))
                self.send_response(204)
                self.end_headers()

        server = http.server.HTTPServer(("127.0.0.1", 0), Receiver)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.words["https://soar.example"] = "http://127.0.0.1:%d" % server.server_port
        self.place.path("line.json", '{"test": true}\n')
        os.chmod(self.place.path("soar.secret", "whsec_" + "A" * 43 + "=\n"), 0o600)

    def preservation_ask(self):
        for node, other in (self.own, "police.example"), (self.police, "cert.example"):
            self.place.path(node.name + "/policy.yaml", "version: 1\nagencies: {%s: {police: yes}}\n" % other)
            node("reload")
        sent = self.police("request", "send", "--to", "cert.example", "--kind", "preservation", "--about", "kept.example",
                           "--text", "Fraud", "--purpose", "investigation", "--legal-basis", "article 29", "--json")
        check_equal(sent.code, 0, "a partner asks to preserve data", sent)
        self.words["5d1c09af"] = sent.value["id"]
        must(lambda: sent.value["id"] in self.own("request", "list", "--json").text, 20, "that request arrives")

    def hits_allow(self):
        """police.example lists the suspect whom the examples of `case` have given to cert.example."""
        for node, other in (self.own, "police.example"), (self.police, "cert.example"):
            with open(os.path.join(node.dir, "policy.yaml"), "w", encoding="utf-8") as file:
                file.write("version: 1\nagencies: {%s: {hit_no_hit: yes}}\n" % other)
            node("reload")
        text = ("agreement: Hits\nparties: [self, police.example]\nclauses: [{from: any, to: any, label_max: TLP:RED, "
                "reshare: yes}]\nhit_no_hit: {kinds: [person]}\n")
        made = self.own("agreement", "propose", self.place.path("hits.yaml", text), "--json").value["id"]
        must(lambda: self.police("agreement", "sign", made).code == 0, 20, "the partner signs")
        must(lambda: "in-force" in self.own("agreement", "list").text, 20, "the agreement is in force")
        self.police(*"case open P-3 --purpose investigation --legal-basis order --retain-until 365d".split())
        self.police("case", "add", "P-3", "--value", "Anna Example 1980-03-04")
        self.police("hit", "offer", "P-3", "--to", "cert.example")

    def run(self, line, folder):
        for word, text in self.words.items():
            line = line.replace("'%s'" % word, word).replace(word, shlex.quote(text))
        env = dict(os.environ, COMITY_DIR=folder, PATH=os.path.dirname(os.path.abspath(COMITY)) + os.pathsep + os.environ["PATH"])
        done = subprocess.run(["sh", "-c", line], cwd=self.place.dir, env=env, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, timeout=60 * PATIENCE, check=False)
        self.started += [int(pid) for pid in re.findall(r"runs as process (\d+)", done.stdout)]
        return done


def end(pid):
    os.kill(pid, signal.SIGTERM)
    must(lambda: not alive(pid), 20, "the node in the background stops")


@story
def examples_work(place):
    """Every command's help begins with examples, and each of them succeeds in a shell."""
    scene = Scene(place)
    try:
        examples_run(scene)
    finally:
        for pid in filter(alive, scene.started):
            end(pid)


def examples_run(scene):
    for command in re.findall(r"^  (\S+) ", comity("help", "--all").text, re.MULTILINE)[:-1]:
        lines = examples(command)
        check(lines, "%s has an example" % command, "Add a row for it to node/cmd/cli/examples.c, and what that needs to Scene.")
        folder = scene.folder_for(command)
        for line in lines:
            done = scene.run(line, folder)
            check_equal(done.returncode, 0, line, done.stdout,
                        "Correct node/cmd/cli/examples.c, or give Scene what the example needs.")


@story
def started_for_a_script(place):
    """`run --background --json` names the process and its log."""
    node = place.node("agency.a", relayed=False)
    done = subprocess.run([COMITY, "run", "--background", "--json", "--dir", node.dir], stdout=subprocess.PIPE, check=True)
    told = json.loads(done.stdout)
    ready = node("status").code
    mode = os.lstat("/proc/%d/fd/2" % told["pid"]).st_mode if os.access("/proc/%d/fd" % told["pid"], os.R_OK) else 0
    end(told["pid"])
    check_equal(mode & 0o400, 0, "the log's descriptor, which all its processes inherit, cannot read")
    check_equal((ready, os.path.isfile(told["log"]), node("status").code), (0, True, 4), "it was this node's process", told)


def on_terminal(node, line, **env):
    """What a command shows on a terminal."""
    ours, theirs = pty.openpty()
    process = subprocess.Popen([COMITY] + line.split() + ["--dir", node.dir], stdin=subprocess.DEVNULL, stdout=theirs,
                               env=dict(os.environ, **{"TERM": "xterm", "NO_COLOR": "", **env}))
    os.close(theirs)
    shown = b""
    with contextlib.suppress(OSError):  # the end of a terminal's output is an error
        while piece := os.read(ours, 4096):
            shown += piece
    os.close(ours)
    check_equal(process.wait(), 0, line)
    return shown.decode().replace("\r\n", "\n")


def piped_lists(node):
    """Every noun's list has only rows in a pipe, with tabs and without headings. Four show what people wrote, as paragraphs."""
    check_equal(node("subscription", "add", "siem", "--filter", "kind = domain").code, 0, "a subscription is made")
    check_equal(node(*"alert send --kind warning --tlp green --to-all --text Beware".split()).code, 0, "an alert is sent")
    filled = set()
    for noun in re.findall(r"^  (\S+) ", comity("help", "--all").text, re.MULTILINE)[:-1]:
        has_list = re.search(r"^list\b", comity("--complete", noun, "").text, re.M)
        if not has_list or noun in ("export", "matter", "news", "comment", "objection"):
            continue
        rows = node(noun, "list").text.splitlines()
        check(all("\t" in row for row in rows), noun + " list has only rows with tabs", rows)
        if rows:
            filled.add(noun)
            check(on_terminal(node, noun + " list", NO_COLOR="1").split()[:2] != rows[0].split()[:2] or noun == "alert",
                  noun + " list has its headings only on a terminal", rows)
    check(filled >= {"alert", "group", "never-block", "node", "publication", "subscription", "token", "trust", "user"},
          "many had rows", filled)
    check_equal(node("subscription", "list").text.split("\t")[3], "-", "an empty column keeps its place")
    check(b"There are no cases" in node("case", "list").err, "an empty list says so on standard error")


@story
def tables(place):
    """A terminal gets headings, plain words and colour; a pipe, JSON and a user who wants no colour get none of it."""
    node = place.alone("agency.a")
    node.publish_good(bundle([indicator("evil.example")]), "green", ["partner.agency.a"])
    for line in ("token add soc --tlp-max green", "user add analyst1 --role analyst --tlp-max green",
                 "group create nightfall --tlp-max green"):
        check_equal(node(*line.split()).code, 0, line)
    for line, heading in (("feed", "arrived"), ("token list", "name"), ("user list", "name"), ("group list", "name")):
        coloured, plain, piped = on_terminal(node, line), on_terminal(node, line, NO_COLOR="1"), node(*line.split()).text
        check(coloured.startswith("\033[1m" + heading) and "\033[32mTLP:GREEN\033[0m" in coloured, line + ": colour", coloured)
        check_equal(re.sub("\033\\[[0-9]*m", "", coloured), plain, line + ": NO_COLOR takes only the colour")
        check_equal(on_terminal(node, line, TERM="dumb"), plain, line + ": so does a dumb terminal")
        check("\033" not in piped and "\t" not in plain, line + ": tabs are for pipes, colour is not", piped, plain)
        check_equal(on_terminal(node, line + " --json"), node(*line.split(), "--json").text, line + ": JSON is the same everywhere")
    check_equal(node("feed").text.split("\t")[2], "TLP:GREEN", "a pipe gets fields without a heading")
    piped, shown = node("ledger", "show", "--kind", "out").text, on_terminal(node, "ledger show --kind out")
    check("to=partner.agency.a" in piped and "to partner.agency.a" in " ".join(shown.split()) and "=" not in shown,
          "the ledger in words", piped, shown)
    check("link_ends" in node("user", "show", "analyst1").text and "_" not in on_terminal(node, "user show analyst1"),
          "keys are words on a terminal")
    piped_lists(node)


main()
