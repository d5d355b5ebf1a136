#!/bin/sh
# Installs Debian's Chromium and the driver by which tests/e2e/test_console.py uses it. Says why when it cannot; that test is then
# skipped.
set -eu
sh "$(dirname "$0")/../../deploy/package/packages.sh" chromium chromium-driver python3-selenium || {
    echo "no Chromium: the console is not tested in a browser" >&2
    exit 1
}
