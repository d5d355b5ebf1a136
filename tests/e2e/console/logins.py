"""logins: a second person must be set up by another operator than the first."""
import subprocess

from lib import COMITY, Result


def at_another_login(node):
    """The node's commands as a second operator runs them. None: this kernel keeps no logins, or the test has one already."""
    def run(*words):
        ended = subprocess.run(["sh", "-c", 'echo 4711 >/proc/self/loginuid && exec "$@"', "sh", COMITY, *words, "--dir", node.dir],
                               capture_output=True, check=False)
        return Result(words, ended.returncode, ended.stdout, ended.stderr)

    return run if run("user", "list").code == 0 else None
