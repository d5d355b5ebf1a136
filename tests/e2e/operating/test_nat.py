#!/usr/bin/python3
"""Two members behind NAT, two carriers and a node of the last release, in network namespaces that this story makes."""
import os
import random
import shlex
import shutil
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import COMITY, OK, Node, check, check_equal, indicator, main, must, skip, story, wait_until  # noqa: E402
from versions import released  # noqa: E402

PUBLIC = "203.0.113.1"
ENCLOSE = ["unshare", "--net", *([] if os.geteuid() == 0 else ["--map-current-user", "--keep-caps"])]


def shell(script, space=None):
    enter = ["nsenter", f"--net=/proc/{space.pid}/ns/net"] if space else []
    subprocess.run([*enter, "sh", "-ec", script], check=True)


def space_new():
    """A network that lasts as long as this process's end of the pipe."""
    holder = subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; exec cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    holder.stdout.readline()
    return holder


class Member(Node):
    """Its commands are those of its own program. With a number, it runs at 10.0.0.2 behind a router of its own."""

    def __init__(self, place, name, program=COMITY, number=0):
        super().__init__(place, name, relayed=False, init=False)
        self.program, self.router, self.inside = program, None, None
        listen = [] if number else ["--listen", f"tcp://{PUBLIC}:{self.port}"]
        check_equal(self("init", "--agency", name, "--no-passphrase", *listen).code, OK, f"{name} is created")
        place.path(f"{name}.card", self("card").out)
        if number:
            self.hide(f"198.51.100.{4 * number + 1}", f"198.51.100.{4 * number + 2}", number)

    def __call__(self, *words, **more):
        return super().__call__(*words, program=self.program, **more)

    def hide(self, gateway, outer, number):
        self.router, self.inside = space_new(), space_new()
        shell(f"ip link add name to{number} type veth peer name outer netns {self.router.pid}; "
              f"ip address add {gateway}/30 dev to{number}; ip link set to{number} up")
        shell(f"ip link add name inner type veth peer name line netns {self.inside.pid}; "
              f"ip address add {outer}/30 dev outer; ip address add 10.0.0.1/24 dev inner; ip link set outer up; "
              f"ip link set inner up; ip route add default via {gateway}; echo 1 > /proc/sys/net/ipv4/ip_forward; "
              "nft 'add table ip nat; add chain ip nat out { type nat hook postrouting priority 100; }; "
              "add rule ip nat out oifname outer masquerade'", self.router)
        shell("ip link set lo up; ip address add 10.0.0.2/24 dev line; ip link set line up; ip route add default via 10.0.0.1",
              self.inside)

    def spawn(self):
        if not self.inside:
            return super().spawn()
        command = shlex.join(["nsenter", f"--net=/proc/{self.inside.pid}/ns/net", COMITY])
        self.program = self.place.path(f"{self.name}.sh", f'#!/bin/sh\nexec {command} "$@"\n')
        os.chmod(self.program, 0o700)
        super().spawn()
        self.program = COMITY
        return self

    def carriers(self):
        return {row["agency"] for row in self("peers", "--carriers", "--json").value["carriers"] if row["state"] == "linked"}

    def through(self, other):
        return next(row["through"] for row in self("peers", "--json").value["nodes"] if row["agency"] == other.name)

    def held_bytes(self):
        return self.status()["payload_bytes"]


def feed(name, count):
    texts = random.Random(name)
    return [indicator(f"{name}{number}.example", description=f"{texts.getrandbits(8000):x}") for number in range(count)]


def enclosed():
    return os.environ.get("COMITY_ENCLOSED") == "1"


@story
def a_carrier_dies_in_the_midst(place):
    if not enclosed() or not shutil.which("nft"):
        skip("this user may make no network namespace, or nft is missing")
    place.kills = True
    shell(f"ip link set lo up; ip address add {PUBLIC}/32 dev lo")
    carriers = {name: Member(place, name) for name in ("office.example", "north.example")}
    old = Member(place, "old.example", released())
    east, west = Member(place, "east.example", number=1), Member(place, "west.example", number=2)
    nodes = [*carriers.values(), old, east, west]
    for node in nodes:
        node.trust(*[other for other in nodes if other is not node])
    place.start(*nodes, link=False)
    must(lambda: east.carriers() == west.carriers() == set(carriers) and old.linked(east, west), 60,
         "both name the two listeners of this release", lambda: east("peers", "--carriers"))
    place.keyed(*nodes)

    east.publish_good([indicator("first.example")], "TLP:RED", [west, old])
    must(lambda: west.finds("first.example") and old.finds("first.example"), 30,
         "TLP:RED reaches the member behind NAT, and the old node")
    wait_until(lambda: len({node.now()["payloads"] for node in carriers.values()}) == 1, 10)
    before = {node: node.held_bytes() for node in nodes}
    shell("tc qdisc add dev inner root tbf rate 3mbit burst 32k latency 400ms", west.router)
    objects = feed("red", 2000)
    east.publish_good(objects, "TLP:RED", [west])
    must(lambda: west.held_bytes() > before[west] + 100_000, 30, "a large transfer begins")
    dying = carriers.pop(west.through(east))
    dying.kill()
    check(west.held_bytes() < before[west] + 1_500_000, "its carrier dies before the end")
    must(lambda: len(west.feed()) == 1 + len(objects), 60, "all of it arrives through the other", west.log_tail)
    check_equal({west.through(east)}, set(carriers), "which `peers` names")

    east.publish_good(feed("amber", 200), "TLP:AMBER", [west])
    must(lambda: west.finds("amber199.example"), 30, "so does a feed under TLP:AMBER")
    dying.start()
    grown = {node.name: node.held_bytes() - before[node] for node in (dying, old, *carriers.values())}
    check(max(grown.values()) < 50_000, "neither a carrier nor the old node has stored any of it", grown)

    recalled = indicator("first.example")["id"]
    check_equal(east("recall", recalled, "--reason", "a mistake").code, OK, "a recall")
    must(lambda: "complete: yes" in east("recall", "status", recalled).text, 60, "gets both receipts",
         lambda: east("recall", "status", recalled))
    check(not west.finds("first.example") and not old.finds("first.example"), "and has taken effect")
    check(old.linked(east, west), "the old node has refused nobody", old.log_tail)


if not enclosed() and subprocess.run([*ENCLOSE, "true"], stderr=subprocess.DEVNULL, check=False).returncode == 0:
    os.execvpe("unshare", [*ENCLOSE, sys.executable, *sys.argv], dict(os.environ, COMITY_ENCLOSED="1"))
main()
