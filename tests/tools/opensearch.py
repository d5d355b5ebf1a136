#!/usr/bin/python3 -B
"""opensearch: puts conda-forge's OpenSearch and its Java below build/tools, with micromamba. Debian has no package of it.

`.ci/run` calls this. Without micromamba or the package it says so, and the tests that need OpenSearch are skipped.
"""
import os
import shutil
import subprocess
import sys

PACKAGE = "opensearch=3.5"
ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
PREFIX = os.path.join(ROOT, "build", "tools", "opensearch")
# The package lacks this folder, without which the server does not start. It is made last, so it also marks a whole installation.
PLUGINS = os.path.join(PREFIX, "libexec", "opensearch", "plugins")
SECONDS = 900


def install() -> str:
    """Returns why it failed, or nothing."""
    if not shutil.which("micromamba"):
        return "micromamba is not installed"
    print("To be downloaded from conda-forge and put below build/tools: %s, 740 MB with Java" % PACKAGE, flush=True)
    shutil.rmtree(PREFIX, ignore_errors=True)
    try:
        done = subprocess.run(["micromamba", "create", "-y", "-q", "-p", PREFIX, "-c", "conda-forge", PACKAGE], text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              timeout=SECONDS, check=False)
    except subprocess.TimeoutExpired:
        return "micromamba took longer than %d s" % SECONDS
    if done.returncode != 0:
        return "micromamba failed: " + " ".join(done.stdout.strip().splitlines()[-2:])
    os.makedirs(PLUGINS, exist_ok=True)
    return ""


if __name__ == "__main__":
    why = "" if os.path.isdir(PLUGINS) else install()
    if why:
        print("No OpenSearch, so its tests are skipped: " + why, file=sys.stderr)
