# Echoes over TCP and UDP after its node's name, and asks others of its kind. Prints what has answered, in order.
import os, signal, socket, sys, threading, time

PORT = 9000
NAME = 16  # bytes at the start of an answer


def serve():
    name = os.environ["BELT_NODE"].ljust(NAME).encode()

    def echo(client):
        with client:
            client.sendall(name + client.makefile("rb").read())

    def accept(server):
        while True:
            threading.Thread(target=echo, args=(server.accept()[0],), daemon=True).start()

    signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
    threading.Thread(target=accept, args=(socket.create_server(("", PORT)),), daemon=True).start()
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.bind(("", PORT))
    while True:
        data, sender = server.recvfrom(65535)
        server.sendto(name + data[NAME:], sender)


def tcp(address, data):
    with socket.create_connection((address, PORT), timeout=30 if len(data) > 65535 else 5) as client:
        client.sendall(data)
        client.shutdown(socket.SHUT_WR)
        answer = client.makefile("rb").read()
    return answer[:NAME].decode().strip() if answer[NAME:] == data else "garbled"


def udp(address, data):
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.settimeout(5)
        client.connect((address, PORT))
        client.send(data)
        answer = client.recv(65535)
    return answer[:NAME].decode().strip() if answer[NAME:] == data[NAME:] else "garbled"


def attempt(ask, address, data):
    try:
        return ask(address, data)
    except OSError as error:
        return "%s(%s)" % (address, error)


def own_mtu():
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.connect(("tasks.probe", PORT))
        own = client.getsockname()[0]
    for line in os.popen("busybox ip -o -4 addr"):
        if " %s/" % own in line:
            return int(open("/sys/class/net/%s/mtu" % line.split()[1]).read())


def mtu():
    print(own_mtu())


def pairs(text):
    """Every task directly, with a datagram that fills a packet."""
    data = (text.encode() * 9000)[: own_mtu() - 28]
    for ask in (tcp, udp):
        tasks = socket.gethostbyname_ex("tasks.probe")[2]
        print(ask.__name__, *sorted(attempt(ask, each, data) for each in tasks))


def spread(protocol, address, size, tasks):
    """An address that leads to several tasks, until all have answered or one request has failed."""
    data = os.urandom(int(size))
    heard = set()
    for _ in range(int(tasks) * 20):
        answer = attempt({"tcp": tcp, "udp": udp}[protocol], address, data)
        heard.add(answer)
        if len(heard) == int(tasks) or "(" in answer:
            break
    print(*sorted(heard))


def tasks():
    print(*socket.gethostbyname_ex("tasks.probe")[2])


def each(*addresses):
    for ask in (tcp, udp):
        print(ask.__name__, *sorted(attempt(ask, address, os.urandom(512)) for address in addresses))


def hold(signal_file, count, *addresses):
    """Opens connections to each address, and uses them once the file exists."""
    clients = [socket.create_connection((address, PORT), timeout=20) for address in addresses * int(count)]
    print("open", file=sys.stderr, flush=True)
    end = time.time() + 600
    while not os.path.exists(signal_file) and time.time() < end:
        time.sleep(0.1)
    os.remove(signal_file)

    def finish(client, _):
        client.shutdown(socket.SHUT_WR)
        return client.makefile("rb").read().decode().strip()

    print(*sorted({attempt(finish, client, b"") for client in clients}))


COMMANDS = (serve, mtu, pairs, spread, tasks, each, hold)
{command.__name__: command for command in COMMANDS}[sys.argv[1]](*sys.argv[2:])
