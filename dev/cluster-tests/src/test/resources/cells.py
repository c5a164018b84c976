# Both ends of the isolation table.
#   serve FOLDER ADDRESS PORT...  echoes over TCP and UDP; a datagram "frame NAME" makes the file FOLDER/NAME
#   ask FOLDER ATTEMPT...         prints those that succeed; each is SECONDS,KIND,ADDRESS,PORT[,SEGMENT,TASK]
import os, socket, struct, sys, threading, time, uuid

FRAME_PORT = 9001
QUERY = struct.pack("!6H", 77, 0x100, 1, 0, 0, 0) + b"\x0ccells_target\0\0\1\0\1"
folder = sys.argv[2]


def serve_tcp(server):
    while True:
        with server.accept()[0] as client:
            client.sendall(b"echo")


def serve_udp(server):
    while True:
        data, address = server.recvfrom(200)
        if data.startswith(b"frame "):
            open(os.path.join(folder, data[6:].decode()), "w").close()
        else:
            server.sendto(b"echo", address)


def exchange(kind, address, port, request):
    with socket.socket(socket.AF_INET, kind) as client:
        client.settimeout(1)
        client.connect((address, port))
        if request is None:
            return b""
        client.send(request)
        return client.recv(512)


def frame(address, port, segment, task, name):
    data = b"frame " + name.encode()
    to = socket.inet_aton(task)
    ip = struct.pack("!HHIBBH4s4s", 0x4500, 28 + len(data), 0, 64, 17, 0, to[:3] + b"\xfe", to)
    total = sum(struct.unpack("!10H", ip))
    ip = ip[:10] + struct.pack("!H", ~((total & 0xFFFF) + (total >> 16)) & 0xFFFF) + ip[12:]
    ethernet = b"\x02\x42" + to + b"\x02\x42" + to[:3] + b"\xfe\x08\x00"
    udp = struct.pack("!4H", FRAME_PORT, FRAME_PORT, 8 + len(data), 0)
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.sendto(struct.pack("!II", 0x08000000, int(segment) << 8) + ethernet + ip + udp + data, (address, port))
    return os.path.exists(os.path.join(folder, name))


KINDS = {
    "tcp": lambda address, port, name: exchange(socket.SOCK_STREAM, address, port, b"") == b"echo",
    "udp": lambda address, port, name: exchange(socket.SOCK_DGRAM, address, port, b"?") == b"echo",
    "connect": lambda address, port, name: exchange(socket.SOCK_STREAM, address, port, None) == b"",
    "names": lambda address, port, name: exchange(socket.SOCK_DGRAM, address, port, QUERY)[:2] == QUERY[:2],
    "frame": frame,
}


def attempt(text):
    seconds, kind, address, port, *more = text.split(",")
    name = uuid.uuid4().hex
    end = time.time() + int(seconds)
    while time.time() < end:
        try:
            if KINDS[kind](address, int(port), *more, name):
                os.write(1, text.encode() + b"\n")
                return
        except OSError:
            pass
        time.sleep(0.2)


if sys.argv[1] == "serve":
    for port in map(int, sys.argv[4:]):
        datagrams = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        datagrams.bind((sys.argv[3], port))
        threading.Thread(target=serve_udp, args=(datagrams,), daemon=True).start()
        threading.Thread(target=serve_tcp, args=(socket.create_server(("", port), backlog=64),), daemon=True).start()
    end = time.time() + 600
    while time.time() < end and not os.path.exists(os.path.join(folder, "end")):
        time.sleep(0.2)
else:
    for each in sys.argv[3:]:
        threading.Thread(target=attempt, args=(each,)).start()
