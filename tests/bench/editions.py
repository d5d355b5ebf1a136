"""editions: a long list, published again and again with a hundredth of it changed: bytes on the link, disk and processor time.
Then a list as it ages: an edition every ten days with a twentieth changed, and the cost of the 10th and the 110th.

BENCH_EDITIONS and BENCH_EDITION_VALUES give other sizes; the promise is 48 and 100,000, and 0 editions leave these two out.
BENCH_AGED_VALUES is the size of the ageing list, 20,000."""
import json
import os
import random
import resource
import statistics

from nodes import Node, wait_until

SHARE_MAX = 20  # per cent of the first edition's bytes
AGED_STEP_MS = 10 * 86_400_000
AGED_WINDOW = 4  # editions: within 40 days each block that has lost a value is recalled once


def editions_of(count, size, per_cent=1):
    """Sorted lists of names. Any name may leave, so every block loses some in every edition."""
    dice = random.Random(48)
    names = ["%012x.example" % dice.getrandbits(48) for _ in range(size)]
    for _ in range(count):
        yield sorted(names)
        for at in dice.sample(range(size), size * per_cent // 100):
            names[at] = "%012x.example" % dice.getrandbits(48)


def blocked(node):
    return sorted(line for line in node.must("export", "list", "--quiet").splitlines() if line and not line.startswith("#"))


def sent_bytes(node):
    return sum(link["bytes_out"] for link in json.loads(node.must("peers", "--json"))["links"])


def commands_s():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def settle(author, readers, left):
    """Until the readers have the author's whole log, and have lost a name that has left."""
    def done():
        head = author.log_of(author.name)["head"]
        logs = [reader.log_of(author.name) for reader in readers]
        whole = all(log["entries"] == head and not log.get("missing") for log in logs)
        return whole and not any(reader.finds(left) for reader in readers) and author.log_of(author.name)["head"] == head
    if not wait_until(lambda: done() and not wait_until(lambda: not done(), 0.5, 0.25), 600, 0.25):
        raise RuntimeError("the readers do not get the edition")


def series(bench, programs, count, size, say):
    """Publishes the editions to readers with these programs, by name."""
    what = "%d editions of %d values to %s" % (count, size, " and ".join(programs))
    folder = bench.path("editions-%d" % len(programs))
    os.makedirs(folder)
    author = Node(bench.comity, folder, "author")
    readers = [Node(comity, folder, name) for name, comity in programs.items()]
    nodes, path = [author] + readers, os.path.join(folder, "edition.txt")
    try:
        for reader in readers:
            author.trust(reader)
            reader.trust(author)
        for node in nodes:
            node.start()
        if not wait_until(lambda: author.linked() == len(readers), 120, 0.2):
            raise RuntimeError("the nodes do not find each other")
        sent, seconds, disk, last = [], [], [], []
        for number, names in enumerate(editions_of(count, size)):
            with open(path, "w", encoding="utf-8") as file:
                file.write("\n".join(names) + "\n")
            before, began = sent_bytes(author), [sum(node.cpu_s().values()) for node in nodes] + [commands_s()]
            author.must("publish", path, "--tlp", "green", "--to-all", "--edition", "hourly", "--quiet")
            command = commands_s() - began[-1]
            settle(author, readers, max(set(last) - set(names), default="none.example"))
            sent.append((sent_bytes(author) - before) / len(readers))
            seconds.append([sum(node.cpu_s().values()) - then for node, then in zip(nodes, began)] + [command])
            disk.append([node.disk_bytes() / 1e6 for node in nodes])
            last = names
            say("%s: %d, %d bytes" % (what, number + 1, sent[-1]))
        for node in nodes:
            if not wait_until(lambda node=node: blocked(node) == last, 60, 2):
                raise RuntimeError("%s does not block exactly the last edition" % node.name)
    finally:
        for node in nodes:
            node.stop()
    bench.table.add(what + ": bytes of the first to a reader", "kB", [sent[0] / 1000])
    bench.table.add("  of a later one", "% of the first", [100 * each / sent[0] for each in sent[1:]],
                    at_most=SHARE_MAX if len(programs) == 1 else None)
    for at, name in enumerate([node.name for node in nodes] + ["command"]):
        bench.table.add("  processor time of a later one: " + name, "s", [each[at] for each in seconds[1:]],
                        beside=[("the first", seconds[0][at])])
    for at, node in enumerate(nodes):
        bench.table.add("  disk after the last: " + node.name, "MB", [disk[-1][at]], beside=[("after the first", disk[0][at])])


def aged_edition(author, reader, number, path, left):
    """Runs both nodes on this edition's day. Returns their processor times with start and command, and the log's length."""
    nodes = (author, reader)
    for node in nodes:
        node.start(prefix=("env", "COMITY_CLOCK_OFFSET_MS=%d" % (number * AGED_STEP_MS)))
        node.run("node", "clock", "--confirm")
    if not wait_until(lambda: author.linked() and reader.linked(), 120, 0.1):
        raise RuntimeError("the nodes do not find each other")
    began = commands_s()
    author.must("publish", path, "--tlp", "green", "--to-all", "--edition", "aged", "--quiet")
    command = commands_s() - began
    settle(author, [reader], left)
    costs = sum(author.cpu_s().values()) + command, sum(reader.cpu_s().values()), author.log_of(author.name)["head"]
    if number % 10 == 9 and blocked(reader) != blocked(author):
        raise RuntimeError("the reader does not block exactly edition %d" % (number + 1))
    for node in nodes:
        node.stop()
    return costs


def aged(bench, count, size, say):
    folder = bench.path("editions-aged")
    os.makedirs(folder)
    author, reader = Node(bench.comity, folder, "author"), Node(bench.comity, folder, "reader")
    author.trust(reader)
    reader.trust(author)
    path, rows, last, head = os.path.join(folder, "edition.txt"), [], [], 0
    try:
        for number, names in enumerate(editions_of(count, size, 5)):
            with open(path, "w", encoding="utf-8") as file:
                file.write("\n".join(names) + "\n")
            *seconds, now = aged_edition(author, reader, number, path, max(set(last) - set(names), default="none.example"))
            rows.append([now - head, *seconds, now, author.disk_bytes() / 1e6, reader.disk_bytes() / 1e6])
            last, head = names, now
            say("ageing list: edition %d, %d entries" % (number + 1, rows[-1][0]))
    finally:
        author.stop()
        reader.stop()
    what = "%d values, 5 %% changed every ten days: edition %d, " % (size, count)
    for at, (name, unit) in enumerate(((what + "log entries", ""), ("  processor time: author", "s"), ("  reader", "s"))):
        early, late = (statistics.mean(row[at] for row in rows[end - AGED_WINDOW:end]) for end in (10, count))
        bench.table.add(name, unit, [late], beside=[("edition 10", early)])
    for at, (name, unit) in enumerate((("  log entries in all", ""), ("  disk: author", "MB"), ("  reader", "MB")), 3):
        bench.table.add(name, unit, [rows[-1][at]], beside=[("edition 10", rows[9][at])])
    bench.table.note("ageing list: entries and times are means of %d editions, each with a start of the node" % AGED_WINDOW)


def figure(bench, count, size, say):
    if count == 0:
        return
    series(bench, {"new": bench.comity}, count, size, say)
