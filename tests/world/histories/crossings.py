#!/usr/bin/env python3
"""Prints histories in which one node seals an object again while its sibling ends or changes it, unheard.

generator.c cuts single lines, which relays bridge, so it seldom gets there.

    tests/world/histories/crossings.py FIRST COUNT >FILE && HISTORY_EACH=FILE build/tests/world/test_histories
"""
import random
import sys

# Why an object is sealed again.
CAUSES = ["member", "hidden-member", "again-to", "away", "restored", "added", "added-sibling", "remains", "pinned", "share"]


class Crossing:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.pick = self.random.choice
        self.ender, self.sealer = self.random.sample(["a1", "a2"], 2)
        self.cause = self.pick(CAUSES)
        self.label = self.pick(["green", "amber", "amber", "red"])
        self.to = "bc"
        self.admin = self.sealer

    def sometimes(self, percent, *steps):
        return list(steps) if self.random.randrange(100) < percent else []

    def either(self):
        return self.pick([self.ender, self.sealer, self.sealer])

    def audience(self):
        if self.cause == "again-to":
            self.to = "all"
            self.label = self.pick(["green", "amber"])
            return ["unpin a1 c", "settle"]
        if self.cause == "share":
            self.to = "b"
            self.label = "green"
            return []
        if self.cause == "hidden-member":
            self.to = "group"
            self.admin = self.pick([self.sealer, "b1"])
            member = "a" if self.admin == "b1" else "b"
            return [f"group {self.admin} hidden-history", f"admit {self.admin} {member}", "settle"]
        if self.cause != "member" and self.random.randrange(4):
            return []
        self.to = "group"
        return ["group a1 history", "admit a1 b"] + ["admit a1 c"] * (self.cause != "member") + ["settle"]

    def publishing(self):
        steps = {"restored": ["backup c1"], "away": ["stop c1"] + self.sometimes(50, "days 76")}.get(self.cause, [])
        steps.append(f"publish {self.either()} o01 {self.label} {self.to} {self.pick(['plain', 'plain', 'plain', 'list'])}")
        steps += self.sometimes(50, "settle")
        steps += self.sometimes(50, f"resend {self.either()} o0 {self.pick(['d', 'd', 'bd', 'cd', 'all'])} newest")
        steps += self.sometimes(25, "settle", f"publish {self.either()} o0 {self.label} {self.to} {self.pick(['plain', 'value'])}")
        steps += ["unpin a1 c"] * (self.cause == "pinned") + ["settle"]
        steps += ["pin a1 c", "settle"] * (self.cause == "again-to")
        if self.cause in ("away", "restored", "pinned") and "days 76" not in steps:
            steps += self.sometimes(80, "days 76", "settle")
        return steps + ["lose c1"] * (self.cause == "restored")

    def ending(self, node):
        acts = [
            "recall {} o0 id", "erase {} o0 newest", "erase {} o0 first", "correct {} o0", "withdraw {} o0", "withdraw {} o0",
            f"publish {{}} o0 {self.pick(['amber', 'red'])} {self.pick(['d', 'b', 'bd'])} {self.pick(['plain', 'value'])}",
            f"publish {{}} o0 {self.label} {self.to} {self.pick(['value', 'revoked', 'expiring', 'ended'])}",
            f"publish {{}} o0 {self.pick(['red', 'amber+strict'])} {self.pick(['bc', 'b'])} tied"]
        acts += ["close {}", "remove {} b"] * (self.to == "group")
        return self.pick(acts).format(node)

    def sealing(self):
        remains = f"recall {self.sealer} o1 id"
        return {
            "member": [f"admit {self.sealer} c"],
            "hidden-member": [f"admit {self.admin} c"],
            "again-to": [f"again-to {self.sealer} c"],
            "away": ["start c1"],
            "restored": ["restore c1"],
            "added": [f"add b2 {self.pick(['empty', 'copy'])}", "settle", remains],
            "added-sibling": [f"add a3 {self.pick(['empty', 'copy'])}", "settle", remains],
            "remains": [remains],
            "pinned": [f"pin {self.sealer} c"],
            "share": ["share b1 o0 c"],
        }[self.cause]

    def crossing(self):
        acts = [self.ending(self.ender)] + self.sometimes(25, self.ending(self.ender))
        if self.cause == "restored" or self.random.randrange(100) < 40:
            down = self.pick([f"stop {self.ender}", f"crash {self.ender} 0"])
            return acts + self.sometimes(33, "wait 15") + [down] + self.sealing()
        cuts = [f"cut {self.ender} {other}" for other in (self.sealer, "b1", "c1", "d1")]
        return cuts + acts + self.sometimes(50, "wait 250") + self.sealing()

    def afterwards(self):
        acts = ["days 76", "days 1", f"revoke {self.ender}", f"revoke {self.sealer}", self.ending(self.sealer)]
        return ["settle"] + self.sometimes(70, self.pick(acts))

    def text(self):
        return "; ".join(self.audience() + self.publishing() + self.crossing() + self.afterwards())


def main():
    if len(sys.argv) != 3 or not all(argument.isdecimal() for argument in sys.argv[1:]):
        sys.exit(__doc__)
    first, count = map(int, sys.argv[1:])
    for seed in range(first, first + count):
        print(Crossing(seed).text())


if __name__ == "__main__":
    main()
