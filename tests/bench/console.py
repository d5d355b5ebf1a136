#!/usr/bin/python3
"""Figures of the console: how long its questions take where many objects are held, and what open pages cost while the node
publishes.

tests/bench/console.py [OBJECTS]       as many objects of a partner, 200,000 when not given
tests/bench/console.py --node FOLDER PARTNER   folders of two nodes that know each other, which are written to: give copies"""
import glob
import gzip
import hashlib
import heapq
import os
import random
import sys
import threading
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.dirname(os.path.abspath(__file__))), "e2e"))

import web  # noqa: E402
from browser import Asker, Browser, webdriver  # noqa: E402
from lib import ROOT, Node, Place, family, wait_until  # noqa: E402

PAGES = 200
ROUNDS = 8          # with open pages, and as many without
PUBLISHED = 200000  # in each
# What an open page asks for, and how often (seconds): app.js and feed.js.
KINDS = [("inbox", (("today", {"hours": 24}), ("matters", {"limit": 200}), ("subjects", {"hours": 24, "limit": 20})), 15),
         ("work", (("matters", {"limit": 500}), ("work", {})), 15),
         ("feed", (("newest", {"limit": 200}),), 5)]
# Notes the moment at which the page first shows something of this kind.
WATCH = """
addEventListener("DOMContentLoaded", () => new MutationObserver((_, watcher) => {
  if (!document.querySelector(".inbox")) return;
  watcher.disconnect();
  requestAnimationFrame(() => (window.shown = performance.now()));
}).observe(document, { childList: true, subtree: true }));
"""
# How long the browser waited for the node until then: the rest it took itself.
WAITED = """
const spans = [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")]
  .filter((each) => each.responseEnd < window.shown)
  .map((each) => [each.requestStart, each.responseEnd])
  .sort((a, b) => a[0] - b[0]);
let sum = 0,
  end = 0;
for (const [from, to] of spans) {
  sum += Math.max(0, to - Math.max(from, end));
  end = Math.max(end, to);
}
return sum;
"""
SEARCH = """
const [value, done] = arguments, begin = performance.now();
new MutationObserver((_, watcher) => {
  if (!document.querySelector("main h1 .value")?.textContent.includes(value) || !document.querySelector(".verdict")) return;
  watcher.disconnect();
  requestAnimationFrame(() => done(performance.now() - begin));
}).observe(document, { childList: true, subtree: true });
location.hash = "#search?value=" + value;
"""


def value(number):
    return "x%s.example" % hashlib.md5(b"%d" % number).hexdigest()[:20]


def median(times):
    return sorted(times)[len(times) // 2]


def say(name, text, *values):
    print("%-34s %s" % (name, text % values), flush=True)


def answers(asker, text):
    """Milliseconds until each question is answered."""
    for question, fields in (("today", {}), ("matters", {}), ("search", {"value": text}), ("newest", {"limit": 200}), ("work", {}),
                             ("ledger", {})):
        took = []
        for _ in range(21):
            begin = time.monotonic()
            status, _ = asker(question, **fields)
            took.append(time.monotonic() - begin)
            if status != 200:
                raise RuntimeError("%s: %d" % (question, status))
            time.sleep(0.03)  # a session may ask 50 times a second
        say(question, "%.1f ms, at most %.1f", median(took) * 1000, max(took) * 1000)


def words(asker):
    before, looked, begin = 0, 0, time.monotonic()
    while time.monotonic() < begin + 10:
        answer = asker("newest", words="in no text", before=before)[1]
        before, looked = answer["before"], looked + answer["looked"]
        if before == 0:
            break
    say("words in names and texts", "%d objects a second", looked / (time.monotonic() - begin))


def resident_kb(node, role):
    with open("/proc/%d/status" % node.pid_of(role)) as file:
        return next(int(line.split()[1]) for line in file if line.startswith("VmRSS"))


def following(known, answer):
    """What the feed asks next, and when: after many new objects nothing, until somebody wants to see them; here after a minute."""
    if known and len(answer["objects"]) == 50:
        return {}, 60
    return ({"after": answer["objects"][0]["cursor"], "limit": 50} if answer["objects"] else known), 5


def computed(node):
    """Seconds of processor time that the node's processes took so far."""
    sums = []
    for pid in node.pids():
        with open("/proc/%d/stat" % pid) as file:
            sums.append(sum(map(int, file.read().rpartition(")")[2].split()[11:13])))
    return sum(sums) / os.sysconf("SC_CLK_TCK")


def apart(page):
    """The browser has one of two processors, and the node with all that asks it the other one: as if they were two machines."""
    for processor, pid in ((0, os.getpid()), (1, page.driver.service.process.pid)):
        for thread in [int(thread) for each in family(pid) for thread in os.listdir("/proc/%d/task" % each)]:
            os.sched_setaffinity(thread, {processor})


class Pages:
    """Open pages, which ask again and again as their scripts do."""

    def __init__(self, node, users):
        self.due, self.lock, self.over, self.took = [], threading.Lock(), False, []
        self.began, self.spent = time.monotonic(), 0
        for number in range(PAGES):
            _, questions, period = KINDS[number % len(KINDS)]
            heapq.heappush(self.due, (time.monotonic() + random.random() * period, number,
                                      Asker(node, users[number % len(users)].cookies), questions, period, {}))
        self.threads = [threading.Thread(target=self.run) for _ in range(8)]
        for each in self.threads:
            each.start()

    def run(self):
        self.ask()
        with self.lock:
            self.spent += time.thread_time()

    def ask(self):
        while not self.over:
            with self.lock:
                page = heapq.heappop(self.due) if self.due and self.due[0][0] <= time.monotonic() else None
            if not page:
                time.sleep(0.01)
                continue
            moment, number, asker, questions, period, known = page
            begin = time.monotonic()
            for question, fields in questions:
                status, answer = asker(question, **dict(fields, **known))
                if status != 200:
                    raise RuntimeError("%s: %d" % (question, status))
                if question == "newest":
                    known, period = following(known, answer)
            with self.lock:
                self.took.append(time.monotonic() - begin)
                heapq.heappush(self.due, (moment + period, number, asker, questions, period, known))

    def close(self):
        self.over = True
        for each in self.threads:
            each.join()


class Publishing:
    """Lists of new values, one after the other."""

    def __init__(self, node):
        self.node, self.seed = node, random.SystemRandom().getrandbits(40)

    def rate(self):
        self.seed += 1
        text = "".join("p%x-%x.example\n" % (self.seed, i) for i in range(PUBLISHED)).encode()
        begin = time.monotonic()
        result = self.node("publish", "-", "--format", "list", "--tlp", "green", "--to-all", "--quiet", input=text, seconds=600)
        if result.code != 0:
            raise RuntimeError(str(result))
        return PUBLISHED / (time.monotonic() - begin)


def together(node, users):
    """The rate of publishing with pages and without them, in turns; and the pages' memory."""
    publishing, alone, beside, took, spent, cost = Publishing(node), [], [], [], [], ([], [])

    def round_of(rates, costs):
        before = computed(node)
        rates.append(publishing.rate())
        costs.append((computed(node) - before) * 1e6 / PUBLISHED)

    publishing.rate()
    for _ in range(ROUNDS):
        round_of(alone, cost[0])
        before = [resident_kb(node, role) for role in ("web", "engine")]
        pages = Pages(node, users)
        wait_until(lambda: len(pages.took) > PAGES, 60)
        grown = [(resident_kb(node, role) - kb) / 1024 for role, kb in zip(("web", "engine"), before)]
        if not beside:
            say("memory of %d pages" % PAGES, "web %.1f MB, engine %.1f MB", *grown)
        round_of(beside, cost[1])
        pages.close()
        spent.append(pages.spent / (time.monotonic() - pages.began) / os.cpu_count())
        took += pages.took
    say("published a second", "%d alone, %d beside %d pages: %.3f of it", median(alone), median(beside), PAGES,
        median(beside) / median(alone))
    say("the node's processors for each", "%.2f µs alone, %.2f µs beside them: %.3f", median(cost[0]), median(cost[1]),
        median(cost[0]) / median(cost[1]))
    say("taken by the pages' own scripts", "%.3f of the processors, which are the users' in truth", median(spent))
    say("what an open page asks", "%.0f ms, 99 of 100 within %.0f ms", 1000 * median(took),
        1000 * sorted(took)[len(took) * 99 // 100])


def seen(node, users, text):
    """What somebody sees who opens the console, and searches, while all that goes on."""
    if not webdriver:
        return
    page = Browser(whole=True)
    page.open(node)
    for name, content in users[-1].cookies.items():
        page.driver.execute_cdp_cmd("Network.setCookie",
                                    {"name": name, "value": content, "url": "https://127.0.0.1:%d/console/" % node.web_port,
                                     "path": "/", "secure": True, "httpOnly": True})
    page.driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": WATCH})
    publishing, pages, over = Publishing(node), Pages(node, users[:-1]), threading.Event()
    if os.cpu_count() == 2:
        apart(page)

    def publish():
        while not over.is_set():
            publishing.rate()

    thread = threading.Thread(target=publish)
    for load in ("idle", "at full rate"):
        if load != "idle":
            thread.start()
            time.sleep(2)
        views, waited, results = [], [], []
        for _ in range(9):
            page.driver.execute_cdp_cmd("Network.clearBrowserCache", {})
            page.driver.get("about:blank")
            page.open(node, "#inbox")
            views.append(wait_until(lambda: page.driver.execute_script("return window.shown"), 30))
            waited.append(page.driver.execute_script(WAITED))
            results.append(page.driver.execute_async_script(SEARCH, text))
        say("first view, publishing " + load, "%.0f ms, at most %.0f; %.0f ms of it with the node", median(views), max(views),
            median(waited))
        say("search to result, publishing " + load, "%.0f ms, at most %.0f", median(results), max(results))
    over.set()
    thread.join()
    pages.close()
    page.close()


def files():
    folder, size = os.path.join(ROOT, "node", "apps"), 0
    for name in glob.glob("console/frame/*", root_dir=folder) + glob.glob("*/pages/*.js", root_dir=folder):
        with open(os.path.join(folder, name), "rb") as file:
            size += len(gzip.compress(file.read(), 9))
    say("files", "%.1f kB", size / 1000)


def filled(place, count):
    """A node, and a value that it holds."""
    node, partner = place.mesh("agency.a", "agency.b", start=False)
    web.enable(node)
    place.start(node, partner)
    partner("publish", "-", "--format", "list", "--tlp", "green", "--to", node.name,
            input="".join(value(i) + "\n" for i in range(count)).encode(), seconds=600)
    wait_until(lambda: node.now()["items"] >= count, 600, 0.5)
    return node, value(count // 2)


def given(place, *folders):
    """The partner only tells the node where its log ends: then it publishes."""
    node, partner = (Node(place, os.path.basename(os.path.abspath(folder)), relayed=False, init=False) for folder in folders)
    node.dir, partner.dir = map(os.path.abspath, folders)
    web.enable(node)
    node.start(600)
    partner.start(600)
    if not wait_until(node.writes, 600):
        raise RuntimeError("it does not publish: %s" % node.status())
    partner.stop()
    return node, None


def main():
    place = Place("console")
    node, text = given(place, *sys.argv[2:4]) if sys.argv[1:2] == ["--node"] else filled(place,
            int(sys.argv[1]) if len(sys.argv) > 1 else 200000)
    wait_until(lambda: web.listens(node), 30)
    users = [Asker(node).enter("user%d" % i, "officer") for i in range(9)]
    text = text or next(each["object"]["pattern"].split("'")[1] for each in users[0]("newest")[1]["objects"]
                        if "pattern" in each["object"])
    begin = time.monotonic()
    wait_until(lambda: not users[0]("today")[1]["counting"], 1200, 0.5)
    say("objects held", "%d, counted after %.0f s", node.now()["items"], time.monotonic() - begin)
    answers(users[0], text)
    words(users[0])
    together(node, users)
    seen(node, users, text)
    files()
    place.close()


if __name__ == "__main__":
    main()
