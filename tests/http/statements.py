#!/usr/bin/env python3
"""Usage: statements.py DIRECTORY

Reads the SQL statements that a run of the full matrix and the unit tests recorded there, in files named SCOPE.….TEST. Fails if
one of them runs on a database only in tests that the default matrix leaves out."""
import collections
import functools
import pathlib
import re
import sys

from matrix import DATABASES

# What differs between two runs of the same code: literals, generated names, and the length of lists.
VARYING = [(r"'[^']*'|\b\d+\b", "?"), (r"\w*[0-9a-f]{12}\w*", "name"), (r"\?(, ?\?)+", "?"), (r"(\([^()]*\))(, ?\1)+", r"\1"),
           (r"( (?:OR|AND|UNION ALL|WHEN) .+?)\1+", r"\1")]
# The local copy generates statements for each table that has changed since its last update, so which ones run depends on timing.
OF_THE_LOCAL_COPY = re.compile(r"hashtextextended\(ROW\(|CAST\(CONV\(LEFT\(SHA2\(")


@functools.cache
def shape_of(statement: str) -> str:
    if OF_THE_LOCAL_COPY.search(statement):
        return "the local copy: " + " ".join(dict.fromkeys(re.findall(r"\b(?:SELECT|FROM|WHERE|GROUP BY|IN|UNION ALL)\b", statement)))
    for pattern, replacement in VARYING:
        statement = re.sub(pattern, replacement, statement)
    return statement


def read(directory: pathlib.Path, scope: str) -> dict[tuple[str, str], set[str]]:
    """The tests that ran each pair of a database and a statement."""
    tests = collections.defaultdict(set)
    for file in directory.glob(f"{scope}.*"):
        for line in set(file.read_text(errors="replace").splitlines()):
            database, _, statement = line.partition("\t")
            tests[database, shape_of(statement)].add(file.suffix[1:])
    return tests


def main(directory: pathlib.Path) -> int:
    default, full = read(directory, "default"), read(directory, "full")
    missing = sorted(full.keys() - default.keys())
    for database, statement in missing:
        print(f"Only the full matrix runs this on {database}, in {', '.join(sorted(full[database, statement]))}: {statement}")
    counts = collections.Counter(database for database, _ in default)
    print("Statements in the default matrix:", ", ".join(f"{counts[database]} on {database}" for database in DATABASES))
    if missing:
        print("Mark one of the named tests with on_each_database, or run the statement in a unit test.")
    return 1 if missing or not all(counts[database] for database in DATABASES) else 0


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1])))
