#!/usr/bin/python3 -B
"""questions: what questions cost a node (questions_store.py), in the node's processor time.

`bench.py questions` asks everyday questions with small answers, beside SQLite. This program, and `bench.py all-questions`, ask
every reading request and API operation (questions_all.py) at two sizes of the store, and print the worst by growth and cost."""
import argparse
import contextlib
import functools
import ipaddress
import json
import os
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import make_stix  # noqa: E402
from questions_all import OK, Answer, Question, all_of  # noqa: E402
from questions_store import ID, NETWORK, PARENT, PERSON, PHONE, VALUE, WORD, Sqlite, Store, Value, values_for  # noqa: E402
from table import human, markdown, say  # noqa: E402

SIZES = (100_000, 1_000_000)
WORST, RUNS, EVERYDAY_MS_MAX = 10, 3, 10
ONCE_MS = 500  # a question that costs more is not asked a third time
NOISE_MS = 0.5  # a smaller cost counts as this much in a growth
RESTLESS_MS = 3  # a question that costs more may have started background work


@dataclass
class Cost:
    ms: float
    status: int
    size: int  # of the answer


def cost_once(store: Store, ask: Callable[[], Answer]) -> Cost:
    before = store.spent_ms()
    status, answer = ask()
    time.sleep(0.001)  # the kernel counts a process's time when it stops running
    cost = Cost(store.spent_ms() - before, status, len(answer))
    if cost.ms > RESTLESS_MS:
        store.rest(0.02)
    return cost


def cost_of(store: Store, ask: Callable[[], Answer]) -> tuple[Cost, float]:
    """The median of the runs after the first, which may make what later ones use; and the first's milliseconds."""
    first, runs = cost_once(store, ask), [cost_once(store, ask)]
    runs += [cost_once(store, ask) for _ in range(RUNS - 1) if runs[0].ms < ONCE_MS]
    return Cost(statistics.median(run.ms for run in runs), runs[-1].status, runs[-1].size), first.ms


@contextlib.contextmanager
def opened(build: str) -> Iterator[Store]:
    with tempfile.TemporaryDirectory(prefix="comity-questions-") as folder:
        with contextlib.closing(Store(os.path.join(os.path.abspath(build), "comity"), os.path.join(folder, "nodes"))) as store:
            store.open()
            yield store


# --- every request and operation ---

@dataclass
class Timed:
    question: Question
    small: Cost
    large: Cost
    first_ms: float  # at the large store

    @property
    def growth(self) -> float:
        """Of the cost, as far as a longer answer does not explain it."""
        return self.large.ms / max(self.small.ms, NOISE_MS) / max(1, self.large.size / max(1, self.small.size))

    def cells(self) -> list[str]:
        name = "`%s`%s%s" % (self.question.name, self.question.text and " with `%s`" % self.question.text,
                             "" if self.large.status == OK else " (refused)")
        return [name, *map(human, (self.small.ms, self.large.ms, self.first_ms, self.growth, self.large.size / 1000))]


def costliest(store: Store, variants: list[Question]) -> list[Question]:
    """One variant of each question: of those that are answered, if any is. The second run counts."""
    best: dict[str, tuple[tuple[bool, float], Question]] = {}
    for each in variants:
        cost = cost_once(store, each.ask)
        cost = cost_once(store, each.ask) if cost.ms > NOISE_MS else cost
        if each.name not in best or (cost.status == OK, cost.ms) > best[each.name][0]:
            best[each.name] = (cost.status == OK, cost.ms), each
    return [question for _, question in best.values()]


def part_all(store: Store, lister: str, values: list[Value], sizes: Sequence[int]) -> None:
    store.grow(values, sizes[0])
    with all_of(store, lister) as (variants, left_out):
        say("all: %d variants at %d objects" % (len(variants), sizes[0]))
        questions = costliest(store, variants)
        small = [cost_of(store, each.ask)[0] for each in questions]
        store.grow(values, sizes[1])
        say("all: %d questions at %d objects" % (len(questions), sizes[1]))
        timed = [Timed(each, cost, *cost_of(store, each.ask)) for each, cost in zip(questions, small)]
    head = ["ms at %s" % human(sizes[0]), "at %s" % human(sizes[1]), "the first time there", "growth", "kB of answer"]
    markdown(["the worst by growth"] + head, [each.cells() for each in sorted(timed, key=lambda each: -each.growth)[:WORST]])
    markdown(["the worst by cost"] + head, [each.cells() for each in sorted(timed, key=lambda each: -each.large.ms)[:WORST]])
    answered = {each.question.name.partition(":")[0] for each in timed if each.large.status == OK}
    refused = sorted({each.question.name.partition(":")[0] for each in timed} - answered)
    print("%d questions were timed. Timed only with a refusal: %s.\n" % (len(timed), ", ".join(refused) or "none"))
    print("Not asked, as they act, wait for a partner, or are for the node's own processes and routes: %s.\n" % ", ".join(left_out))


# --- everyday questions ---

def everyday(store: Store) -> list[tuple[str, Callable[[], Answer], str, str]]:
    """The name of each, how it is asked, a text that its answer must have, and the same in SQL."""
    def command(*words: str) -> Callable[[], Answer]:
        return functools.partial(store.command, *words)

    def route(path: str, body: object = None) -> Callable[[], Answer]:
        return functools.partial(store.route, path, body)

    def pages(path: str) -> Answer:
        """All pages of a list of the API."""
        status, text = store.route(path)
        page = json.loads(text)
        while status == OK and "next" in page:
            status, more = store.route("%s&cursor=%s" % (path, page["next"]))
            page, text = json.loads(more), text + more
        return status, text

    short, network = ID.split("--")[1][:8], ipaddress.IPv4Network(NETWORK)
    publication = json.loads(store.node.must("publication", "show", VALUE, "--json"))["id"]
    where = "SELECT json FROM objects WHERE "
    by_word = where + "rowid IN (SELECT rowid FROM texts WHERE texts MATCH '%s')" % WORD
    below = where + "reversed GLOB '%s.*'" % PARENT[::-1]
    return [
        ("an exact value", command("search", VALUE), VALUE, where + "value = '%s'" % VALUE),
        ("`search` for a word", command("search", WORD), VALUE, by_word),
        ("the same word in the API", functools.partial(pages, "/api/v1/objects?words=" + WORD), VALUE, by_word),
        ("`get` by eight digits of an id", command("get", short), VALUE, where + "id GLOB '%s*'" % short),
        ("`search` for a /24", command("search", NETWORK), str(network[8]),
         where + "address BETWEEN %d AND %d" % (int(network[0]), int(network[-1]))),
        ("`search --below`", command("search", PARENT, "--below"), VALUE, below),
        ("the filter `tag =`", command("feed", "--filter", "tag = " + WORD), VALUE, where + "tag = '%s'" % WORD),
        ("the filter `value =`", command("feed", "--filter", "value = " + VALUE), VALUE, where + "value = '%s'" % VALUE),
        ("the filter `id =`", command("feed", "--filter", "id = " + ID), VALUE, where + "id = '%s'" % ID.split("--")[1]),
        ("`alert list`, empty", command("alert", "list"), "", where + "type = 'alert'"),
        ("`rule list`, empty", command("rule", "list"), "", where + "type = 'rule'"),
        ("`export list --since 1s`, empty", command("export", "list", "--since", "1s"), "", where + "arrived > 0"),
        ("`publication list`", command("publication", "list"), "", "SELECT * FROM publications ORDER BY number DESC LIMIT 20"),
        ("`publication show`", command("publication", "show", publication), VALUE, where + "publication = 1"),
        ("its parts in the API", route("/api/v1/publications/%s/objects" % publication), VALUE, where + "publication = 1"),
        ("`restSearch` by wildcard", route("/attributes/restSearch", {"value": "%." + PARENT}), VALUE, below),
        ("`restSearch` by type, empty", route("/attributes/restSearch", {"type": "sha256"}), "", where + "type = 'hash'"),
        ("`case find` for a telephone", command("case", "find", PHONE), "K-1", ""),
        ("`case find` for a name", command("case", "find", PERSON), "K-1", ""),
    ]


def figure(bench: Any, size: int) -> None:
    """Each answer is checked."""
    values = make_stix.values(values_for(size))
    with opened(bench.build) as store:
        say("questions: %d objects" % size)
        store.grow(values, size)
        base = Sqlite(os.path.join(store.folder, "objects.sqlite"))
        base.grow(values, size)
        for name, ask, wanted, query in everyday(store):
            status, answer = ask()
            if status != OK or wanted.encode() not in answer:
                raise RuntimeError("%s: status %d, and not %s: %r" % (name, status, wanted, answer[:300]))
            store.rest(0.05)
            bench.table.add("among %s objects: %s" % (human(size), name), "ms", [cost_of(store, ask)[0].ms],
                            at_most=EVERYDAY_MS_MAX, beside=[("SQLite", base.cost_ms(query) if query else None)])


def run(build: str, sizes: Sequence[int]) -> None:
    with opened(build) as store:
        part_all(store, os.path.join(build, "tests", "bench", "bench_requests"), make_stix.values(values_for(sizes[1])), sizes)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", default="build", help="the folder of the program, and of tests/bench/bench_requests")
    parser.add_argument("--sizes", type=int, nargs=2, default=SIZES, metavar=("SMALL", "LARGE"), help="in objects")
    options = parser.parse_args()
    if not 1000 <= options.sizes[0] <= options.sizes[1] // 2:
        parser.error("--sizes needs 1000 or more, and then at least twice as many")
    try:
        run(options.build, options.sizes)
    except (RuntimeError, OSError) as error:
        sys.exit("questions: %s" % error)


if __name__ == "__main__":
    main()
