"""questions_all: every reading request and API operation as questions, made from the engine's table and the API's description.

Neither says which text a field wants. So each field is tried with each subject at the small store, and keeps the text that cost the
most. A new request or operation is thus timed without an entry here."""
import contextlib
import functools
import json
import os
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote, urlencode

import control
from questions_store import CASE, GROUP, ID, NETWORK, PARENT, PERSON, VALUE, WORD, Store

OK, LIMIT = 200, 100
# The table does not mark these as changes, but they change what other requests find, never end, or wait for a partner.
UNASKED = {"watch", "taken", "recalling", "verify", "nodes verify", "nodes transfers", "reach probe", "scrub",
           "hook run", "evidence await", "news read", "matter act", "matter confirm", "matter refuse", "notify put", "parcel put",
           "observed start", "observed stop", "observed erase", "observed put", "publication continue", "group invite",
           "factor offer", "matter withdraw"}
NUMBERS = {"limit": LIMIT, "labels": 0x3E, "exit": 3, "hours": 24}  # all labels, the local exit; any other is as small as it may be
DOMAIN = 3  # enum observable_kind
# Requests that only a token makes are reached by its routes.
ROUTES: list[tuple[str, object]] = [
    ("/taxii2/api/collections/", None), ("/taxii2/api/collections/all/objects/?limit=100", None),
    ("/taxii2/api/collections/all/objects/?match[type]=campaign", None), ("/taxii2/api/collections/all/objects/%s/" % ID, None),
    ("/feed.jsonl?limit=100", None), ("/feed.jsonl?filter=tag%3D" + WORD, None), ("/lists/ipv4.txt", None),
    ("/lists/ipv4.txt?limit=100", None), ("/lists/ipv4.nftables", None), ("/findings.csv?search=" + WORD, None),
    ("/misp/manifest.json", None), ("/attributes/restSearch", {"value": VALUE}), ("/attributes/restSearch", {"tags": WORD}),
    ("/events/restSearch", {"value": VALUE}), ("/attributes/restSearch", {"limit": LIMIT})]

Answer = tuple[int, bytes]


@dataclass
class Question:
    name: str  # variants with the same name differ in their text
    text: str
    ask: Callable[[], Answer]


def subjects_of(store: Store) -> list[str]:
    """With the first id of each of the API's lists that has any."""
    texts = [VALUE, ID, ID.split("--")[1][:8], WORD, "tag = " + WORD, NETWORK, "*." + PARENT, PERSON, GROUP, CASE,
             store.pair.b.name]
    for path in ("publications?words=" + WORD, "dossiers?words=" + WORD, "requests", "notifications", "matters",
                 "groups/%s/topics" % GROUP):
        status, body = store.route("/api/v1/" + path)
        texts += [str(each["id"]) for each in json.loads(body)["items"][:1]] if status == OK else []
    return texts


# --- requests ---

def member_set(body: dict[str, Any], field: dict[str, Any], value: Any) -> dict[str, Any]:
    """A copy of the body with that field."""
    if field["kind"] == "values":
        value = [{"kind": DOMAIN, "value": value}]
    outer, _, inner = field["name"].partition("/")
    value = [value] if field["kind"] == "texts" else value
    return body | {outer: body.get(outer, {}) | {inner: value} if inner else value}


def bodies_of(request: dict[str, Any], subjects: list[str]) -> Iterator[tuple[str, str, dict[str, Any]]]:
    """The name of each variant, its text, and its body."""
    usual: dict[str, Any] = {}
    for field in request["fields"]:
        wanted = NUMBERS.get(field["name"].rpartition("/")[2], 0)
        if field["kind"] == "number":
            usual = member_set(usual, field, max(field["least"], min(wanted, field["most"] or wanted)))
        elif field["kind"] == "numbers":
            usual = member_set(usual, field, list(range(1, 11)))
        elif field["kind"] == "text" and field["least"] > 0:
            usual = member_set(usual, field, VALUE)
    yield request["name"], "", usual
    for field in request["fields"]:
        for text in subjects if field["kind"] in ("text", "texts", "values") else []:
            yield "%s: %s" % (request["name"], field["name"]), text, member_set(usual, field, text)


class Login:
    """The control socket, as a command uses it."""

    def __init__(self, store: Store) -> None:
        self.store, self.link = store, control.Control(store.node)

    def ask(self, kind: int, body: bytes) -> Answer:
        self.link.send_packed(kind, body)
        parts = []
        while True:
            kind, part = self.link.answer()
            parts.append(part)
            if kind in (control.DONE, control.ERROR):
                return OK if kind == control.DONE else 400, b"".join(parts)

    def close(self) -> None:
        self.link.close()


def requests_of(store: Store, login: Login, lister: str, subjects: list[str]) -> tuple[list[Question], list[str]]:
    """The questions, and the names of the requests that are left out."""
    table = [json.loads(line) for line in subprocess.run([lister], capture_output=True, check=True).stdout.splitlines()]
    asked = [each for each in table if each["asker"] != "process" and each["name"] not in UNASKED]
    variants = [(each, name, text, json.dumps(body)) for each in asked for name, text, body in bodies_of(each, subjects)]
    lines = "".join("%s\t%s\n" % (each["name"], body) for each, _, _, body in variants)
    encoded = subprocess.run([lister, "encode"], input=lines, capture_output=True, text=True, check=True).stdout.splitlines()
    questions, formed = [], set()
    for (request, name, text, body), line in zip(variants, encoded, strict=True):
        if line == "-":
            continue
        kind, _, packed = line.partition(" ")
        ask = functools.partial(login.ask, int(kind), bytes.fromhex(packed))
        if request["asker"] == "user":
            ask = functools.partial(store.console, "do", request=request["name"], body=body)
        questions.append(Question(name, text, ask))
        formed.add(request["name"])
    return questions, sorted({each["name"] for each in table} - formed)


# --- the API ---

def operations_of(store: Store, subjects: list[str]) -> Iterator[Question]:
    """Those that read: each GET, and each POST that takes no Idempotency-Key."""
    with open(os.path.join(os.path.dirname(__file__), "..", "..", "deploy", "api", "openapi.json"), encoding="utf-8") as file:
        description = json.load(file)

    def resolved(node: Any) -> Any:
        return functools.reduce(dict.get, node["$ref"].split("/")[1:], description) if "$ref" in node else node

    for path, methods in description["paths"].items():
        for method, operation in methods.items():
            parameters = [resolved(each) for each in operation.get("parameters", [])]
            if method != "get" and any(each["name"] == "Idempotency-Key" for each in parameters):
                continue
            name = "%s /api/v1%s" % (method.upper(), path)
            inside = [each["name"] for each in parameters if each["in"] == "path"]
            queried = {each["name"]: str(each["schema"].get("examples", [""])[0]) for each in parameters
                       if each["in"] == "query" and each["name"] not in ("cursor", "limit")}
            members = {} if method == "get" else resolved(operation["requestBody"]["content"]["application/json"]["schema"])
            for text in subjects if inside or members else [""]:
                body = {key: [text] if members["properties"][key].get("type") == "array" else text
                        for key in members["required"]} if members else None
                filled = "/api/v1" + path.format(**dict.fromkeys(inside, quote(text, safe="")))
                yield Question(name, text, functools.partial(store.route, filled, body))
            for key, example in {} if inside else queried.items():
                for text in subjects + [example]:
                    yield Question("%s?%s" % (name, key), text,
                                   functools.partial(store.route, "/api/v1%s?%s" % (path, urlencode({key: text}))))


@contextlib.contextmanager
def all_of(store: Store, lister: str) -> Iterator[tuple[list[Question], list[str]]]:
    """All variants of all questions, and the names of the requests that are left out."""
    subjects = subjects_of(store)
    with contextlib.closing(Login(store)) as login:
        questions, left_out = requests_of(store, login, lister, subjects)
        routes = [Question(path + (" " + json.dumps(body) if body else ""), "", functools.partial(store.route, path, body))
                  for path, body in ROUTES]
        yield questions + list(operations_of(store, subjects)) + routes, left_out
