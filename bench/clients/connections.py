"""Clients without a library and without retries: connections.py new|kept HOST PORT. report.py describes the output.

new    opens 100 connections a second, each for one INCR; none waits for another
kept   four connections send 150 INCRs a second together, and reconnect after an error or a second without a reply

REDISCLI_AUTH is the password, and CA_FILE switches TLS on. With BYTES, each request also writes a value of that size.
"""

import asyncio
import os
import ssl
import sys
import time

Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]
NAMES = {"new": "100 new connections a second", "kept": "4 connections, 150 writes a second"}
mode, host, port = sys.argv[1:]
tls = ssl.create_default_context(cafile=os.environ["CA_FILE"]) if os.environ.get("CA_FILE") else None
if tls:
    # The certificate names the Service, and this connects to its address.
    tls.check_hostname = False
request = ["INCR", f"bench:{mode}"]
if size := int(os.environ.get("BYTES", "0")):
    script = "local n = redis.call('incr', KEYS[1]) redis.call('set', KEYS[1] .. ':' .. n % 10000, ARGV[1]) return n"
    request = ["EVAL", script, "1", f"bench:{mode}", os.urandom(size // 2).hex()]


async def ask(connection: Connection, *words: str) -> str:
    reader, writer = connection
    writer.write((f"*{len(words)}\r\n" + "".join(f"${len(word.encode())}\r\n{word}\r\n" for word in words)).encode())
    return (await reader.readline()).decode().strip(":\r\n") or "closed"


async def increment(connection: Connection | None, seconds: float) -> Connection | None:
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
    print(f"{NAMES[mode]}\t{start * 1000:.0f}\t{time.time() * 1000:.0f}\t{result}", flush=True)
    if connection and (mode == "new" or not result.isdigit()):
        connection[1].close()
        return None
    return connection


async def keep_connection(delay: float) -> None:
    await asyncio.sleep(delay)
    connection = None
    while True:
        due = time.monotonic() + 4 / 150
        connection = await increment(connection, 1)
        await asyncio.sleep(due - time.monotonic() if connection else 0.05)


async def main() -> None:
    async with asyncio.TaskGroup() as tasks:
        if mode == "kept":
            for number in range(4):
                tasks.create_task(keep_connection(number / 150))
            return
        due = time.monotonic()
        while True:
            while due <= time.monotonic():
                tasks.create_task(increment(None, 30))
                due += 0.01
            await asyncio.sleep(due - time.monotonic())


asyncio.run(main())
