#!/usr/bin/python3
"""The pages of the guide, pasted into one shell in an empty folder.

An `sh` block is run, and must succeed. The lines of the `text` block after it must stand in its output, whole and in that order.
Ids, times and sizes may differ, and `...` stands for anything. A comment in front of a block changes that:
  <!-- repeat -->   the block asks for something that a partner must hear first, so it is repeated until it holds
  <!-- exit 3 -->   the block's last command exits so
Other blocks are for a real server; the commands and options that they name must exist."""
import glob
import os
import re
import shutil
import signal
import subprocess
import tempfile

from lib import BUILD, PATIENCE, ROOT, check, check_equal, comity, free_port, main, skip, story, wait_until

GUIDE = os.path.join(ROOT, "deploy", "manual", "guide")
BLOCK = re.compile(r"^(?:<!-- (.*?) -->\n)?```(\w*)\n(.*?)^```", re.M | re.S)
PRACTICE_PORT = re.compile(r"\b1[789]\d\d\d\b")
VARYING = [re.compile(each) for each in (
    r"\b([A-Z0-9]{4}-){3,}[A-Z0-9]{4}\b",                       # a fingerprint
    r"\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b[0-9a-f]{8,}\b",  # an id
    r"\b\d{4}-\d\d-\d\d([T ]\d\d:\d\d(:[\d.]+)?Z?)?",           # a time
    r"\b\d+(\.\d+)? ?(ms|s|min|h|[KMG]iB)\b( \d+ (s|min)\b)?",  # a span or a size
    r"\b\d+\.\d+\.\d+\b(?!\.\d)",                               # the version
    r"\bof \d+ blocks?\b",                                      # a block that a correction replaces is there twice for a moment
)]


def blocks(name):
    with open(os.path.join(GUIDE, name), encoding="utf-8") as file:
        return BLOCK.findall(file.read())


def steady(line):
    for pattern in VARYING:
        line = pattern.sub("#", line)
    return " ".join(line.split())


def missing(shown, said):
    """The first line of the page that the output lacks, or None."""
    lines = map(steady, said.splitlines())
    for line in shown.splitlines():
        pattern = ".*".join(map(re.escape, steady(line).split("...")))
        if line.strip() not in ("", "...") and not any(re.fullmatch(pattern, each) for each in lines):
            return line
    return None


class Shell:
    """A user's terminal. It has free ports in place of the guide's, and its folder is called /srv/practice."""

    def __init__(self, place):
        self.dir, self.ports = tempfile.mkdtemp(dir=place.dir), {}
        self.output = self.dir + ".said"
        path = os.path.abspath(BUILD) + os.pathsep + os.environ["PATH"]
        self.bash = subprocess.Popen(["timeout", str(240 * PATIENCE), "bash"], cwd=self.dir, env=dict(os.environ, PATH=path),
                                     stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, start_new_session=True)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        os.killpg(self.bash.pid, signal.SIGKILL)
        self.bash.communicate()
        subprocess.run("for lock in */lock; do flock -n $lock true || kill $(cat $lock); flock $lock true; done", shell=True,
                       cwd=self.dir, stderr=subprocess.DEVNULL, check=False)

    def paste(self, text):
        """(the exit codes of the commands that failed, what they all printed)"""
        text = PRACTICE_PORT.sub(lambda port: self.ports.setdefault(port[0], str(free_port())), text)
        self.bash.stdin.write("failed=; trap 'failed+=\" $?\"' ERR\n")
        self.bash.stdin.write("{\n%s} </dev/null >%s 2>&1\necho $failed\n" % (text, self.output))
        self.bash.stdin.flush()
        answer = self.bash.stdout.readline()
        with open(self.output, encoding="utf-8") as file:
            said = file.read().replace(self.dir, "/srv/practice")
        for written, used in self.ports.items():
            said = re.sub(r"\b%s\b" % used, written, said)
        return answer.split() if answer else ["the shell has ended"], said

    def step(self, comment, text, shown):
        wanted, seen = re.findall(r"exit (\d)", comment), {}

        def holds():
            seen["failed"], seen["said"] = self.paste(text)
            return seen["failed"] == wanted and missing(shown, seen["said"]) is None
        good = wait_until(holds, 60) if "repeat" in comment else holds()
        check(good, text.splitlines()[-1], seen["failed"], missing(shown, seen["said"]), seen["said"])
        return good

    def follow(self, name, steps=None):
        found = [block for block in blocks(name) if block[1] in ("sh", "text")] + [("", "", "")]
        pairs = [(comment, text, shown if after == "text" else "")
                 for (comment, kind, text), (_, after, shown) in zip(found, found[1:]) if kind == "sh"]
        return all(self.step(*pair) for pair in pairs[:steps])


@story
def first_month(place):
    """The pages that use the two practice nodes, in the guide's order."""
    if not shutil.which("curl") or not shutil.which("jq"):
        skip("curl or jq is not installed")
    pages = "install first-partner publish search firewall feeds console notify automate backup watch upgrade".split()
    with Shell(place) as shell:
        all(shell.follow(page + ".md", -1 if page == "automate" else None) for page in pages)  # its last task never ends


@story
def community(place):
    """A community is founded from cards, and expels a member."""
    with Shell(place) as shell:
        shell.follow("community.md", -1)


@story
def first_case(place):
    """A case, a blind question, a request and its answer."""
    with Shell(place) as shell:
        shell.follow("first-case.md")


@story
def oneway(place):
    """A node behind a diode that loses parcels."""
    with Shell(place) as shell:
        shell.follow("oneway.md")


@story
def on_a_server(place):
    """The lines that only a server can run name commands and options that exist."""
    del place
    text = "".join(body for page in glob.glob("*.md", root_dir=GUIDE) for _, kind, body in blocks(page) if not kind)
    lines = re.findall(r"(?:^|[ /])comity (?!comity)([a-z][a-z-]*)([^|#\n]*)", text.replace("\\\n", ""), re.M)
    check(len(lines) > 5, "there are such lines", lines)
    for command, rest in lines:
        known = re.findall(r"^  (--[a-z-]+)", comity("help", command).text, re.M)
        check_equal({"--help", *re.findall(r" (--[a-z-]+)", rest)} - set(known), set(), "comity " + command + rest)


main()
