"""life: one course of events for every tool: a start, a restart of each side, a recall, and a day on the clock."""
import time

from lib import OK, check_equal, indicator, must
from web import start

DAY_S = 86400
NAMES = ["kept.example", "recalled.example", "ending.example", "later.example"]
ADDRESSES = ["45.83.70.1", "45.83.70.2", "45.83.70.3", "45.83.70.4"]
HASHES = [digit * 16 + "0123456789abcdef" for digit in "abcd"]


class Tool:
    values = ADDRESSES    # four of a kind that it takes
    keeps_copies = False  # it is never told of an end, as the manual warns: it must miss nothing, and be right after a reset

    def knows(self, value):
        """Asks or polls as the tool does."""
        raise NotImplementedError

    def restart(self):
        """It ends, and starts with what it had stored."""

    def reset(self):
        """It starts with nothing stored."""
        self.restart()


def now(node):
    """The time at this node, and so at its tools."""
    return time.time() + int(node.env.get("COMITY_CLOCK_OFFSET_MS", 0)) / 1000


def moment(seconds):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))


def report(value, **more):
    path = ("file:hashes.MD5" if value in HASHES else "ipv4-addr:value" if value in ADDRESSES else
            "url:value" if "/" in value else "domain-name:value")
    return indicator(value, pattern="[%s = '%s']" % (path, value), **more)


def a_day_later(place, node, partner):
    for each in (node, partner):
        each.stop()
        each.env["COMITY_CLOCK_OFFSET_MS"] = str(DAY_S * 1000)
    start(place, node, partner)


def live(place, node, partner, tools):
    """`tools` read from the node, which has a web process, what the partner publishes."""
    def column(number):
        return sorted({tool.values[number] for tool in tools})

    def all_know(wanted, when, copies=True):
        for tool in tools:
            def known(tool=tool):
                return [bool(tool.knows(value)) for value in tool.values]
            right = [True, True, True, wanted[3]] if copies and tool.keeps_copies else wanted
            must(lambda: known() == right, 30, "%s %s" % (type(tool).__name__, when), known, node.log_tail)

    noon = moment(now(node) + DAY_S / 2)
    lasting, ending = [report(value) for value in column(0) + column(1)], [report(value, valid_until=noon) for value in column(2)]
    partner.publish_good(lasting + ending, "green", [node])
    all_know([True, True, True, False], "after the start")
    node.stop()
    start(place, node, link=False)
    all_know([True, True, True, False], "after the node's restart")
    for tool in tools:
        tool.restart()
    all_know([True, True, True, False], "after its own restart")
    for tool in tools:
        tool.reset()
    all_know([True, True, True, False], "after a restart without its state")
    for value in column(1):
        check_equal(partner("recall", report(value)["id"], "--reason", "wrong").code, OK, "a value is recalled")
    all_know([True, False, True, False], "after the recall")
    a_day_later(place, node, partner)
    partner.publish_good([report(value) for value in column(3)], "green", [node])
    all_know([True, False, False, True], "a day later, when one value has ended and one is new")
    for tool in tools:
        tool.reset()
    all_know([True, False, False, True], "when it has read everything again", copies=False)
