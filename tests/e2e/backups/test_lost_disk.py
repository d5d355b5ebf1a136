#!/usr/bin/python3
"""An agency's only node, in the package's layout, loses its disk. Its partner runs a released program, and nobody touches it."""
import json
import os
import pathlib
import re
import ssl
import sys
import time
import urllib.error
import urllib.request

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from clone import Clone  # noqa: E402
from lib import COMITY, ROOT, bundle, check, check_equal, free_port, indicators, main, must, skip, story  # noqa: E402
from versions import Version, released  # noqa: E402

# What the package installs and makes, and a stand-in for `systemctl enable --now comity`.
LAYOUT = r"""set -e
getent passwd comity || useradd --system --home-dir /var/lib/comity comity
install -d -m 0700 -o comity -g comity /var/lib/comity /var/backups/comity
mkdir -p /run/systemd/system
rm -f /usr/bin/systemctl
cat >/usr/bin/systemctl <<'END'
#!/bin/sh
[ "$*" = "enable --now comity" ] || exit 0
install -d -m 0700 -o comity /run/credentials
install -m 0400 -o comity /etc/credstore/comity.passphrase /run/credentials/passphrase
cd / && CREDENTIALS_DIRECTORY=/run/credentials setsid runuser -u comity -- comity run >/tmp/log 2>&1 </dev/null &
END
chmod 755 /usr/bin/systemctl
echo 'a good passphrase' >/tmp/passphrase
"""


class Machine:
    def __init__(self, clone):
        self.clone, self.web_port = clone, free_port()
        for source, target in (COMITY, "/usr/bin/comity"), (ROOT + "/deploy/package/comity-setup", "/usr/sbin/comity-setup"):
            self.root("cat >%s; chmod 755 %s" % (target, target), pathlib.Path(source).read_bytes())
        self.root(LAYOUT)

    def root(self, script, given=None):
        code, said = self.clone.shell(script, input=given, seconds=90)
        if code != 0:
            raise RuntimeError("%s: exit %d\n%s%s" % (script, code, said, self.log()))
        return said

    def __call__(self, words, given=None):
        return self.root("runuser -u comity -- comity " + words, given)

    def log(self):
        return self.clone.shell("tail -n 40 /tmp/log")[1]

    def firewall(self, token):
        """The answer's status, and the list."""
        context = ssl.create_default_context(cadata=self.clone.shell("cat /var/lib/comity/web.crt")[1])
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
        request = urllib.request.Request("https://127.0.0.1:%d/lists/all.txt" % self.web_port,
                                         headers={"Authorization": "Bearer " + token})
        try:
            with opener.open(request, timeout=30) as answer:
                return answer.status, sorted(answer.read().decode().split())
        except urllib.error.HTTPError as refusal:
            return refusal.code, []
        except OSError:
            return 0, []


@story
def one_command_and_the_start(place):
    if os.geteuid() != 0:
        skip("only root can make a copy of this machine")
    b = Version(place, "agency.b", released())
    with Clone(place.path("clone")) as clone:
        if clone.why_not:
            skip("no copy of this machine can be made: " + clone.why_not)
        a, address = Machine(clone), "tcp://127.0.0.1:%d" % free_port()
        said = a.root("comity-setup --agency agency.a --listen %s --advertise %s --web 127.0.0.1:%d "
                      "--passphrase-file /tmp/passphrase --backup /srv/backups" % (address, address, a.web_port))
        phrase = re.search(r"(\w{5}-){5}\w{5}", said)[0]
        check(a.clone.shell("runuser -u comity -- comity root charter --passphrase-file /tmp/passphrase")[0] != 0,
              "the passphrase on the disk opens no root key")
        a("trust add - --as agency.b --yes", pathlib.Path(b.card_path).read_bytes())
        check_equal(b("trust", "add", place.path("a.card", a("card")), "--as", "agency.a", "--yes").code, 0, "B pins A")
        b.start()
        kept, removed = (json.loads(a("token add %s --json" % name))["token"] for name in ("firewall", "contractor"))
        (own, own_values), (theirs, their_values) = indicators("own", 2), indicators("theirs", 2)
        a("publish - --tlp green --to agency.b", bundle(own))
        check_equal(b("publish", "-", "--tlp", "green", "--to", "agency.a", input=bundle(theirs)).code, 0, "B publishes")
        must(lambda: a.firewall(removed) == (200, sorted(own_values + their_values)), 60, "both tokens have the list", a.log)
        a("backup --now")

        a("token remove contractor")
        a("recall %s --reason wrong" % own_values[0])
        acted = a.root("date -u +%FT%T.999Z").strip()
        must(lambda: json.loads(a("status --json"))["backup_at"] > acted or time.sleep(1), 60, "a backup follows by itself", a.log)
        a.root("kill -s KILL $(ps -u comity -o pid=); rm -r /var/lib/comity /etc/credstore /etc/systemd/system/comity.service.d")

        said = a.root("echo %s >/tmp/phrase; comity restore /srv/backups --recovery-file /tmp/phrase "
                      "--passphrase-file /tmp/passphrase" % phrase)
        check("sudo comity-setup --restored" in said, "it says how to start the node", said)
        check_equal(a.root("find /var/lib/comity ! -user comity"), "", "all is the user's")
        a.root("comity-setup --restored --passphrase-file /tmp/passphrase")
        check("-/srv/backups" in a.root("cat /etc/systemd/system/comity.service.d/backup.conf"),
              "the service may write its backups")
        must(lambda: a.firewall(kept)[0] == 200, 60, "the firewall is answered", a.log, b.log_tail)
        check_equal(a.firewall(kept)[1], sorted(own_values[1:] + their_values), "it has its list, without the recalled value")
        check_equal(a.firewall(removed)[0], 401, "the removed token is refused")
        must(lambda: json.loads(a("status --json"))["backup_at"], 30, "the new node backs itself up", a.log)
        check(" restores." in a("backup --drill --passphrase-file /tmp/passphrase"), "and that backup restores")


if __name__ == "__main__":
    main()
