#!/usr/bin/python3
"""The manual as pages: on a disk, and as the console's help."""
import os
import re
import shutil
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Browser  # noqa: E402
from lib import COMITY, PATIENCE, ROOT, check, check_equal, main, must, story  # noqa: E402


def built(tree, folder):
    """Builds the pages beside the program in this folder."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "MFLAGS"))}
    return subprocess.run(["make", "html", "B=" + folder, "--old-file=" + folder + "/comity"], cwd=tree, env=environment,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          timeout=120 * PATIENCE, check=False)


SEARCHES = {"recall overdue": "incidents/recall-overdue.html", "uninstall": "INSTALL.html", "changelog": "CHANGELOG.html",
            "troubleshooting": "INCIDENTS.html"}


def searched(page):
    field = page.all("input[name=query]")[0]
    for words, wanted in SEARCHES.items():
        field.clear()
        field.send_keys(words)
        must(lambda name=wanted: any("/" + name in each for each in page.driver.execute_script(
            "return [...document.querySelectorAll('.md-search-result__item > a')].slice(0, 3).map((link) => link.href)")),
             30, "%s is among the first results for '%s'" % (wanted, words), page.text)
    loaded = page.driver.execute_script("""return [...document.querySelectorAll("[src], link[href]")]
        .map((each) => each.src ?? each.href).concat(performance.getEntriesByType("resource").map((each) => each.name))""")
    home = page.driver.current_url.split("/help/")[0].split("/html/")[0]
    check_equal([each for each in loaded if not each.startswith((home, "data:", "blob:")) and "favicon" not in each], [],
                "nothing comes from outside")


def helps(page, node):
    """The address of the help for each of the console's pages."""
    page.enter(node, "anna", "analyst")
    return page.driver.execute_async_script("""import("./pages.js").then(
        ({ help_of, pages }) => arguments[0](Object.keys(pages).map(help_of)))""")


@story
def manual(place):
    """The node serves the pages that lie beside its program, and no other folder."""
    node, = place.mesh("cert.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    node.program = shutil.copy(COMITY, place.path("comity"))
    os.mkdir(place.path("html"))
    place.path("html/index.html", b"somebody's own page")
    web.start(place, node)
    page = Browser()
    try:
        page.open(node, "help/")
        page.sees("This node has no manual")
        done = built(ROOT, os.path.dirname(node.program))
        check_equal(done.returncode, 0, "make html", done.stdout[-3000:])
        with open(place.path("html/search/search_index.json"), encoding="utf-8") as file:
            index = file.read()
        check(all(each in index for each in ("--passphrase-file", "web.metrics", "POST /lookups")), "the search has all tables")
        page.driver.get("file://" + place.path("html/guide/install.html"))
        grounds = {page.all("code.language-" + kind)[0].value_of_css_property("background-color") for kind in ("sh", "text")}
        check_equal(len(grounds), 2, "commands and their output look different")
        searched(page)
        node.stop()
        web.start(place, node)
        page.wrong()
        for address in sorted(set(helps(page, node))):
            name, _, anchor = address.removeprefix("help/").partition("#")
            with open(place.path("html/" + name), encoding="utf-8") as file:
                check(re.search(r'<h\d id="%s' % anchor, file.read()), address + " is in the manual")
        page.go("Look up")
        page.driver.get(page.all("a.help")[0].get_attribute("href"))
        check(page.driver.current_url.endswith("/help/console/searching.html"), "a page links to its own help")
        page.size(390)
        check(page.driver.execute_script("return document.documentElement.scrollWidth <= 390"), "and fits a telephone")
        page.size(1280)
        searched(page)
        check_equal([each for each in page.wrong() if "favicon" not in each["message"]], [], "the browser refuses nothing")
    finally:
        page.close()


@story
def dead_links(place):
    """A link to a missing page or heading fails the build."""
    tree = place.path("tree")
    for name in ("deploy", "gossip"):
        shutil.copytree(os.path.join(ROOT, name), os.path.join(tree, name))
    for name in ("Makefile", "README.md", "LICENSE", "crypto", "node", "tests"):
        os.symlink(os.path.join(ROOT, name), os.path.join(tree, name))
    with open(os.path.join(tree, "deploy/manual/KEYS.md"), "a", encoding="utf-8") as file:
        file.write("\nSee [one](nowhere.md) and [another](PROMISES.md#no-such-heading).\n")
    done = built(tree, os.path.dirname(shutil.copy(COMITY, place.path("comity"))))
    check(done.returncode != 0 and "nowhere.md" in done.stdout and "no-such-heading" in done.stdout, "both are named", done.stdout)
    check(not os.path.exists(place.path("html/comity-manual.js")), "and the next make tries again")


if __name__ == "__main__":
    main()
