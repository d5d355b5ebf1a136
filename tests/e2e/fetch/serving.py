"""serving: a server on the loopback whose answers a story makes, and what the stories of fetched lists ask a node."""
import contextlib
import http.server
import threading


def blocked(node):
    return node("export", "list", "--quiet").text.split()


def names(count, first=0):
    return sorted("n%d.example" % number for number in range(first, first + count))


def fetch(node, *words):
    """The exit code and the list's row."""
    result = node("fetch", *words, "--json")
    return result.code, (result.value["lists"][0] if result.out else result.err.decode())


@contextlib.contextmanager
def server(answer):
    """Yields the address of a server whose `answer` gets each request, and returns the status, the headers and the body."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            status, headers, body = answer(self)
            with contextlib.suppress(OSError):
                self.send_response(status)
                for name, value in {"Content-Length": len(body), **headers}.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(body)

        do_POST = do_GET

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as running:
        threading.Thread(target=running.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield "http://127.0.0.1:%d/" % running.server_port
        finally:
            running.shutdown()
