#!/usr/bin/python3
"""Runs the container image through set-up, a publication and a restart: image_check.py ARCHIVE NAME. `make image-check` calls it, as root.

umoci turns the image's own settings into those of the OCI runtime crun, which needs no engine. The container has a read-only root, no
capabilities, and a network of its own with only the loopback. The partner is a second node in the same container."""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time

USER = 7447
PARTNER = ("--dir", "/var/backups/comity/partner")


class Container:
    def __init__(self, work: pathlib.Path, archive: str, name: str) -> None:
        self.bundle, self.crun = work / "bundle", ["crun", "--cgroup-manager=disabled", "--root", str(work / "state")]
        subprocess.run(["tar", "-C", work, "--one-top-level=oci", "-xf", archive], check=True)
        subprocess.run(["umoci", "unpack", "--image", f"{work}/oci:{name}", self.bundle], check=True)
        self.settings = json.loads((self.bundle / "config.json").read_text())
        self.settings["root"]["readonly"] = True
        self.settings["linux"].pop("resources", None)
        self.settings["process"].update(terminal=False, capabilities={}, noNewPrivileges=True)
        self.settings["process"]["env"].append("CREDENTIALS_DIRECTORY=/run/credentials")
        self.settings["process"].pop("rlimits", None)
        for target in ("/var/lib/comity", "/var/backups/comity", "/run/credentials"):
            volume = work / target.replace("/", "-")
            volume.mkdir(0o700)
            os.chown(volume, USER, USER)
            self.settings["mounts"] = [each for each in self.settings["mounts"] if each["destination"] != target]
            self.settings["mounts"].append({"destination": target, "type": "bind", "source": str(volume), "options": ["bind"]})
        (work / "-run-credentials/passphrase").write_text("four quiet words\n")
        self.program, self.usual = self.settings["process"]["args"][:1], self.settings["process"]["args"][1:]

    def start(self, *words: str) -> subprocess.Popen[bytes]:
        """Without words it runs the image's own command."""
        self.settings["process"]["args"] = self.program + (list(words) or self.usual)
        (self.bundle / "config.json").write_text(json.dumps(self.settings))
        return subprocess.Popen([*self.crun, "run", "--no-new-keyring", "--bundle", self.bundle, "node"], stdin=subprocess.DEVNULL)

    def ask(self, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([*self.crun, "exec", "node", "comity", *words], stdin=subprocess.DEVNULL, capture_output=True, text=True,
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
        signal = self.settings["annotations"]["org.opencontainers.image.stopSignal"]
        subprocess.run([*self.crun, "kill", "node", signal], check=True)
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
            subprocess.run([*node.crun, "delete", "--force", "node"], stderr=subprocess.DEVNULL, check=False)


if __name__ == "__main__":
    main()
