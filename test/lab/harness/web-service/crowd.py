"""crowd.py ADDRESS PORT COUNT PATH SECONDS: so many clients ask once a second, each on a connection that it keeps. Prints how many answers had the status 200."""
import http.client, os, sys, threading, time

address, port, count, path, seconds = sys.argv[1:]
answers = []

def client():
    while True:
        connection = http.client.HTTPConnection(address, int(port), timeout=45)
        try:
            while True:
                connection.request("GET", path)
                answer = connection.getresponse()
                answer.read()
                answers.append(answer.status)
                time.sleep(1)
        except (OSError, http.client.HTTPException):
            connection.close()
            time.sleep(0.2)

for _ in range(int(count)):
    threading.Thread(target=client, daemon=True).start()
time.sleep(float(seconds))
print(answers.count(200), flush=True)
os._exit(0)
