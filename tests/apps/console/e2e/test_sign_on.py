#!/usr/bin/python3
"""Single sign-on: a real provider lets people in, and nothing that a wrong or dishonest one says does."""
import json
import os
import re
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))

from console import providers
import web
from browser import Asker
from lib import REFUSED, check, check_equal, main, must, story


def node_of(place):
    node, = place.mesh("agency.a", start=False)
    web.enable(node)
    return node


def start(place, node):
    web.start(place, node)
    must(lambda: Asker(node)("sso-begin")[0] == 200, 20, "the node finds the provider", node.log_tail)


def finish(asker, returned, origin=None):
    """Brings the provider's answer to the node, as the page does. Returns the status and the error's code."""
    asker.headers = {"Origin": origin or "https://127.0.0.1:%d" % asker.node.web_port, "Sec-Fetch-Site": "same-origin"}
    answers = []
    must(lambda: answers.append(asker("sso-finish", **returned)) or answers[-1][1].get("error") != "ERR_BUSY", 30,
         "the login ends", asker.node.log_tail)
    return answers[-1][0], answers[-1][1].get("error")


def log_in(node, authorize):
    asker = Asker(node)
    return asker, finish(asker, authorize(asker("sso-begin")[1]["url"]))


def who(asker):
    user = asker("self")[1]
    return [user.get(key) for key in ("name", "role", "label", "collections")]


@story
def real(place):
    """Glewlwyd: the code flow with PKCE, and a role from the groups there, under the local cap."""
    node = node_of(place)
    provider = providers.Glewlwyd(place, providers.console_of(node))
    try:
        providers.configure(place, node, provider, scopes="openid console", second_factor=["password"])
        start(place, node)
        check_equal(Asker(node)("front")[1]["provider"], "Agency login", "the login page names the provider")
        anna, outcome = log_in(node, lambda url: provider.authorize(url, "anna"))
        check_equal(outcome, (200, None), "a person logs in", node.log_tail)
        check_equal(who(anna), ["sso.anna", "analyst", "TLP:AMBER", "*"], "with less than her group earns, for the node caps it")
        node("user", "change", "sso.anna", "--may", "groups")
        check_equal(anna("do", request="group create", body='{"name": "nightfall", "ceiling": 2, "threshold": 1}')[0], 200,
                    "she acts, for the provider names a method that counts as a second factor here")
        check_equal(log_in(node, lambda url: provider.authorize(url, "bert"))[1], (403, "ERR_DENIED"),
                    "one without a group is refused")
        thief = Asker(node)
        state = providers.query_of(thief("sso-begin")[1]["url"])["state"]
        stolen = provider.authorize(Asker(node)("sso-begin")[1]["url"], "anna")
        check_equal(finish(thief, dict(stolen, state=state)), (403, "ERR_SIGNATURE"), "a code is worth nothing in another login")
        check_equal([user["name"] for user in node("user", "list", "--json").value["users"]], ["sso.anna"], "one account was made")
    finally:
        provider.close()


def bad_tokens(node, mock):
    now = int(time.time())
    for fault, signer, head, claims in (
            ("issuer", "rsa", {}, {"iss": mock.issuer + "/"}),
            ("audience", "rsa", {}, {"aud": "another"}),
            ("audience", "rsa", {}, {"aud": ["another", "comity"]}),
            ("nonce", "rsa", {}, {"nonce": "of another login"}),
            ("nonce", "rsa", {}, {"nonce": None}),
            ("expired", "rsa", {}, {"exp": now - 600}),
            ("algorithm", "nobody", {"alg": "none"}, {}),
            ("algorithm", "public", {"alg": "HS256", "kid": "rsa"}, {}),
            ("no signature", "nobody", {"kid": "rsa"}, {}),
            ("none of the provider's keys", "rsa", {"alg": "ES256"}, {}),
            ("none of the provider's keys", "short", {}, {}),
            ("none of the provider's keys", "stranger", {"kid": None, "jwk": mock.jwk("stranger")}, {}),
            ("extension", "rsa", {"crit": ["b64"], "b64": True}, {})):
        mock.signer, mock.head, mock.claims, logged = signer, head, claims, node.log().count(fault)
        asker, outcome = log_in(node, mock.authorize)
        check_equal((outcome, asker("self")[1]), ((403, "ERR_SIGNATURE"), {}), "refused: %s %s %s" % (signer, head, claims))
        must(lambda: node.log().count(fault) > logged, 10, "the log says why: " + fault, node.log_tail)
    mock.signer, mock.head, mock.claims = "rsa", {}, {}


def bad_returns(node, mock):
    asker, victim = Asker(node), Asker(node)
    returned = mock.authorize(asker("sso-begin")[1]["url"])
    check_equal(finish(victim, returned), (403, "ERR_EXPIRED"), "a browser that began no login is not logged in by a link")
    victim("sso-begin")
    check_equal(finish(victim, returned), (403, "ERR_EXPIRED"), "nor is one that began another")
    check_equal(finish(asker, dict(returned, iss="https://other.example")), (403, "ERR_EXPIRED"),
                "another provider's answer is refused")
    for origin in ("https://localhost:%d" % node.web_port, "https://127.0.0.1", "null"):
        check_equal(finish(asker, returned, origin), (403, "ERR_EXPIRED"), "and so is the origin " + origin)
    asker.headers["Sec-Fetch-Site"] = "cross-site"
    check_equal([asker(name, **returned)[0] for name in ("sso-begin", "sso-finish")], [403, 403], "and a request of another site")
    copy = Asker(node, asker.cookies)
    check_equal(finish(asker, returned), (200, None), "the browser that began the login ends it", node.log_tail)
    check_equal((finish(copy, returned), copy("self")[1]), ((403, "ERR_EXPIRED"), {}), "once, even with a copy of its cookie")


def accounts(node, mock):
    def enter(**claims):
        mock.claims = claims
        return log_in(node, mock.authorize)[0]

    def acts(asker):
        return asker("do", request="token add", body=json.dumps(
            {"name": "fw%d" % time.monotonic_ns(), "label": "TLP:CLEAR", "collections": "all", "read": True}))[1].get("error")

    first = enter()
    check_equal(who(first), ["sso.anna", "reader", "TLP:GREEN", "all"], "the group decides role, label and groups")
    mock.signer = "ec"
    renamed = enter(preferred_username="anna.married", groups=["desk", "chiefs"])
    check_equal([who(renamed), who(first)], [["sso.anna", "analyst", "TLP:AMBER", "*"]] * 2, "the subject is the account")
    check(who(enter(sub="1002"))[0].startswith("sso.anna-"), "another subject of the same name is another account")
    check_equal(who(enter(sub="1003", preferred_username="a\tb\n<c>"))[0], "sso.a_b__c_", "a name is made harmless")
    check_equal([node("user", *words).code for words in (("link", "sso.anna"), ("change", "sso.anna", "--role", "operator"))],
                [REFUSED, REFUSED], "it gets neither a passphrase nor a role here")
    check_equal(acts(enter(amr=["mfa"], groups=["chiefs"])), "ERR_DENIED", "the provider gives no right to act")
    node("user", "change", "sso.anna", "--may", "accounts")
    check_equal(acts(enter(amr=["mfa"])), "ERR_DENIED", "nor does a right count while the provider makes her a reader")
    shown = ({"amr": ["pwd"]}, {"amr": ["mfa"], "auth_time": int(time.time()) - 900}, {"amr": ["mfa"], "auth_time": None},
             {"amr": ["pwd", "mfa"]})
    check_equal([acts(enter(groups=["chiefs"], **claims)) for claims in shown],
                ["ERR_PASSPHRASE"] * 3 + [None], "with the right, acting needs a second factor that the provider has just seen")
    check_equal((enter(groups=[])("self")[1], first("self")[1]), ({}, {}), "who has left the groups is out, in all sessions")
    return enter(groups="chiefs")


@story
def dishonest(place):
    """A mock provider, and browsers that bring back the wrong things."""
    node, mock = node_of(place), providers.Mock(place)
    providers.configure(place, node, mock, issuer=mock.issuer.replace("https", "http"))
    for command in ("check-config", "run"):
        check(b"sso.yaml:3:9" in node(command).err, "`%s` refuses a provider without TLS" % command)
    providers.configure(place, node, mock)
    mock.discovery = {"issuer": "https://other.example"}
    web.start(place, node)
    must(lambda: "names another issuer" in node.log(), 20, "a provider that calls itself otherwise is not used", node.log_tail)
    check_equal(Asker(node)("sso-begin")[0], 503, "and nobody is sent there")
    mock.discovery = {}
    must(lambda: Asker(node)("sso-begin")[0] == 200, 40, "until it is mended", node.log_tail)
    bad_tokens(node, mock)
    bad_returns(node, mock)
    chief = accounts(node, mock)
    node.stop()
    providers.configure(place, node, mock, role_max="reader")
    start(place, node)
    check_equal(Asker(node, chief.cookies)("self")[1], {}, "a lower cap ends the sessions above it")
    node.stop()
    providers.configure(place, node, mock, authorities=providers.certificate(place, "other")[0])
    web.start(place, node)
    must(lambda: re.search("single sign-on does not work: .*certificate", node.log()), 20,
         "a provider with an unknown certificate is not used", node.log_tail)


@story
def groups_elsewhere(place):
    """A refusal is explained in the log. Groups may be paths, or come from the userinfo, once the settings say so."""
    node, mock = node_of(place), providers.Mock(place)
    providers.configure(place, node, mock)
    start(place, node)
    mock.userinfo = {"sub": "1001", "groups": ["/desk/night"]}
    for claims, said in (({"groups": None}, "has no claim groups, only [iss, aud, sub, "),
                         ({"groups": None, "_claim_names": {"groups": "src1"}}, "too many groups"),
                         ({"groups": ["/desk"]}, "has [/desk], and roles names [chiefs, desk]; set group_paths: yes")):
        mock.claims = claims
        check_equal(log_in(node, mock.authorize)[1], (403, "ERR_DENIED"), "no role")
        must(lambda: said in node.log(), 10, "the log says: " + said, node.log_tail)
    node.stop()
    providers.configure(place, node, mock, groups_from="userinfo", group_paths="yes", acr_values="gold silver")
    start(place, node)
    mock.claims = {"groups": ["chiefs"], "acr": "bronze"}
    check_equal(who(log_in(node, mock.authorize)[0])[1], "reader", "only the userinfo counts, and a group has those below it")
    check_equal(list(mock.codes.values())[-1]["acr_values"], "gold silver", "the provider was asked for a kind of login")
    must(lambda: "amr and acr have [bronze], and second_factor names [mfa]" in node.log(), 10, "it is explained", node.log_tail)
    for userinfo, error in (({"groups": ["/other/desk", "/desks"]}, "ERR_DENIED"), ({"sub": "1002"}, "ERR_SIGNATURE")):
        mock.userinfo.update({"groups": ["/desk"], **userinfo})
        check_equal(log_in(node, mock.authorize)[1][1], error, "refused: %s" % userinfo)
    check("eyJ" not in node.log() and "opaque" not in node.log(), "no token is in the log")


if __name__ == "__main__":
    main()
