"""Succeeds once the worker is online. It waits, because each answer "not yet" is a Warning among the pod's events."""

import time


def is_online(path: str, looks: int) -> bool:
    for _ in range(looks):
        with open(path, 'rb') as file:
            first = file.read(1)
        if first:
            return first == b' '  # Anything else is the reason why the worker ends.
        time.sleep(0.2)
    return False


if __name__ == '__main__':
    raise SystemExit(0 if is_online('/dev/termination-log', 250) else 1)
