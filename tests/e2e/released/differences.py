"""differences: which stories of the last release run against today's program, which upgrade steps they take first, and which of
their checks may fail."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import LATELY, SEEN_LATELY  # noqa: E402

# The files below tests/e2e of that commit that concern scripts and tools, the longest first, with the stories that are left out.
# Those take long, and are about size, time, failures or the sandbox. Today's stories of the same names run them.
FILES: dict[str, list[str]] = {
    "test_hook_files": ["at_random", "by_the_clock", "by_age"],
    "test_taxii": ["rare"],
    "test_live": ["credit", "again"],
    "test_hooks": ["confined"],
    "clusters/test_jetstream": ["other_node", "later_node", "secured", "endurance"],
    "api/test_operations": [],
    "test_match": [],
    "test_cli": [],
    "test_export": [],
    "test_blocking": [],
    "test_feeds": [],
    "misp/test_api": [],
    "misp/test_feed": [],
    "test_misp": [],
    "test_subscriptions": ["many"],
    "test_conventions": [],
    "test_taxii_clients": [],
    "test_subscribers": [],
    "test_labels": [],
    "test_never_block": [],
    "clusters/test_follow": [],
}

# The changelog's upgrade steps, as a script's owner would do it: a file below tests/e2e, a text in it, and its replacement.
STEPS: list[tuple[str, str, str]] = [
    # Old values are not blocked: a source says when it has last seen them.
    ("lib.py", '"valid_from": "2026-01-01T00:00:00Z"}', '"valid_from": "2026-01-01T00:00:00Z", "last_seen": "%s"}' % SEEN_LATELY),
    ("test_blocking.py", '"1767225600"', '"%d"' % LATELY),
    ("misp/test_api.py", '"1767225600"', '"%d"' % LATELY),
    ("misp/test_feed.py", "1767225600", "%d" % (LATELY - 30 * 86400)),
    ("test_misp.py", "17672", "%d" % (LATELY // 100000 - 1)),
    # A tool gets a warning that does not say whether it is about a person only with personal-data.
    ("api/test_operations.py", 'Api(a, "soar", *ALL), Api(b, "soar", *ALL)',
     '(Api(each, "soar", *ALL, "--gets", "personal-data") for each in (a, b))'),
    # A script waits until an added node is complete.
    ("test_hook_files.py", "second.start()",
     'second.start(); must(lambda: second("node", "complete", "--json").value["complete"], 90, "it is complete")'),
    # Messages for people say "trusted", and an address needs no tcp://.
    ("cli.sh", "pinned", "trusted"),
    ("cli.sh", "--listen 127.0.0.1:1 ", "--listen udp://127.0.0.1:1 "),
    # This asked for more than the manual promises: that no answer gains a member.
    ("api/described.py", 'schema["additionalProperties"] = False', "pass"),
]

# File, story and the whole text of one check: why it fails today. A row whose check passes is an error.
ACCEPTED: dict[tuple[str, str, str], str] = {
    ("test_misp", "conversion_pairs", "every disagreement has its reason"): "email-dst is a mail's recipient, and stays home",
    ("test_misp", "feeds", "refused: damaged:"): "hashes.csv is only MISP's cache, and is not read",
    ("test_misp", "feeds", "refused: contains event"): "the event was taken one step earlier, and is not read again",
    ("test_misp", "feeds", "refused: is older"): "the event was taken two steps earlier, and is not read again",
    ("test_misp", "feeds", "a broken table stops it, with its line"): "hashes.csv is only MISP's cache, and is not read",
}
