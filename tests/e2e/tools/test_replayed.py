#!/usr/bin/python3
"""The tools of replays.py, against real nodes."""
import json
import os
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import replays  # noqa: E402
from lib import LATELY, OK, check, check_equal, main, must, story  # noqa: E402
from life import ADDRESSES, NAMES, a_day_later, live, report  # noqa: E402
from web import Web, start, token, web_mesh  # noqa: E402


@story
def a_day(place):
    """Each follows the node through restarts, a recall and a day."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    live(place, node, partner, [client(node) for client in replays.CLIENTS] + [replays.Zeek(place, node)])


@story
def submitters(place):
    """Splunk's CTIS app (common.py) posts a bundle, MISP (taxii_push.py) an envelope. They log in anew, and send all again."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    secret = token(node, "soc", "--read", "--write", "--publish-to", "agency.b", "--rate", "10000")
    tools = [("CTIS", NAMES, {"type": "bundle", "id": "bundle--%s" % uuid.uuid4()}), ("MISP", ADDRESSES, {})]

    def submit(count, wanted, when):
        for name, values, wrapper in tools:
            web, body = Web(node, "soc", secret), dict(wrapper, objects=[report(value) for value in values[:count]])
            status = web(web.collection("green") + "objects/", method="POST", body=json.dumps(body).encode()).value
            must(lambda: web("/taxii2/api/status/%s/" % status["id"]).value["status"] == "complete", 20, name + " submits " + when)
            must(lambda: [partner.finds(value) for value in values] == wanted, 30, "and the partner has what stands")

    submit(2, [True, True, False, False], "after the start")
    node.stop()
    start(place, node, link=False)
    for _, values, _ in tools:
        check_equal(node("recall", report(values[1])["id"], "--reason", "wrong").code, OK, "a value is recalled")
    submit(3, [True, False, True, False], "after the node's restart and the recall")
    a_day_later(place, node, partner)
    submit(4, [True, False, True, True], "a day later")


@story
def never_blocked(place):
    """A tool that alerts on all that it gets does not get a public resolver that was published with a bad address."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    resolver = dict(report("8.8.8.8"), pattern="[ipv4-addr:value = '8.8.8.8']")
    partner.publish_good([report(ADDRESSES[0]), resolver], "green", [node])
    for client in (replays.ElasticAttributes, replays.ElasticEvents, replays.Misp2Sentinel, replays.ZeekPackage):
        tool = client(node)
        must(lambda tool=tool: tool.knows(ADDRESSES[0]), 20, "%s has the address" % client.__name__)
        check(not tool.knows("8.8.8.8"), "and not the resolver")
    check_equal([[each["value"] for each in event["Attribute"]] for event in tool.events({"to_ids": 0})], [["8.8.8.8"]],
                "which comes alone where it is asked for")


@story
def older_stix(place):
    """OpenCTI's connector taxii2 comes to an end of pages that begin with objects of STIX 2.0."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    names = ["old%d.example" % number for number in range(25)]
    objects = [{key: value for key, value in report(name, labels=["malicious-activity"]).items()
                if key not in ("spec_version", "pattern_type", "indicator_types")} for name in names]
    node.publish_good(json.dumps({"type": "bundle", "id": "bundle--%s" % uuid.uuid4(), "spec_version": "2.0", "objects": objects}),
                      "green", [partner])
    connector = replays.OpenCTITaxii(node)
    check_equal([name for name in names if not connector.knows(name)], [], "it has them all")
    page = connector.web(connector.path + "objects/")
    check_equal(partner.publish(page.body, "green", [node]).code, OK, "and a node can publish such a page")


@story
def bare_object(place):
    """OpenCTI's connector misp-feed gets past an object whose author named no meta-category."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    attribute = {"uuid": str(uuid.uuid4()), "type": "domain", "object_relation": "domain", "to_ids": True, "value": NAMES[0]}
    event = {"uuid": str(uuid.uuid4()), "info": "Bare", "date": "2026-01-01", "timestamp": str(LATELY),
             "Object": [{"uuid": str(uuid.uuid4()), "name": "domain-ip", "Attribute": [attribute]}]}
    node.publish_good(json.dumps({"Event": event}), "green", [partner])
    connector = replays.OpenCTIFeed(node)
    must(lambda: connector.knows(NAMES[0]), 10, "it has the object's value")


@story
def keys_are_texts(place):
    """Graylog looks up what stands in a log, and there no character is an operator."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    graylog = replays.Graylog(node)
    partner.publish_good([report("listed.example"), report("http://shop.example/100%")], "green", [node])
    must(lambda: graylog.knows("listed.example"), 20, "a reported name is a hit")
    check(graylog.knows("http://shop.example/100%"), "so is a URL with a percent sign")
    keys = ["%", "%.example", "!other.example", "other.example||listed.example", ""]
    check_equal([key for key in keys if graylog.knows(key)], [], "and nothing else is")


@story
def last_address(place):
    """A firewall also unblocks the last address of its list."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    firewalls, only = [replays.OPNsense(node), replays.PfSense(node)], ADDRESSES[0]
    partner.publish_good([report(only), report(NAMES[0])], "green", [node])
    must(lambda: all(each.knows(only) for each in firewalls), 20, "both block it")
    check_equal(partner("recall", report(only)["id"], "--reason", "wrong").code, OK, "it is recalled")
    must(lambda: not any(each.knows(only) for each in firewalls), 20, "neither blocks it")


main()
