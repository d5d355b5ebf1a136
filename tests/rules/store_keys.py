"""Checks that node/store/keys.h is the whole truth about the store's keys. Usage: store_keys.py FILE... Prints one line a fault."""
import re
import sys

TABLE = "node/store/keys.h"
COMMENT_OR_LITERAL = re.compile(r"""/\*.*?\*/|'(?:\\.|[^'\\])'|"(?:\\.|[^"\\])*\"""", re.S)
# A literal that begins like a path, that is passed to the store as a key, or that a macro names as one.
STRAY = re.compile(r'(?<!#include )(?<!\\)"[a-z][a-z-]+/[^" ]*"|store_\w*(?:meta\w*|erase_between)\([^,()]+, "[^"]*"|#define '
                   r'(?:\w+_)?KEY +"[^"]*"')


def code_of(path):
    """The file with its comments blanked, so that line numbers stay."""
    with open(path, encoding="utf-8") as file:
        return COMMENT_OR_LITERAL.sub(lambda m: "\n" * m[0].count("\n") if m[0].startswith("/*") else m[0], file.read())


def main(paths):
    keys = re.findall(r'^#define (META_(?!SEALED)\w+) +"([^"]*)"', code_of(TABLE), re.M)
    used = set()
    for path in paths:
        if path == TABLE:
            continue
        code = code_of(path)
        used.update(re.findall(r"\bMETA_\w+", code))
        for stray in STRAY.finditer(code):
            line = code.count("\n", 0, stray.start()) + 1
            print(f"{path}:{line}: {stray[0]}   (give the key a line in {TABLE})")
    for name, key in keys:
        if name not in used:
            print(f"{TABLE}: no file uses {name}   (if old stores have the key, mention it in a comment instead)")
        for other_name, other in keys:
            if other_name != name and (other == key or key.endswith("/") and other.startswith(key)):
                print(f"{TABLE}: {other_name} lies within {name}   (a walk over one would meet the other)")


main(sys.argv[1:])
