"""sinking: comity-sink as a process, and the stories that hold for every kind of cluster."""
import datetime
import functools
import json
import os
import shutil
import random
import subprocess
import time
import urllib.request

import engines
from engines import end, spawn, text_of
from lib import (BUILD, LONG, OK, PATIENCE, Node, Result, check, check_equal, free_port, indicator, indicators, must, note, story,
                 wait_until)
from live import Keys, enable, server_key

SINK = os.path.join(BUILD, "comity-sink")
DIFFERENT, UNREACHED = 1, 4


def sink_story(function):
    """A story whose sinks and servers end with it."""
    @functools.wraps(function)
    def told(place):
        try:
            function(place)
        finally:
            engines.end_all(spared=engines.OpenSearch.shared and engines.OpenSearch.shared.process)
    return story(told)


class Sink:
    def __init__(self, nodes, store, name="sink"):
        place = nodes[0].place
        self.keys = Keys(nodes[0], name).admit(nodes[0], "--tlp-max", "TLP:GREEN", "--gets", "personal-data")
        self.path, self.log_path = place.path(name + ".yaml"), place.path(name + ".log", "")
        self.port, self.process = free_port(), None
        self.settings = {"version": 1, "key_file": os.path.basename(self.keys.path), "metrics": "127.0.0.1:%d" % self.port,
                         "nodes": [{"address": "tcp://127.0.0.1:%d" % each.live_port, "key": server_key(each)} for each in nodes],
                         **json.loads(json.dumps(store.settings))}

    def write(self):
        with open(self.path, "w") as file:
            json.dump(self.settings, file)

    def __call__(self, verb, *more):
        self.write()
        done = subprocess.run([SINK, verb, self.path, *more], capture_output=True, timeout=300 * PATIENCE, check=False)
        return Result(["sink", verb], done.returncode, done.stdout, done.stderr)

    def start(self):
        self.write()
        self.process = spawn([SINK, "run", self.path], self.log_path)
        return self

    def stop(self):
        self.process.terminate()
        check_equal(self.process.wait(20 * PATIENCE), OK, "the sink ends when it is told to", self.said)

    def said(self):
        return text_of(self.log_path)[-4000:]

    def metrics(self):
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open("http://127.0.0.1:%d/metrics" % self.port, timeout=10 * PATIENCE) as answer:
            return answer.read().decode()

    def metric(self, name):
        """-1 until it listens."""
        try:
            return float(next(line.split()[1] for line in self.metrics().splitlines() if line.startswith("comity_sink_%s " % name)))
        except OSError:
            return -1

    def settles(self, count, seconds=30):
        must(lambda: self.metric("objects") == count and self.metric("lag_seconds") == 0, seconds,
             "the sink has %d objects and no lag" % count, self.said, self.metrics)


def pair(place):
    """A partner, and the agency whose node has a live feed."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    enable(b)
    place.start(a, b)
    return a, b


def moment(seconds):
    return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds)).strftime("%Y-%m-%dT%H:%M:%S.000Z")


def later(made, day=2, **fields):
    return dict(made, modified="2026-01-%02dT00:00:00.000Z" % day, **fields)


def recall(node, *words):
    result = node("recall", *words, "--reason", "a mistake")
    if result.code != OK:
        raise RuntimeError("recall failed: %s" % result)


def equal(sink):
    result = sink("verify", "--json")
    check(result.code == OK and result.value["equal"], "verify finds both sides equal", result, sink.said)
    return result.value


def changes_arrive(place, store):
    a, b = pair(place)
    sink = Sink([b], store).start()
    names = ["kept", "edited", "recalled", "revoked", "raised", "shared"]
    made = {name: indicator(name + ".example") for name in names}
    values = {name + ".example" for name in names}
    alarms = lambda text, seconds=10: must(lambda: store.alarms() == values, seconds, text, store.alarms, sink.said)
    a.publish_good(list(made.values()), "TLP:GREEN", [b])
    a.publish_good([indicator("amber.example")], "TLP:AMBER", [b])
    b.publish_good([made["shared"]], "TLP:GREEN", [a])
    alarms("the cluster has the values up to the client's label", 30)
    sink.settles(7)
    a.publish_good([later(made["edited"], pattern="[domain-name:value = 'new.example']"), later(made["revoked"], revoked=True)],
                   "TLP:GREEN", [b])
    a.publish_good([later(made["raised"])], "TLP:AMBER", [b])
    recall(a, made["recalled"]["id"])
    recall(a, made["shared"]["id"])
    values = {"kept.example", "new.example", "shared.example"}
    alarms("an update, a revocation, a raised label and a recall arrive")
    sink.settles(3)
    must(lambda: [each for each in store.objects() if each[1] == made["shared"]["id"]] == [("agency.b", made["shared"]["id"])], 5,
         "of two agencies' objects with one id, the one that was not recalled stays", store.objects)

    turn = moment(3 + 2 * PATIENCE)
    a.publish_good([indicator("brief.example", valid_until=turn), indicator("soon.example", valid_from=turn)], "TLP:GREEN", [b])
    must(lambda: "brief.example" in (store.alarms() or ()), 10, "an indicator that ends soon is written", sink.metrics)
    values.add("soon.example")
    alarms("the clock ends it, and starts another", 20)

    person = {"type": "identity", "spec_version": "2.1", "id": "identity--3c0f6a52-7f0b-4c57-9d1e-3b6a8c2f4d10",
              "name": "Anna Example", "identity_class": "individual", "created": "2026-01-01T00:00:00.000Z",
              "modified": "2026-01-01T00:00:00.000Z"}
    a.publish_good([person], "TLP:GREEN", [b])
    result = b("publish", "-", "--tlp", "green", "--to", a.name, "--personal", "--purpose", "inquiry", "--legal-basis", "a law",
               "--retain-until", moment(86400), input=b"suspect@mail.example\n")
    check_equal(result.code, OK, "personal data is published", result)
    must(lambda: sink.metric("withheld_objects") == 2, 10, "the sink withholds it, and a person", sink.metrics, sink.said)
    sink.settles(4)
    check_equal(sink("run").code, 3, "a second sink with these settings is refused")
    sink.stop()
    sink.settings["personal_data"] = "allow"
    sink.start().settles(6)
    values.add("suspect@mail.example")
    alarms("unless the settings allow it")
    check_equal(sink.metric("writes_total"), 2, "a restart writes only what differs")

    check_equal(b("client", "remove", "sink").code, OK, "the client is removed")
    sink.keys.admit(b, "--tlp-max", "TLP:CLEAR")
    values = set()
    alarms("under a lower label, the cluster loses what it may no longer have", 20)
    equal(sink)


def verdicts_hold(place, store):
    a, b = pair(place)
    sink = Sink([b], store).start()
    either = "[domain-name:value = 'either.example' OR ipv4-addr:value = '8.8.8.8']"
    both = "[domain-name:value = 'both.example' AND domain-name:resolves_to_refs[*].value = '45.77.1.9']"
    a.publish_good([indicator("listed.example"), indicator("cleared.example"), indicator("either", pattern=either),
                    indicator("both", pattern=both), indicator("harmless.example", indicator_types=["benign"]),
                    indicator("resolver", pattern="[ipv4-addr:value = '1.1.1.1']")], "TLP:GREEN", [b])
    values = {"listed.example", "cleared.example", "either.example"}
    alarms = lambda text: must(lambda: store.alarms() == values, 30, text, store.alarms, sink.said)
    alarms("no benign or never-block value, and no half of a conjunction, is one to act on")
    sink.settles(4)
    benign = indicator("cleared.example", key="ours", indicator_types=["benign"])
    b.publish_good([benign], "TLP:GREEN", [a])
    values.remove("cleared.example")
    alarms("a value that this agency calls benign afterwards leaves")
    place.path(os.path.join(b.dir, "never-block.txt"), "listed.example\n")
    check_equal(b("never-block", "reload").code, OK, "a value is put on the never-block list")
    values.remove("listed.example")
    alarms("and leaves")
    recall(b, benign["id"])
    values.add("cleared.example")
    alarms("the report returns when the benign verdict is recalled")
    equal(sink)


def differences_show(place, store):
    a, b = pair(place)
    made, _ = indicators("verified", 5)
    b.publish_good(made, "TLP:GREEN", [a])
    sink = Sink([b], store)
    must(lambda: sink("run", "--once").code == OK, 30, "one pass fills the cluster", lambda: sink("run", "--once"))
    check_equal(equal(sink)["objects"], 5, "with all objects")
    documents = must(lambda: len(store.documents() or {}) == 5 and store.documents(), 10, "a reader sees them")
    lost, edited = sorted(documents)[:2]
    store.remove(lost)
    store.put(edited, json.loads(json.dumps(documents[edited]).replace("verified-", "tampered-")))
    store.put("ab" * 16, documents[lost])
    store.put("theirs", documents[lost])
    result = sink("verify", "--json")
    check_equal((result.code, {each["key"]: each["difference"] for each in result.value["examples"]}, result.value["foreign"]),
                (DIFFERENT, {lost: "missing", edited: "different", "ab" * 16: "extra"}, 1), "verify names what was changed", result)
    check(lost not in store.documents(), "and mends nothing")
    sink.start().settles(5)
    recall(b, next(each["id"] for each in made if each["id"] in json.dumps(documents[lost])))
    sink.settles(4)
    check(not wait_until(lambda: "read again" in sink.said(), 3 / PATIENCE),
          "its own writes and removals do not make the sink read the cluster again", sink.said)
    # As when a server carries out the write of a killed sink late.
    store.put(lost, documents[lost])
    must(lambda: sink.metric("removals_total") == 3 and lost not in (store.documents() or [lost]), 20,
         "a late write does not bring a recalled object back for long", sink.metrics, sink.said)
    sink.stop()
    sink.settings["compare_every"] = "1 second"
    sink.start().settles(4)
    store.remove(edited)
    must(lambda: sink.metric("writes_total") == 1, 20, "a running sink finds a loss by itself", sink.metrics, sink.said)
    result = sink("verify", "--json")
    check_equal((result.code, result.value["examples"], result.value["foreign"], sink.metric("foreign_entries")),
                (DIFFERENT, [], 1, 1), "what no sink wrote is left alone, but is not called equal", result)
    store.remove("theirs")
    equal(sink)
    b.stop()
    must(lambda: sink.metric("lag_seconds") > 1 and sink.metric("node_up") == 0, 20, "without a node the lag grows", sink.metrics)


def sister_of(place, first, empty=False):
    node = Node(place, first.name + "2", init=False)
    source = ["--card", first.card_path, "--key", os.path.join(first.dir, "root.key")] if empty else ["--from", first.dir]
    result = node("node", "add", *source, "--listen", "tcp://127.0.0.1:%d" % node.port, "--advertise",
                  "tcp://127.0.0.1:%d" % node.relay.port, "--no-passphrase")
    check_equal(result.code, OK, "the agency gets a second node", result)
    if empty:
        for name in "agency.secret", "live.key":
            shutil.copy(os.path.join(first.dir, name), node.dir)
        check_equal(first("trust", "update", place.path("new.card", node("card").text)).code, OK, "and its card")
    enable(node)
    return node.start() if empty else node.start().caught_up()


def nodes_change(place, store):
    place.kills = True
    a, b = pair(place)
    second = sister_of(place, b)
    sink = Sink([b, second], store)
    must(lambda: "sink" in second("client", "list").text, 30, "both nodes know the client", second.log_tail)
    must(lambda: a.publish("probe.example\n", "TLP:AMBER", [b]).value["audience"][0]["nodes"] == 2, 30, "the partner seals to both")
    made, _ = indicators("twice", 50)
    a.publish_good(made, "TLP:GREEN", [b])
    must(lambda: len(second.feed()) >= 50, 30, "the second node has the objects", second.log_tail)
    sink.start().settles(50)
    b.kill()
    recall(a, made[0]["id"])
    a.publish_good([indicator("meanwhile.example")], "TLP:GREEN", [b])
    wanted = {("agency.a", each["id"]) for each in made[1:] + [indicator("meanwhile.example")]}
    must(lambda: set(store.objects() or {}) == wanted, 30, "the first node dies, and changes arrive through the second", sink.said)
    sink.settles(50)
    check_equal((sink.metric("writes_total"), sink.metric("removals_total")), (51, 1), "nothing else was removed or written again")

    empty = place.node("agency.c")
    enable(empty)
    empty.start()
    sink.keys.admit(empty, "--tlp-max", "TLP:GREEN")
    sink.stop()
    sink.settings["nodes"] = [{"address": "tcp://127.0.0.1:%d" % empty.live_port, "key": server_key(empty)},
                              sink.settings["nodes"][0]]
    sink.start()
    must(lambda: sink.metric("removals_waiting") == 50, 30, "an empty node is not believed alone", sink.said, sink.metrics)
    check_equal((set(store.objects()), sink.metric("removals_total")), (wanted, 0), "so the cluster keeps its objects")
    check(sink.metric("lag_seconds") > 0, "and the lag says that it is not known to be right")


def later_node_lacks(place, store):
    place.kills = True
    a, b = pair(place)
    old, _ = indicators("old", 5)
    a.publish_good(old, "TLP:GREEN", [b])
    must(lambda: len(b.feed()) == 5, 30, "the first node has objects")
    second = sister_of(place, b, empty=True)
    sink = Sink([b, second], store)
    must(lambda: "sink" in second("client", "list").text, 30, "both nodes know the client", second.log_tail)
    must(lambda: a.publish("probe.example\n", "TLP:AMBER", [b]).value["audience"][0]["nodes"] == 2, 30, "the partner seals to both")
    new, _ = indicators("new", 20)
    a.publish_good(new, "TLP:GREEN", [b])
    must(lambda: "problem-incomplete" in second("matter", "list").text, 30, "a node that began empty knows of its gap")
    sink.start().settles(25)
    b.kill()
    must(lambda: sink.metric("removals_waiting") == 5, 30, "the sink changes to it, and removes nothing", sink.said, sink.metrics)
    recall(a, new[0]["id"])
    recall(a, old[0]["id"])
    must(lambda: new[0]["id"] not in json.dumps(store.documents() or new), 20, "changes arrive through it", sink.said)
    check(sink.metric("lag_seconds") > 0, "and the lag says that the cluster is not known to be right")
    check_equal(sink("verify").code, UNREACHED, "nor does verify judge by that node")
    b.start()
    sink.settles(23, 60)
    check_equal(sink.metric("removals_waiting"), 0, "the sink returns to the first node")
    sink.settings["nodes"].reverse()
    equal(sink)


class Changes:
    """What the partner does in the endurance story, and what the cluster must have after it."""

    def __init__(self, a, b, chance):
        self.a, self.b, self.chance, self.wanted, self.count, self.rounds = a, b, chance, {}, 0, 0
        self.untouched = []

    def add(self, count):
        made = [indicator("n%d.example" % i) for i in range(self.count, self.count + count)]
        self.count += count
        self.a.publish_good(made, "TLP:GREEN", [self.b])
        self.wanted.update({each["id"]: each["name"] for each in made})
        self.untouched += made

    def change(self, count):
        """A quarter each: updates, revocations, raised labels and recalls."""
        self.rounds += 1
        self.chance.shuffle(self.untouched)
        edited, revoked, raised, recalled = ([self.untouched.pop() for _ in range(count // 4)] for _ in range(4))
        tag = "round%d" % self.rounds
        self.a.publish_good([later(each, name=tag) for each in edited] + [later(each, revoked=True) for each in revoked] +
                            [later(each, labels=[tag]) for each in recalled], "TLP:GREEN", [self.b])
        self.a.publish_good([later(each) for each in raised], "TLP:AMBER", [self.b])
        recall(self.a, "--filter", "label = " + tag)
        self.wanted.update({each["id"]: tag for each in edited})
        for each in revoked + raised + recalled:
            del self.wanted[each["id"]]


def endures(place, store):
    """200,000 objects, 10,000 changes and 50 kills with COMITY_LONG=1; otherwise a tenth."""
    place.kills = True
    kills, seed = 50 if LONG else 5, int(os.environ.get("COMITY_SEED", "1"))
    chance = random.Random(seed)
    a, b = pair(place)
    sink = Sink([b], store).start()
    changes = Changes(a, b, chance)
    must(lambda: sink.metric("passes_total") > 0, 30, "the sink has begun", sink.said)
    for turn in range(kills):
        written = sink.metric("writes_total")
        changes.add(4000)
        changes.change(200)
        # Most kills are to hit a sink that writes.
        wait_until(lambda: sink.metric("writes_total") > max(written, 0), 20 / PATIENCE, every=0.01)
        time.sleep(chance.random() * 0.2)
        victim = ("sink", "node", "server")[turn % 3]
        if victim == "sink":
            check(sink.process.poll() is None, "the sink has not ended by itself", sink.said)
            end(sink.process)
            sink.start()
        elif victim == "node":
            b.kill()
            b.start()
        else:
            store.crash(chance)
    note("seed %d: %d objects, %d changes, %d kills" % (seed, changes.count, 200 * kills, kills))
    sink.settles(len(changes.wanted), 60 + 6 * kills)
    found = lambda: {key[1]: each["name"] for key, each in (store.objects() or {}).items()}
    must(lambda: found() == changes.wanted, 60, "the cluster has exactly the newest versions of what is left", sink.said,
         lambda: "extra: %r" % sorted(found().items() - changes.wanted.items())[:10],
         lambda: "missing: %r" % sorted(changes.wanted.items() - found().items())[:10])
    must(store.copies_current, 60, "the killed server has caught up")  # verify may read from any server
    equal(sink)
