"""needs: the Debian packages that tests need, and which test needs which.

A test needs a package if its text, or that of a helper that it imports, matches the package's pattern. So a new test brings its
packages along, and only a new package needs a line here.
"""
import functools
import glob
import os
import re
import subprocess
import sys
from typing import Iterable, NamedTuple

from tools import unpack

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


def imported(module: str) -> str:
    return r"\b(import (\w+, )*|from )%s\b" % module


# Libraries and small tools, which are installed. None of them brings a service.
INSTALLED = {
    "python3-msgpack": imported("msgpack"),
    "python3-aiosmtpd": imported("aiosmtpd"),
    "python3-zmq": imported("zmq"),
    "python3-cryptography": imported("cryptography") + r"|deploy/audit",
    "python3-nacl": imported("nacl"),
    "python3-zstandard": imported("zstandard"),
    "python3-jsonschema": imported("jsonschema"),
    "python3-pip python3-setuptools python3-wheel": r'"-m", "pip"',
    "python3-selenium fontconfig-config fonts-dejavu-core": imported("selenium"),
    "curl": r"\bcurl\b",
    "openssl": r'\["openssl",',
    "yara": r'\["yara",',
    "jq": r"\bjq\b|demo\.sh",
    "zstd": r"\bzstd -|\.tar\.zst",
    "zsh": r"\bzsh\b",
    "bindfs": r"\bbindfs\b",
    "microsocks": r"\bmicrosocks\b",
    "mandoc": r"\bmandoc\b",
    "procps": r'"ps"',
    "iproute2": r"\bip link\b",
    "dpkg-dev": r"dpkg-shlibdeps",
    "mkdocs-material": r'dpkg-shlibdeps|"make", "html"',
    "softhsm2": r"softhsm2|fixture_token",
    "valgrind": r"\bvalgrind\b",
    "poppler-utils": r"pdftotext|\bdef pdf\b|" + imported("reading.papers"),
    "gcc": r'\("cc",|\["cc",',
    "clang-22": r"make with-clang",
    "clang-tidy-22": r"clang-tidy-22 -",
    "shellcheck pyflakes3 mypy": r"\bpyflakes3\b",
}
# The layout is that of LLVM 14. Later versions lay code out differently, so the rule skips them.
if unpack.release() == "bookworm":
    INSTALLED["clang-format"] = r"clang-format -"

# Other people's programs that judge what ours writes, and the browser. Their packages would bring services, so they are unpacked
# below build/tools. Only stories use them, and skip without them.
JUDGES = {
    unpack.Judge("suricata", ("suricata",), backports_in="bookworm"): r'(which\(|\[)"suricata"|suricata -T',
    unpack.Judge("unbound", ("unbound-checkconf",)): r"unbound-checkconf",
    unpack.Judge("bind9-utils", ("named-checkzone",)): r"named-checkzone",
    unpack.Judge("crowdsec-custom-bouncer", ("crowdsec-custom-bouncer",)): r"crowdsec-custom-bouncer",
    unpack.Judge("glewlwyd", ("glewlwyd",)): r"providers\.Glewlwyd",
    unpack.Judge("kcat", ("kcat",)): r'which\("kcat"\)',
    unpack.Judge("nftables", ("nft",)): r'"nft",',
    unpack.Judge("nginx", ("nginx",)): r'which\("nginx"\)',
    unpack.Judge("nats-server", ("nats-server",)): r'which\("nats-server"\)',
    unpack.Judge("prometheus", ("promtool",)): r"promtool",
    unpack.Judge("systemd", ("systemd-analyze", "systemd-sysusers", "systemd-tmpfiles")): r"systemd-analyze",
    unpack.Judge("chromium-driver", ("chromedriver", "chromium")): imported("selenium"),
    unpack.Judge("chromium-headless-shell", ("chromium-headless-shell",)): imported("selenium"),
}


class Needs(NamedTuple):
    packages: list[str]
    judges: list[unpack.Judge]


EVERYTHING = Needs(" ".join(INSTALLED).split(), list(JUDGES))


@functools.cache
def _text(path: str) -> str:
    with open(path, encoding="utf-8", errors="replace") as file:
        return file.read()


@functools.cache
def _helpers() -> list[tuple[re.Pattern[str], str]]:
    """The modules and scripts that stories use: for each, how a text names it, and its path."""
    found = []
    for pattern in ("e2e/**/*.py", "e2e/**/*.sh", "apps/*/e2e/*.py", "conformance/*.py"):
        for path in glob.glob(os.path.join(ROOT, "tests", pattern), recursive=True):
            name = os.path.basename(path)
            as_module = imported(r"(\w+\.)?" + re.escape(name[:-3]))
            found.append((re.compile(r"%s|\b%s\b" % (as_module, re.escape(name))), path))
    return found


@functools.cache
def _used_by(path: str) -> list[str]:
    text = _text(path) if path.endswith(".py") else ""
    return [helper for named, helper in _helpers() if os.path.basename(helper)[:-3] in text and named.search(text)]


def of(sources: Iterable[str]) -> Needs:
    """What the tests with these source files need."""
    paths = list(sources)
    for path in paths:  # grows while it is walked
        paths.extend(helper for helper in _used_by(path) if helper not in paths)
    texts = "\n".join(_text(path) for path in paths)
    stories = "\n".join(_text(path) for path in paths if path.endswith(".py"))
    return Needs([name for names, pattern in INSTALLED.items() if re.search(pattern, texts) for name in names.split()],
                 [judge for judge, pattern in JUDGES.items() if re.search(pattern, stories)])


def provide(needs: Needs) -> bool:
    """Says what is missing, then gets it. False if a package cannot be installed; a judge that cannot be had is only named."""
    judges = [judge for judge in needs.judges if not unpack.at_hand(judge)]
    if judges:
        print("To be downloaded from Debian and unpacked below build/tools, not installed: "
              + " ".join(judge.package for judge in judges), flush=True)
    if subprocess.run(["sh", os.path.join(ROOT, "deploy/package/packages.sh")] + needs.packages, check=False).returncode != 0:
        return False
    for judge in judges:
        try:
            unpack.unpack(judge)
        except (unpack.Unavailable, OSError) as why:
            print("No %s, so its tests are skipped: %s" % (judge.package, why), file=sys.stderr, flush=True)
    return True
