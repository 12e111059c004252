"""CloudWatch and the node's AWS identity, with the responses of moto. It has no searches, pages or partial results, so a mock has those.

The steps of the plugin's browser half:
- Done: a query without its namespace, metric or expression is not sent.
- Done: a hidden query with an ID is sent along with the metric math that uses it.
- Done: an older query without metricEditorMode is metric math if it has an expression.
- Done: an older `alias` with `{{name}}` becomes a dynamic label.
- Done: an older `statistics` with one entry becomes the statistic.
- Done: the region `default` is that of the data source.
- Done: variables with one value are written into the region, namespace, metric, statistic, period, ID, account and expressions.
- Done: variables are written into the names and values of dimensions, and several values become a list.
- Done: a period such as `5m` becomes seconds, and is at least 1.
- Done: the period becomes the interval of the time column, so that lines have gaps.
- Done: a variable's query in the older text form, such as `dimension_values(...)`, is converted.
- Done: an annotation's query gets its variables and its region, and gives the history of alarms.
- Done: `METRICS()` leaves out a hidden query with an empty ID.
- Done: a time in a label is in the viewer's zone.
- Done: a variable's filters that are stored as text are read.
- Refused by name: a variable with several values as the region, namespace, metric or statistic.
- Refused by name: queries of logs.
- Refused by name: an older `statistics` with several entries, which Grafana splits into several queries.
- Refused by name: variables that ask for EC2 attributes, EBS volumes, resource ARNs, log groups or accounts.
"""
import datetime
import re

import pytest
from mockservices.httpmock import HttpMock
from sourceservers.largesources import Moto
from sourceservers.recordings import recorded, sent
from sourceclient import BEGIN, END, MINUTE, SourceClient, custom_variable
from test_sigv4 import ACCESS_KEY, REGION, SECRET_KEY, assert_signed

pytestmark = pytest.mark.only_on("sqlite")
POINTS = [{"Action": "PutMetricData", "Namespace": "Shop", **{f"MetricData.member.1.{name}": value for name, value in {
    "MetricName": "Orders", "Dimensions.member.1.Name": "Site", "Dimensions.member.1.Value": site, "Timestamp": f"2023-11-14T22:{time}Z",
    "Value": value}.items()}} for site, time, value in [("a", "15:10", 1), ("a", "15:20", 3), ("a", "16:10", 8), ("b", "15:10", 4)]]
METRIC = {"region": "default", "namespace": "Shop", "metricName": "Orders", "dimensions": {"Site": "a"}, "statistic": "Sum", "period": "60"}
FIRST, SECOND = "MetricDataQueries.member.1.", "MetricDataQueries.member.2."
ROLE = "arn:aws:iam::123456789012:role/reader"


def client(node, mock, **settings):
    return SourceClient(node, "cloudwatch", "", jsonData={"endpoint": mock.url, "defaultRegion": REGION, "authType": "keys", **settings},
                        secureJsonData={"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY})


def result(action, content=""):
    return 200, f"<{action}Response><{action}Result>{content}</{action}Result></{action}Response>"


def page(minute=15, status="Complete", more=""):
    return result("GetMetricData", f"""<MetricDataResults><member><Id>queryA</Id><Label>Orders|&amp;|b</Label><Values><member>{minute}\
</member></Values><Timestamps><member>2023-11-14T22:{minute}:00Z</member></Timestamps><StatusCode>{status}</StatusCode></member>
        </MetricDataResults>{more}""")


@pytest.fixture(scope="module")
def moto():
    with recorded("moto", lambda: Moto(POINTS)) as mock:
        yield mock


@pytest.fixture
def mock():
    with HttpMock(lambda _: page()) as one:
        yield one


@pytest.mark.parametrize("change, values", [
    ({}, [4, 8]), ({"statistic": "Average"}, [2, 8]), ({"statistic": "Maximum"}, [3, 8]), ({"statistic": "SampleCount"}, [2, 1]),
    ({"statistic": None, "statistics": ["Minimum"]}, [1, 8]), ({"period": "5m"}, [12]), ({"period": "auto"}, [12]),
    ({"dimensions": {"Site": ["b"]}}, [4]), ({"dimensions": {"Site": "c"}}, []), ({"id": "own", "region": REGION}, [4, 8])])
def test_a_metric_has_its_statistic_per_period(node, moto, change, values):
    assert client(node, moto).columns(**METRIC | change, label="n") == {"Time": [BEGIN, BEGIN + MINUTE][:len(values)], "n": values}
    assert_signed(moto.requests[-1], "monitoring")


def test_health_variables_and_rules(node, moto):
    source = client(node, moto)
    assert "successfully" in source.health() and list(source.states(now=END, **METRIC).values()) == ["Alerting"]
    for query, options in [("dimension_values(default, Shop, Orders, Site)", ["a", "b"]), ("metrics(Shop)", ["Orders"]),
                           ({"queryType": "dimensionKeys", "namespace": "Shop"}, ["Site"])]:
        assert list(source.options(query)) == options
    assert "queryMode" in source.query(queryMode="Logs")["error"] and "region" in source.query(**METRIC | {"region": "a.b/"})["error"]


@pytest.mark.parametrize("change, search", [
    ({"dimensions": {"Site": "*"}}, '{"Shop","Site"} MetricName="Orders"'),
    ({"dimensions": {"Site": "$v"}}, r'{"Shop","Site"} MetricName="Orders" "Site"=("a" OR "b\'\"")'),
    ({"dimensions": {"Site": "*", "Z": "z"}, "matchExact": False, "accountId": "7"},
     'Namespace="Shop" MetricName="Orders" "Z"="z" "Site" :aws.AccountId="7"')])
def test_wildcards_and_lists_become_a_search(node, mock, change, search):
    client(node, mock).shown(METRIC | change, custom_variable("v", "a", "b'\""))
    assert sent(mock)[FIRST + "Expression"] == f"REMOVE_EMPTY(SEARCH('{search}', 'Sum', 60))"
    assert sent(mock)[FIRST + "Label"] == "${LABEL}|&|${PROP('Dim.Site')}"


def test_metric_math_takes_along_the_hidden_queries_that_it_needs(node, mock):
    client(node, mock).view(METRIC | {"refId": "A", "hide": True}, METRIC | {"refId": "B", "hide": True},
                            {"refId": "C", "region": "default", "expression": "queryA * 2"})
    assert len(mock.requests) == 1 and "member.3" not in mock.requests[0].body
    assert (sent(mock)[SECOND + "Id"], sent(mock)[SECOND + "ReturnData"]) == ("queryA", "false") and sent(mock)[FIRST + "Id"] != "queryA"


def test_the_older_form_of_a_variable_takes_a_list_as_a_filter(node, moto):
    source, query = client(node, moto), 'dimension_values(default, Shop, Orders, Site, {"Site": "${sites}"})'
    line = source.preview(source.dashboard(variables=[custom_variable("sites", "b", "c"), {"name": "v", "type": "query", "query": query}]))
    assert [option["value"] for option in line["variable"]["options"]] == ["b"]


def test_an_unfinished_filter_is_not_sent(node, mock):
    client(node, mock).columns(**METRIC | {"dimensions": {"": "*"}})
    assert "SEARCH" not in mock.requests[0].body


def test_all_metrics_are_those_of_the_region_however_it_is_named(node, mock):
    hidden = [METRIC | {"refId": name, "hide": True, "region": region} for name, region in [("A", "default"), ("B", REGION), ("C", "x-1")]]
    client(node, mock).view(*hidden, {"refId": "D", "region": "default", "expression": "SUM(METRICS())"})
    assert [name for name in "ABC" if f"query{name}" in sent(mock).values()] == ["A", "B"]


def test_pages_are_followed_and_missing_data_fails_a_rule(node, mock):
    source, search = client(node, mock), METRIC | {"dimensions": {"Site": "*"}}
    mock.respond = lambda request: page(16) if "NextToken=x" in request.body else page(15, "PartialData", "<NextToken>x</NextToken>")
    [frame] = source.query(**search)["frames"]
    assert (frame["data"]["values"][1], frame["schema"]["fields"][1]["labels"]) == ([15, 16], {"Series": "Orders", "Site": "b"})
    mock.respond = lambda _: page(more="<Messages><member><Code>MaxMetricsExceeded</Code></member></Messages>")
    assert "Partial response: MaxMetricsExceeded" in str(source.alerts(**search))
    mock.respond = lambda _: page(more="<NextToken>x</NextToken>")
    assert "200 requests" in source.query(**search)["error"]


def test_the_history_of_an_alarm_is_annotations(node, mock):
    alarms = "<MetricAlarms><member><AlarmName>low</AlarmName><Statistic>Sum</Statistic></member></MetricAlarms>"
    items = "".join(f"<member><AlarmName>{name}</AlarmName><Timestamp>2023-11-14T22:16:00Z</Timestamp></member>" for name in ("low", "x"))
    mock.respond = lambda request: (result("DescribeAlarmHistory", f"<AlarmHistoryItems>{items}</AlarmHistoryItems>")
                                    if "History" in request.body else result("DescribeAlarms", alarms))
    [event] = client(node, mock).events(target={"prefixMatching": True, "alarmNamePrefix": "l", "statistic": "Sum"})
    assert (event["time"], event["title"]) == (BEGIN + MINUTE, "low")


@pytest.mark.parametrize("settings, words", [
    ({"authType": "default"}, "datasource_roles does not list self"), ({"assumeRoleArn": ROLE}, ROLE),
    ({"authType": "ec2_iam_role"}, "metadata services"), ({"authType": "credentials"}, "Profiles")])
def test_the_nodes_identity_is_off_by_default(node, mock, settings, words):
    assert words in client(node, mock, **settings).health() and not mock.requests


def test_the_nodes_identity_goes_only_where_the_operator_allows(module_node, moto, mock, tmp_path):
    def sts_of_moto(request):  # recorded keys would have expired
        status, body = moto.respond(request)
        return status, re.sub(r"(?<=<Expiration>)\d+", "2199", body)

    def sns(role):
        settings = {"api_url": mock.url + "/sns", "topic_arn": f"arn:aws:sns:{REGION}:1:ops", "sigv4": {"role_arn": role}}
        body = {"receivers": [{"name": "a", "grafana_managed_receiver_configs": [{"type": "sns", "settings": settings}]}]}
        return node.api()("POST", "/api/alertmanager/grafana/config/api/v1/receivers/test", json=body).text

    (tmp_path / "token").write_text("made-up-token\n")
    with HttpMock(sts_of_moto) as sts:
        allowed = {"sts_endpoint": sts.url, "datasource_roles": ROLE, "datasource_org_ids": "1", "datasource_endpoints": mock.url + "/cw",
                   "sns_roles": "self", "sns_org_ids": "1", "sns_endpoints": mock.url + "/sns"}
        node = module_node(**{f"aws_identity.{name}": value for name, value in allowed.items()}, environment={
            "AWS_ROLE_ARN": ROLE + "-pod", "AWS_WEB_IDENTITY_TOKEN_FILE": str(tmp_path / "token"), "AWS_ACCESS_KEY_ID": ""})
        good = {"authType": "default", "assumeRoleArn": ROLE, "endpoint": mock.url + "/cw"}
        for change, words in [({"assumeRoleArn": ""}, "datasource_roles"), ({"endpoint": mock.url + "/sns"}, "datasource_endpoints"),
                              ({"tlsSkipVerify": True}, "TLS")]:
            assert words in client(node, mock, **good | change).health()
        assert "sns_roles" in sns(ROLE) and not sts.requests + mock.requests
        client(node, mock, **good).columns(**METRIC)
        signed = {"sigV4Auth": True, "sigV4AuthType": "default", "sigV4Region": REGION, "sigV4AssumeRoleArn": ROLE}
        prometheus = SourceClient(node, "prometheus", mock.url + "/cw", jsonData=signed)
        prometheus.health()
        assert [re.search(r"Action=(\w+)", each.body)[1] for each in sts.requests] == ["AssumeRoleWithWebIdentity", "AssumeRole"]
        sns("")
        of_pod, of_query, of_prometheus, of_sns = (each.headers["X-Amz-Security-Token"] for each in (sts.requests[1], *mock.requests))
        assert of_pod != of_query == of_prometheus != of_sns and "/sns/" in mock.requests[-1].headers["Authorization"]
        mock.respond = lambda request: (403, request.headers["X-Amz-Security-Token"])
        refused = node.api()("GET", f"/api/datasources/proxy/uid/{prometheus.uid}/api/v1/labels")
        assert refused.status_code == 403 and of_prometheus not in refused.text
        other = node.api()("POST", "/api/orgs", json={"name": "Other"}).json()["orgId"]
        node.api()("POST", f"/api/user/using/{other}").raise_for_status()
        assert "datasource_org_ids" in client(node, mock, **good).health()


def test_keys_that_are_still_valid_outlast_a_failed_renewal(module_node):
    expiry = (datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=290)).strftime("%FT%TZ")  # due for renewal at once
    keys = ("<AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>ID</AccessKeyId><SecretAccessKey>key</SecretAccessKey>"
            f"<SessionToken>first</SessionToken><Expiration>{expiry}</Expiration></Credentials></AssumeRoleResult></AssumeRoleResponse>")
    responses = [(400, "<ErrorResponse><Error><Code>IDPCommunicationError</Code></Error></ErrorResponse>"), (200, keys)]
    with HttpMock(lambda _: responses.pop(0) if responses else (503, "")) as sts, HttpMock() as source:
        allowed = {"sts_endpoint": sts.url, "datasource_roles": ROLE, "datasource_org_ids": "1", "datasource_endpoints": source.url}
        node = module_node(**{f"aws_identity.{name}": value for name, value in allowed.items()},
                           environment={"AWS_ACCESS_KEY_ID": "own", "AWS_SECRET_ACCESS_KEY": "own"})
        signed = {"sigV4Auth": True, "sigV4AuthType": "default", "sigV4Region": REGION, "sigV4AssumeRoleArn": ROLE}
        uid = SourceClient(node, "prometheus", source.url, jsonData=signed).uid
        for _ in range(2):
            assert node.api()("GET", f"/api/datasources/proxy/uid/{uid}/api/v1/labels").ok
        assert ([each.headers["X-Amz-Security-Token"] for each in source.requests], len(sts.requests)) == (["first"] * 2, 5)


def test_a_grouped_query_of_the_builder_has_its_dimension_as_a_label(node, mock):
    model = {"metricQueryType": 1, "sqlExpression": "SELECT", "sql": {"groupBy": {"expressions": [{"property": {"name": "Queue"}}]}}}
    labels = [client(node, mock).query(**model, metricEditorMode=mode)["frames"][0]["schema"]["fields"][1]["labels"] for mode in (0, 1)]
    assert [set(each) for each in labels] == [{"Series", "Queue"}, {"Series"}]


def test_a_large_account_gets_known_and_configured_namespaces_after_a_few_pages(node):
    metrics = "<Metrics><member><Namespace>Seen</Namespace></member></Metrics><NextToken>more</NextToken>"
    with HttpMock(lambda _: result("ListMetrics", metrics)) as aws:
        names = client(node, aws, customMetricsNamespaces="Own, Other").options({"queryType": "namespaces"})
        assert {"AWS/Lambda", "Own", "Other", "Seen"} <= set(names) and len(aws.requests) == 20


def test_a_label_with_a_time_is_in_the_viewers_zone(node, mock):
    source = client(node, mock)
    source.preview(source.dashboard([METRIC | {"label": "${MAX_TIME}"}]), timezone="Europe/Berlin")
    assert sent(mock)["LabelOptions.Timezone"] == "+0100"


def test_the_period_of_a_search_breaks_the_line_between_rare_points(node):
    times = "".join(f"<member>2023-11-14T{hour:02}:00:00Z</member>" for hour in (0, 5, 10))
    found = f"""<MetricDataResults><member><Id>queryA</Id><Label>Errors</Label><Values>{"<member>1</member>" * 3}</Values>
        <Timestamps>{times}</Timestamps><StatusCode>Complete</StatusCode></member></MetricDataResults>"""
    with HttpMock(lambda _: result("GetMetricData", found)) as mock:
        [frame] = client(node, mock).query(**METRIC, metricEditorMode=1, expression="SEARCH('Errors', 'Sum', 300)")["frames"]
    assert frame["schema"]["fields"][0]["config"]["interval"] == 300_000


def test_an_expression_has_the_period_of_its_input_however_rare_its_points_are(node):
    times = "".join(f"<member>2023-11-14T{hour:02}:00:00Z</member>" for hour in (0, 1, 2))
    found = f"""<MetricDataResults><member><Id>queryA</Id><Label>Errors</Label><Values>{"<member>1</member>" * 3}</Values>
        <Timestamps>{times}</Timestamps><StatusCode>Complete</StatusCode></member></MetricDataResults>"""
    with HttpMock(lambda _: result("GetMetricData", found)) as mock:
        source = client(node, mock)
        queries = [METRIC | {"refId": "A", "metricEditorMode": 1, "expression": "m1*1"}, METRIC | {"refId": "B", "id": "m1"}]
        body = {**source.range, "queries": [query | {"datasource": source.ref} for query in queries]}
        [frame] = source.api("POST", "/api/ds/query", json=body).json()["results"]["A"]["frames"]
    assert frame["schema"]["fields"][0]["config"]["interval"] == 60_000
