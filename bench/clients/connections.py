"""Opens 100 connections a second, each for one INCR, without retries. report.py describes the output."""

import asyncio
import sys
import time


async def request() -> None:
    start = time.time()
    try:
        async with asyncio.timeout(30):
            reader, writer = await asyncio.open_connection(sys.argv[1], sys.argv[2])
            try:
                writer.write(b"INCR bench:connections\r\n")
                result = (await reader.readline()).decode().strip(":\r\n") or "closed"
            finally:
                writer.close()
    except OSError as error:
        result = type(error).__name__
    print(f"100 connections a second\t{start * 1000:.0f}\t{time.time() * 1000:.0f}\t{result}", flush=True)


async def main() -> None:
    due = time.monotonic()
    async with asyncio.TaskGroup() as requests:
        while True:
            while due <= time.monotonic():
                requests.create_task(request())
                due += 0.01
            await asyncio.sleep(due - time.monotonic())


asyncio.run(main())
