"""UTF-8 names and exemplars on Prometheus 3, which MD_TEST_PROMETHEUS names. Run by `sh tests/extended.sh prometheus3`."""
import pytest

from prometheuspanels import exemplar, histogram, prometheus_panels, sample
from sourceclient import BEGIN, MINUTE, ad_hoc_variable

LABELS = ["service.name", "app.kubernetes.io/part_of", "größe/名 (a)"]
TOTAL = 'sum({"http.requests"})'


@pytest.fixture(scope="module")
def source(module_node, tmp_path_factory):
    links = [{"name": "trace_id", "url": "https://traces.example.org/${__value.raw}"}]
    with prometheus_panels(module_node(), tmp_path_factory.mktemp("prometheus"), jsonData={"exemplarTraceIdDestinations": links}) as source:
        for name, value in ("shop", 1), ("cart", 2):
            source.write("http.requests", dict.fromkeys(LABELS, name), sample(value))
        source.write("http.duration", {"service.name": "shop"}, histogram(10, 50, 0, 0, 20))
        source.write("http.duration", {"service.name": "shop"}, exemplar(1.5, {"trace_id": "abc123"}))
        yield source


@pytest.mark.parametrize("label", LABELS)
def test_a_label_filters_groups_and_lists_its_values(source, label):
    assert source.stats(TOTAL, ad_hoc_variable((label, "=", "cart"))) == ["2"]
    assert sorted(source.stats(TOTAL, {"name": "by", "type": "groupby", "current": {"value": [label]}})) == ["1", "2"]
    for selector in "", '{"http.requests"}, ', '"http.requests", ':
        assert list(source.options(f'label_values({selector}"{label}")')) == ["cart", "shop"]
    dashboard = source.dashboard(variables=[ad_hoc_variable()])
    source.api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True}).raise_for_status()
    offered = source.api("GET", f"/api/dashboards/uid/{source.uid}/variables/filters/options", params={"label": label, **source.range})
    assert [option["value"] for option in offered.json()["options"]] == ["cart", "shop"]


@pytest.mark.parametrize("label", LABELS[:2])
def test_label_values_needs_no_quotes(source, label):
    assert list(source.options(f"label_values({label})")) == ["cart", "shop"]


@pytest.mark.parametrize("kind, expr", [("timeseries", 'histogram_quantile(0.9, {"http.duration"})'), ("heatmap", '{"http.duration"}')])
def test_an_exemplar_is_shown_once_with_its_link(source, kind, expr):
    [shown] = source.view(kind, {"expr": expr, "exemplar": True}, timeCompare="1m")[kind]["exemplars"]
    assert (shown["time"], shown["value"]) == (BEGIN + MINUTE, 1.5)
    assert [link["url"] for link in shown["links"]] == ["https://traces.example.org/abc123"]
