#!/usr/bin/python3
"""A file in a code page is refused at each door until its encoding is named, and then keeps its letters."""
import gzip
import io
import os
import sys
import zipfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import web  # noqa: E402
from browser import Asker, Browser  # noqa: E402
from lib import OK, REFUSED, check, check_equal, main, must, story  # noqa: E402

NAME = "Ελένη Δοκιμή"


def table(domain):
    return f"domain;note\r\nplain.{domain};x\r\n{domain};{NAME}\r\n".encode("cp1253")


def zipped(files):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return data.getvalue()


def noted(node, domain):
    return [each["object"].get("description") for each in node.feed() if f"'{domain}'" in each["object"].get("pattern", "")]


@story
def commands(place):
    """The name applies inside every container, but not to a file with a byte order mark."""
    node, partner = place.mesh("cert.example", "police.example")
    marked = table("marked.example").decode("cp1253").encode("utf-16")
    for domain, data in (("file.example", table("file.example")), ("gzip.example", gzip.compress(table("gzip.example"))),
                         ("marked.example", zipped({"Ω.csv": table("zip.example"), "b.csv": marked}))):
        words = ("publish", place.path(domain, data), "--member", "*.csv", "--tlp", "green", "--to", partner.name)
        result = node(*words)
        check(result.code == REFUSED and b"line 3" in result.out + result.err and b"--encoding" in result.out + result.err and
              not noted(node, "plain." + domain), "all of it is refused, with the line and the option", result)
        check_equal((node(*words, "--encoding", "windows-1253").code, noted(node, domain)), (OK, [NAME]), "named, it is read")
    check_equal(noted(node, "zip.example"), [NAME], "also an archive's other file")

    head = b"From: a@lure.example\nSubject: x\nMIME-Version: 1.0\nContent-Type: text/plain%s\n\n"
    body = f"{NAME} uses gate[.]example.\n".encode("cp1253")
    for charset, words in ((b"; charset=windows-1253", ("--encoding", "koi8-r")), (b"", ("--encoding", "windows-1253"))):
        result = node("extract", place.path("mail.eml", head % charset + body), *words)
        check(NAME in result.text, "a mail's part has the encoding that it names, or else the operator's", result)

    url = "http://pages.hoster.example/~user/a.html"
    for label, codec, word in (("Shift_JIS", "cp932", "①不正"), ("iso-8859-1", "cp1252", "5 €"), ("ks_c_5601-1987", "cp949", "똠방"),
                               ("gb2312", "gbk", "镕"), ("iso-2022-jp", "iso2022_jp", "東京"), ("us-ascii", "utf-8", "Grüße")):
        line = f"{word} uses {url} now.\n"
        page = f"<!doctype html><html><meta charset={label}><body><p>{line}</p></body></html>"
        for name, data in (("mail.eml", head % (b"; charset=" + label.encode()) + line.encode(codec)),
                           ("page.html", page.encode(codec))):
            result = node("extract", place.path(name, data))
            check(f"{url},{word} uses" in result.text, f"{label} in {name} means what it does in a browser", result)


@story
def console(place):
    """The page sends the file's bytes, and the web process converts them inside its sandbox."""
    node, partner = place.mesh("cert.example", "police.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    place.start(node, partner)
    must(lambda: web.listens(node), 20, "the web process listens", node.log_tail)
    anna = Asker(node).enter("anna", "analyst", "--may", "share")
    answer = anna("share", step="read", text=table("form.example"), tlp="green", encoding="morse")[1]
    check_equal(answer.get("id"), "console.encoding", "an unknown encoding is refused", answer)
    page = Browser()
    try:
        page.enter(node, "berta", "analyst", "--may", "share")
        page.go("Share")
        page.all("input[type=file]")[0].send_keys(place.path("table.csv", table("form.example")))
        page.sees("Encoding", "not UTF-8: name the encoding")
        next(each for each in page.all("select[name=encoding] option") if each.text == "windows-1253").click()
        must(lambda: "form.example" in "".join(page.texts(".review")), 20, "the table is read", page.text)
        page.click(partner.name, ".recipients")
        must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "it can be sent", page.text)
        page.click("Send", ".sending")
        must(lambda: noted(partner, "form.example") == [NAME], 20, "the partner gets its letters", page.text)
    finally:
        page.close()


main()
