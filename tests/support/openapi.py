"""Validates responses against a node's OpenAPI document. Supports the JSON Schema keywords that the document uses."""
import functools
import itertools
import json
import re
import urllib.parse

KINDS = {"object": (dict,), "array": (list,), "string": (str,), "integer": (int,), "number": (int, float), "boolean": (bool,),
         "null": (type(None),)}
MAX_CHECKED = 25  # elements of a list, or lines of a stream


class OpenApi:
    def __init__(self, document):
        self.schemas = document["components"]["schemas"]
        self.routes = {}
        # As in the router, a fixed segment wins over a parameter.
        for path in sorted(document["paths"], key=lambda one: [part.startswith("{") for part in one.split("/")] + [-1]):
            for method, operation in document["paths"][path].items():
                takes_rest = any(parameter.get("x-rest") for parameter in operation["parameters"])
                pattern = re.sub(r"{\w+}", "[^/]+", path) + (".*" if takes_rest else "/?")
                self.routes.setdefault(method.upper(), []).append((path.partition("{")[0], pattern, operation["responses"]))
        self.responses_of = functools.cache(self.responses_of)

    def responses_of(self, method, path):
        routes = self.routes.get(method, [])
        return next((responses for begin, pattern, responses in routes if path.startswith(begin) and re.fullmatch(pattern, path)), None)

    def problem_of_response(self, method, url, status, content_type, body):
        """Returns an error message, or None if the response matches the document."""
        parts = urllib.parse.urlsplit(url)
        responses = self.responses_of(method, parts.path)
        if responses is None or status // 100 == 3:  # a page or a file; redirects to the root URL happen before routing
            return None
        listed = responses.get(str(status))
        content = (listed or responses["default"])["content"]
        media = content_type.partition(";")[0]
        if not content or "*/*" in content:
            return None
        if (not listed and status < 400) or media not in content:
            problem = f"not in the document as {media}"
        elif media.endswith("json"):
            texts = body.splitlines()[:MAX_CHECKED] if media.endswith("ndjson") or "watch=" in parts.query else [body]
            problem = first(self.problem_of_text(content[media]["schema"], text) for text in texts if text)
        else:
            problem = None
        return problem and f"{method} {parts.path} {status}: {problem}"

    def problem_of_text(self, schema, text):
        try:
            return self.problem(schema, json.loads(text), "$")
        except ValueError as error:
            return f"no JSON: {error}"

    def problem(self, schema, value, place):
        if "$ref" in schema:
            return self.problem(self.schemas[schema["$ref"].rpartition("/")[2]], value, place)
        if "allOf" in schema:
            return first(self.problem(each, value, place) for each in schema["allOf"])
        if "anyOf" in schema:
            problems = list(itertools.takewhile(bool, (self.problem(each, value, place) for each in schema["anyOf"])))
            return ", or ".join(problems) if len(problems) == len(schema["anyOf"]) else None
        if "type" not in schema:
            return None
        if type(value) not in KINDS[schema["type"]] or ("enum" in schema and value not in schema["enum"]):
            return f"{place}: expected {schema.get('enum', schema['type'])}, got {value!r:.60}"
        if schema["type"] == "array":
            return first(self.problem(schema["items"], each, f"{place}[]") for each in value[:MAX_CHECKED])
        if schema["type"] == "object":
            known, other = schema.get("properties", {}), schema.get("additionalProperties", {})
            missing = first(f"{place}.{name} is missing" for name in schema.get("required", []) if name not in value)
            return missing or first(self.problem(known.get(name, other), each, f"{place}.{name}") for name, each in value.items())
        return None


def first(problems):
    return next(filter(None, problems), None)
