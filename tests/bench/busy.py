"""busy: how long one publication and one look-up take on an open connection while eight feeds read everything that is held and let
nothing through: the longest questions that anybody may ask.

BENCH_BUSY_ITEMS gives other numbers of objects held, with commas between them."""
import subprocess
import threading

from nodes import wait_until

FEEDS = 8
SINGLES = 500
SLOWEST_MS = 50
SELECTIVE = "value = *.nobody-has-this.example and confidence >= 99"


def fill(node, first, count):
    """Publishes so many domains, as a list on the standard input."""
    words = [node.comity, "publish", "-", "--to-all", "--tlp", "green", "--quiet", "--dir", node.dir]
    with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        for start in range(first, first + count, 10_000):
            process.stdin.write("".join("h%08d.example.net\n" % number
                                        for number in range(start, min(start + 10_000, first + count))))
        process.stdin.close()
        output = process.stdout.read()
    if process.returncode != 0:
        raise RuntimeError("publish: exit %d\n%s" % (process.returncode, output[-2000:]))


class Feeds:
    """Feeds that begin anew when they have read everything, until the end of the block."""

    def __init__(self, node):
        self.node, self.over, self.whole, self.processes = node, False, 0, {}
        self.threads = [threading.Thread(target=self.read, args=(number,)) for number in range(FEEDS)]

    def read(self, number):
        words = [self.node.comity, "feed", "--filter", SELECTIVE, "--dir", self.node.dir]
        while not self.over:
            with subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
                self.processes[number] = process
                if process.wait() == 0:
                    self.whole += 1

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        wait_until(lambda: len(self.processes) == FEEDS, 10)
        return self

    def __exit__(self, *_):
        self.over = True
        for process in list(self.processes.values()):
            if process.poll() is None:
                process.terminate()
        for thread in self.threads:
            thread.join()


def figure(bench, numbers, runs, say):
    wanted = bench.path("busy-wanted")
    with open(wanted, "w", encoding="utf-8") as file:
        file.write("".join("3 h%08d.example.net\n" % (number * 7919 % min(numbers)) for number in range(10_000)))
    pair = bench.pair("busy")
    node = pair.a
    pair.start()  # a node that never had a link lets no more than 256 MB wait
    pair.b.stop()  # only who reads the first node counts
    held = 0
    try:
        for count in numbers:
            say("%d objects for one node" % count)
            fill(node, held, count - held)
            held = count
            alone = bench.measure("bench_control", "turns", node.dir, SINGLES, wanted)
            published, found = [], []
            with Feeds(node) as feeds:
                for _ in range(runs):
                    got = bench.measure("bench_control", "turns", node.dir, SINGLES, wanted)
                    published.append(got["published_us_p99"] / 1000)
                    found.append(got["found_us_p99"] / 1000)
            beside = "%d held, %d selective feeds" % (count, FEEDS)
            bench.table.add("publication p99, " + beside, "ms", published, at_most=SLOWEST_MS,
                            beside=[("without feeds", alone["published_us_p99"] / 1000)])
            bench.table.add("look-up p99, " + beside, "ms", found, at_most=SLOWEST_MS,
                            beside=[("without feeds", alone["found_us_p99"] / 1000)])
            bench.table.note("meanwhile %d feeds had read all of %d objects" % (feeds.whole, count))
    finally:
        node.stop()
