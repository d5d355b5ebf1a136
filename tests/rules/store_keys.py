"""Checks that node/store/keys.h is the whole truth about the store's keys, and that the engine reaches its rows through rows.h.

Usage: store_keys.py FILE... Prints one line a fault."""
import re
import sys

TABLE = "node/store/keys.h"
ANSWERS = re.compile(r"ANSWER_(?:ROWS|PREFIXES)\([^)]*\)")  # these name every key, which is no use of it
ROW = r'^(?:ROW_KIND\(|APP_ROW\(\w+, )(\w+), "([^"]*)"(.)'
COMMENT_OR_LITERAL = re.compile(r"""/\*.*?\*/|'(?:\\.|[^'\\])'|"(?:\\.|[^"\\])*\"""", re.S)
# A literal that begins like a path, that is passed to the store as a key, or that a macro names as one.
STRAY = re.compile(r'(?<!#include )(?<!#embed )(?<!REQUEST_ROWS )(?<!\\)"[a-z][a-z-]+/[^" ]*"'
                   r'|store_\w*(?:meta\w*|erase_between)\([^,()]+, "[^"]*"|#define '
                   r'(?:\w+_)?KEY +"[^"]*"')
# The store's own functions for keys as text, and the engine's files that may call them: the second keeps changes that are not on
# disk yet in front of the store.
BY_TEXT = re.compile(r"\bstore_(?:meta\w*|batch_meta\w*|batch_erase_meta)\b")
BY_TEXT_FILES = {"node/engine/base/runtime/rows.c", "node/engine/base/memory/unwritten.c"}
# A read of one row, with its arguments, that is thrown away or makes "unreadable" the other side of "found".
READ = r"rows_(?:get|get_settled|get_numbers|need|any)\((?:[^()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*\)"
OVERLOOKED = re.compile(rf"\(void\)!?{READ}|\b{READ}\s*==\s*OK")


def code_of(path):
    """The file with its comments blanked, so that line numbers stay."""
    with open(path, encoding="utf-8") as file:
        return COMMENT_OR_LITERAL.sub(lambda m: "\n" * m[0].count("\n") if m[0].startswith("/*") else m[0], file.read())


def declared():
    """Each key's name, its text, and whether more follows the text."""
    table = code_of(TABLE)
    kinds = {name: (key, after == ",") for name, key, after in re.findall(ROW, table, re.M)}
    texts = {name: (key, key.endswith("/")) for name, key in re.findall(r'^#define (META_(?!SEALED)\w+) +"([^"]*)"', table, re.M)}
    return texts | kinds


def refuse(path, code, pattern, advice):
    for match in pattern.finditer(code):
        line = code.count("\n", 0, match.start()) + 1
        print(f"{path}:{line}: {' '.join(match[0].split())}   ({advice})")


def main(paths):
    keys = declared()
    used = set()
    for path in paths:
        if path == TABLE:
            continue
        code = code_of(path)
        used.update(re.findall(r"\b(?:META|ROW)_\w+", ANSWERS.sub("", code)))
        refuse(path, code, STRAY, f"give the key a line in {TABLE}")
        refuse(path, code, OVERLOOKED, "the row may be unreadable: write a branch for `!= OK`, or use rows_get_or_halt")
        if "/engine/" in path and path not in BY_TEXT_FILES:
            refuse(path, code, BY_TEXT, "use node/engine/base/runtime/rows.h")
    for name, (key, is_prefix) in keys.items():
        if name not in used:
            print(f"{TABLE}: no file uses {name}   (if old stores have the key, mention it in a comment instead)")
        for other_name, (other, _) in keys.items():
            if other_name != name and (other == key or is_prefix and other.startswith(key)):
                print(f"{TABLE}: {other_name} lies within {name}   (a walk over one would meet the other)")


main(sys.argv[1:])
