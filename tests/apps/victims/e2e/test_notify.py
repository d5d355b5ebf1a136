#!/usr/bin/python3
"""A national team tells five members of their infected hosts, between real nodes of two releases."""
import csv
import io
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
from lib import check, check_equal, main, must, settle, story, wait_until  # noqa: E402
from versions import Version, released  # noqa: E402
from web import Web, enable, start, token  # noqa: E402

ROWS = 5000
HEADER = "timestamp,protocol,src_ip,src_port,src_asn,src_geo,src_hostname,dst_ip,dst_port,infection,family"
SENSOR = "45.77.200.1"


class Member(Version):
    def must(self, *words):
        done = self(*words)
        assert done.code == 0, str(done)
        return done

    def parts(self):
        """The objects with findings that this node can read, whatever it makes of them."""
        return [each["object"] for each in self("feed", "--type", "x-comity-findings", "--json").values if "object" in each]

    def hosts(self):
        return sorted((row["address"], row["port"], row["seen"][:19]) for part in self.parts() for row in part["rows"])


def report():
    """A sinkhole's day, and who answers for each of its rows. Two customers share an address now and then."""
    places = (("45.10.%d.%d", 64501, "", "provider"), ("45.10.%d.%d", 64501, "", "provider"),
              ("45.20.%d.%d", 64502, "", "university"),
              ("45.30.%d.%d", 64503, "pc.ward.hospital.example", "hospital"), ("45.40.%d.%d", 64504, "", "older"),
              ("45.50.%d.%d", 64505, "", None))
    lines, wanted = [HEADER], {}
    for number in range(ROWS):
        form, asn, name, member = places[number % len(places)]
        address, seen = form % (number // 200, number // 12 % 200 + 1), "2026-04-02T%02d:%02d:%02d" % (number // 3600,
                                                                                                       number // 60 % 60,
                                                                                                       number % 60)
        if address.startswith("45.10.3."):
            member = "hospital"  # a customer of the provider, with a narrower claim
        lines.append("%s,tcp,%s,%d,%d,ZZ,%s,%s,80,reedbed,loader" % (seen.replace("T", " "), address, 1024 + number, asn, name,
                                                                     SENSOR))
        wanted.setdefault(member, []).append((address, 1024 + number, seen))
    return "\n".join(lines) + "\n", {member: sorted(rows) for member, rows in wanted.items()}


def community(place):
    nodes = [Member(place, name) for name in ("cert", "provider", "university", "hospital", "greedy")]
    nodes.append(Member(place, "older", released()))
    cert, *members = nodes
    for node in nodes:
        node.trust(*[other for other in nodes if other is not node])
    place.start(*nodes)
    cert.must("group", "create", "teams")
    cert.must("group", "add", "teams", *[member.name for member in members])
    claims = (("--networks", "45.10.0.0/16"), ("--asns", "64502"), ("--networks", "45.10.3.0/24,45.30.0.0/16"),
              ("--networks", "0.0.0.0/0,0.0.0.0/1,128.0.0.0/1,::/0"), ("--networks", "45.40.0.0/16"))
    for member, claim in zip(members, claims):
        assert wait_until(lambda node=member: node("group", "join", "teams").code == 0, 30)
        member.must("group", "profile", "teams", *claim)
    for value, member in (("45.10.0.1", "provider"), ("AS64502", "university"), ("45.10.3.1", "hospital"), ("45.50.0.1", "greedy"),
                          ("45.40.0.1", "older")):
        must(lambda value=value, member=member: member in cert("who", value).text, 30, "the claim of %s arrives" % member)
    return nodes


def table(cert, sent):
    return {row["agency"]: (row["sent"], row["received"], row["handled"], row["not_ours"], row["silent"])
            for row in cert.must("notify", "status", sent, "--json").value["members"]}


@story
def five_members(place):
    cert, provider, university, hospital, greedy, older = nodes = community(place)
    text, wanted = report()
    sending = ("notify", place.path("2026-04-02-event4_sinkhole-zz.csv", text.encode()), "--to", "group:teams", "--out",
               place.path("unsent.csv"))
    cert.publish_good(b"hostile-one.example\n", "TLP:GREEN", nodes[1:])
    for node in nodes:
        must(lambda node=node: "hostile-one" in node("export", "list").text, 30, "%s blocks an indicator" % node.name)
    blocked = [node.must("export", "list").text for node in nodes]
    check_equal(cert(*sending).code, 3, "claims alone route nothing")
    cert.must("notify", "review", "teams", "--accept", cert.must("notify", "review", "teams", "--json").value["code"])

    sent = cert.must(*sending, "--json").value
    check_equal({row["agency"]: row["sent"] for row in sent["members"]},
                {name: len(rows) for name, rows in wanted.items() if name}, "each member's count")
    with open(place.path("unsent.csv"), encoding="utf-8") as file:
        check_equal(sorted(int(row["port"]) for row in csv.DictReader(file)), sorted(row[1] for row in wanted[None]),
                    "the other rows are written out")
    for node in (provider, university, hospital, older):
        must(lambda node=node: node.hosts() == wanted[node.name], 60, "%s holds exactly its rows" % node.name)
    settle(nodes)
    check_equal(greedy.hosts(), [], "the member that claims everything has none")
    check(not any(node.contains(b"pc.ward.hospital.example") for node in (greedy, provider, older)),
          "nor do the files of those that relay")
    check_equal([node.must("export", "list").text for node in nodes], blocked, "no block list has changed")
    check_equal([node("search", wanted[node.name][0][0]).code for node in (provider, older)], [1, 1], "a victim is no indicator")
    check_equal(cert.must(*sending, "--json").value["sent"], 0, "no row goes twice")

    must(lambda: len(hospital.must("matter", "list", "--kind", "findings", "--json").value["matters"]) == 1, 30,
         "a member has one matter")
    exported = list(csv.DictReader(io.StringIO(hospital.must("notify", "export").text)))
    check_equal((len(exported), {(row["type"], row["family"]) for row in exported}),
                (len(wanted["hospital"]), {("infected-system", "loader")}), "its export")
    provider.must("notify", "mark", sent["id"], "handled")
    foreign = hospital.must("notify", "mark", sent["id"], "not-ours", "--about", "45.10.3.0/24", "--json").value["marked"]
    counts = {name: len(rows) for name, rows in wanted.items()}
    expected = {"provider": (counts["provider"],) * 3 + (0, 0),
                "university": (counts["university"],) * 2 + (0, 0, counts["university"]),
                "hospital": (counts["hospital"],) * 2 + (0, foreign, counts["hospital"] - foreign),
                "older": (counts["older"],) * 2 + (0, 0, counts["older"])}
    must(lambda: foreign > 0 and table(cert, sent["id"]) == expected, 60, "the sender sees who has acted")

    older.must("notify", "mark", sent["id"], "handled")
    must(lambda: table(cert, sent["id"])["older"][2] == counts["older"], 60, "the member of the last release answers too")
    cert.must("publication", "recall", sent["id"], "--reason", "the sensor's clock was wrong")
    for node in nodes:
        must(lambda node=node: not node.parts() and not node.must("notify", "list", "--json").value["notifications"], 60,
             "the recall reaches %s" % node.name)


@story
def constituent(place):
    """A school without a node fetches its rows."""
    cert = Member(place, "cert")
    enable(cert)
    start(place, cert, link=False)
    cert.must("group", "create", "teams")
    cert.must("notify", "load", "teams", place.path("routes.csv", b"45.0.0.0/8,cert\n"))
    text, wanted = report()
    cert.must("notify", place.path("2026-04-02-event4_sinkhole-zz.csv", text.encode()), "--to", "group:teams")
    school = Web(cert, "school", token(cert, "school", "--about", "45.20.0.0/16"))

    def rows(**query):
        return list(csv.DictReader(io.StringIO(school("/findings.csv", query).body.decode())))

    must(lambda: sorted((row["ip"], int(row["port"]), row["seen"][:19]) for row in rows()) == wanted["university"], 30,
         "its table has its rows")
    check_equal(rows(about="45.10.0.0/16"), [], "a filter gives no others")
    check_equal({row["family"] for row in rows(about="45.20.0.1")}, {"loader"}, "with all their columns")
    first = school("/api/v1/findings", {"limit": 1}).value["items"][0]
    check_equal((first["address"], "sender" in first), ("45.20.0.1", False), "the API gives them without their sender")
    for path in ("/taxii2/", "/lists/ipv4.txt", "/feed.jsonl", "/misp/manifest.json", "/api/v1/status", "/api/v1/objects",
                 "/api/v1/notifications", "/api/v1/findings?sender=cert"):
        check_equal(school(path).status, 403, "it does not get " + path)
    check_equal(Web(cert, "firewall", token(cert, "firewall"))("/findings.csv").status, 403, "another token gets no findings")


main()
