#!/usr/bin/python3
"""Runs the container image through set-up, a publication and a restart: image_check.py ARCHIVE NAME. `make image-check` calls it.

umoci unpacks the image and reads its user, command and environment. util-linux then runs it as an engine would: in namespaces of
its own, with a read-only root, no capabilities, and only the loopback. The partner is a second node in the same container."""
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time

PARTNER = ("--dir", "/var/backups/comity/partner")
# In the new namespaces: $1 is the image's root, $2 the folder of the volumes, and the rest the command.
MOUNTS = """set -e
root=$1 volumes=$2; shift 2
ip link set lo up
mount --bind "$root" "$root"
mount -t proc proc "$root/proc"
for device in null urandom; do mount --bind /dev/$device "$root/dev/$device"; done
for volume in var/lib/comity var/backups/comity; do mount --bind "$volumes/$volume" "$root/$volume"; done
mount --bind "$volumes/run" "$root/run"
mount -o remount,bind,ro "$root"
exec chroot "$root" "$@"
"""


class Container:
    def __init__(self, work: pathlib.Path, archive: str, name: str) -> None:
        subprocess.run(["tar", "-C", work, "--one-top-level=oci", "-xf", archive], check=True)
        subprocess.run(["umoci", "unpack", "--image", f"{work}/oci:{name}", work / "bundle"], check=True)
        settings = json.loads((work / "bundle/config.json").read_text())
        process = settings["process"]
        user, group = process["user"]["uid"], process["user"]["gid"]
        self.root, self.volumes = work / "bundle/rootfs", work / "volumes"
        self.signal = signal.Signals[settings["annotations"]["org.opencontainers.image.stopSignal"]]
        self.program = ["env", "-i", *process["env"], "CREDENTIALS_DIRECTORY=/run", "setpriv", f"--reuid={user}",
                        f"--regid={group}", "--clear-groups", "--no-new-privs", "--bounding-set=-all", process["args"][0]]
        self.usual = process["args"][1:]
        self.running: subprocess.Popen[bytes] | None = None
        # An engine makes a new volume as a copy of the image's folder, with its owner.
        self.volumes.mkdir()
        subprocess.run(["cp", "-a", "--parents", "var/lib/comity", "var/backups/comity", "run", self.volumes], cwd=self.root,
                       check=True)
        (self.volumes / "run/passphrase").write_text("four quiet words\n")
        (self.volumes / "run/passphrase").chmod(0o400)
        os.chown(self.volumes / "run/passphrase", user, group)

    def start(self, *words: str) -> subprocess.Popen[bytes]:
        """Without words it runs the image's own command. That is the first process of its namespace."""
        self.running = subprocess.Popen(["unshare", "--mount", "--net", "--pid", "--kill-child", "sh", "-c", MOUNTS, "sh",
                                         self.root, self.volumes, *self.program, *(words or self.usual)],
                                        stdin=subprocess.DEVNULL)
        return self.running

    def first(self) -> str:
        assert self.running
        return pathlib.Path(f"/proc/{self.running.pid}/task/{self.running.pid}/children").read_text().strip()

    def ask(self, *words: str) -> subprocess.CompletedProcess[str]:
        entering = ["nsenter", "--target", self.first(), "--mount", "--net", "--pid", "chroot", str(self.root)]
        return subprocess.run([*entering, *self.program, *words], stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=180, check=False)

    def must(self, *words: str) -> str:
        done = self.ask(*words)
        if done.returncode != 0:
            sys.exit(f"comity {' '.join(words)}: exit {done.returncode}\n{done.stdout}{done.stderr}")
        print("ok: comity", words[0], flush=True)
        return done.stdout

    def boot(self) -> subprocess.Popen[bytes]:
        process, end = self.start(), time.monotonic() + 120
        while self.ask("status", "--alive").returncode != 0:
            if process.poll() is not None or time.monotonic() > end:
                sys.exit("the node does not start")
            time.sleep(0.5)
        return process

    def stop(self, process: subprocess.Popen[bytes]) -> None:
        os.kill(int(self.first()), self.signal)
        if process.wait(60) != 0:
            sys.exit(f"the node has ended with {process.returncode}")


def course(node: Container) -> None:
    if node.start("init", "--agency", "cert.example", "--listen", "tcp://127.0.0.1:7447").wait() != 0:
        sys.exit("the set-up has failed")
    process = node.boot()
    node.must("init", "--agency", "police.example", "--listen", "tcp://127.0.0.1:7448", "--no-passphrase", *PARTNER)
    node.must("run", "--background", *PARTNER)
    node.must("join", node.must("invite", "--yes").strip(), "--yes", *PARTNER)
    node.must("publish", "--value", "before.example", "--tlp", "amber", "--to", "police.example")
    node.must("search", "before.example", "--wait", "60", *PARTNER)
    node.must("stop", *PARTNER)
    node.stop(process)

    process = node.boot()
    node.must("search", "before.example")
    node.must("run", "--background", *PARTNER)
    node.must("publish", "--value", "after.example", "--tlp", "amber", "--to", "police.example")
    node.must("search", "after.example", "--wait", "60", *PARTNER)
    node.must("stop", *PARTNER)
    node.stop(process)
    print("The image has run through set-up, a publication and a restart.")


def main() -> None:
    if os.geteuid() != 0:
        sys.exit("image-check starts a container: run it as root, or with sudo")
    with tempfile.TemporaryDirectory() as work:
        node = Container(pathlib.Path(work), *sys.argv[1:])
        try:
            course(node)
        finally:
            if node.running:
                node.running.kill()
                node.running.wait()


if __name__ == "__main__":
    main()
