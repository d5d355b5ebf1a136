#!/usr/bin/python3
"""Police work in Chromium, without a shell. The command line checks what the console says."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import web  # noqa: E402
from browser import HOSTILE, Browser  # noqa: E402
from lib import check_equal, main, must, story  # noqa: E402


@story
def hit(place):
    """Open, type, Ask: one partner knows the value. The hit leads to a request."""
    nodes = node, police = place.mesh("cert.example", "police.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    for one, other in (nodes, nodes[::-1]):
        with open(os.path.join(one.dir, "policy.yaml"), "w") as file:
            file.write("version: 1\nagencies: {%s: {hit_no_hit: yes}}\nexits: {console: {own_records: yes}}\n" % other.name)
    place.start(*nodes)
    terms = b"""agreement: Police
parties: [self, police.example]
clauses: [{from: any, to: any, label_max: TLP:RED}]
hit_no_hit: {kinds: [domain]}
"""
    agreement = node("agreement", "propose", place.path("agreement.yaml", terms), "--json").value["id"]
    must(lambda: police("agreement", "sign", agreement).code == 0, 20, "both agree to answer")
    for each in nodes:
        each("case", "open", "lark", "--tlp", "amber", "--purpose", "fraud", "--legal-basis", "Art. 3", "--retain-until", "90d")
    police("case", "add", "lark", "--value", "listed.example")
    check_equal(police("hit", "offer", "lark", "--to", node.name).code, 0, "the partner lists its case")
    must(lambda: web.listens(node) and node("hit", "ask", "lark", "other.example").code == 1, 30, "and answers", node.log_tail)
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "requests,records")
        page.go("Hits")
        page.fill("Values or persons", "listed.example\n" + HOSTILE)
        page.click("Ask", "main")
        page.sees("value 2 cannot be asked")
        page.wrong()  # the refusal is in the browser's log
        page.fill("Values or persons", "listed.example")
        page.click("Ask", "main")
        page.sees("same value")
        page.judge("hit")
        check_equal([each["agency"] for each in node("hit", "found", "--json").value["hits"]], [police.name], "`hit found` agrees")
        page.click("Ask for more")
        page.click("Send")
        must(lambda: [each["about"] for each in police("request", "list", "--json").value["requests"]] == ["listed.example"], 20,
             "the drafted request arrives", page.text)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


if __name__ == "__main__":
    main()
