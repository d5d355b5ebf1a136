#!/usr/bin/python3
"""The page "Automate Comity" with curl, and with the Python client as pip installs it; and the client when lines break."""
import datetime
import glob
import os
import re
import shutil
import signal
import subprocess
import sys
import types
import unittest.mock
import zipfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import ROOT, check, check_equal, main, must, settle, story, wait_until  # noqa: E402
from web import start, token, web_mesh  # noqa: E402

CLIENT = os.path.join(ROOT, "deploy", "api", "python")
with open(os.path.join(ROOT, "deploy", "manual", "guide", "automate.md"), encoding="utf-8") as page:
    PREPARING, TASKS = page.read().split("## Choose a client")
BLOCKS = re.findall(r"^```(\w*)\n(.*?)^```", TASKS, re.M | re.S)


def run(*words, **more):
    done = subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False, **more)
    assert done.returncode == 0, done


def follow(place, language, mark, program, **environment):
    """Runs the page's blocks of one language in one program. Its last task never ends."""
    ours, theirs = web_mesh(place, "cert.example", "police.example")
    assert ours("group", "create", "harbour").code == 0 and ours("group", "add", "harbour", theirs.name).code == 0
    assert wait_until(lambda: theirs("group", "join", "harbour").code == 0, 30)
    theirs.publish_good("parcel-fee.example\n", "green", [ours])
    assert theirs("request", "send", "--to", ours.name, "--kind", "context", "--text", "Who is hit?").code == 0
    settle([ours, theirs])
    secret = token(ours, *re.search(r"comity token add (.*)\)", PREPARING)[1].split())
    shutil.copy(os.path.join(ours.dir, "web.crt"), place.dir)
    script, wanted = "", []
    for kind, body in BLOCKS:
        script += body if kind == language else mark + "\n" if kind == "text" else ""
        wanted += [body.strip().strip(".")] if kind == "text" else []
    check_equal(len(wanted), 7, "the page has seven tasks")
    log = place.path("said", b"")
    with open(log, "wb") as out, open(log, encoding="utf-8") as said:
        process = subprocess.Popen(program + [script], cwd=place.dir, stdin=subprocess.DEVNULL, stdout=out, stderr=out,
                                   env=dict(os.environ, NODE="https://127.0.0.1:%d" % ours.web_port, TOKEN=secret, **environment),
                                   start_new_session=True)

        def outputs():
            said.seek(0)
            return said.read().split("@@\n")
        wait_until(lambda: process.poll() is not None or wanted[6] in "".join(outputs()[6:]), 60)
        running = process.poll() is None
        if running:
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()
        check(running, "every command succeeds", outputs())
        for text, output in zip(wanted, outputs()):
            check(text in output, "it prints " + text.replace("\n", ", "), output)
    must(lambda: sorted(each["state"] for each in theirs("request", "list", "--json").value["requests"]) == ["acknowledged",
                                                                                                             "answered"],
         30, "the partner has the request and the answer")


@story
def with_curl(place):
    """The seven tasks with curl and jq."""
    follow(place, "sh", "echo @@", ["bash", "-e", "-o", "pipefail", "-c"])


@story
def with_python(place):
    """The client builds as a wheel, installs from a git URL, and does the seven tasks outside the checkout."""
    clone, site = place.path("repository"), place.path("site")
    shutil.copytree(CLIENT, os.path.join(clone, "deploy", "api", "python"), ignore=shutil.ignore_patterns("__pycache__"))
    for words in (["init"], ["add", "."],
                  ["-c", "user.name=test", "-c", "user.email=test@test.invalid", "commit", "-m", "The client"]):
        run("git", "-C", clone, *words)
    pip = [sys.executable, "-m", "pip", "--disable-pip-version-check", "--no-cache-dir"]
    run(*pip, "wheel", "--no-index", "--no-build-isolation", "git+file://%s#subdirectory=deploy/api/python" % clone, cwd=place.dir)
    wheel, = glob.glob(place.path("comity_client-*-py3-none-any.whl"))
    with zipfile.ZipFile(wheel) as archive:
        check("comity/py.typed" in archive.namelist(), "the wheel says that it has types")
        files = {os.path.basename(name): archive.read(name) for name in archive.namelist()}
    with open(os.path.join(ROOT, "LICENSE"), "rb") as licence:
        check(files.get("LICENSE") == licence.read(), "it has the project's licence", sorted(files))
    check({b"License: Apache-2.0", b"License-File: LICENSE"} <= set(files["METADATA"].splitlines()), "and its metadata names it")
    run(*pip, "install", "--no-index", "--target", site, wheel)
    follow(place, "python", 'print("@@", flush=True)', [sys.executable, "-S", "-c"], PYTHONPATH=site)


@story
def when_lines_break(place):
    """The client repeats a write whose answer is lost, waits when told to, pages, resumes the stream, and raises ids."""
    sys.path.append(CLIENT)
    import comity
    ours, theirs = web_mesh(place, "a", "b")
    reach = {"url": "https://127.0.0.1:%d" % ours.web_port, "cafile": os.path.join(ours.dir, "web.crt")}
    secret = token(ours, "soar", "--may", "query,act", "--publish-to", "b")

    class Losing(comity.Client):
        lost = 0

        def _send(self, *words):
            response = super()._send(*words)
            if self.lost < 2:
                self.lost += 1
                raise ConnectionResetError()
            return response

    asked = Losing(token=secret, **reach).send_request(to="b", kind="context",
                                                       deadline=datetime.datetime(2099, 1, 1, tzinfo=datetime.timezone.utc))
    node = comity.Client(token=secret, **reach)
    check_equal([(each["id"], each["deadline"][:10]) for each in node.list_requests()["items"]], [(asked["id"], "2099-01-01")],
                "three tries send one request")
    try:
        node.acknowledge_matter("request-1", note="x" * 401)
        check(False, "a refusal is raised")
    except comity.Refusal as refusal:
        check_equal((refusal.status, refusal.id, refusal.values["member"]), (400, "api.member-invalid", "note"), "with its id")
    slow = comity.Client(token=token(ours, "slow", "--may", "query", "--rate", "2"), **reach)
    check_equal([slow.get_status()["agency"] for _ in range(6)], ["a"] * 6, "it waits out the token's rate")

    node.publish(values=["one.example", "two.example", "three.example"], tlp="TLP:GREEN", to=["b"])
    check_equal(len(list(node.iter_objects(limit=1))), 3, "it walks the pages")
    reader = comity.Client(token=token(ours, "desk", "--may", "query,findings"), **reach)
    check_equal(list(reader.iter_findings(reason="a test")), [], "also where an operation takes a header")
    stream = comity.Client(token=secret, retries=0, **reach).follow("0")
    ids = [next(stream).data["object"]["id"] for _ in range(3)]
    ours.stop()
    pauses = []

    def away(seconds):
        """In place of the client's sleep: the node returns after an hour's worth of pauses."""
        pauses.append(seconds)
        if sum(pauses) > 3600 >= sum(pauses[:-1]):
            start(place, ours, link=False)
            ours("recall", ids[0], "--reason", "wrong")
    with unittest.mock.patch("comity.connection.time", types.SimpleNamespace(sleep=away)):
        event = next(stream)
    check(max(pauses) <= 10, "it tries again within ten seconds", max(pauses))
    check_equal((event.kind, event.data.get("withdrawn")), ("withdrawn", ids[0]),
                "the stream goes on after the node was away for an hour, and repeats nothing")
    ours("token", "remove", "soar")
    try:
        check(False, "the stream ends with its token", next(stream))
    except comity.Refusal as refusal:
        check_equal(refusal.status, 401, "the stream ends with its token")
    node.close()


main()
