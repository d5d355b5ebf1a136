"""replays: tools that cannot run in the tests: their requests, and what they do with the answers, as their sources have it.
README.md in this folder names the version of each source."""
import ipaddress
import json
import os
import re
import urllib.parse

from lib import OK, check_equal, must
from life import DAY_S, HASHES, NAMES, Tool, moment, now
from misp.subscriber import Subscriber
from web import Web

PAGES_MAX = 50
# What PyMISP adds to every search.
PYMISP = {"returnFormat": "json", "withAttachments": 0, "metadata": 0, "enforceWarninglist": 0, "includeEventUuid": 0,
          "includeEventTags": 0, "sgReferenceOnly": 0, "includeContext": 0, "headerless": 0, "includeSightings": 0,
          "includeDecayScore": 0, "includeCorrelations": 0, "excludeDecayed": 0}


def in_networks(value, networks):
    return any(ipaddress.ip_address(value) in ipaddress.ip_network(each) for each in networks if each)


def attributes_of(event):
    return event["Attribute"] + [each for holder in event.get("Object", []) for each in holder["Attribute"]]


def page_numbers():
    yield from range(1, PAGES_MAX)
    raise RuntimeError("the pages come to no end")


class Client(Tool):
    """Has the token and the settings of `token add --for KIND`. `stored` outlasts a restart, and `memory` does not."""
    kind: str

    def __init__(self, node):
        self.node, self.stored, self.memory, name = node, {}, {}, type(self).__name__.lower()
        self.made = node("token", "add", name, "--for", self.kind, "--rate", "10000", "--json").value
        self.web = Web(node, name, self.made["token"])

    def setting(self, pattern):
        """The path and query of an address in the settings."""
        return re.search(re.escape(self.made["url"]) + "(%s)" % pattern, self.made["settings"])[1]

    def search(self, path, asked, query=None):
        answer = self.web(path, query, "POST", json.dumps(asked).encode(), Accept="application/json",
                          Content_Type="application/json", Authorization=self.made["token"])
        return answer.value["response"]

    def attributes(self, asked, query=None):
        return self.search("/attributes/restSearch", asked, query)["Attribute"]

    def events(self, asked, query=None):
        return [each["Event"] for each in self.search("/events/restSearch", asked, query)]

    @staticmethod
    def paged(search, asked, query=None):
        """Asks for page after page, until one is empty."""
        for number in page_numbers():
            page = search(dict(asked, page=number), query)
            if not page:
                return
            yield from page

    def restart(self):
        self.web.connection.close()
        self.memory = {}

    def reset(self):
        self.restart()
        self.stored = {}


class Collector(Client):
    """Adds what `poll` yields to its copies: values, each with the time of its end, if it has one."""
    keeps_copies = True

    def poll(self):
        raise NotImplementedError

    def knows(self, value):
        copies = self.stored.setdefault("copies", {})
        polled = dict(self.poll())
        copies.update({key: end for key, end in polled.items() if not end or end > moment(now(self.node))})
        return value in copies

    @staticmethod
    def indicators(objects):
        return [(each["pattern"].split("'")[-2], each.get("valid_until")) for each in objects if each["type"] == "indicator"]


# --- tools that look values up, or read a whole list ---

class Graylog(Client):
    """HTTPJSONPathDataAdapter.java: the key is escaped and put into the URL. A path that the answer lacks is no hit."""
    kind = "graylog"
    values = ["http://files.example/get?%s=a%%20b||c/limit:0" % name for name in "abcd"]

    def knows(self, value):
        path = self.setting(r"\S+").replace("${key}", urllib.parse.quote(value, safe="*"))
        answer = self.web(path, Accept="application/json", Authorization=self.made["token"])
        return answer.status == 200 and [each["category"] for each in answer.value["response"]["Attribute"][:1]]


class OPNsense(Client):
    """filter/lib/alias/uri.py: the first word of each line. Any answer but 200 leaves the table as it is."""
    kind = "firewall"

    def knows(self, value):
        answer = self.web(self.setting(r"/lists/ipv4\.txt"), Accept="*/*")
        if answer.status == 200:
            self.stored["table"] = [re.split(r"[\s,;|#]+", line)[0] for line in answer.body.decode().splitlines()]
        return in_networks(value, self.stored.get("table", []))


class PfSense(Client):
    """process_alias_urltable in pfsense-utils.inc: as OPNsense, but an answer without a byte leaves the table as it is, too."""
    kind = "firewall"

    def knows(self, value):
        answer = self.web(self.setting(r"/lists/all\.pfsense"), Accept="*/*")
        if answer.status == 200 and answer.body:
            self.stored["table"] = [line.split("#")[0].split(" ")[0] for line in answer.body.decode().splitlines()]
        return in_networks(value, self.stored.get("table", []))


class Zeek(Tool):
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


class IntelMQ(Client):
    """bots/experts/misp/expert.py, with what PyMISP sends for its search."""
    kind = "intelmq"

    def knows(self, value):
        asked = dict(PYMISP, page=1, limit=1, value=value)
        return [(each["uuid"], each["Event"]["uuid"]) for each in self.attributes(asked)]


class Wazuh(Client):
    """custom-misp_file_hashes.py: the three hashes of a file in one search."""
    kind, values = "wazuh", HASHES

    def knows(self, value):
        asked = {"value": [value, "1" * 40, "2" * 64], "type": ["md5", "sha1", "sha256"], "to_ids": 1, "includeEventTags": 0,
                 "includeProposals": 0, "includeContext": 0, "withAttachments": 0, "returnFormat": "json", "page": 1, "limit": 1}
        return [(each["type"], each["timestamp"], each["uuid"], each["Event"]["uuid"]) for each in self.attributes(asked)]


class Cortex(Client):
    """analyzers/MISP/mispclient.py: a search for events, of which it shows the related ones."""
    kind = "cortex"

    def knows(self, value):
        asked = dict(PYMISP, value=value, type=["ip-src", "ip-dst", "domain|ip", "ip-src|port", "ip-dst|port"])
        return [(each["uuid"], each["RelatedEvent"]) for each in self.events(asked)]


class SplunkAttributes(Client):
    """misp42's mispgetioc, with last=7d."""
    kind = "splunk"

    def knows(self, value):
        asked = {"last": "7d", "returnFormat": "json", "withAttachments": False, "includeEventUuid": True, "deleted": False,
                 "enforceWarninglist": True, "includeEventTags": True, "includeSightings": True, "limit": 1000}
        return value in [each["value"] for each in self.paged(self.attributes, asked)]


class SplunkEvents(Client):
    """misp42's mispgetevent, with last=7d and getioc. It removes two members that MISP always sends."""
    kind = "splunk"

    def knows(self, value):
        asked = {"last": "7d", "returnFormat": "json", "withAttachments": False, "enforceWarninglist": True,
                 "excludeLocalTags": True, "includeSightingdb": True, "limit": 1000}
        events = list(self.paged(self.events, asked))
        for event in events:
            del event["Galaxy"], event["RelatedEvent"]
        return value in [each["value"] for event in events for each in attributes_of(event)]


class Misp(Client):
    """A MISP that subscribes to the feed."""
    kind = "misp"

    def read(self, name):
        return self.web(self.setting("/misp/others") + "/" + name, Accept="*/*", Authorization="Bearer " + self.made["token"]).value

    def knows(self, value):
        return value in self.stored.setdefault("server", Subscriber(self.read)).fetch().detects()


class Traefik(Client):
    """handleStreamCache in its CrowdSec plugin: first `new`, then `deleted`, by their texts. A ban ends with its duration."""
    kind = "crowdsec"

    def knows(self, value):
        query = {"startup": "false" if self.memory else "true"}
        answer = self.web("/v1/decisions/stream", query, Accept=None, Authorization=None, X_Api_Key=self.made["token"]).value
        ends = self.memory.setdefault("ends", {})
        for each in answer["new"] or []:
            hours, minutes, seconds = map(int, re.findall(r"\d+", each["duration"]))
            ends[each["value"]] = now(self.node) + 3600 * hours + 60 * minutes + seconds
        for each in answer["deleted"] or []:
            ends.pop(each["value"], None)
        return ends.get(value, 0) > now(self.node)


# --- tools that keep copies ---

class ZeekPackage(Collector):
    """zeekjs-misp's searchAttributes. It joins the types with commas, and a restart of Zeek empties the table."""
    kind, values = "zeek", NAMES

    def poll(self):
        asked = {"tags": [], "to_ids": 1, "eventid": [], "type": "!yara,!malware-sample,!ssdeep,!pattern-in-traffic,!btc"}
        return [(each["value"], None) for each in self.attributes(asked) if int(each["Event"]["id"])]

    def restart(self):
        super().restart()
        self.stored = {}


class Misp2Sentinel(Collector):
    """script.py: the events that pass the printed filter; of their attributes it uploads those with to_ids."""
    kind = "misp2sentinel"

    def poll(self):
        asked = dict(PYMISP, published=1, publish_timestamp="14d", includeEventTags=1, limit=100)
        events = self.paged(self.events, asked)
        return [(each["value"], None) for event in events for each in attributes_of(event) if each["to_ids"]]


class ElasticAttributes(Collector):
    """ti_misp's stream threat_attributes, with the printed filter and small pages. The last timestamp is the cursor."""
    kind = "elastic"

    def found(self, asked, query):
        return [(each["timestamp"], each) for each in self.paged(self.attributes, dict(asked, includeDecayScore=True), query)]

    def poll(self):
        since = self.stored.get("cursor", str(int(now(self.node)) - 5 * DAY_S))
        asked = {"to_ids": 1, "limit": 2, "returnFormat": "json", "timestamp": since, "order": "timestamp"}
        for self.stored["cursor"], attribute in self.found(asked, {"timestamp": since}):
            yield attribute["value"], None


class ElasticEvents(ElasticAttributes):
    """ti_misp's stream threat: a document for each attribute of an event. The last event's timestamp is the cursor."""

    def found(self, asked, query):
        return [(event["timestamp"], each) for event in self.paged(self.events, asked, query) for each in attributes_of(event)]


class ElasticTaxii(Collector):
    """ti_custom's cel.yml.hbs: each poll asks for the initial interval, and goes on by `next` alone."""
    kind = "elastic"

    def poll(self):
        query = {"added_after": moment(now(self.node) - 5 * DAY_S)}
        for _ in page_numbers():
            answer = self.web("/taxii2/api/collections/all/objects/", query, Authorization="Bearer " + self.made["token"]).value
            yield from self.indicators(answer["objects"])
            if not answer.get("next"):
                return
            query = {"next": answer["next"]}


class OpenCTI(Collector):
    """Its TAXII ingester, processTaxiiResponse: one page a poll, by `next`, and then by the last date in milliseconds."""
    kind = "opencti"

    def poll(self):
        position = self.stored.setdefault("position", {})
        answer = self.web(self.setting("/taxii2/api/") + "collections/all/objects/", position,
                          Authorization="Bearer " + self.made["token"])
        if not answer.value["objects"]:
            position.pop("next", None)
        elif answer.value["more"]:
            position["next"] = answer.value["next"]
        else:
            self.stored["position"] = {"added_after": answer.headers["x-taxii-date-added-last"][:23] + "Z"}
        return self.indicators(answer.value["objects"])


class OpenCTITaxii(Collector):
    """The connector taxii2, client_taxii.py. It keeps its filters between runs, and asks for what came since its last run. If
    neither a page nor its first object has a spec_version, it goes on by the manifest's date of the page's last object."""
    kind, path = "opencti", "/taxii2/api/collections/green/"

    def poll(self):
        began, filters = now(self.node), self.memory.setdefault("filters", {"limit": 10})
        filters["added_after"] = moment(self.stored.get("last run", began - 5 * DAY_S))
        page = self.web(self.path + "objects/", filters).value
        by_manifest = page["objects"] and page.get("spec_version", page["objects"][0].get("spec_version", "2.0")) == "2.0"
        for _ in page_numbers():
            yield from self.indicators(page["objects"])
            if by_manifest and page["objects"]:
                listed = self.web(self.path + "manifest/", {"match[id]": page["objects"][-1]["id"]}).value["objects"]
                filters["added_after"] = listed[0]["date_added"]
            elif page["more"]:
                filters.pop("added_after", None)
                filters["next"] = page["next"]
            else:
                break
            page = self.web(self.path + "objects/", filters).value
        self.stored["last run"] = began


class OpenCTIMisp(Collector):
    """The connector misp: events in the order of their timestamps, from one second after the last that it took."""
    kind = "opencti"

    def poll(self):
        since = self.stored.get("since", int(now(self.node)) - 10 * DAY_S)
        for event in self.paged(self.events, dict(PYMISP, timestamp=since, order="Event.timestamp ASC", limit=10)):
            self.stored["since"] = int(event["timestamp"]) + 1
            yield from ((each["value"], None) for each in attributes_of(event))


class OpenCTIFeed(Collector):
    """The connector misp-feed, with a date to import from. It takes an event only if it is later than the last one, and an object
    without a meta-category ends every run."""
    kind = "opencti"

    def read(self, name):
        return self.web("/misp/others/%s.json" % name, Accept="*/*", Authorization="Bearer " + self.made["token"]).value

    def poll(self):
        for stamp, key in sorted((int(row["timestamp"]), key) for key, row in self.read("manifest").items()):
            if stamp <= self.stored.get("last", 0):
                continue
            event = self.read(key)["Event"]
            if not all("meta-category" in holder for holder in event.get("Object", [])):
                return
            self.stored["last"] = stamp
            yield from ((each["value"], None) for each in attributes_of(event) if each["type"] != "comment")


CLIENTS = [Graylog, OPNsense, PfSense, IntelMQ, Wazuh, Cortex, SplunkAttributes, SplunkEvents, Misp, Traefik, ZeekPackage,
           Misp2Sentinel, ElasticAttributes, ElasticEvents, ElasticTaxii, OpenCTI, OpenCTITaxii, OpenCTIMisp, OpenCTIFeed]
