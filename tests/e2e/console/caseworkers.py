"""caseworkers: what the stories about cases share: nodes whose console shows own records, and the steps of a case's pages."""
import base64
import datetime
import glob
import os
import uuid
import zipfile

import web
from lib import check_equal, must
from reading.papers import pdf

RECORDS = "version: 1\nown: {police: yes}\nexits: {console: {own_records: yes}}\n"
GROUNDS = ("--purpose", "investigation", "--legal-basis", "Art. 3", "--retain-until", "90d")
# It has three parts. Its cover is a picture, so it leaves without a question, but is not searched whole.
PDF = pdf(None, "One", "Two", "Three", padding=b"\0<script>document.title='taken'</script>\n" + bytes(range(256)) * 1200)


def prepare(node, policy=RECORDS, second_factor="optional"):
    """Before the node is started."""
    web.enable(node)
    web.configure(node, "web.second_factor", second_factor)
    with open(os.path.join(node.dir, "policy.yaml"), "w") as file:
        file.write(policy)


def attach(asker, content, **fields):
    """As a page sends a file."""
    return asker("file", **{"name": "order.pdf", "uuid": str(uuid.uuid4()), "tlp": "TLP:AMBER",
                            "content": base64.urlsafe_b64encode(content).rstrip(b"="), **fields})


def day(days):
    return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=days)).strftime("%Y-%m-%d")


def control(page, label):
    """The field of the open dialog whose label begins so."""
    return must(lambda: page.driver.execute_script(
        """return [...document.querySelectorAll("dialog[open] label")].find(
            (each) => each.innerText.trim().startsWith(arguments[0]))?.control""", label), 20, "a field '%s'" % label, page.text)


def put(page, label, value):
    """For dates and times, which every locale types in another way, and for very long lists."""
    page.driver.execute_script("""arguments[0].value = arguments[1];
        arguments[0].dispatchEvent(new Event("input", {bubbles: true}))""", control(page, label), value)


def submit(page, text):
    """Presses the dialog's button, and waits until the dialog has closed."""
    page.click(text, "dialog .buttons")
    must(lambda: not page.all("dialog[open]"), 30, "'%s' is done" % text, page.text)


def tab(page, name):
    """Opens a tab of the case in sight."""
    page.click(name, "[role=tablist]")


def downloaded(page, name):
    """Presses the file's button, and returns what the browser saves."""
    button = must(lambda: page.all("button[aria-label='Download: %s']" % name), 20, name + " is offered", page.text)[0]
    saved = page.saved(button.click)
    check_equal(os.path.basename(saved), name, "under its name")
    with open(saved, "rb") as file:
        return file.read()


def exported(page, place, *ticked, files=(), others=(), earlier=False):
    """Exports the case in sight, with these protected persons, unsearched files and other items. Returns the unpacked folder."""
    folder = place.path("downloads-" + uuid.uuid4().hex)
    page.click("Export for the prosecutor")
    items = [kind + name for kind, names in (("Person: ", ticked), ("", others), ("File: ", files)) for name in names]
    for item in items + ["Also the earlier"] * earlier:
        page.click(item, "dialog")
        must(lambda: not page.all(".exhibits[aria-busy]"), 20, "the list follows the tick")
    saved = page.saved(lambda: submit(page, "Export"))
    with zipfile.ZipFile(saved) as archive:
        archive.extractall(folder)
    return os.path.join(folder, os.path.basename(saved)[:-len(".zip")])


def read(*path):
    with open(os.path.join(*path), "rb") as file:
        return file.read()


def unpacked(folder):
    """All files of an export, one after the other."""
    return b"".join(read(each) for each in glob.glob(folder + "/**", recursive=True) if os.path.isfile(each))
