"""A foreign node in Python: python3 neighbor.py ID PORT NEIGHBOR_PORT"""

import json
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.request import urlopen

me, port, neighbor = sys.argv[1:]
states = {me: 0}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.reply({"node_id": int(me), "states": states})

    def do_POST(self):
        if self.path == "/update":
            states[me] += 1
            return self.reply({"status": "updated", "new_version": states[me]})
        received = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        for writer, version in received.items():
            states[writer] = max(version, states.get(writer, 0))
        self.reply({"status": "merged", "current_state": states})

    def reply(self, value):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(value).encode())

    def log_request(self, *_):
        pass


server = HTTPServer(("127.0.0.1", int(port)), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
while True:
    time.sleep(0.2)
    try:
        urlopen(f"http://127.0.0.1:{neighbor}/gossip", json.dumps(dict(states)).encode(), timeout=1).close()
    except OSError:
        pass  # The neighbor is down. Try again next round.
