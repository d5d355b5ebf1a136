#!/usr/bin/python3
"""Scripts and tools of the last release keep working: its own stories and example clients, taken from this repository's history,
run against today's program, after the changelog's upgrade steps. Each check passes, or differences.py names it with a reason.
Arguments choose files by parts of their names."""
import concurrent.futures
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path += [os.path.dirname(HERE), os.path.dirname(os.path.dirname(HERE))]
import commits  # noqa: E402
from differences import ACCEPTED, FILES, STEPS  # noqa: E402
from lib import BUILD, ROOT, TOOLS, note  # noqa: E402

AT_ONCE = 4  # stories mostly wait


def old_tree(folder):
    """The old stories, with today's programs in their build folder. What they compile themselves stays there."""
    root = os.path.join(folder, "tree")
    os.makedirs(os.path.join(root, "build", "tests", "e2e"))
    commits.extract(commits.RELEASE, root, "tests", "deploy")
    for name, old, new in STEPS:
        path = pathlib.Path(root, "tests", "e2e", name)
        text = path.read_text(encoding="utf-8")
        assert old in text, "differences.py has a step that changes nothing in %s: %s" % (name, old)
        path.write_text(text.replace(old, new), encoding="utf-8")
    for name in ("comity", "comity-sink", "tests/world", "tests/e2e/link_relay", "tests/e2e/unlock"):
        os.symlink(os.path.join(BUILD, name), os.path.join(root, "build", name))
    os.symlink(TOOLS, os.path.join(root, "build", "tools"))
    os.symlink(os.path.join(ROOT, "..", "shared"), os.path.join(folder, "shared"))
    return root


def run(root, name):
    accepted = json.dumps([text for file, _, text in ACCEPTED if file == name])
    words = [sys.executable, "-B", os.path.join(HERE, "carry_on.py"), "tests/e2e/%s.py" % name]
    # The old lib.py adds its own way to the unpacked judges, and knows them by it.
    path = ":".join(each for each in os.environ["PATH"].split(":") if not each.startswith(TOOLS))
    return subprocess.run(words + (["--without"] + FILES[name] if FILES[name] else []), cwd=root, stdin=subprocess.DEVNULL,
                          env=dict(os.environ, PATH=path, COMITY_BUILD=os.path.join(root, "build"), COMITY_ACCEPTED=accepted),
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)


def stories(output):
    """The name and the output of each story. What stands behind the last one, or in a file without stories, has the name ""."""
    parts = re.split(r"(?m)^# (\w+) took [\d.]+ s$", output)
    return zip(parts[1::2] + [""], parts[::2])


def judged(name, done):
    """Whether it is right, its text and its details, for each result of a file."""
    whole = re.search(r"(?m)^1\.\.[1-9]", done.stdout) and done.returncode in (0, 1)
    if not whole:
        yield False, "%s ended early, with %d" % (name, done.returncode), done.stdout[-4000:]
    for story, output in stories(done.stdout):
        title = ("%s %s" % (name, story)).strip()
        passed = re.findall(r"(?m)^ok \d+ - (.*)$", output)
        failed = re.findall(r"(?m)^not ok \d+ - (.*)$((?:\n#.*)*)", output)
        skipped = [text.split("# SKIP")[1] for text in passed if "# SKIP" in text]
        if passed:
            yield True, "%s: %d checks pass%s" % (title, len(passed) - len(skipped), " # SKIP" + skipped[0] if skipped else ""), ""
        for text, details in failed:
            reason = ACCEPTED.get((name, story, text))
            yield bool(reason), "%s: %s: %s" % (title, "accepted difference" if reason else "differs", text), reason or details
        for key in ACCEPTED:
            if key[:2] == (name, story) and key[2] not in dict(failed) and not skipped:
                yield False, "%s: this check did not fail, but differences.py names it: %s" % (title, key[2]), ""


def main():
    try:
        commits.whole(commits.RELEASE)
    except commits.Absent as why:
        print("ok 1 - the stories of the last release # SKIP %s\n1..1" % why)
        return 0
    names = [name for name in FILES if not sys.argv[1:] or any(word in name for word in sys.argv[1:])]
    results = []
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        root = old_tree(folder)
        for name, done in zip(names, pool.map(lambda name: run(root, name), names)):
            for right, text, details in judged(name, done):
                results.append(right)
                print("%s %d - %s" % ("ok" if right else "not ok", len(results), text), flush=True)
                note(details.strip())
    print("1..%d" % len(results))
    return 0 if all(results) else 1


sys.exit(main())
