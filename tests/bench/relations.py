"""relations: how often what `comity related` shows together belongs to one malware family, beside "shares an address" alone, on
maltrail's lists; and how long an answer takes with many objects held. BENCH_RELATED_ITEMS gives another number than a million."""
import os
import re
import subprocess
import tarfile
import time

import make_stix

_ADDRESS = re.compile(r"(?:https?://)?(\d{1,3}(?:\.\d{1,3}){3})(?![\w.-]*[a-z])")


def _reports():
    """(family, addresses, names) of each group of trails below one reference: what somebody reported together."""
    archive = os.path.join(make_stix.LISTS, "maltrail", "maltrail-trails-malware.tar.zst")
    with subprocess.Popen(["zstd", "-dcq", archive], stdout=subprocess.PIPE) as packed, tarfile.open(fileobj=packed.stdout,
            mode="r|") as archived:
        for member in archived:
            if member.isfile() and member.name.endswith(".txt"):
                yield from _groups(member.name, archived.extractfile(member).read().decode("utf-8", "replace").splitlines())


def _groups(family, lines):
    group = None
    for line in lines:
        line = line.strip()
        if line.startswith("#"):
            if group:
                yield group
            group = None
        elif line:
            group = group or (family, set(), set())
            value = line.split()[0].lower()
            address = _ADDRESS.match(value)
            host = re.sub("^https?://", "", value).split("/")[0].split(":")[0]
            if address:
                group[1].add(address.group(1))
            elif "." in host:
                group[2].add(host)
    if group:
        yield group


_ID = "6f0a1d9e-64b2-4b0c-9a55-%012x"
_DATES = '"created":"2026-01-01T00:00:00Z","modified":"2026-01-01T00:00:00Z"'


def _address(number):
    """Half of the addresses stand in 2 to 20 indicators, and a sinkhole in one of 100."""
    group = number // (2 + number // 64 % 19)
    return "192.0.2.1" if number % 100 == 7 else "%d.%d.%d.%d" % (11 + (group >> 22) % 80, group >> 14 & 255, group >> 6 & 255,
                                                                  1 + (group & 63) * 3)


def _object(number):
    text = ('{"type":"indicator","spec_version":"2.1","id":"indicator--' + _ID + '",' + _DATES
            + ',"valid_from":"2026-01-01T00:00:00Z","pattern_type":"stix",'
            '"pattern":"[domain-name:value = \'h%08d.example.net\' AND ipv4-addr:value = \'%s\']"}') % (number, number,
                    _address(number))
    if number % 10_000 == 9_999:
        named = ",".join('"indicator--' + _ID % (number - 17 * i) + '"' for i in range(10))
        text += (',{"type":"report","spec_version":"2.1","id":"report--' + _ID + '",' + _DATES
                 + ',"published":"2026-01-01T00:00:00Z","name":"Report","object_refs":[%s]}') % (
            number, named)
    return text


def _fill(node, count):
    words = [node.comity, "publish", "-", "--to-all", "--tlp", "green", "--quiet", "--dir", node.dir]
    with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, text=True) as process:
        process.stdin.write('{"type":"bundle","id":"bundle--' + _ID % 0 + '","objects":[')
        for start in range(0, count, 5000):
            process.stdin.write(("," if start else "") + ",".join(map(_object, range(start, min(start + 5000, count)))))
        process.stdin.write("]}")
        process.stdin.close()
    if process.returncode != 0:
        raise RuntimeError("publish: exit %d" % process.returncode)


def answers(bench, say):
    """The slowest answer about hosts, an address, the sinkhole and a report."""
    count = int(os.environ.get("BENCH_RELATED_ITEMS", "1000000"))
    pair = bench.pair("related")
    pair.start()  # a node that never had a link lets no more than 256 MB wait
    pair.b.stop()
    try:
        say("%d objects for one node" % count)
        _fill(pair.a, count)
        times = []
        for asked in ("h%08d.example.net" % (count // 2), "h%08d.example.net" % (count - 1), _address(count // 3), "192.0.2.1",
                      "report--" + _ID % (count - 1)):
            begun = time.monotonic()
            pair.a.run("related", asked, "--all")
            times.append(time.monotonic() - begun)
        bench.table.add("related: the slowest of %d answers, %d objects held" % (len(times), count), "s", [max(times)], at_most=1)
    finally:
        pair.stop()


def figure(bench, say):
    answers(bench, say)
    if not make_stix.real():
        bench.table.note("related was not measured: the shared lists are not there")
        return
    say("reports of maltrail")
    lines = []
    for family, addresses, names in _reports():
        if addresses and names:
            lines += ["report " + family] + ["ip " + each for each in sorted(addresses)] + ["name " + each
                    for each in sorted(names)]
    path = bench.path("reports")
    with open(path, "w", encoding="utf-8") as file:
        file.write("\n".join(lines) + "\n")
    got = bench.measure("bench_related", path)
    bench.table.add("related: reports of one malware family, of those shown together", "%", [100 * got["related"]], at_least=75,
                    beside=[("shared address alone", 100 * got["alone"])])
    bench.table.note("related: %d blocks of reports that share an address; %d %% of the pairs of one family are shown; all pairs "
                     "counted alike: %.0f %%, shared "
                     "address alone %.0f %%" % (got["blocks"], 100 * got["same_kept"], 100 * got["pairs_related"],
                                                100 * got["pairs_alone"]))
