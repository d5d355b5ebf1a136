"""one_time_codes: an authenticator app (RFC 6238), written apart from the node's own code."""
import base64
import hmac
import json
import time

from lib import check_equal

PASSPHRASE = "correct horse battery staple"


class Phone:
    """Has a secret, and gives each code once. After two codes it has to wait up to 30 seconds for the next."""

    def __init__(self, key):
        self.secret, self.step = base64.b32decode(key.replace(" ", "")), 0

    def code(self):
        self.step = max(self.step + 1, int(time.time()) // 30)
        time.sleep(max(0, (self.step - 1) * 30 - time.time()))
        digest = hmac.digest(self.secret, self.step.to_bytes(8, "big"), "sha1")
        return "%06d" % ((int.from_bytes(digest[digest[-1] & 15:][:4], "big") & 0x7FFFFFFF) % 1000000)


def enrol(asker, passphrase=PASSPHRASE):
    """Sets up codes for the user of a browser.Asker, whose session has then just shown its second factor."""
    phone = Phone(asker("do", request="factor offer", body=json.dumps({}))[1]["documents"][0]["key"])
    check_equal(asker("enrol", name=asker("self")[1]["name"], passphrase=passphrase, code=phone.code()), (200, {}),
                "one-time codes are set up")
    return phone
