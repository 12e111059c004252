"""A mock Prometheus. A test sets the values of its expressions, and the mock keeps their history."""
import contextlib
import http.server
import json
import os
import threading
import time
import urllib.parse

from ports import accepts, free_port, wait_until
from processes import Process


@contextlib.contextmanager
def empty_prometheus(folder):
    """Yields the URL of a real Prometheus that scrapes nothing and accepts remote writes. MD_TEST_PROMETHEUS names another program."""
    port = free_port()
    process = Process([os.environ.get("MD_TEST_PROMETHEUS", "prometheus"), "--config.file=/dev/null", f"--storage.tsdb.path={folder}/data",
                       "--enable-feature=native-histograms,exemplar-storage",
                       f"--web.listen-address=127.0.0.1:{port}", "--web.enable-remote-write-receiver"], folder / "prometheus.log")
    process.start()
    try:
        wait_until(lambda: accepts(port), 30, "Prometheus listens")
        yield f"http://127.0.0.1:{port}"
    finally:
        process.kill()


class ScriptedPrometheus:
    """Use as a context manager. An expression that starts with "broken" returns status 500, and "many" returns 10,001 series."""

    def __init__(self):
        self.expressions = {}  # maps to a function of the time in seconds; None means no series
        self.failing = set()  # expressions that return status 500
        self.delay = 0  # seconds per query
        self.delays = {}  # by expression, instead of `delay`
        self.asked = []  # the parameters of each query
        self.envelope = {}  # more members of each response
        self.warnings = {}  # by expression
        self.refusals = {}  # HTTP status by expression
        self.write_status = 204  # of remote writes
        source = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                request = self.rfile.read(int(self.headers["Content-Length"]))
                if self.path.endswith("/write"):
                    self.send_response(source.write_status)
                    self.end_headers()
                    return
                form = dict(urllib.parse.parse_qsl(request.decode()))
                source.asked.append(form)
                time.sleep(source.delays.get(form["query"], source.delay))
                is_broken = form["query"].startswith("broken") or form["query"] in source.failing
                envelope = {"warnings": source.warnings[form["query"]]} if form["query"] in source.warnings else source.envelope
                body = b"" if is_broken else json.dumps({"status": "success", "data": source.respond(form), **envelope}).encode()
                if status := source.refusals.get(form["query"]):
                    body = b'{"status": "error", "errorType": "execution", "error": "refused"}'
                self.send_response(status or (500 if is_broken else 200))
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.socket.listen(128)
        self.port = self.server.server_port
        self.url = f"http://127.0.0.1:{self.port}"

    def __enter__(self):
        threading.Thread(target=self.server.serve_forever, kwargs={"poll_interval": 0.05}, daemon=True).start()
        return self

    def __exit__(self, *_):
        self.server.shutdown()
        self.server.server_close()

    def set(self, **values):
        """Sets values from now on. The first value of an expression also applies to all earlier times."""
        now = time.time()
        for name, value in values.items():
            before = self.expressions.get(name)
            self.expressions[name] = lambda at, value=value, before=before: before(at) if before and at < now else value

    def count_of(self, expression):
        """`asked` also has the probes, which a node sends to the replicas of a data source at any time."""
        return sum(form["query"] == expression for form in self.asked)

    def respond(self, form):
        value_at = self.expressions.get(form["query"], lambda _: None)
        is_range = "step" in form
        times = range(int(form["start"]), int(form["end"]) + 1, int(form["step"])) if is_range else [float(form.get("time", time.time()))]
        points = [[at, str(value)] for at in times if (value := value_at(at)) is not None]
        series = [{"metric": {"host": "a"}, **({"values": points} if is_range else {"value": points[0]})}] if points else []
        return {"resultType": "matrix" if is_range else "vector", "result": series * (10_001 if form["query"] == "many" else 1)}
