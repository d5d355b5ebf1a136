#!/usr/bin/python3
"""Agencies that pin each other by a code: `comity invite` here, `comity join CODE` there."""
import os
import pty
import re
import select
import signal
import subprocess

from lib import COMITY, OK, REFUSED, USAGE, check, check_equal, indicators, main, must, story


def invite(node, *words):
    result = node("invite", *words)
    check_equal(result.code, OK, "%s invites" % node.name, result)
    return result.text.strip()


def pinned(node):
    return sorted(each["name"] for each in node("trust", "list", "--json").value)


def joining(node, code):
    """`comity join` in the background."""
    return subprocess.Popen([COMITY, "join", code, "--yes", "--dir", node.dir], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                            stderr=subprocess.STDOUT)


def place_policy(node, text):
    with open(os.path.join(node.dir, "policy.yaml"), "w", encoding="utf-8") as file:
        file.write(text)


@story
def joined(place):
    """A newcomer types a code, and shares with who invited it; the code counts once, and a partner of the inviter notices
    nothing."""
    a, b = place.mesh("agency.a", "agency.b")
    c, d = place.node("agency.c"), place.node("agency.d")
    place.start(c, link=False)
    code = invite(a, "--yes")
    check("/" in code and len(code.rsplit("/", 1)[1].replace("-", "")) == 26, "an address and 26 characters", code)
    spoken = code.lower().replace("0", "o").replace("-", " ") if "0" not in code.split("/")[0] else code.lower().replace("-", " ")
    result = c("join", *spoken.split(), "--yes")
    check_equal(result.code, OK, "the newcomer joins by what it heard", result, a.log_tail)
    check_equal((pinned(a), pinned(c)), (["agency.b", "agency.c"], ["agency.a"]),
                "both now trust each other, under their own names")
    place.link(a, c)
    first, _ = indicators("first", 2)
    a.publish_good(first, "TLP:GREEN", [b, c])
    must(lambda: len(c.feed()) == 2 and len(b.feed()) == 2, 20, "the newcomer reads what is for it, and so does the old partner",
         a.log_tail)
    late = d("join", code, "--yes")
    check_equal((late.code, pinned(d)), (REFUSED, []), "the code counts once", late)
    check(b"used" in late.err, "and who comes late is told", late)


@story
def refused(place):
    """What is no code, or none of this node's, is refused with words that help, and pins nobody."""
    a, b = place.node("agency.a"), place.node("agency.b")
    place.start(a, link=False)
    code = invite(a, "--yes")
    host, secret = code.rsplit("/", 1)
    for words, why in ((["x"], b"no '/'"), ([host + "/" + secret[:-1]], b"25 characters"),
                       ([host + "/" + secret + "7"], b"27 characters"),
                       ([host + "/" + secret[:-1] + "*"], b"'*'")):
        result = b("join", *words, "--yes")
        check(result.code == REFUSED and why in result.err, "refused: %s" % words[0], result)
    check_equal(b("join", code).code, USAGE, "without a terminal and --yes nobody could agree")
    swapped = secret[:5] + secret[6:8] + secret[5] + secret[8:]
    result = b("join", host + "/" + swapped, "--yes")
    check(result.code == REFUSED and b"ompare" in result.err, "a mistyped code", result)
    check_equal(a("invite").code, REFUSED, "one invitation at a time")
    check_equal(a("invite", "end").code, OK, "it is taken back")
    result = b("join", code, "--yes")
    check(result.code == REFUSED and (b"cancelled" in result.err), "and counts no more", result)
    check_equal((pinned(a), pinned(b)), ([], []), "nobody is pinned")


@story
def agreed(place):
    """Without --yes nobody is pinned before an operator accepts who came; a `join` that was killed goes on with the same code."""
    a, b = place.node("agency.a"), place.node("agency.b")
    place.start(a, b, link=False)
    code = invite(a)
    waiting = joining(b, code)
    matters = must(lambda: [each for each in a("matter", "--json").value["matters"] if "invite accept" in each["command"]], 20,
                   "who came is an open matter", a.log_tail)
    check("agency.b" in matters[0]["cause"] and b.fingerprint() in matters[0]["cause"], "it names the agency and its fingerprint",
          matters)
    check_equal((pinned(a), pinned(b)), ([], []), "nobody is pinned yet")
    waiting.send_signal(signal.SIGKILL)
    waiting.communicate()
    check_equal(a("invite", "accept", "--yes").code, OK, "the operator accepts")
    result = b("join", code, "--yes")
    check_equal((result.code, pinned(a), pinned(b)), (OK, ["agency.b"], ["agency.a"]), "the same code goes on, and both are pinned",
                result, a.log_tail)
    place.link(a, b)


@story
def no_old_refusal(place):
    """The inviter pins first, and is refused. Once the guest has pinned too, that is no longer given as a reason."""
    a, b = place.node("agency.a"), place.node("agency.b")
    place.start(a, b, link=False)
    code = invite(a)
    waiting = joining(b, code)
    must(lambda: a("invite", "show", "--json").value["agreed"], 20, "the guest agrees", a.log_tail)
    waiting.send_signal(signal.SIGKILL)
    waiting.communicate()
    check_equal(a("invite", "accept", "--yes").code, OK, "the operator accepts")
    must(lambda: "does not admit" in a("peers").text, 20, "the guest's node refuses the inviter", a.log_tail)
    b.stop()
    check_equal(b("join", code, "--yes").code, OK, "the guest pins")
    check("does not admit" not in a("peers").text, "the refusal is forgotten", a("peers"))


class Person:
    """Somebody who types at a terminal."""

    def __init__(self, *words):
        self.text = ""
        self.pid, self.terminal = pty.fork()
        if self.pid == 0:
            os.execv(COMITY, [COMITY] + [str(word) for word in words])

    def sees(self, pattern):
        def look():
            while select.select([self.terminal], [], [], 0)[0]:
                try:
                    self.text += os.read(self.terminal, 65536).decode(errors="replace")
                except OSError:  # the command has ended
                    break
            return re.search(pattern, self.text)

        return must(look, 20, "the terminal shows %s" % pattern, lambda: self.text)

    def types(self, line):
        os.write(self.terminal, line.encode() + b"\n")

    def ends(self):
        code = os.waitstatus_to_exitcode(os.waitpid(self.pid, 0)[1])
        os.close(self.terminal)
        return code


@story
def typed(place):
    """Two people at terminals: one reads a code that the other types in two lines; each sees whom it pins, and agrees."""
    a, b = place.node("agency.a", relayed=False), place.node("agency.b")
    place.start(a, link=False)
    host = Person("invite", "--dir", a.dir)
    code = host.sees(r"127\.0\.0\.1:\d+/[0-9A-Z-]{32}").group(0)
    guest = Person("join", "--dir", b.dir)
    guest.sees("The code: ")
    guest.types(code[:30])
    guest.sees("next line: ")
    guest.types(code[30:])
    guest.sees(a.fingerprint())
    guest.types("y")
    host.sees(b.fingerprint())
    host.types("y")
    host.sees("now trust each other")
    guest.sees("now trust each other")
    check_equal((host.ends(), guest.ends(), pinned(a), pinned(b)), (OK, OK, ["agency.b"], ["agency.a"]),
                "both now trust each other")


@story
def first_indicator(place):
    """From a clean machine with the package to an indicator that the partner reads: five commands, the package's installation and
    the service's start among them."""
    partner = place.node("partner.example")
    place.start(partner, link=False)
    code = invite(partner, "--yes")
    new = place.node("new.example", relayed=False, init=False)
    listen = "tcp://127.0.0.1:%d" % new.port
    commands = ["apt install ./comity.deb", ["init", "--agency", "new.example", "--listen", listen, "--no-passphrase"],
                "systemctl enable --now comity",
                ["join", code, "--yes"],
                ["publish", place.path("list.txt", "evil.example\n"), "--tlp", "green", "--to", "partner.example"]]
    for command in commands:
        if command == "systemctl enable --now comity":
            place.start(new, link=False)
        elif isinstance(command, list):
            result = new(*command)
            check_equal(result.code, OK, "comity " + command[0], result, new.log_tail())
    must(lambda: partner.finds("evil.example"), 30, "the partner reads it after %d commands" % len(commands), partner.log_tail,
         new.log_tail)
    check(len(commands) <= 5, "no more than five")


@story
def counted(place):
    """A new agency shares with all partners of a hub after two commands, and one at each partner, or none where its policy accepts
    the hub's word."""
    hub, person, policy = place.mesh("hub.example", "person.example", "policy.example", start=False)
    place_policy(policy, "version: 1\nintroductions: {accept: 1 of [hub.example], label_max: TLP:GREEN}\n")
    new = place.node("new.example")
    place.start(hub, person, policy)
    place.start(new, link=False)
    typed = []

    def operator(node, *words):
        typed.append(node.name)
        result = node(*words)
        check_equal(result.code, OK, "%s: comity %s" % (node.name, " ".join(words[:2])), result, node.log_tail())
        return result

    code = operator(hub, "invite", "--introduce", "all", "--yes").text.strip()
    operator(new, "join", code, "--yes")
    check_equal(pinned(new), ["hub.example", "person.example", "policy.example"], "the newcomer has pinned all of them")
    must(lambda: "new.example" in pinned(policy), 20, "the policy has accepted it", policy.log_tail)
    matter = must(lambda: [each for each in person("matter", "--json").value["matters"] if "trust accept" in each["command"]], 20,
                  "a person sees who vouches",
                  person.log_tail)[0]
    operator(person, *matter["command"].split()[1:])
    place.link(new, hub, person, policy)
    new.publish_good(indicators("first", 1)[0], "TLP:GREEN", [hub, person, policy])
    must(lambda: all(len(node.feed()) == 1 for node in (hub, person, policy)), 20, "all read its first indicator", new.log_tail)
    check_equal(typed, ["hub.example", "new.example", "person.example"], "after so many commands")
    origins = {each["name"]: (each["introduced_by"], each["accepted_by_policy"]) for node in (person, policy)
               for each in node("trust", "list", "--json").value if each["name"] == "new.example" and node is policy}
    check_equal(origins, {"new.example": ("hub.example", True)}, "and it is recorded who vouched")


@story
def name_gives_no_rights(place):
    """A guest of `invite --yes` that calls itself by a name of the policy or of a token's recipient waits for a person."""
    host, gone = place.mesh("host.example", "gone.example", start=False)
    place_policy(host, "version: 1\nagencies: {police.example: {police: yes}}\n")
    place.start(host, link=False)
    check_equal(host("token", "add", "tip", "--write", "--max-label", "amber", "--publish-to", "gone.example").code, OK, "a token")
    check_equal(host("trust", "remove", "gone.example", "--yes").code, OK, "its recipient is removed")
    os.rename(gone.dir, gone.dir + ".old")
    for name in ("police.example", "gone.example"):
        waiting = joining(place.node(name), invite(host, "--yes"))
        must(lambda: [each for each in host("matter", "--json").value["matters"] if "invite accept" in each["command"]], 20,
             "a person is asked about " + name, host.log_tail)
        check_equal(pinned(host), [], "and until then it is not pinned")
        check_equal(host("invite", "end").code, OK, "the person declines")
        waiting.terminate()
        waiting.communicate(timeout=60)


@story
def removed_stay_out(place):
    """`join` does not pin an introduced agency that was removed, and limits the others; `invite --yes` does not let a removed one
    back in."""
    hub, old, fresh = place.mesh("hub.example", "old.example", "fresh.example", start=False)
    guest = place.node("guest.example")
    place_policy(guest, "version: 1\nintroductions: {accept: 1 of [hub.example], label_max: TLP:GREEN}\n")
    check_equal(guest("trust", "add", os.path.join(old.dir, "card"), "--as", "old.example", "--yes").code, OK, "it was a partner")
    check_equal(guest("trust", "remove", "old.example").code, OK, "and is removed while the node is stopped")
    place.start(hub, link=False)
    place.start(guest, link=False)
    code = hub("invite", "--introduce", "all", "--yes").text.strip()
    check_equal(guest("join", code, "--yes", "--as", "hub.example").code, OK, "the guest joins")
    limited = {each["name"]: each["accepted_by_policy"] for each in guest("trust", "list", "--json").value}
    check_equal(limited, {"hub.example": False, "fresh.example": True}, "the removed one stays out, and the other one is limited")
    code = guest("invite", "--yes").text.strip()
    waiting = joining(old, code)
    must(lambda: [each for each in guest("matter", "--json").value["matters"] if "invite accept" in each["command"]], 20,
         "a person is asked", guest.log_tail)
    check_equal(pinned(guest), ["fresh.example", "hub.example"], "and until then it is not pinned")
    check_equal(guest("invite", "accept", "--yes").code, OK, "the person agrees")
    said, _ = waiting.communicate(timeout=60)
    check_equal(waiting.returncode, OK, "and the removed agency is back", said)


main()
