"""news: fills an inbox with all the news that it shows, and asks what its page asks. dossiers.py has the node."""
import json

from lib import wait_until

SHOWN = 200  # NEWS_SHOWN_MAX


def fill(node, partner, values):
    """The partner corrects values from all over the store, so each piece of news is on another page."""
    for value in values:
        done = partner("correct", value, "--set", "description=checked again", "--reason", "The description was missing.")
        if done.code != 0:
            raise RuntimeError(str(done))
    wait_until(lambda: len(node("news", "--json").value["news"]) == SHOWN, 120)


def inbox(ask, unread):
    """The requests of inbox.js and unread.js, one after the other."""
    def told(request, **body):
        return ask("do", request=request, body=json.dumps(body))["documents"][0]

    for question in ("today", "matters", "mesh"):
        ask(question, hours=24, limit=200)
    told("backup show")
    assert len(told("news list")["news"]) == len(ask("unread")["unread"]) == unread
    assert told("publication list", side="glance", limit=12)["publications"]
    return ask("subjects", hours=24, limit=20)["subjects"]
