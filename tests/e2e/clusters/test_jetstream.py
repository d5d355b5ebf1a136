#!/usr/bin/python3
"""comity-sink keeps a stream of three real JetStream servers equal to what its client may see."""
import json
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import sinking  # noqa: E402
from engines import JetStream, Meddler, certificate  # noqa: E402
from lib import OK, check, check_equal, indicator, main, must  # noqa: E402
from sinking import UNREACHED, Sink, pair, recall, sink_story  # noqa: E402


@sink_story
def changes(place):
    """Updates, recalls, expiry, raised labels and lost permissions arrive; personal data does not."""
    sinking.changes_arrive(place, JetStream(place))


@sink_story
def verdicts(place):
    """Only values with the verdict block or detect are listed, also when the verdict changes later."""
    sinking.verdicts_hold(place, JetStream(place, 1))


@sink_story
def verified(place):
    """`comity-sink verify` finds what somebody changed in the stream, and the sink mends it."""
    sinking.differences_show(place, JetStream(place, 1))


@sink_story
def other_node(place):
    """The sink changes to the agency's other node, and empties nothing."""
    sinking.nodes_change(place, JetStream(place, 1))


@sink_story
def later_node(place):
    """Objects from before the other node was added stay while the first node is down."""
    sinking.later_node_lacks(place, JetStream(place, 1))


@sink_story
def withdrawals(place):
    """A reader is told of a recall, and the value leaves the servers' files. An object may be too large for the servers."""
    store = JetStream(place, 3, "max_payload: 4096")
    a, b = pair(place)
    made = [indicator("erased.example"), indicator("grown.example"), indicator("stays.example")]
    sink = Sink([b], store).start()
    b.publish_good(made, "TLP:GREEN", [a])
    sink.settles(3)
    keys = {each["object"]["id"]: key for key, each in store.documents().items()}
    must(lambda: store.holds("erased.example"), 10, "the files have the value")
    recall(b, made[0]["id"])
    key = keys[made[0]["id"]]
    must(lambda: store.messages("withdrawn") == {key: {"key": key, "cause": "recall"}}, 10, "a message announces it", sink.said)
    must(lambda: not store.holds("erased.example"), 10, "and no file has the value any more", sink.said)
    kept = keys[made[2]["id"]]
    sink.stop()
    store.ask("comity.green.withdrawn." + kept, {"key": kept, "cause": "recall"})
    check_equal(sink("verify", "--json").value["different"], 1, "somebody else's withdrawal is a difference")
    sink.start().settles(2)
    check_equal(sink.metric("writes_total"), 1, "which the sink mends by writing the object after it")
    sinking.equal(sink)
    b.publish_good([sinking.later(made[1], description="long " * 1000)], "TLP:GREEN", [a])
    must(lambda: store.alarms() == {"stays.example"}, 10, "the version before a rejected one is removed", sink.said)
    must(lambda: sink.metric("rejected_objects") == 1, 10, "and the rejection is counted", sink.metrics)
    check_equal(sink("verify", "--json").value["missing"], 1, "verify does not call that equal")
    sink.stop()
    store.ask("$JS.API.STREAM.CREATE.THEIRS", {"name": "THEIRS", "subjects": ["theirs.>"]})
    sink.settings["jetstream"].update(stream="THEIRS", subject="theirs")
    check_equal(sink("run", "--once").code, UNREACHED, "a stream of another kind is refused")
    check_equal(store.ask("$JS.API.STREAM.INFO.THEIRS")["state"]["messages"], 0, "and gets nothing")


@sink_story
def unsettled(place):
    """The sink believes no stream without a leader, and no copy with a hole or a lag. It asks again, also after silence."""
    store = JetStream(place, 1)
    a, b = pair(place)
    b.publish_good([indicator("first.example"), indicator("last.example")], "TLP:GREEN", [a])
    sink, relay = Sink([b], store), Meddler(store.ports[0])
    check_equal(sink("run", "--once").code, OK, "the stream is filled")
    sink.settings["jetstream"] = dict(sink.settings["jetstream"], servers=[relay.url])

    def info(cluster, later=0):
        def change(body):
            answer = json.loads(body)
            answer["state"]["last_seq"] += later
            return json.dumps(dict(answer, cluster=cluster)).encode()
        return change

    lagging = info({"leader": "another", "replicas": [{"name": "this one"}]}, 1)
    for fault, sign, times, change, said in (("no leader", b"stream_info_response", 1, info({"name": "test"}), b"has no leader"),
                                             ("a hole", b"first.example", 1, lambda _: None, b"gave 1 messages"),
                                             ("a lag", b"stream_info_response", 3, lagging, b"gave 2 messages"),
                                             ("silence", b"consumer_create_response", 1, lambda _: None, b"no answer")):
        left = [change] * times
        relay.change = lambda body: left.pop()(body) if left and sign in body else body
        result = sink("verify", "--json")
        check(said in result.err, fault + " is named", result)
        check(result.code == OK and result.value["equal"], "and verify has its result once that has passed", result)


@sink_story
def full(place):
    """A recall leaves a full stream, and is announced. A stream from which nothing can be erased is refused at the start."""
    store = JetStream(place, 1, "")
    config = {"name": "COMITY", "subjects": ["comity.green.>"], "max_msgs_per_subject": 1, "max_msgs": 4, "discard": "new"}
    store.ask("$JS.API.STREAM.CREATE.COMITY", config)
    a, b = pair(place)
    made = [indicator("full%d.example" % i) for i in range(6)]
    b.publish_good(made, "TLP:GREEN", [a])
    sink = Sink([b], store)
    result = sink("run", "--once")
    check(result.code == UNREACHED and made[5]["id"].encode() in result.err, "what does not fit is named, and fails", result)
    sink.start()
    must(lambda: sink.metric("rejected_objects") == 2, 20, "the sink goes on", sink.said)
    recall(b, made[0]["id"])
    must(lambda: len(store.messages("withdrawn") or {}) == 1 and len(store.alarms()) == 3, 20, "it is carried out", sink.said)
    check(sink.metric("lag_seconds") > 0, "the lag says that objects are missing")
    sink.stop()
    store.ask("$JS.API.STREAM.UPDATE.COMITY", dict(config, max_msgs=-1, deny_delete=True))
    result = sink("run", "--once")
    check(result.code == UNREACHED and b"deny_delete" in result.err, "the setting is named", result)


@sink_story
def secured(place):
    """TLS with a certificate on each side, and a password from a file."""
    server, client, elsewhere = certificate(place, "server"), certificate(place, "client"), certificate(place, "other", "127.0.0.2")
    login = 'authorization {user: sink, password: "an invented one"}\n'
    login += 'tls {cert_file: "%s", key_file: "%s", ca_file: "%s", verify: true}'
    store, misnamed = (JetStream(place, 1, login % (*each, client[0])) for each in (server, elsewhere))
    plain = JetStream(place, 1)
    a, b = pair(place)
    b.publish_good([indicator("secured.example")], "TLP:GREEN", [a])
    os.chmod(place.path("password", "an invented one\n"), 0o600)
    os.chmod(place.path("wrong", "another\n"), 0o600)
    os.chmod(place.path("open", "an invented one\n"), 0o644)
    sink = Sink([b], store)
    at = lambda each: ["tls://127.0.0.1:%d" % each.ports[0]]
    good = dict(sink.settings["jetstream"], servers=at(store), user="sink", password_file="password", ca_file="server.crt",
                certificate_file="client.crt", key_file="client.key")
    for fault, change in (("an unknown authority", {"ca_file": "other.crt"}), ("a wrong password", {"password_file": "wrong"}),
                          ("a password that all may read", {"password_file": "open"}),
                          ("a server without TLS", {"servers": at(plain)}),
                          ("a certificate for another address", {"servers": at(misnamed), "ca_file": "other.crt"})):
        sink.settings["jetstream"] = dict(good, **change)
        result = sink("run", "--once")
        check(result.code == UNREACHED and b"invented" not in result.err, fault + " stops it", result)
    sink.settings["jetstream"] = good
    check_equal(sink("run", "--once").code, OK, "with the right files it runs", lambda: sink("run", "--once"))
    check_equal(sinking.equal(sink)["objects"], 1, "and has written")


@sink_story
def endurance(place):
    """Sink, node and servers are killed in turn while objects come and change; both sides end equal."""
    sinking.endures(place, JetStream(place))


main()
