"""Infinity and JSON API, whose queries choose their address.

Infinity. The steps of the plugin's browser half:
- Done: hidden queries are not sent, unless an expression needs them.
- Done: an older query without a parser uses `simple` if it has a URL, inline data, a root selector or columns.
- Done: an older POST without a body type is raw, and one without a content type is text/plain.
- Done: variables are written into the URL, parameters, headers, body, inline data, root selector and list of pages.
- Done: `simple` finds its rows by the root selector, or in the first list of objects, also with `columnar` and `root_is_not_array`.
- Done: `simple` reads CSV and TSV with csv_options.
- Done: without columns, `simple` takes them from the first row. `$$key` and `$$value` select a row's key and its JSON.
- Done: `simple` converts cells to their column's type. Where the plugin guesses a number, we give the true one or a warning.
- Done: `simple` reads a time without an offset in the viewer's zone.
- Done: in a time series of `simple`, the text columns name the series.
- Done: the formats for logs, traces and node graphs mark the table as such.
- Done: a column `arc__x_color` colours its arc.
- Without effect here: naming a node's `detail__` field after its first value, because the column's name is shown.
- Done: a variable's query takes texts and values from the chosen columns, from `__text` and `__value`, or from its first columns.
- Refused by name: the parsers UQL and GROQ, and the types XML, HTML, GraphQL, series and global.
- Refused by name: the row filters of `simple`, filters and functions in a root selector, and the format `as-is`.
- Refused by name: variables of the kinds `legacy` and `random`.
"""
from urllib.parse import unquote

import pytest
from mockservices.httpmock import HttpMock
from sourceservers.recordings import sent
from sourceclient import BEGIN, MINUTE, SourceClient, custom_variable, lines_of
from test_trash import signed_in

from node import PASSWORD

pytestmark = pytest.mark.only_on("sqlite")
KIND = "yesoreyeram-infinity-datasource"
ORDERS = {"tags": ["x"], "items": [{"shop": "a", "n": 3, "at": "2023-11-14T22:15:00Z", "more": {"list": [1, 2]}},
                                   {"shop": "b", "n": 7, "at": "2023-11-14T23:16:00+01:00", "late": True}]}
POST = {"url": "/orders", "url_options": {"method": "POST", "data": '{"name": "$v"}'}}


def columns(*pairs):
    return [{"selector": selector, "text": "", "type": kind} for selector, kind in (pair.split(":") for pair in pairs)]


def respond(request):
    return (302, "", ("Location", unquote(request.target.split("to=")[1]))) if "to=" in request.target else (200, ORDERS)


@pytest.fixture
def server():
    with HttpMock(respond) as mock:
        yield mock


@pytest.fixture
def source(node, server):
    return SourceClient(node, KIND, server.url + "/api")


@pytest.mark.parametrize("model, table", [
    ({"parser": "backend", "root_selector": "items", "columns": columns("shop:string", "n:number")}, {"n": [3, 7], "shop": ["a", "b"]}),
    ({"columns": columns("shop:string", "n:string")}, {"shop": ["a", "b"], "n": ["3", "7"]}),
    ({"columns": columns("at:timestamp", "more.list.1:number")}, {"at": [BEGIN, BEGIN + MINUTE], "more.list.1": [2, None]}),
    ({"parser": "backend", "root_selector": "$.items[0].more"}, {"list": ["[1,2]"]}),
    ({"parser": "backend", "root_selector": "items.#.n"}, {"A": [3, 7]}), ({"root_selector": "$.items[*].n"}, {"value": [3, 7]}),
    ({"data": '{"x": {"n": 1}}', "json_options": {"root_is_not_array": True}, "columns": columns("$$key:string", "n:number")},
     {"$$key": ["x"], "n": [1]}),
    ({"data": '{"n": [1, 2]}', "parser": "simple", "json_options": {"columnar": True}}, {"n": [1, 2]}),
    ({"type": "csv", "data": 'a.b,c\r\n"1,200",1700000100\r\n', "columns": columns("a.b:number", "c:timestamp_epoch_s")},
     {"a.b": [1200], "c": [BEGIN]}),
    ({"type": "tsv", "data": "\ufeffb\ta\n1\t2"}, {"a": ["2"], "b": ["1"]}),
    ({"type": "csv", "data": "#\n14/11/23 22:15|x", "csv_options": {"delimiter": "|", "columns": "-", "comment": "#"}, "parser": "backend",
      "columns": [{"selector": "1", "type": "timestamp", "timestampFormat": "02/01/06 15:04"}]}, {"1": [BEGIN]})])
def test_each_parser_makes_its_table(source, model, table):
    assert list(source.columns(source="inline" if "data" in model else "url", **model).items()) == list(table.items())


def test_series_rules_variables_and_annotations(source, server):
    model = {"root_selector": "items", "columns": columns("shop:string", "n:number")}
    assert [frame["schema"]["name"] for frame in source.query(format="timeseries", **model)["frames"]] == ["a", "b"]
    assert source.states(parser="backend", url="?from=${__timeFrom:date:seconds}", **model) == {"a": "Normal", "b": "Alerting"}
    assert sent(server)["from"].isdigit()
    assert source.options({"queryType": "infinity", "infinityQuery": model}) == {"a": "3", "b": "7"}
    assert [event["text"] for event in source.events(target={"columns": columns("at:timestamp", "shop:string")})] == ["a", "b"]


@pytest.mark.parametrize("model", [
    {"type": "xml"}, {"parser": "uql"}, {"source": "reference"}, {"filterExpression": "n > 3"}, {"pagination_mode": "link"},
    {"computed_columns": [{}]}, {"root_selector": "items[n>3]"}, {"root_selector": "$count(items)"}, {"root_selector": "$..n"},
    {"method": "DELETE"}, {"columns": columns("items.#:number")}])
def test_what_is_not_implemented_is_refused_by_name(source, server, model):
    assert next(iter(model)) in source.query(**model)["error"] and not server.requests


@pytest.mark.parametrize("column, words", [("typo:number", "matches nothing"), ("shop:number", "not of type number")])
def test_a_column_without_values_warns_in_panels_and_fails_rules(source, column, words):
    assert words in source.view({"columns": columns(column)})["notices"][0]["text"]
    assert words in str(source.alerts(columns=columns(column)))


def test_a_wrong_path_is_an_error_but_an_empty_list_is_not(source):
    for path in "$.itemz[*]", "$.items[*].typo":
        assert "matches nothing" in source.query(root_selector=path)["error"]
    assert source.columns(source="inline", data='{"items": []}', root_selector="$.items[*].n") == {}


@pytest.mark.parametrize("mode, requests", [
    ("offset", ["limit=2&offset=0", "limit=2&offset=2", "limit=2&offset=4"]), ("cursor", ["", "cursor=x", "cursor=y"]),
    ("page", ["limit=2&page=1", "limit=2&page=2", "limit=2&page=3"]), ("list", ["id=a", "id=b", "id=c"])])
def test_pages_are_followed_and_a_rule_needs_all_of_them(source, server, mode, requests):
    pages = dict(zip(requests, [{"n": [1, 2], "next": "x"}, {"n": [3, 4], "next": "y"}, {"n": [], "next": None}], strict=True))
    server.respond = lambda request: (200, pages[request.target.partition("?")[2]])
    model = {"parser": "backend", "root_selector": "n", "pagination_mode": mode, "pagination_param_size_value": 2,
             "pagination_param_cursor_extraction_path": "next", "pagination_param_list_field_name": "id",
             "pagination_param_list_value": "a, b,c"}
    [frame] = source.query(**model, pagination_max_pages=5)["frames"]
    assert (frame["data"]["values"], len(server.requests)) == ([[1, 2, 3, 4]], 3) and "notices" not in frame["schema"]["meta"]
    assert "Partial response: there may be more pages" in str(source.alerts(**model, pagination_max_pages=1))


@pytest.mark.parametrize("mode, pages, rows, words", [("offset", 5, [0, 1, 5], "rows were skipped"), ("page", 1, [0, 1], "more pages"),
                                                      ("page", 3, [0, 1, 2, 3, 4, 5], None)])
def test_a_server_with_smaller_pages_loses_no_rows_silently(source, server, mode, pages, rows, words):
    def two_rows(request):
        position = int(request.target.rpartition("=")[2])
        found = list(range(6))[position if mode == "offset" else 2 * position - 2:][:2]
        return 200 if found else 404, {"n": found}

    server.respond = two_rows
    [frame] = source.query(parser="backend", root_selector="n", pagination_mode=mode, pagination_param_size_value=5,
                           pagination_max_pages=pages)["frames"]
    assert frame["data"]["values"] == [rows]
    assert [words in each["text"] for each in frame["schema"]["meta"].get("notices", [])] == ([True] if words else [])


@pytest.mark.parametrize("text, kind", [("13/13/2023", "timestamp"), ("1,2,3", "number"), ("1.2k", "number")])
def test_a_value_is_not_guessed(source, text, kind):
    column = {"selector": "a", "type": kind, "timestampFormat": "02/01/2006"}
    assert "not of type" in str(source.query(source="inline", type="tsv", data="a\n" + text, columns=[column]))


@pytest.mark.parametrize("charset, chosen, words", [
    ("", "windows-1252", "Søren"), ("; charset=windows-1252", "", "Søren"), ("; charset=utf-8", "windows-1252", "Søren"),
    ("", "", "or choose the encoding in the query")])
def test_the_csv_of_excel_is_read_in_the_declared_or_chosen_encoding(node, charset, chosen, words):
    body = "name;n\nSøren;1\n".encode("cp1252").decode(errors="surrogateescape")
    with HttpMock(lambda _: (200, body, ("Content-Type", "text/csv" + charset))) as mock:
        assert words in str(SourceClient(node, KIND, mock.url).query(type="csv", url="/people", encoding=chosen))


def test_the_proxy_has_the_same_limits(source, server):
    statuses = [source.api("GET", f"/api/datasources/proxy/uid/{source.uid}/{path}").status_code for path in ("..;/x", "x?_method=DELETE")]
    assert statuses == [400, 403] and not server.requests


def test_a_typed_value_stays_in_its_place(source, server):
    source.typed(POST | {"url": "/orders/$v"}, 'a/"?')
    assert [(each.target, each.body) for each in server.requests] == [("/api/orders/a%2F%22%3F", r'{"name": "a/\"?"}')]


def test_requests_and_redirects_stay_within_the_allowed_urls(node, source, server):
    with HttpMock(respond) as other:
        for url in (other.url, server.url + "/apix", "/../x", "/%2e%2e/x", "/a/..;/x", f"{server.url}@{other.url[7:]}/api",
                    f"?to={other.url}/api", "?to=/x"):
            assert "allowedHosts" in source.query(url=url)["error"], url
        assert "allowedHosts" in SourceClient(node, KIND, "").query(url=other.url)["error"]
        assert not other.requests and all(each.target.startswith("/api?") for each in server.requests)
        both = SourceClient(node, KIND, "__IGNORE_URL__", jsonData={"allowedHosts": [server.url, other.url], "auth_method": "bearerToken"},
                            secureJsonData={"bearerToken": "secret"})
        assert both.columns(url=f"{server.url}/?to={other.url}")["tags"] == ['["x"]']
        assert [mock.requests[-1].headers["Authorization"] for mock in (server, other)] == ["Bearer secret", None]
        for url, value in ("$v/x", other.url), ("http://127.0.0.1:$v/x", str(other.server_port)), ("${v:raw}", other.url):
            assert "must not choose the host" in both.view({"url": url}, variables=[custom_variable("v", value)])["error"]["message"]


def test_a_host_without_a_scheme_is_said_to_allow_only_https(node, server):
    source = SourceClient(node, KIND, "", jsonData={"allowedHosts": [server.url.removeprefix("http://")]})
    assert "only with https" in source.api("GET", f"/api/datasources/uid/{source.uid}/health").json()["message"]
    assert "only with https" in source.query(url=server.url)["error"] and not server.requests


def test_a_row_of_another_length_is_shown(source):
    assert 'row 3, which begins with "Total": expected 2' in source.query(source="inline", type="csv", data="a,b\n1,2\nTotal")["error"]


def test_a_query_cannot_replace_credentials_or_the_method(node, server):
    source = SourceClient(node, KIND, server.url, jsonData={"auth_method": "apiKey", "apiKeyKey": "key", "apiKeyType": "query"},
                          secureJsonData={"apiKeyValue": "s&cret"})
    assert "cret" not in str(source.view({"url": "?q=$v"}, variables=[custom_variable("v", "a&b=#")]))
    assert sent(server) == {"q": "a&b=#", "key": "s&cret"}
    for part, name in ("params", "key"), ("params", "_method"), ("headers", "Host"), ("headers", "X-HTTP-Method-Override"):
        assert name in source.query(url_options={part: [{"key": name, "value": "x"}]})["error"]


def test_an_unsaved_post_needs_an_editor_with_write_access_and_is_audited(node, source, server):
    admin = signed_in(node, "admin")
    admin("POST", "/api/admin/users", {"login": "viewer", "password": PASSWORD})
    viewer, query = node.api("viewer"), {"queries": [{"datasource": source.ref, **POST}]}
    rule = {"condition": "A", "data": [{"refId": "A", "datasourceUid": source.uid, "model": POST}]}
    dashboard = source.dashboard([POST], [{"name": "v", "type": "textbox", "query": 'a"b'}])
    calls = {"/api/ds/query": query, "/api/v1/eval": rule, "/api/alerting/preview": {"rule": rule},
             "/api/panels/preview": {"dashboard": dashboard}, f"/api/datasources/proxy/uid/{source.uid}/orders": {}}
    admin("DELETE", "/api/user/write-window")
    for path, body in calls.items():
        assert viewer("POST", path, json=body).status_code == 403
        assert admin("POST", path, body, status=403)["messageId"] == "session.readOnly"
    assert not server.requests
    source.api("POST", "/api/dashboards/db", json={"dashboard": dashboard}).raise_for_status()
    lines_of(viewer("POST", f"/api/dashboards/uid/{source.uid}/view", json={}))
    assert [(each.method, each.body) for each in server.requests] == [("POST", r'{"name": "a\"b"}')]
    source.columns(**POST | {"url": "/audited"})
    assert "/audited" in source.api("GET", "/api/audit").text


def test_json_api_selects_whole_columns(node, server):
    source = SourceClient(node, "marcusolsson-json-datasource", server.url, jsonData={"queryParams": "v=2"})
    fields = [{"jsonPath": "$.items[*].shop"}, {"jsonPath": "$['items'].*.at"}, {"jsonPath": "items[*].n", "name": "N", "type": "string"}]
    assert source.columns(fields=fields, params=[["from", "$__unixEpochFrom()"]]) == {
        "shop": ["a", "b"], "at": [BEGIN, BEGIN + MINUTE], "N": ["3", "7"]}
    assert sent(server) == {"from": "1700000100", "v": "2"}
    assert source.columns(fields=fields, experimentalGroupByField="shop", experimentalMetricField="N")["b"] == ["7"]
    assert source.options({"fields": fields, "experimentalVariableValueField": "N"}) == {"a": "3", "b": "7"}
    assert "equal length" in source.query(fields=[*fields, {"jsonPath": "$.tags[*]"}])["error"]
    assert source.columns(fields=[{"jsonPath": "items.n", "language": "jsonata"}]) == {"result": [3, 7]}
    assert "jsonPath" in source.query(fields=[{"jsonPath": "$sum(items.n)", "language": "jsonata"}])["error"]
