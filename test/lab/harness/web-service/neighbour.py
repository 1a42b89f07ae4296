"""neighbour.py FILE ADDRESS…: asks on the interface "asking" who has the addresses, twenty times a second, and listens to all that crosses br0.

FILE gets lines "TIME KIND ADDRESS NODE". The kinds are "answer" (to this program, with the time of its question), "question" and "announcement".
"""
import select, socket, struct, sys, time
from socket import AF_INET, AF_INET6, AF_PACKET, SOCK_RAW, inet_ntop, inet_pton

ARP, IPV6, ALL = b"\x08\x06", b"\x86\xdd", 3
NODE_MAC = bytes.fromhex("0277000000")
OWN_V6 = inet_pton(AF_INET6, "fe80::fd")
out, addresses = open(sys.argv[1], "a", buffering=1), sys.argv[2:]
asking, bridge = socket.socket(AF_PACKET, SOCK_RAW), socket.socket(AF_PACKET, SOCK_RAW)
asking.bind(("asking", 0))
bridge.bind(("br0", ALL))
own = asking.getsockname()[4]


def question(address):
    if ":" not in address:
        target = inet_pton(AF_INET, address)
        return b"\xff" * 6 + own + ARP + bytes([0, 1, 8, 0, 6, 4, 0, 1]) + own + target[:3] + b"\xfd" + bytes(6) + target
    target = inet_pton(AF_INET6, address)
    group = bytes.fromhex("ff0200000000000000000001ff") + target[13:]
    body = bytes(4) + target + b"\1\1" + own
    total = sum(struct.unpack("!30H", OWN_V6 + group + body)) + 32 + 58 + (135 << 8)
    head = struct.pack("!IHBB", 6 << 28, 32, 58, 255) + OWN_V6 + group
    return b"\x33\x33" + group[12:] + own + IPV6 + head + struct.pack("!BBH", 135, 0, -total % 0xFFFF) + body


def meaning(frame):
    if frame[12:14] == ARP:
        sender, target = (inet_ntop(AF_INET, frame[at : at + 4]) for at in (28, 38))
        if frame[:6] == own:
            return "answer", sender
        return ("announcement" if sender == target else "question" if frame[21] == 1 else None), target
    # A solicitation without a sender is the kernel's own search for a duplicate.
    if frame[12:14] != IPV6 or frame[20] != 58 or frame[54] not in (135, 136) or not any(frame[22:38]):
        return None, None
    kind = "question" if frame[54] == 135 else "answer" if frame[:6] == own else "announcement" if frame[0] & 1 else None
    return kind, inet_ntop(AF_INET6, frame[62:78])


questions = [question(address) for address in addresses]
for _ in range(288000):
    asked = time.time()
    for frame in questions:
        asking.send(frame)
    while select.select([bridge], [], [], max(0, asked + 0.05 - time.time()))[0]:
        frame = bridge.recv(96)
        kind, address = meaning(frame) if frame[6:11] == NODE_MAC and frame[11] < 100 else (None, None)
        if kind and address in addresses:
            print(f"{asked if kind == 'answer' else time.time():.3f}", kind, address, f"node{frame[11]}", file=out)
