#!/usr/bin/env python3
"""Lists for lupdate what the sources say without marking it: the sentences of a node, and the names of units.

    findtexts.py           writes foundsentences.h and foundunits.h
    findtexts.py --check   fails, and says what differs, if they are not up to date
"""
import difflib
import itertools
import json
import re
import sys
from pathlib import Path

from cppwordings import SENTENCE, VALUE, wordings_in

HERE = Path(__file__).absolute().parent
ROOT = HERE.parent
FOLDERS = ("server/features", "server/platform", "server/renderer", "server/runtime", "shared")
PLACE = f"[{VALUE}{SENTENCE}]"
WORDS = re.compile(rf"(?<![\w.=-])[A-Za-z][a-z']*,? [A-Za-z]+|[a-z]{{2}} \"?{PLACE}|{PLACE}\"? [a-z]{{2}}|[a-z]{{3}} \d")
CODE = re.compile(r"\b(SELECT|INSERT|UPDATE|DELETE|FROM|WHERE|AND|OR|JOIN|BY|VALUES|SET|TABLE|TRIGGER|DBNOW|PRAGMA|AS|IN|NOT|LIMIT)\b|"
                  r"\n|</|<[a-z]+[ >]|= \?|\b[a-z]\.[a-z_]+, |"
                  r"^\{\"|^\{\{ \w+ [\"(]|^\"\w+\":|^[\w-]+(, [\w-]+)+$|^\w+([!*]+|:\w+) | ~\w|MMM|HH:mm")
FIELD = re.compile(rf"^[\w.\[\]{VALUE}{SENTENCE}-]+: ")


def lines_of(name):
    return [line for line in (HERE / name).read_text().splitlines() if line and not line.startswith("# ")]


def as_sentence(wording):
    """What is added to another text, or has one added, gets a place for that. The field in `field: reason` is no part of it."""
    wording = re.sub(r"^(?=[,;]? )|(?<= )$", SENTENCE, wording)
    wording = re.sub(f"{PLACE}{{2,}}", lambda places: max(places[0]), wording)
    wording = re.sub(f"(?<=[\"']){SENTENCE}(?=[\"'])", VALUE, wording)
    return FIELD.sub("", wording) if not wording[:1].isupper() or wording.startswith("Content-Type") else wording


def numbered(wording):
    number = itertools.count(1)
    return re.sub(PLACE, lambda place: f"%{'L' * (place[0] == SENTENCE)}{next(number)}", wording)


def shape_of(sentence):
    return re.sub(r"%L?\d", "%", sentence)


def sentences_by_folder():
    left_out = lines_of("staysenglish.txt")
    paths = tuple(line for line in left_out if line.startswith(("server/", "shared/")))
    listed = [json.loads(text) for text in re.findall(r'"Server", (".*")\),', (HERE / "serversentences.h").read_text())]
    known = set(map(shape_of, left_out + listed))
    found = {}
    for file in sorted(file for folder in FOLDERS for file in (ROOT / folder).rglob("*") if file.suffix in (".cpp", ".h")):
        path = file.relative_to(ROOT)
        if str(path).startswith(paths):
            continue
        for wording in map(as_sentence, wordings_in(file.read_text())):
            sentence = numbered(wording)
            if WORDS.search(wording) and not CODE.search(wording) and shape_of(sentence) not in known:
                known.add(shape_of(sentence))
                found.setdefault(str(path.parent), []).append(sentence)
    return found


def unit_names():
    units = json.loads((ROOT / "resources/units.json").read_text())["units"]
    return {"resources/units.json": list(dict.fromkeys(unit[part] for unit in units for part in ("group", "name")))}


def header(context, texts_by_origin):
    lines = ["// Made by findtexts.py, which update.sh runs."]
    for origin, texts in texts_by_origin.items():
        lines += ["", f"// {origin}", *(f'QT_TRANSLATE_NOOP("{context}", {json.dumps(text, ensure_ascii=False)}),' for text in texts)]
    return "\n".join(lines) + "\n"


def main(arguments):
    if arguments not in ([], ["--check"]):
        return __doc__
    changes = []
    for name, wanted in (("foundsentences.h", header("Server", sentences_by_folder())), ("foundunits.h", header("Unit", unit_names()))):
        file = HERE / name
        present = file.read_text() if file.exists() else ""
        if arguments:
            changes += difflib.unified_diff(present.splitlines(), wanted.splitlines(), name, "the sources", n=0, lineterm="")
        elif present != wanted:
            file.write_text(wanted)
    return "\n".join([*changes, "Run sh translations/update.sh, and translate what is new."]) if changes else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
