"""The texts that the expressions of a C++ file make: literals joined by +, .arg() and .append(), each branch of a ?: by itself."""
import itertools
import re
from dataclasses import dataclass

VALUE, SENTENCE = "\x01", "\x02"  # in a wording: what varies, and what varies and may be words of the node again

TOKEN = re.compile(r"""\s*(
    //[^\n]* | /\*.*?\*/ | \#[^\n]* | \d[\w'.]* | u?'(?P<sign>[^'\\])'\w* | u?'\\[^\n]+?'
  | u?R"\((?P<raw>.*?)\)"\w* | u?"(?P<escaped>(?:[^"\\]|\\.)*)"\w*
  | \w+(?:::\w+)* | -> | [-+=!<>]= | << | \+\+ | \S)""", re.VERBOSE | re.DOTALL)
BETWEEN_EXPRESSIONS = {",", "=", "+=", "return", "throw", "<<"}
TEXT_TYPES = {"QString", "QStringLiteral", "std::string", "fromUtf8"}
# Names of what holds a sentence. All else that is filled in counts as somebody's value, and is never translated.
SAYS_SOMETHING = re.compile(r"(?i)(detail|error|problem|why|reason|sentence|^what|expected|^got|shownValue|needed|kindName|"
                            r"nameOf(Rule|Point)|tooMany|decided|server|describe|alertsText)$")
LOGS = re.compile(r"qC?(Debug|Info|Warning|Critical|Fatal)$|static_assert|Q_ASSERT")
UNSEEN_CALLS = {"tr", "Canvas::tr", "translate", "Help", "Response::message", "member", "deriveKey", "QRegularExpression", "leaveOutOthers",
                "startsWith", "starts_with", "contains", "find", "remove"}
METRIC = re.compile(r"(md|grafana|process)_\w+$")


@dataclass(eq=False)
class Literal:
    text: str
    is_read: bool = False


class Brackets(list):
    def __init__(self, opening):
        super().__init__()
        self.opening = opening
        self.has_words = False  # in a literal, at any depth


def parse(code):
    """Words, Literals, and Brackets of these."""
    stack = [Brackets("{")]
    for word, sign, raw, escaped in TOKEN.findall(code):
        inner = stack[-1]
        if sign or word.startswith(('"', 'u"', 'R"', 'uR"')):
            text = sign or raw or re.sub(r"\\(.)", lambda escape: {"n": "\n", "t": "\t"}.get(escape[1], escape[1]), escaped)
            if inner and isinstance(inner[-1], Literal):
                inner[-1].text += text
            else:
                inner.append(Literal(text))
            inner.has_words |= " " in text
        elif word in "([{":
            inner.append(Brackets(word))
            stack.append(inner[-1])
        elif word in ")]}":
            stack.pop()
            stack[-1].has_words |= inner.has_words
        elif not word.startswith(("//", "/*", "#")):
            inner.append(word)
    return stack[0]


def is_one_of(token, words):
    return isinstance(token, str) and token in words


def split(tokens, separators):
    return [list(run) for is_gap, run in itertools.groupby(tokens, lambda token: is_one_of(token, separators)) if not is_gap]


def has_words(tokens):
    return any(" " in token.text if isinstance(token, Literal) else token.has_words for token in tokens if not isinstance(token, str))


def is_unseen(call, arguments):
    """Whether these are the arguments of a metric, an internal error or a search, of a success, or are translated where they stand."""
    names_metric = ";" not in arguments and any(isinstance(token, Literal) and METRIC.match(token.text) for token in arguments)
    return is_one_of(call, UNSEEN_CALLS) or arguments[:1] == ["ErrorCode::Internal"] or names_metric


def place_for(operand):
    words = [token for token in operand if isinstance(token, str) and token[0].isalpha() and token != "toStdString"]
    return SENTENCE if words and SAYS_SOMETHING.search(words[-1]) else VALUE


def of_expression(tokens):
    if "?" in tokens:
        branches = split(tokens[tokens.index("?") + 1:], {":"})
        return [wording for branch in branches for wording in of_expression(branch)]
    return ["".join(parts) for parts in itertools.product(*map(of_operand, split(tokens, {"+"})))]


def of_operand(operand):
    if is_one_of(operand[0], TEXT_TYPES) and len(operand) > 1 and isinstance(operand[1], Brackets):
        operand = operand[1:]
    first, calls = operand[0], operand[1:]
    if calls[:1] not in ([], ["."]):
        return [place_for(operand)]
    if isinstance(first, Literal):
        first.is_read = True
        return after_calls([first.text], calls)
    if isinstance(first, Brackets) and first.opening == "(" and "," not in first:
        return after_calls(of_expression(first), calls)
    return [place_for(operand)]


def after_calls(wordings, calls):
    arguments = []
    for name, brackets in zip(calls[1::3], calls[2::3], strict=False):
        if name == "arg":
            arguments += map(of_expression, split(brackets, {","}))
        elif name == "append":
            wordings = [before + added for before in wordings for added in of_expression(brackets)]
    return [filled(wording, chosen) for wording in wordings for chosen in itertools.product(*arguments)]


def filled(wording, arguments):
    return re.sub(r"%([1-9])", lambda place: (*arguments, *VALUE * 9)[int(place[1]) - 1], wording)


def in_brackets(brackets):
    for whole in filter(has_words, split(brackets, {";"})):
        statement = list(itertools.takewhile(lambda token: not (isinstance(token, str) and LOGS.match(token)), whole))
        for expression in split(statement, BETWEEN_EXPRESSIONS):
            if has_words(expression) and not any(isinstance(token, Literal) and token.is_read for token in expression):
                yield from of_expression(expression)
        for before, token in itertools.pairwise([None, *statement]):
            if isinstance(token, Brackets) and token.has_words and not is_unseen(before, token):
                yield from in_brackets(token)


def wordings_in(code):
    """In the order of the code; not what goes to logs and metrics."""
    return in_brackets(parse(code))
