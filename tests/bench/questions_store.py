"""questions_store: the node that questions.py asks, and an SQLite database with the same objects.

The store has real values (make_stix.py), with their malware family as a tag, and a report for each 14 of them. The node publishes
half, and its partner the other half. A case has a record for each 50 objects, and a notification a finding for each 5.
Questions are about a few *subjects*, which are published first and never grow."""
import ipaddress
import json
import os
import random
import sqlite3
import ssl
import time
import uuid
from http.client import HTTPSConnection
from typing import Any
from urllib.parse import urlencode

import make_stix
from nodes import Node, Pair, wait_until
from taxii import web_enable

REPORT_VALUES, FILE_OBJECTS = 14, 30_000
OBJECTS_A_RECORD, OBJECTS_A_FINDING = 50, 5
WORD, PARENT, NETWORK, GROUP, CASE = "kestrelwing", "kestrel-relay.com", "93.115.77.0/24", "net", "K-1"
PHONE, PERSON = "+43 660 55500007", "Odile Varnhagen"
SUBJECTS = [("domain-name:value", "%s.%s" % (host, PARENT), WORD) for host in ("mail", "login", "cdn")] + [
    ("ipv4-addr:value", "93.115.77.%d" % host, WORD) for host in (8, 9)]
VALUE = SUBJECTS[0][1]
ID = json.loads(make_stix.indicator(0, *SUBJECTS[0]))["id"]
REST_S, REST_SHARE, REST_MAX_S = 0.5, 0.02, 1800  # background work is over when the node uses so little for so long

Value = tuple[str, str, str]
Stix = dict[str, Any]


def objects_of(values: list[Value], first: int) -> list[Stix]:
    """Their indicators, and the reports on those."""
    made: list[Stix] = []
    for at in range(0, len(values), REPORT_VALUES):
        named = [json.loads(make_stix.indicator(first + at + i, *each)) for i, each in enumerate(values[at:at + REPORT_VALUES])]
        same = {key: named[0][key] for key in ("spec_version", "created_by_ref", "created", "modified", "object_marking_refs")}
        made += named + [dict(same, type="report", id="report--%s" % uuid.uuid5(uuid.NAMESPACE_URL, named[0]["id"]),
                              name="Servers of %s, part %d" % (values[at][2], first + at), published=same["created"],
                              object_refs=[each["id"] for each in named])]
    return made


def values_for(objects: int) -> int:
    return objects * REPORT_VALUES // (REPORT_VALUES + 1)


class Store:
    def __init__(self, program: str, folder: str) -> None:
        self.pair, self.folder = Pair(program, folder), folder
        self.node: Node = self.pair.a
        self.port = web_enable(self.node)
        self.size, self.cookie, self.token = 0, "", ""
        self.pids: list[int] = []
        self.link: HTTPSConnection | None = None

    # --- filling ---

    def file(self, name: str, text: str) -> str:
        path = os.path.join(self.folder, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def publish(self, author: Node, objects: list[Stix]) -> None:
        bundle = {"type": "bundle", "id": "bundle--%s" % uuid.uuid4(), "objects": objects}
        author.publish(self.file("objects.json", json.dumps(bundle)))

    def open(self) -> None:
        """Starts both nodes, and makes the subjects."""
        node, partner = self.node, self.pair.b
        self.pair.start()
        self.pids = node.pids()
        self.publish(node, objects_of(SUBJECTS, 0))
        node.must("group", "create", GROUP)
        node.must("group", "add", GROUP, partner.name)
        if not wait_until(lambda: partner.run("group", "join", GROUP).returncode == 0, 90, 0.2):
            raise RuntimeError("the partner has not heard of the group")
        node.must("notify", "load", GROUP, self.file("routes.csv", "20.0.0.0/8,%s\n" % partner.name))
        node.must("topic", "start", GROUP, "--title", WORD, "--text", "Who else sees it?", "--tlp", "green")
        node.must("request", "send", "--to", partner.name, "--kind", "context", "--about", VALUE, "--deadline", "3d")
        node.must("comment", "add", VALUE, "--internal", "--text", "See ticket 17")
        node.must("case", "open", CASE, "--purpose", "investigation", "--legal-basis", "order 7", "--retain-until", "365d")
        self.token = node.must("token", "add", "bench", "--may", "query,share,requests,decide,findings", "--publish-to", "*",
                               "--rate", "1000000").strip()
        link = json.loads(node.must("user", "add", "bench", "--role", "operator", "--may", "privacy", "--json"))["link"]
        if self.console("passphrase", link=link.rsplit("/", 1)[1], passphrase=uuid.uuid4().hex)[0] != 200:
            raise RuntimeError("the console's user cannot log in")

    def records_add(self, first: int, end: int) -> None:
        dice, syllables = random.Random(first), "an be ko mi ra to lu si ne va".split()
        names = [" ".join("".join(dice.choices(syllables, k=k)).title() for k in (3, 4)) for _ in range(first, end)]
        rows = ["%s,%d-03-04,+43 660 555%05d\n" % (PERSON if number == 7 else name, 1950 + number % 50, number)
                for number, name in enumerate(names, first)]
        self.node.must("case", "add", CASE, self.file("persons.csv", "name,date_of_birth,phone\n" + "".join(rows)), "--personal")

    def findings_add(self, first: int, end: int) -> None:
        today = time.strftime("%Y-%m-%dT00:00:00Z", time.gmtime())
        rows = ["%s,%s,mirai\n" % (today, ipaddress.IPv4Address((20 << 24) + 3 * number)) for number in range(first, end)]
        self.node.must("notify", self.file("hosts.csv", "timestamp,src_ip,infection\n" + "".join(rows)), "--to", "group:" + GROUP,
                       "--type", "infected-system")

    def grow(self, values: list[Value], size: int) -> None:
        """Up to `size` objects, and waits until the nodes rest."""
        first, end = values_for(self.size), values_for(size)
        step = min(FILE_OBJECTS, (end - first + 1) // 2)
        for number, at in enumerate(range(first, end, step)):
            self.publish(self.pair.b if number % 2 else self.node, objects_of(values[at:min(at + step, end)], at))
        self.records_add(self.size // OBJECTS_A_RECORD, size // OBJECTS_A_RECORD)
        self.findings_add(self.size // OBJECTS_A_FINDING, size // OBJECTS_A_FINDING)
        self.size = size
        if not wait_until(lambda: self.node.finds(values[end - 1][1]) and self.pair.caught_up(), REST_MAX_S, 0.5):
            raise RuntimeError("not all arrived: %s" % self.node.log_tail())
        self.rest()

    # --- asking ---

    def spent_ms(self) -> float:
        """The node's processor time so far, by the clocks that clock_getcpuclockid(3) gives."""
        return 1000 * sum(time.clock_gettime(~pid << 3 | 2) for pid in self.pids)

    def rest(self, seconds: float = REST_S) -> None:
        def rests() -> bool:
            before = self.spent_ms()
            time.sleep(seconds)
            return self.spent_ms() - before < max(0.5, 1000 * seconds * REST_SHARE)

        if not wait_until(rests, REST_MAX_S, 0):
            raise RuntimeError("the node does not come to rest")

    def https(self, method: str, path: str, body: str | None, headers: dict[str, str]) -> tuple[int, bytes]:
        context = None if self.link else ssl.create_default_context(cafile=os.path.join(self.node.dir, "web.crt"))
        self.link = self.link or HTTPSConnection("127.0.0.1", self.port, timeout=900, context=context)
        try:
            self.link.request(method, path, body, headers)
            answer = self.link.getresponse()
        except (ConnectionError, ssl.SSLEOFError):  # the server has closed an idle connection
            self.link.close()
            self.link.request(method, path, body, headers)
            answer = self.link.getresponse()
        cookies = [value.partition(";")[0] for name, value in answer.getheaders() if name == "Set-Cookie"]
        self.cookie = "; ".join(cookies) or self.cookie
        return answer.status, answer.read()

    def route(self, path: str, body: object = None) -> tuple[int, bytes]:
        """As the token. With a body it is a POST."""
        accept = "application/taxii+json;version=2.1" if path.startswith("/taxii2") else "*/*"
        headers = {"Authorization": "Bearer " + self.token, "Accept": accept, "Content-Type": "application/json"}
        return self.https("GET" if body is None else "POST", path, None if body is None else json.dumps(body), headers)

    def console(self, name: str, **fields: str) -> tuple[int, bytes]:
        time.sleep(0.03)  # a session may ask 50 times a second
        headers = {"Comity-Console": "1", "Content-Type": "application/x-www-form-urlencoded", "Cookie": self.cookie}
        return self.https("POST", "/console/api/" + name, urlencode(fields), headers)

    def command(self, *words: str) -> tuple[int, bytes]:
        """Status 200 stands for the exit statuses 0 and 1, "nothing found"."""
        done = self.node.run(*words)
        return (200, done.stdout.encode()) if done.returncode in (0, 1) else (done.returncode, done.stderr.encode())

    def close(self) -> None:
        if self.link:
            self.link.close()
        self.pair.stop()


class Sqlite:
    """In this process, with B-trees and FTS5; without encryption, rights or a ledger."""

    def __init__(self, path: str) -> None:
        self.base, self.size = sqlite3.connect(path), 0
        self.base.executescript("""
            CREATE TABLE objects(id, type, value, reversed, address, tag, publication, arrived, json);
            CREATE VIRTUAL TABLE texts USING fts5(name, content='');
            CREATE TABLE publications(number INTEGER PRIMARY KEY, parts);""")
        for column in ("id", "type", "value", "reversed", "address", "tag", "publication", "arrived"):
            self.base.execute("CREATE INDEX by_%s ON objects(%s)" % (column, column))
        self.add(SUBJECTS, 0)

    def add(self, values: list[Value], first: int) -> None:
        objects = objects_of(values, first)
        number = self.base.execute("INSERT INTO publications(parts) VALUES (?)", [len(objects)]).lastrowid
        for each in objects:
            value = each["pattern"].split("'")[1] if "pattern" in each else ""
            address = int(ipaddress.IPv4Address(value)) if each.get("pattern", "").startswith("[ipv4") else None
            row = [each["id"].split("--")[1], each["type"], value, value[::-1], address, each.get("labels", [None])[0], number, 0]
            at = self.base.execute("INSERT INTO objects VALUES (?,?,?,?,?,?,?,?,?)", row + [json.dumps(each)]).lastrowid
            self.base.execute("INSERT INTO texts(rowid, name) VALUES (?,?)", [at, each["name"]])
        self.base.commit()

    def grow(self, values: list[Value], size: int) -> None:
        end = values_for(size)
        for at in range(values_for(self.size), end, FILE_OBJECTS):
            self.add(values[at:min(at + FILE_OBJECTS, end)], at)
        self.size = size

    def cost_ms(self, query: str, times: int = 20) -> float:
        before = time.process_time()
        for _ in range(times):
            self.base.execute(query).fetchall()
        return (time.process_time() - before) * 1000 / times
