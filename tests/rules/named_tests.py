#!/usr/bin/python3
"""named_tests: checks that the tests which a page names as `suite/file#story` exist. Prints a line for each that does not."""
import glob
import re
import sys

for page in sys.argv[1:]:
    with open(page, encoding="utf-8") as file:
        named = re.findall(r"`(unit|world|sim|e2e)/(test_\w+)(?:#(\w+))?`", file.read())
    for suite, name, story in named:
        sources = ""
        for path in glob.glob("tests/**/%s/**/%s.*" % (suite, name), recursive=True):
            with open(path, encoding="utf-8") as file:
                sources += file.read()
        if not sources or story and not re.search(r"\b(void|def) %s\(" % story, sources):
            print("%s names %s/%s %s, which does not exist" % (page, suite, name, story))
