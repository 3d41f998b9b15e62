"""redis-py. report.py describes the output."""

import os
import sys
import time
from threading import Thread

import redis
from redis.backoff import ConstantBackoff
from redis.retry import Retry


def count(name: str, client: redis.Redis) -> None:
    while True:
        start = time.time()
        try:
            result = str(client.incr(f"bench:{name}"))
        except redis.RedisError as error:
            result = f"{type(error).__name__}: {error}"
        os.write(1, f"{name}\t{start * 1000:.0f}\t{time.time() * 1000:.0f}\t{result}\n".encode())
        time.sleep(int(os.environ["PAUSE_MS"]) / 1000)


host, port = sys.argv[1:]
url = f"redis://{host}:{port}"
for named_client in {
    "redis-py Redis()": redis.Redis(host, int(port)),
    "redis-py from_url()": redis.Redis.from_url(url),
    "redis-py from_url(), retries": redis.Redis.from_url(url, retry=Retry(ConstantBackoff(0.25), 80)),
}.items():
    Thread(target=count, args=named_client).start()
