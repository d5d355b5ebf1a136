#!/usr/bin/python3
"""In Chromium, an analyst shares, corrects, comments on, tags and recalls a kept MISP event as one object, and shares a scan."""
import json
import os
import sys
import time
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from api.described import ALL, Api  # noqa: E402
from browser import Browser  # noqa: E402
from lib import check, check_equal, main, must, story  # noqa: E402
from reading.papers import pdf  # noqa: E402


def event():
    stamp = str(int(time.time()) - 600)
    parts = [{"uuid": str(uuid.uuid4()), "type": kind, "category": "Other", "value": value, "to_ids": kind == "domain",
              "distribution": "5", "timestamp": stamp}
             for kind, value in (("domain", "sedge.example"), ("text", "It booms at dusk."))]
    return {"uuid": str(uuid.uuid4()), "info": "Bittern loader", "date": "2026-01-01", "timestamp": stamp, "published": False,
            "distribution": "3", "Tag": [{"name": "tlp:green"}, {"name": "look-again", "local": True}], "Attribute": parts}


def agencies(place):
    node, bank = nodes = place.mesh("cert.example", "bank.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    place.start(*nodes)
    must(lambda: web.listens(node), 20, "the web process listens")
    return node, bank


def correct(page, within, change):
    page.click("Correct", within)
    change()
    page.fill("Reason", "checked again")
    page.click("Send the correction", "dialog")
    must(lambda: not page.all("dialog"), 20, "the correction is made", page.text)


@story
def one_object(place):
    """The event is a draft at first."""
    node, bank = agencies(place)
    kept = event()
    dossier = "dossier?id=x-misp-event--" + kept["uuid"]
    assert node("publish", place.path("event.json", json.dumps({"Event": kept})), "--to", "self").code == 0
    theirs = lambda: json.dumps(bank.feed())  # noqa: E731
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "act,tags", "--tlp-max", "amber+strict")
        page.open(node, "#" + dossier)
        page.click("Share with partners", "main")
        page.click(bank.name, "dialog .recipients")
        page.sees("Release it with")
        page.click("Cancel", "dialog")
        correct(page, "main", lambda: page.click("Release it for sharing", "dialog"))
        page.sees("It is corrected")
        page.click("Share with partners", "main")
        page.click(bank.name, "dialog .recipients")
        page.sees("2 objects will be sent", "One part stays here")
        page.click("With its texts", "dialog")
        page.sees("3 objects will be sent")
        page.judge("kept-share")
        must(lambda: page.all("dialog .sending button.main:enabled"), 20, "it can be sent", page.text)[0].click()
        page.sees("3 objects were sent")
        must(lambda: len(bank.feed()) == 3, 20, "the partner has the event", theirs)
        check_equal({each["tlp"] for each in bank.feed()}, {"TLP:GREEN"}, "under the label of its tag")

        page.sees("Who has what we wrote")
        check_equal(page.texts(".statements .byline strong"), ["list:own"], "the dossier still shows one object")
        correct(page, "main", lambda: (page.fill("Title", "Bittern dropper"), page.judge("kept-correct")))
        must(lambda: "Bittern dropper" in theirs(), 20, "the partner gets the corrected title", theirs)
        page.sees("Bittern dropper")
        page.click("Comment", ".comments")
        page.fill("Your words", "Seen again on Monday.")
        page.click("Send", "dialog")
        must(lambda: page.texts(".comments .words") == ["Seen again on Monday."], 20, "it takes a comment", page.text)
        page.click("Add a tag", "main")
        page.fill("Tag", "marsh")
        page.click("Save", "dialog")
        must(lambda: page.texts("main .tags a") == ["marsh"], 20, "and a tag", page.text)
        page.judge("kept-event")

        page.go("Dossiers")
        must(lambda: page.text().count("Bittern") == 1 and "Rest" not in page.text(), 20, "the list has the event once", page.text)
        page.go("Feed")
        must(lambda: [each for each in page.texts(".rows .named > .line") if "Monday" not in each] == ["Bittern dropper"], 20,
             "and so has the feed, without its parts", page.text)
        page.open(node, "#search?value=sedge.example")
        must(lambda: len(page.all("article.object")) == 1, 20, "a value has one card", page.text)
        check_equal(page.wrong(), [], "no page had an error")
        correct(page, "article.object", lambda: page.fill("Value", "sedges.example"))
        must(lambda: "sedges.example" in theirs(), 20, "the partner gets the right value", theirs)
        page.open(node, "#search?value=dusk")
        must(lambda: page.texts("article.object h3") == ["Bittern dropper"], 20, "a word of a part finds the event", page.text)
        page.click("Recall", "article.object")
        page.sees("The whole event ends", bank.name)
        page.fill("Reason", "wrong event")
        page.click("Recall", "dialog")
        must(lambda: not bank.feed() and node("search", "sedges.example").code != 0, 30, "it ends here and there", theirs)
        # After the correction, the open page may ask for the tags of the old value, which no object has any more.
        check_equal([each for each in page.wrong() if "status of 404" not in each["message"]], [], "nor has a later one")
    finally:
        page.close()


@story
def unread_file(place):
    """A kept scan leaves only after a person's yes, through the API and in the console."""
    node, bank = agencies(place)
    for name in ("writ.pdf", "deed.pdf"):
        scan = place.path(name, pdf(None, padding=name.encode()))
        assert node("publish", scan, "--file", "--tlp", "green", "--to", "self").code == 0
    ids = {each["object"]["name"]: each["object"]["id"] for each in node.feed("--type", "file")}
    theirs = lambda: sorted(each["object"]["name"] for each in bank.feed("--type", "file"))  # noqa: E731
    api = Api(node, "soar", *ALL)
    refused = api.ask("share_object", ids["writ.pdf"], to=[bank.name])
    check(refused.status == 422 and "`unread`" in refused.value["detail"], "the API says how to give the yes", refused.value)
    check_equal(api.share_object(ids["writ.pdf"], to=[bank.name], unread=True)["refused"], 0, "and takes it")
    must(lambda: theirs() == ["writ.pdf"], 20, "the partner has that scan", theirs)
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "act")
        page.open(node, "#search?value=" + ids["deed.pdf"])
        page.click("Share with partners", "main")
        page.click(bank.name, "dialog .recipients")
        page.sees("Also send the files that could not be checked")
        check_equal(page.all("dialog .sending button.main:enabled"), [], "the other waits in the console")
        page.click("Also send the files", "dialog")
        must(lambda: page.all("dialog .sending button.main:enabled"), 20, "until the box is ticked", page.text)[0].click()
        must(lambda: theirs() == ["deed.pdf", "writ.pdf"], 20, "and then goes", theirs)
    finally:
        page.close()


main()
