"""capture: HTTP requests, TLS handshakes and other conversations as a packet capture, so that sensors can read them: each on a
connection of its own, from handshake to end."""
import datetime
import hashlib
import socket
import ssl
import struct
import tempfile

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


def frames(client, server, turns):
    """One connection. The client has the first turn, and then the two alternate."""
    fin, syn, psh, ack = 1, 2, 8, 16
    ends, sent = (client, server), [1, 1]
    yield from (packet(client, server, 0, 0, syn), packet(server, client, 0, 1, syn | ack), packet(client, server, 1, 1, ack))
    for number, data in enumerate(turns):
        side = number % 2
        yield packet(ends[side], ends[1 - side], sent[side], sent[1 - side], psh | ack, data)
        sent[side] += len(data)
    a, b = sent
    yield from (packet(client, server, a, b, fin | ack), packet(server, client, b, a + 1, fin | ack),
                packet(client, server, a + 1, b + 1, ack))


def write_conversations(path, conversations):
    """Each conversation is (the server's port, its turns)."""
    with open(path, "wb") as file:
        file.write(struct.pack("<IHHiIII", 0xa1b2c3d4, 2, 4, 0, 0, 262144, 1))
        moment = 0
        for number, (port, turns) in enumerate(conversations):
            for frame in frames((CLIENT, PORT + number), (SERVER, port), turns):
                moment += 1
                file.write(struct.pack("<IIII", 1700000000 + moment // 1000, moment % 1000 * 1000, len(frame), len(frame)) + frame)


def http(host, target):
    return [b"GET " + target.encode() + b" HTTP/1.1\r\nHost: " + host.encode() + b"\r\n\r\n",
            b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"]


def tls(name, cipher):
    """The turns of a TLS 1.2 handshake between two ends in memory, and the SHA-1 of the server's new certificate."""
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric import ec
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.datetime(2023, 1, 1)
    subject = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
    certificate = x509.CertificateBuilder(subject, subject, key.public_key(), 1, now, now.replace(year=2040))
    certificate = certificate.sign(key, hashes.SHA256())
    asking, serving = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    asking.check_hostname, asking.verify_mode, asking.maximum_version = False, ssl.CERT_NONE, ssl.TLSVersion.TLSv1_2
    asking.set_ciphers(cipher)
    with tempfile.NamedTemporaryFile() as file:
        pem = serialization.Encoding.PEM
        file.write(certificate.public_bytes(pem)
                   + key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()))
        file.flush()
        serving.load_cert_chain(file.name)
    incoming, outgoing, turns = ssl.MemoryBIO(), ssl.MemoryBIO(), []
    ends = asking.wrap_bio(incoming, outgoing, server_hostname=name), serving.wrap_bio(incoming, outgoing, server_side=True)
    for number in range(4):
        try:
            ends[number % 2].do_handshake()
        except ssl.SSLWantReadError:
            pass
        turns.append(outgoing.read())
        incoming.write(turns[-1])
    return turns, hashlib.sha1(certificate.public_bytes(serialization.Encoding.DER)).hexdigest()
