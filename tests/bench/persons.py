"""persons: what a person's search, her erasure and the export of her case cost, beside many other records and files.

For each 100 records there is a scan and a text file, of 200 kB each."""
import random
import statistics
from typing import Any, Callable

from jobs import used_ms
from nodes import Node
from verdicts import settle

RECORDS_A_FILE, FILE_BYTES, RUNS = 100, 200_000, 3
GROUNDS = ("--purpose", "investigation", "--legal-basis", "order 7", "--retain-until", "365d")
SYLLABLES = "an be ko mi ra to lu si ne va".split()


def written(bench: Any, name: str, content: bytes) -> str:
    path: str = bench.path(name)
    with open(path, "wb") as file:
        file.write(content)
    return path


def word(dice: random.Random, syllables: int) -> str:
    return "".join(dice.choices(SYLLABLES, k=syllables))


def others_add(bench: Any, node: Node, first: int, end: int) -> None:
    dice = random.Random(first)
    rows = ["%s %s,%d-03-04,+43 660 5%07d\n" % (word(dice, 3).title(), word(dice, 4).title(), 1950 + number % 50, number)
            for number in range(first, end)]
    node.must("case", "add", "others", written(bench, "others.csv", ("name,date_of_birth,phone\n" + "".join(rows)).encode()),
              "--personal")
    for _ in range(first, end, RECORDS_A_FILE):
        text = " ".join(word(dice, 3) + (" %d.\n" % dice.randrange(10 ** 6)) * (dice.random() < 0.1)
                        for _ in range(FILE_BYTES // 8))
        node.must("case", "add", "others", written(bench, "report.txt", text.encode()), "--file")
        node.must("case", "add", "others", written(bench, "scan.pdf", b"%PDF-1.4\n" + dice.randbytes(FILE_BYTES)), "--file")


def victim_add(bench: Any, node: Node) -> None:
    table = b"name,date_of_birth,phone,iban,role\nOdile Varnhagen,1961-07-02,+43 664 555 0142,NL91ABNA0417164300,victim\n"
    node.must("case", "add", "hers", written(bench, "victim.csv", table), "--personal")
    node.must("case", "add", "hers", "--text", "Mrs Varnhagen has paid twice.")


def measure(bench: Any, node: Node) -> dict[str, float]:
    def job(*words: str, wanted: str = "") -> Callable[[], None]:
        def run() -> None:
            if wanted not in node.must(*words):
                raise RuntimeError("`%s` does not say '%s'" % (" ".join(words), wanted))
        return run

    her = "Odile Varnhagen, 1961-07-02"
    jobs = {"`ledger subject` for a person": job("ledger", "subject", her, wanted="paid twice"),
            "`case export` of the other case": job("case", "export", "others", "--dry-run", wanted="scan.pdf"),
            "`ledger erase --linked`": job("ledger", "erase", her, "--linked", "--reason", "measured", wanted="2 own records")}
    used: dict[str, list[float]] = {name: [] for name in jobs}
    for _ in range(RUNS):
        victim_add(bench, node)
        settle(node)
        for name, work in jobs.items():
            used[name].append(used_ms(node, work))
    return {name: statistics.median(runs) for name, runs in used.items()}


def figure(bench: Any, sizes: list[int], say: Callable[[str], None]) -> None:
    pair, held, results = bench.pair("persons"), 0, []
    with pair.start():
        for name in ("hers", "others"):
            pair.a.must("case", "open", name, *GROUNDS)
        pair.a.must("case", "add", "others", "--value", "Ilse Kranich 1970-01-02", "--role", "witness")
        for size in sizes:
            say("persons: %d records" % size)
            others_add(bench, pair.a, held, size)
            results.append(measure(bench, pair.a))
            held = size
    for name, small in results[0].items():
        bench.table.add("%s, %d records beside %d" % (name, sizes[-1], sizes[0]), "times", [results[-1][name] / small],
                        at_most=sizes[-1] / sizes[0])
        bench.table.note("%s: %s ms of CPU" % (name, ", ".join("%.0f" % result[name] for result in results)))
