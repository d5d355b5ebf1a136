"""capture: plain HTTP requests as a packet capture, so that sensors can read them: each on a connection of its own, from handshake
to end."""
import socket
import struct

CLIENT, SERVER = "10.9.0.2", "203.0.113.80"
PORT = 20000  # of the client that makes the first request


def checksum(data):
    data += b"\0" * (len(data) % 2)
    total = sum(struct.unpack("!%dH" % (len(data) // 2), data))
    while total >> 16:
        total = (total & 0xffff) + (total >> 16)
    return ~total & 0xffff


def packet(source, target, sequence, acknowledged, flags, data=b""):
    """An Ethernet frame with one TCP segment; source and target are (address, port)."""
    addresses = socket.inet_aton(source[0]) + socket.inet_aton(target[0])
    def segment(total):
        return struct.pack("!HHIIBBHHH", source[1], target[1], sequence, acknowledged, 5 << 4, flags, 65000, total, 0) + data
    tcp = segment(checksum(addresses + struct.pack("!BBH", 0, 6, 20 + len(data)) + segment(0)))
    def header(total):
        return struct.pack("!BBHHHBBH", 0x45, 0, 20 + len(tcp), 1, 0, 64, 6, total) + addresses
    return b"\2" * 6 + b"\4" * 6 + b"\x08\0" + header(checksum(header(0))) + tcp


def write(path, requests):
    """Each request is (Host header, request target, port)."""
    fin, syn, psh, ack = 1, 2, 8, 16
    with open(path, "wb") as file:
        file.write(struct.pack("<IHHiIII", 0xa1b2c3d4, 2, 4, 0, 0, 262144, 1))
        moment = 0
        for number, (host, target, port) in enumerate(requests):
            client, server = (CLIENT, PORT + number), (SERVER, port)
            asked = b"GET " + target.encode() + b" HTTP/1.1\r\nHost: " + host.encode() + b"\r\n\r\n"
            answer = b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"
            a, b = 1 + len(asked), 1 + len(answer)
            for frame in (packet(client, server, 0, 0, syn), packet(server, client, 0, 1, syn | ack),
                          packet(client, server, 1, 1, ack),
                          packet(client, server, 1, 1, psh | ack, asked), packet(server, client, 1, a, psh | ack, answer),
                          packet(client, server, a, b, fin | ack), packet(server, client, b, a + 1, fin | ack),
                          packet(client, server, a + 1, b + 1, ack)):
                moment += 1
                file.write(struct.pack("<IIII", 1700000000 + moment // 1000, moment % 1000 * 1000, len(frame), len(frame)) + frame)
