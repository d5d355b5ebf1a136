#!/usr/bin/python3
"""tests/bench/versus.py fills a MISP with made-up events, so it must refuse one that somebody uses."""
import json
import os
import sys

sys.path[:0] = [os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../..", name) for name in ("e2e", "bench")]
from lib import check, check_equal, main, story  # noqa: E402
import versus_sides  # noqa: E402


def refusal(url, admin=True, events=(), partners=()):
    """Why such a MISP is refused, and what it was asked. Nothing is sent: the answers come from a table."""
    answers = {"/users/view/me": {"Role": {"perm_site_admin": admin}}, "/events/index/limit:1": events, "/servers/index": partners}
    asked = []

    class Played(versus_sides.Misp):
        def ask(self, path, *_):
            asked.append(path)
            return json.dumps(answers[path])

    try:
        Played(url, "key", None, [])
    except RuntimeError as error:
        return str(error), asked
    return "", asked


@story
def refusals(_):
    """Only an empty MISP without partners, on the loopback, is measured."""
    here = "https://127.0.0.1:8443"
    check_equal([refusal(url)[0] for url in (here, "https://[::1]/misp")], ["", ""], "an empty MISP on the loopback is taken")
    for url in ("https://192.0.2.1", "https://misp.example", "https://127.0.0.1.example", "https://127.0.0.1@misp.example"):
        why, asked = refusal(url)
        check("not on the loopback" in why and not asked, "%s is refused before any question" % url, why)
    for case, words in (({"events": [{"id": "1"}]}, "it has events"), ({"partners": [{}]}, "it has partners"),
                        ({"admin": False}, "site administrator")):
        check(words in refusal(here, **case)[0], "refused: " + words, refusal(here, **case))


main()
