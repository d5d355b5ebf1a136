"""browser: what the stories of the console are told with: Debian's Chromium, driven by python3-selenium, and the same questions
without it."""
import functools
import http.client
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
import urllib.parse

from lib import PATIENCE, ROOT, check, check_equal, must, skip

try:
    from selenium import webdriver
    from selenium.common.exceptions import ElementClickInterceptedException, StaleElementReferenceException
    from selenium.webdriver.chrome.service import Service
    from selenium.webdriver.common.by import By
    from selenium.webdriver.common.keys import Keys  # for the stories, too
except ImportError:
    webdriver = None

PICTURES = os.environ.get("COMITY_PICTURES")  # a folder for pictures of the pages
AXE = os.environ.get("COMITY_AXE")  # axe-core's axe.min.js, which then judges every page too
# A file that collects the answers which do not fit their types; no story fails on them then.
MISMATCHES = os.environ.get("COMITY_MISMATCHES")
ANSWERS = os.path.join(ROOT, "tests", "e2e", "answers")
PASSPHRASE = "correct horse battery staple"
# Markup, Markdown that would load or run something, and characters that turn and hide others.
HOSTILE = "<img src=x onerror=\"document.title='taken'\"><script>document.title='taken'</script>" \
          " [x](javascript:alert(1)) a\u202eb\u200b"


# What WCAG 2.2 AA asks of every page, as far as a program can tell: names of what can be used (4.1.2), contrast of texts (1.4.3),
# their language (3.1.1), targets of 24 pixels (2.5.8; links within a text may be smaller), headings without a gap (1.3.1).
FAULTS = r"""
const light = (c) => {
  const [r, g, b] = c.map((v) => ((v /= 255) <= 0.04045 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
};
const canvas = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
const colour = (text) => {
  canvas.clearRect(0, 0, 1, 1);
  canvas.fillStyle = text;
  canvas.fillRect(0, 0, 1, 1);
  return [...canvas.getImageData(0, 0, 1, 1).data];
};
const behind = (node) => {
  for (; node; node = node.parentElement) {
    const c = colour(getComputedStyle(node).backgroundColor);
    if (c[3] > 200) return c;
  }
  return [255, 255, 255];
};
const faults = [],
  seen = (node) => node.getClientRects().length > 0 && !node.closest(".unseen, svg");
const named = (node) =>
  (node.getAttribute("aria-label") || node.labels?.[0]?.textContent || node.alt || node.textContent || "").trim();
for (const node of document.querySelectorAll("a, button, input, textarea, select, summary, img, [role=img], [role=region]"))
  if (node.getClientRects().length > 0 && !named(node)) faults.push("no name: " + node.outerHTML.slice(0, 120));
for (const node of document.querySelectorAll("button, input, select, summary, nav a")) {
  const box = node.getBoundingClientRect();
  if (seen(node) && !node.closest("label") && box.height < 23.5)
    faults.push("small: " + node.outerHTML.slice(0, 120) + " " + box.height);
}
const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
while (texts.nextNode()) {
  const node = texts.currentNode.parentElement;
  if (!texts.currentNode.data.trim() || !seen(node) || node.closest("option, :disabled")) continue;
  const a = light(colour(getComputedStyle(node).color).slice(0, 3)),
    b = light(behind(node).slice(0, 3)),
    ratio = (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
  if (ratio < 4.5) faults.push("contrast " + ratio.toFixed(1) + ": " + texts.currentNode.data.trim().slice(0, 60));
}
let level = 0;
for (const node of document.querySelectorAll("h1, h2, h3")) {
  const now = Number(node.tagName[1]);
  if (now > level + 1) faults.push("heading: " + node.textContent.slice(0, 60));
  level = now;
}
if (!document.documentElement.lang || !document.title) faults.push("no language or title");
return [...new Set(faults)];
"""


@functools.cache
def answers_check():
    """The script that holds each answer of a page against its type in node/apps/console/types."""
    return subprocess.check_output(["sh", os.path.join(ANSWERS, "declared.sh")], text=True)


class Asker:
    """Questions as the console's pages ask them, with a cookie of their own."""

    def __init__(self, node, cookies=None):
        self.node, self.cookies, self.headers = node, dict(cookies or {}), {}
        context = ssl.create_default_context(cafile=os.path.join(node.dir, "web.crt"))
        self.connection = http.client.HTTPSConnection("127.0.0.1", node.web_port, timeout=30 * PATIENCE, context=context)

    def __call__(self, question, **fields):
        headers = {"Comity-Console": "1", "Content-Type": "application/x-www-form-urlencoded", **self.headers}
        if self.cookies:
            headers["Cookie"] = "; ".join("%s=%s" % each for each in self.cookies.items())
        for attempt in range(2):  # a connection that nobody used for a while has ended, as browsers know
            try:
                self.connection.request("POST", "/console/api/" + question, urllib.parse.urlencode(fields), headers)
                response = self.connection.getresponse()
                break
            except (http.client.RemoteDisconnected, ConnectionResetError, BrokenPipeError, ssl.SSLEOFError):
                self.connection.close()
                if attempt:
                    raise
        for name, value in response.getheaders():
            if name == "Set-Cookie":
                key, _, content = value.partition(";")[0].partition("=")
                self.cookies[key] = content
        return response.status, json.loads(response.read())

    def enter(self, name, role, *options, passphrase=PASSPHRASE):
        """A new user, who opens the link and chooses a passphrase."""
        link = self.node("user", "add", name, "--role", role, *options, "--json").value["link"].rsplit("/", 1)[1]
        check_equal(self("passphrase", link=link, passphrase=passphrase), (200, {}), "%s, %s, chooses a passphrase" % (name, role))
        return self


class Browser:
    """One Chromium with nobody logged in. What the pages did wrong is known at the end.

    It is the headless shell in one process: the same engine, for half the processor time. `whole` asks
    for the browser that people use, as figures and pictures need it. That one also stands in where the shell is missing."""

    def __init__(self, width=1280, height=860, whole=False):
        if webdriver is None or not shutil.which("chromedriver"):
            skip("python3-selenium and chromium-driver are not here: `make check-all` gets them")
        self.profile = tempfile.mkdtemp()
        self.serious = []  # what axe-core has found
        self.mismatches = set()
        answers_check()  # before there is a browser to close
        options = webdriver.ChromeOptions()
        for each in ("--no-sandbox", "--disable-dev-shm-usage", "--disable-gpu", "--lang=en-GB",
                     "--user-data-dir=" + self.profile,
                     "--disable-background-networking", "--disable-component-update", "--no-first-run",
                     "--force-device-scale-factor=1",
                     "--host-resolver-rules=MAP localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                     "--window-size=%d,%d" % (width, height)):
            options.add_argument(each)
        shell = None if whole or PICTURES else shutil.which("chromium-headless-shell")
        for each in ("--single-process", "--remote-debugging-pipe") if shell else ("--headless=new",):
            options.add_argument(each)
        options.binary_location = shell or shutil.which("chromium")
        options.set_capability("browserName", "chrome-headless-shell" if shell else "chrome")
        options.set_capability("acceptInsecureCerts", True)
        options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
        self.driver = webdriver.Chrome(service=Service(shutil.which("chromedriver")), options=options)
        self.driver.set_page_load_timeout(60 * PATIENCE)
        self._check_answers()

    def _check_answers(self):
        self.driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": answers_check()})

    def new_tab(self):
        self.driver.switch_to.new_window("tab")
        self._check_answers()

    def close(self):
        failed = sys.exc_info()[0] is not None  # the story's own failure is not to be hidden
        try:
            self.wrong()
        finally:
            self.driver.quit()
            shutil.rmtree(self.profile, ignore_errors=True)
        if MISMATCHES:
            with open(MISMATCHES, "a", encoding="utf-8") as file:
                file.writelines(each + "\n" for each in sorted(self.mismatches))
        elif not failed:
            check(not self.mismatches, "each answer fits its type in node/apps/console/types", *sorted(self.mismatches))
        if AXE:
            check_equal(self.serious, [], "axe-core has found nothing serious")

    def size(self, width, height=860):
        self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                                    {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600})

    def open(self, node, page=""):
        self.driver.get("https://127.0.0.1:%d/console/%s" % (node.web_port, page))

    def enter(self, node, name, role, *options):
        """A new user opens the link and chooses a passphrase. `role` may be a job."""
        kind = "--role" if role in ("reader", "analyst", "officer", "operator") else "--job"
        self.driver.get(node("user", "add", name, kind, role, *options, "--json").value["link"])
        must(lambda: self.all("input[type=password]"), 30, "the link asks for a passphrase", self.text)
        self.type(PASSPHRASE, Keys.TAB, PASSPHRASE, Keys.ENTER)
        self.ready()

    def ready(self):
        must(lambda: self.all("nav.pages") and self.all("main:not([aria-busy]) h1"), 30, "the page is there", self.text)

    def _find(self, selector, text):
        """The first such element in sight whose text begins so. An open dialog hides the rest of the page."""
        script = """const [selector, text] = arguments, root = [...document.querySelectorAll("dialog[open]")].pop() || document;
            return [...root.querySelectorAll(selector)].find(
                (each) => each.checkVisibility() && (each.innerText ?? each.textContent).trim().startsWith(text))"""
        return must(lambda: self.driver.execute_script(script, selector, text), 20, "the page offers '%s'" % text[:60], self.text)

    def click(self, text, within=""):
        """The link or button that begins so; `within` is a selector, such as "main"."""
        for last in (False, False, True):
            try:
                found = self._find("%s :is(a, button, summary, label)" % within, text)
                self.driver.execute_script("arguments[0].scrollIntoView({block: 'center'})", found)
                found.click()
                return
            except (StaleElementReferenceException, ElementClickInterceptedException):  # the page was drawn anew before the click
                if last:
                    raise

    def go(self, name):
        """By the navigation."""
        self.click(name, "nav.pages")
        must(lambda: any(each.startswith(name) for each in self.texts("main:not([aria-busy]) h1")), 20, name + " opens", self.text)

    def _choose(self, control, text):
        try:
            next(each for each in control.find_elements(By.TAG_NAME, "option") if each.text.startswith(text)).click()
        except (StaleElementReferenceException, StopIteration):  # the list is being filled
            return False
        return True

    def fill(self, label, text):
        """Replaces the text of the field with this label, as by pasting; in a list, chooses the entry that begins so."""
        control = self.driver.execute_script("return arguments[0].control", self._find("label", label))
        if control.tag_name == "select":
            must(lambda: self._choose(control, text), 20, "the list has '%s'" % text[:60], self.text)
        elif text.count("\n") > 50:  # insertText types line by line, which takes minutes
            self.driver.execute_script("""const [control, text] = arguments;
                control.focus();
                control.value = text;
                control.dispatchEvent(new Event("input", { bubbles: true }))""", control, text)
        else:
            self.driver.execute_script("arguments[0].focus(); arguments[0].select()", control)
            self.driver.execute_cdp_cmd("Input.insertText", {"text": text})

    def saved(self, press):
        """The path of the file that the browser saves after `press()`. It makes an empty file, then moves the real one over it."""
        folder = tempfile.mkdtemp(dir=self.profile)
        self.driver.execute_cdp_cmd("Browser.setDownloadBehavior", {"behavior": "allow", "downloadPath": folder})
        press()

        def whole():
            names = os.listdir(folder)
            if len(names) != 1 or names[0].startswith(".") or names[0].endswith(".crdownload"):
                return None
            path = os.path.join(folder, names[0])
            return os.path.getsize(path) > 0 and path
        return must(whole, 20, "a file is saved", self.text)

    def saved_text(self, button):
        with open(self.saved(lambda: self.click(button)), encoding="utf-8", newline="") as file:
            return file.read()

    def judge(self, name):
        """The page in sight has no fault of accessibility, light or dark, and fits a telephone."""
        for width, dark in ((390, True), (1280, False)) + ((390, False), (1280, True)) * bool(PICTURES):
            self.size(width)
            self.dark(dark)
            check_equal(self.faults(), [], "%s has no faults at %d pixels, %s" % (name, width, "dark" if dark else "light"))
            check_equal(self.driver.execute_script("return document.documentElement.scrollWidth > %d" % width), False, "and fits")
            if AXE:
                self.serious += [(name, width, *each) for each in self.axe()]
            if PICTURES:
                self.size(width, min(2400, max(860, self.driver.execute_script("return document.documentElement.scrollHeight"))))
                self.picture("%s-%d-%s" % (name, width, "dark" if dark else "light"))
        self.size(1280)
        self.dark(False)

    def text(self):
        """What is in sight. WebDriver's own `text` takes seconds for a long table."""
        return self.driver.execute_script("return document.body?.innerText ?? ''").replace("\t", " ").replace("\xa0", " ")

    def sees(self, *texts, seconds=20):
        for text in texts:
            must(lambda each=text: each in self.text(), seconds, "the page says '%s'" % text[:60], self.text)

    def all(self, selector):
        return self.driver.find_elements(By.CSS_SELECTOR, selector)

    def texts(self, selector):
        """In one step, so that the page cannot be drawn anew in between."""
        return self.driver.execute_script("return [...document.querySelectorAll(arguments[0])].map(e => e.innerText)", selector)

    def type(self, *keys):
        """To whatever has the focus, as a keyboard does."""
        webdriver.ActionChains(self.driver).send_keys(*keys).perform()

    def tab_to(self, text, most=80):
        """With the tabulator alone, to something that begins so."""
        for _ in range(most):
            self.type(Keys.TAB)
            if self.driver.switch_to.active_element.text.startswith(text):
                return True
        return False

    def picture(self, name):
        if PICTURES:
            self.driver.save_screenshot(os.path.join(PICTURES, name + ".png"))

    def faults(self):
        """Of accessibility."""
        return self.driver.execute_script(FAULTS)

    def axe(self):
        if not self.driver.execute_script("return 'axe' in window"):
            with open(AXE, encoding="utf-8") as file:
                self.driver.execute_cdp_cmd("Runtime.evaluate", {"expression": file.read()})
        found = self.driver.execute_async_script(
            "axe.run({resultTypes: ['violations'], preload: false}).then((all) => arguments[0](all.violations))")
        return [(each["id"], each["nodes"][0]["html"][:200]) for each in found if each["impact"] in ("serious", "critical")]

    def dark(self, on):
        self.driver.execute_cdp_cmd("Emulation.setEmulatedMedia",
                                    {"features": [{"name": "prefers-color-scheme", "value": "dark" if on else "light"}]})

    def wrong(self):
        """What the browser complained about: errors of scripts, violations of the Content-Security-Policy."""
        log = self.driver.get_log("browser")
        self.mismatches |= {json.loads(found[1]) for each in log if (found := re.search(r'"mismatch" (".*")$', each["message"]))}
        return [each for each in log if each["level"] in ("SEVERE", "WARNING")]
