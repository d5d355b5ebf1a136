"""unpack: programs from Debian's packages, below build/tools and without root. Nothing is installed, so no service comes along.

build/tools/PACKAGE holds the files of a package and of the packages that it needs and the machine lacks. build/tools/bin holds a
script for each program, which starts it with those libraries. apt works on lists of its own, in build/tools/apt.
"""
import functools
import glob
import os
import platform
import re
import shutil
import subprocess
import sysconfig
from typing import NamedTuple

TOOLS = os.path.join(os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__)))), "build", "tools")
APT, BIN = os.path.join(TOOLS, "apt"), os.path.join(TOOLS, "bin")
# Where a package has its programs. Chromium's entry in usr/bin is a script for the installed one, so its own folder comes first.
PROGRAM_FOLDERS = ("usr/lib/chromium", "usr/bin", "usr/sbin", "bin", "sbin")
APT_SECONDS = 900
STARTER = """#!/bin/sh
root=${0%%/*}/../%s
LD_LIBRARY_PATH="%s" exec "$root/%s" "$@"
"""


class Judge(NamedTuple):
    package: str
    programs: tuple[str, ...]
    backports_in: str = ""  # the release of Debian that has it in its backports only


class Unavailable(Exception):
    pass


def at_hand(judge: Judge) -> bool:
    """Does the machine have its programs, or were they unpacked before?"""
    path = os.pathsep.join([os.environ.get("PATH", ""), "/usr/sbin", "/sbin", BIN])
    return all(shutil.which(name, path=path) for name in judge.programs)


def _run(*words: str, may_fail: bool = False) -> str:
    try:
        done = subprocess.run(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              errors="replace", env=dict(os.environ, LC_ALL="C"), timeout=APT_SECONDS, check=False)
    except subprocess.TimeoutExpired as late:
        raise Unavailable("%s took longer than %d s" % (words[0], APT_SECONDS)) from late
    if done.returncode != 0 and not may_fail:
        raise Unavailable(" ".join(done.stdout.strip().splitlines()[-2:]))
    return done.stdout


def release() -> str:
    """Such as "bookworm"."""
    return platform.freedesktop_os_release().get("VERSION_CODENAME", "")


@functools.cache
def _apt(backports: bool) -> tuple[str, ...]:
    """The command apt-get, with fresh lists of the machine's sources, and of Debian's backports if asked."""
    for folder in ("lists/partial", "cache/archives/partial"):
        os.makedirs(os.path.join(APT, folder), exist_ok=True)
    # An empty configuration folder would lose the machine's proxy; its hooks are left out one by one instead.
    settings = ['Dir::State::lists "%s/lists";' % APT, 'Dir::Cache "%s/cache";' % APT, 'Debug::NoLocking "true";',
                'Dir::Cache::pkgcache "pkgcache.bin";', 'Dir::Cache::srcpkgcache "srcpkgcache.bin";', 'Acquire::Retries "3";',
                'Dir::Etc::sourcelist "%s/sources.list";' % APT, 'APT::Get::List-Cleanup "false";', 'Acquire::Languages "none";',
                "#clear APT::Update::Pre-Invoke;", "#clear APT::Update::Post-Invoke;", "#clear APT::Update::Post-Invoke-Success;"]
    with open(os.path.join(APT, "apt.conf"), "w", encoding="utf-8") as file:
        file.write("\n".join(settings) + "\n")
    sources = _run("cat", "/etc/apt/sources.list") if os.path.exists("/etc/apt/sources.list") else ""
    if backports:
        known = _run("apt-get", "indextargets", "--no-release-info", "--format", "$(RELEASE) $(COMPONENT) $(REPO_URI)")
        address = re.search(r"^%s main (\S+)" % release(), known, re.MULTILINE)
        if address and release() + "-backports " not in known:
            sources += "\ndeb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] %s %s-backports main\n" % (
                address.group(1), release())
    with open(os.path.join(APT, "sources.list"), "w", encoding="utf-8") as file:
        file.write(sources)
    command = ("apt-get", "-q", "-c", os.path.join(APT, "apt.conf"))
    _run(*command, "update", may_fail=True)  # a source that does not answer may be one that is not needed
    return command


def _download(judge: Judge) -> list[str]:
    backports = judge.backports_in == release()
    apt = _apt(backports)
    install = [*apt, "install", "-y", "--download-only", "--reinstall", "--no-install-recommends", judge.package]
    if backports:
        install += ["-t", release() + "-backports"]
    archives = os.path.join(APT, "cache", "archives", "*.deb")
    for path in glob.glob(archives):
        os.remove(path)
    sizes = [int(size) for size in re.findall(r"^'\S+' \S+ (\d+)", _run(*install, "--print-uris"), re.MULTILINE)]
    print("  %s: %d packages, %.0f MB" % (judge.package, len(sizes), sum(sizes) / 1e6), flush=True)
    _run(*install)
    return glob.glob(archives)


def _starter(judge: Judge, name: str) -> str:
    """The text of the script that starts this program."""
    root = os.path.join(TOOLS, judge.package)
    program = next((path for path in (folder + "/" + name for folder in PROGRAM_FOLDERS)
                    if os.path.isfile(os.path.join(root, path))), None)
    if program is None:
        raise Unavailable("its packages hold no %s" % name)
    libraries = ":".join("$root/" + folder % sysconfig.get_config_var("MULTIARCH")
                         for folder in ("usr/lib/%s", "lib/%s", "usr/lib/%s/systemd", "usr/lib/%s/pulseaudio"))
    loaded = _run("env", "LD_LIBRARY_PATH=" + libraries.replace("$root", root), "ldd", os.path.join(root, program), may_fail=True)
    lacking = re.search(r".*not found.*", loaded)
    if lacking:
        raise Unavailable("%s does not start: %s" % (name, lacking.group(0).strip()))
    return STARTER % (judge.package, libraries, program)


def unpack(judge: Judge) -> None:
    root = os.path.join(TOOLS, judge.package)
    shutil.rmtree(root, ignore_errors=True)
    for path in _download(judge):
        if not os.path.basename(path).startswith("libc6_"):  # the C library must be that of the machine's loader
            _run("dpkg-deb", "-x", path, root)
        os.remove(path)
    starters = {name: _starter(judge, name) for name in judge.programs}
    os.makedirs(BIN, exist_ok=True)
    for name, text in starters.items():
        with open(os.path.join(BIN, name), "w", encoding="utf-8") as file:
            file.write(text)
        os.chmod(os.path.join(BIN, name), 0o755)
