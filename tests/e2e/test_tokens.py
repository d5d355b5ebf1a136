#!/usr/bin/python3
"""Signing keys that live in PKCS#11 tokens, of SoftHSM: made there by init and by rotations, and used by the commands that sign."""
import os
import subprocess

from lib import OK, REFUSED, USAGE, check, check_equal, comity, indicators, main, must, must_hold, story

PINS = {"agency": "4711", "safe": "0815"}


class Tokens:
    """A folder of tokens, one for each label, with a file for each PIN."""

    def __init__(self, place):
        self.dir = os.path.join(place.dir, "tokens")
        os.mkdir(self.dir)
        configuration = self.write("softhsm2.conf", "directories.tokendir = %s\nlog.level = ERROR\n" % self.dir, place.dir)
        self.env = {"SOFTHSM2_CONF": configuration}
        self.pins = []
        for label, pin in PINS.items():
            subprocess.run(["softhsm2-util", "--init-token", "--free", "--label", label, "--pin", pin, "--so-pin", "12345678"],
                           check=True, stdout=subprocess.DEVNULL, env=dict(os.environ, **self.env))
            self.pins += ["--pin-file", "%s=%s" % (label, self.write("pin." + label, pin + "\n", place.dir))]

    @staticmethod
    def write(name, text, folder):
        path = os.path.join(folder, name)
        with open(path, "w") as file:
            file.write(text)
        return path


def url(token, name):
    return "pkcs11:token=%s;object=%s" % (token, name)


@story
def roots(place):
    """Both root keys are made in tokens; rotations go from there to files and back, and each key signs what it may."""
    tokens = Tokens(place)
    folder = os.path.join(place.dir, "node")
    call = lambda *words: comity(*words, "--dir", folder, env=tokens.env)
    key = lambda name: open(os.path.join(folder, name), "rb").read()
    both = ("--root-key", url("agency", "root"), "--next-root-key", url("safe", "next"))
    wrong = call("init", "--agency", "A", "--no-passphrase", "--root-key", url("agency", "x"), "--next-root-key",
                 url("agency", "x"), *tokens.pins)
    check_equal(wrong.code, USAGE, "one key cannot be both root keys", str(wrong))
    result = call("init", "--agency", "A", "--no-passphrase", *both, *tokens.pins)
    check_equal(result.code, OK, "an agency whose root keys live in tokens", str(result))
    check(url("agency", "root").encode() in key("root.key") and url("safe", "next").encode() in key("root-next.key"),
          "the files say where")
    charter = lambda: call("root", "charter", "--json", *tokens.pins)
    check_equal(charter().code, OK, "the root key signs a charter")

    result = call("root", "rotate", "--json", "--next-root-key", url("safe", "next"), *tokens.pins)
    check_equal(result.code, REFUSED, "the next root key has to be another", str(result))
    for number, more in enumerate((("--next-root-key", url("safe", "third")), ("--no-passphrase",),
                                   ("--next-root-key", url("safe", "fifth")), ("--next-root-key", url("safe", "sixth"))), 1):
        result = call("root", "rotate", "--new-ops", "--json", *more, *tokens.pins)
        check_equal((result.code, result.value and result.value["generation"]), (OK, number), "rotation %d" % number, str(result))
        check_equal(charter().code, OK, "the new root key signs")
        check(not os.path.exists(os.path.join(folder, "root-next.key.next")), "nothing waits any more")
    check(b"object=fifth" in key("root.key") and b"object=sixth" in key("root-next.key"), "the files follow")
    check_equal(call("node", "renew", "--json").code, OK, "the ops key of the directory needs no token")
    ops = ("--ops-key", url("agency", "ops"), "--next-root-key", url("safe", "seventh"))
    check_equal(call("root", "rotate", *ops, *tokens.pins).code, USAGE, "an ops key is named for a new one only")
    check_equal(call("root", "rotate", "--new-ops", *ops, *tokens.pins).code, OK, "a new ops key in a token")
    check(url("agency", "ops").encode() in key("ops.key"), "takes the place of the file")
    check_equal(call("node", "renew").code, REFUSED, "it signs for nobody without the PIN")
    check_equal(call("node", "renew", *tokens.pins).code, OK, "and renews with it")
    result = call("root", "passphrase", os.path.join(folder, "root.key"))
    check_equal((result.code, b"PIN" in result.err), (REFUSED, True), "a key in a token has no passphrase", str(result))


@story
def cut_short(place):
    """The chain has a rotation that the files do not have yet: the next one finishes it, and nothing is lost."""
    tokens = Tokens(place)
    folder = os.path.join(place.dir, "node")
    call = lambda *words: comity(*words, "--dir", folder, env=tokens.env)
    path = lambda name: os.path.join(folder, name)
    check_equal(call("init", "--agency", "A", "--no-passphrase", "--next-root-key", url("safe", "next"), *tokens.pins).code, OK,
                "an agency")
    request = os.path.join(place.dir, "request")
    check_equal(call("root", "rotate", "--request", request, "--next-root-key", url("safe", "third"), *tokens.pins).code, OK,
                "a rotation is asked for")
    check(b"object=third" in open(path("root-next.key.next"), "rb").read(), "its next key waits")
    check_equal(call("root", "sign", request, *tokens.pins).code, OK, "the committed key signs it in its token")
    check_equal(call("root", "apply", request).code, OK, "and it is in force")
    check_equal(call("root", "charter", *tokens.pins).code, OK, "the key in force is found where it was")
    result = call("root", "rotate", "--next-root-key", url("safe", "fourth"), *tokens.pins)
    check_equal((result.code, b"finished now" in result.err), (REFUSED, True), "the files are put in order", str(result))
    check(b"object=next" in open(path("root.key"), "rb").read() and b"object=third" in open(path("root-next.key"), "rb").read(),
          "each in its place")
    result = call("root", "rotate", "--next-root-key", url("safe", "fourth"), "--json", *tokens.pins)
    check_equal((result.code, result.value and result.value["generation"]), (OK, 2), "then it rotates again", str(result))


@story
def refusals(place):
    """A wrong PIN, a token that is not there, another key under the old name: each is said, and nothing changes."""
    tokens = Tokens(place)
    folder = os.path.join(place.dir, "node")
    call = lambda *words: comity(*words, "--dir", folder, env=tokens.env)
    bad = tokens.write("bad", "9999\n", place.dir)
    make = ("init", "--agency", "A", "--no-passphrase", "--root-key")
    for given, pins, says in (
            (url("agency", "root"), ("--pin-file", bad), b"wrong PIN of the token 'agency'; few tries are left"),
            (url("agency", "root"), (), b"--pin-file"),
            (url("lost", "root"), tokens.pins, b"available tokens: "),
            (url("agency", "root") + "?pin-value=4711", (), b"must not contain a PIN"),
            ("pkcs11:token=agency", tokens.pins, b"object="),
            ("root.key", tokens.pins, b"pkcs11:")):
        result = call(*make, given, *pins)
        check(result.code in (REFUSED, USAGE) and says in result.err and b"4711" not in result.err, "%s: refused" % given,
              str(result))
        check(not os.listdir(folder), "and nothing is made")
    check_equal(call(*make, url("agency", "root"), *tokens.pins).code, OK, "then it goes")
    subprocess.run(["softhsm2-util", "--delete-token", "--token", "agency"], check=True, stdout=subprocess.DEVNULL,
                   env=dict(os.environ, **tokens.env))
    result = call("root", "charter", *tokens.pins)
    check_equal((result.code, b"no such token is present" in result.err), (REFUSED, True), "the token is gone", str(result))
    subprocess.run(["softhsm2-util", "--init-token", "--free", "--label", "agency", "--pin", PINS["agency"], "--so-pin",
                    "12345678"],
                   check=True, stdout=subprocess.DEVNULL, env=dict(os.environ, **tokens.env))
    check_equal(comity("init", "--agency", "B", "--no-passphrase", "--root-key", url("agency", "root"), *tokens.pins, "--dir",
                       os.path.join(place.dir, "b"), env=tokens.env).code, OK, "another agency takes the name")
    result = call("root", "charter", *tokens.pins)
    check_equal((result.code, b"another key has this name" in result.err), (REFUSED, True),
                "and its key is not taken for the old one", str(result))


@story
def node_key(place):
    """A node signs with a key in a token. That is pulled out while it runs: it says so, keeps what it is given, and sends it when
    the token is back."""
    tokens = Tokens(place)
    credentials = os.path.join(place.dir, "credentials")
    os.mkdir(credentials)
    tokens.write("pin", PINS["agency"] + "\n", credentials)
    a, b = place.node("agency.a", init=False), place.node("agency.b")
    a.env = dict(tokens.env, CREDENTIALS_DIRECTORY=credentials)
    a.init("--node-key", url("agency", "node"), "--ops-key", url("agency", "ops"))
    a.trust(b)
    b.trust(a)
    place.start(a, b)
    a.publish_good(indicators("before", 5)[0], "TLP:GREEN", [b])
    must_hold(b, 5, 30, "the partner believes its signatures", b.log_tail)
    os.rename(tokens.dir, tokens.dir + ".away")
    os.mkdir(tokens.dir)
    must(lambda: a.log().count("[key.gone]") == 2, 20, "it says that both keys are away", a.log_tail)
    a.publish_good(indicators("meanwhile", 5)[0], "TLP:GREEN", [b])
    status = a("status")
    check("signing key is missing" in status.text, "what it took waits, and status says for what", str(status))
    os.rmdir(tokens.dir)
    os.rename(tokens.dir + ".away", tokens.dir)
    must_hold(b, 10, 30, "and goes out when the token is back", lambda: a.log_tail() + b.log_tail())
    a.stop()
    check("this node" in a("node", "list").text, "the stopped node is known by its key")
    check_equal(a("ledger", "verify").code, OK, "its ledger is whole")
    a.env = tokens.env
    result = a("run", seconds=20)
    check((result.code, b"no PIN of the token 'agency' was given" in result.err) == (REFUSED, True),
          "without the PIN it does not start", str(result))


@story
def copies_of_a_node_with_a_token(place):
    """No backup has the key. With --from the command signs the copy's claim in the token; otherwise the running node does."""
    tokens = Tokens(place)
    credentials = os.path.join(place.dir, "credentials")
    os.mkdir(credentials)
    tokens.write("pin", PINS["agency"] + "\n", credentials)
    a, b = place.node("agency.a", init=False), place.node("agency.b")
    a.env = dict(tokens.env, CREDENTIALS_DIRECTORY=credentials)
    a.init("--node-key", url("agency", "node"))
    a.trust(b)
    b.trust(a)
    place.start(a, b)
    check_equal(a("backup", place.path("copy")).code, OK, "the node is backed up")
    b.publish_good(indicators("since", 5)[0], "TLP:AMBER", [a])
    must_hold(a, 5, 30, "objects arrive that the backup lacks", a.log_tail)

    def add(name, *source):
        node = place.node(name, init=False)
        added = node("node", "add", *source, "--key", os.path.join(a.dir, "root.key"), "--no-passphrase", env=tokens.env)
        check_equal(added.code, OK, "%s is added" % name, str(added))
        return node, added.text

    second, said = add("agency.a2", place.path("copy"))
    check("trust update" in said, "the command asks for the one step that the missing key costs", said)
    check_equal(a("trust", "update", place.path("new.card", second("card").text)).code, OK, "the first node takes the card")
    second.start()
    third, said = add("agency.a3", "--from", a.dir, *tokens.pins)
    check("trust update" not in said, "with --from there is no such step", said)
    third.start()
    for node in second, third:
        check_equal(len(node.caught_up().feed()), 5, "%s is complete, and has them" % node.name)


main()
