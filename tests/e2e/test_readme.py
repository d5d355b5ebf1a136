#!/usr/bin/python3
"""What README.md and the manual for response teams say, tried as it stands there. test_tutorials.py runs README's first screen."""
import glob
import json
import os
import re
import select
import shlex
import shutil
import socket
import ssl
import subprocess
import urllib.request

from lib import BUILD, COMITY, OK, PATIENCE, REFUSED, ROOT, check, check_equal, comity, free_port, indicator, main, must, skip, story
from web import enable, start

DEMO = os.path.join(ROOT, "deploy", "demo", "demo.sh")
SAMPLE = os.path.join(ROOT, "deploy", "demo", "sample.json")


def block(page, behind):
    """The first block of commands behind these words."""
    with open(os.path.join(ROOT, page), encoding="utf-8") as file:
        text = file.read().split(behind, 1)[1]
    return re.search(r"^```\n(.*?)^```", text, re.M | re.S).group(1)


@story
def port_taken(place):
    """The start of README's two nodes stops at the first mishap, and names its cause."""
    with socket.create_server(("127.0.0.1", 0)) as taken:
        environment = dict(os.environ, PATH=os.path.abspath(BUILD) + os.pathsep + os.environ["PATH"],
                           PORTS="%d %d" % (taken.getsockname()[1], free_port()))
        done = subprocess.run(["sh", os.path.join(ROOT, "deploy", "demo", "practice.sh")], cwd=place.dir, env=environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120 * PATIENCE, check=False)
    check(done.returncode != 0 and "Address already in use" in done.stderr and not done.stdout, "it stops at the start of the node", done)


@story
def console_user(place):
    """The user that README makes may do what README says."""
    with open(os.path.join(ROOT, "README.md"), encoding="utf-8") as file:
        words = shlex.split(re.search(r"`comity (user add [^`]*)`", file.read())[1])
    node = place.alone("agency.a")
    check_equal(node(*words).code, OK, "the user is made")
    rights = node("user", "show", words[2], "--json").value["rights"]
    check("share" in rights and "cases" in rights, "and may share, recall, and work on cases", rights)


@story
def settings_first(place):
    """Configuration management writes comity.yaml before the node exists."""
    folder = place.path("volume")
    os.mkdir(folder, 0o700)
    settings = "agency: first.example\nlog_level: warn\n"
    path = place.path("volume/comity.yaml", settings)
    check_equal(comity("run", "--dir", folder).code, REFUSED, "there is no node yet")
    check_equal(comity("init", "--dir", folder, "--agency", "other.example", "--no-passphrase").code, REFUSED, "another name")
    check_equal(comity("init", "--dir", folder, "--no-passphrase", "--json").value["agency"], "first.example", "the file names it")
    with open(path, encoding="utf-8") as file:
        check_equal(file.read(), settings, "and stays as it was")
    check_equal(comity("init", "--dir", folder, "--agency", "first.example", "--no-passphrase").code, REFUSED, "now it is a node")


@story
def pages(place):
    """README.md names no page that is not there, and fits two screens."""
    del place
    with open(os.path.join(ROOT, "README.md"), encoding="utf-8") as file:
        text = file.read()
    named = re.findall(r"\]\(([^)#]+)[^)]*\)", text) + re.findall(r"`((?:deploy|node|tests|gossip)/[\w./-]+)`", text)
    check(len(named) > 10, "it names pages", named)
    check_equal([name for name in named if not os.path.exists(os.path.join(ROOT, name))], [], "all are there")
    check_equal([each for each in text.split("```")[1::2] if "#" in each], [], "no block has a comment: zsh would take it for arguments")
    check(text.count("\n") <= 90, "at most 90 lines", text.count("\n"))


@story
def promises(place):
    """The page on the promises stays one that a director reads."""
    del place
    with open(os.path.join(ROOT, "deploy/manual/PROMISES.md"), encoding="utf-8") as file:
        words = len(file.read().split())
    check(words <= 600, "at most 600 words", words)


@story
def taxii(place):
    """The token that the manual makes, and the requests that it shows, work as they are written."""
    if not shutil.which("curl"):
        skip("there is no curl")
    a, b = place.mesh("agency.a", "agency.b", start=False)
    enable(a)
    start(place, a, link=False)
    place.start(b, link=False)
    place.link(a, b)
    a.publish_good([indicator("shown.example")], "TLP:GREEN", [b])
    lines = [shlex.split(line, comments=True) for line in block("deploy/manual/tools/tokens.md", "## The operator creates a token").splitlines()]
    result = a(*next(words[1:] for words in lines if words[:4] == ["comity", "token", "add", "soc"]))
    check_equal(result.code, OK, "the manual's token")
    fill = {"HOST:PORT": "127.0.0.1:%d" % a.web_port, "TOKEN": result.out.decode().strip()}
    asked = 0
    for words in (shlex.split(line) for line in block("deploy/manual/tools/tokens.md", "## Try it by hand").splitlines()):
        for name, value in fill.items():
            words = [word.replace(name, value) for word in words]

        def answer():
            done = subprocess.run(words[:1] + ["--silent", "--fail", "--show-error", "--max-time", str(20 * PATIENCE)] + words[1:],
                                  cwd=a.dir,
                                  stdout=subprocess.PIPE, stderr=subprocess.PIPE, check=False)
            return json.loads(done.stdout) if done.returncode == 0 else None

        value = must(answer, 30, " ".join(words[-1:]), a.log_tail)
        asked += 1
        if words[-1].endswith("/taxii2/"):
            check("api_roots" in value, "discovery", value)
        elif words[-1].endswith("/collections/"):
            check_equal([each["alias"] for each in value["collections"]][:2], ["all", "clear"], "collections", value)
        else:
            must(lambda: [each["id"] for each in answer()["objects"][:1]] == [indicator("shown.example")["id"]], 20, "objects", answer)
    check_equal(asked, 3, "all lines were tried")


@story
def sample(place):
    """The file that README.md gives to try is published whole, whatever label is given with it: its own markings are some that
    there are."""
    a, b = place.mesh("agency.a", "agency.b")
    result = a("publish", SAMPLE, "--tlp", "amber", "--to", "agency.b")
    check_equal((result.code, b" 0 refused" in result.out), (OK, True), "nothing of it is refused", result)
    result = a("publish", SAMPLE, "--tlp", "green", "--to", "agency.b")
    check_equal((result.code, b" 0 refused" in result.out), (OK, True), "nor under another label", result)
    must(lambda: len(b.feed_ids()) == 110, 20, "the partner has all of it", lambda: len(b.feed_ids()))
    zone = b("export", "rpz").out.decode()
    check("1dnscontrol.com CNAME" in zone, "a resolver can be fed from it", zone)
    check_equal(re.findall(r"erfsodp9|avsvmcloud|\.59\.13\.rpz-ip", zone), [], "it blocks no kill switch, and no address that changed hands")


def demo_environment(place):
    if not shutil.which("jq"):
        skip("jq is not installed")
    return dict(os.environ, COMITY=COMITY, TMPDIR=place.dir, KEEP="")


@story
def demo_alone(place):
    """Without a terminal the demonstration ends by itself, and leaves nothing."""
    done = subprocess.run(["bash", DEMO], env=demo_environment(place), stdin=subprocess.DEVNULL, capture_output=True, text=True,
                          timeout=180 * PATIENCE, check=False)
    check_equal((done.returncode, os.listdir(place.dir)), (0, []), "it holds", done.stdout, done.stderr)


@story
def demo_on_a_terminal(place):
    """It ends with a link into each agency's console, where matters wait, and runs until Enter."""
    environment, said = demo_environment(place), ""
    master, terminal = os.openpty()
    demo = subprocess.Popen(["bash", DEMO], env=environment, stdin=terminal, stdout=terminal, stderr=terminal)
    try:
        while "Enter stops" not in said and demo.poll() is None:
            if select.select([master], [], [], 1)[0]:
                said += os.read(master, 65536).decode(errors="replace")
        links = re.findall(r"(\S+) +(https://127\.0\.0\.1:\d+/\S*)#welcome/\S+", said)
        check_equal(len(links), 3, "each agency has a link", said[-3000:])
        for agency, address in links:
            folder = glob.glob(os.path.join(place.dir, "*", agency))[0]
            request = urllib.request.Request(address, headers={"Accept-Encoding": "gzip"})
            with urllib.request.urlopen(request, context=ssl.create_default_context(cafile=folder + "/web.crt"), timeout=30) as page:
                check(page.status == 200, "the console of %s answers" % agency)
            kinds = {each["kind"] for each in comity("matter", "list", "--json", "--dir", folder).value["matters"]}
            check(kinds & {"request", "seen"} and "problem" not in kinds, "work waits there, and no problem", kinds)
            guest = comity("user", "list", "--json", "--dir", folder).value["users"][0]
            check("share" in guest["rights"], "its guest can act", guest)
        os.write(master, b"\n")
        check_equal((demo.wait(30 * PATIENCE), os.listdir(place.dir)), (0, []), "Enter ends it")
    finally:
        demo.terminate()
        demo.wait()
        os.close(master)
        os.close(terminal)


main()
