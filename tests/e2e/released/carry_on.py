"""carry_on FILE [ARGUMENT...]: runs a file of stories with the lib.py of its own tree. A failed check whose text is in the JSON
list COMITY_ACCEPTED is printed as failed, but does not end its story, so the checks behind it still count."""
import contextlib
import faulthandler
import importlib
import json
import os
import runpy
import sys

STUCK_SECONDS = 900
OUTBOX_SECONDS = 20
LEADER_SECONDS = 20

sys.argv.pop(0)
sys.path[0:1] = [os.path.dirname(os.path.abspath(sys.argv[0])), os.path.abspath("tests/e2e")]
lib = importlib.import_module("lib")
strict, accepted = lib.check, json.loads(os.environ["COMITY_ACCEPTED"])


def check(condition, text, *details):
    try:
        strict(condition, text, *details)
    except lib.Failed:
        if text not in accepted:
            raise


def say(session, *words):
    """As today's live.Session.say. The old one waits for ever if a stranger is refused before it has said hello."""
    with contextlib.suppress(live.zmq.Again):
        session.socket.send(live.msgpack.packb(list(words)), live.zmq.NOBLOCK)


def after_outbox(read):
    """The old stories read at once after a crash. In their release too, an acknowledged object waits for the first link."""
    def patient(node, *words, **options):
        if node.place.kills and node.process is not None:
            lib.wait_until(lambda: not node.now().get("outbox"), OUTBOX_SECONDS)
        return read(node, *words, **options)
    return patient


def documents(stream):
    """As today's JetStream.documents. The old one gives None while the servers elect a leader."""
    answers = []
    lib.wait_until(lambda: answers.append(stream.messages("object")) or answers[-1] is not None, LEADER_SECONDS)
    return answers[-1]


setattr(lib, "check", check)
lib.Node.feed = after_outbox(lib.Node.feed)
lib.Node.finds = after_outbox(lib.Node.finds)
with contextlib.suppress(ImportError):  # without pyzmq those stories skip
    live = importlib.import_module("live")
    live.Session.say = say
if sys.argv[0].endswith("test_jetstream.py"):
    importlib.import_module("engines").JetStream.documents = documents
faulthandler.dump_traceback_later(STUCK_SECONDS, exit=True)
runpy.run_path(sys.argv[0], run_name="__main__")
