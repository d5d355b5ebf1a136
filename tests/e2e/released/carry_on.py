"""carry_on FILE [ARGUMENT...]: runs a file of stories with the lib.py of its own tree. A failed check whose text is in the JSON
list COMITY_ACCEPTED is printed as failed, but does not end its story, so the checks behind it still count."""
import faulthandler
import importlib
import json
import os
import runpy
import sys

STUCK_SECONDS = 900

sys.argv.pop(0)
sys.path[0:1] = [os.path.dirname(os.path.abspath(sys.argv[0])), os.path.abspath("tests/e2e")]
lib = importlib.import_module("lib")
strict, accepted = lib.check, json.loads(os.environ["COMITY_ACCEPTED"])


def check(condition, text, *details):
    try:
        strict(condition, text, *details)
    except lib.Failed:
        if text not in accepted:
            raise


setattr(lib, "check", check)
faulthandler.dump_traceback_later(STUCK_SECONDS, exit=True)
runpy.run_path(sys.argv[0], run_name="__main__")
