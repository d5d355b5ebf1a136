#!/usr/bin/python3
"""A fetched report about affected hosts goes to the members by itself. The server is on the loopback."""
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from fetch.serving import blocked, fetch, server  # noqa: E402
from lib import OK, REFUSED, check, check_equal, main, must, settle, story  # noqa: E402

NAME = "2026-04-02-event4_sinkhole-zz.csv"


def report(*hosts):
    rows = ["2026-04-02 03:00:00,tcp,%s,4711,64501,ZZ,,45.77.200.1,80,reedbed,loader\n" % host for host in hosts]
    return ("timestamp,protocol,src_ip,src_port,src_asn,src_geo,src_hostname,dst_ip,dst_port,infection,family\n" +
            "".join(rows)).encode()


def matters(node):
    return node("matter", "list", "--kind", "findings", "--json").value["matters"]


def holds(node, *hosts):
    def held():
        return sorted((row["address"], row["type"], row["tlp"]) for row in node("notify", "rows", "--json").value["rows"])
    must(lambda: held() == [(host, "infected-system", "TLP:AMBER") for host in hosts], 30, "%s holds %s" % (node.name, hosts), held)


@story
def notifies(place):
    cert, isp, uni = nodes = place.mesh("cert.example", "isp.example", "uni.example")
    cert("group", "create", "teams")
    cert("group", "add", "teams", isp.name, uni.name)
    for member in (isp, uni):
        must(lambda node=member: node("group", "join", "teams").code == 0, 30, member.name + " joins")
    settle(nodes)
    cert("notify", "load", "teams", place.path("routes.csv", b"45.10.0.0/16,isp.example\n45.20.0.0/16,uni.example\n"))
    served, day = [report("45.10.0.1", "45.20.0.1", "45.30.0.1", "no address")], time.gmtime().tm_yday
    with server(lambda request: (200, {}, served[-1])) as url:
        adding = ("add", "sinkhole", url + NAME, "--to", "group:teams")
        check("--to group:NAME" in fetch(cert, *adding[:4], "isp.example", "--notify")[1], "a report needs a group, or self")
        check("does not apply" in fetch(cert, *adding, "--notify", "--pap", "red")[1], "no marking is dropped in silence")
        code, row = fetch(cert, *adding, "--notify")
        check_equal((code, row["format"], row["objects"], row["refused"], [each["count"] for each in row["left_out"]]),
                    (OK, "report", 2, 1, [1]), "two rows go, one fits no entry, and one is unreadable", row)
        check("line 5" in row["refusals"][0]["text"], "which is named", row)
        holds(isp, "45.10.0.1")
        served.append(report("45.10.0.1", "45.10.0.2"))
        check_equal(fetch(cert, "now", "sinkhole")[0], OK, "the next report overlaps")
        holds(isp, "45.10.0.1", "45.10.0.2")
        holds(uni, "45.20.0.1")
        if day == time.gmtime().tm_yday:
            must(lambda: ["2 of 2" in each["cause"] for each in matters(isp)] == [True], 30, "a day has one matter")
        served.append(report())
        check_equal(fetch(cert, "now", "sinkhole")[0], OK, "a day without victims is no failure")
        for body in (b"<html><body>Please log in</body></html>", report("no address")):
            served.append(body)
            code, row = fetch(cert, "now", "sinkhole")
            check(code == REFUSED and row["error"], "what cannot be read is one", row)
        check("remove" in fetch(cert, *adding, "--tlp", "amber", "--replace")[1], "a report does not become a list")
    check_equal(fetch(cert, "remove", "sinkhole")[0], OK, "it is removed")
    settle(nodes)
    holds(isp, "45.10.0.1", "45.10.0.2")
    check_equal([blocked(node) for node in nodes], [[]] * 3, "nothing was blocked")


if __name__ == "__main__":
    main()
