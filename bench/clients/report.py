"""Prints what each client noticed, as a Markdown table: report.py EVENTS REQUESTS...

Each client increments its own counter and prints a line per request: name, start, end, and the number or an error.
A line of EVENTS has name, start and end. Fields are separated by tabs, and times are in milliseconds.

pause      the longest time without a successful request: the median of the runs, with the least and the most
failed     requests in one run, in the same way
skipped    numbers that never came, in all runs: a command ran but its reply was lost, or a message or job did not arrive
repeated   numbers that came again, in all runs: an acknowledged write was lost, or a job ran twice
"""

import sys
from collections import Counter, defaultdict
from itertools import pairwise
from pathlib import Path
from statistics import median

Replies = list[tuple[int, str]]
Runs = list[tuple[int, int]]


def rows(file: str) -> list[list[str]]:
    return [line.split("\t") for line in Path(file).read_text().splitlines()]


def anomalies(replies: Replies, runs: Runs) -> str:
    numbers = sorted((int(result), at) for at, result in replies if result.isdigit())
    steps = [number - before for (before, _), (number, at) in pairwise(numbers) if any(start <= at < end for start, end in runs)]
    return f"{sum(step - 1 for step in steps if step)} | {steps.count(0)}"


def spread(values: list[float], digits: int) -> str:
    middle = f"{median(values):.{digits}f}"
    return middle if len(set(values)) == 1 else f"{middle} ({min(values):.{digits}f} to {max(values):.{digits}f})"


def summary(replies: Replies, runs: Runs) -> str:
    pauses: list[float] = []
    failures: list[float] = []
    errors: Counter[str] = Counter()
    notes = []
    for start, end in runs:
        during = [(at, result) for at, result in replies if start <= at < end]
        successes = sorted(at for at, result in during if result.isdigit())
        pauses.append(max(later - earlier for earlier, later in pairwise([start, *successes, end])) / 1000)
        failures.append(len(during) - len(successes))
        errors.update(result[:60] for _, result in during if not result.isdigit())
        if max(successes, default=start) < end - 2000:
            notes = ["**not recovered**"]
    notes += [f"{count} x {error}" for error, count in errors.most_common(3)]
    return f"{len(runs)} | {spread(pauses, 2)} | {spread(failures, 0)} | {anomalies(replies, runs)} | {'; '.join(notes)}"


def main() -> None:
    events: dict[str, Runs] = defaultdict(list)
    for event, start, end in rows(sys.argv[1]):
        events[event].append((int(start), int(end)))
    clients: dict[str, Replies] = defaultdict(list)
    for file in sys.argv[2:]:
        for name, _, end, result in rows(file):
            clients[name].append((int(end), result))
    print("| event | client | runs | pause, s | failed | skipped | repeated | errors |")
    print("|---|---|---:|---:|---:|---:|---:|---|")
    for event, runs in events.items():
        for name, replies in sorted(clients.items()):
            print(f"| {event} | {name} | {summary(replies, runs)} |")


main()
