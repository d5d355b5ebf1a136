#!/usr/bin/python3
"""Prints each format of matter_cause in the node's source for which the console's causes.de.js has no row.

A row fits a format if it has all of the format's own words, in order. It may have more, for an inserted choice."""
import glob
import json
import os
import re

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
STRING = r'"(?:[^"\\]|\\.)*"'


def read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


def rows():
    text = re.sub(r'" \+\s+"', "", read(os.path.join(ROOT, "node", "web", "console", "assets", "causes.de.js")))
    for english, german in re.findall(r"\[\s*(%s),\s*(%s),?\s*\]" % (STRING, STRING), text):
        if max(map(int, re.findall(r"\{(\d)\}", german)), default=0) > len(re.findall(r"\{\*?\}", english)):
            print("causes.de.js: the German sentence has more values than", english)
        yield json.loads(english)


def main():
    known = list(rows())
    for path in sorted(glob.glob(os.path.join(ROOT, "node", "**", "*.c"), recursive=True)):
        for arguments in re.findall(r"matter_cause\(\s*&?\w+,\s*((?:%s|PRIu64|[A-Z_]+|\s)+)" % STRING, read(path)):
            arguments = arguments.replace("PRIu64", '"u"')
            text = "".join(json.loads(each) if each[0] == '"' else "%s" for each in re.findall(STRING + "|[A-Z_]+", arguments))
            words = re.compile(".*".join(re.escape(each.strip()) for each in re.split(r"%[.*\d]*(?:ll|z)?[sud%]", text)))
            if not any(words.search(each) for each in known):
                print("%s: add a row to node/web/console/assets/causes.de.js for: %s" % (os.path.relpath(path, ROOT), text))


if __name__ == "__main__":
    main()
