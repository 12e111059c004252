"""Prints random JMESPath expressions with the results of python3-jmespath, in the format of the language's compliance tests."""
import json
import os
import random

import jmespath

# Without the numbers 0 and 1, which Python finds equal to booleans. Keys are sorted, because the order of fields is unspecified.
DATA = {"empty": [], "groups": ["ops", "dev", "Ünï😀", "", "42"], "n": -2.5, "nested": [[2, [3]], [], None, "x", [{"n": 4}]],
        "no": False, "numbers": [7, -3, 2.25, 1000000], "o": {"groups": ["a"], "n": 6, "o": {"s": "deep"}},
        "people": [{"groups": ["dev"], "n": 30, "s": "cy"}, {"groups": [], "n": 20, "s": "al"}, {"n": 30, "s": "bo"}], "s": "devops"}
LITERALS = ["@", "'dev'", "''", r"'it\'s'", "`20`", "`null`", "`true`", "`{}`", "`[3, 2]`", '`"ops"`', '"s"', "missing"]
STEPS = [".n", ".s", ".o", ".groups", ".*", "[*]", "[]", "[0]", "[-1]", "[9]", "[1:]", "[::-1]", "[-9:2]", "[3:0:-2]", "[?n > `20`]",
         "[?n <= `20`]", "[?n < `30` || n >= `31`]", "[?s != 'al']", "[?@]", "[?!groups]", ".[n, s]", ".{n: n, z: @}"]
FORMS = ["# || #", "# && #", "!(#)", "(#)", "# | #", "# == #", "# != #", "[#, #]", "{a: #, b: #}", "contains(#, 'dev')",
         "contains(nested, #)", "starts_with(#, 'de')", "ends_with(s, #)", "join(', ', #)", "map(&#, people)", "not_null(#, #)",
         "merge(`{\"a\": 2}`, {a: #, c: #} || `{}`)", "avg(numbers)", "to_string(o)", "to_number(groups[-1])",
         *(f"{name}(people, &{key})" for name in ("sort_by", "min_by", "max_by") for key in ("n", "s", "groups")),
         *(f"{name}(#)" for name in "abs ceil floor keys length max min reverse sort sum to_array to_number type values".split())]


def expression(depth):
    if depth == 0:
        if random.random() < 0.2:
            return random.choice(LITERALS)
        steps = random.choices(STEPS, k=random.choice([0, 0, 1, 1, 2, 3]))
        path = random.choice([*DATA, "*"])
        for step in steps:  # Python starts no projection for a slice that directly follows an index
            path += " | " + step if ":" in step and step[0] == "[" and path.endswith("]") else step
        return path
    first, *others = random.choice(FORMS).split("#")
    return first + "".join(expression(random.randrange(depth)) + text for text in others)


def case(text):
    try:
        return {"expression": text, "result": jmespath.search(text, DATA)}
    except jmespath.exceptions.JMESPathTypeError:
        return {"expression": text, "error": "invalid-type"}


if __name__ == "__main__":
    random.seed(int(os.environ.get("MD_TEST_SEED", "1")))
    print(json.dumps([{"given": DATA, "cases": [case(expression(number % 4)) for number in range(3000)]}]))
