#!/usr/bin/python3
"""Renews a list of shared front ends from a checkout of github.com/MISP/misp-warninglists, and prints it.

usage: front_ends.py shared-front-ends.txt misp-warninglists/lists >NEW-FILE
"""
import bisect
import ipaddress
import json
import os
import re
import sys

# The warninglists of companies that rent machines to anybody.
RENTED = """alibaba-cloud amazon-aws coreweave digitalocean google-gcp hetzner huawei-cloud ibm-cloud leaseweb linode
            microsoft-azure oracle-oci ovh-cluster rackspace scaleway tencent-cloud vultr""".split()
# Azure's list also has the addresses of Microsoft's own services.
OWN_CLOUD = {"microsoft-office365-ip": "microsoft-azure"}
# A network that is rented to this extent is left out whole: the gaps are where the hosting company grows.
MOSTLY = 0.75


def warninglist(folder, name):
    """Its date, and its networks by IP version."""
    path = os.path.join(folder, name, "list.json")
    try:
        with open(path, encoding="utf-8") as file:
            content = json.load(file)
        networks = [ipaddress.ip_network(each, strict=False) for each in content["list"]]
        date = re.fullmatch(r"(20\d\d)(\d\d)(\d\d)\d*", str(content["version"]))
    except (OSError, ValueError, KeyError) as error:
        sys.exit("%s cannot be used: %s. Give the folder `lists` of a current checkout" % (path, error))
    if not networks:
        sys.exit("%s is empty. Give the folder `lists` of another commit" % path)
    return "-".join(date.groups()) if date else "", {ip: [each for each in networks if each.version == ip] for ip in (4, 6)}


def unrented(network, rented):
    """The parts of a network that lie outside `rented`, a sorted list of networks that do not overlap."""
    first = bisect.bisect_left(rented, network.network_address, key=lambda each: each.broadcast_address)
    end = bisect.bisect_right(rented, network.broadcast_address, key=lambda each: each.network_address)
    if first == end:
        return [network]
    if sum(each.num_addresses for each in rented[first:end]) >= MOSTLY * network.num_addresses:
        return []
    return [part for half in network.subnets() for part in unrented(half, rented)]


def renewed(text, folder):
    hosts = {name: warninglist(folder, name)[1] for name in RENTED}
    merged, dates = {}, []

    def part(found):
        date, networks = warninglist(folder, found[1])
        dates.append(date)
        own, kept = OWN_CLOUD.get(found[1]), []
        for ip in (4, 6):
            if (own, ip) not in merged:
                merged[own, ip] = list(ipaddress.collapse_addresses(
                    each for name in RENTED if name != own for each in hosts[name][ip]))
            kept += ipaddress.collapse_addresses(each for whole in networks[ip] for each in unrented(whole, merged[own, ip]))
        return "# from: %s of %s\n" % (found[1], date or "an unknown day") + "".join(
            "%s\n" % (each if each.num_addresses > 1 else each.network_address) for each in kept)

    text = re.sub(r"^# from: (\S+).*\n(?:[^#].*\n)*", part, text, flags=re.M)
    # A warninglist's version changes only with its content, so the newest one tells when all were last compared.
    return re.sub(r"^# date: .*", "# date: " + max(dates, default=""), text, flags=re.M)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    with open(sys.argv[1], encoding="utf-8") as given:
        sys.stdout.write(renewed(given.read(), sys.argv[2]))
