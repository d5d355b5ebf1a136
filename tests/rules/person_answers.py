"""Checks that each store answers for its personal data (node/engine/base/ledger/person_data.h): every key of the store, every
kind of shared setting and of fact, and every file that the source puts into the node's directory.

Usage: person_answers.py FILE... (all sources of node/). Prints one line a fault."""
import fnmatch
import re
import sys

ANSWERS = ("node/engine/person_answers.c", "/app.c")
KINDS = {"node/store/keys.h": r"^(?:ROW_KIND\(|APP_ROW\(\w+, |#define )((?:ROW_(?!KIND)|META_(?!SEALED))\w+)",
         "node/access/access_files.h": r"^ +(ACCESS_\w+) =",
         "node/engine/base/memory/fact_kinds.h": r"^ +(\w+) = \d"}
# The name that a call gives behind the node's directory, which is a variable or member `dir`.
NAMED = re.compile(r'\bdir_(?:write\(|create\(|path\([^,()]+,)\s*(?:\w+(?:->|\.))*\bdir,\s*([A-Z_]+\b|"[^"]*")')
NOT_OF_THE_NODE = {'"."', "DIR_SYSTEM"}
COMMENT_OR_LITERAL = re.compile(r"""/\*.*?\*/|'(?:\\.|[^'\\])'|"(?:\\.|[^"\\])*\"""", re.S)
DEFINE = re.compile(r'^#define (\w+)[\s\\]+("[^"]*")', re.M)


def code_of(path):
    with open(path, encoding="utf-8") as file:
        return COMMENT_OR_LITERAL.sub(lambda match: "" if match[0].startswith("/*") else match[0], file.read())


def files_named(sources):
    """Yields the source and the name of each file of the node's directory."""
    shared = {name: text for path, code in sources.items() if path.endswith(".h") for name, text in DEFINE.findall(code)}
    for path, code in sources.items():
        texts = shared | dict(DEFINE.findall(code))
        names = NAMED.findall(code) + [name for name, _ in DEFINE.findall(code) if name.startswith("DIR_")]
        for name in sorted(set(names) - NOT_OF_THE_NODE):
            if texts.get(name, name).startswith('"'):
                yield path, texts.get(name, name).strip('"').split("/")[0]


def main(paths):
    sources = {path: code_of(path) for path in paths}
    answers = "".join(code for path, code in sources.items() if path.endswith(ANSWERS))
    answered = set(re.findall(r"\w+", answers))
    patterns = re.findall(r'"([^"]*)"', " ".join(re.findall(r"ANSWER_FILES\(([^)]*)\)", answers)))
    advice = f"say in {ANSWERS[0]}, or in its application's app.c, what personal data it has"
    for path, declaration in KINDS.items():
        for name in re.findall(declaration, sources[path], re.M):
            if name not in answered:
                print(f"{path}: {name} has no answer   ({advice})")
    for path, name in files_named(sources):
        if not any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns):
            print(f"{path}: the file {name} of the node's directory has no answer   ({advice})")


main(sys.argv[1:])
