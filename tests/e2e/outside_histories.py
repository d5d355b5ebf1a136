"""outside_histories FIRST COUNT [PROGRAM NODE]: runs the random histories of ../shared/cases/histories, with its variables.

Its model is unchanged. Its driver is mended in three points. A restored node queues publications before it has caught up, so a step
also waits for `showing`. The driver does not see the copies that an added node is owed, so settling gives them time.
Its tokens are given hidden groups and personal data by name.
With PROGRAM, real processes run, and NODE (a1, a2, b1, c1 or d1) runs that program, such as the last release's."""
import importlib
import os
import sys

MODEL = "../shared/cases/histories"
COPIES_SECONDS = 20

if len(sys.argv) not in (3, 5):
    sys.exit(__doc__)
if not os.path.isdir(MODEL):
    sys.exit("%s is missing: run this in the project's root, with ../shared beside it" % MODEL)
sys.path.insert(0, MODEL)
histories = importlib.import_module("histories")
TODAY = histories.lab.COMITY


def use_program_of(folder):
    earlier = os.path.basename(folder).startswith(sys.argv[4] + "-")
    histories.lab.COMITY = os.path.abspath(sys.argv[3]) if earlier else TODAY


class Mixed(histories.Processes):
    def command(self, words, stdin):
        use_program_of(words[words.index("--dir") + 1])
        return super().command(words, stdin)

    def start(self, folder):
        use_program_of(folder)
        super().start(folder)


class Run(histories.Run):
    def settle(self, long=False):
        if "a3" in self.nodes or "b2" in self.nodes:
            self.host.wait(COPIES_SECONDS)
        return super().settle(long)

    def ready(self, slot):
        node = super().ready(slot)
        return node if node and self.until(lambda: node.json("status").get("showing"), 10) else None


class Node(histories.Node):
    def __call__(self, *words, stdin="", must=False):
        earlier = len(sys.argv) == 5 and self.slot == sys.argv[4]
        if words[:2] == ("token", "add") and not earlier:
            words += ("--gets", "personal-data,hidden-groups")
        return super().__call__(*words, stdin=stdin, must=must)


histories.Run, histories.Node = Run, Node
if len(sys.argv) == 5:
    os.environ.pop("WORLD", None)
    histories.Processes = Mixed
right = histories.main(int(sys.argv[1]), int(sys.argv[2]))
sys.exit(0 if right else 1)
