"""matches: how fast `comity match` reads a log, beside `grep -F -f` with the same names, which tells neither authors nor names
below a listed one."""
import os
import random
import resource
import subprocess
import time

import busy
from verdicts import settle

HELD = 1_000_000
LINES = 3_000_000
GREP_LINES = 100_000
LINE_BYTES = 200
GROWTH_HELD, GROWTH_LINES = 10_000, 200_000
MATCHING = 1000  # one line of so many


def log_write(path, lines):
    """Connections as Zeek logs them: two addresses and a name, 200 bytes a line."""
    numbers = random.Random(1)
    octet = lambda: numbers.randrange(1, 224)
    with open(path, "w", encoding="ascii") as file:
        for i in range(lines):
            name = "h%08d.example.net" % numbers.randrange(HELD) if i % MATCHING == 0 else "w%d.site%d.example" % (octet(),
                    numbers.randrange(10**7))
            line = "%d.%06d\t10.%d.%d.%d\t%d.%d.%d.%d\t443\ttcp\t%s\t" % (1733000000 + i // 1000, i % 1000, octet(), octet(),
                                                                          octet(), octet(),
                                                                         octet(), octet(), octet(), name)
            file.write(line.ljust(LINE_BYTES - 1, "x") + "\n")


def run(words):
    """(seconds until the first line, in all, lines)"""
    begun = time.monotonic()
    with subprocess.Popen(words, stdout=subprocess.PIPE) as process:
        process.stdout.readline()
        first = time.monotonic() - begun
        count = 1 + sum(1 for _ in process.stdout)
    return first, time.monotonic() - begun, count


def processor_seconds(words):
    """Of one command, in all its threads."""
    with subprocess.Popen(words, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode > 1:
        raise RuntimeError("%s ends with %d" % (words, process.returncode))
    return usage.ru_utime + usage.ru_stime


def growth(bench, runs, say):
    """Processor time for a log, and for ten times as much. Few indicators are held, so that loading them does not count."""
    short, long = bench.path("short-log"), bench.path("long-log")
    log_write(short, GROWTH_LINES)
    with open(short, "rb") as source, open(long, "wb") as file:
        file.write(source.read() * 10)
    with bench.pair("logs").start() as pair:
        say("%d objects for one node" % GROWTH_HELD)
        busy.fill(pair.a, 0, GROWTH_HELD)
        with open(bench.path("kinds"), "w", encoding="ascii") as file:
            file.write("203.0.113.0/24\n2001:db8::7\nhttp://drop.example/a?b\n" + "ab" * 32)
        pair.a.must("publish", bench.path("kinds"), "--tlp", "green", "--to-all")
        settle(pair.a)
        clocked = [run([bench.comity, "match", long, "--dir", pair.a.dir])[1] for _ in range(runs)]
        times = [[processor_seconds([bench.comity, "match", log, "--dir", pair.a.dir]) for log in (short, long)]
                 for _ in range(runs)]
    bench.table.add("match, %d indicators held" % GROWTH_HELD, "lines/s", [10 * GROWTH_LINES / each for each in clocked],
                    at_least=1_000_000)
    bench.table.add("match, by processor time", "lines/s", [10 * GROWTH_LINES / each[1] for each in times])
    bench.table.add("match, ten times the lines", "times the time", [each[1] / each[0] for each in times], at_most=11)


def figure(bench, runs, say):
    log, short, names = bench.path("log"), bench.path("short-log"), bench.path("names")
    log_write(log, LINES)
    log_write(short, GREP_LINES)
    with open(names, "w", encoding="ascii") as file:
        file.writelines("h%08d.example.net\n" % number for number in range(HELD))
    with bench.pair("match").start() as pair:
        say("%d objects for one node" % HELD)
        busy.fill(pair.a, 0, HELD)
        settle(pair.a)
        settle(pair.b)
        firsts, rates = [], []
        for _ in range(runs):
            first, whole, count = run([bench.comity, "match", log, "--dir", pair.a.dir])
            if count != LINES // MATCHING:
                raise RuntimeError("%d lines match, not %d" % (count, LINES // MATCHING))
            firsts.append(first)
            rates.append(LINES / whole)
    first, whole, _ = run(["grep", "-F", "-f", names, short])
    grep_rate = GREP_LINES / max(whole - first, 0.001)
    memory = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss  # the largest of all: grep's
    bench.table.add("`match` reads a log against a million indicators", "lines a second", rates, at_least=1_000_000,
                    beside=[("`grep -F -f`, once it runs", grep_rate)])
    bench.table.add("`match`, until its first line", "s", firsts, at_most=1, beside=[("`grep -F -f`", first)])
    bench.table.note("lines of %d bytes with two addresses and a name; grep takes up to %d MB of memory"
                     % (LINE_BYTES, memory // 1024))
