"""files: what the reader of files costs, for files of 100 kB and 30 MB, and a person's search beside them.

The figures are wall time, since the reader's child is no process of the node that could be counted."""
import io
import random
import time
import zipfile
from typing import Any, Callable

from persons import GROUNDS, word, written

SIZES = {"100 kB": 100_000, "30 MB": 30_000_000}
HER = "Odile Varnhagen"


def prose(size: int) -> str:
    """Lines of words from a vocabulary of 10,000."""
    dice = random.Random(size)
    words = [word(dice, 4) for _ in range(10_000)]
    return "".join(" ".join(dice.choices(words, k=9)) + ".\n" for _ in range(size // 82))


def document(size: int) -> bytes:
    """A Word file as they are: pictures make its size, and a tenth of that, up to 1 MB, is text."""
    packed = io.BytesIO()
    body = "".join("<w:p><w:r><w:t>%s</w:t></w:r></w:p>" % line for line in prose(min(size // 10, 10 ** 6)).splitlines())
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("word/document.xml", '<w:document xmlns:w="w"><w:body>%s</w:body></w:document>' % body)
        archive.writestr("word/media/a.jpg", random.Random(size).randbytes(size), zipfile.ZIP_STORED)
    return packed.getvalue()


KINDS: dict[str, Callable[[int], bytes]] = {"a.txt": lambda size: prose(size).encode(), "a.docx": document,
                                            "a.jpg": lambda size: b"\xff\xd8\xff\xe0" + random.Random(size).randbytes(size)}


def seconds(work: Callable[[], Any]) -> float:
    began = time.monotonic()
    work()
    return time.monotonic() - began


def figure(bench: Any, say: Callable[[str], None]) -> None:
    pair = bench.pair("files")
    with pair.start():
        node = pair.a
        for name in ("hers", "others"):
            node.must("case", "open", name, *GROUNDS)
        node.must("case", "add", "hers", "--value", HER + " 1961-07-02")

        def search() -> None:
            while "could not be searched" in node.must("ledger", "subject", HER):
                continue

        for size_name, size in SIZES.items():
            for name, make in KINDS.items():
                say("files: %s of %s" % (name, size_name))
                path = written(bench, name, make(size))
                judged = seconds(lambda: node.must("publish", path, "--file", "--tlp", "green", "--to-all", "--dry-run"))
                node.must("case", "add", "others", path, "--file")
                bench.table.add("%s of %s: `publish --file --dry-run`" % (name, size_name), "s", [judged])
                bench.table.add("%s of %s: from `case add` until it is searched" % (name, size_name), "s", [seconds(search)])
        bench.table.add("`ledger subject` beside these files", "s", [seconds(search) for _ in range(3)])
