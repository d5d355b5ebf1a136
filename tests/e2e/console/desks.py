"""desks: the steps of officers who work on one case at several agencies."""

from browser import PASSPHRASE, Browser
from console.caseworkers import PDF, control, day, downloaded, put, submit
from lib import check, must, wait_until
from one_time_codes import Phone


class Desks:
    """One browser, which has a session at each agency. The agency `lead` has the case."""

    def __init__(self, place, lead, case):
        self.place, self.lead, self.case_name, self.page, self.officer_link = place, lead, case, Browser(), None

    def comes(self, *texts):
        """Does the page in sight show these texts soon?"""
        return wait_until(lambda: self.page.all("main:not([aria-busy]) h1") and all(each in self.page.text() for each in texts), 2)

    def open(self, node, address, *texts):
        """Loads a page anew until it has these texts, as somebody does who waits for a partner."""
        def loaded():
            self.page.driver.get("about:blank")
            self.page.open(node, "#" + address)
            wait_until(lambda: self.page.all("main:not([aria-busy]) h1"), 15)  # on a busy machine, each try would end too early
            return self.comes(*texts)

        must(loaded, 40, "%s shows %s" % (node.name, ", ".join(texts)[:100] or address), self.page.text)

    def case(self, *texts, at="timeline"):
        self.open(self.lead, "cases?name=%s&tab=%s" % (self.case_name, at), *texts)

    def request(self, node, title, *texts):
        self.open(node, "requests", title, *texts)
        self.page.click(title.split(":")[0], "main h3")
        self.page.sees("All requests")

    def send(self, text="Send"):
        must(lambda: self.page.all(".sending:not([data-checking]) button.main:enabled"), 20, "it may be sent", self.page.text)
        self.page.click(text, ".sending")

    def case_open(self, name):
        self.page.go("Cases")
        self.page.click("Open a case")
        for label, text in (("Name", name), ("Purpose", "investigation"), ("Legal basis", "Art. 3")):
            self.page.fill(label, text)
        put(self.page, "Kept until", day(365))
        submit(self.page, "Open a case")

    def person_add(self, name, born, phone="", role=None):
        self.page.click("Add a person")
        self.page.fill("Name", name)
        put(self.page, "Date of birth", born)
        put(self.page, "Telephone", phone)
        if role:
            self.page.click(role)
        submit(self.page, "Add")
        self.page.sees(name)

    def attach(self, name):
        control(self.page, "Files").send_keys(self.place.path(name, PDF + name.encode()))
        self.page.fill("Label of the files", "TLP:AMBER ")

    def downloads(self, name):
        check(downloaded(self.page, name) == PDF + name.encode(), name + " is saved as it was attached")


def first_login(page, link):
    page.driver.get(link)
    page.fill("Passphrase", PASSPHRASE)
    page.fill("Repeat", PASSPHRASE)
    page.click("Set the passphrase")
    phone = Phone(must(lambda: page.texts(".handover pre"), 20, "codes are offered", page.text)[0])
    page.fill("One-time code", phone.code())
    submit(page, "Turn on")
    page.ready()
