"""table: figures as they come in, and the table of them at the end."""
import statistics
import sys
import time

_began = time.monotonic()


def say(text):
    """Progress, on standard error."""
    sys.stderr.write("%5.0f s  %s\n" % (time.monotonic() - _began, text))
    sys.stderr.flush()


def human(value, unit=""):
    if value is None:
        return "-"
    digits = 0 if value >= 100 else 1 if value >= 10 else 2 if value >= 0.1 else 3
    return ("{:,.%df}" % digits).format(value) + (" " + unit if unit else "")


class Row:
    """One figure. `at_least` and `at_most` are what to reach; `runs` are the measurements; `beside` are (name, value) references;
    `memory` is that of the largest node, in bytes."""

    def __init__(self, name, unit, runs, at_least=None, at_most=None, beside=(), memory=None):
        self.part, self.memory = "", memory
        self.name, self.unit, self.runs = name, unit, [run for run in runs if run is not None]
        self.at_least, self.at_most, self.beside = at_least, at_most, [each for each in beside if each[1]]

    @property
    def median(self):
        return statistics.median(self.runs) if self.runs else None

    @property
    def target(self):
        if self.at_least is not None:
            return ">= " + human(self.at_least)
        return "<= " + human(self.at_most) if self.at_most is not None else ""

    @property
    def met(self):
        if self.median is None:
            return "not measured"
        if self.at_least is None and self.at_most is None:
            return ""
        good = (self.at_least is None or self.median >= self.at_least) and (self.at_most is None or self.median <= self.at_most)
        return "yes" if good else "NO"

    def cells(self):
        measured = human(self.median, self.unit)
        if len(self.runs) > 1:
            measured += " (%s to %s)" % (human(min(self.runs)), human(max(self.runs)))
        beside = "; ".join("%s: %s (%s times that)" % (name, human(value), human(self.median / value))
                           for name, value in self.beside if self.median is not None)
        return [self.name, measured, beside, "%.0f" % (self.memory / 1e6) if self.memory else "", self.part]


def markdown(head, rows):
    print("\n".join("| %s |" % " | ".join(row) for row in [head, ["---"] * len(head), *rows]).replace(" --- ", "---"), end="\n\n")


class Table:
    def __init__(self):
        self.rows, self.notes = [], []

    def add(self, *words, **more):
        row = Row(*words, **more)
        self.rows.append(row)
        say("%s: %s %s" % (row.name, human(row.median, row.unit), row.met))
        return row

    def note(self, text):
        self.notes.append(text)

    def close_part(self, part, memory):
        """The rows since the last part belong to this one."""
        for row in self.rows:
            if not row.part:
                row.part, row.memory = "`%s`" % part, row.memory or memory

    def show(self):
        markdown(["figure", "Comity", "beside it", "MB", "part"], [row.cells() for row in self.rows])
        for text in self.notes:
            print("* " + text)
        for row in self.rows:
            if row.met == "NO":
                print("* misses its target, %s: %s" % (row.target, row.name))
