"""Clients without a library and without retries: connections.py MODE HOST PORT. report.py describes the output.

new         opens 100 connections a second, each for one INCR; none waits for another
visitor     the same with 20 connections a second, each of which waits for 10 s at most
kept        four connections send 150 INCRs a second together, and reconnect after an error or a second without a reply
reader      one connection reads, waits for each reply, and reconnects after an error; so its pause is the longest wait of a reader
new-reader  the same with a new connection for each read

REDISCLI_AUTH is the password, and CA_FILE switches TLS on. With BYTES, each request also writes a value of that size.
PLACE tells several clients of one mode apart.
"""

import asyncio
import itertools
import os
import ssl
import sys
import time

Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]
NAMES = {
    "new": "100 new connections a second",
    "visitor": "20 new connections a second",
    "kept": "4 connections, 150 writes a second",
    "reader": "a reader that keeps its connection",
    "new-reader": "a reader that connects for each read",
}
mode, host, port = sys.argv[1:]
place = os.environ.get("PLACE", "")
name = f"{NAMES[mode]}, {place}" if place else NAMES[mode]
key = f"bench:{mode}{place}"
reads = itertools.count(1) if mode.endswith("reader") else None
tls = ssl.create_default_context(cafile=os.environ["CA_FILE"]) if os.environ.get("CA_FILE") else None
if tls:
    # The certificate names the Service, and this connects to its address.
    tls.check_hostname = False
request = ["EXISTS" if reads else "INCR", key]
if not reads and (size := int(os.environ.get("BYTES", "0"))):
    script = "local n = redis.call('incr', KEYS[1]) redis.call('set', KEYS[1] .. ':' .. n % 10000, ARGV[1]) return n"
    request = ["EVAL", script, "1", key, os.urandom(size // 2).hex()]


async def ask(connection: Connection, *words: str) -> str:
    reader, writer = connection
    writer.write((f"*{len(words)}\r\n" + "".join(f"${len(word.encode())}\r\n{word}\r\n" for word in words)).encode())
    return (await reader.readline()).decode().strip(":\r\n") or "closed"


async def send(connection: Connection | None, seconds: float) -> Connection | None:
    """Prints the result, and returns the connection if it can be used again."""
    start = time.time()
    try:
        async with asyncio.timeout(seconds):
            if not connection:
                connection = await asyncio.open_connection(host, port, ssl=tls)
                if password := os.environ.get("REDISCLI_AUTH"):
                    await ask(connection, "AUTH", password)
            result = await ask(connection, *request)
    except OSError as error:
        result = type(error).__name__
    if reads and result.isdigit():
        result = str(next(reads))
    print(f"{name}\t{start * 1000:.0f}\t{time.time() * 1000:.0f}\t{result}", flush=True)
    if connection and (mode not in ("kept", "reader") or not result.isdigit()):
        connection[1].close()
        return None
    return connection


async def send_in_turn(delay: float, seconds: float) -> None:
    await asyncio.sleep(delay)
    connection = None
    while True:
        due = time.monotonic() + 4 / 150
        connection = await send(connection, seconds)
        await asyncio.sleep(due - time.monotonic() if connection else 0.05)


async def main() -> None:
    async with asyncio.TaskGroup() as tasks:
        if mode == "kept":
            for number in range(4):
                tasks.create_task(send_in_turn(number / 150, 1))
            return
        if reads:
            await send_in_turn(0, 10)
        interval, seconds = (0.05, 10) if mode == "visitor" else (0.01, 30)
        due = time.monotonic()
        while True:
            while due <= time.monotonic():
                tasks.create_task(send(None, seconds))
                due += interval
            await asyncio.sleep(due - time.monotonic())


asyncio.run(main())
