"""makefile: what the Makefile would use, for scripts that compile a file themselves."""
import functools
import os
import shlex
import subprocess

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


@functools.cache
def words(text: str, build: str = "build") -> list[str]:
    """The words of a text such as "$(LIBS_NODE)". It installs nothing."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "MFLAGS"))}
    said = subprocess.run(["make", "-s", "--eval", "said: ; $(info %s)" % text, "B=" + build, "COMITY_PACKAGES_CHECKED=1", "said"],
                          cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=True)
    return shlex.split(said.stdout)


def compiler() -> list[str]:
    """The command that compiles C of this project from the root, without warnings, and links."""
    return words("$(CC) $(LANGUAGE_FLAGS) $(PKG_CFLAGS) -w")
