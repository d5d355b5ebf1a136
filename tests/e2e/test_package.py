#!/usr/bin/python3
"""The Debian package and `make install`: what they hold, and their life on a machine (a throw-away copy of this one)."""
import hashlib
import json
import os
import platform
import re
import shlex
import shutil
import subprocess
import sys

from clone import Clone
from lib import BUILD, COMITY, PATIENCE, ROOT, check, check_equal, free_port, main, note, skip, story

with open(os.path.join(ROOT, "node/base/version.h"), encoding="utf-8") as _file:
    VERSION = re.search(r'COMITY_VERSION "(.*)"', _file.read()).group(1)
NEXT = VERSION + "+1"
DISTRIBUTION = "~{ID}{VERSION_ID}".format_map({"VERSION_ID": "", **platform.freedesktop_os_release()})
SANITIZED = BUILD.endswith("-san")


def make(*words):
    """make with a variable or two, as a person calls it."""
    environment = {name: value for name, value in os.environ.items() if name not in ("MAKEFLAGS", "MAKELEVEL", "MFLAGS")}
    environment["DPKG_DEB_COMPRESSOR_LEVEL"] = "0"  # xz takes six seconds a package at its usual level
    done = subprocess.run(["make", "--no-print-directory", "SAN=%s" % ("1" if SANITIZED else "")] + list(words), cwd=ROOT, env=environment,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=300 * PATIENCE,
                          check=False)
    check(done.returncode == 0, "make %s" % words[0], done.stdout[-4000:])


def deb(folder, version=VERSION):
    if not shutil.which("dpkg-shlibdeps"):
        skip("dpkg-shlibdeps is not installed (package dpkg-dev)")
    make("deb", "DEBDIR=" + folder, "VERSION=" + version)
    found = [name for name in os.listdir(folder)]
    check(len(found) == 1 and found[0].startswith("comity_%s%s_" % (version, DISTRIBUTION)) and found[0].endswith(".deb"), "it leaves the package and nothing else", found)
    return os.path.join(folder, found[0])


_packages = {}


def deb_bytes(place, version):
    """The package of this version, made once."""
    if version not in _packages:
        with open(deb(place.path("deb-" + version), version), "rb") as file:
            _packages[version] = file.read()
    return _packages[version]


def digest(path):
    with open(path, "rb") as file:
        return hashlib.sha256(file.read()).hexdigest()


def below(folder):
    return {os.path.relpath(os.path.join(at, name), folder) for at, _, names in os.walk(folder) for name in names}


def output(*words):
    return subprocess.run(words, stdout=subprocess.PIPE, text=True, check=True).stdout


def bill_of_materials(path, depends):
    with open(path, encoding="utf-8") as file:
        bill = json.load(file)
    listed = {each["bom-ref"]: each for each in bill["components"]}
    check_equal((bill["bomFormat"], bill["metadata"]["component"]["version"]), ("CycloneDX", VERSION), "its bill of materials is of this version")
    libraries = {each.split()[0] for each in depends.split(", ") if each.startswith(("lib", "zlib"))}
    check_equal(libraries - {each["name"] for each in listed.values()}, set(), "it has every library that the package depends on")
    check_equal({name for each in bill["dependencies"] for name in each["dependsOn"]} - set(listed), set(), "and every one that those need")
    check_equal(listed["libsodium.so.23"]["version"], output("dpkg-query", "-W", "-f", "${Version}", "libsodium23"), "with the installed versions")


def cryptography(path):
    with open(path, encoding="utf-8") as file:
        table = file.read().split("## Algorithms")[1].splitlines()
        named = tuple(re.findall(r"`(\w+)`", "".join(line.split("|")[-2] for line in table if line.startswith("|"))))
    imported = re.findall(r" U ((?:crypto_|randombytes_|nettle_|gnutls_(?:hash|hmac|cipher|aead|privkey)_)\w+)", output("nm", "-D", COMITY))
    check(len(imported) > 20, "the program imports cryptographic functions", imported)
    check_equal([name for name in imported if not name.startswith(named)], [], "the list of its cryptography names them all")


@story
def contents(place):
    """The same tree makes the same package twice; it holds what `make install` installs, owned by root, under the machine's own paths."""
    package = deb(place.path("one"))
    check_equal(hashlib.sha256(deb_bytes(place, VERSION)).hexdigest(), digest(package), "a second one is the same, byte for byte")
    field = lambda name: subprocess.run(["dpkg-deb", "-f", package, name], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
    check_equal(field("Version"), VERSION + DISTRIBUTION, "its version is the program's, and names the distribution")
    for library in ("libsodium23", "libzmq5", "libczmq4", "librocksdb", "libgnutls30", "libseccomp2"):
        check(library in field("Depends"), "it depends on %s" % library, field("Depends"))
    if shutil.which("lintian"):
        done = subprocess.run(["lintian", "--allow-root", "--fail-on", "error,warning", package], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              check=False)
        check(SANITIZED or done.returncode == 0, "lintian finds no fault", done.stdout)
    else:
        note("skipped: lintian is not installed")
    listed = subprocess.run(["dpkg-deb", "-c", package], stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()
    check(all(line.split()[1] == "root/root" for line in listed), "all is root's")
    check(all(line[0] in "-d" and "w" not in line[4:10] and "s" not in line[:10] for line in listed), "nothing is others' to write, nothing setuid", listed)
    subprocess.run(["dpkg-deb", "-x", package, place.path("files")], check=True)
    files = below(place.path("files"))
    make("install", "DESTDIR=" + place.path("destdir"), "PREFIX=/usr/local")
    installed = {path.replace("usr/local/lib/systemd", "lib/systemd").replace("usr/local/", "usr/").replace("zsh/site-functions", "zsh/vendor-completions")
                 + (".gz" if "/share/man/" in path else "") for path in below(place.path("destdir"))}
    doc = "usr/share/doc/comity/"
    check_equal(sorted(files - installed), [doc + "changelog.gz", doc + "copyright"], "make install installs the same, but what is Debian's")
    check_equal(sorted(installed - files), [], "and no more")
    with open(place.path("destdir") + "/usr/local/lib/systemd/system/comity.service", encoding="utf-8") as unit:
        check("ExecStart=/usr/local/bin/comity run" in unit.read(), "the unit runs the program where it was installed")
    for path in ("usr/bin/comity", "lib/systemd/system/comity.service", "usr/lib/sysusers.d/comity.conf", "usr/lib/tmpfiles.d/comity.conf",
                 "usr/share/bash-completion/completions/comity", doc + "examples/comity.yaml.example", doc + "policies/POLICY.md", doc + "CHANGELOG.md",
                 "usr/share/man/man8/comity.8.gz", "usr/share/comity-lists/shared-front-ends.txt"):
        check(path in files, "it holds " + path)
    check_equal([path for path in files if "comity-sink" in path], [], "and no file of the sink's package")
    bill_of_materials(os.path.join(place.path("files"), doc, "comity.cdx.json"), field("Depends"))
    cryptography(os.path.join(place.path("files"), doc, "SECURITY.md"))
    links(os.path.join(place.path("files"), doc))


def links(folder):
    """The installed manual has its links, and each leads to an installed page."""
    pages = [os.path.join(where, name) for where, _, names in os.walk(folder) for name in names if name.endswith(".md")]
    done = subprocess.run([sys.executable, "-B", os.path.join(ROOT, "tests/rules/links.py"), *pages], stdout=subprocess.PIPE, check=True)
    check_equal(done.stdout, b"", "no link of the installed manual is broken")
    with open(os.path.join(folder, "INDEX.md"), encoding="utf-8") as index:
        check("](keys/backup.md)" in index.read(), "its index has links")


def built_in(folder, again):
    """Links the program in another folder, from the objects at hand but for these, which are compiled there."""
    os.mkdir(folder)
    for name in ("Makefile", "crypto", "gossip", "node", "deploy", "tests"):
        os.symlink(os.path.join(ROOT, name), os.path.join(folder, name))
    for part in ("crypto", "gossip", "node"):
        shutil.copytree(os.path.join(BUILD, part), os.path.join(folder, "build", part), ignore=shutil.ignore_patterns("*.d", "*.gz"))
    for name in again:
        os.unlink(os.path.join(folder, "build", name))
    make("-C", folder, "CCACHE_DISABLE=1", "build/comity")
    return digest(os.path.join(folder, "build", "comity"))


@story
def two_folders(place):
    """Builds in two folders are the same. Only a sample is compiled twice; for the rest, the program shows that no object names its folder."""
    if SANITIZED:
        skip("this is about the build for use")
    sample = ("node/main.o", "node/neverblock/shipped.o", "node/apps/console/web/assets.o", "crypto/hash.o")
    check_equal(built_in(place.path("here"), sample), built_in(place.path("somewhere else"), sample), "the same bytes")
    with open(COMITY, "rb") as file:
        check(os.fsencode(os.path.realpath(ROOT)) + b"\0" not in file.read(), "the program does not name its folder")


@story
def commit_named(place):
    """The program names the commit that it was made of, and says when the sources differed from it. Without git it names none."""
    if SANITIZED or not shutil.which("git"):
        skip("this is about the build for use, and needs git")
    folder = place.path("tree")
    built_in(folder, ())

    def said():
        make("-C", folder, "build/comity")
        program = os.path.join(folder, "build", "comity")
        commit = json.loads(output(program, "version", "--json")).get("commit")
        check_equal(output(program, "version").splitlines()[2:], ["commit: " + commit] if commit else [], "text and JSON agree")
        return commit
    check_equal(said(), None, "no checkout, no commit")
    git = ["git", "-C", folder, "-c", "user.name=test", "-c", "user.email=test@comity.invalid", "-c", "commit.gpgsign=false"]
    place.path("tree/note", "one")
    for words in (["init", "-q"], ["add", "note"], ["commit", "-q", "-m", "A note"]):
        output(*git, *words)
    commit, compiled = output(*git, "rev-parse", "HEAD")[:12], os.path.getmtime(folder + "/build/node.a")
    check_equal(said(), commit, "a checkout's commit")
    place.path("tree/note", "two")
    check_equal(said(), commit + "-modified", "a changed checkout")
    check_equal(os.path.getmtime(folder + "/build/node.a"), compiled, "nothing else was built again for that")


@story
def hardened(place):
    """The protections of OpenSSF's guide are in the program."""
    if SANITIZED or os.uname().machine != "x86_64":
        skip("this is about the build for use, on x86-64")
    headers, imported = output("readelf", "-W", "-h", "-l", "-d", "-n", COMITY), output("nm", "-D", COMITY)
    for pattern, what in ((r"Type: +DYN", "position independent"), ("GNU_RELRO", "read-only relocations"), (r"Flags: NOW .*PIE", "bound at its start"),
                          (r"GNU_STACK.* RW ", "no executable stack")):
        check(re.search(pattern, headers), what, headers)
    check(not re.search("TEXTREL|RPATH|RUNPATH| RWE ", headers), "no writable code, no library path of its own", headers)
    check(all(name in imported for name in ("__stack_chk_fail", "__memcpy_chk", "__snprintf_chk")), "stack protector and fortified calls", imported)
    with open(COMITY, "rb") as file:
        program = file.read()
    units = set(re.findall(rb"GNU C23 [^\0]*", program))  # the options of each compiled file, from the debugging information
    units = {each for each in units if b"-fbuilding-libgcc" not in each}  # the compiler's own helpers come compiled
    for flag in (b"-fstack-protector-strong", b"-fstack-clash-protection", b"-fcf-protection=full", b"-fno-strict-overflow", b"-fno-strict-aliasing",
                 b"-fno-delete-null-pointer-checks", b"-fstrict-flex-arrays=3", b"-fzero-init-padding-bits=all"):
        check(units and all(flag in each for each in units), "every file has %s" % flag.decode(), units)
    check(any(b"-ftrivial-auto-var-init=zero" in each for each in units), "local variables are zeroed outside the engine", units)
    check(bytes.fromhex("4881ec00100000800c2400") in program, "large stack frames are probed page by page")  # sub, orb
    check("endbr64" in output("objdump", "--disassemble=main", COMITY), "functions begin with CET's landing mark")
    start_files = [output("cc", "-print-file-name=" + name).strip() for name in ("Scrt1.o", "crti.o", "crtn.o")]
    check_equal("SHSTK" in headers, all("SHSTK" in output("readelf", "-n", path) for path in start_files), "it is marked for CET if the system's start files are")
    # The program does not record the level of fortification. Only level 3 stops this, with the program's options.
    place.path("probe.c", "#include <stdlib.h>\n#include <string.h>\nint main(int count, char **words) {\n    char *room = malloc(count);\n"
                          "    if (room) memcpy(room, words[0], strlen(words[0]) % 2 + 4);\n    return room && room[0] == 0;\n}\n")
    make("--eval", "probe: ; $(CC) $(ALL_CFLAGS) $(ALL_LDFLAGS) %s -o %s" % (place.path("probe.c"), place.path("probe")), "probe")
    probed = subprocess.run([place.path("probe")], stderr=subprocess.PIPE, check=False)
    check(b"buffer overflow detected" in probed.stderr, "a copy past a size that is known only at run time is stopped", probed)


SUMS = "cd /var/lib/comity && find . -type f ! -name lock | sort | xargs sha256sum"


@story
def life(place):
    """Installed, a node made, upgraded, removed, installed again, purged: nothing starts by itself, and no key is ever lost."""
    if os.geteuid() != 0:
        skip("only root can make a copy of this machine")
    first, second = deb_bytes(place, VERSION), deb_bytes(place, NEXT)
    with Clone(place.path("clone")) as machine:
        if machine.why_not:
            skip("no copy of this machine can be made: " + machine.why_not)

        def does(script, text, wanted=0):
            code, said = machine.shell(script)
            check(code == wanted, text, "exit %d: %s" % (code, script), said)
            return said

        machine.shell("cat >/tmp/first.deb", input=first)
        machine.shell("cat >/tmp/second.deb", input=second)
        said = does("dpkg -i /tmp/first.deb", "it installs")
        check("comity-setup --agency" in said, "it says what to do next", said)
        check_equal(does("comity version", "the program runs").split("\n")[0], "comity " + VERSION, "it is this version")
        check_equal(does("stat -c '%a %U %G' /var/lib/comity /var/backups/comity /etc/comity", "its folders stand").split("\n")[:3],
                    ["700 comity comity", "700 comity comity", "750 root comity"], "they are whose they should be")
        does("getent passwd comity | grep -q '/usr/sbin/nologin$'", "its user cannot log in")
        does("! command -v man || { man -w comity-publish && man -w 5 comity-policy && man -w 8 comity; }", "man finds its pages")
        does("bash -c '. /usr/share/bash-completion/completions/comity && complete -p comity'", "bash takes its completion")
        does("test -z \"$(find /etc/systemd -name 'comity*')\"", "the service is not enabled")
        check(not machine.running("comity"), "nothing was started")

        said = does("comity init --agency cert.example --no-passphrase --dir /var/lib/comity", "root makes no node in another user's folder", wanted=3)
        check("sudo -u 'comity' comity init" in said, "and is told to be that user", said)
        check_equal(machine.shell("ls -A /var/lib/comity")[1], "", "nothing was made")
        does("runuser -u comity -- comity init --agency cert.example --no-passphrase --dir /var/lib/comity", "its user makes a node")
        does("echo '# ours' >>/var/lib/comity/comity.yaml; echo certificate >/etc/comity/web.pem; echo 'version: 1' >/var/lib/comity/policy.yaml",
             "the operator sets it up")
        does("comity trust list --dir /var/lib/comity", "root does not work on its files either", wanted=3)
        before = does(SUMS, "what the node holds")
        said = does("dpkg -i /tmp/second.deb", "a newer one is installed over it")
        check("comity-setup" not in said, "it does not tell of a first node again", said)
        check_equal(does("dpkg-query -W -f '${Version} ${Status}' comity", "dpkg knows it"), NEXT + DISTRIBUTION + " install ok installed", "it is the newer one")
        check_equal(does(SUMS, "after it"), before, "settings, keys and store are as they were")
        said = does("useradd --create-home admin && runuser -u admin -- comity status", "another user has no node of its own", wanted=4)
        check("sudo -u 'comity' comity status" in said, "and is told where the machine's is", said)
        does("dpkg --verify comity", "no file of the package is missing or changed")
        does("runuser -u comity -- comity check-config --dir /var/lib/comity", "the new program reads the settings")

        does("dpkg --remove comity", "it is removed")
        does("! test -e /usr/bin/comity && ! test -e /lib/systemd/system/comity.service", "program and unit are gone")
        check_equal(does(SUMS, "after removal"), before, "settings, keys and store are as they were")
        does("dpkg -i /tmp/second.deb", "it is installed again")
        check("cert.example" in does("runuser -u comity -- comity card show /var/lib/comity/card", "the node can be used"), "and is the same agency")

        said = does("dpkg --purge comity", "it is purged")
        check("/var/lib/comity is kept" in said and "rm -r /var/lib/comity" in said, "it says that keys are kept, and how to erase them", said)
        check_equal(does(SUMS, "after the purge"), before, "keys and store are as they were")
        does("test -e /etc/comity/web.pem", "and so is the operator's file")
        does("getent passwd comity", "the user who owns them stays")


@story
def nothing_left(place):
    """Installed and purged without a node in between, it leaves its user and nothing else."""
    if os.geteuid() != 0:
        skip("only root can make a copy of this machine")
    package = deb_bytes(place, VERSION)
    with Clone(place.path("clone")) as machine:
        if machine.why_not:
            skip("no copy of this machine can be made: " + machine.why_not)
        machine.shell("cat >/tmp/comity.deb", input=package)
        find = "find /usr /etc /lib /var -xdev -name '*comity*' 2>/dev/null | sort"
        before = machine.shell(find)[1]
        code, said = machine("dpkg", "-i", "/tmp/comity.deb")
        check(code == 0, "it installs", said)
        check("/usr/bin/comity" in machine.shell(find)[1].split(), "its files are there")
        # As `systemctl enable` does.
        machine.shell("cd /etc/systemd/system && mkdir -p multi-user.target.wants && ln -s /lib/systemd/system/comity.service multi-user.target.wants/")
        code, said = machine("dpkg", "--purge", "comity")
        check(code == 0 and "is kept" not in said, "it is purged, and keeps nothing", said)
        check_equal(machine.shell(find)[1], before, "no file or folder of it is left")
        check_equal(machine("getent", "passwd", "comity")[0], 0, "its user is")


@story
def service(place):
    """What is asked of a service manager that runs: never a start; a restart of what runs at an upgrade; a stop at removal."""
    if os.geteuid() != 0:
        skip("only root can make a copy of this machine")
    first, second = deb_bytes(place, VERSION), deb_bytes(place, NEXT)
    with Clone(place.path("clone")) as machine:
        if machine.why_not:
            skip("no copy of this machine can be made: " + machine.why_not)
        # Stand-ins that write down what they are asked; the folder tells that systemd runs.
        machine.shell("mkdir -p /run/systemd/system; for tool in systemctl deb-systemd-invoke; do rm -f /usr/bin/$tool; "
                      "printf '#!/bin/sh\\necho \"%s $*\" >>/tmp/calls\\n' $tool >/usr/bin/$tool; chmod 755 /usr/bin/$tool; done")
        machine.shell("cat >/tmp/first.deb", input=first)
        machine.shell("cat >/tmp/second.deb", input=second)
        for words, wanted in ((["-i", "/tmp/first.deb"], []), (["-i", "/tmp/second.deb"], ["deb-systemd-invoke try-restart comity.service"]),
                              (["--remove", "comity"], ["deb-systemd-invoke stop comity.service"]),
                              (["--purge", "comity"], [])):
            machine.shell(": >/tmp/calls")
            code, said = machine("dpkg", *words)
            check(code == 0, "dpkg %s" % words[0], said)
            calls = machine.shell("cat /tmp/calls")[1].splitlines()
            check_equal([call for call in calls if "daemon-reload" not in call], wanted, "it asks for that, and nothing else")
            check(any("daemon-reload" in call for call in calls), "the manager reads the units again", calls)


# `systemctl enable --now comity`, as the unit says it: the service's user, and the passphrase as a credential.
MANAGER = r"""#!/bin/sh
[ "$*" = "enable --now comity" ] || exit 0
install -d -m 0700 -o comity /run/credentials
install -m 0400 -o comity /etc/credstore/comity.passphrase /run/credentials/passphrase
cd / && CREDENTIALS_DIRECTORY=/run/credentials setsid runuser -u comity -- comity run --dir /var/lib/comity >/tmp/log 2>&1 </dev/null &
"""


@story
def setup_command(place):
    """One command leads from the package to a node that answers, and its keys are sealed."""
    if os.geteuid() != 0:
        skip("only root can make a copy of this machine")
    package = deb_bytes(place, VERSION)
    with Clone(place.path("clone")) as machine:
        if machine.why_not:
            skip("no copy of this machine can be made: " + machine.why_not)
        machine.shell("cat >/tmp/comity.deb", input=package)
        check_equal(machine("dpkg", "-i", "/tmp/comity.deb")[0], 0, "it installs")
        machine.shell("mkdir -p /run/systemd/system; rm -f /usr/bin/systemctl; cat >/usr/bin/systemctl; chmod 755 /usr/bin/systemctl", input=MANAGER.encode())
        machine.shell("echo 'a good passphrase' >/tmp/passphrase; : >/tmp/empty")
        setup = "comity-setup --agency 'cert example' --listen tcp://127.0.0.1:%d " % free_port()
        for more, code, why in (("--passphrase-file /tmp/empty", 3, "empty"), ("", 3, "no terminal"), ("--passphrase-file /tmp/none", 3, "cannot be read"),
                                ("--passphrase-file /tmp/passphrase --no-passphrase", 2, "contradict"), ("--dir /tmp/other", 2, "comity init")):
            got, said = machine.shell(setup + more)
            check(got == code and why in said, "it refuses `%s`" % more, got, said)
        check_equal(machine.shell("ls -A /var/lib/comity; ls -A /run | grep setup")[1], "", "and leaves nothing")
        got, said = machine.shell("mkdir /tmp/stick; " + setup + "--passphrase-file /tmp/passphrase --root-keys /tmp/stick", seconds=90)
        check_equal(machine.shell("ls /tmp/stick; ls /var/lib/comity | grep root")[1].split(), ["root-next.key", "root.key"], "the root keys moved")
        check(got == 0 and "comity invite" in said, "it makes the node and starts it", got, said, machine.shell("cat /tmp/log")[1])
        check("cert example" in said, "the name keeps its space", said)
        check_equal(machine.shell("stat -c '%a %U' /etc/credstore/comity.passphrase /var/lib/comity/node.key; ls -A /run | grep setup")[1].split("\n")[:3],
                    ["600 root", "600 comity", ""], "the passphrase is root's, the keys are the user's, nothing else has it")
        got, said = machine.shell(setup + "--passphrase-file /tmp/passphrase")
        check(got == 3 and "a node in /var/lib/comity already" in said, "a second time it touches nothing", got, said)


# What comity-setup calls, for a copy of it whose paths lead into a folder. `systemd-creds` has the TPM that $TPM describes.
STAND_INS = {
    "id": "echo 0", "getent": ":", "chown": ":", "runuser": ":", "systemctl": ":",
    "systemd-creds": """case $1 in
has-tpm2) [ "$TPM" != none ] ;;
encrypt) base64 <"$4" >"$5" ;;
decrypt) [ "$TPM" = good ] && base64 -d <"$3" ;;
esac"""}


@story
def setup_seals(place):
    """With a TPM no file has the passphrase in clear. Without one, or with one that fails, the operator is told."""
    with open(os.path.join(ROOT, "deploy/package/comity-setup"), encoding="utf-8") as file:
        script = file.read()
    for tpm in "good", "none", "broken":
        root = place.path(tpm)
        for folder in "bin", "var/lib/comity", "run/systemd/system":
            os.makedirs(os.path.join(root, folder))
        for name, text in {**STAND_INS, "setup": re.sub(r"(?<=[= ])/(etc|var|run)/", root + r"/\1/", script)}.items():
            with open(os.path.join(root, "bin", name), "w", encoding="utf-8") as file:
                file.write("#!/bin/sh\n" + text + "\n")
            os.chmod(file.name, 0o755)
        done = subprocess.run([root + "/bin/setup", "--agency", "a.example", "--passphrase-file", "/dev/stdin"], input="four quiet words\n", text=True,
                              env={"PATH": root + "/bin:/usr/bin:/bin", "TPM": tpm}, capture_output=True, check=False)
        check(done.returncode == 0 and "ackups" in done.stdout, "it ends well, and speaks of backups", done.stdout, done.stderr)
        clear = subprocess.run(["grep", "-rq", "four quiet words", root], check=False).returncode == 0
        drop_in = os.path.exists(root + "/etc/systemd/system/comity.service.d/passphrase.conf")
        check_equal((clear, "IN CLEAR" in done.stdout, not drop_in), (tpm != "good",) * 3, "with the TPM " + tpm)


@story
def setup_listens(place):
    """With --advertise alone the node listens on IPv6 too, where the machine has it."""
    with open(os.path.join(ROOT, "deploy/package/comity-setup"), encoding="utf-8") as file:
        script = file.read()
    for name, addresses, wanted in ("both", "00000000000000000000000000000001 01 80 10 80 lo\n", "[::]"), ("ipv4", "", "0.0.0.0"):
        root = place.path(name)
        for folder in "bin", "var/lib/comity", "run/systemd/system", "proc/net":
            os.makedirs(os.path.join(root, folder))
        place.path(name + "/proc/net/if_inet6", addresses.encode())
        moved = re.sub(r"(?<=[= ])/(etc|var|run|proc)/", root + r"/\1/", script)
        for program, text in {**STAND_INS, "runuser": 'echo "$@"', "setup": moved}.items():
            os.chmod(place.path(name + "/bin/" + program, ("#!/bin/sh\n" + text + "\n").encode()), 0o755)
        done = subprocess.run([root + "/bin/setup", "--agency", "a.example", "--advertise", "tcp://a.example:7447", "--no-passphrase"],
                              stdin=subprocess.DEVNULL, text=True, env={"PATH": root + "/bin:/usr/bin:/bin"}, capture_output=True, check=False)
        check("--listen tcp://%s:7447" % wanted in done.stdout, "with %s it listens on %s" % (name, wanted), done.stdout, done.stderr)
        check("--backup %s/var/backups/comity" % root in done.stdout and "comity root seal" in done.stdout,
              "it turns backups on, and seals the root keys", done.stdout)


@story
def release_needs(place):
    """`make release` refuses without the maintainer's address or a key, before it installs or builds anything."""
    key = "KEY=" + place.path("key", "")
    for words, wanted in (([key], "MAINTAINER="), ([key, "MAINTAINER=nobody"], "MAINTAINER="), ([key, "MAINTAINER=A <root@localhost>"], "MAINTAINER="),
                          (["MAINTAINER=The O'Team <team@cert.example>"], "ssh-keygen")):
        done = subprocess.run(["make", "release", *words], cwd=ROOT, env={"PATH": os.environ["PATH"]}, stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, check=False)
        check(done.returncode != 0 and wanted in done.stderr and not done.stdout, "it refuses %s" % words, done)


# The sources become a repository in the machine. Git's hook gives each clone the objects at hand, so that `make` only links.
REPOSITORY = r"""set -e
mkdir -p /srv/source /srv/template/hooks /srv/home /srv/stick
tar -x -C /srv/source
cd /srv/source
mv build /srv/objects
git init -q . && git add -A && git -c user.name=test -c user.email=test@example.invalid commit -q -m sources
printf '#!/bin/sh\ncp -r /srv/objects build\n' >/srv/template/hooks/post-checkout
chmod 755 /srv/template/hooks/post-checkout
git config --system init.templateDir /srv/template
# The machine has no service manager, and its root user needs no sudo.
mkdir -p /run/systemd/system
rm -f /usr/bin/systemctl /usr/bin/sudo
printf '#!/bin/sh\n[ "$1" = -u ] || exec "$@"\nuser=$2; shift 2; exec runuser -u "$user" -- "$@"\n' >/usr/bin/sudo
chmod 755 /usr/bin/sudo
"""


def blocks_of(text):
    return re.findall(r"^```\w*\n(.*?)^```", text, re.M | re.S)


class Newcomer:
    """Somebody who types README.md's lines into one shell, on a copy of this machine."""

    def __init__(self, machine, shell):
        self.machine, self.shell = machine, shell
        sources = ["Makefile", "README.md", "LICENSE", "crypto", "gossip", "node", "deploy"]
        objects = ["build/" + part for part in ("crypto", "gossip", "node")]
        packed = subprocess.run(["tar", "-c", "-C", ROOT, "--exclude=*.d", "--exclude=build/*.gz", *sources, *objects], stdout=subprocess.PIPE, check=True)
        check_equal(machine.shell(REPOSITORY, input=packed.stdout, seconds=120), (0, ""), "the sources are in a local repository")
        machine.shell("cat >/usr/bin/systemctl; chmod 755 /usr/bin/systemctl", input=MANAGER.encode())

    def types(self, lines, where="/srv/home/comity", answers=None):
        words = ["env", "-C", where, "DPKG_DEB_COMPRESSOR_LEVEL=0", self.shell, "-e", "-c", lines]
        if answers is not None:
            words = ["script", "-qec", shlex.join(words), "/dev/null"]
        code, said = self.machine(*words, input=(answers or "").encode(), seconds=300)
        check(code == 0, "%s: %s" % (self.shell, lines.splitlines()[0][:70]), said[-3000:])
        return said

    def session(self, text, where, prefix="/usr"):
        """README's blocks of commands, in one shell."""
        lines = "".join(re.findall(r"^```sh\n(.*?)^```", text, re.M | re.S)) + re.search(r"`(sh \S+ stop)`", text)[1]
        said = self.types("export PATH=%s/bin:$PATH PORTS='%d %d'\n%s" % (prefix, free_port(), free_port(), lines), where)
        check("1 object found" in said and "withdrawn" in said, "the partner finds the value, and it is recalled", said)

    def installed_session(self, prefix):
        """The session of the installed README, far from the checkout."""
        self.session(self.machine("cat", prefix + "/share/doc/comity/README.md")[1], self.machine("mktemp", "-d")[1].strip(), prefix)

    def as_the_user(self):
        """In the shell that the guide opens on a server, a command writes its file."""
        with open(os.path.join(ROOT, "deploy/manual/guide/install.md"), encoding="utf-8") as file:
            opening = next(each for each in blocks_of(file.read()) if "/srv/comity" in each)
        self.types(opening.rstrip() + " <<END\nset -e; echo 'It calls implant.example.net.' >report.txt; comity extract report.txt --out found.csv\n"
                   "comity status; grep implant found.csv\nEND")


def as_readme_says(place, shell):
    if os.geteuid() != 0 or SANITIZED or not shutil.which(shell):
        skip("this needs root, %s and the build for use" % shell)
    with open(os.path.join(ROOT, "README.md"), encoding="utf-8") as file:
        readme = file.read()
    build, service = re.findall(r"^```\n(.*?)^```", re.sub(r"```\w+\n.*?```\n", "", readme, flags=re.S), re.M | re.S)  # a further one must be added here
    with Clone(place.path("clone")) as machine:
        if machine.why_not:
            skip("no copy of this machine can be made: " + machine.why_not)
        newcomer = Newcomer(machine, shell)
        newcomer.types(build.replace("ADDRESS", "file:///srv/source"), "/srv/home")
        newcomer.session(readme, "/srv/home/comity")
        newcomer.types("cp deploy/demo/sample.json bundle.json")
        for line in service.splitlines():
            line = re.sub(r"--advertise \S+", "--listen tcp://127.0.0.1:%d" % free_port(), line)
            if "police.example" in line:
                newcomer.types("comity init --dir /tmp/police --agency police.example --no-passphrase\n"
                               "sudo -u comity comity trust add - --as police.example --yes </tmp/police/card")
            answers = "/srv/stick\n/var/backups/comity\na passphrase\na passphrase\n"
            said = newcomer.types(line, answers=answers if "comity-setup" in line else None)
        check("wait for you" in said and "root keys" not in said.lower(), "the service's node answers, and its root keys are away", said)
        newcomer.as_the_user()
        newcomer.installed_session("/usr")
        newcomer.types("dpkg --purge comity")
        listing = "find /usr/local -type f | sort"
        before = machine.shell(listing)
        newcomer.types("make && sudo make install")
        newcomer.installed_session("/usr/local")
        newcomer.types("sudo make uninstall")
        check_equal(machine.shell(listing), before, "make uninstall leaves no file")
        check_equal(machine("test", "-s", "/var/lib/comity/node.key")[0], 0, "but the node's")


@story
def readme_in_bash(place):
    """Every block of README.md, from the clone to the service; the installed README's session; make install and make uninstall."""
    as_readme_says(place, "bash")


@story
def readme_in_zsh(place):
    """The same in zsh."""
    as_readme_says(place, "zsh")


main()
