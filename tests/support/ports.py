"""Free loopback ports, and waiting for a condition with a deadline."""
import os
import random
import socket
import time

FIRST, END, BLOCK = 10000, 32000, 50
HANG_SECONDS = 300 if "MD_TEST_SANITIZER" in os.environ else 150  # a wait that lasts this long is a hang, on any machine
ENFORCES_TIME_LIMITS = "MD_TEST_TIME_LIMITS" in os.environ
_claims, _unused = [], []


def free_port():
    """A port that nobody takes while its server is down: outgoing connections use higher ones, and other tests other blocks."""
    while True:
        if not _unused:
            _unused.extend(_claim_block())
        if _is_free(port := _unused.pop()):
            return port


def _claim_block():
    """The claim is the name of a socket, so it ends with this process, however that ends."""
    for first in random.sample(range(FIRST, END, BLOCK), (END - FIRST) // BLOCK):
        claim = socket.socket(socket.AF_UNIX)
        try:
            claim.bind(f"\0mdash-test-ports-{first}")
        except OSError:
            claim.close()
            continue
        _claims.append(claim)
        return range(first, first + BLOCK)
    raise RuntimeError(f"no free port between {FIRST} and {END}")


def _is_free(port):
    with socket.socket() as probe:
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


def accepts(port):
    with socket.socket() as probe:
        probe.settimeout(0.5)
        return probe.connect_ex(("127.0.0.1", port)) == 0


def time_limit(seconds: float) -> float:
    """`seconds` in the extended part "timing", which has the machine to itself. In any other run, only a guard against a hang."""
    return seconds if ENFORCES_TIME_LIMITS else max(seconds, HANG_SECONDS)


def wait_until(condition, seconds, what, interval=0.02):
    """Seconds until the condition holds; an AssertionError that names `what` if it does not within time_limit(seconds).
    Only an attempt that began too late fails, because a slow response describes an earlier moment."""
    seconds = time_limit(seconds)
    asked = begin = time.monotonic()
    while not condition():
        assert asked - begin < seconds, f"{what}: not within {seconds} s"
        time.sleep(max(interval, min(0.4, (time.monotonic() - begin) / 15)))  # asking costs the processor time that builds wait for
        asked = time.monotonic()
    return time.monotonic() - begin
