"""constituents: a national team's month. Its node has 5,000 constituents, and gets 300,000 rows for each of 30 days.
Each day a twentieth of the hosts is replaced by others, and the rows come in no order. All days are sent at once, each with its
own date. Measures what one constituent, the director and the operator then wait for, over HTTPS on one open connection.

BENCH_CONSTITUENTS=CONSTITUENTS,ROWS,DAYS gives other sizes, such as 500,30000,3.
BENCH_CONSTITUENTS_ORDER=hosts sends the same rows in as many reports, but each host's together. That is far cheaper. A wave
then reads as many entries, but one constituent's rows stand in far fewer objects."""
import http.client
import json
import os
import random
import ssl
import time
from collections.abc import Callable, Iterator
from typing import Any

from nodes import Node, free_port, wait_until

FLAWS = ("CVE-2031-1001", "CVE-2031-1001", "CVE-2031-1001", "CVE-2030-2002", "CVE-2029-3003")
SECTORS = ("health", "energy", "water", "government", "education", "transport")
ASKED = 9  # constituents whose page and pull are timed
HOSTS_MAX = 250  # of one constituent


def network(constituent: int) -> str:
    return "30.%d.%d" % divmod(constituent, 256)


def date(days_ago: int) -> str:
    return time.strftime("%Y-%m-%d", time.gmtime(time.time() - days_ago * 86400))


def hosts_of(day: int, each: int) -> range:
    """The last bytes of one constituent's addresses."""
    first = min(day * each // 20, HOSTS_MAX - each)
    return range(1 + first, 1 + first + each)


Row = tuple[int, int, int]  # day, constituent, host


def reports_by_day(constituents: int, each: int, days: int) -> Iterator[list[Row]]:
    for day in range(days):
        rows = [(day, constituent, host) for constituent in range(constituents) for host in hosts_of(day, each)]
        random.Random(day).shuffle(rows)
        yield rows


def reports_by_host(constituents: int, each: int, days: int) -> Iterator[list[Row]]:
    seen = [[day for day in range(days) if host in hosts_of(day, each)] for host in range(HOSTS_MAX + 1)]
    hosts = [(constituent, host) for constituent in range(constituents) for host in range(HOSTS_MAX + 1) if seen[host]]
    random.Random(0).shuffle(hosts)
    for report in range(days):
        yield [(day, constituent, host) for constituent, host in hosts[report::days] for day in seen[host]]


def report_write(path: str, rows: list[Row], days: int) -> None:
    dates = [date(days - day) for day in range(days)]
    with open(path, "w", encoding="utf-8") as file:
        file.write("timestamp,ip,port,cve\n")
        file.writelines("%sT%02d:%02d:%02dZ,%s.%d,443,%s\n" % (dates[day], row // 3600 % 24, row // 60 % 60, row % 60,
                                                               network(constituent), host, FLAWS[host % len(FLAWS)])
                        for row, (day, constituent, host) in enumerate(rows))


def timed(connection: http.client.HTTPSConnection, token: str, path: str, right: Callable[[bytes], bool]) -> float:
    begun = time.monotonic()
    connection.request("GET", path, headers={"Authorization": "Bearer " + token})
    answer = connection.getresponse()
    body = answer.read()
    seconds = time.monotonic() - begun
    if answer.status != 200 or not right(body):
        raise RuntimeError("%s: %d, and not the expected answer: %r" % (path, answer.status, body[:300]))
    return seconds


def questions(bench: Any, node: Node, port: int, constituents: int, each: int, days: int) -> None:
    asked = range(0, constituents, max(1, constituents // ASKED))[:ASKED]
    desk = node.must("token", "add", "desk", "--may", "query,findings", "--rate", "1000000").strip()
    tokens = [node.must("token", "add", "t%d" % number, "--constituent", "c%d" % number).strip() for number in asked]
    known = {host for day in range(days) for host in hosts_of(day, each)}
    flawed = constituents * sum(FLAWS[host % len(FLAWS)] == FLAWS[0] for host in known)
    connection = http.client.HTTPSConnection("127.0.0.1", port, timeout=120,
                                             context=ssl.create_default_context(cafile=os.path.join(node.dir, "web.crt")))
    timed(connection, desk, "/api/v1/status", bool)
    bench.table.add("constituents: the page of one, with %d hosts" % min(200, len(known)), "ms",
                    [1000 * timed(connection, desk, "/api/v1/findings/hosts?limit=200&constituent=c%d" % number,
                                  lambda body: len(json.loads(body)["items"]) == min(200, len(known)))
                     for number in asked], at_most=20)
    bench.table.add("constituents: the pull of one day's %d rows" % each, "ms",
                    [1000 * timed(connection, token, "/findings.csv?since=%sT00:00:00Z" % date(1),
                                  lambda body: body.count(b"\n") == each + 1) for token in tokens], at_most=20)
    bench.table.add("constituents: the pull of all its %d rows" % (each * days), "ms",
                    [1000 * timed(connection, token, "/findings.csv", lambda body: body.count(b"\n") == each * days + 1)
                     for token in tokens])
    bench.table.add("constituents: a wave of %d hosts" % flawed, "s",
                    [timed(connection, desk, "/api/v1/findings/wave?problem=" + FLAWS[0],
                           lambda body: json.loads(body)["hosts"] == flawed) for _ in range(3)], at_most=1)
    connection.close()


def command_timed(node: Node, right: Callable[[str], bool], *words: str) -> tuple[float, float]:
    """By the clock, and the node's processor time."""
    used, begun = sum(node.cpu_s().values()), time.monotonic()
    said = node.must(*words)
    seconds = time.monotonic() - begun
    if not right(said):
        raise RuntimeError("%s: not the expected answer: %r" % (" ".join(words), said[:300]))
    return seconds, sum(node.cpu_s().values()) - used


def both_add(bench: Any, name: str, runs: list[tuple[float, ...]]) -> None:
    bench.table.add("constituents: " + name, "s", [run[0] for run in runs], at_most=1)
    bench.table.add("constituents: the same, the node's processor time", "s", [run[1] for run in runs])


def rest(node: Node) -> None:
    """Until the node's background work is done."""
    def calm() -> bool:
        used = sum(node.cpu_s().values())
        time.sleep(3)
        return bool(sum(node.cpu_s().values()) - used < 0.05)
    wait_until(calm, 300)


def advice(bench: Any, node: Node, path: str, constituents: int) -> None:
    """No mail program runs: its time is the relay's."""
    with open(path, "w", encoding="utf-8") as file:
        file.write("cveID,vendorProject,dateAdded\n%s,Maker,%s\n" % (FLAWS[0], date(1)))
    node.must("publish", path, "--to", "self", "--tlp", "clear")
    rest(node)
    both_add(bench, "a CVE's page",
             [command_timed(node, lambda said: "exploited" in said and " %d " % constituents in said, "show", FLAWS[0])
              for _ in range(3)])
    for name, audience in (("all", "sector:all"), ("the affected", "affected:" + FLAWS[0])):
        send = ("alert", "send", "--text", "Patch now", "--to", audience, "--tlp", "amber", "--json")
        runs = [zip(command_timed(node, lambda said: json.loads(said)["constituents"] == constituents, *send, "--dry-run"),
                    command_timed(node, lambda said: "id" in json.loads(said), *send)) for _ in range(3)]
        both_add(bench, "an alert to %s, counted and sent" % name, [tuple(map(sum, run)) for run in runs])


def change(node: Node, number: int) -> float:
    """The node's processor time for a constituent that takes a part of another's network, until the index has followed."""
    used = sum(node.cpu_s().values())
    node.must("constituent", "add", "annex%d" % number, "--networks", network(number) + ".0/26")
    node.must("notify", "hosts", "--constituent", "annex%d" % number)
    return float(sum(node.cpu_s().values()) - used)


def crash_start(node: Node) -> float:
    """Until it answers a question that needs the index."""
    node.stop(crash=True)
    begun = time.monotonic()
    node.start()
    node.must("notify", "hosts", "--constituent", "c3")
    return time.monotonic() - begun


def figure(bench: Any, quick: bool, say: Callable[[str], None]) -> None:
    sizes = os.environ.get("BENCH_CONSTITUENTS", "500,30000,3" if quick else "5000,300000,30")
    constituents, rows, days = map(int, sizes.split(","))
    each = rows // constituents
    if not (0 < each <= HOSTS_MAX and days > 0):
        raise RuntimeError("BENCH_CONSTITUENTS needs a day at least, and 1 to %d rows a day for each constituent" % HOSTS_MAX)
    folder, port = bench.path("constituents"), free_port()
    os.makedirs(folder)
    node, path = Node(bench.comity, folder, "team", listen=False), os.path.join(folder, "table.csv")
    node.must("config", "set", "web.listen", "127.0.0.1:%d" % port)
    page = "127.0.0.1:%d" % free_port()
    node.must("config", "set", "constituents.listen", page)
    node.must("config", "set", "constituents.url", "https://" + page)
    with open(path, "w", encoding="utf-8") as file:
        file.write("name,networks,sector,contact\n")
        file.writelines("c%d,%s.0/24,%s,it@c%d.example\n" % (number, network(number), SECTORS[number % len(SECTORS)], number)
                        for number in range(constituents))
    try:
        node.start()
        node.must("constituent", "load", path)
        used = []
        by_host = os.environ.get("BENCH_CONSTITUENTS_ORDER") == "hosts"
        for number, report in enumerate((reports_by_host if by_host else reports_by_day)(constituents, each, days)):
            say("constituents: report %d of %d" % (number + 1, days))
            report_write(path, report, days)
            before = sum(node.cpu_s().values())
            node.must("notify", path, "--to", "self", "--type", "vulnerable-system", "--out", path + ".unsent",
                      *["--again"] * by_host)
            if not wait_until(lambda: node.status()["outbox"] == 0 and node.run("notify", "wave", "spam").returncode == 1,
                              1800, 0.5):
                raise RuntimeError("the rows are not indexed: " + node.log_tail())
            used.append(sum(node.cpu_s().values()) - before)
        bench.table.add("constituents: the node's processor time for a report of %d rows" % (each * constituents), "s", used)
        bench.table.add("constituents: the disk after %d days" % days, "MB", [node.disk_bytes() / 1e6])
        rest(node)
        node.stop()  # so that no answer comes from what the sending has left in memory
        node.start()
        rest(node)
        questions(bench, node, port, constituents, each, days)
        advice(bench, node, path, constituents)
        bench.table.add("constituents: a new one that has rows, the node's processor time", "s",
                        [change(node, i) for i in range(3)])
        bench.table.add("constituents: the node's memory", "MB", [node.memory_bytes() / 1e6])
        bench.table.add("constituents: a start after a crash", "s", [crash_start(node) for _ in range(3)], at_most=5)
    finally:
        node.stop()
