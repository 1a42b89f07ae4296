#!/usr/bin/python3
"""The hardware around lab nodes that use SBD: shared disks and watchdogs.

Usage: hardware.py LAB FOLDER NODES DISKS. FOLDER is the one that the nodes see as /lab. Runs until
its standard input ends.

Each node reaches each disk over a loop device of its own, FOLDER/NODE.diskN. Behind it is a FUSE
file that passes requests on to the shared image as FOLDER/NODE.diskN.state says: "fails", "hangs",
the seconds that a request takes, or nothing.

FOLDER/NODE.watchdog is a FIFO that acts as a watchdog, and cuts the node's power through the lab.
Without disks, its timeout is that of the node's /etc/default/sbd. While FOLDER/boots exists, a node boots after its reset,
and while FOLDER/NODE.paused does, its watchdog stands still.
FOLDER/resets gets a line for each reset.
"""
import ctypes, errno, os, re, select, stat, struct, subprocess, sys, threading, time

LAB, FOLDER, NODES, DISKS = sys.argv[1], sys.argv[2], int(sys.argv[3]), int(sys.argv[4])
SIZE = 1 << 20
WATCHDOG_S = 5
GETATTR, OPEN, READ, WRITE, RELEASE, FSYNC, FLUSH, INIT = 3, 14, 15, 16, 18, 20, 25, 26
UNANSWERED = (2, 36, 42)
DIRECT_IO = 1
libc = ctypes.CDLL(None)
# The nodes that are being reset: a request that hangs ends with its machine.
dying = set()


def background(work, *arguments):
    threading.Thread(target=work, args=arguments, daemon=True).start()


def path_works(node, device):
    while node not in dying:
        with open(device + ".state") as file:
            state = file.read().strip()
        if state != "hangs":
            time.sleep(0 if state in ("", "fails") else float(state))
            return state != "fails"
        time.sleep(0.1)
    return False


def answer(fuse, request, node, device, image):
    opcode, unique = struct.unpack_from("<IQ", request, 4)
    error, body = 0, b""
    if opcode == INIT:
        body = struct.pack("<IIIIHHI", 7, 23, 0, 0, 0, 0, 1 << 17).ljust(64, b"\0")
    elif opcode == GETATTR:
        body = struct.pack("<QII6Q10I", 3600, 0, 0, 1, SIZE, *[0] * 7, stat.S_IFREG | 0o600, 1, 0, 0, 0, 512, 0)
    elif opcode == OPEN:
        body = struct.pack("<QII", 0, DIRECT_IO, 0)
    elif opcode in (READ, WRITE):
        offset, size = struct.unpack_from("<QI", request, 48)
        if not path_works(node, device):
            error = errno.EIO
        elif opcode == READ:
            body = os.pread(image, size, offset)
        else:
            body = struct.pack("<II", os.pwrite(image, request[80:], offset), 0)
    elif opcode not in (RELEASE, FSYNC, FLUSH):
        error = errno.ENOSYS
    if opcode not in UNANSWERED:
        os.write(fuse, struct.pack("<IiQ", 16 + len(body), -error, unique) + body)


def serve(fuse, *disk):
    try:
        while True:
            background(answer, fuse, os.read(fuse, SIZE), *disk)
    except OSError:
        pass


def attach(node, number):
    device = f"{FOLDER}/{node}.disk{number}"
    image = os.open(f"{FOLDER}/disk{number}", os.O_RDWR | os.O_CREAT)
    os.ftruncate(image, SIZE)
    for suffix in ".state", ".fuse":
        open(device + suffix, "w").close()
    fuse, mounted = os.open("/dev/fuse", os.O_RDWR), (device + ".fuse").encode()
    options = f"fd={fuse},rootmode=100000,user_id=0,group_id=0".encode()
    assert libc.mount(b"disk", mounted, b"fuse", 0, options) == 0
    background(serve, fuse, node, device, image)
    loop = subprocess.check_output(["losetup", "--find", "--show", mounted], text=True).strip()
    os.mknod(device, stat.S_IFBLK | 0o600, os.stat(loop).st_rdev)
    # While it is open here, detaching only marks it: it goes with its last user.
    os.open(loop, os.O_RDONLY)
    subprocess.check_call(["losetup", "--detach", loop])
    libc.umount2(mounted, 2)


def timeout(node):
    try:
        debian, red_hat = (f"{FOLDER}/../{node}/root/etc/{folder}/sbd" for folder in ("default", "sysconfig"))
        with open(debian if os.path.exists(debian) else red_hat) as file:
            settings = dict(re.findall(r'^(\w+)="?([^"\n]*)', file.read(), re.M))
        return WATCHDOG_S if settings.get("SBD_DEVICE") else int(settings["SBD_WATCHDOG_TIMEOUT"])
    except (OSError, KeyError):
        return WATCHDOG_S


def watchdog(node):
    os.mkfifo(f"{FOLDER}/{node}.watchdog")
    fifo, armed = os.open(f"{FOLDER}/{node}.watchdog", os.O_RDWR), False
    while True:
        fed = select.select([fifo], [], [], timeout(node) if armed else None)[0]
        said = os.read(fifo, 4096) if fed else b""
        if fed and b"reset" not in said:
            armed = not said.endswith(b"V")
            continue
        if os.path.exists(f"{FOLDER}/{node}.paused"):
            continue
        if os.fstat(fifo).st_nlink == 0:  # Its lab is gone, and the next one has the same names.
            return
        with open(f"{FOLDER}/resets", "a") as resets:
            print(node, "asked" if fed else "unfed", file=resets)
        release = threading.Timer(0.5, dying.add, [node])
        release.start()
        subprocess.call([LAB, "kill", node])
        release.join()
        time.sleep(0.2)
        dying.remove(node)
        while select.select([fifo], [], [], 0)[0]:
            os.read(fifo, 4096)
        armed = False
        if os.path.exists(f"{FOLDER}/boots"):
            subprocess.call(["nice", "-n", "15", LAB, "boot", node], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)


# Hardware is not slowed down by the load on its machines.
os.nice(-15)
open(f"{FOLDER}/resets", "w").close()
for name in (f"node{at + 1}" for at in range(NODES)):
    background(watchdog, name)
    for disk in range(1, DISKS + 1):
        attach(name, disk)
print("ready", flush=True)
sys.stdin.read()
os._exit(0)
