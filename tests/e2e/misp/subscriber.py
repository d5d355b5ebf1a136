"""subscriber: what a MISP server keeps of a feed, after the models Feed, Event, MispObject and MispAttribute of MISP 2.5.
It reads an event again when the manifest's timestamp rose, an object when its own did, and changes an attribute only by a later
timestamp and in its own place. It removes nothing that a feed omits, and no tag unless the feed marks it as deleted."""
import json
import os

from lib import OK


def folder_reader(node, *words):
    """Reads the feed as `comity export misp-feed WORDS` writes it."""
    folder = node.place.path("feed-%s-%d" % (node.name, len(os.listdir(node.place.dir))))
    os.mkdir(folder)

    def read(name):
        if name == "manifest.json":
            result = node("export", "misp-feed", "--out", folder, "--quiet", *words)
            if result.code != OK:
                raise RuntimeError("the export failed: %s\n%s" % (result, node.log_tail()))
        with open(os.path.join(folder, name), encoding="utf-8") as file:
            return json.load(file)
    return read


def tags_after(tags, thing):
    for tag in thing.get("Tag", []):
        tags = tags - {tag["name"]} if tag.get("deleted") else tags | {tag["name"]}
    return tags


class Subscriber:
    def __init__(self, read):
        self.read = read
        self.events, self.objects, self.attributes = {}, {}, {}
        self.manifest, self.fetched, self.refused = {}, [], []

    def fetch(self):
        self.manifest, self.fetched = self.read("manifest.json"), []
        for key, row in self.manifest.items():
            known = self.events.get(key, {"timestamp": 0, "tags": set()})
            if int(row["timestamp"]) <= int(known["timestamp"]):
                continue
            event = self.read(key + ".json")["Event"]
            self.events[key] = dict(event, tags=tags_after(known["tags"], event))
            self.fetched.append(key)
            for each in event["Attribute"]:
                self.take(each, (key, None))
            for holder in event.get("Object", []):
                if int(holder["timestamp"]) > int(self.objects.get(holder["uuid"], {"timestamp": 0})["timestamp"]):
                    self.objects[holder["uuid"]] = holder
                    for each in holder["Attribute"]:
                        self.take(dict(each, deleted=each["deleted"] or holder["deleted"]), (key, holder["uuid"]))
        return self

    def take(self, attribute, place):
        known = self.attributes.get(attribute["uuid"], {"place": place, "timestamp": 0, "tags": set()})
        if known["place"] != place:
            self.refused.append(attribute["uuid"])
        elif int(attribute["timestamp"]) > int(known["timestamp"]):
            self.attributes[attribute["uuid"]] = dict(attribute, place=place, tags=tags_after(known["tags"], attribute))

    def holds(self):
        return sorted(each["value"] for each in self.attributes.values() if not each["deleted"])

    def detects(self):
        return sorted(each["value"] for each in self.attributes.values() if each["to_ids"] and not each["deleted"])

    def attribute(self, value):
        (found,) = [each for each in self.attributes.values() if each["value"] == value and not each["deleted"]]
        return found

    def event(self, value):
        return self.events[self.attribute(value)["place"][0]]

    def labels(self, value):
        return {tag for tag in self.attribute(value)["tags"] | self.event(value)["tags"] if tag.startswith("tlp:")}
