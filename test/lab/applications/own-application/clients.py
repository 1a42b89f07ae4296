"""A busy client: `clients.py mail|smb|dns ADDRESS FILE ROOT`. It appends to FILE the number of each request that the server has confirmed."""
import itertools
import smtplib
import subprocess
import sys
import time

kind, address, path, root = sys.argv[1:]


def run(*words):
    return subprocess.run(["chroot", root, *words], check=True, capture_output=True, timeout=20).stdout


def mail(number):
    with smtplib.SMTP(address, local_hostname="client", timeout=10) as server:
        server.sendmail("a@example.test", "office@example.test", f"Subject: mail-{number}-\r\n\r\nHello\r\n")


def smb(number):
    run("smbclient", f"//{address}/files", "-U", "office%first", "-t", "5", "-c", f"put /etc/os-release file-{number}-")


def dns(_):
    if not run("dig", "+short", "+time=1", "+tries=1", f"@{address}", "www.example.test").strip():
        raise OSError("no answer")


for number in itertools.count(1):
    try:
        {"mail": mail, "smb": smb, "dns": dns}[kind](number)
        with open(path, "a") as confirmed:
            print(number, file=confirmed)
    except (OSError, subprocess.SubprocessError):
        pass
    time.sleep(0.5)
