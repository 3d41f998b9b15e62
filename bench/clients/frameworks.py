"""Python's frameworks: frameworks.py celery|rq|django|channels[+] HOST PORT. report.py describes the output.

With "+", a framework has the settings of docs/clients.md. Nothing restarts a worker that stops.
"""

import asyncio
import os
import sys
import time
from collections.abc import Callable

from redis import Redis
from redis.asyncio.retry import Retry as AsyncRetry
from redis.backoff import ConstantBackoff
from redis.retry import Retry

NAME, HOST, PORT = sys.argv[1:]
ADVISED = NAME.endswith("+")
URL = f"redis://{HOST}:{PORT}"
KEY = f"bench-{time.time_ns()}"
PAUSE = int(os.environ["PAUSE_MS"]) / 1000
RETRIES = {"retry": Retry(ConstantBackoff(0.25), 80)} if ADVISED else {}


def record(part: str, start: float, result: int | Exception) -> None:
    os.write(1, f"{NAME} {part}\t{start * 1000:.0f}\t{time.time() * 1000:.0f}\t{result!r}\n".encode())


def job(number: int) -> None:
    record("worker", time.time(), number)


def produce(send: Callable[[int], object]) -> None:
    """Sends a number again after an error, so that each number which a worker skips had been accepted."""
    number = 1
    while True:
        start = time.time()
        try:
            send(number)
            record("producer", start, number)
            number += 1
        except Exception as error:
            record("producer", start, error)
        time.sleep(PAUSE)


def run_celery() -> None:
    from celery import Celery

    # The prefix keeps this worker from restoring the jobs of another run.
    options = {"global_keyprefix": KEY, "retry_on_timeout": ADVISED}
    app = Celery(broker=URL, broker_transport_options=options)
    task = app.task(job)
    if os.fork() == 0:
        app.worker_main(["--quiet", "worker", "--concurrency=1"])
    else:
        produce(task.delay)


def run_rq() -> None:
    from rq import Queue, Worker

    queue = Queue(KEY, connection=Redis.from_url(URL, **RETRIES))
    if os.fork() == 0:
        Worker([queue]).work(logging_level="ERROR")
    else:
        produce(lambda number: queue.enqueue("__main__.job", number))


def run_django() -> None:
    from django.conf import settings
    from django.core.cache import cache

    settings.configure(CACHES={"default": {"BACKEND": "django.core.cache.backends.redis.RedisCache", "LOCATION": URL, "OPTIONS": RETRIES}})
    cache.set(KEY, 0, timeout=None)
    while True:
        start = time.time()
        try:
            record("cache", start, cache.incr(KEY))
        except Exception as error:
            record("cache", start, error)
        time.sleep(PAUSE)


def run_channels() -> None:
    from channels_redis.core import RedisChannelLayer

    options = {"retry": AsyncRetry(ConstantBackoff(0.25), 80), "socket_timeout": 15} if ADVISED else {}
    layer = RedisChannelLayer(hosts=[{"address": URL, **options}], prefix=KEY)

    async def consume(channel: str) -> None:
        while True:
            start = time.time()
            try:
                record("consumer", start, (await layer.receive(channel))["number"])
            except Exception as error:
                # In an application, this error ends the consumer and its WebSocket.
                record("consumer", start, error)
                await asyncio.sleep(PAUSE)

    channel = asyncio.run(layer.new_channel())
    asyncio.run(layer.group_add("room", channel))
    if os.fork() == 0:
        asyncio.run(consume(channel))
    else:
        with asyncio.Runner() as runner:
            produce(lambda number: runner.run(layer.group_send("room", {"number": number})))


{"celery": run_celery, "rq": run_rq, "django": run_django, "channels": run_channels}[NAME.removesuffix("+")]()
