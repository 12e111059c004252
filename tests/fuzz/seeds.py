"""Creates fuzzer seeds from the string literals of unit tests. Reads lines of "target test …", and writes into the given directory."""
import hashlib
import pathlib
import re
import sys

TESTS = pathlib.Path(__file__).resolve().parents[1] / "unit"
LITERAL = re.compile(r'R"(\w*)\((.*?)\)\1"|"((?:[^"\\\n]|\\.)*)"', re.S)

for target, *tests in map(str.split, sys.stdin):
    folder = pathlib.Path(sys.argv[1], target)
    folder.mkdir(parents=True, exist_ok=True)
    for test in tests:
        for _, raw, plain in LITERAL.findall(next(TESTS.rglob(f"tst_{test}.cpp")).read_text()):
            text = raw or re.sub(r"\\(.)", lambda escape: {"n": "\n", "r": "\r", "t": "\t"}.get(escape[1], escape[1]), plain)
            for seed in {text.encode(), text.replace("'", '"').encode()}:  # tests write JSON with single quotes
                (folder / hashlib.sha256(seed).hexdigest()[:16]).write_bytes(seed)
