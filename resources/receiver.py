#!/usr/bin/python3
"""Takes notifications by webhook on this machine and shows them, newest first: as a page at /, as JSON at /messages.
The path /unavailable always fails, like a receiver that is down.

    python3 resources/receiver.py --port 8449
"""
import argparse
import collections
import datetime
import html
import http.server
import json
import sys
import threading

MOST_MESSAGES, MOST_BYTES = 200, 2 << 20
PAGE = """<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="refresh" content="2">
<title>Received notifications</title><style>:root {{ color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif }}
body {{ margin: 2rem auto; max-width: 60rem; padding: 0 1rem }}
table {{ border-collapse: collapse; width: 100% }} th, td {{ text-align: start; padding: .4rem .8rem; border-bottom: 1px solid #8884 }}
.firing {{ color: light-dark(#b3261e, #ff8a80) }}</style>
<h1>Received notifications</h1><p>{summary}</p><table><tr><th>Time<th>State<th>Alerts<th>Received</tr>{rows}</table></html>"""


class Inbox:
    """The most recent notifications. Thread-safe."""

    def __init__(self):
        self._lock = threading.Lock()
        self._messages = collections.deque(maxlen=MOST_MESSAGES)

    def take(self, headers, body):
        """Records a notification. One with a known idempotency key is a duplicate."""
        content = json.loads(body)
        if not isinstance(content, dict):
            raise ValueError("expected an object")
        key = headers.get("Idempotency-Key", "")
        with self._lock:
            known = next((each for each in self._messages if key and each["key"] == key), None)
            if known:
                known["times"] += 1
                return known
            alerts = [alert.get("labels", {}).get("alertname", "?") for alert in content.get("alerts") or []]
            message = {"at": datetime.datetime.now().astimezone().isoformat(timespec="seconds"), "key": key, "times": 1,
                       "status": str(content.get("status", "?")), "alerts": alerts, "body": content}
            self._messages.appendleft(message)
            return message

    def all(self):
        with self._lock:
            return [dict(each) for each in self._messages]


def page_of(messages):
    rows = "".join(
        f'<tr><td>{html.escape(each["at"][11:19])}'
        f'<td class="{"firing" if each["status"] == "firing" else ""}">{html.escape(each["status"])}'
        f"<td>{html.escape(', '.join(each['alerts']))}<td>{'once' if each['times'] == 1 else str(each['times']) + ' times'}</tr>"
        for each in messages
    )
    again = sum(each["times"] > 1 for each in messages)
    return PAGE.format(rows=rows, summary=f"{len(messages)} notifications, {again} of them received more than once." if messages
                       else "No notifications yet.")


def handler_for(inbox):
    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        timeout = 30

        def answer(self, status, text, kind="text/plain"):
            body = text.encode()
            self.send_response(status)
            self.send_header("Content-Type", f"{kind}; charset=utf-8")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def do_GET(self):
            if self.path == "/":
                self.answer(200, page_of(inbox.all()), "text/html")
            elif self.path == "/messages":
                self.answer(200, json.dumps(inbox.all()), "application/json")
            else:
                self.answer(404, "Not found\n")

        def do_POST(self):
            length = self.headers.get("Content-Length", "")
            if not length.isdigit() or int(length) > MOST_BYTES:
                self.close_connection = True
                return self.answer(413, f"expected a Content-Length of at most {MOST_BYTES} bytes\n")
            if self.path == "/unavailable":
                self.rfile.read(int(length))
                return self.answer(503, "this receiver is down\n")
            try:
                message = inbox.take(self.headers, self.rfile.read(int(length)))
            except (ValueError, AttributeError) as problem:
                return self.answer(400, f"no notification: {problem}\n")
            print(message["at"], message["status"], ", ".join(message["alerts"]),
                  "" if message["times"] == 1 else f"(received {message['times']} times)", flush=True)
            return self.answer(200, "thank you\n")

        def log_message(self, *_):
            """Disables the request log. Only notifications are logged."""

    return Handler


def main():
    parser = argparse.ArgumentParser(description="A local webhook receiver that shows the notifications it receives.")
    parser.add_argument("--port", type=int, default=8449, help="port of 127.0.0.1 (default: 8449)")
    port = parser.parse_args().port
    try:
        server = http.server.ThreadingHTTPServer(("127.0.0.1", port), handler_for(Inbox()))
    except (OSError, OverflowError) as problem:
        sys.exit(f"receiver.py: port {port}: {problem}")
    print(f"received notifications: http://127.0.0.1:{server.server_port}/", flush=True)
    try:
        server.serve_forever()
    except KeyboardInterrupt:
        pass


if __name__ == "__main__":
    main()
