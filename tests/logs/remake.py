#!/usr/bin/python3
"""Makes the logs in this folder anew, with Debian's own programs; tests/unit/node/formats/test_real_logs.c reads them.

Run it as root: sudo tests/logs/remake.py. It unpacks squid, nginx, BIND, dnsmasq and rsyslog into a temporary folder and installs
nothing; unbound, BIND's libraries and Suricata come with `make check`. The programs run as nobody, in a network
namespace that has only loopback. squid's upstream is nginx, and that of unbound and dnsmasq is BIND."""
import contextlib
import glob
import os
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(HERE), "e2e"))
import capture  # noqa: E402

PACKAGES = ("squid squid-common squid-langpack libecap3 libltdl7 libnetfilter-conntrack3 libnfnetlink0 libtdb1 nginx bind9 "
            "dnsmasq-base rsyslog libestr0 libfastjson4").split()
NOBODY = 65534
NGINX, SQUID, BIND, UNBOUND, DNSMASQ, RSYSLOG = 8080, 3128, 5301, 5302, 5303, 5514

# Host and target. The second half only resembles what the test lists.
REQUESTS = [("www.evil-host.example", "/"), ("drop.example", "/a/b.exe"), ("gate.example", "/in.php?id=7&k=a%20b"),
            ("odd.example", "/gr\u00fc\u00dfe/x.js"), ("marks.example", "/it's;a,b|c"), ("port.example:8081", "/p.bin"),
            ("203.0.113.77", "/"), ("[2001:db8:7::bad]", "/"), ("out.example", "/r/http%3A%2F%2Fdrop.example%2Fa%2Fb.exe"),
            ("notevil-host.example", "/"), ("drop.example", "/harmless"), ("mirror.example", "/a/b.exe")]
AGENT = "Mozilla/5.0 (X11; Linux x86_64) Chrome/120.0.0.0 Safari/537.36"
A, PTR, AAAA = 1, 12, 28
QUESTIONS = [("evil-host.example", A), ("wWw.EvIl-HoSt.eXample", AAAA), ("xn--bcher-kva.example", A), ("alias.example", A),
             ("four.example", A), ("six.example", AAAA), ("a b.evil-host.example", A), ("77.113.0.203.in-addr.arpa", PTR),
             (".".join(reversed("20010db8000700000000000000000bad")) + ".ip6.arpa", PTR), ("notevil-host.example", A),
             ("evil-host.example.org", A)]
ZONE = """$TTL 60
. SOA ns. root. 1 60 60 60 60
. NS ns.
ns. A 127.0.0.1
*. A 192.0.2.1
*.example. A 192.0.2.1
alias.example. CNAME evil-host.example.
four.example. A 203.0.113.77
six.example. AAAA 2001:db8:7::bad
"""
MESSAGES = ["sshd[71]: Failed password for root from 203.0.113.77 port 4711 ssh2",
            "sshd[71]: Connection closed by 2001:db8:7::bad port 4711 [preauth]",
            "postfix/smtpd[9]: NOQUEUE: reject: from=<Box@mail.example> helo=<evil-host.example>",
            "agent: blocked\thttp://drop.example/a/b.exe\tpolicy 4", "agent: first line\nevil-host.example\nthird line",
            "agent: \x1b[31mevil-host.example\x1b[0m", 'agent: {"url":"http:\\/\\/gate.example\\/in.php?id=7\\u0026k=a%20b"}',
            "agent: C:\\temp\\new.exe asked b\u00fccher.example", "agent: updated to version 120.0.0.0"]

SETTINGS = {
    "nginx.conf": """daemon off; master_process off; pid nginx.pid; error_log {work}/nginx-error.log; events {{}}
http {{
  client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
  log_format vhost '$http_host $remote_addr - - [$time_local] "$request" $status "$http_referer" "$http_user_agent"';
  log_format json escape=json '{{"client":"$remote_addr","host":"$http_host","uri":"$request_uri","agent":"$http_user_agent"}}';
  server {{ listen 127.0.0.1:{NGINX}; root /nonexistent; access_log nginx-vhost.log vhost; access_log nginx-json.log json; }}
  server {{ listen 127.0.0.1:8082; access_log off; return 200 ok; }}
}}""",
    "squid.conf": """http_port 127.0.0.1:{SQUID}
cache_peer 127.0.0.1 parent 8082 0 no-query no-digest no-netdb-exchange
never_direct allow all
http_access allow all
dns_nameservers 127.0.0.1
pinger_enable off
visible_hostname gateway
pid_filename none
shutdown_lifetime 0 seconds
cache_log /dev/null
access_log stdio:{work}/squid-native.log squid
access_log stdio:{work}/squid-combined.log combined
mime_table {root}/usr/share/squid/mime.conf
icon_directory {root}/usr/share/squid/icons
error_directory {root}/usr/share/squid-langpack/en
unlinkd_program {root}/usr/lib/squid/unlinkd
""",
    "named.conf": """options {{ directory "{work}"; listen-on port {BIND} {{ 127.0.0.1; }}; listen-on-v6 {{ none; }}; recursion no;
  dnssec-validation no; notify no; pid-file none; session-keyfile none; querylog yes; }};
controls {{ }};
logging {{ channel q {{ file "bind-queries.log"; print-time yes; }}; category queries {{ q; }}; category default {{ null; }}; }};
zone "." {{ type primary; file "zone"; }};""",
    "unbound.conf": """server:
  interface: 127.0.0.1@{UNBOUND}
  username: ""
  chroot: ""
  pidfile: ""
  directory: "{work}"
  logfile: "unbound.log"
  verbosity: 0
  log-queries: yes
  log-replies: yes
  module-config: "iterator"
  do-not-query-localhost: no
forward-zone:
  name: "."
  forward-addr: 127.0.0.1@{BIND}
""",
    "rsyslog.conf": """global(workDirectory="{work}")
module(load="imudp")
input(type="imudp" address="127.0.0.1" port="{RSYSLOG}")
template(name="json" type="string" string="%jsonmesg%\\n")
action(type="omfile" file="{work}/rsyslog-file.log" template="RSYSLOG_FileFormat")
action(type="omfile" file="{work}/rsyslog-rfc5424.log" template="RSYSLOG_SyslogProtocol23Format")
action(type="omfile" file="{work}/rsyslog-json.log" template="json")
""",
    "suricata.yaml": """%YAML 1.1
---
classification-file: /dev/null
reference-config-file: /dev/null
threshold-file: /dev/null
app-layer: {{protocols: {{http: {{enabled: yes}}, dns: {{tcp: {{enabled: yes}}}}, tls: {{enabled: yes}}}}}}
outputs:
  - eve-log: {{enabled: yes, filename: suricata-eve.log, types: [http, dns, {{tls: {{extended: yes}}}}]}}
  - http-log: {{enabled: yes, filename: suricata-http.log}}
  - tls-log: {{enabled: yes, filename: suricata-tls.log, extended: yes}}
""",
}


@contextlib.contextmanager
def running(port, *words):
    with subprocess.Popen(words) as process:
        try:
            while not any(":%04X " % port in open("/proc/net/" + table).read() for table in ("tcp", "udp")):
                if process.poll() is not None:
                    sys.exit("%s did not start" % words[0])
                time.sleep(0.1)
            yield
            time.sleep(1)  # for the last lines
        finally:
            process.terminate()


def question(name, kind):
    labels = b"".join(bytes([len(label)]) + label.encode() for label in name.split("."))
    return struct.pack("!6H", 7, 0x100, 1, 0, 0, 0) + labels + b"\0" + struct.pack("!HH", kind, 1)


def resolve(port):
    """Asks all questions, and returns them with their answers."""
    turns = []
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.settimeout(20)
        client.connect(("127.0.0.1", port))
        for name, kind in QUESTIONS:
            client.send(question(name, kind))
            turns.append((question(name, kind), client.recv(4096)))
    return turns


def fetch(port, target, host, *headers, method="GET"):
    with socket.create_connection(("127.0.0.1", port), 20) as client:
        lines = ["%s %s HTTP/1.1" % (method, target), "Host: " + host, "User-Agent: " + AGENT, "Connection: close", *headers]
        client.sendall(("\r\n".join(lines) + "\r\n\r\n").encode())
        client.recv(4096)


def web(work):
    with running(NGINX, "nginx", "-p", work, "-e", "/dev/null", "-c", "nginx.conf"):
        with running(SQUID, "squid", "-N", "-n", "logs%d" % os.getpid(), "-f", work + "/squid.conf"):
            for host, target in REQUESTS:
                fetch(NGINX, target, host)
                fetch(SQUID, "http://" + host + target, host)
            fetch(NGINX, "/a/b.exe", "mirror.example", "Referer: http://drop.example/harmless")
            fetch(SQUID, "secure.example:443", "secure.example:443", method="CONNECT")


def names(work):
    with running(BIND, "named", "-f", "-n", "1", "-c", work + "/named.conf"):
        turns = resolve(BIND)
        shutil.copy("bind-queries.log", "bind.log")
        with running(UNBOUND, "unbound", "-d", "-c", "unbound.conf"):
            resolve(UNBOUND)
        with running(DNSMASQ, "dnsmasq", "-k", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--pid-file=",
                     "--server=127.0.0.1#%d" % BIND, "--port=%d" % DNSMASQ, "--listen-address=127.0.0.1", "--bind-interfaces",
                     "--log-queries", "--log-facility=%s/dnsmasq.log" % work):
            resolve(DNSMASQ)
    os.remove("bind-queries.log")
    return turns


def syslog(work, libraries):
    with running(RSYSLOG, "rsyslogd", "-n", "-iNONE", "-M", libraries + "/rsyslog", "-f", work + "/rsyslog.conf"):
        with socket.socket(type=socket.SOCK_DGRAM) as client:
            for message in MESSAGES:
                client.sendto(b"<38>Jan  2 03:04:05 gateway " + message.encode(), ("127.0.0.1", RSYSLOG))


def sensor(work, dns):
    conversations = [(8081 if host.endswith(":8081") else 80, capture.http(host, target)) for host, target in REQUESTS]
    conversations += [(53, [struct.pack("!H", len(message)) + message for message in pair]) for pair in dns]
    conversations += [(443, capture.tls(name, "ECDHE-ECDSA-AES128-GCM-SHA256")[0])
                      for name in ("evil-host.example", "secure.example")]
    capture.write_conversations("pcap", conversations)
    subprocess.run(["suricata", "-c", "suricata.yaml", "-r", "pcap", "-l", work, "--runmode", "single", "--disable-detection"],
                   check=True)


def inside(work):
    root = work + "/root"
    libraries = glob.glob(root + "/usr/lib/*-linux-gnu*")[0]
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    socket.sethostname("gateway")
    os.setgroups([])
    os.setgid(NOBODY)
    os.setuid(NOBODY)
    os.chdir(work)
    os.environ.update(PATH=root + "/usr/sbin:/usr/sbin:/usr/bin", LD_LIBRARY_PATH=libraries, HOME=work)
    for name, text in SETTINGS.items():
        with open(name, "w", encoding="utf-8") as file:
            file.write(text.format(work=work, root=root, **globals()))
    with open("zone", "w", encoding="ascii") as file:
        file.write(ZONE)
    web(work)
    syslog(work, libraries)
    sensor(work, names(work))


def main():
    with tempfile.TemporaryDirectory() as work:
        subprocess.run(["apt-get", "download", "-qq", *PACKAGES], cwd=work, check=True)
        for package in glob.glob(work + "/*.deb"):
            subprocess.run(["dpkg", "-x", package, work + "/root"], check=True)
        os.chown(work, NOBODY, NOBODY)
        subprocess.run(["unshare", "--net", "--uts", sys.executable, os.path.abspath(__file__), work], check=True)
        for log in glob.glob(work + "/*.log"):
            shutil.copyfile(log, os.path.join(HERE, os.path.basename(log)))


if __name__ == "__main__":
    inside(sys.argv[1]) if sys.argv[1:] else main()
