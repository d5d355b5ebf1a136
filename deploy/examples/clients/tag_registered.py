#!/usr/bin/python3
"""tag_registered.py RDAP NODE TOKEN-FILE [CA-FILE]: a hook that tags each domain with the day of its registration, such as
registered=2026-05-12. hooks.yaml.example has its lines.

RDAP is the address of an RDAP service, NODE that of the node's web process. The token needs `--may query,tags`.
A look-up tells the service the value, so only TLP:CLEAR objects are used, whatever the hook is given."""
import json
import re
import ssl
import sys
import urllib.error
import urllib.request

DOMAIN = re.compile(r"\[domain-name:value = '([a-z0-9.-]+)'\]")


def registered(rdap: str, domain: str) -> str | None:
    try:
        with urllib.request.urlopen(f"{rdap.rstrip('/')}/domain/{domain}", timeout=20) as answer:
            events = json.load(answer).get("events", [])
    except urllib.error.HTTPError as error:
        if error.code == 429 or error.code >= 500:
            raise  # the node calls the hook again later
        return None
    except ValueError:
        return None
    days = [str(each.get("eventDate"))[:10] for each in events if each.get("eventAction") == "registration"]
    return days[0] if days and re.fullmatch(r"\d{4}-\d\d-\d\d", days[0]) else None


def main(rdap: str, node: str, token_file: str, ca_file: str | None = None) -> None:
    with open(token_file, encoding="utf-8") as file:
        headers = {"Authorization": "Bearer " + file.read().strip(), "Content-Type": "application/json"}
    context = ssl.create_default_context(cafile=ca_file)
    # Withdrawals and resets need no work: a tag ends with its objects.
    for change in map(json.loads, sys.stdin):
        found = change.get("tlp") == "TLP:CLEAR" and DOMAIN.fullmatch(str(change.get("object", {}).get("pattern")))
        if found and (day := registered(rdap, found[1])):
            body = json.dumps({"subjects": [found[1]], "tags": ["registered=" + day]}).encode()
            request = urllib.request.Request(node.rstrip("/") + "/api/v1/tags", body, headers)
            urllib.request.urlopen(request, timeout=20, context=context).close()


if __name__ == "__main__":
    if len(sys.argv) not in (4, 5):
        sys.exit(__doc__)
    main(*sys.argv[1:])
