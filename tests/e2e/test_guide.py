#!/usr/bin/python3
"""Officers find the command for what they want to do by `comity help` and their own words, and every command that it names
exists."""
import re
import shlex

from lib import check, check_equal, comity, main, story

# What an officer asks for, and what the answer must name.
ASKED = {
    "wanted person": "alert send --kind wanted",
    "first contact": "invite",
    "quarantine": "held list",
    "correct": "publish corrected.json",
    "campaign": "related",
    "report": "extract",
    "false positive": "sighting",
    "treaty": "agreement propose",
    "operation": "group create",
    "leave operation": "group leave",
    "raid": "group task",
    "urgent": "request send",
    "license plate": "request send",
    "mistake": "recall",
    "citizen": "ledger subject",
    "erase": "ledger erase",
    "auditor": "ledger",
    "second person": "matter confirm",
    "how do I send a photo": "publish photo.jpg --file",
    "add agency operation": "group add",
    "password": "user add",
    "grading": "publish FILE",
    "find person": "search",
    "Court": "permission ask",
    "firewall": "export nftables",
    "dns": "export rpz",
    "csv": "publish findings.csv",
    "why did partner not get": "why OBJECT-ID",
    "take a node out of service": "node revoke",
    "restore backup": "restore",
    "forgotten passphrase": "root rotate",
}


def steps(*words):
    """[(what, [words of its command])]"""
    lines = comity("help", *words).text.splitlines()
    return [(what, shlex.split(command)) for what, command in zip(lines[::2], lines[1::2])]


@story
def every_command_exists(place):
    """Commands, verbs and options of the steps stand in the program's own help."""
    del place
    told = steps("steps")
    check(len(told) > 30, "the steps of an operation", len(told))
    pages = {}
    for what, words in told:
        check_equal(words[0], "comity", what)
        if words[1] not in pages:
            pages[words[1]] = comity("help", words[1]).text
        said = pages[words[1]]
        check(said.startswith("Usage: comity %s" % words[1]), "%s: there is a command %s" % (what, words[1]), said[:80])
        synopsis, options = said.split("\n\n")[0], said.split("\nOptions:\n")[1]
        if len(words) > 2 and re.fullmatch("[a-z]+", words[2]):
            verbs = said if words[1] == "export" else synopsis  # its formats stand below
            check(re.search(r"\b%s\b" % words[2], verbs) is not None, "%s: it has the verb %s" % (what, words[2]), verbs)
        for option in [word for word in words if word.startswith("--")]:
            check(re.search(r"^  %s( |$)" % option, options, re.MULTILINE) is not None, "%s: it has %s" % (what, option), options)


@story
def own_words(place):
    """Words that are no command find the steps; what is in none is refused as before."""
    del place
    for asked, command in ASKED.items():
        found = [" ".join(words[1:]) for _, words in steps(*asked.split())]
        check(any(each.startswith(command) for each in found), "help %s names %s" % (asked, command), found)
    near = comity("help", "missing", "zebra").text
    check(near.startswith("No step has all of these words.") and "comity alert send" in near,
          "the nearest steps where none has all words", near)
    refused = comity("help", "xyzzy")
    check_equal(refused.code, 2, "an unknown word")
    check(b"there is no command 'xyzzy'" in refused.err, "says so", refused.err)


main()
