"""The clients of bench/standby. PASSWORD in the environment logs them in, and TLS=yes connects with TLS.

standby.py fill ADDRESS MEGABYTES
standby.py write STOP_FILE MEGABYTES ADDRESS...

'write' sets 100 new keys a second through each address until the file exists. With MEGABYTES above 0, it also overwrites 5 MB a
second. It prints the longest pause and the lost writes of each address, as the last address sees them, the number of
answers NOREPLICAS, and the rate reached.
"""

import itertools
import os
import random
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from redis import Redis, RedisError
from redis.backoff import NoBackoff
from redis.retry import Retry

BATCH = 1000
VALUES = [random.randbytes(1000) for _ in range(BATCH)]
ERRORS: list[str] = []

# redis-py parses all of the system's CAs for each new connection, although it verifies nothing here. That CPU time would count as pause.
os.environ["SSL_CERT_FILE"] = os.devnull


def connect(address: str, timeout: float) -> Redis:
    return Redis(
        address,
        password=os.environ["PASSWORD"],
        ssl=os.environ["TLS"] == "yes",
        ssl_cert_reqs="none",
        ssl_check_hostname=False,
        socket_timeout=timeout,
        socket_connect_timeout=timeout,
        retry=Retry(NoBackoff(), 0),
    )


def store(client: Redis, values: dict[str, bytes]) -> bool:
    try:
        client.mset(values)
        return True
    except (RedisError, OSError) as error:
        ERRORS.append(str(error))
        time.sleep(0.1)
        return False


def kilobytes(first: int) -> dict[str, bytes]:
    return {f"data:{number}": random.choice(VALUES) for number in range(first, first + BATCH)}


def fill(address: str, megabytes: int) -> None:
    client = connect(address, 10)
    for first in range(0, megabytes * 1000, BATCH):
        if not any(store(client, kilobytes(first)) for _ in range(600)):
            sys.exit("the keys could not be written")


def overwrite(address: str, stop: str, megabytes: int) -> float:
    """The megabytes a second that were acknowledged."""
    client, began, due, batches = connect(address, 2), time.time(), time.time(), 0
    while megabytes and not os.path.exists(stop):
        batches += store(client, kilobytes(random.randrange(megabytes * 1000 - BATCH)))
        due = max(due + BATCH / 5000, time.time() - 1)
        time.sleep(max(0, due - time.time()))
    return batches * BATCH / 1000 / max(time.time() - began, 1)


def write(address: str, stop: str) -> tuple[float, list[str]]:
    """The longest pause, and the keys that were acknowledged."""
    client, times, keys = connect(address, 1), [time.time()], []
    while not os.path.exists(stop):
        key = f"{address}:{time.time_ns()}"
        if store(client, {key: b"x"}):
            times.append(time.time())
            keys.append(key)
        time.sleep(0.01)
    return max(later - earlier for earlier, later in itertools.pairwise([*times, time.time()])), keys


def measure(stop: str, megabytes: int, addresses: list[str]) -> None:
    with ThreadPoolExecutor(len(addresses) + 1) as pool:
        load = pool.submit(overwrite, addresses[0], stop, megabytes)
        for pause, keys in pool.map(write, addresses, itertools.repeat(stop)):
            found = connect(addresses[-1], 20).exists(*keys) if keys else 0
            print(f"{pause:.2f} s, {len(keys) - found} of {len(keys)} lost", end=" | ")
    print(sum("NOREPLICAS" in error for error in ERRORS), "NOREPLICAS", end=" | ")
    print(f"{load.result():.1f} MB/s", end=" | ")


if __name__ == "__main__":
    if sys.argv[1] == "fill":
        fill(sys.argv[2], int(sys.argv[3]))
    else:
        measure(sys.argv[2], int(sys.argv[3]), sys.argv[4:])
