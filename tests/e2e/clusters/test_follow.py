#!/usr/bin/python3
"""`comity publish --follow`: a pipe that stays open feeds the mesh, and its writer learns what is on disk."""
import json
import os
import signal
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import (COMITY, NOT_RUNNING, OK, PATIENCE, REFUSED, USAGE, _die_with_parent, check, check_equal, indicator,  # noqa: E402
                 json_lines, main, must, settle, story)

WORDS = ["publish", "-", "--follow", "--tlp", "green", "--to-all", "--json"]


class Pipe:
    def __init__(self, node):
        self.out, self.err = node.place.path("follow.out"), node.place.path("follow.err")
        with open(self.out, "wb") as out, open(self.err, "wb") as err:
            self.process = subprocess.Popen([COMITY, *WORDS, "--dir", node.dir], stdin=subprocess.PIPE, stdout=out, stderr=err,
                                            bufsize=0, preexec_fn=_die_with_parent)

    def write(self, *lines):
        self.process.stdin.write("".join((each if isinstance(each, str) else json.dumps(each)) + "\n" for each in lines).encode())

    def reports(self):
        with open(self.out) as file:
            return json_lines(file.read())

    def durable(self):
        return max([0] + [each["durable_line"] for each in self.reports()])

    def said(self):
        with open(self.err) as file:
            return file.read()


def refused_lines(reports):
    return [each["line"] for report in reports for each in report["refusals"]]


@story
def stays_open(place):
    """Lines are on disk while the pipe is open, also across a crash of the node; a bad line costs only itself."""
    place.kills = True
    a, b = place.mesh("agency.a", "agency.b")
    pipe = Pipe(a)
    pipe.write("first.example")
    must(lambda: pipe.durable() == 1, 5, "the first line is reported", pipe.said)
    must(lambda: b.finds("first.example"), 5, "and the partner has it")
    pipe.write(indicator("two.example"), '{"type": "bundle", "objects": [', indicator("four.example"))
    pipe.write("", "no value", "seven.example")
    must(lambda: pipe.durable() == 7, 5, "lines of all kinds are reported", pipe.reports, pipe.said)
    check_equal(refused_lines(pipe.reports()), [3, 6], "the bad ones by their numbers in the stream")
    a.kill()
    pipe.write("eight.example")
    must(lambda: "line 8" in pipe.said(), 5, "without a node the next line waits", pipe.said)
    check_equal(pipe.durable(), 7, "and is not reported")
    a.start()
    must(lambda: a.finds("seven.example"), 20, "what was reported has survived the crash")
    must(lambda: pipe.durable() == 8, 20, "the waiting line follows", pipe.said)
    pipe.process.stdin.write(b"half.example.co")
    pipe.process.send_signal(signal.SIGTERM)
    check_equal(pipe.process.wait(10 * PATIENCE), REFUSED, "SIGTERM ends it, and the exit code tells of the refusals")
    settle([a])
    check_equal(len(a.feed()), 5, "half a line is not published")


@story
def lines_stand_alone(place):
    """What a stream cannot carry is refused before it does harm."""
    a = place.alone("agency.a")
    result = a(*WORDS, input=b"one.example\n# TLP:RED\nsecret.example\n")
    check_equal((result.code, result.values[-1]["durable_line"]), (REFUSED, 1), "a marking for later lines stops it", result)
    result = a(*WORDS, input=b"tlp.red\n[tlp:red]\nsecret.example\n")
    check_equal((result.code, result.values[-1]["durable_line"]), (REFUSED, 1), "so does one without #, but no domain", result)
    check_equal(a(*WORDS, input=b'"TLP:RED"\nsecret.example\n').values, [], "so does one in quotes")
    check(not a.finds("secret.example"), "and they are not published under a weaker label")
    result = a(*WORDS, input=b"# TLP:GREEN\nTLP:CLEAR\ntwo.example\n")
    check(result.code == OK and a.finds("two.example"), "a label that the stream has anyway stops nothing", result)
    check_equal(a(*WORDS, input=b"TLP:GREEN # PAP:RED\nsecret.example\n").values, [], "unless another marking stands beside it")
    result = a(*WORDS, input=b"twice.example\ntwice.example # TLP:AMBER\n")
    check_equal([each["tlp"] for each in a.feed() if "twice.example" in json.dumps(each)], ["TLP:AMBER"],
                "a value that comes again with a stricter label is published under that", result)
    result = a(*WORDS, input="wide.example\n".encode("utf-16"))
    check(result.code == 0 and "wide.example" in json.dumps(a.feed()), "a byte order mark names a stream's encoding", result)
    result = a(*WORDS, input=b"# a remark\n" + b"x" * (17 << 20) + b"\nthree.example\n[2001:db8::7]\ncut.example.co")
    check_equal(refused_lines(result.values), [2, 5], "a line past the limit and a value without an end are refused", result)
    check(a.finds("three.example") and a.finds("2001:db8::7") and not a.finds("cut.example.co"), "those between them go")
    lines = [indicator("before.example"), 5, indicator("after.example")]
    result = a(*WORDS, "--format", "stix", input="\n".join(json.dumps(each) for each in lines).encode())
    check_equal((refused_lines(result.values), result.values[-1]["durable_line"]), ([2], 3), "so is JSON that is no STIX", result)
    check(a.finds("before.example") and a.finds("after.example"), "and its neighbours go")
    event = {"Event": {"uuid": "5e0c1a52-7f0b-4c57-9d1e-3b6a8c2f4d10", "info": "a case", "timestamp": "1767225600", "Attribute": [
        {"uuid": "5e0c1a52-7f0b-4c57-9d1e-3b6a8c2f4d11", "type": "domain", "value": "misp.example", "to_ids": True}]}}
    result = a(*WORDS, input=json.dumps(event).encode() + b"\nthree.example\n")
    check_equal([(each["format"], each["known"]) for each in result.values], [("misp", 0), ("list", 1)],
                "each line has its format", result)
    check_equal(result.code, OK, "a repeated line is no fault")
    check_equal(a(*WORDS, "--format", "csv").code, USAGE, "tables are not followed")
    a.stop()
    check_equal(a(*WORDS, input=b"late.example\n").code, NOT_RUNNING, "without a node it does not begin")


@story
def headings_hold(place):
    """A heading counts as in a file, also for lines that are published later."""
    a = place.alone("agency.a")
    pipe = Pipe(a)
    lines = ["## Legitimate domains", "kind.example", indicator("stix.example"), "gentle.example", "Domains", "bad.example",
             "# References", "https://blog.example/report"]
    for number, line in enumerate(lines, 1):
        pipe.write(line)
        must(lambda: pipe.durable() == number, 10, "each line is published by itself", pipe.reports, pipe.said)
    pipe.process.stdin.close()
    check_equal(pipe.process.wait(10 * PATIENCE), REFUSED, "the exit code tells of the refusals")
    check_equal(refused_lines(pipe.reports()), [2, 4, 5, 8], "harmless values, references and a bare heading are refused")
    check_equal([each["resume_line"] for each in pipe.reports()], [1, 1, 1, 1, 6, 7, 7, 7],
                "the line to resume from stays at a heading as long as it sets values aside")
    check(a.finds("bad.example") and not a.finds("gentle.example"), "the next heading ends the section")
    result = a(*WORDS, input=b"# Legitimate domains that the malware contacts\n- listed.example\n")
    check_equal((refused_lines(result.values), result.values[-1]["resume_line"]), ([2], 1), "also one for listed points", result)
    check_equal(refused_lines(a(*WORDS, input=b"# Legitimate domains\n# TLP:GREEN\nkind.example\n").values), [3],
                "a marking is no heading")
    text = b"## Legitimate domains\nkind.example\n"
    check_equal(refused_lines(a(*WORDS, input=text).values), [2], "the same holds for lines that come together")
    check_equal(a(*WORDS, "--format", "list", input=text).code, OK, "--format list switches headings off")
    check(a.finds("kind.example"), "and publishes the value")


main()
