#!/usr/bin/python3
"""In Chromium: an analyst corrects how a table is read, and the node's layouts and a file's name apply in the console too."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import HOSTILE, Asker, Browser  # noqa: E402
from lib import check, check_equal, main, must, story  # noqa: E402

FLOWS = "src_ip,dst_ip,\"%s\"\n45.9.9.9,45.9.1.1,x\n45.9.9.8,45.9.1.2,y\n" % HOSTILE[:40].replace('"', "").replace("\n", " ")


@story
def columns(place):
    """The two sides of a connection are not guessed. The analyst leaves one out, and the result serves as the node's layout."""
    node, partner = place.mesh("cert.example", "police.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    place.start(node, partner)
    must(lambda: web.listens(node), 20, "the web process listens", node.log_tail)
    anna = Asker(node).enter("anna", "analyst", "--may", "share")

    def values(**fields):
        answer = anna("share", step="read", text=FLOWS, tlp="green", **fields)[1]
        return [(row["value"], row["tlp"]) for row in answer.get("rows", []) if row["state"] == "read"], answer

    taken, answer = values()
    check(not taken and answer["table"]["refused"], "an unclear table is refused, with its columns", answer)
    check_equal([values(**each)[1].get("error") for each in ({"columns": "1=colour"}, {"layout": "nonesuch"})], ["ERR_RANGE"] * 2,
                "an unknown kind or layout is refused")

    page = Browser()
    try:
        page.enter(node, "berta", "analyst", "--may", "share")
        page.go("Share")
        page.all("input[type=file]")[0].send_keys(place.path("flows TLP-AMBER.csv", FLOWS))
        page.sees("How the columns are read", "dst_ip")
        next(each for each in page.all(".layout tr:first-child option") if each.text == "Left out").click()
        must(lambda: "45.9.1.2" in "".join(page.texts(".review")), 20, "the correction is applied", page.text)
        check("45.9.9.9" not in "".join(page.texts(".review")), "and the other side is left out", page.text())
        page.sees('TLP:AMBER stands in the name "flows TLP-AMBER.csv"')
        page.judge("columns")
        page.click(partner.name, ".recipients")
        must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "it can be sent", page.text)
        page.click("Send", ".sending")
        must(lambda: len(partner.feed()) == 2, 20, "the partner gets the corrected table", page.text)
        check_equal({(each["tlp"], "45.9.1." in each["object"]["pattern"]) for each in partner.feed()}, {("TLP:AMBER", True)},
                    "under the label of its name")
        check_equal(page.wrong(), [], "the page did nothing wrong")
    finally:
        page.close()

    corrected = values(columns="1=none")[1]["table"]["file"]
    os.makedirs(os.path.join(node.dir, "layouts"))
    with open(os.path.join(node.dir, "layouts", "flows.yaml"), "w", encoding="utf-8") as file:
        file.write(corrected)
    taken, answer = values(name="TLP-RED.csv")
    check_equal((taken, answer.get("table", {}).get("layout")), ([("45.9.1.1", "TLP:RED"), ("45.9.1.2", "TLP:RED")], "flows"),
                "the node's layout is found by the header, and the name's label applies", answer)


main()
