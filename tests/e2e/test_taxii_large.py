#!/usr/bin/python3
"""Large TAXII posts: the status never denies that an object went out."""
import json
import os
import signal
import time
import uuid

from lib import check, check_equal, main, must, story
from web import Web, token, web_mesh

OBJECTS_MAX = 50000


def names(count):
    return [{"type": "domain-name", "spec_version": "2.1", "id": "domain-name--%s" % uuid.uuid4(), "value": "n%d.example" % at}
            for at in range(count)]


def post(web, objects):
    return web(web.collection("green") + "objects/", method="POST", body=json.dumps({"objects": objects}).encode())


def outcome(web, answer):
    where = "/taxii2/api/status/%s/" % answer.value["id"]
    must(lambda: web(where).value["status"] == "complete", 120, "the post is done")
    return web(where).value


@story
def limit(place):
    """A post with too many objects is refused whole, and one at the limit is published whole."""
    a, _ = web_mesh(place, "agency.a", "agency.b")
    web = Web(a, "poster", token(a, "poster", "--read", "--write", "--publish-to", "agency.b", "--rate", "10000"))
    objects = names(OBJECTS_MAX + 1)
    answer = post(web, objects)
    check_equal(answer.status, 413, "one object too many")
    check(str(OBJECTS_MAX) in answer.value["description"], "the answer names the limit", answer)
    check(not a.finds("n0.example"), "nothing was published")
    status = outcome(web, post(web, objects[:-1]))
    check_equal((status["success_count"], status["failure_count"]), (OBJECTS_MAX, 0), "all are published")
    check(a.finds("n%d.example" % (OBJECTS_MAX - 1)), "also the last")


@story
def broken_off(place):
    """A new partner ends a post to all half way. The status says which objects may have gone out."""
    a, _ = web_mesh(place, "agency.a", "agency.b")
    web = Web(a, "poster", token(a, "poster", "--read", "--write", "--publish-to", "*", "--rate", "10000"))
    newcomer, process = place.node("agency.c"), a.pid_of("web")
    objects = names(30000)
    answer = post(web, objects)

    def step():
        os.kill(process, signal.SIGCONT)
        time.sleep(0.005)
        os.kill(process, signal.SIGSTOP)
        return a.finds("n0.example")

    try:
        must(step, 120, "the first object is published")
        a.trust(newcomer)
    finally:
        os.kill(process, signal.SIGCONT)
    first = outcome(web, answer)["failures"][0]
    check(first["id"] == objects[0]["id"] and "may have been published" in first["message"], "the status does not deny it", first)
    check_equal(outcome(web, post(web, objects))["success_count"], len(objects), "a second post completes it")


main()
