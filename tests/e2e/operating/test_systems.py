#!/usr/bin/python3
"""`make` on other systems: without dpkg and apt, or with an old compiler."""
import os
import shutil
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import PATIENCE, ROOT, check, main, story  # noqa: E402


def planned(place, **environment):
    """What make would do to build crypto.a, on a system that has no apt, and whose own programs stand in bin/."""
    tools = place.path("bin")
    os.makedirs(tools, exist_ok=True)
    for folder in ("/usr/local/bin", "/usr/bin"):
        for name in os.listdir(folder):
            if not name.startswith(("dpkg", "apt", "sudo")) and not os.path.lexists(os.path.join(tools, name)):
                os.symlink(os.path.join(folder, name), os.path.join(tools, name))
    return subprocess.run([shutil.which("make"), "-n", "B=" + place.path("out"), place.path("out/crypto.a")], cwd=ROOT,
                          env={"PATH": tools, **environment}, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                          timeout=120 * PATIENCE, check=False)


def compiler(place, name, versions):
    """Puts a program into bin/ that answers make's question for the versions of clang and GCC."""
    os.makedirs(place.path("bin"), exist_ok=True)
    os.chmod(place.path("bin/" + name, "#!/bin/sh\ncase $1 in -E) echo '%s' ;; esac\n" % versions), 0o755)


@story
def without_apt(place):
    """It builds with what is there, by the given compiler and archiver, and otherwise names what is missing."""
    compiler(place, "gcc-16", "__clang_major__ 16")
    done = planned(place, CC="gcc-16", AR="gcc-ar")
    check(done.returncode == 0 and "gcc-16 -std=gnu23" in done.stdout and "gcc-ar rcs" in done.stdout, "it builds", done.stderr)
    done = planned(place, CC="gcc-16", PKG_CONFIG_LIBDIR=place.path("nothing"))
    check(done.returncode != 0 and "the module libsodium (Debian calls its package libsodium-dev)" in done.stderr
          and "header" not in done.stderr, "it names the missing libraries, and no others", done.stderr)


@story
def old_compiler(place):
    """A compiler that cannot read the code never gets to see it."""
    compiler(place, "cc", "__clang_major__ 14")
    compiler(place, "clang", "19 4")
    compiler(place, "clang-22", "22 4")
    done = planned(place)
    check(done.returncode == 0 and "clang-22 -std=gnu23" in done.stdout, "clang 22 stands in for an old cc", done.stderr)
    for name in ("cc", "clang"):
        done = planned(place, CC=name)
        check(done.returncode != 0 and "CC=%s is not GCC 16" % name in done.stderr, "one that is asked for is refused", done.stderr)


if __name__ == "__main__":
    main()
