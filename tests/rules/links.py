"""links PAGE...: prints each relative link of these Markdown pages whose file or heading does not exist."""
import pathlib
import re
import sys


def anchors(page):
    headings = re.findall(r"(?m)^#+ (.*)$", page.read_text("utf-8"))
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def main():
    for page in map(pathlib.Path, sys.argv[1:]):
        for number, line in enumerate(page.read_text("utf-8").splitlines(), 1):
            for name, anchor in re.findall(r"\]\(([\w./-]+\.(?:md|png))?(?:#([\w-]+))?\)", line):
                target = page.parent / name if name else page
                if not target.exists() or (anchor and anchor not in anchors(target)):
                    print("%s:%d: %s#%s" % (page, number, name, anchor))


if __name__ == "__main__":
    main()
