"""Makes both sides evaluate each rule at the same milliseconds, so that their values and times can be compared exactly.

Each side derives the offset of a group from a hash of its name, so each gets names that result in the wanted offsets."""
import ctypes
import hashlib
import itertools
from collections.abc import Callable

from .scenario import INTERVAL, Group

RULE_FILE, FOLDER = "rules.yml", "rules"
RUNNING = "side_by_side_running"  # a series that exists from the start of the run to its end

xxh64 = ctypes.CDLL("libxxhash.so.0").XXH64  # apt depends on this library
xxh64.argtypes, xxh64.restype = [ctypes.c_char_p, ctypes.c_size_t, ctypes.c_uint64], ctypes.c_uint64


def offset_in_prometheus(name: str) -> int:
    """In milliseconds, as in its Group.EvalTimestamp()."""
    labels = f"file\xff{RULE_FILE}\xffname\xff{name}\xff".encode("latin-1")
    return xxh64(labels, len(labels), 0) % (INTERVAL * 10 ** 9) // 10 ** 6


def offset_in_cluster(name: str) -> int:
    """In milliseconds, as in EvaluationSchedule::of()."""
    return int.from_bytes(hashlib.sha256(f"1\n{FOLDER}\n{name}".encode()).digest()[1:5]) % INTERVAL * 1000


def during_the_run(rule: dict) -> dict:
    """The rule returns series only during the run, however long each side takes to load it. Its alerts thus resolve at the end."""
    return rule | {"expr": f"({rule['expr']}\n) and on () {RUNNING}"}


def rule_file(groups: list[Group], offset_of: Callable[[str], int]) -> dict:
    names = (f"group-{number}" for number in itertools.count())
    return {"groups": [{"name": next(name for name in names if offset_of(name) == group.offset * 1000), "interval": f"{INTERVAL}s",
                        "rules": [during_the_run(rule) for rule in group.rules]} for group in groups]}
