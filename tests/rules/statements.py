#!/usr/bin/python3
"""statements: finds statements that are joined by commas, and `a ? f() : g();` used as a statement. Prints a line for each.

Usage: tests/rules/statements.py FILE... A comma may still join expressions in the head of a `for`, and names in a declaration."""
import re
import sys

TOKEN = re.compile(r"""/\*.*?\*/|//[^\n]*|^[ \t]*\#(?:\\\n|[^\n])*|"""
                   r"""("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\w+|[-+*/%&|^<>=!]=|\S)""", re.S | re.M)
TYPES = {"struct", "enum", "union", "const", "static", "unsigned", "typedef", "extern", "volatile", "char", "void", "int",
         "_Atomic"}
CLOSING = {"(": ")", "[": "]", "{": "}"}


class Source:
    """The tokens of a C file, without comments and directives."""

    def __init__(self, text):
        self.text = text
        self.matches = [match for match in TOKEN.finditer(text) if match.group(1)]
        self.words = [match.group(1) for match in self.matches]
        self.partner, opened = {}, []
        for at, word in enumerate(self.words):
            if word in CLOSING:
                opened.append(at)
            elif word in CLOSING.values():
                self.partner[opened.pop()] = at

    def level(self, start, end):
        """The tokens between the two that stand in no brackets."""
        while start < end:
            yield start
            start = self.partner.get(start, start) + 1

    def line(self, at):
        return self.text.count("\n", 0, self.matches[at].start()) + 1

    def declares(self, at):
        first, second, third, fourth = (self.words[at:at + 4] + [""] * 3)[:4]
        if first == "return" or not first.isidentifier():
            return False
        return first in TYPES or second.isidentifier() or second == "*" and (third in ("*", "const") or fourth in "=,;[")

    def statement(self, at, found, alone=False):
        """Adds (first token, its semicolon, whether it is a body without braces) for each plain statement. Returns the next
        token."""
        words = self.words
        while words[at] in ("case", "default") or words[at + 1] == ":":
            at = words.index(":", at) + 1
        if words[at] == "}":
            return at
        if words[at] == "{":
            inner = at + 1
            while inner < self.partner[at]:
                inner = self.statement(inner, found)
            return self.partner[at] + 1
        if words[at] == "do":
            return words.index(";", self.statement(at + 1, found, True)) + 1
        behind = self.partner[at + 1] + 1 if words[at + 1] == "(" and words[at] != "return" else None
        if behind and (words[at] in ("if", "for", "while", "switch") or words[behind] == "{" or words[behind].isidentifier()):
            behind = self.statement(behind, found, True)
            return self.statement(behind + 1, found, True) if words[at] == "if" and words[behind] == "else" else behind
        end = next(each for each in self.level(at, len(words)) if words[each] == ";")
        found.append((at, end, alone))
        return end + 1

    def bodies(self):
        return [at for at in self.level(0, len(self.words)) if self.words[at] == "{" and self.words[at - 1] == ")"]

    def statements(self):
        found = []
        for body in self.bodies():
            self.statement(body, found)
        return [each for each in found if not self.declares(each[0])]

    def commas(self, start, end):
        return [at for at in self.level(start, end) if self.words[at] == ","]

    def chooses(self, start, end):
        """Is the statement a conditional expression whose value is dropped?"""
        marks = [self.words[at] for at in self.level(start, end) if re.fullmatch(r"return|\?|[-+*/%&|^]?=", self.words[at])]
        return marks[:1] == ["?"]

    def inner_commas(self):
        """Brackets that belong to no call and hold a comma."""
        for body in self.bodies():
            for at in range(body, self.partner[body]):
                before = self.words[at - 1]
                call = before in ")]" or before.isidentifier() and before not in ("return", "if", "while", "switch")
                if self.words[at] == "(" and not call and self.commas(at + 1, self.partner[at]):
                    yield at


def main():
    for path in sys.argv[1:]:
        with open(path, encoding="utf-8") as file:
            source = Source(file.read())
        joined = [start for start, end, _ in source.statements() if source.commas(start, end) or source.chooses(start, end)]
        for at in sorted(joined + list(source.inner_commas())):
            print("%s:%d   (one statement a line: use braces, or if and else)" % (path, source.line(at)))


if __name__ == "__main__":
    main()
