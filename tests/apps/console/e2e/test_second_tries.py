#!/usr/bin/python3
"""What the console offers after a refusal, in Chromium: Share's two questions, and forms that are sent again."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Browser  # noqa: E402
from lib import OK, check, check_equal, main, must, settle, story  # noqa: E402

EARLIER, RECALLED = "Those who have it under the weaker label", "Some of this was recalled"
READY = ".sending:not([data-checking]) button.main:enabled"


def labels(node, value):
    return [each["tlp"] for each in node.feed() if value in each["object"].get("pattern", "")]


def earlier_choose(page, choice):
    """A user's choice in a list causes the event "input", but WebDriver's does not."""
    page.fill(EARLIER, choice)
    page.driver.execute_script("arguments[0].dispatchEvent(new Event('input', {bubbles: true}))", page.all("[name=earlier]")[0])


def question_answered(page, value, reader, question, answer):
    page.go("Share")
    check(question not in page.text(), "the question is not asked without cause")
    page.fill("Values", value)
    page.click(reader.name, ".recipients")
    page.sees(question)
    check(not page.all(READY), "nothing can be sent until it is answered")
    answer()
    must(lambda: page.all(READY), 20, "the dry run allows sending", page.text)
    page.click("Send", ".sending")
    page.sees("Share more")


def earlier_readers(page, cert, police, energy):
    """Share's label is TLP:AMBER."""
    for value, choice, left in (("kept.evil.example", "keep theirs", ["TLP:GREEN"]), ("lost.evil.example", "lose it", [])):
        cert.publish_good(value + "\n", "green", [police, energy])
        settle([cert, police, energy])
        question_answered(page, value, police, EARLIER, lambda choice=choice: earlier_choose(page, choice))
        settle([cert, police, energy])
        check_equal((labels(police, value)[-1:], labels(energy, value)), (["TLP:AMBER"], left), "earlier readers " + choice)
        page.go("Inbox")


def recalled_value(page, cert, police, energy):
    value = "astray.evil.example"
    cert.publish_good(value + "\n", "amber", [energy])
    check_equal(cert("recall", value, "--reason", "the wrong partner").code, OK, "a value is recalled")
    question_answered(page, value, police, RECALLED, lambda: page.click(RECALLED))
    must(lambda: police.finds(value) and not energy.finds(value), 20, "only the right partner has it")


def topic_sent_again(page, place, cert, police):
    """The first file was accepted before the second was refused. The node has dropped it, so the page sends it again."""
    cert("group", "create", "ports")
    cert("group", "add", "ports", police.name)
    must(lambda: "ports" in police("group", "list").text, 30, "the member knows the group")
    page.open(cert, "#groups?name=ports")
    page.click("Start a topic")
    page.fill("Title", "Cranes")
    page.fill("Your words", "Two lists.")
    page.fill("Label", "TLP:GREEN")
    page.click("Attach files")
    page.all("dialog input[type=file]")[0].send_keys(
        "\n".join((place.path("first.txt", b"quay\n"), place.path("second.txt", b"TLP:AMBER\npier\n"))))
    page.click("Send to the group")
    page.sees("TLP:AMBER stands in")
    check(not cert("topic", "list", "ports", "--json").value["topics"] and not cert.feed("--type", "file"), "nothing has left")
    page.fill("Label", "TLP:AMBER")
    page.click("Send to the group")
    page.sees("Your reply", "first.txt", "second.txt")
    must(lambda: len(police.feed("--type", "file")) == 2 and "Cranes" in police("topic", "list", "ports").text, 30,
         "the member has the post with both files")


def reply_lost(page, cert):
    """The node has acted, but the browser does not learn it."""
    def sent():
        return len(cert("topic", "list", "ports", "--json").value["topics"]) - 1

    for times in (1, 2):
        page.open(cert, "#groups?name=ports")
        page.click("Start a topic")
        page.fill("Title", "Tugs")
        page.fill("Your words", "Which ones?")
        if times == 1:
            page.driver.execute_script("""const real = fetch;
                window.fetch = async (...all) => {
                  const response = await real(...all);
                  if (!response.headers.has("Comity-Act")) return response;
                  window.fetch = real;
                  throw new TypeError("lost");
                }""")
            page.click("Send to the group")
            must(lambda: sent() == 1 and page.all("dialog[open] button.main:enabled"), 20, "the form stays open", page.text)
        page.click("Send to the group")
        page.sees("Your reply")
        check_equal(sent(), times, "a form that is sent again acts once; one that is filled in again acts again")


@story
def second_tries(place):
    """A user answers each refusal in the same form."""
    cert, police, energy = nodes = place.mesh("cert.example", "police.example", "energy.example", start=False)
    web.enable(cert)
    web.configure(cert, "web.second_factor", "optional")
    place.start(*nodes)
    must(lambda: web.listens(cert), 20, "the web process listens")
    page = Browser()
    try:
        page.enter(cert, "anna", "analyst", "--may", "act")
        earlier_readers(page, cert, police, energy)
        recalled_value(page, cert, police, energy)
        check_equal(page.wrong(), [], "no page did anything wrong")
        topic_sent_again(page, place, cert, police)
        reply_lost(page, cert)
    finally:
        page.close()


main()
