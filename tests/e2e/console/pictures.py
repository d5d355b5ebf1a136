#!/usr/bin/python3
"""Makes the pictures of the README and of the console's manual from the demo.

make demo KEEP=1; tests/e2e/console/pictures.py LINK       LINK: the demo's unused link into the console of cert.north"""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import png  # noqa: E402
from browser import PASSPHRASE, Browser  # noqa: E402
from lib import ROOT, must  # noqa: E402

WIDTH = 1366


def keep(page, name, height):
    page.size(WIDTH, height)
    page.driver.execute_script("scrollTo(0, 0); document.activeElement.blur()")
    picture = png.small(page.driver.get_screenshot_as_png())
    with open(os.path.join(ROOT, "deploy", "manual", name + ".png"), "wb") as file:
        file.write(picture)


def main(link):
    page, console = Browser(whole=True), link.partition("#")[0]
    try:
        page.driver.execute_cdp_cmd("Emulation.setScrollbarsHidden", {"hidden": True})
        page.size(WIDTH)
        page.driver.get(link)
        page.fill("Passphrase", PASSPHRASE)
        page.fill("Repeat", PASSPHRASE)
        page.click("Set the passphrase")
        page.ready()
        page.sees("What arrived")
        keep(page, "pictures/inbox", 640)
        page.click("Nightfall: a second wave", "main .subjects")
        page.sees("Connections")
        keep(page, "console", 866)
        page.go("The week")
        page.sees("Who helped us")
        keep(page, "pictures/week", 830)
        page.go("Sent")
        page.click("Servers of the loader", "main")
        page.sees("Who has this publication")
        keep(page, "pictures/sent", 598)
        page.driver.get(console + "#search?value=Anna+Example")
        page.click("Anna Example", "main .object")
        must(lambda: page.all(".photographs canvas"), 20, "the photograph is painted", page.text)
        keep(page, "pictures/person", 800)
    finally:
        page.close()


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
