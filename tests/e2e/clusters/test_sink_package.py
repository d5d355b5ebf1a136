#!/usr/bin/python3
"""The package comity-sink: what it holds, and that the node gains nothing by it."""
import json
import os
import re
import shutil
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import BUILD, COMITY, ROOT, check, check_equal, comity, main, note, skip, story  # noqa: E402


def output(*words, **more):
    done = subprocess.run(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, **more)
    check(done.returncode == 0, " ".join(os.path.basename(word) for word in words[:2]), done.stdout[-3000:])
    return done.stdout


@story
def contents(place):
    """Program, page, unit and examples; its libraries are not the node's."""
    if not shutil.which("dpkg-shlibdeps"):
        skip("dpkg-shlibdeps is not installed")
    environment = {name: value for name, value in os.environ.items() if name not in ("MAKEFLAGS", "MAKELEVEL", "MFLAGS")}
    output("make", "deb-sink", "DEBDIR=" + place.path("deb"), "SAN=" + "1" * BUILD.endswith("-san"), cwd=ROOT, env=environment)
    package, files = os.path.join(place.path("deb"), *os.listdir(place.path("deb"))), place.path("files")
    depends = output("dpkg-deb", "-f", package, "Depends")
    check("libcurl" in depends and "libnats" in depends and "rocksdb" not in depends, "it depends on its own libraries", depends)
    check(not re.search("libcurl|libnats", output("readelf", "-d", COMITY)), "which the node does not link")
    output("dpkg-deb", "-x", package, files)
    found = {os.path.relpath(os.path.join(at, name), files) for at, _, names in os.walk(files) for name in names}
    check({"usr/bin/comity-sink", "usr/share/man/man8/comity-sink.8.gz"} <= found, "it has the program and its page", found)
    check_equal([path for path in found if "comity-sink" not in path], [], "and no file of the node's package")
    with open(files + "/usr/share/doc/comity-sink/comity-sink.cdx.json") as file:
        check(any(each["name"].startswith("libnats") for each in json.load(file)["components"]), "a bill of materials")
    examples = files + "/usr/share/doc/comity-sink/examples/"
    key = comity("client", "keygen", examples + "sink.key").text.strip()
    for name in ("opensearch.yaml", "jetstream.yaml"):
        check(key in output(files + "/usr/bin/comity-sink", "check", examples + name), "the packed program takes " + name)
    if not shutil.which("systemd-analyze"):
        note("skipped: systemd-analyze is not installed")
        return
    with open(files + "/lib/systemd/system/comity-sink@.service") as file:
        unit = place.path("comity-sink@siem.service", file.read().replace("=/usr/bin/", "=%s/usr/bin/" % files))
    output("systemd-analyze", "security", "--offline=true", "--threshold=15", unit)


main()
