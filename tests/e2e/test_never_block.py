#!/usr/bin/python3
"""No partner can make this agency block what everybody needs: the never-block list, by every way in which values reach files that
block."""
import datetime
import http.server
import json
import os
import runpy
import shutil
import subprocess
import threading

from lib import COMITY, OK, REFUSED, check, check_equal, main, must, must_hold, story
from versions import Version
from web import enable, listens, token

BAD = ["bad.example.org", "evil.github.com", "45.83.1.9"]
SPARED = ["WWW.Wikipedia.org", "wikipedia.org", "149.112.112.112", "149.112.112.0/24", "2620:fe::fe", "::ffff:208.67.222.222",
          "s3.amazonaws.com"]


def write(node, name, text):
    with open(os.path.join(node.dir, name), "w", encoding="utf-8") as file:
        file.write(text)


@story
def spared(place):
    """A partner's list names popular names, resolvers in several spellings, and this agency's own: none of them reaches a file, a
    hook's file or a list that a firewall pulls, and everybody hears by which list."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    enable(b)
    path = place.path("kept")
    write(b, "hooks.yaml", "version: 1\nhooks:\n  kept:\n    file: %s\n    format: list\n    max-label: TLP:AMBER\n" % path)
    write(b, "never-block.txt", "# list: house\npayroll.example.net\nhttp://wrong.example/\n")
    place.start(a, b)
    must(lambda: listens(b), 20, "the web process listens", b.log_tail)
    # which has no top-level domain
    rows = ["%s," % value for value in BAD + SPARED + ["payroll.example.net"]] + ["agency.b,domain"]
    told = a("publish", "-", "--tlp", "green", "--to", "agency.b", input=("value,type\n" + "\n".join(rows) + "\n").encode())
    check_equal(told.code, OK, "all of it may be published", told)
    check("on the never-block list popular-names" in told.err.decode() and "and 2 more" in told.err.decode(),
          "with a warning for each list", told)
    must_hold(b, len(BAD) + len(SPARED) + 2, 60, "B has the objects", b.log_tail)
    read = lambda: sorted(open(path, encoding="utf-8").read().split()) if os.path.exists(path) else None
    must(lambda: read() == sorted(BAD), 10, "the hook's file has what is bad", read)
    result = b("export", "list", "--out", place.path("list"), "--json")
    check_equal(sorted(open(place.path("list"), encoding="utf-8").read().split()), sorted(BAD), "so has an export", result)
    check_equal(result.value["never_block"].get("house"), 1, "which counts by list", result)
    soc = token(b, "soc")
    pulled = subprocess.run(["curl", "-s", "--cacert", os.path.join(b.dir, "web.crt"), "-u", "soc:" + soc,
                             "https://127.0.0.1:%d/lists/all.txt" % b.web_port],
                            stdout=subprocess.PIPE, check=True).stdout.decode()
    check_equal(sorted(pulled.split()), sorted(BAD), "and the list that firewalls pull")
    check("149.112.112.112" in b("export", "csv", "--quiet").out.decode(), "a table for people has all")

    why = b("why", b("search", "149.112.112.112", "--json").values[0]["object"]["id"], "export-blocking")
    check("never-block" in why.text and "public-resolvers" in why.text, "why names the list", why)

    matters = lambda: b("matter", "list", "--json").text
    check("problem-never-block" in matters() and "never-block.txt:3" in matters(), "the skipped line is a matter", matters)
    write(b, "never-block.txt", "# list: house\nbad.example.org\nblock anyway 149.112.112.112\n")
    check_equal(b("never-block", "reload").code, OK, "the operator's file changes")
    now = sorted(BAD[1:] + ["149.112.112.112", "payroll.example.net"])
    check_equal(sorted(b("export", "list", "--quiet").out.decode().split()), now, "an export is exact at once")
    must(lambda: read() == now, 20, "the hook's file follows", read, b.log_tail)
    check_equal(b("never-block", "check", "bad.example.org").code, REFUSED, "a value can be asked for")
    must(lambda: "problem-never-block" not in matters(), 20, "the matter ends with the bad line", matters)
    check_equal(b("status", "--json").value["web"], True, "the web process is on")
    check(b"restart" not in b("reload").err, "unchanged settings need no restart")
    with open(os.path.join(b.dir, "comity.yaml"), "a", encoding="utf-8") as file:
        file.write("# changed\n")
    check(b"restart" in b("reload").err, "changed ones do")
    names = {row["name"]: row for row in b("status", "--json").value["never_block"]}
    check({"house", "popular-names", "public-suffixes", "linked-partners"} <= set(names), "status tells of each list", names)
    check(names["public-suffixes"]["date"] > "2020", "with its date", names)


@story
def shared(place):
    """An entry protects at the agency's other node, which can also remove it. Both engines write the files from their sandbox."""
    first = Version(place, "first")
    second = Version(place, "second", sibling_of=first)
    place.start(first, second, link=False)
    first("publish", "-", "--to", "self", "--tlp", "green", input=b"supplier.example")
    blocking = lambda: ["supplier.example" in node("export", "list", "--quiet").text for node in (first, second)]
    must(lambda: blocking() == [True, True], 30, "both block a value")
    check_equal(first("never-block", "add", "supplier.example").code, OK, "one protects it")
    must(lambda: blocking() == [False, False], 30, "neither blocks it", second.log_tail)
    check_equal(second("never-block", "remove", "supplier.example").code, OK, "the other removes the entry")
    must(lambda: blocking() == [True, True], 30, "both block it again", first.log_tail)
    check("supplier.example" not in first("never-block", "show").text, "and the first one's file has lost the line")


def front_ends_list(days_old, *addresses):
    return "# list: shared-front-ends\n# date: %s\n%s\n# list: shared-platforms\n23.192.0.0/11\n" % (
        datetime.date.today() - datetime.timedelta(days_old), "\n".join(addresses))


@story
def front_ends(place):
    """The shared front ends are a dated list beside the program. Its loss is told, so is its age, and a fetch replaces it."""
    node = Version(place, "cert")
    for folder in ("prefix/bin", "prefix/share/comity-lists"):
        os.makedirs(place.path(folder))
    os.chmod(place.path("prefix/.."), 0o1700)  # the program looks no further than this
    node.program = shutil.copy(COMITY, place.path("prefix/bin/comity"))
    place.start(node)
    values = ["45.83.1.1", "45.83.1.2", "45.83.1.3"]
    node("publish", "-", "--to", "self", "--tlp", "green", input="\n".join(values).encode())
    blocks = lambda wanted, text: must(lambda: sorted(node("export", "list", "--quiet").text.split()) == wanted, 20, text)
    check("lacks the shared front ends" in node("status").text, "a node without the list says so", node("status"))
    installed = lambda text: place.path("prefix/share/comity-lists/shared-front-ends.txt", text)
    installed(front_ends_list(170, values[0]))
    check_equal(node("never-block", "reload").code, OK, "the list is installed")
    blocks(values[1:], "and protects")
    check("front" not in node("status").text, "status has no complaint", node("status"))
    installed(front_ends_list(190, values[0]))
    node("never-block", "reload")
    must(lambda: "is old" in node("status").text, 20, "until the list is half a year old")
    for fault, cause in (("missing", lambda: os.remove(installed(""))), ("empty", lambda: installed("")),
                         ("damaged", lambda: installed(front_ends_list(0, "45.83.1.0/")))):
        cause()
        result = node("never-block", "reload")
        check(result.code == OK and b"last copy stays" in result.err, "a list that is %s is named" % fault, result)
        check_equal(node("never-block", "check", values[0]).code, REFUSED, "and its last copy protects")

    served = []

    class Files(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Content-Length", str(len(served[-1])))
            self.end_headers()
            self.wfile.write(served[-1].encode())

        def log_message(self, *_):
            pass

    with http.server.HTTPServer(("127.0.0.1", 0), Files) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        served.append(front_ends_list(400, values[2]))
        url = "http://127.0.0.1:%d/list.txt" % server.server_port
        result = node("fetch", "add", "shared-front-ends", url, "--never-block", "--every", "1d")
        check_equal(result.code, OK, "a fetch is added", result)
        blocks([values[1]], "an older edition only adds")
        served.append(front_ends_list(1, values[1]))
        node("fetch", "now", "shared-front-ends")
        blocks([values[0], values[2]], "a newer one replaces the installed list")
        check("is old" not in node("status").text, "and is not old", node("status"))
        check(not node("never-block", "check", values[0], "--json").value["reload_needed"], "the command agrees with the node")
        server.shutdown()
    node("fetch", "remove", "shared-front-ends")
    blocks(values[1:], "without the fetch, the installed list is back")


@story
def renewal(place):
    """The script that renews the front ends leaves out rented machines, and keeps the parts that are no warninglist's."""
    script = runpy.run_path(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../deploy/package/front_ends.py"))
    lists = dict.fromkeys(script["RENTED"], ["2001:db8::/32"])
    lists.update(linode=["10.0.1.0/24", "10.1.0.0/25", "10.1.0.128/26"], edge=["10.0.0.0/22", "10.1.0.0/24", "2001:db8::1"])
    for name, entries in lists.items():
        os.makedirs(place.path("lists/" + name))
        place.path("lists/%s/list.json" % name, json.dumps({"version": 20270102, "list": entries}))
    check_equal(script["renewed"]("# date: 2026-01-01\n# from: edge\n10.9.9.9\n# Another\n10.8.8.8\n", place.path("lists")),
                "# date: 2027-01-02\n# from: edge of 2027-01-02\n10.0.0.0/24\n10.0.2.0/23\n# Another\n10.8.8.8\n", "the new list")


main()
