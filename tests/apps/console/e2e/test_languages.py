#!/usr/bin/python3
"""A translator's file: the check names its faults, and the console shows English for what it lacks."""
import json
import os
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Browser  # noqa: E402
from lib import ROOT, check, check_equal, main, story  # noqa: E402

RULE = [sys.executable, "-B", os.path.join(ROOT, "tests", "rules", "languages.py")]
ENGLISH = json.loads(subprocess.check_output([*RULE, "--english"]))
COUNTED = next(key[:-6] for key, text in ENGLISH.items() if key.endswith("_other") and "{count}" in text and text.count("{") == 1)
# Stands in for a program that was built with one more catalogue.
WITH_POLISH = """const files = %s, real = fetch;
window.fetch = (name, options) => (name in files ? Promise.resolve(Response.json(files[name])) : real(name, options));
Object.defineProperty(navigator, "languages", {value: ["fi", "pl-PL", "en"]});"""


def faults(place, text):
    path = place.path("pl.json", text.encode())
    done = subprocess.run([*RULE, path], text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    return [line.removeprefix(path + ": ") for line in done.stdout.splitlines()]


@story
def checked(place):
    """Each kind of fault is named with its key."""
    check_equal(faults(place, "\ufeff" + json.dumps(ENGLISH, indent=1).replace("\n", "\r\n")), [], "as Windows saves it")
    wrong = dict(ENGLISH, **{"page.inbox": "", "page.inbx": "Skrzynka", COUNTED + "_few": "{liczba}", COUNTED + "_other": "wiele"})
    check_equal(sorted(faults(place, json.dumps(wrong)[:-1] + ', "page.week": "Tydzień"}')), sorted([
        '"page.inbox" is missing', 'English has no text "page.inbx"', '"page.week" has two texts',
        '"%s_few" has {liczba}, which English has not' % COUNTED, '"%s_other" lacks {count}' % COUNTED]), "five faults")
    check("line 2" in faults(place, '{"a": "b"\n"c": "d"}')[0], "a missing comma is found by its line")


@story
def partial(place):
    """Polish has three texts. They show, with Polish plurals, and the rest is English."""
    node, = place.mesh("cert.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    web.start(place, node)
    polish = {"page.inbox": "Skrzynka", "page.week": "", COUNTED + "_few": "{count} obiekty", COUNTED + "_many": "{count} obiektów"}
    files = {"languages.json": {"en": "English", "pl": "Polski"}, "pl.json": polish}
    page = Browser()
    try:
        page.enter(node, "anna", "analyst")
        check_equal(page.driver.execute_script("return import('./words.js').then((words) => words.languages)"),
                    {"de": "Deutsch", "en": "English"}, "the program lists its catalogues")
        page.driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": WITH_POLISH % json.dumps(files)})
        page.driver.refresh()
        page.sees("Skrzynka", ENGLISH["page.week"], ENGLISH["page.search"])
        shown = page.driver.execute_script(
            "return import('./words.js').then(({t}) => [22, 25, 1].map((count) => t(arguments[0], {count})))", COUNTED)
        check_equal(shown, ["22 obiekty", "25 obiektów", ENGLISH[COUNTED + "_one"].replace("{count}", "1")], "plural forms")
        check_equal(page.driver.execute_script("return document.documentElement.lang"), "pl", "the page says its language")
    finally:
        page.close()


if __name__ == "__main__":
    main()
