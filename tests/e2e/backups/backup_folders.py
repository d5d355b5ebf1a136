"""What the stories of the backup folder and of restoring share."""
import os

from lib import Node, OK, check_equal


def backing_up(place, name="agency.a", folder="backups"):
    """A node with a backup folder, not started. Its root keys are still in its directory."""
    node = Node(place, name, relayed=False, init=False)
    node.folder = place.path(folder)
    os.makedirs(node.folder, exist_ok=True)
    node.init("--backup", node.folder)
    return node


def matters(node):
    return {each["id"]: each["cause"] for each in node("matter", "--json").value["matters"]}


def now(node, option="--now"):
    result = node("backup", option, "--json")
    check_equal(result.code, OK, "backup " + option, str(result), node.log_tail)
    return result.value
