#!/usr/bin/python3
"""soak: do memory, files and descriptors stay level under a steady load?

An author publishes a batch at each step and recalls an earlier one, so the number of objects stays the same. Its partner serves
them by the web, the live feed and two hooks. The table has the peak of each quarter of the run. Exit 1 if the last quarter's is
more than a tenth above those of the two before it; the first quarter is for filling the buffers.

soak.py COMITY [MINUTES [SECONDS_A_STEP]]"""
import base64
import collections
import http.client
import json
import os
import ssl
import subprocess
import sys
import tempfile
import time
import uuid

from nodes import Node, Pair, free_port, wait_until

BATCH, BATCHES_KEPT = 100, 25
RISE_MAX, RISE_IGNORED = 1.1, 2
PATIENCE_S = 600  # the machine may be busy with other work
ROUTES = ["/lists/domain.txt", "/lists/all.csv", "/feed.jsonl?after=0.0&limit=200", "/misp/manifest.json",
          "/taxii2/api/collections/all/objects/?limit=200"]
LIVE_CLIENT = os.path.join(os.path.dirname(__file__), "../../deploy/examples/clients/live_client.py")
HOOKS = """version: 1
hooks:
  zone: {file: %s, format: rpz, max-label: "TLP:GREEN"}
  lines: {command: [/usr/bin/wc, -l], max-label: "TLP:GREEN"}
"""


def settings_change(node: Node, changes: dict[str, str]) -> None:
    path = os.path.join(node.dir, "comity.yaml")
    with open(path, encoding="utf-8") as file:
        lines = [line for line in file if line.split(":")[0] not in changes]
    with open(path, "w", encoding="utf-8") as file:
        file.writelines(lines + ["%s: %s\n" % change for change in changes.items()])


def value(step: int, number: int) -> str:
    return "h%d.s%d.example.net" % (number, step)


def batch_publish(node: Node, path: str, step: int) -> None:
    moment = "2026-01-01T00:00:00.000Z"
    objects = [{"type": "indicator", "spec_version": "2.1", "id": "indicator--%s" % uuid.uuid4(), "created": moment,
                "modified": moment, "valid_from": moment, "labels": ["step-%d" % step], "pattern_type": "stix",
                "pattern": "[domain-name:value = '%s']" % value(step, number)} for number in range(BATCH)]
    with open(path, "w", encoding="utf-8") as file:
        json.dump({"type": "bundle", "id": "bundle--%s" % uuid.uuid4(), "objects": objects}, file)
    node.publish(path)


def routes_read(node: Node, port: int, secret: str) -> None:
    context = ssl.create_default_context(cafile=os.path.join(node.dir, "web.crt"))
    connection = http.client.HTTPSConnection("127.0.0.1", port, timeout=PATIENCE_S, context=context)
    headers = {"Authorization": "Basic " + base64.b64encode(b"soak:" + secret.encode()).decode()}
    for route in ROUTES:
        connection.request("GET", route, headers=headers)
        answer = connection.getresponse()
        answer.read()
        if answer.status not in (200, 503):  # 503: the MISP feed is being made
            raise RuntimeError("%s: status %d" % (route, answer.status))
    connection.close()


def sample(node: Node) -> dict[str, float]:
    found: dict[str, float] = collections.defaultdict(float)
    for pid in node.pids():
        try:
            with open("/proc/%d/status" % pid, encoding="ascii") as file:
                fields = dict(line.split(":", 1) for line in file)
            name = fields["Name"].strip()
            if name.startswith("comity"):
                found["%s: MB of %s" % (node.name, name)] += int(fields["RssAnon"].split()[0]) / 1024
                found["%s: descriptors" % node.name] += len(os.listdir("/proc/%d/fd" % pid))
        except (FileNotFoundError, ProcessLookupError, KeyError):
            continue  # a hook's program has ended
    found["%s: files" % node.name] = sum(len(names) for _, _, names in os.walk(node.dir))
    return found


def live_follow(node: Node, folder: str, port: int) -> subprocess.Popen:
    keys = os.path.join(folder, "client.key")
    made = subprocess.run([node.comity, "client", "keygen", keys], stdout=subprocess.PIPE, text=True, check=True)
    node.must("client", "add", "soak", made.stdout.strip())
    server = json.loads(node.must("client", "show", "--json"))["key"]
    words = [sys.executable, "-B", LIVE_CLIENT, "tcp://127.0.0.1:%d" % port, server, keys, "", os.path.join(folder, "position")]
    with open(os.path.join(folder, "live.jsonl"), "wb") as out:
        return subprocess.Popen(words, stdout=out)


def load(pair: Pair, folder: str, port: int, seconds: float, pause: float) -> list[dict[str, float]]:
    """Runs the steps, and returns a sample for each."""
    secret = pair.b.must("token", "add", "soak", "--rate", "1000000").strip()
    samples: list[dict[str, float]] = []
    began = time.monotonic()
    pids = pair.a.pids()[:4] + pair.b.pids()[:4]
    while time.monotonic() - began < seconds:
        step = len(samples)
        batch_publish(pair.a, os.path.join(folder, "batch.json"), step)
        if step >= BATCHES_KEPT:
            pair.a.must("recall", "--filter", "label = step-%d" % (step - BATCHES_KEPT), "--reason", "soak")
        if not wait_until(lambda: pair.b.finds(value(step, 0)), PATIENCE_S, 0.3):
            raise RuntimeError("step %d does not arrive: %s" % (step, pair.b.log_tail()))
        routes_read(pair.b, port, secret)
        samples.append(sample(pair.a) | sample(pair.b))
        print(json.dumps({"minute": round((time.monotonic() - began) / 60, 1), **samples[-1]}), file=sys.stderr, flush=True)
        time.sleep(max(0, began + len(samples) * pause - time.monotonic()))
    if not set(pids) <= set(pair.a.pids() + pair.b.pids()):
        raise RuntimeError("a process was restarted: %s%s" % (pair.a.log_tail(), pair.b.log_tail()))
    return samples


def report(samples: list[dict[str, float]]) -> bool:
    """Prints the table; is everything level?"""
    level = True
    quarters = [samples[len(samples) * number // 4:len(samples) * (number + 1) // 4] for number in range(4)]
    for name in sorted(samples[-1]):
        peaks = [max(each.get(name, 0) for each in quarter) for quarter in quarters]
        rises = peaks[3] > max(peaks[1:3]) * RISE_MAX + RISE_IGNORED
        level = level and not rises
        print("%-32s%s%s" % (name, "".join("%8.1f" % peak for peak in peaks), "  RISES" if rises else ""))
    return level


def main(comity: str, minutes: str = "120", pause: str = "10") -> int:
    with tempfile.TemporaryDirectory(prefix="comity-soak-") as folder, Pair(comity, os.path.join(folder, "nodes")) as pair:
        web, live, zone = free_port(), free_port(), os.path.join(folder, "zones", "rpz.zone")
        os.mkdir(os.path.dirname(zone))
        # The smallest cache is full early, so that its filling cannot hide a leak.
        settings_change(pair.a, {"cache": "8 MiB"})
        settings_change(pair.b, {"cache": "8 MiB", "web.listen": "127.0.0.1:%d" % web, "live.listen": "127.0.0.1:%d" % live})
        with open(os.path.join(pair.b.dir, "hooks.yaml"), "w", encoding="utf-8") as file:
            file.write(HOOKS % zone)
        pair.start()
        with live_follow(pair.b, folder, live) as client:
            try:
                samples = load(pair, folder, web, float(minutes) * 60, float(pause))
                last = value(len(samples) - 1, 0).encode()
                for path in (zone, os.path.join(folder, "live.jsonl")):
                    if not wait_until(lambda: last in open(path, "rb").read(), PATIENCE_S, 0.5):
                        raise RuntimeError("%s lacks the last batch" % os.path.basename(path))
            finally:
                client.terminate()
        print("%d steps of %d objects in %s minutes; peaks of each quarter" % (len(samples), BATCH, minutes))
        return 0 if report(samples) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
