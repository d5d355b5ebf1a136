#!/usr/bin/python3
"""A node under a service manager or in a container: the unit, notifications, reloads, starts without a person."""
import fcntl
import http.client
import json
import os
import re
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import termios
import textwrap

import live
import web
from lib import BUILD, COMITY, NOT_FOUND, NOT_RUNNING, OK, REFUSED, ROOT, check, check_equal, free_port, main, must, note, skip, story

DEPLOY = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "deploy", "package", "systemd")
EXPOSURE_MAX = 2.0


def analyze(*words):
    return subprocess.run(["systemd-analyze"] + list(words), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=60,
                          check=False)


@story
def exposure(place):
    """systemd's own judge finds the unit shut in enough, and understands all of it."""
    del place
    if not shutil.which("systemd-analyze"):
        note("skipped: systemd-analyze is not installed (package systemd)")
        return
    unit = os.path.join(DEPLOY, "comity.service")
    said = analyze("security", "--offline=true", "--no-pager", unit).stdout
    if "'/run/systemd/': Permission denied" in said:
        skip("where systemd does not run, its judge needs root")
    overall = [line for line in said.splitlines() if "Overall exposure level" in line]
    check(len(overall) == 1 and float(overall[0].split(": ")[-1].split()[0]) <= EXPOSURE_MAX, "exposure is at most %s" % EXPOSURE_MAX, said)
    for word in ("Unknown", "ignoring", "Failed to parse"):
        check(word not in said, "the unit holds nothing that systemd does not understand (%s)" % word, said)


@story
def users_and_folders(place):
    """The lines for sysusers.d and tmpfiles.d do what they say in an empty root."""
    root = place.path("root")
    os.makedirs(os.path.join(root, "etc"))
    for tool, name in (("systemd-sysusers", "comity.sysusers"), ("systemd-tmpfiles", "comity.tmpfiles")):
        if not shutil.which(tool):
            note("skipped: %s is not installed (package systemd)" % tool)
            return
        if tool == "systemd-tmpfiles" and os.geteuid() != 0:
            skip("only root can give a folder to another user")
        words = [tool, "--root=" + root] + (["--create"] if tool == "systemd-tmpfiles" else []) + [os.path.join(DEPLOY, name)]
        done = subprocess.run(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=60, check=False)
        check(done.returncode == 0, "%s takes its file" % tool, done.stdout)
    with open(os.path.join(root, "etc", "passwd"), encoding="ascii") as file:
        check("comity:" in file.read(), "the user is made")
    check(os.stat(os.path.join(root, "var/lib/comity")).st_mode & 0o777 == 0o700, "the node's directory is its user's alone")


@story
def notified(place):
    """The node tells when it is ready, goes on telling that it lives, and tells when it stops."""
    node = place.node("agency.a", relayed=False)
    path = place.path("notify")
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        manager.bind(path)
        manager.setblocking(False)
        heard = []

        def told(word, count):
            try:
                while True:
                    heard.extend(manager.recv(4096).decode().split("\n"))
            except BlockingIOError:
                pass
            return heard.count(word) >= count
        node.env = {"NOTIFY_SOCKET": path, "WATCHDOG_USEC": "600000"}
        node.spawn()  # and read from now on, as systemd does: the node waits when ten messages are unread
        must(lambda: told("READY=1", 1), 30, "it is ready", node.log_tail)
        must(lambda: told("WATCHDOG=1", 5), 20, "it goes on telling", node.log_tail)
        node.stop()
        must(lambda: told("STOPPING=1", 1), 20, "it tells that it stops", node.log_tail)


@story
def libraries_are_named(_):
    """The program names its libraries where the loader, packagers and scanners look for them."""
    needed = subprocess.run(["readelf", "-d", COMITY], stdout=subprocess.PIPE, text=True, check=True).stdout
    for library in ("czmq", "zmq", "sodium", "rocksdb", "gnutls", "p11-kit", "microhttpd", "seccomp", "systemd", "qrencode",
                    "pcre2-8", "maxminddb"):
        check("[lib%s.so" % library in needed, "lib%s is needed" % library, needed)


@story
def confined(place):
    """All of a node works behind the unit's system call filter, without capabilities: mesh, web, live feed, hooks. No process of it ends."""
    if BUILD.endswith("-san"):
        skip("sanitizers ask the system for more than the program does")
    if not shutil.which("systemd-analyze"):
        skip("systemd-analyze is not installed (package systemd)")
    a, b = place.mesh("agency.a", "agency.b", start=False)
    words = [sys.executable, os.path.join(ROOT, "tests/e2e/confined.py"), os.path.join(DEPLOY, "comity.service"), COMITY]
    for node in (a, b):
        node.program = place.path(node.name + ".confined", "#!/bin/sh\nexec %s \"$@\"\n" % " ".join(shlex.quote(word) for word in words))
        os.chmod(node.program, 0o755)
    b.web_port = free_port()
    for key, value in (("web.listen", "0.0.0.0:%d" % b.web_port), ("web.metrics", "127.0.0.1:%d" % free_port()), ("advertise", "tcp://node.b.example:7447")):
        web.configure(b, key, value)
    live.enable(b)
    zone = place.path("zones")
    given = os.path.join(zone, "given")
    os.mkdir(zone)
    with open(os.path.join(b.dir, "hooks.yaml"), "w", encoding="utf-8") as file:
        file.write("version: 1\nhooks:\n  tell:\n    command: [/usr/bin/tee, -a, %s]\n    writes: [%s]\n    max-label: TLP:AMBER\n"
                   "  zone:\n    file: %s/rpz.zone\n    format: rpz\n    max-label: TLP:AMBER\n" % (given, zone, zone))
    place.start(a, b)
    with open(os.path.join("/proc", str(b.pid_of("engine")), "status"), encoding="ascii") as file:
        facts = dict(line.split(":", 1) for line in file.read().splitlines())
    check(int(facts["Seccomp_filters"]) == 2, "the unit's filter is there, and the engine's own behind it", facts)
    # Only root can empty the bounding set; another user has no capability to begin with.
    check(int(facts["CapBnd" if os.geteuid() == 0 else "CapPrm"], 16) == 0, "it has no capabilities", facts)

    with open(os.path.join(ROOT, "deploy/demo/sample.json"), encoding="utf-8") as file:
        sample = file.read()
    result = a("publish", "-", "--tlp", "amber", "--to", "agency.b", "--json", input=sample.encode())
    check_equal(result.code, 0, "the sample is published, all of it: none of its labels is refused", str(result)[-2000:])
    must(lambda: b.finds("1dnscontrol.com"), 20, "the other node finds it", b.log_tail)
    text = lambda path: open(path, encoding="utf-8").read() if os.path.exists(path) else ""
    must(lambda: len(text(given).splitlines()) >= len(json.loads(sample)["objects"]) - 2, 30, "a hook's program was given it", b.log_tail)
    must(lambda: "1dnscontrol.com" in text(os.path.join(zone, "rpz.zone")), 30, "a file of a hook has it", b.log_tail)
    token = b("token", "add", "soc", "--max-label", "TLP:AMBER").text.strip()
    # As a client of another machine asks: by the name that partners use.
    asked = subprocess.run(["curl", "-sS", "--cacert", os.path.join(b.dir, "web.crt"), "-u", "soc:" + token, "--connect-to",
                            "node.b.example:8443:127.0.0.1:%d" % b.web_port, "https://node.b.example:8443/lists/domain.txt"],
                           stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, timeout=60)
    check("1dnscontrol.com" in asked.stdout, "a client of the web process has it, which knows the node by its advertised name", asked.stdout)
    check(b.pid_of("live"), "the live feed runs", b.log_tail)
    check_equal(a("recall", "--filter", "type=indicator", "--reason", "over").code, 0, "it is recalled")
    must(lambda: "1dnscontrol.com" not in text(os.path.join(zone, "rpz.zone")), 30, "and gone from the file", b.log_tail)
    for node in (a, b):
        check_equal(node.status()["restarts"], 0, "no process of %s had to be started again" % node.name, node.log_tail())


def write(path, text):
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)


def hook_file(folder):
    return "version: 1\nhooks:\n  list:\n    file: %s/list.txt\n    format: list\n    max-label: TLP:AMBER\n" % folder


def blocked(folder):
    try:
        with open(os.path.join(folder, "list.txt"), encoding="utf-8") as file:
            return [line for line in file.read().split("\n") if line and not line.startswith("#")]
    except FileNotFoundError:
        return None


def amber_may_go(node, to):
    return node("lint", "-", "--tlp", "amber", "--to", to.name, input=b"evil.example\n").code == OK


GREEN_AT_MOST = "version: 1\nexits:\n  publish: {label_max: TLP:GREEN}\n"


@story
def reload(place):
    """The unit's ExecReload and SIGHUP put policy and hooks in force, both or neither, while the processes and links stay."""
    a, b = place.mesh("agency.a", "agency.b")
    policy, hooks, out = os.path.join(a.dir, "policy.yaml"), os.path.join(a.dir, "hooks.yaml"), place.path("out")
    os.mkdir(out)
    with open(os.path.join(DEPLOY, "comity.service"), encoding="utf-8") as unit:
        command = next(line for line in unit if line.startswith("ExecReload=")).split()[1:-2]
    processes = [a.pid_of(role) for role in ("engine", "net", "key")]
    b.publish_good("amber.example\n", "TLP:AMBER", [a])
    b.publish_good("green.example\n", "TLP:GREEN", [a])
    write(policy, GREEN_AT_MOST)
    write(hooks, "version: 1\nhoks: {}\n")
    result = a(*command)
    check(result.code == REFUSED and b"hooks.yaml:2" in result.err, "bad hooks stop the reload", result)
    result = a("lint", "-", "--tlp", "amber", "--to", b.name, input=b"evil.example\n")
    check(result.code == REFUSED and b"comity reload" in result.out + result.err,
          "and keep a good policy out: only what it forbids holds already", result)
    write(policy, "version: 1\nexit: {}\n")
    write(hooks, hook_file(out))
    a.process.send_signal(signal.SIGHUP)
    must(lambda: "policy.yaml:2" in a.log(), 20, "after SIGHUP the log says what is wrong", a.log_tail)
    check_equal(a("hook", "list").code, NOT_FOUND, "a bad policy keeps good hooks out")
    write(policy, GREEN_AT_MOST)
    check_equal(a(*command, "--json").value, {"policy_changed": True, "hooks_changed": True, "hooks": 1, "two_persons_kept": False},
                "both are put in force")
    check(not amber_may_go(a, b), "the policy decides")
    must(lambda: sorted(blocked(out) or []) == ["amber.example", "green.example"], 30, "the hook writes", lambda: blocked(out))
    write(policy, "version: 1\nexits:\n  export-list: {label_max: TLP:GREEN}\n  export-blocking: {label_max: TLP:GREEN}\n")
    a.process.send_signal(signal.SIGHUP)
    must(lambda: amber_may_go(a, b), 20, "SIGHUP does the same", a.log_tail)
    must(lambda: blocked(out) == ["green.example"], 30, "a file loses what the policy no longer lets out", lambda: blocked(out))
    check("SIGHUP" in [each["by"] for each in a("grant", "list", "--json").value["grants"]], "no person is named for a signal")
    write(os.path.join(a.dir, "never-block.txt"), "green.example\n")
    check_equal(a(*command).code, OK, "the never-block list is reloaded too")
    must(lambda: blocked(out) == [], 30, "and takes effect", lambda: blocked(out))
    check_equal([a.pid_of(role) for role in ("engine", "net", "key")], processes, "nothing was restarted")
    check_equal(a.status()["web"], False, "the hook process is not taken for a web process")


@story
def terminal_closed(place):
    """The SIGHUP of a terminal that was closed ends the node that ran in it."""
    node = place.node("agency.a")
    master, terminal = os.openpty()
    node.process = subprocess.Popen([COMITY, "run", "--dir", node.dir], stdin=terminal, stdout=terminal, stderr=terminal,
                                    start_new_session=True, preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))
    os.close(terminal)
    must(node.ready, 30, "it runs")
    write(os.path.join(node.dir, "policy.yaml"), GREEN_AT_MOST)
    node.process.send_signal(signal.SIGHUP)
    must(lambda: not node.status()["policy_changed"], 20, "while the terminal is there, SIGHUP reloads")
    os.close(master)
    must(lambda: node.process.poll() == 0, 20, "without it the node ends")


def config_map(folder, files):
    """Writes or updates a folder as Kubernetes does for a ConfigMap: links to a folder that is replaced whole."""
    os.makedirs(folder, exist_ok=True)
    data = tempfile.mkdtemp(prefix="..", dir=folder)
    for name, text in files.items():
        write(os.path.join(data, name), text)
    os.symlink(data, os.path.join(folder, "..data_tmp"))
    os.rename(os.path.join(folder, "..data_tmp"), os.path.join(folder, "..data"))
    for name in files.keys() - set(os.listdir(folder)):
        os.symlink(os.path.join("..data", name), os.path.join(folder, name))


def probe(port, path):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=10)
    try:
        connection.request("GET", path)
        return connection.getresponse().status
    except OSError:
        return None
    finally:
        connection.close()


@story
def stateful_set(place):
    """The example's settings, commands and probes, without a cluster: a first start without a person, a reload, a second start."""
    with open(os.path.join(ROOT, "deploy/examples/containers/statefulset.yaml"), encoding="utf-8") as file:
        example = file.read()
    init, run = [words.split(", ") for words in re.findall(r"args: \[(.*)\]", example)]
    metrics, settings, out = free_port(), place.path("settings"), place.path("out")
    config = textwrap.dedent(re.search(r"comity\.yaml: \|\n((?:    .*\n)+)", example).group(1))
    config = config.replace("0.0.0.0:7447", "127.0.0.1:%d" % free_port()).replace("0.0.0.0:9447", "127.0.0.1:%d" % metrics)
    node = place.node("cert.example", relayed=False, init=False)
    os.mkdir(out)
    os.mkdir(place.path("credentials"))
    place.path("credentials/passphrase", "an example passphrase\n")
    node.env = {"COMITY_CONFIG": settings, "CREDENTIALS_DIRECTORY": place.path("credentials")}
    check(all(name in example for name in node.env) and run == ["run"], "the example is started like this")
    config_map(settings, {"comity.yaml": config, "policy.yaml": "version: 2\n"})
    check_equal((node(*init).code, os.listdir(node.dir)), (REFUSED, []), "bad settings make nothing")
    config_map(settings, {"comity.yaml": config, "policy.yaml": GREEN_AT_MOST})
    first, again = node(*init, "--json").value, node(*init, "--json").value
    check_equal((first["created"], first["passphrase"], again["created"], again["fingerprint"]),
                (True, True, False, first["fingerprint"]), "the first start makes the agency, and the next one keeps it")
    check_equal(node("status", "--alive").code, NOT_RUNNING, "it is not alive yet")
    node.start(60)
    for path in set(re.findall(r"path: (/\w+)", example)):
        must(lambda path=path: probe(metrics, path) == 200, 20, "the probe %s succeeds" % path)
    check_equal(node("status", "--alive", "--json").value, {"alive": True}, "it is alive")
    config_map(settings, {"comity.yaml": config, "policy.yaml": "version: 1\n", "hooks.yaml": "hooks: 1\n"})
    check_equal((node("reload").code, node.status()["policy_changed"]), (REFUSED, False), "of a bad update nothing is copied")
    config_map(settings, {"comity.yaml": config + "cache: 8 MiB\n", "policy.yaml": "version: 1\n", "hooks.yaml": hook_file(out)})
    result = node("reload", "--json", env={})
    check(result.value["policy_changed"] and result.value["hooks"] == 1 and b"restart" in result.err, "a good one is taken", result)
    config_map(settings, {"comity.yaml": config, "policy.yaml": "version: 1\n"})
    check_equal(node("reload", "--json").value["hooks"], 0, "hooks end with their file")
    node.stop()
    other = place.path("other.yaml", "agency: other.example\n")
    result = node("run", "--config", other)
    check(result.code == REFUSED and b"other.example" in result.err, "another agency's settings are refused", result)


@story
def init_killed(place):
    """An init that was killed while it sealed its keys is repeated. A finished node is never touched."""
    node = place.node("agency.a", relayed=False, init=False)
    words = ["init", "--config", place.path("a.yaml", "agency: agency.a\n"), "--if-missing"]
    first = subprocess.Popen([COMITY, *words, "--dir", node.dir, "--passphrase-file", place.path("secret", "an example passphrase")])
    try:
        must(lambda: os.path.exists(os.path.join(node.dir, "root-next.key")), 60, "one key is written")
        first.send_signal(signal.SIGSTOP)
        if os.path.exists(os.path.join(node.dir, "card")):
            skip("init ended before it could be stopped")
        check_equal(node(*words, "--no-passphrase").code, REFUSED, "while it lives, another init leaves its files alone")
    finally:
        first.kill()
        first.wait()
    made = node(*words, "--no-passphrase", "--json").value
    check(made["created"], "after its death the node is made")
    write(os.path.join(node.dir, "init-unfinished"), "")
    check_equal(node(*words, "--no-passphrase", "--json").value["fingerprint"], made["fingerprint"], "a mark that stayed costs no key")
    check_equal(node("init", "--agency", "agency.b", "--if-missing", "--no-passphrase").code, REFUSED, "another name is refused")
    node.start()


@story
def firewall_units(place):
    """The units that load nftables have no limit of starts, and a file that changes during its load is loaded again."""
    units = {}
    for kind in ("path", "service"):
        with open(os.path.join(DEPLOY, "comity-firewall." + kind), encoding="utf-8") as file:
            units[kind] = dict(line.rstrip("\n").split("=", 1) for line in file if line[0].isalpha())
    check_equal([units["service"]["StartLimitIntervalSec"], units["path"]["TriggerLimitIntervalSec"]], ["0", "0"], "no limits")
    *words, watched = shlex.split(units["service"]["ExecStart"].replace("$$", "$").replace("%%", "%"))
    check_equal(watched, units["path"]["PathChanged"], "both name one file")
    sets, loads = place.path("sets", "first\n"), place.path("loads")
    os.chmod(place.path("nft", '#!/bin/sh\ncat "$2" >>%s\ngrep -q second "$2" || { echo second >"$2.new"; mv "$2.new" "$2"; }\n' % loads), 0o755)
    subprocess.run(words + [sets], env={"PATH": place.dir + ":/usr/bin:/bin"}, check=True, timeout=60)
    with open(loads, encoding="utf-8") as file:
        check_equal(file.read().split(), ["first", "second"], "each state is loaded once")


signal.signal(signal.SIGHUP, signal.SIG_DFL)  # under nohup the nodes would inherit that it is ignored
main()
