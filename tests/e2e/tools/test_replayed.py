#!/usr/bin/python3
"""Tools that cannot run here: their requests, and what they do with the answers, as their sources have it."""
import ipaddress
import json
import os
import re
import sys
import time
import urllib.parse

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import OK, check, check_equal, main, must, story  # noqa: E402
from life import ADDRESSES, HASHES, NAMES, live, report  # noqa: E402
from web import Web, web_mesh  # noqa: E402


class Client:
    """Has the token and the settings of `token add --for`."""
    values = ADDRESSES

    def __init__(self, node, kind):
        name = type(self).__name__.lower()
        self.made = node("token", "add", name, "--for", kind, "--json").value
        self.web = Web(node, name, self.made["token"])

    def setting(self, pattern):
        """The path and query of an address in the settings."""
        return re.search(re.escape(self.made["url"]) + "(%s)" % pattern, self.made["settings"])[1]

    def attributes(self, asked, query=None):
        answer = self.web("/attributes/restSearch", query, "POST", json.dumps(asked).encode(), Accept="application/json",
                          Content_Type="application/json", Authorization=self.made["token"])
        return answer.value["response"]["Attribute"]

    def restart(self):
        self.web.connection.close()


class Graylog(Client):
    """HTTPJSONPathDataAdapter.java: the key is escaped and put into the URL. A path that the answer lacks is no hit."""
    values = ["http://files.example/get?%s=a%%20b||c/limit:0" % name for name in "abcd"]

    def knows(self, value):
        path = self.setting(r"\S+").replace("${key}", urllib.parse.quote(value, safe="*"))
        answer = self.web(path, Accept="application/json", Authorization=self.made["token"])
        return answer.status == 200 and [each["category"] for each in answer.value["response"]["Attribute"][:1]]


class OPNsense(Client):
    """filter/lib/alias/uri.py: the first word of each line. Any answer but 200 leaves the table as it is."""
    table: list[str] = []

    def knows(self, value):
        answer = self.web(self.setting(r"/lists/ipv4\.txt"), Accept="*/*")
        if answer.status == 200:
            self.table = [re.split(r"[\s,;|#]+", line)[0] for line in answer.body.decode().splitlines()]
        return any(ipaddress.ip_address(value) in ipaddress.ip_network(each) for each in self.table if each)


class PfSense(Client):
    """process_alias_urltable in pfsense-utils.inc: as OPNsense, but an answer without a byte leaves the table as it is, too."""
    table: list[str] = []

    def knows(self, value):
        answer = self.web(self.setting(r"/lists/all\.pfsense"), Accept="*/*")
        if answer.status == 200 and answer.body:
            self.table = [line.split("#")[0].split(" ")[0] for line in answer.body.decode().splitlines()]
        return any(ipaddress.ip_address(value) in ipaddress.ip_network(each) for each in self.table if each)


class Zeek:
    """Ascii.cc and intel/input.zeek: columns by the line #fields. Zeek only adds what it reads, so `knows` is a Zeek that has
    just been restarted."""
    values = NAMES

    def __init__(self, place, node):
        self.path = os.path.join(place.path("zeek"), "comity.intel")
        os.mkdir(os.path.dirname(self.path))
        with open(os.path.join(node.dir, "hooks.yaml"), "w") as file:
            file.write("version: 1\nhooks:\n  zeek:\n    file: %s\n    format: zeek\n    max-label: TLP:AMBER\n" % self.path)
        check_equal(node("hook", "reload").code, OK, "a hook writes Zeek's file")
        must(lambda: os.path.exists(self.path), 20, "which is there before the first value")

    def knows(self, value):
        with open(self.path) as file:
            lines = [line.removeprefix("#fields\t") for line in file.read().splitlines()]
        head, *rows = [line.split("\t") for line in lines if line and line[0] != "#"]
        items = [dict(zip(head, row)) for row in rows if len(row) >= len(head)]
        return (value, "Intel::DOMAIN") in [(item["indicator"], item["indicator_type"]) for item in items if item["meta.source"]]

    def restart(self):
        pass


class IntelMQ(Client):
    """bots/experts/misp/expert.py, with what PyMISP sends for its search."""

    def knows(self, value):
        asked = {"returnFormat": "json", "page": 1, "limit": 1, "value": value, "withAttachments": 0, "metadata": 0,
                 "enforceWarninglist": 0, "includeEventUuid": 0, "includeEventTags": 0, "sgReferenceOnly": 0, "includeContext": 0,
                 "headerless": 0, "includeSightings": 0, "includeDecayScore": 0, "includeCorrelations": 0, "excludeDecayed": 0}
        return [(each["uuid"], each["Event"]["uuid"]) for each in self.attributes(asked)]


class Wazuh(Client):
    """custom-misp_file_hashes.py: the three hashes of a file in one search."""
    values = HASHES

    def knows(self, value):
        asked = {"value": [value, "1" * 40, "2" * 64], "type": ["md5", "sha1", "sha256"], "to_ids": 1, "includeEventTags": 0,
                 "includeProposals": 0, "includeContext": 0, "withAttachments": 0, "returnFormat": "json", "page": 1, "limit": 1}
        return [(each["type"], each["timestamp"], each["uuid"], each["Event"]["uuid"]) for each in self.attributes(asked)]


class Elastic(Client):
    """ti_misp's httpjson.yml.hbs: pages until one is empty. The last attribute's timestamp is the cursor, which is stored."""
    keeps_copies = True
    copies: frozenset[str] = frozenset()
    cursor = str(int(time.time()) - 5 * 86400)

    def knows(self, value):
        asked = {"to_ids": 1, "page": 1, "limit": 2, "returnFormat": "json", "timestamp": self.cursor, "includeDecayScore": True,
                 "order": "timestamp"}
        while page := self.attributes(asked, {"timestamp": asked["timestamp"]}):
            self.copies |= {each["value"] for each in page}
            self.cursor = page[-1]["timestamp"]
            asked["page"] += 1
        return value in self.copies


class OpenCTI(Client):
    """Its TAXII ingester: one page a poll, by `next`, and then by the last date in milliseconds. Both are stored."""
    keeps_copies = True
    copies: frozenset[str] = frozenset()
    position: dict[str, str] = {}

    def knows(self, value):
        answer = self.web(self.setting("/taxii2/api/") + "collections/all/objects/", self.position,
                          Authorization="Bearer " + self.made["token"])
        self.copies |= {each["pattern"] for each in answer.value["objects"] if "pattern" in each}
        if answer.value["more"]:
            self.position = dict(self.position, next=answer.value["next"])
        elif answer.value["objects"]:
            self.position = {"added_after": answer.headers["x-taxii-date-added-last"][:23] + "Z"}
        return report(value)["pattern"] in self.copies


@story
def a_day(place):
    """Each follows the node through restarts, a recall and a day."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    live(place, node, partner, [Graylog(node, "graylog"), IntelMQ(node, "intelmq"), Wazuh(node, "wazuh"), Elastic(node, "elastic"),
                                OpenCTI(node, "opencti"), OPNsense(node, "firewall"), PfSense(node, "firewall"), Zeek(place, node)])


@story
def keys_are_texts(place):
    """Graylog looks up what stands in a log, and there no character is an operator."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    graylog = Graylog(node, "graylog")
    partner.publish_good([report("listed.example"), report("http://shop.example/100%")], "green", [node])
    must(lambda: graylog.knows("listed.example"), 20, "a reported name is a hit")
    check(graylog.knows("http://shop.example/100%"), "so is a URL with a percent sign")
    keys = ["%", "%.example", "!other.example", "other.example||listed.example", ""]
    check_equal([key for key in keys if graylog.knows(key)], [], "and nothing else is")


@story
def last_address(place):
    """A firewall also unblocks the last address of its list."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    firewalls, only = [OPNsense(node, "firewall"), PfSense(node, "firewall")], ADDRESSES[0]
    partner.publish_good([report(only), report(NAMES[0])], "green", [node])
    must(lambda: all(each.knows(only) for each in firewalls), 20, "both block it")
    check_equal(partner("recall", report(only)["id"], "--reason", "wrong").code, OK, "it is recalled")
    must(lambda: not any(each.knows(only) for each in firewalls), 20, "neither blocks it")


main()
