"""planting: finds the place of a planted bug in the sources, and plants it.

A bug is a piece of code and its replacement. The piece is compared token by token, so layout and comments may change. If it stands
nowhere, the one place counts that differs from it only in a few names; the replacement then gets the new names, too."""
import re

TOKEN = re.compile(r"""/\*.*?\*/|("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\w+|\S)""", re.S)
KEYWORDS = set(
    "bool break case const continue else enum false for goto if return sizeof static struct switch true void while".split())
RENAMED_MAX = 2  # and fewer than half of the piece's names


def tokens(text):
    return [match for match in TOKEN.finditer(text) if match.group(1)]


def is_name(word):
    return word.isidentifier() and word not in KEYWORDS


class Sources:
    def __init__(self, texts):
        """`texts`: the text of each file, by its path."""
        self.texts = texts
        self.lines = {path: self.line(text) for path, text in texts.items()}

    @staticmethod
    def line(text):
        """All tokens, each between two line breaks."""
        return "\n" + "".join(match.group(1) + "\n" for match in tokens(text))

    def places(self, piece):
        """(path, offset in its line of tokens, new name of each renamed name) for the best matches."""
        wanted = self.line(piece)
        exact = [(path, found.start(), {}) for path, line in self.lines.items() if wanted in line
                 for found in re.finditer("(?=%s)" % re.escape(wanted), line)]
        if exact:
            return exact
        words = wanted.strip("\n").split("\n")
        names = {word for word in words if is_name(word)}
        shape = re.compile("(?=\n%s\n)" % "\n".join(r"([A-Za-z_]\w*)" if is_name(word) else re.escape(word) for word in words))
        near = []
        for path, line in self.lines.items():
            if sum("\n%s\n" % name not in line for name in names) > RENAMED_MAX:
                continue
            for found in shape.finditer(line):
                pairs = set(zip(filter(is_name, words), found.groups()))
                renamed = {old: new for old, new in pairs if old != new}
                if len(pairs) == len(names) and len(renamed) <= RENAMED_MAX and 2 * len(renamed) < len(names):
                    near.append((path, found.start(), renamed))
        fewest = min((len(renamed) for _, _, renamed in near), default=0)
        return [place for place in near if len(place[2]) == fewest]

    def plant(self, piece, replacement):
        """The path of the file that has the piece, and its text with the bug. LookupError unless there is exactly one place."""
        places = self.places(piece)
        if len(places) != 1:
            raise LookupError("its code stands %d times: %r" % (len(places), " ".join(piece.split())[:90]))
        path, offset, renamed = places[0]
        text = self.texts[path]
        first = self.lines[path].count("\n", 0, offset)
        found = tokens(text)[first:first + len(tokens(piece))]
        replacement = re.sub(r"\w+", lambda word: renamed.get(word.group(), word.group()), replacement)
        return path, "%s %s %s" % (text[:found[0].start()], replacement, text[found[-1].end():])

    def with_file(self, path, text):
        """The same sources with one file changed."""
        changed = Sources({path: text})
        changed.texts = {**self.texts, path: text}
        changed.lines = {**self.lines, **changed.lines}
        return changed
