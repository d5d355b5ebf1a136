"""guest: a partner without a node, as its MISP 2.5 and its firewall fetch from the guests' port."""
import http.client
import json
import os
import ssl

from lib import OK, must
from web import Answer

VIEW = "/events/view/%s/deleted[]:0/deleted[]:1/excludeGalaxy:1/includeEventCorrelations:0/includeFeedCorrelations:0.json"


class Guest:
    """Pulls as MISP does: only a strictly later timestamp updates, and an event without a live attribute is ignored."""

    def __init__(self, node, name, *options, key=None, port=None):
        self.name, self.events = name, {}
        if not key:
            added = node("guest", "add", name, "--json", *options)
            if added.code != OK:
                raise RuntimeError("guest add failed: %s" % added)
            key = added.value["key"]
        self.key = key
        self.context = ssl.create_default_context(cafile=os.path.join(node.dir, "web.crt"))
        self.port = port or node.guest_port

    def __call__(self, path, body=None, method=None):
        connection = http.client.HTTPSConnection("127.0.0.1", self.port, timeout=60, context=self.context)
        connection.request(method or ("GET" if body is None else "POST"), path, body if body is None else json.dumps(body),
                           {"Authorization": self.key, "Accept": "application/json", "Content-Type": "application/json"})
        answer = Answer(connection.getresponse())
        connection.close()
        return answer

    def index(self, **rules):
        return self("/events/index", dict(rules, minimal=1, published=1)).value

    def pull(self):
        for row in self.index():
            if row["uuid"] in self.events and int(row["timestamp"]) <= int(self.events[row["uuid"]]["timestamp"]):
                continue
            pulled = self(VIEW % row["uuid"]).value["Event"]
            if any(not each.get("deleted") for each in attributes(pulled)):
                self.events[row["uuid"]] = pulled
        return sorted(each["value"] for pulled in self.events.values() for each in attributes(pulled)
                      if not each.get("deleted") and each["type"] == "domain")

    def comes_to(self, values, text):
        must(lambda: self.pull() == sorted(values), 20, text, self.pull)

    def listed(self):
        return sorted(line for line in self("/lists/domain.txt").body.decode().splitlines() if line and line[0] != "#")


def attributes(pulled):
    return pulled.get("Attribute", []) + [each for part in pulled.get("Object", []) for each in part["Attribute"]]
