#!/usr/bin/python3
"""A disk that is nearly full: publications are refused with the reason, everything that reads goes on, and with room again
everything comes."""
import os
import subprocess

from lib import OK, REFUSED, check, check_equal, indicators, main, must, must_hold, skip, story

MIB = 1024 * 1024


class Disk:
    """A small file system in memory below a folder, in the test's own mount namespace."""

    def __init__(self, folder, size):
        os.mkdir(folder)
        self.folder = folder
        if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=%d,mode=0700" % size, "tmpfs", folder], stderr=subprocess.DEVNULL,
                          check=False).returncode:
            skip("a file system can be mounted by root only")

    def fill(self, leave):
        """Until so much is free."""
        about = os.statvfs(self.folder)
        with open(self.folder + "/ballast", "wb") as file:
            os.posix_fallocate(file.fileno(), 0, about.f_bavail * about.f_frsize - leave)

    def clear(self):
        os.unlink(self.folder + "/ballast")


@story
def nearly_full(place):
    disk = Disk(place.path("disk"), 400 * MIB)
    a, b = place.node("agency.a", init=False), place.node("agency.b")
    a.dir = disk.folder + "/agency.a"
    a.init()
    a.trust(b)
    b.trust(a)
    place.start(a, b)
    own, values = indicators("own", 20)
    a.publish_good(own, "TLP:GREEN", "all")
    must_hold(b, len(own), 60, "B has what A published", b.log_tail)

    disk.fill(30 * MIB)
    more, _ = indicators("more", 5)
    must(lambda: "nearly full" in a("status").text, 20, "status tells it", lambda: a("status"))
    must(lambda: "problem-disk" in a("matter", "list").text, 20, "it waits for somebody, at the console, too",
         lambda: a("matter", "list"))
    refused = a.publish(more, "TLP:GREEN", "all")
    check_equal(refused.code, REFUSED, "publications are refused", refused)
    check("nearly full" in refused.err.decode(), "with the reason", refused)
    check(a.finds(values[0]) and len(a.feed()) == len(own), "search and feed go on")
    theirs, there = indicators("theirs", 200)
    b.publish_good(theirs, "TLP:GREEN", "all")
    must(lambda: a.status()["logs"][1]["missing"] > 0, 30, "A hears of what B publishes, and leaves it there", a.status)
    check_equal(a("recall", own[0]["id"], "--reason", "a test").code, OK, "a recall takes effect")
    must(lambda: not b.finds(values[0]), 30, "at B too", b.log_tail)
    check(not a.finds(there[0]), "A has taken no payload")

    disk.clear()
    must(lambda: a.finds(there[0]) and a.finds(there[-1]), 45, "with room again all of it comes", a.log_tail)
    check_equal(a.publish(more, "TLP:GREEN", "all").code, OK, "and publications are taken")
    must_hold(b, len(own) - 1 + len(more) + len(theirs), 60, "B has them", b.log_tail)


if os.environ.get("COMITY_OWN_MOUNTS") != "1" and os.geteuid() == 0:
    # What is mounted here nobody else sees, and it is gone with this process.
    os.environ["COMITY_OWN_MOUNTS"] = "1"
    os.execvp("unshare", ["unshare", "--mount", "--propagation", "private", "/usr/bin/python3", "-B", os.path.abspath(__file__)])
main()
