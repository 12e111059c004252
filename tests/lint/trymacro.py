"""Finds uses of TRY that can skip destructors. shared/base/try.h has the rule."""
import re

COMMENT = r"//[^\n]*|/\*.*?\*/"
STRING = r'R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"'
CHARACTER = r"(?<![0-9a-fA-F])'(?:\\.|[^'\\\n])+'"  # not the separator in 1'000
DIRECTIVE = r"^[ \t]*#(?:\\\n|[^\n])*"
NOT_CODE = re.compile("|".join((COMMENT, STRING, CHARACTER, DIRECTIVE)), re.S | re.M)
BRACKETED = re.compile(r"\([^()]*\)")
# What may precede a statement without ending in ; { or }. The contents of parentheses are gone by then.
STATEMENT_START = r"(?:\s*(?:(?:if|if constexpr|for|while) ?@|else\b|do\b|default:|case\b.*?[^:]:(?!:)))*\s*"
# A declaration or an assignment. The left-hand side is evaluated last, so it constructs nothing before.
TARGET = r"(?!\.)(?:[\w\s:.*&@]|->|<[^=]*>|\[[^=]*\])+[+|&]?=\s*"
ALLOWED_BEFORE = re.compile(f"{STATEMENT_START}(?:return\\s+|{TARGET})?", re.S)


def end_of_call(code: str, opening: int) -> int:
    depth = 0
    for bracket in re.finditer(r"[()]", code[opening:]):
        depth += 1 if bracket[0] == "(" else -1
        if depth == 0:
            return opening + bracket.end()
    return len(code)


def statement_before(code: str, position: int) -> str:
    """The statement that `position` is in, up to there, with @ for each closed pair of parentheses."""
    depth, start = 0, position
    while start > 0 and (depth > 0 or code[start - 1] not in ";{}"):
        start -= 1
        depth += {")": 1, "(": -1}.get(code[start], 0)
    text, count = code[start:position], 1
    while count:
        text, count = BRACKETED.subn("@", text)
    return text


def misuses(source: str) -> list[int]:
    """The lines on which TRY is neither a whole statement nor a whole right-hand side."""
    code = NOT_CODE.sub(lambda found: re.sub(r"[^\n]", " ", found[0]), source)
    return [code.count("\n", 0, use.start()) + 1 for use in re.finditer(r"\bTRY\s*(?=\()", code)
            if not ALLOWED_BEFORE.fullmatch(statement_before(code, use.start()))
            or not code[end_of_call(code, use.end()):].lstrip().startswith(";")]
