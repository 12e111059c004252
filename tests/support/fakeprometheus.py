"""A data source that answers every query with one sample."""
import contextlib
import http.server
import json
import threading
import time


@contextlib.contextmanager
def fake_prometheus(value=1, heard=None, **members):
    """Its address. The list `heard` gets the headers of each request; `members` stand at the top of each answer."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"] or 0))
            if heard is not None:
                heard.append(self.headers)
            result = [{"metric": {}, "value": [time.time(), str(value)]}]
            body = json.dumps({"status": "success", **members, "data": {"resultType": "vector", "result": result}}).encode()
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_GET = do_POST

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.05}, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
