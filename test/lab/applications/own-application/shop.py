#!/usr/bin/env python3
"""A web application on port 8000. PUT /NAME stores a file in /var/lib/shop, and GET /stored lists those."""
import http.server, os, socket

FOLDER = "/var/lib/shop"

class Shop(http.server.BaseHTTPRequestHandler):
    def answer(self, text):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        self.answer("\n".join(os.listdir(FOLDER)) if self.path == "/stored" else "ok")

    def do_PUT(self):
        for path, flags in [(FOLDER + self.path, os.O_WRONLY | os.O_CREAT), (FOLDER, os.O_RDONLY)]:
            descriptor = os.open(path, flags)
            os.fsync(descriptor)
            os.close(descriptor)
        self.answer("ok")

    def log_message(self, *_):
        pass

class Server(http.server.ThreadingHTTPServer):
    # The usual method looks up the machine's name.
    def server_bind(self):
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.socket.bind(self.server_address)

Server(("0.0.0.0", 8000), Shop).serve_forever()
