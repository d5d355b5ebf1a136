"""described: a client of /api/v1 that holds every answer against the committed description, and refuses members that it lacks.
Calls that are to succeed go through the Python client, so the tests of the operations are also those of its methods."""
import functools
import json
import os
import re
import sys
import urllib.parse

import jsonschema

from lib import PATIENCE, ROOT
from web import Web, token

sys.path.append(os.path.join(ROOT, "deploy", "api", "python"))
from comity import Client  # noqa: E402

DESCRIPTION = os.path.join(ROOT, "deploy", "api", "openapi.json")
ALL = ("--may", "query,share,requests,decide,tags,ask", "--publish-to", "*", "--tlp-max", "amber+strict", "--rate", "5000")
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z")

formats = jsonschema.FormatChecker([])
formats.checks("date-time")(lambda text: not isinstance(text, str) or bool(TIME.fullmatch(text)))


@functools.cache
def description():
    with open(DESCRIPTION, encoding="utf-8") as file:
        found = json.load(file)
    for schema in found["components"]["schemas"].values():
        schema["additionalProperties"] = False
    return found


def operations():
    """{id: (method, path, operation)}"""
    return {operation["operationId"]: (method.upper(), path, operation)
            for path, methods in description()["paths"].items() for method, operation in methods.items()}


def validate(value, schema):
    jsonschema.Draft202012Validator(dict(schema, components=description()["components"]), format_checker=formats).validate(value)


def answer_of(name):
    return operations()[name][2]["responses"]["200"]["content"]["application/json"]["schema"]


def methods():
    """Those that the Python client has for the operations."""
    return {name for name in vars(Client) if not name.startswith("_")}


def hold(operation, status, headers, value):
    """Raises unless the description has this answer."""
    response = operation["responses"][str(status)]
    if "$ref" in response:
        response = description()["components"]["responses"][response["$ref"].rsplit("/", 1)[1]]
    validate(value, response["content"][headers["content-type"]]["schema"])
    assert status == 200 or (value["status"], value["type"]) == (status, "urn:comity:refusal:" + value["id"]), value
    assert status not in (429, 503) or int(headers["retry-after"]) > 0, headers


class Api:
    """api.publish(values=[...]) gives the answer of a success; api.ask("publish", ...) any answer."""
    succeeded = set()  # the methods of the Python client that have worked

    def __init__(self, node, name, *options):
        self.web = Web(node, name, token(node, name, *options), bearer=True)
        self.client = Client("https://127.0.0.1:%d" % node.web_port, self.web.secret, cafile=os.path.join(node.dir, "web.crt"),
                             timeout=30 * PATIENCE)

    def ask(self, name, part="", /, *, key=None, reason=None, **members):
        method, path, operation = operations()[name]
        query = {each["name"]: members.pop(each["name"]) for each in operation["parameters"]
                 if each["in"] == "query" and each["name"] in members}
        headers = {"Idempotency_Key": key}
        if "requestBody" not in operation or name == "add_comment":
            headers["Comity_Reason"] = reason
        elif reason is not None:
            members["reason"] = reason
        if method == "GET":
            query.update(members)
        answer = self.web("/api/v1" + re.sub(r"\{\w+\}", urllib.parse.quote(part, safe=""), path), query, method,
                          json.dumps(members) if method == "POST" else None, Content_Type="application/json", Accept=None,
                          **headers)
        hold(operation, answer.status, answer.headers, answer.value)
        return answer

    def refusal(self, name, /, *part, **members):
        answer = self.ask(name, *part, **members)
        return answer.status, answer.value.get("id") if answer.status != 200 else None

    def all(self, name, *part, **query):
        """The items of all pages."""
        if name not in Api.succeeded:
            getattr(self, name)(*part, **query)
        return self.walk(name, *part, **query)

    def walk(self, name, *part, **query):
        walker = name.replace("list_", "iter_")
        items = list(getattr(self.client, walker)(*part, **query))
        page = description()["components"]["schemas"][answer_of(name)["$ref"].rsplit("/", 1)[1]]
        validate(items, page["properties"]["items"])
        Api.succeeded.update([walker] if items else [])
        return items

    def __getattr__(self, name):
        def call(*part, key=None, **members):
            value = getattr(self.client, name)(*part, **members, **({"idempotency_key": key} if key else {}))
            validate(value, answer_of(name))
            Api.succeeded.add(name)
            if value.get("items") and "cursor" not in members and name.replace("list_", "iter_") in methods() - Api.succeeded:
                assert self.walk(name, *part, **members), "the walk over all pages has what the first page has"
            return value
        return call
