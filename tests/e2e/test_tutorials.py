#!/usr/bin/python3
"""README and the pages of the guide, pasted into one shell on a terminal, in an empty folder; and the commands of the reference.

An `sh` block is run, and must succeed. The lines of the `text` block after it must stand in its output, whole and in that order.
Ids, times and sizes may differ, and `...` stands for anything. A comment in front of a block changes that:
  <!-- repeat -->   the block asks for something that a partner must hear first, so it is repeated until it holds
  <!-- exit 3 -->   the block's last command exits so
Other blocks, and those of the reference, take a server or earlier data for granted. Their lines are run without a node, which
shows that the program takes them as they are written. Commands, verbs and options that any page names must exist."""
import contextlib
import functools
import glob
import os
import re
import select
import shlex
import shutil
import signal
import subprocess
import tempfile
import tty

from lib import BUILD, PATIENCE, ROOT, USAGE, check, check_equal, comity, free_port, main, skip, story, wait_until

GUIDE = os.path.join(ROOT, "deploy", "manual", "guide")
BLOCK = re.compile(r"^(?:<!-- (.*?) -->\n)?```(\w*)\n(.*?)^```", re.M | re.S)
PRACTICE_PORT = re.compile(r"\b1[789]\d\d\d\b")
VARYING = [re.compile(each) for each in (
    r"\b([A-Z0-9]{4}-){3,}[A-Z0-9]{4}\b",                       # a fingerprint
    r"\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b[0-9a-f]{8,}\b",  # an id
    r"\b\d{4}-\d\d-\d\d([T ]\d\d:\d\d(:[\d.]+)?Z?)?",           # a time
    r"just now|(a moment|\b\d+ (ms|s|min)) ago",               # a time in words
    r"\b\d+(\.\d+)? ?(ms|s|min|h|[KMG]iB)\b( \d+ (s|min)\b)?",  # a span or a size
    r"\b\d+\.\d+\.\d+\b(?!\.\d)",                               # the version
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
        self.screen, self.terminal = os.openpty()
        tty.setraw(self.terminal)
        path = os.path.abspath(BUILD) + os.pathsep + os.environ["PATH"]
        self.bash = subprocess.Popen(["timeout", str(240 * PATIENCE), "bash"], cwd=self.dir, stdin=subprocess.PIPE,
                                     env=dict(os.environ, PATH=path, TERM="dumb"), text=True, start_new_session=True)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        os.killpg(self.bash.pid, signal.SIGKILL)
        self.bash.communicate()
        subprocess.run("for lock in */lock practice/*/lock; do flock -n $lock true || kill $(cat $lock); flock $lock true; done",
                       shell=True, cwd=self.dir, stderr=subprocess.DEVNULL, check=False)
        os.close(self.screen)
        os.close(self.terminal)

    def paste(self, text):
        """(the exit codes of the commands that failed, what they all printed)"""
        text = PRACTICE_PORT.sub(lambda port: self.ports.setdefault(port[0], str(free_port())), text)
        self.bash.stdin.write("failed=; trap 'failed+=\" $?\"' ERR\n")
        self.bash.stdin.write("{\n%s\necho @@$failed@@; } </dev/null >%s 2>&1\n" % (text, os.ttyname(self.terminal)))
        self.bash.stdin.flush()
        shown = b""
        while not shown.endswith(b"@@\n") and self.bash.poll() is None:
            if select.select([self.screen], [], [], 1)[0]:
                shown += os.read(self.screen, 65536)
        said, *answer = shown.decode().replace(self.dir, "/srv/practice").rsplit("@@", 2)
        for written, used in self.ports.items():
            said = re.sub(r"\b%s\b" % used, written, said)
        return answer[0].split() if answer else ["the shell has ended"], said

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
def asking(place):
    """A member offers its archive, and another asks blindly."""
    with Shell(place) as shell:
        shell.follow("asking.md")


@story
def oneway(place):
    """A node behind a diode that loses parcels."""
    with Shell(place) as shell:
        shell.follow("oneway.md")


@story
def readme(place):
    """README's first screen, in a checkout."""
    with Shell(place) as shell:
        os.symlink(os.path.abspath(BUILD), os.path.join(shell.dir, "build"))
        os.symlink(os.path.join(ROOT, "deploy"), os.path.join(shell.dir, "deploy"))
        shell.paste("export PORTS='17447 17448'\n")
        shell.follow(os.path.join(ROOT, "README.md"))
        shell.step("", "sh deploy/demo/practice.sh stop\n", "The node has stopped.\nThe node has stopped.")


def pages():
    """README and the manual, by name. The changelog is left out, for it names what is gone."""
    names = ["README.md"] + sorted(glob.glob("deploy/manual/**/*.md", root_dir=ROOT, recursive=True))
    for name in names:
        with open(os.path.join(ROOT, name), encoding="utf-8") as file:
            yield name, file.read()


@functools.cache
def known(command):
    """(its options, its verbs if it takes no other word there); None if there is no such command."""
    done = comity("help", command)
    if "\nUsage: comity " + command not in done.text:
        return None
    offered = lambda word: {line.split("\t")[0] for line in comity("--complete", command, word).text.splitlines()}  # noqa: E731
    forms = re.findall(r"comity %s\b ?(\S*)" % command, done.text.split("Usage:")[1].split("\n\n")[0])
    only_verbs = any(forms) and not any(re.search(r"^\[?[A-Z]", form) for form in forms)
    return offered("-"), offered("") if only_verbs else None


def unknown_in(line):
    """The words of `comity COMMAND ...` that the program does not have."""
    command, *rest = re.sub(r"'[^']*'|\"[^\"]*\"", "TEXT", line).split()[1:]
    if command == "help":
        return []
    if not known(command):
        return [command]
    options, verbs = known(command)
    wrong = [word for word in re.findall(r"(?:^| )(--[a-z][a-z0-9-]*)", " ".join(rest)) if word not in options]
    if verbs and rest and re.fullmatch("[a-z-]+", rest[0]) and rest[0][0] != "-" and rest[0] not in verbs:
        wrong += rest[:1] if b"valid values" in comity(command, rest[0], "--dir", "/nonexistent").err else []
    return wrong


# These work without a node, so they would create one, wait, or call somebody.
NOT_RUN = ("init", "run", "join", "webhook", "restore", "help")
TAKEN_FOR_GRANTED = re.compile(rb"no agency is trusted|no trusted agency|No such file")
COMMAND = re.compile(r"(?:^ *|[|(;&] *|sudo |-u comity |exec comity |/bin/)"
                     r"(comity [a-z-]+(?![\w:-])(?:'[^'\n]*'|\"[^\"\n]*\"|[^|#<>;&)\n])*)", re.M)


@story
def reference(place):
    """The program takes each line of the other blocks, and has each command, verb and option that a page names."""
    named, run, wrong = 0, 0, []
    for name, text in pages():
        fences = re.findall(r"^ *```(\w*)\n(.*?)^ *```", text, re.M | re.S)
        kinds = ("",) if "/guide/" in name or name == "README.md" else ("", "sh")
        typed = [line for kind, body in fences if kind in kinds
                 for line in COMMAND.findall(re.sub(r"\\\n|(^| )# .*", "", body, flags=re.M))]
        mentioned = re.findall(r"`(?:sudo -u comity )?(comity [a-z][^`|<>]*)[^`]*`", re.sub(r"```.*?```", "", text, flags=re.S))
        wrong += [(name, line, unknown_in(line)) for line in typed + mentioned if unknown_in(line)]
        for line in typed:
            words = shlex.split(line)[1:]
            if words[0] not in NOT_RUN and not re.search(r"\b[A-Z]{3,}(?!:)\b|\$|\.\.\.|\[", re.sub(r"TLP:\S+", "", line)):
                with contextlib.chdir(place.dir):
                    done = comity(*words, *["--dir", "none"] * ("--dir" not in words))
                wrong += [(name, line, done.err)] * (done.code == USAGE and not TAKEN_FOR_GRANTED.search(done.err))
                run += 1
        named += len(typed + mentioned)
    check(not wrong, "the program takes them all", *wrong)
    check(named > 500 and run > 100, "there are many", named, run)
    check_equal([unknown_in("comity " + each) for each in ("publsh x", "publish x --until 3d", "trust forget x", "trust list")],
                [["publsh"], ["--until"], ["forget"], []], "a wrong line is found")


main()
