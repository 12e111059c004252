"""Whole numbers beyond 2^53 keep their digits, and are still numbers."""
import pytest

from sourceclient import SourceClient

A, B, WIDE = "7340982211456700021", "7340982211456700022", "-340282366920938463463374607431768211455"
ORDERS = {"scenarioId": "csv_content", "csvContent": f"id,n\n{B},1\n{A},2\n{B},4\n{WIDE},8\n7,16"}


@pytest.fixture(scope="module")
def source(node):
    return SourceClient(node, "grafana-testdata-datasource", "")


def view_of(source, targets=(ORDERS,), request=None, **panel):
    dashboard = source.dashboard({"refId": ref, **target} for ref, target in zip("AB", targets))
    dashboard["panels"][0].update(panel)
    return source.preview(dashboard, **request or {})["panel"]["view"]


def texts_of(view):
    return [[cell.get("t", "") for cell in row] for row in view["table"]["rows"]]


def transformed(source, step, options, targets=(ORDERS,)):
    return texts_of(view_of(source, targets, transformations=[{"id": step, "options": options}]))


def test_the_api_returns_them_as_numbers(node, source):
    assert source.columns(**ORDERS)["id"] == [int(B), int(A), int(B), int(WIDE), 7]
    infinity = SourceClient(node, "yesoreyeram-infinity-datasource", "")
    data = f'[{{"id": {A}}}, {{"id": {WIDE}}}]'
    assert infinity.columns(type="json", source="inline", parser="backend", format="table", data=data) == {"id": [int(A), int(WIDE)]}


def test_a_table_sorts_shows_and_links_them(source):
    links = [{"title": "Open", "url": "/orders/${__value.raw}/${__data.fields.id}"}]
    view = view_of(source, options={"sortBy": [{"displayName": "id"}]}, fieldConfig={"defaults": {"links": links}})
    assert [row[0] for row in texts_of(view)] == [WIDE, "7", A, B, B]
    assert f"/orders/{A}/{A}" in str(view["table"]["rows"][2][0]["l"])


@pytest.mark.parametrize("defaults, text", [
    ({}, B), ({"decimals": 2}, B + ".00"), ({"unit": "locale"}, "7,340,982,211,456,700,022"), ({"unit": "hex"}, f"{int(B):X}"),
    ({"unit": "sci", "decimals": 1}, "7.3e+18"), ({"mappings": [{"type": "value", "options": {A: {"text": "other"}}}]}, B)])
def test_a_stat_reduces_and_formats_them(source, defaults, text):
    links = [{"title": "Open", "url": "/orders/${__value.raw}"}]
    view = view_of(source, type="stat", options={"reduceOptions": {"calcs": ["max"]}},
                   fieldConfig={"defaults": {"links": links, **defaults}})
    item = view["stats"]["items"][0]
    assert (item["text"], item["number"]) == (text, float(B)) and f"/orders/{B}" in str(item["links"])


def test_groups_and_joins_tell_them_apart(source):
    fields = {"id": {"operation": "groupby"}, "n": {"operation": "aggregate", "aggregations": ["sum"]}}
    assert transformed(source, "groupBy", {"fields": fields}) == [[B, "5"], [A, "2"], [WIDE, "8"], ["7", "16"]]
    assert transformed(source, "reduce", {"reducers": ["distinctCount", "changeCount", "min", "first"]})[0] == ["id", "4", "4", WIDE, B]
    left, right = ({**ORDERS, "csvContent": text} for text in (f"id,x\n{B},1\n{A},2", f"id,y\n{A},3\n{B},4"))
    assert transformed(source, "joinByField", {"byField": "id"}, [left, right]) == [[A, "2", "3"], [B, "1", "4"]]
    assert transformed(source, "merge", {}, [left, right]) == [[B, "1", "4"], [A, "2", "3"]]


@pytest.mark.parametrize("test, options, kept", [
    ("equal", {"value": A}, [A]), ("greater", {"value": int(A)}, [B, B]), ("between", {"from": "7340982211456700020", "to": B}, [A])])
def test_filters_compare_all_their_digits(source, test, options, kept):
    filters = [{"fieldName": "id", "config": {"id": test, "options": options}}]
    assert [row[0] for row in transformed(source, "filterByValue", {"filters": filters})] == kept


def test_they_can_be_extracted_from_json(source):
    lines = {**ORDERS, "csvContent": f'line\n"{{""id"": {A}, ""wide"": {WIDE}}}"'}
    assert transformed(source, "extractFields", {"source": "line", "format": "json", "replace": True}, [lines]) == [[A, WIDE]]
