#!/usr/bin/python3
"""Three members of a group discuss a report and hold a topic in Chromium. A member of the last release takes part."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import HOSTILE, Browser  # noqa: E402
from lib import check, check_equal, main, must, story  # noqa: E402

TITLE = "Harbour phishing"
TOPIC = "Who has port operators?"


def founded(place, author, *members):
    """Returns the id of the author's report to their group."""
    author("group", "create", "ports")
    author("group", "add", "ports", *(node.name for node in members))
    must(lambda: all("ports" in node("group", "list").text for node in members), 30, "the members know the group")
    values = place.path("values.txt", b"harbour-login.example\n")
    author("publish", values, "--title", TITLE, "--tlp", "amber", "--to", "group:ports")
    report = author("publication", "list", "--json").value["publications"][0]["cover"]
    must(lambda: all(node("get", report).code == 0 for node in members), 30, "the report arrives")
    return report


def heard(node, about, words):
    must(lambda: words in node("comment", "list", about).text, 30, "%s has '%s'" % (node.name, words))


def comment_for_all(page, author, report):
    page.click(TITLE, "main")
    page.click("Comment", ".comments")
    page.sees("No other agency gets it")
    page.fill("Recipient", "All its readers in ports")
    page.sees("They all learn our agency's name with it", "2 members may get it")
    page.fill("Your words", "Two of our ports got this mail.")
    page.judge("comment-for-readers")
    page.click("Send")
    page.sees("Two of our ports got this mail.")
    heard(author, report, "It went to the object's readers")


def reply_for_all(page):
    page.click("Reply", ".comments")
    page.sees("police.example: Two of our ports", "Your reply reaches them only if you choose them", "No other agency gets it")
    page.fill("Recipient", "All its readers in ports")
    page.sees("The members that have the original get this")
    check("only if you choose" not in page.text(), "the reminder goes with the choice")
    page.fill("Your words", "Which ports?")
    page.click("Send")
    must(lambda: len(page.all(".message blockquote")) == 1, 20, "the reply quotes what it answers", page.text)


def topic_start(page, place, told=None):
    page.go("Partners")
    page.click("Groups")
    page.click("ports", "main")
    page.click("Start a topic")
    page.fill("Your words", HOSTILE)
    if not told:
        page.fill("Title", "港" * 100)
        page.click("Send to the group")
        page.sees("characters to take out: 20")
        check_equal([each["source"] for each in page.wrong()], ["network"], "the browser has logged only this refusal")
    page.fill("Title", TOPIC)
    page.click("Attach files")
    page.all("dialog input[type=file]")[0].send_keys(place.path("ports.csv", b"port,operator\n"))
    page.judge("topic-form")
    page.click("Send to the group")
    if told:
        page.sees(told)
        page.click("Close")
    page.sees("Your reply", "ports.csv")


@story
def three_browsers(place):
    """A comment reaches a reader, and the writer sees that. A topic has a file and a reply, and ends for all."""
    cert, police, energy = nodes = place.mesh("cert.example", "police.example", "energy.example", start=False)
    for node in nodes:
        web.enable(node)
        web.configure(node, "web.second_factor", "optional")
    place.start(*nodes)
    must(lambda: all(web.listens(node) for node in nodes), 20, "the web processes listen")
    report = founded(place, cert, police, energy)
    page = Browser()
    try:
        page.enter(police, "paul", "analyst", "--may", "act")
        comment_for_all(page, cert, report)
        heard(police, report, "It went to the object's readers")
        heard(energy, report, "Two of our ports")
        page.open(police, "#dossier?id=" + report)
        page.driver.refresh()
        page.sees("to all readers")
        topic_start(page, place)
        topic = police("topic", "list", "ports", "--json").value["topics"][0]["id"]
        file = police("topic", "show", topic, "--json").value["comments"][0]["files"][0]
        must(lambda: all(node("get", file).code == 0 and node("get", topic).code == 0 for node in nodes), 30, "the topic arrives")
        first = page.driver.current_window_handle

        page.driver.switch_to.new_window("tab")
        page.enter(energy, "erik", "analyst", "--may", "act")
        page.sees("police.example has commented for all readers", "police.example has written in a topic")
        page.judge("topic-news")
        page.click(TOPIC, "main")
        page.sees("ports.csv", "U+202E")
        check_equal(page.all("main img, main script, main a[href^=javascript]"), [], "a post's markup is only text")
        page.fill("Your reply", "We have three.")
        page.click("Send to the group")
        must(lambda: len(page.all(".message")) == 2, 20, "the reply is in the thread", page.text)
        page.judge("topic")
        heard(cert, topic, "We have three.")

        page.driver.switch_to.new_window("tab")
        page.enter(cert, "anna", "analyst", "--may", "act")
        page.open(cert, "#groups?name=ports")
        page.sees(TOPIC, "2 unread")
        page.judge("topics")
        page.open(cert, "#dossier?id=" + report)
        page.sees("Two of our ports got this mail.")
        reply_for_all(page)
        page.judge("comments-passed")
        page.click("Stop passing comments on")
        page.click("Stop passing comments on")
        page.sees("We pass no comment on this publication on")

        page.driver.switch_to.window(first)
        page.sees("We have three.", seconds=45)
        page.click("Take back", "main")
        page.sees("The whole topic ends")
        page.click("Take back")
        must(lambda: all(node("topic", "list", "ports", "--json").value["topics"] == [] for node in nodes), 30, "the topic ends")
        check_equal(page.wrong(), [], "no page did anything wrong")
    finally:
        page.close()


@story
def left_out(place):
    """A member that the policy excludes stops neither a publication nor a topic. A marked file does not go."""
    cert, police, energy = nodes = place.mesh("cert.example", "police.example", "energy.example", start=False)
    web.enable(cert)
    web.configure(cert, "web.second_factor", "optional")
    place.start(*nodes)
    must(lambda: web.listens(cert), 20, "the web process listens")
    founded(place, cert, police, energy)
    cert("group", "follow", "ports", "--tlp-max", "amber")
    with open(os.path.join(cert.dir, "policy.yaml"), "w") as file:
        file.write("version: 1\nagencies:\n  energy.example: {label_max: TLP:GREEN}\n")
    cert("reload")
    page = Browser()
    try:
        page.enter(cert, "anna", "analyst", "--may", "act")
        page.go("Share")
        page.fill("Values", "crane.evil.example")
        page.click("Group", ".recipients")
        page.sees("One object will be sent", "the others get it: energy.example")
        check("goes to nobody" not in page.text(), "the preview does not say the opposite too")
        topic_start(page, place, "the others get it: energy.example")
        page.fill("Your reply", "The list.")
        page.click("Attach files")
        page.sees("also in mails and archives")
        page.all("main input[type=file]")[0].send_keys(place.path("list.txt", "TLP:RED\nred.example\n".encode("utf-16")))
        page.click("Send to the group")
        page.sees("TLP:RED stands in the first lines of")
        check("list.txt" not in cert("feed", "--type", "file").text, "the marked file is not published")
        page.click("Remove the files")
        page.all("main input[type=file]")[0].send_keys(place.path("torn.pdf", b"%PDF-1.4 torn"))
        page.click("Send to the group")
        page.sees("The node cannot read all of torn.pdf")
        check("torn.pdf" not in cert("feed", "--type", "file").text, "an unread file waits")
        page.click("I have read it", "dialog")
        must(lambda: "torn.pdf" in cert("feed", "--type", "file").text, 20, "it goes after the yes")
    finally:
        page.close()


def blocks(node, value):
    return value in node("export", "list", "--tlp-max", "amber").text


def proposals_accepted(page, author, proposer, report):
    for value in ("cdn.harbour.example", "mail.harbour.example"):
        proposer("comment", "propose", report, "--value", value, "--text", HOSTILE)
        heard(author, report, value)
    page.open(author, "#dossier?id=" + report)
    page.click("Accept all proposals (2)")
    page.sees("as a part of the publication")
    page.click("Accept")
    must(lambda: len(page.all(".comments .badge.good")) == 2, 20, "both are accepted", page.text)
    must(lambda: blocks(proposer, "cdn.harbour") and blocks(proposer, "mail.harbour"), 30, "a reader blocks both")
    check_equal(len(proposer("publication", "list", "--received", "--json").value["publications"]), 1, "in one publication")


@story
def objection(place):
    """The owner of a value objects, and stops its own blocking. A reader sees that. The author declines one, and accepts one."""
    cert, police, energy = nodes = place.mesh("cert.example", "police.example", "energy.example", start=False)
    for node in nodes:
        web.enable(node)
        web.configure(node, "web.second_factor", "optional")
    place.start(*nodes)
    must(lambda: all(web.listens(node) for node in nodes), 20, "the web processes listen")
    report, value = founded(place, cert, police, energy), "harbour-login.example"
    police("group", "profile", "ports", "--domains", value)
    must(lambda: police("held", "release", "1").code == 0, 30, "the report on its own name waits, until the owner releases it")
    must(lambda: all(blocks(node, value) and police.name in node("who", value).text for node in nodes), 30, "all know the claim")
    page = Browser()
    try:
        page.enter(police, "paul", "analyst", "--may", "act")
        page.open(police, "#search?value=" + value)
        page.click("Object", "main .title")
        page.fill("Is the value harmless?", "Yes: stop blocking it")
        page.fill("Your words", HOSTILE)
        page.fill("Recipient", "All its readers in ports")
        page.sees("They all learn our agency's name with it")
        page.sees("Our agency stops blocking")
        page.judge("objection-form")
        page.click("Send")
        page.sees("Says that %s is wrong" % value)
        check(not blocks(police, value), "the objector blocks it no longer")
        heard(energy, value, "police.example")

        page.driver.switch_to.new_window("tab")
        page.enter(energy, "erik", "reader")
        page.open(energy, "#search?value=" + value)
        page.sees("objection changes no verdict here", "Its profile claims " + value, "U+202E")
        check_equal(page.all("main img, main script, .comments button"), [], "its words are text, and a reader answers nothing")
        check(blocks(energy, value), "another reader still blocks it")
        page.judge("objection-beside-verdict")
        energy("sighting", value, "--false-positive")
        must(lambda: len(cert("objection", "list", "--json").value["objections"]) == 2, 30, "the author has both")

        page.driver.switch_to.new_window("tab")
        page.enter(cert, "anna", "analyst", "--may", "act")
        proposals_accepted(page, cert, energy, report)
        page.sees("2 objections", "Reports %s as a false positive" % value)
        page.go("Inbox")
        page.sees("police.example objects to %s, and claims it in its profile" % value)
        page.click("Accept or decline")
        page.sees("Decline all objections (2)")
        page.judge("objections")
        rows = {each["kind"]: '[data-key="%s"]' % each["id"] for each in cert("objection", "list", "--json").value["objections"]}
        page.click("Decline", rows["false-positive"])
        page.sees("energy.example: Reports %s as a false positive" % value)
        page.fill("Why not", "We saw it in three mails.")
        page.click("Decline")
        page.sees("cert.example: We saw it in three mails.")
        must(lambda: "three mails" in energy("news").text, 30, "the answer is news for that objector")
        page.click("Accept", rows["dispute"])
        page.sees("This is recalled at all recipients")
        page.click("Accept")
        must(lambda: not blocks(energy, value) and blocks(energy, "cdn.harbour"), 30, "only that value is recalled")
        check("objects to" not in cert("matter").text, "the matter is closed")
        check_equal(page.wrong(), [], "no page did anything wrong")
    finally:
        page.close()


if __name__ == "__main__":
    main()
