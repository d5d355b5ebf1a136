#!/usr/bin/python3
"""An incident under the default policy: analysts run it in the console."""
import json
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Browser  # noqa: E402
from console.caseworkers import prepare, put, submit, tab  # noqa: E402
from lib import check, check_equal, main, must, story  # noqa: E402

POLICY = "version: 1\nagencies: {de.example: {nation: DE, police: yes}}\n"


def notice(page, node, partner):
    page.click("Tell other states")
    page.click("de.example", "dialog")
    page.click("c2.attacker.example", "dialog")
    put(page, "Text", "It hit the City clinic")
    page.click("Show the notice", "dialog .buttons")
    page.sees("would name the victim")
    put(page, "Text", "Through a supplier's VPN")
    page.click("Show the notice", "dialog .buttons")
    page.sees("This is all that the notice says")
    page.click("Send", "dialog:last-of-type .buttons")
    page.sees("The notice was sent")
    check_equal(node("case", "show", "INC-14", "--json").value["incident"]["untold"], "IT", "Italy is still to be told")
    told = must(lambda: "supplier" in (said := partner("alert", "list", "--json").out.decode()) and said, 30, "the notice arrives")
    check("clinic" not in told and "INC-14" not in told, "without the victim and the case", told)


@story
def console(place):
    """Anna does all of it. Ben has only the right `cases`."""
    node, partner = place.mesh("at.example", "de.example", start=False)
    prepare(node, POLICY)
    place.start(node, partner)
    must(lambda: web.listens(node), 30, "the console is there")
    node("constituent", "add", "City clinic", "--domains", "clinic.example", "--sector", "health")
    node("case", "open", "K-1")
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "act,amend,cases,case-export,records", "--groups", "*", "--tlp-max", "amber")
        page.open(node, "#cases")
        page.click("New incident")
        for label, value in ("Name", "INC-14"), ("Organisation", "City clinic"), ("Which countries", "DE,IT"):
            put(page, label, value)
        submit(page, "Save")
        page.sees("Early warning", "without delay")
        page.click("Enter a step")
        put(page, "Text", "Servers encrypted")
        put(page, "The attacker's values", "c2.attacker.example")
        submit(page, "Save")
        page.sees("Servers encrypted")
        page.judge("incident")
        notice(page, node, partner)
        page.click("Hand to the police")
        put(page, "Legal basis", "victim's consent")
        put(page, "Text", "Please investigate")
        submit(page, "Send")
        page.sees("Hand-over to the police")
        must(lambda: "referral" in partner("request", "list").out.decode(), 30, "the police get the case")
        page.click("Take a step out")
        page.fill("Step", "Hand-over")
        submit(page, "Take a step out")
        steps = [each["step"] for each in node("case", "show", "INC-14", "--json").value["incident"]["steps"]]
        check_equal(sorted(steps), ["abroad", "aware", "early-warning", "notice"], "a wrong step is taken out")
        must(lambda: "Hand-over to the police" not in page.text(), 20, "and leaves the page")
        page.sees("received; nobody has opened it", "Read or recall")
        for step in "notification", "progress":
            node("case", "add", "INC-14", "--step", step)
        page.driver.refresh()
        page.sees("Progress report")
        tab(page, "Details")
        page.click("Close the case")
        page.sees("still owed: Response to the organisation, Notice to other states, Final report after the handling.")
        page.click("Cancel", "dialog .buttons")
        page.enter(node, "ben", "analyst", "--may", "cases", "--groups", "*", "--tlp-max", "amber")
        page.open(node, "#cases")
        page.sees("Steps that are owed", "INC-14")
        check("K-1" not in page.text(), "an ordinary case stays hidden")
        page.judge("incidents")
        page.click("The quarter's counts")
        with open(page.saved(lambda: submit(page, "Export")), encoding="utf-8") as file:
            check('"sector","health","1"' in file.read(), "the quarter counts it")
        page.click("INC-14")
        page.sees("Servers encrypted")
    finally:
        page.close()


@story
def portal(place):
    """Its token has only the right `cases`."""
    node, = place.mesh("at.example", start=False)
    prepare(node, "version: 1\n")
    place.start(node)
    must(lambda: web.listens(node), 30, "the API is there")
    node("case", "open", "INC-14", "--constituent", "City clinic")
    client = web.Web(node, "portal", web.token(node, "portal", "--may", "cases"), bearer=True)

    def call(path, body=None):
        answer = client(path, None, "POST" if body else "GET", body and json.dumps(body), **{"Content-Type": "application/json"})
        return answer.status, answer.value

    for _ in range(2):
        call("/api/v1/incidents", {"name": "7", "constituent": "Waterworks", "deadlines": "nis2"})
        status, told = call("/api/v1/incidents/7/steps", {"step": "early-warning", "text": "Down", "values": ["evil.example"]})
    check_equal((status, [each["step"] for each in told["steps"]]), (200, ["aware", "early-warning"]), "repeating adds nothing")
    check_equal([each["name"] for each in call("/api/v1/incidents")[1]["items"]], ["portal:7"], "it lists only its own")
    check_equal([call(path)[0] for path in ("/api/v1/incidents/INC-14", "/api/v1/objects")], [404, 403], "and reads nothing else")


if __name__ == "__main__":
    main()
