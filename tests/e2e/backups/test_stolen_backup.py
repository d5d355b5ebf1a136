#!/usr/bin/python3
"""What a thief finds in a backup: with a passphrase no secret, and without one a warning has been given."""
import glob
import hashlib
import itertools
import os
import pathlib
import shutil
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from backup_folders import now  # noqa: E402
from lib import BUILD, INTERNAL, OK, REFUSED, Node, check, check_equal, comity, free_port, main, story  # noqa: E402

PUBLIC = "card", "comity.yaml", "node.key", "ops.key", "root.key", "root-next.key"  # the key files have the passphrase


class QuickNode(Node):
    """A node with a backup folder and no passphrase yet, whose program derives keys from one at little cost."""

    def __init__(self, place, *options):
        super().__init__(place, "agency.a", relayed=False, init=False)
        self.program = os.path.join(BUILD, "tests", "e2e", "comity_quick_passphrase")
        self.folder = place.path("backups")
        os.mkdir(self.folder)
        self.init("--backup", self.folder, *options)

    def __call__(self, *words, **more):
        return super().__call__(*words, program=self.program, **more)

    def passphrase_set(self):
        """Returns the option that gives it to a command."""
        self.env["CREDENTIALS_DIRECTORY"] = self.place.path("credentials")
        os.mkdir(self.place.path("credentials"))
        file = self.place.path("credentials/passphrase", "seven herons wade slowly\n")
        check_equal(self("node", "passphrase", "--new-passphrase-file", file).code, OK, "the keys get a passphrase")
        return "--passphrase-file", file


def files(folder):
    return {path: path.read_bytes() for path in pathlib.Path(folder).rglob("*") if path.is_file()}


def in_clear(own, folder):
    pieces = files(folder).values()
    return sorted(name for name, content in own.items() if any(content in piece for piece in pieces))


@story
def with_a_passphrase(place):
    """A node gets its passphrase late. From then on neither kind of backup has a file in clear, and both give all of them back."""
    a = QuickNode(place, "--web", "127.0.0.1:%d" % free_port(), "--live", "127.0.0.1:%d" % free_port())
    pathlib.Path(a.dir, "never-block.txt").write_text("intranet.example\n")
    check_equal(a.start()("token", "add", "firewall").code, OK, "it has a token")
    now(a)
    secrets = "web.key", "live.key", "agency.secret", "web.tokens", "never-block.txt"
    own = {name: pathlib.Path(a.dir, name).read_bytes() for name in secrets}
    check_equal(in_clear(own, a.folder), sorted(own), "without a passphrase the backup has everything")
    check("can speak for the agency" in a("status").text, "and status says what that means", a("status").text)
    a.stop()

    phrase = a.passphrase_set()
    check(not now(a.start())["backup_in_clear"] and "can speak" not in a("status").text, "the warning is gone")
    pieces = set(glob.glob(a.folder + "/*/files/*-web.key"))
    now(a)
    check_equal(set(glob.glob(a.folder + "/*/files/*-web.key")), pieces, "an unchanged file stays the same piece")
    a.stop()
    a.env.clear()
    copy = place.path("copy")
    result = a("backup", copy)
    check(result.code == OK and not result.err, "a single copy needs no passphrase", str(result))
    every = {path.name: content for path, content in files(a.dir).items() if str(path.parent) == a.dir and len(content) > 16}
    every["seal"] = pathlib.Path(a.dir, "backups/seal").read_bytes()
    for name, backup in ("folder", a.folder), ("copy", copy):
        check_equal([each for each in in_clear(every, backup) if each not in PUBLIC], [], "the %s has nothing else in clear" % name)
        new = place.path("from-" + name)
        result = comity("restore", backup, "--dir", new, "--key", a.dir + "/root.key", *phrase, program=a.program)
        check_equal(result.code, OK, "it restores", str(result))
        check_equal({each: pathlib.Path(new, each).read_bytes() for each in own}, own, "with all files")
        check(os.path.exists(new + "/former.key"), "and the key by which the node introduces itself")
        check(pathlib.Path(new, "backups/seal").read_bytes() != every["seal"], "the old disk opens none of its backups")

    victim = pathlib.Path(copy, "live.key")
    victim.write_bytes(victim.read_bytes()[:-1])
    result = a("backup", "--drill", copy, *phrase, env={"TMPDIR": place.dir})
    check(result.code == INTERNAL and "live.key" in result.err.decode(), "a drill names a damaged file", str(result))


def list_change(folder, change):
    """Rewrites a backup folder's list and its checksum, which needs no key."""
    path, = pathlib.Path(folder).glob("*/comity-backup")
    text = "".join(line + "\n" for line in change(path.read_text().splitlines()[:-1])).encode()
    path.write_bytes(text + hashlib.blake2b(text, digest_size=32).hexdigest().encode() + b"\n")


@story
def changed_by_somebody(place):
    """A restore notices a missing policy and an added card. Taking the seal away does not get past it."""
    a, stranger = QuickNode(place), place.node("stranger.example", relayed=False)
    phrase = a.passphrase_set()
    pathlib.Path(a.dir, "policy.yaml").write_text("version: 1\n")
    now(a.start())
    a.stop()
    check_equal(a("backup", place.path("copy")).code, OK, "a single copy is made")
    counter = itertools.count()

    def restore(backup, *words):
        new = place.path("new%d" % next(counter))
        return comity("restore", backup, "--dir", new, "--key", a.dir + "/root.key", *phrase, *words, program=a.program)

    def refused(backup, why, *words):
        result = restore(backup, *words)
        check(result.code == REFUSED and why in result.err.decode(), "refused: " + why, str(result))

    check_equal(restore(place.path("copy")).code, OK, "as it was written, it restores")
    shutil.copy(stranger.card_path, place.path("copy/trust/stranger.card"))
    refused(place.path("copy"), "does not fit", "--confirm-partners")
    os.remove(place.path("copy/comity-backup.seal"))
    refused(place.path("copy"), "does not fit", "--confirm-partners")
    for path, content in files(place.path("copy")).items():
        if content.startswith(b"comity sealed"):
            path.unlink()
    refused(place.path("copy"), "  stranger\nIt has NO policy.yaml")
    check_equal(restore(place.path("copy"), "--confirm-partners").code, OK, "what looks like an earlier backup needs a person")

    list_change(a.folder, lambda lines: [line for line in lines if not line.endswith(" policy.yaml")])
    refused(a.folder, "does not fit")
    list_change(a.folder, lambda lines: [lines[0], lines[1].rsplit(" ", 1)[0], *lines[2:]])
    refused(a.folder, "does not fit", "--confirm-partners")
    now(a.start())
    check_equal(restore(a.folder).code, OK, "the next backup is sound")


@story
def root_keys_under_a_phrase(place):
    """Neither the disk nor a backup gives a root key away, and the phrase brings the agency back, also after a rotation."""
    a = QuickNode(place)
    passphrase = a.passphrase_set()
    check_equal(a("backup", place.path("open")).code, OK, "a copy is made")
    check_equal(glob.glob(place.path("open") + "/root*"), [], "without the open root keys")
    words = a("root", "seal", "--json").value["recovery_phrase"]
    recovery = "--recovery-file", place.path("phrase", words.lower().replace("-", " ") + "\n")
    check("problem-root-keys" not in a.start()("matter").text, "the matter is gone")
    check_equal(a("root", "rotate").code, REFUSED, "the passphrase opens no root key")
    check_equal(a("root", "rotate", "--recovery-file", place.path("wrong", "7" * 30)).code, REFUSED, "nor does another phrase")
    check_equal(a("root", "rotate", *recovery).code, OK, "the phrase does")
    check_equal(a("root", "charter").code, REFUSED, "the new root key needs it too")
    now(a)
    check_equal(a("backup", place.path("copy")).code, OK, "a second copy is made")
    a.stop()
    plain = words.replace("-", "").encode()
    check(not any(plain in content or words.encode() in content for content in files(a.dir).values()), "no file has the phrase")
    shutil.rmtree(a.dir)
    for name, backup in ("folder", a.folder), ("copy", place.path("copy")):
        new = "--dir", place.path("from-" + name)
        check_equal(comity("restore", backup, *new, *passphrase, program=a.program).code, REFUSED, "a restore needs the phrase")
        result = comity("restore", backup, *new, *passphrase, *recovery, program=a.program)
        check_equal(result.code, OK, "with it the %s restores" % name, str(result))
        check_equal(comity("root", "rotate", *new, *passphrase, *recovery, program=a.program).code, OK, "with the next root key")


@story
def without_the_seal(place):
    """The key for sealing is damaged. No backup is made under it, and a single copy says what it lacks."""
    a = QuickNode(place)
    phrase = a.passphrase_set()
    now(a.start())
    seal = pathlib.Path(a.dir, "backups/seal")
    seal.write_bytes(seal.read_bytes()[::-1])
    result = a("backup", "--now")
    check(result.code == REFUSED and "Restart the node" in result.err.decode(), "the backup fails, with advice", str(result))
    a.stop()
    result = a("backup", place.path("open"))
    check(result.code == OK and "does not protect all secrets" in result.err.decode(), "a copy has a warning", str(result))
    result = a("backup", place.path("sealed"), *phrase)
    secret = {"secret": pathlib.Path(a.dir, "agency.secret").read_bytes()}
    check(result.code == OK and not in_clear(secret, place.path("sealed")), "--passphrase-file cures it", str(result))
    seal.unlink()
    check(not now(a.start())["backup_in_clear"], "and so does a start")


if __name__ == "__main__":
    main()
