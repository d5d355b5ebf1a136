"""commits: the last release's program, built from this repository's history and kept in the cache (tools/cache.py): for tests and
figures that need it beside the one at hand."""
import fcntl
import os
import subprocess
import tempfile

from tools import cache

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
RELEASE = "7afbbab8"
KEPT = 4  # programs that stay in the cache
PLAIN = "-O0 -U_FORTIFY_SOURCE -w"  # compiled in a third of the time: for stories, never for figures


class Absent(RuntimeError):
    """The commit is not in this checkout's history: a shallow clone, or no clone at all."""


def _git(*words):
    done = subprocess.run(["git", "-C", ROOT] + list(words), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL,
                          text=True, check=False)
    return done.stdout.strip() if done.returncode == 0 else None


def whole(commit):
    """The commit's whole hash."""
    found = _git("rev-parse", "--verify", "--quiet", commit + "^{commit}")
    if not found or _git("cat-file", "-e", found + "^{tree}") is None:
        raise Absent("commit %s is not in this checkout's history (a shallow clone?)" % commit)
    return found


def extract(commit, folder, *paths):
    """Writes the commit's files into the folder: all of them, or those below these paths."""
    with subprocess.Popen(["git", "-C", ROOT, "archive", commit, *paths], stdout=subprocess.PIPE) as archive:
        subprocess.run(["tar", "-x", "-C", folder], stdin=archive.stdout, check=True)


def _run_make(folder, *words):
    # Not what a make around us was told: SAN=1 builds another program.
    environment = {name: value for name, value in os.environ.items()
                   if name != "SAN" and not name.startswith(("MAKE", "MFLAGS", "COMITY_"))}
    return subprocess.run(["make", "-C", folder, *words, "build/comity"], env=environment, stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, check=False)


def _make(folder, flags):
    made = _run_make(folder, "-j%d" % (os.cpu_count() or 1), *(["CFLAGS=" + flags] if flags else []))
    if made.returncode != 0:
        raise RuntimeError("%s does not build: %s" % (folder, made.stdout[-2000:]))


def _build(commit, flags, home):
    """The bytes of the commit's program."""
    with tempfile.TemporaryDirectory(dir=home) as folder:
        extract(commit, folder)
        _make(folder, flags)
        with open(os.path.join(folder, "build", "comity"), "rb") as file:
            return file.read()


def program(commit, build, say, flags=""):
    """The path of this commit's program below the build folder, built if need be; compiled as for use without `flags`."""
    commit = whole(commit)
    build = os.path.abspath(build)
    home = os.path.join(build[:-4] if build.endswith("-san") else build, "commits")
    comity = os.path.join(home, commit + ("-plain" if flags else ""), "comity")
    os.makedirs(os.path.dirname(comity), exist_ok=True)
    with open(comity + ".lock", "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # tests that run side by side build it once
        if os.path.exists(comity):
            return comity
        key = cache.key(commit, flags, os.environ.get("CC", ""), os.environ.get("CFLAGS", ""))
        data = cache.get("programs", key)
        if data is None:
            say("building %s" % commit[:7])
            data = _build(commit, flags, home)
            cache.put("programs", key, data)
            cache.trim("programs", KEPT)
        with open(comity + ".new", "wb") as file:
            file.write(data)
        os.chmod(comity + ".new", 0o755)
        os.replace(comity + ".new", comity)
    return comity
