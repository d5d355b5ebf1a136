#!/usr/bin/python3
"""The README's picture of the console: two days at one agency, told in half a minute by nodes whose clocks are set back.

tests/e2e/picture_console.py writes deploy/manual/console.png, with the program in build/."""
import collections
import os
import random
import struct
import uuid
import zlib

HOURS = [-46, -40, -34, -27, -22, -17, -12, -8, -5, -2, 0]  # when something comes, from now
os.environ["COMITY_CLOCK_OFFSET_MS"] = str(HOURS[0] * 3600000 - 60000)  # of keys and cards, too

import web  # noqa: E402
from browser import Browser, Keys  # noqa: E402
from lib import ROOT, check, check_equal, indicator, main, must, story  # noqa: E402

KINDS = {"domain": "[domain-name:value = '%s.example']", "ip": "[ipv4-addr:value = '198.51.%d.%d']",
         "url": "[url:value = 'https://%s.example/login']",
         "hash": "[file:hashes.'SHA-256' = '%064x']"}


def objects(seed, kind, count):
    """Indicators of one kind; their values are made up."""
    numbers = random.Random(seed)
    for _ in range(count):
        text = "%s-%06x" % (numbers.choice(["mail", "login", "cdn", "update", "docs"]), numbers.getrandbits(24))
        value = (numbers.randrange(256),
                 numbers.randrange(256)) if kind == "ip" else numbers.getrandbits(256) if kind == "hash" else text
        yield indicator(text, key=str(uuid.UUID(int=numbers.getrandbits(128))), pattern=KINDS[kind] % value, name=text)


def unfiltered(data, wide, deep):
    """The lines of a PNG picture with 8 bits a channel (PNG specification, 9.2)."""
    before = bytearray(wide * deep)
    for at in range(0, len(data), wide * deep + 1):
        kind, row = data[at], bytearray(data[at + 1:at + 1 + wide * deep])
        for i, value in enumerate(row) if kind else ():
            left, up, corner = row[i - deep] if i >= deep else 0, before[i], before[i - deep] if i >= deep else 0
            paeth = min((abs(up - corner), 0, left), (abs(left - corner), 1, up), (abs(left + up - 2 * corner), 2, corner))[2]
            row[i] = value + (0, left, up, (left + up) // 2, paeth)[kind] & 255
        yield bytes(row)
        before = row


def small(picture):
    """The same picture with the 200 colours that most of it has: a fourth of the size."""
    chunks, at = {}, 8
    while at < len(picture):
        size, name = struct.unpack(">I4s", picture[at:at + 8])
        chunks[name] = chunks.get(name, b"") + picture[at + 8:at + 8 + size]
        at += size + 12
    wide, high, _, kind = struct.unpack(">IIBB", chunks[b"IHDR"][:10])
    deep = 4 if kind == 6 else 3
    rows = [[row[i:i + 3] for i in range(0, len(row), deep)] for row in unfiltered(zlib.decompress(chunks[b"IDAT"]), wide, deep)]
    colours = [each for each, _ in collections.Counter(pixel for row in rows for pixel in row).most_common(200)]
    places = {pixel: min(range(len(colours)), key=lambda i, pixel=pixel: sum((a - b) ** 2 for a, b in zip(pixel, colours[i])))
              for pixel in {pixel for row in rows for pixel in row}}
    data = b"".join(b"\0" + bytes(places[pixel] for pixel in row) for row in rows)

    def chunk(name, content):
        return struct.pack(">I", len(content)) + name + content + struct.pack(">I", zlib.crc32(name + content))

    return (picture[:8] + chunk(b"IHDR", struct.pack(">IIBBBBB", wide, high, 8, 3, 0, 0, 0)) + chunk(b"PLTE", b"".join(colours)) +
            chunk(b"IDAT", zlib.compress(data, 9)) + chunk(b"IEND", b""))


@story
def picture(place):
    """What came, what rises, what waits."""
    node, police, ministry = nodes = place.mesh("cert.example", "police.example", "ministry.example", start=False)
    web.enable(node)
    node.root_key_away()
    for step, hour in enumerate(HOURS):
        for each in nodes:
            each.stop()
            each.env["COMITY_CLOCK_OFFSET_MS"] = str(hour * 3600000)
        place.start(*nodes)
        late = hour > -24
        police.publish_good(list(objects(step, "domain", 30 + 9 * (step % 4) + 70 * late)), "TLP:AMBER", [node])
        police.publish_good(list(objects(50 + step, "hash", 22 - 8 * late)), "TLP:GREEN", [node])
        ministry.publish_good(list(objects(100 + step, "ip", 25 + 5 * (step % 3))), "TLP:GREEN", [node])
        ministry.publish_good(list(objects(150 + step, "url", 8 + 14 * late)), "TLP:AMBER", [node])
        if step % 3 == 0:
            node.publish_good(list(objects(200 + step, "domain", 18)), "TLP:GREEN", [police, ministry])
    node("observed", "start", "--purpose", "find break-ins")
    node("match", "--remember", "-", input=b"10.0.0.7 GET http://update-5e11d0.example/load 200\n" * 30)
    ministry.publish_good([indicator("update-5e11d0.example")], "TLP:AMBER", [node])
    police.publish_good([indicator("portal.cert.example", pattern="[url:value = 'https://portal.cert.example/login']",
                                   name="A copy of a login page")], "TLP:GREEN", [node])
    police("request", "send", "--to", node.name, "--kind", "context", "--urgency", "immediate", "--text",
           "Is mail-04c1f2.example known to you, and from which campaign?")
    ministry("request", "send", "--to", node.name, "--kind", "sample", "--deadline", "2d", "--text",
             "A sample of the loader, if you have one")
    must(lambda: len(node("matter", "list", "--json").value["matters"]) >= 3, 30, "requests wait, and something was seen here",
         lambda: node("matter"))
    must(lambda: web.listens(node), 20, "the web process listens")
    link = node("user", "add", "anna", "--role", "officer", "--json").value["link"]
    page = Browser()
    try:
        page.size(1120, 690)
        page.driver.get(link)
        page.sees("Welcome, anna")
        page.type("correct horse battery staple", Keys.TAB, "correct horse battery staple", Keys.ENTER)
        page.sees("police.example", "Needs attention")
        path = os.path.join(ROOT, "deploy", "manual", "console.png")
        with open(path, "wb") as file:
            file.write(small(page.driver.get_screenshot_as_png()))
        check(os.path.getsize(path) < 50000, "a small picture of Today", os.path.getsize(path))
        check_equal(page.wrong(), [], "and nothing was wrong")
    finally:
        page.close()


if __name__ == "__main__":
    main()
