#!/usr/bin/python3
"""The operator's MMDB files give rows their AS number and country, also in the engine's sandbox."""
import os
import struct
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
from lib import OK, REFUSED, check, check_equal, main, must, story  # noqa: E402


def packed(value):
    """A value of the MaxMind DB format. A tuple is (the type's number, its bytes)."""
    if isinstance(value, dict):
        return bytes([7 << 5 | len(value)]) + b"".join(packed(key) + packed(each) for key, each in value.items())
    kind, data = (2, value.encode()) if isinstance(value, str) else value
    return (bytes([kind << 5 | len(data)]) if kind < 8 else bytes([len(data), kind - 7])) + data


def database(first_byte, record):
    """An IPv4 database in which one /8 has this record."""
    nodes = b""
    for depth in range(8):
        sides = [8, 8]
        sides[first_byte >> 7 - depth & 1] = depth + 1 if depth < 7 else 8 + 16
        nodes += b"".join(side.to_bytes(3, "big") for side in sides)
    short = lambda number: (5, struct.pack(">H", number))  # noqa: E731
    return nodes + bytes(16) + packed(record) + b"\xab\xcd\xefMaxMind.com" + packed({
        "node_count": (6, b"\x08"), "record_size": short(24), "ip_version": short(4), "database_type": "made up",
                                                                                     "languages": (11, b""),
        "binary_format_major_version": short(2), "binary_format_minor_version": short(0), "build_epoch": (9, b"\x01"),
                                                                                     "description": {}})


@story
def routed(place):
    """A row that has neither is routed by them. One that has its own keeps it, and an unusable file stops the report."""
    a, b = place.mesh("agency.a", "agency.b")
    a("group", "create", "teams")
    a("group", "add", "teams", b.name)
    must(lambda: b("group", "join", "teams").code == OK, 30, "the partner joins")
    must(lambda: a("notify", "load", "teams", place.path("routes.csv", "AS64511,agency.b\nLI,agency.b\n")).code == OK, 30,
         "routes are loaded")
    report = place.path("report.csv", "timestamp,ip,asn\n" + "".join(
        "2026-04-02T10:00:00Z,%s\n" % row for row in ("45.1.2.3,", "46.1.2.3,", "47.1.2.3,", "45.1.2.4,64500")))

    def notify(**files):
        for name, content in files.items():
            with open(os.path.join(a.dir, name + ".mmdb"), "wb") as file:
                file.write(content)
        return a("notify", report, "--to", "group:teams", "--type", "infected-system", "--json", "--out", place.path("unsent.csv"))

    result = notify()
    check_equal(result.value["unrouted"], 4, "without the files no row finds its member", result)
    result = notify(asn=database(45, {"autonomous_system_number": (6, struct.pack(">I", 64511))}),
                    country=database(46, {"country": {"iso_code": "LI"}}))
    check_equal(result.value["unrouted"], 2, "with them, two do", result)
    rows = lambda: sorted((row["address"], row.get("asn"), row.get("country"))  # noqa: E731
                          for each in b("feed", "--type", "x-comity-findings", "--json").values if "object" in each
                          for row in each["object"]["rows"])
    must(lambda: rows() == [("45.1.2.3", 64511, None), ("46.1.2.3", None, "LI")], 20, "and the member gets what was looked up",
         rows)
    check_equal([a("show", address).text for address in ("45.9.9.9", "46.9.9.9", "47.9.9.9")],
                ["Network: AS64511\n", "Country: LI\n", ""], "an address can be asked about")
    result = notify(asn=b"a login page")
    check(result.code == REFUSED and b"asn.mmdb" in result.err + result.out, "a damaged file is named", result)
    check(b"asn.mmdb" in a("show", "46.9.9.9").err and a("show", "46.9.9.9").text == "Country: LI\n", "the other still answers")
    both = database(47, {"asn": "AS64511", "country": "Liechtenstein", "country_code": "LI"})
    check_equal(notify(asn=both, country=both).value["unrouted"], 3, "flat records route a row, too")
    check_equal(a("show", "47.9.9.9").text, "Network: AS64511\nCountry: LI\n", "with both of their fields")
    for fault, files in (("a file of the other kind", {"country": database(45, {"asn": "AS64511"})}),
                         ("a file whose records have another type", {"country": database(45, {"country": (6, b"\x01")})}),
                         ("a search tree that leads out of the file", {"country": both[:3] + b"\xff\xff\xff" + both[6:]})):
        report = place.path("report.csv", "timestamp,ip\n2026-04-02T10:00:00Z,145.1.2.3\n")
        result = notify(**files)
        check(result.code == REFUSED and b"country.mmdb" in result.err + result.out, fault + " is named", result)
        check(b"country.mmdb" in a("show", "145.1.2.3").err, "also by show")
    notify(country=database(46, {"country": "LI"}))
    check_equal(a("show", "46.9.9.9").text, "Country: LI\n", "the code may stand in the field country")
    check(b"mmdb" not in a("show", "2a00::1").err, "a file for IPv4 is not faulty for knowing no IPv6 address")
    os.remove(os.path.join(a.dir, "asn.mmdb"))
    os.symlink("gone.mmdb", os.path.join(a.dir, "asn.mmdb"))
    result = notify()
    check(result.code == REFUSED and b"link to nothing" in result.err + result.out, "a dead link is not a missing file", result)


main()
