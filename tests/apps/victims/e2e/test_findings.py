#!/usr/bin/python3
"""Both sides of a notification in Chromium: a team works off its affected hosts, and the sender sees who has acted."""
import csv
import gzip
import io
import json
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import HOSTILE, Asker, Browser  # noqa: E402
from lib import check, check_equal, main, must, story  # noqa: E402

STRAY = b"2026-04-02T05:00:00Z,45.99.0.1,443,,exchange\n"
FORMULA = "=cmd|' /C calc'"


def report():
    """250 hosts of the provider, of which the first two have hostile cells, and three of the university."""
    text = io.StringIO()
    rows = csv.writer(text)
    rows.writerow(["timestamp", "ip", "port", "hostname", "tag"])
    for number in range(250):
        rows.writerow(["2026-04-02T03:%02d:%02dZ" % divmod(number, 60), "45.10.%d.%d" % (number // 200, number % 200 + 1), 443,
                       "host-%d.isp.example" % number, (HOSTILE, FORMULA, "exchange")[min(number, 2)]])
    rows.writerows(["2026-04-02T05:00:00Z", "45.20.0.%d" % number, 443, "", "exchange"] for number in (1, 2, 3))
    return text.getvalue().encode()


def community(place):
    cert, isp, uni = nodes = place.mesh("cert.example", "isp.example", "uni.example", start=False)
    for node in (cert, isp):
        web.enable(node)
        web.configure(node, "web.second_factor", "optional")
    place.start(*nodes)
    cert("group", "create", "teams")
    cert("group", "add", "teams", isp.name, uni.name)
    for member, networks in ((isp, "45.10.0.0/16"), (uni, "45.20.0.0/16,45.10.7.0/24,0.0.0.0/0")):
        must(lambda node=member: node("group", "join", "teams").code == 0, 30, member.name + " joins")
        member("group", "profile", "teams", "--networks", networks)
    must(lambda: len(cert("notify", "review", "teams", "--json").value["claims"]) == 3, 30, "the claims arrive")
    must(lambda: web.listens(cert) and web.listens(isp), 20, "the web processes listen")
    return nodes


def review(page, cert, isp):
    page.go("Affected hosts")
    page.sees("No affected hosts have been reported")
    page.click("Routing table", "main")
    page.sees("lies in 45.10.0.0/16 of isp.example", "too wide", "The table is empty")
    page.judge("routes-review")
    page.click("Accept", "main tbody")
    page.sees("One claim is accepted")
    page.click("Accept all 2 claims")
    page.sees("2 claims are accepted")
    page.fill("Entries that cover", "45.20.3/")
    page.click("Filter")
    must(lambda: page.all(".finding-filter .problem"), 20, "a wrong filter is refused in its form", page.text)
    page.fill("Entries that cover", "45.20.3.4")
    page.click("Filter")
    wanted = [["45.20.0.0/16", "uni.example", "Reviewed", "claim", "Remove"]]
    must(lambda: [row.split() for row in page.texts("main tbody tr")] == wanted, 20, "the one entry that covers an address",
         page.text)
    isp("group", "profile", "teams", "--networks", "45.10.0.0/16,45.11.0.0/16")
    must(lambda: "new claims" in cert("matter", "list").text, 30, "a new claim is a matter")
    page.go("Inbox")
    page.click("Routing table", "main")
    page.sees("Claims that route nothing yet", "45.11.0.0/16")
    page.driver.execute_script("""[...document.querySelectorAll("main tr")].find(
        (row) => row.innerText.includes("45.10.7.0/24")).querySelector("button").click()""")
    page.click("Remove", "dialog")
    must(lambda: "45.10.7.0" not in cert("notify", "routes", "teams", "uni.example").text, 20, "an entry is removed", page.text)


def upload(page, place, cert):
    """Returns the notification's id."""
    page.go("Affected hosts")
    page.click("Report affected hosts")
    page.sees("Choose a table")
    page.all("main input[type=file]")[0].send_keys(place.path("scan.csv.gz", gzip.compress(report() + STRAY)))
    page.fill("Your words", "Patch these today")
    page.sees("do not say what is wrong")
    page.fill("What is wrong", "vulnerable system")
    page.fill("Columns", "tag=send")
    must(lambda: page.all(".sending button.main:enabled") and "rows do not" not in page.text(), 20, "it may be sent", page.text)
    check_equal(sorted(row.split() for row in page.texts(".outcome tbody tr")),
                [["isp.example", "250", "0"], ["uni.example", "3", "0"]], "the preview is by member")
    check_equal(cert("notify", "list", "--json").value["notifications"], [], "and sends nothing")
    page.judge("notify")
    page.click("Send", ".sending")
    page.sees("253 rows were sent", "One row goes nowhere")
    page.judge("notify-sent")
    check("45.99.0.1" in saved(page, "Save the rows", "scan.csv.unsent.csv"), "the row without a member is saved")
    return cert("notify", "list", "--json").value["notifications"][0]["id"]


def shows(page, count):
    must(lambda: len(page.all("main:not([aria-busy]) .findings tbody tr")) == count, 20, "%d rows are shown" % count, page.text)


def saved(page, text, name):
    path = page.saved(lambda: page.click(text))
    check_equal(os.path.basename(path), name, "under its name")
    with open(path, encoding="utf-8", newline="") as file:
        return file.read()


def work_off(page, isp, sent):
    page.sees("cert.example has reported affected hosts or accounts: 250 of 250 are open")
    check_equal(isp("publication", "list", "--received", "--json").value["publications"], [], "its parts do not fill the inbox")
    page.click("See the hosts")
    shows(page, 100)
    page.click("<img", ".findings")
    page.sees("Patch these today", "U+202E")
    check_equal(page.all("main img, main script"), [], "a cell's markup is only text")
    table = saved(page, "Export as CSV", "comity-findings.csv")
    check_equal(table, isp("notify", "export", sent).out.decode(), "the file is the command's")
    check_equal([row["tag"] for row in csv.DictReader(io.StringIO(table))][1:], ["'" + FORMULA] + ["exchange"] * 248,
                "with all rows, and no formula")
    page.click("Show more")
    shows(page, 200)
    for box in page.all(".findings input[type=checkbox]")[:2]:
        page.driver.execute_script("arguments[0].click()", box)
    page.click("Handled", ".ticked")
    page.sees("2 rows have changed", "248 open, 2 handled")

    page.fill("Network, AS", "45.10.1")
    page.click("Filter")
    must(lambda: page.all(".finding-filter .problem"), 20, "half an address is refused beside its field", page.text)
    page.judge("findings-refused")
    page.fill("Network, AS", "45.10.1.0/29")
    page.click("Filter")
    shows(page, 7)
    events = [json.loads(line) for line in saved(page, "Export for IntelMQ", "comity-findings.jsonl").splitlines()]
    check_equal([each["source.ip"] for each in events], ["45.10.1.%d" % last for last in range(1, 8)],
                "an export keeps to the filter")
    page.driver.execute_script("arguments[0].click()", page.all(".findings input[type=checkbox]")[0])
    page.judge("findings")
    page.click("Mark all these rows")
    must(lambda: page.all("dialog[open]"), 20, "the page has counted them, and asks", page.text)
    page.fill("State", "not ours")
    page.click("Mark")
    page.sees("241 open, 2 handled, 7 not ours")

    page.go("Affected hosts")
    page.sees("Reported to us")
    page.judge("notifications")
    page.fill("Text in any column", " 45.10.1.50:443 ")
    page.click("Filter")
    shows(page, 1)
    page.sees("45.10.1.50:443", "2026-04-02 03:04:09")


def wave(page, isp):
    """Two days of a scan, with a gap between them."""
    days = [time.strftime("%Y-%m-%dT00:00:00Z", time.gmtime(time.time() - ago * 86400)) for ago in (0, 2, 2)]
    isp("constituent", "add", "Harbour school", "--networks", "45.10.9.0/24", "--sector", "education")
    scan = "timestamp,ip,port,cve\n" + "".join("%s,45.10.9.%d,443,CVE-2031-40117\n" % (day, at) for at, day in enumerate(days))
    isp("notify", isp.place.path("scan.csv", scan.encode()), "--to", "self", "--type", "vulnerable-system")
    must(lambda: isp("notify", "wave", "CVE-2031-40117").code == 0, 20, "the scan is stored")
    page.driver.execute_script("localStorage.setItem('language', 'en')")
    page.open(isp, "#notifications")
    page.driver.refresh()
    page.click("Waves", "main")
    page.sees("By problem", "counts this agency's own hosts")
    page.click("CVE-2031-40117", "main")
    page.sees("Hosts: 3.", "education", "Harbour school")
    check_equal([each.get_attribute("textContent").split(": ")[1] for each in page.all(".wave g > title")],
                ["2 hosts", "no rows", "1 host"], "a day without rows is a gap")
    printed = isp("notify", "wave", "CVE-2031-40117", "--per", "sector", "--csv").text
    check_equal(list(csv.reader(io.StringIO(saved(page, "CSV by sector", "comity-wave-sector.csv")))),
                list(csv.reader(io.StringIO(printed))), "the file is the command's")
    page.judge("wave")
    flaw = {"type": "vulnerability", "spec_version": "2.1", "id": "vulnerability--6f1d2c7e-52aa-4b0e-9d41-7c3e8a90b1f2",
            "created": days[1], "modified": days[1], "name": "CVE-2031-40117"}
    isp("publish", isp.place.path("flaw.json", json.dumps(flaw).encode()), "--tlp", "green", "--to", "self")
    page.open(isp, "#dossier?id=" + flaw["id"])
    page.sees("Hosts: 3.", "Show the whole wave")


def any_column(page, cert, isp):
    """The filter finds a row by what is no text in it, and whatever its capitals."""
    scan = ("timestamp,ip,port,asn,geo,site\n2026-04-03T01:00:00Z,45.10.8.1,5901,64511,LU,Süd\n"
            "2026-04-03T01:00:00Z,45.10.8.2,22,64496,MT,Nord\n")
    cert("notify", cert.place.path("desks.csv", scan), "--to", "group:teams", "--type", "weak-crypto", "--column", "site=send")
    must(lambda: "45.10.8.2" in isp("notify", "rows").text, 30, "two more rows arrive")
    page.go("Affected hosts")
    first, second = "45.10.8.1:5901", "45.10.8.2:22"
    # Each result differs from the one before, so the old page cannot pass for the new one.
    for words, wanted in (("5901", [first]), ("64496", [second]), ("lu", [first]), ("weak-crypto", [first, second]),
                          ("SÜD", [first])):
        page.fill("Text in any column", words)
        page.click("Filter")
        must(lambda hosts=wanted: sorted(page.texts("main:not([aria-busy]) .findings .host")) == hosts, 20,
             "'%s' finds its rows" % words, page.text)


def readers(page, isp):
    """The ledger says in words that somebody read the rows."""
    isp("user", "change", "ines", "--role", "officer")
    page.open(isp, "#ledger?kind=look")
    page.driver.refresh()
    page.sees("ines read affected hosts")
    check_equal([each for each in page.texts("main td > p") if "asked for “" in each], [], "no row has the node's own words")


def reported(page, place, cert, isp):
    """Indicators about the member's hosts are news, here in German."""
    cert("publish", place.path("c2.txt", b"45.10.5.5\n45.10.5.6\n"), "--tlp", "amber", "--to", "group:teams")
    must(lambda: "reported" in isp("news").text and "45.10.5.6" in isp("today").text, 30, "the indicators arrive")
    page.driver.execute_script("localStorage.setItem('language', 'de')")
    page.open(isp, "#inbox")
    page.driver.refresh()
    page.sees("cert.example meldet 45.10.5.", "und 1 weitere")
    page.picture("reported")
    page.click("Systeme ansehen")
    page.fill("Netz, AS", "45.10.0.0/30")
    page.click("Filtern")
    shows(page, 3)
    page.judge("findings-german")


def who_has_acted(page, cert, sent):
    wanted = [["isp.example", "250", "250", "2", "7", "241"], ["uni.example", "3", "3", "0", "0", "3"]]
    must(lambda: sorted((each["received"], each["not_ours"]) for each in cert("notify", "status", sent, "--json").value["members"])
         == [(3, 0), (250, 7)], 30, "the answers arrive")
    page.go("Sent")
    page.click("Patch these today", "main")
    must(lambda: sorted(row.split() for row in page.texts(".answers tbody tr")) == wanted, 20, "the sender's table", page.text)
    page.click("uni.example", ".answers")
    shows(page, 3)
    check_equal(page.all(".findings input"), [], "only a recipient marks")
    page.judge("notification-sent")
    page.go("Inbox")
    page.click("See the hosts")
    must(lambda: page.all(".answers tbody tr"), 20, "the matter about 'not ours' leads to our own notification", page.text)


@story
def both_sides(place):
    cert, isp, _ = community(place)
    page = Browser()
    try:
        page.enter(cert, "anna", "analyst", "--may", "act,groups,routes", "--max-label", "amber+strict")
        review(page, cert, isp)
        sent = upload(page, place, cert)
        must(lambda: "250 of 250" in isp("matter", "list").text, 30, "the rows arrive")
        status, answer = Asker(isp).enter("gerd", "reader", "--max-label", "green")("findings", format="csv", body="{}")
        check_equal((status, answer["written"]), (200, 0), "an export keeps to its user's label")
        check_equal(Asker(cert).enter("rita", "analyst")("notify", group="teams", content="AA", step="send")[0], 403,
                    "sending takes the right to share")
        check_equal(Asker(isp)("findings", format="csv", body="{}")[0], 401, "an export needs a login")
        first = page.driver.current_window_handle

        page.driver.switch_to.new_window("tab")
        page.enter(isp, "ines", "analyst", "--may", "act")
        second = page.driver.current_window_handle
        work_off(page, isp, sent)
        reported(page, place, cert, isp)

        page.driver.switch_to.window(first)
        who_has_acted(page, cert, sent)
        page.click("Recall", "main")
        page.fill("Reason", "the scanner was wrong")
        check("not sent" not in page.text(), "no member seems to lack its rows", page.text())
        page.click("Recall")
        must(lambda: isp("notify", "list", "--json").value["notifications"] == [], 30, "the recall reaches the member")
        page.driver.switch_to.window(second)
        must(lambda: page.driver.execute_script("dispatchEvent(new Event('focus'))") or not page.all(".findings tbody tr"), 20,
             "and leaves the member's open page", page.text)
        wave(page, isp)
        any_column(page, cert, isp)
        readers(page, isp)
        wrong = [each for each in page.wrong() if "api/do - Failed to load" not in each["message"]]  # two filters
        check(wrong == [], "no page did anything wrong", wrong)
    finally:
        page.close()


if __name__ == "__main__":
    main()
