"""What all operations share: the connection, retries, pages, and the stream."""
from __future__ import annotations

import datetime
import http.client
import json
import ssl
import time
import urllib.parse
import uuid
from typing import Any, Iterator, Mapping, NamedTuple

ROOT = "/api/v1"
PAUSE_MAX = 30.0  # seconds, also if the node asks for more
BROKEN = (OSError, http.client.HTTPException)


class Refusal(Exception):
    """The node did not do it. Decide by `id` and `values`; `detail` is for people.

    An error that is not the API's own, such as a proxy's or the stream's, has the id "http." and its status.
    A node that lacks objects of its agency answers with 203: the id is then "node.incomplete", and `partial` has that answer."""

    def __init__(self, status: int, body: bytes, retry_after: str | None = None) -> None:
        try:
            problem = dict(json.loads(body))
        except (ValueError, TypeError):
            problem = {}
        self.status = status
        self.partial: dict[str, Any] | None = problem if status == 203 else None
        if status == 203:
            problem = {"id": "node.incomplete", "detail": "this node lacks objects that its agency has"}
        self.id: str = problem.get("id", f"http.{status}")
        self.values: dict[str, Any] = problem.get("values", {})
        self.detail = str(problem.get("detail") or problem.get("description") or http.client.responses.get(status, ""))
        self.retry_after = float(retry_after) if retry_after and retry_after.isdigit() else 0.0
        super().__init__(f"{self.id}: {self.detail}")

    @property
    def passing(self) -> bool:
        """The same request may succeed in a moment."""
        return self.status in (429, 502, 503, 504) or self.id == "api.key-running"


class Event(NamedTuple):
    """A message of the stream. Save `position` once you have dealt with it."""
    kind: str  # "object", "withdrawn", or "reset": drop your copies, for all objects follow
    position: str
    data: dict[str, Any]


def _plain(value: object) -> object:
    if isinstance(value, datetime.datetime) and value.tzinfo:
        return value.isoformat()
    raise TypeError(f"{value!r} has no form in JSON; a time needs its zone")


def _parameter(value: object) -> str:
    """A value in a query is written as in a body, but without quotes."""
    plain = json.loads(json.dumps(value, default=_plain))
    return plain if isinstance(plain, str) else json.dumps(plain)


def _given(members: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in members.items() if value is not None}


class Connection:
    """One connection to one node, for one thread. `cafile` is the node's web.crt; `context` replaces it, for a client certificate.

    A request that breaks off, or that the node asks to have later, is sent up to `retries` more times. Every write has an
    Idempotency-Key, so it acts once. Give your own `idempotency_key` if that shall also hold when your program starts again."""

    def __init__(self, url: str, token: str, *, cafile: str | None = None, context: ssl.SSLContext | None = None,
                 timeout: float = 60, retries: int = 5) -> None:
        address = urllib.parse.urlsplit(url)
        if address.scheme != "https" or not address.hostname:
            raise ValueError(f"{url!r} is not the https:// address of a node")
        self._address, self._prefix = address.netloc, address.path.rstrip("/").removesuffix(ROOT)
        self._context = context or ssl.create_default_context(cafile=cafile)
        self._authorization = {"Authorization": "Bearer " + token.strip()}
        self._timeout, self._retries = timeout, retries
        self._https = self._connect()

    def close(self) -> None:
        self._https.close()

    def _connect(self) -> http.client.HTTPSConnection:
        return http.client.HTTPSConnection(self._address, timeout=self._timeout, context=self._context)

    def _send(self, https: http.client.HTTPSConnection, method: str, path: str, query: Mapping[str, Any], body: bytes | None,
              headers: Mapping[str, Any]) -> http.client.HTTPResponse:
        parameters = urllib.parse.urlencode({name: _parameter(value) for name, value in _given(query).items()})
        sent = {name: text.encode() for name, text in _given({**self._authorization, **headers}).items()}
        https.request(method, self._prefix + path + ("?" + parameters if parameters else ""), body, sent)
        response = https.getresponse()
        if response.status != 200:
            raise Refusal(response.status, response.read(), response.getheader("Retry-After"))
        return response

    def _pause(self, failures: int, error: Exception, endless: bool = False) -> None:
        """Waits for the next try, or raises `error`."""
        lasting = isinstance(error, ssl.SSLCertVerificationError) or (isinstance(error, Refusal) and not error.passing)
        if lasting or (failures >= self._retries and not endless):
            raise error
        # The first try fails whenever the node has closed an idle connection.
        doubled = 0.25 * 2 ** min(failures, 5) if failures else 0
        time.sleep(min(PAUSE_MAX, max(doubled, error.retry_after if isinstance(error, Refusal) else 0)))

    def _call(self, method: str, path: str, part: str, query: Mapping[str, Any], members: Mapping[str, Any] | None,
              headers: Mapping[str, Any]) -> Any:
        sent = dict(headers)
        body = None
        if "Idempotency-Key" in sent:
            sent["Idempotency-Key"] = sent["Idempotency-Key"] or str(uuid.uuid4())
        if members is not None:
            sent["Content-Type"] = "application/json"
            body = json.dumps(_given(members), default=_plain, ensure_ascii=False).encode()
        path = ROOT + path.format(urllib.parse.quote(part, safe=""))
        failures = 0
        while True:
            try:
                return json.loads(self._send(self._https, method, path, query, body, sent).read())
            except (Refusal, *BROKEN) as error:
                if not isinstance(error, Refusal):
                    self._https.close()
                self._pause(failures, error)
                failures += 1

    def _items(self, path: str, part: str, query: Mapping[str, Any], headers: Mapping[str, Any]) -> Iterator[Any]:
        page: dict[str, Any] = {"next": None}
        while "next" in page:
            page = self._call("GET", path, part, {**query, "cursor": page["next"]}, None, headers)
            yield from page["items"]

    def follow(self, position: str | None = None, *, filter: str | None = None, subscription: str | None = None) -> Iterator[Event]:
        """Follows /feed without end. Position "0" is the beginning. Without one it begins now, or where the subscription stands.

        Once the stream has opened, it waits for the node however long that is away, and resumes. Only a lasting refusal, such as
        that of a revoked token, or a wrong certificate ends it."""
        failures, opened = 0, False
        while True:
            https = self._connect()
            try:
                fields: dict[str, str] = {}
                stream = self._send(https, "GET", "/feed", {"filter": filter, "subscription": subscription}, None,
                                    {"Last-Event-ID": position})
                opened = True
                for line in stream:
                    if line.strip():
                        name, _, text = line.decode(errors="replace").rstrip("\r\n").partition(": ")
                        fields[name] = text
                        continue
                    failures, position = 0, fields.get("id", position)
                    if "event" in fields:
                        yield Event(fields["event"], position or "0", json.loads(fields["data"]))
                    fields = {}
                raise ConnectionError("the stream has ended")
            except (Refusal, *BROKEN) as error:
                self._pause(failures, error, endless=opened)
                failures += 1
            finally:
                https.close()
