"""cache: results that take long to make, kept outside the tree under a digest of all that they were made from.

A clean clone therefore finds the released programs that another clone has built. The place is COMITY_CACHE, or comity/ in the
user's cache folder. An entry that is missing, damaged or cannot be written only costs the time to make the result again.
"""
import contextlib
import functools
import hashlib
import os
import re
import subprocess
import tempfile
import time

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
UNUSED_DAYS = 30
DIGEST_BYTES = 32


def folder(kind: str) -> str:
    home = os.path.join(os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache"), "comity")
    return os.path.join(os.environ.get("COMITY_CACHE") or home, kind)


@functools.cache
def _machine() -> bytes:
    """The versions of the compiler and of the libraries that the Makefile names, on which every result depends."""
    with open(os.path.join(ROOT, "Makefile"), encoding="utf-8") as file:
        product = re.search(r"^PACKAGES_BUILD\b(.*\\\n)*.*", file.read(), re.MULTILINE)
    packages = re.findall(r"\S+-dev\b", product.group(0) if product else "")
    script = 'cc --version; dpkg-query -W -f "\\${Package} \\${Version} \\${Architecture}\\n" "$@"'
    return subprocess.run(["sh", "-c", script, "sh", *packages],
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, check=False).stdout


def key(*parts: str | bytes) -> str:
    digest = hashlib.sha256(_machine())
    for part in parts:
        digest.update(hashlib.sha256(part.encode() if isinstance(part, str) else part).digest())
    return digest.hexdigest()


def _check(name: str, data: bytes) -> bytes:
    return hashlib.sha256(name.encode() + data).digest()


def get(kind: str, name: str) -> bytes | None:
    path = os.path.join(folder(kind), name)
    try:
        with open(path, "rb") as file:
            check, data = file.read(DIGEST_BYTES), file.read()
    except OSError:
        return None
    with contextlib.suppress(OSError):
        os.utime(path)
    return data if check == _check(name, data) else None


def put(kind: str, name: str, data: bytes = b"") -> None:
    with contextlib.suppress(OSError):
        os.makedirs(folder(kind), exist_ok=True)
        with tempfile.NamedTemporaryFile(dir=folder(kind), delete=False) as file:
            file.write(_check(name, data) + data)
        os.replace(file.name, os.path.join(folder(kind), name))


def trim(kind: str, most: int) -> None:
    """Keeps the entries that were used last, and none that was unused for a month."""
    with contextlib.suppress(OSError):
        entries = sorted(os.scandir(folder(kind)), key=lambda entry: -entry.stat().st_mtime)
        for rank, entry in enumerate(entries):
            if rank >= most or entry.stat().st_mtime < time.time() - UNUSED_DAYS * 86400:
                os.remove(entry.path)
