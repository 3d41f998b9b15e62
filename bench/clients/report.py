"""Prints what each client noticed, as a Markdown table: report.py EVENTS REQUESTS...

Each client increments its own counter and prints a line per request: name, start, end, and the number or an error.
A line of EVENTS has name, start and end. Fields are separated by tabs, and times are in milliseconds.

pause      the longest time without a successful request
skipped    numbers that never came: a command ran but its reply was lost, or a subscriber missed a message
repeated   numbers that came again: an acknowledged write was lost, or a job ran twice
"""

import sys
from collections import Counter, defaultdict
from itertools import pairwise
from pathlib import Path


def rows(file: str) -> list[list[str]]:
    return [line.split("\t") for line in Path(file).read_text().splitlines()]


def anomalies(replies: list[tuple[int, str]], start: int, end: int) -> str:
    numbers = sorted((int(result), at) for at, result in replies if result.isdigit())
    steps = [number - before for (before, _), (number, at) in pairwise(numbers) if start <= at < end]
    return f"{sum(step - 1 for step in steps if step)} | {steps.count(0)}"


def summary(replies: list[tuple[int, str]], start: int, end: int) -> str:
    during = [(at, result) for at, result in replies if start <= at < end]
    successes = sorted(at for at, result in during if result.isdigit())
    pause = max(later - earlier for earlier, later in pairwise([start, *successes, end]))
    errors = Counter(result[:60] for _, result in during if not result.isdigit())
    notes = [f"{count} x {error}" for error, count in errors.most_common(3)]
    if max(successes, default=start) < end - 2000:
        notes.append("**not recovered**")
    return f"{len(during)} | {errors.total()} | {pause / 1000:.2f} | {anomalies(replies, start, end)} | {'; '.join(notes)}"


def main() -> None:
    clients: dict[str, list[tuple[int, str]]] = defaultdict(list)
    for file in sys.argv[2:]:
        for name, _, end, result in rows(file):
            clients[name].append((int(end), result))
    print("| event | client | requests | failed | pause, s | skipped | repeated | errors |")
    print("|---|---|---:|---:|---:|---:|---:|---|")
    for event, start, end in rows(sys.argv[1]):
        for name, replies in sorted(clients.items()):
            print(f"| {event} | {name} | {summary(replies, int(start), int(end))} |")


main()
