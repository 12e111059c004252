"""PostgreSQL and MariaDB as data sources.

The steps of the plugin's browser half:
- Done: hidden queries are not sent, unless the panel has an expression.
- Done: only `rawSql` and `format` of a query count; the builder's parts are not read.
- Done: a variable that can hold several values or All becomes a list of quoted strings.
- Done: quotes in a value are doubled inside a string.
- Done: a variable query gives the pairs of `__text` and `__value`, or else the cells of all columns.
- Done: an old annotation's `rawQuery` is its SQL, and the rows of the result are its events.
- Refused by name: every query of Microsoft SQL Server.
- Without effect here: the typed text for `$__searchFilter`, because it is always `%` and the picker filters the list.
- Without effect here: the error for a builder query that was made for another database, because its SQL text is run as it is.
- Without effect here: the error for PostgreSQL without a default database, because the database with the user's name is then used.
"""
import concurrent.futures
import itertools
import json
import os
import pathlib
import urllib.parse

import pytest

from sourceclient import BEGIN, MINUTE, SourceClient, columns_of, lines_of
from conftest import SERVER, fresh_database
from ports import free_port, wait_until

pytestmark = pytest.mark.only_on("postgres", "mysql")
POSTGRES = SERVER.startswith("postgres")
SLEEP = "pg_sleep" if POSTGRES else "sleep"
MANY = "generate_series(1, 100000) seq" if POSTGRES else "seq_1_to_100000"
CREATE_LOADS = """CREATE TABLE loads (at TIMESTAMP NULL, host VARCHAR(20), busy DECIMAL(5, 1));
    INSERT INTO loads VALUES ('2023-11-14 22:17:10', 'a', 3.5), ('2023-11-14 22:15:10', 'a', 1), ('2023-11-14 22:16:00', 'b', 9)"""
LOADS = "SELECT at AS time, host AS metric, busy FROM loads"


def table(source, sql):
    return source.columns(rawSql=sql, format="table")


@pytest.fixture(scope="module")
def make_source(node):
    place = urllib.parse.urlsplit(fresh_database())

    def make(url=f"127.0.0.1:{place.port}", kind="grafana-postgresql-datasource" if POSTGRES else "mysql", user=place.username,
             secrets=None, **more):
        return SourceClient(node, kind, url, user=user, secureJsonData=secrets,
                            jsonData={"database": place.path[1:], "timezone": "UTC", **more})

    table(make(allowWrites=True), CREATE_LOADS)
    make.port = place.port
    return make


@pytest.fixture(scope="module")
def source(make_source):
    return make_source(maxOpenConns=1)


def test_a_table_has_the_types_of_its_columns(source, make_source):
    for each in (source, make_source(kind="postgres" if POSTGRES else "mariadb")):
        assert table(each, "SELECT at, 'é;🙂' AS word, busy, NULL AS gap, 1700000100 AS time FROM loads WHERE host = 'b'; -- it's all") == {
            "at": [BEGIN + MINUTE], "word": ["é;🙂"], "busy": [9], "gap": [None], "time": [BEGIN]}


@pytest.mark.parametrize("fill, values", [("", [1, None, 3.5]), (", 0", [1, 0, 3.5, 0, 0, 0]), (", previous", [1, 1, 3.5, 3.5, 3.5, 3.5]),
                                          (", NULL", [1, None, 3.5, None, None, None])])
def test_rows_become_series_with_their_gaps_filled(source, fill, values):
    series = source.columns(intervalMs=MINUTE,
                            rawSql=f"""SELECT $__timeGroupAlias(COALESCE(at, at), $__interval{fill}), host AS metric, avg(busy)
                                                          FROM loads WHERE $__timeFilter(at) GROUP BY 1, 2""")
    assert series["a"] == values and series["Time"] == [BEGIN + i * MINUTE for i in range(len(values))] and series["b"][1] == 9


def test_a_fill_value_also_fills_a_range_without_rows(source):
    sql = "SELECT $__timeGroupAlias(at, 1m{}), {}count(*) AS n FROM loads WHERE host = 'none' GROUP BY 1{}"
    assert source.columns(rawSql=sql.format(", 0", "", "")) == {"Time": [BEGIN + i * MINUTE for i in range(6)], "n": [0] * 6}
    for unknown in (sql.format("", "", ""), sql.format(", NULL", "", ""), sql.format(", 0", "host, ", ", 2")):
        assert not source.columns(rawSql=unknown), unknown


def test_long_numbers_keep_their_digits(source):
    ids = [7340982211456700022, -9007199254740993, 7340982211456700021, 2**64 - 1, 10**29 + 1]
    rows = " UNION ALL ".join(f"SELECT CAST({each} AS DECIMAL(40, 2)) AS id" for each in ids)
    assert table(source, rows) == {"id": ids}
    assert set(source.columns(rawSql=f"SELECT 1700000100 AS time, id AS metric, 1 AS n FROM ({rows}) t")) == {"Time", *map(str, ids)}
    assert source.columns(rawSql=f"SELECT 1700000100 AS time, {ids[0]} AS n")["n"] == ids[:1]


@pytest.mark.only_on("mysql")
@pytest.mark.parametrize("limit", [2, 10])
def test_times_agree_with_the_time_macro_in_the_zone_of_the_session(make_source, limit):
    east = make_source(timezone="+05:45", rowLimit=limit)
    read = table(east, """SELECT $__time(at), at, CAST(at AS DATETIME) AS wall, DATE(at) AS day, DATE '1960-01-01' AS early,
                          UNIX_TIMESTAMP(DATE(at)) * 1000 AS midnight FROM loads WHERE $__timeFilter(at) ORDER BY at""")
    assert read["at"] == read["wall"] == read["time_sec"] == [BEGIN + 10_000, BEGIN + MINUTE, BEGIN + 130_000][:limit]
    assert read["day"] == read["midnight"] and read["early"][0] == -315_619_200_000 - 345 * MINUTE
    assert east.columns(rawSql="SELECT CAST(at AS CHAR) AS time, busy FROM loads WHERE host = 'b'")["Time"] == [BEGIN + MINUTE]


@pytest.mark.parametrize("columns, names", [
    ("at AS time, host AS metric, busy", {"Time", "a", "b"}), ("at, host, busy", {"at", "host", "busy"}),
    ("at AS time, host", {"time", "host"}), ("host, busy", {"host", "busy"})])
def test_the_automatic_format_makes_series_only_of_a_column_time_and_numbers(source, columns, names):
    sql = f"SELECT {columns} FROM loads WHERE host IN ('a', 'b')"
    assert set(source.columns(rawSql=sql, format="time_series", autoFormat=True)) == names


@pytest.mark.parametrize("sql, words", [
    ("SELECT $__nothing(at)", 'unknown macro "__nothing"'), ("SELECT $__timeFilter()", "missing time column"),
    ("SELECT $__time(at", "closing parenthesis"), ("selec 1", 'Syntax error: expected a statement such as SELECT, got "selec"'),
    ("SELECT $__timeGroup(at, 0s)", "error parsing interval"), ("SELECT 1", "no time column"), ("SELECT * FROM absent", "absent")])
def test_a_query_error_is_reported(source, sql, words):
    assert words in source.query(rawSql=sql)["error"]


@pytest.mark.parametrize("start, end, expected", [
    ("now-1d/d", "now-1d/d", "00:00:00 23:59:59"), ("now-1M/M", "now-1M/M", "00:00:00 23:59:59"),
    (str(BEGIN + 7000), str(BEGIN + MINUTE + 9000), "22:15:07 22:16:09")])
def test_panels_variables_and_annotations_get_the_exact_ends_of_a_range_that_stands_still(source, start, end, expected):
    ends = "CONCAT(SUBSTRING($__timeFrom(), 12, 8), ' ', SUBSTRING($__timeTo(), 12, 8))"
    dashboard = source.dashboard(
        [{"refId": "A", "format": "table", "rawSql": f"SELECT {ends} AS ends"}],
        [{"name": "v", "type": "query", "query": f"SELECT {ends}"}],
        [{"name": "Events", "enable": True, "rawQuery": f"SELECT $__unixEpochFrom() + 1 AS time, {ends} AS text"}])
    request = {"from": start, "to": end, "timezone": "utc"}
    source.api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True}).raise_for_status()
    lines = lines_of(source.api("POST", f"/api/dashboards/uid/{source.uid}/view", json=request))
    assert [kind for kind in ("panel", "variable", "annotations") if expected not in json.dumps(lines[kind])] == []


def test_no_query_disables_read_only_mode(source, tmp_path):
    delete = "WITH gone AS (DELETE FROM loads RETURNING 1) SELECT * FROM gone"
    own = [delete, f"SET TRANSACTION READ WRITE; {delete}", f"SET transaction_read_only TO DEFAULT; {delete}",
           "SELECT 1 INTO other"] if POSTGRES else [
        "/*! SET STATEMENT tx_read_only = 0 FOR */ SELECT 1", f"SELECT 1 INTO OUTFILE '{tmp_path}/rows'", "SELECT * FROM loads FOR UPDATE"]
    for sql in ["DELETE FROM loads", "SELECT 1; COMMIT; DROP TABLE loads", *own]:
        assert "read" in source.query(rawSql=sql, format="table")["error"].lower(), sql
    assert table(source, "SELECT count(*) AS n FROM loads") == {"n": [3]}


@pytest.mark.only_on("postgres")
def test_no_statement_leaves_read_only_mode_to_change_a_sequence(source, make_source):
    table(make_source(allowWrites=True), "CREATE SEQUENCE orders START 500")
    for escape in ["set_config('transaction_read_only', NULL, true)", "\"set_config\"('transaction_' || 'read_only', NULL, true)",
                   "U&\"set\\005fconfig\"('transaction_read_only', NULL, true)",
                   "query_to_xml('SELECT set_' || 'config(''transaction_read_only'', NULL, true)', true, true, '')"]:
        assert "error" in source.query(rawSql=f"SELECT {escape}, setval('orders', 1)", format="table"), escape
    assert table(source, "SELECT last_value AS hosts_status, 'set_config(' AS word FROM orders") == {"hosts_status": [500],
                                                                                                     "word": ["set_config("]}


@pytest.mark.only_on("postgres")
def test_macros_are_replaced_in_dollar_quotes(source):
    assert table(source, "SELECT $q$ $__unixEpochFilter(t) AND a = '$__x' $q$ AS q") == {
        "q": [" t >= 1700000100 AND t <= 1700000400 AND a = '$__x' "]
    }


@pytest.mark.only_on("mysql")
def test_only_a_real_file_clause_is_rejected(source, tmp_path):
    assert table(source, "SELECT /* into */ 1 AS `outfile` FROM DUAL WHERE 'a' NOT LIKE '%INTO OUTFILE%'") == {"outfile": [1]}
    for clause in ["INTO/**/OUTFILE", "/*! INTO OUTFILE */", "into -- x\n dumpfile"]:
        assert "read-only" in source.query(rawSql=f"SELECT 1 {clause} '{tmp_path}/rows'")["error"], clause


@pytest.mark.parametrize("sql, count", [("SELECT 2 AS n; -- the end", 0), ("SELECT 1 AS n; /* next */ (SELECT 2 AS n)", 1)])
def test_a_result_that_a_later_statement_replaces_has_a_notice(source, sql, count):
    [frame] = source.query(rawSql=sql, format="table")["frames"]
    assert frame["data"]["values"] == [[2]] and len(frame["schema"]["meta"].get("notices", [])) == count


def test_an_unknown_format_is_an_error(source):
    assert "format: expected one of time_series, table" in source.query(rawSql=LOADS, format="tabel")["error"]


def test_a_connection_is_reused_without_session_state(source, make_source):
    session = f"SELECT {'pg_backend_pid' if POSTGRES else 'connection_id'}() AS id"
    [first] = table(source, session)["id"]
    table(source, "SELECT set_config('my.word', 'kept', false)" if POSTGRES else "SELECT @word := 'kept'")
    assert table(source, "SELECT current_setting('my.word') AS w" if POSTGRES else "SELECT @word AS w")["w"] != ["kept"]
    with concurrent.futures.ThreadPoolExecutor() as side_by_side:
        assert list(side_by_side.map(table, [source] * 6, [session] * 6)) == [{"id": [first]}] * 6
    table(make_source(allowWrites=True), f"SELECT pg_terminate_backend({first}, 5000)" if POSTGRES else f"KILL {first}")
    assert table(source, session)["id"] != [first]


def test_too_many_rows_are_truncated_for_users_and_fail_a_rule(make_source):
    limited, query = make_source(rowLimit=10), {"rawSql": f"SELECT seq FROM {MANY}", "format": "table"}
    assert limited.columns(**query) == {"seq": list(range(1, 11))}
    assert "limited to 10 rows" in limited.preview(limited.dashboard([query]))["panel"]["view"]["notices"][0]["text"]
    assert "limited to 10 rows" in json.dumps(limited.alerts(**query))


def test_a_slow_query_is_cancelled_on_the_server_too(source, make_source):
    assert "within 1 s" in make_source(timeout=1).query(rawSql=f"SELECT {SLEEP}(61)")["error"]
    running = "pg_stat_activity WHERE query" if POSTGRES else "information_schema.processlist WHERE info"
    wait_until(lambda: not table(source, f"SELECT 1 FROM {running} = 'SELECT {SLEEP}(61)'"), 30, "the end of the query")


def test_viewer_input_stays_a_value(node, source):
    source.api("POST", "/api/admin/users", json={"login": "viewer", "password": "a-password"})
    viewer = node.api("viewer", "a-password")

    def shown(sql, typed):
        dashboard = source.dashboard([{"rawSql": sql, "format": "table"}], [{"name": "v", "type": "textbox"}])
        source.api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True})
        return json.dumps(lines_of(viewer("POST", f"/api/dashboards/uid/{source.uid}/view", json={"variables": {"v": [typed]}}))["panel"])

    typed = "\\' OR \"1\"; $__timeFrom() */ --\n$$\\"
    own = ["E'$v'", "$a$'$a$, '$v'", "/* /* */ ' */ '$v'"] if POSTGRES else ['"$v"', "1 AS `'`, '$v'", "# '\n'$v'", "'\\'', '$v'"]
    for place in ["'$v'", "${v:sqlstring}", "${v:singlequote}", "'${v:raw}'", "-- it's $v\n'$v'", *own]:
        assert json.dumps(typed) in shown(f"SELECT {place} AS w", typed), place
    for place in ["$v", "${v:raw}", *(['"$v"', "$$ $v $$"] if POSTGRES else ["`$v`", "'\\$v'"])]:
        assert "untrustedVariable" in shown(f"SELECT {place} FROM loads", "host"), place
    assert '"3.5' in shown("SELECT busy FROM loads LIMIT $v", "3")


def test_any_two_special_characters_round_trip(source):
    marks = ["'", '"', "\\", "`", "$$", ";", "-- ", "/*", "*/", "#", "\n", "\u02bc"]
    values = {f"v{i}": [first + second] for i, (first, second) in enumerate(itertools.product(marks, marks))}
    sql = "SELECT " + ", ".join(f"'${name}' AS {name}" for name in values)
    dashboard = source.dashboard([{"rawSql": sql, "format": "table"}], [{"name": name, "type": "textbox"} for name in values])
    [[frame]] = source.preview(dashboard, variables=values, stages=True)["stages"]["stages"]
    assert columns_of(frame) == values


def test_the_columns_of_a_variable_are_its_properties(source):
    site = {"name": "site", "type": "query", "regex": "/(7)/", "query": "SELECT 'Shop' AS __text, 70 AS __value, 'it''s' AS Env"}
    assert source.shown({"rawSql": "SELECT '${site.env}' AS env", "format": "table"}, site) == {"env": ["it's"]}


def test_variables_annotations_and_rules_can_query_too(source):
    assert source.options("SELECT host FROM loads") == {"a": "a", "b": "b"}
    assert source.options({"rawSql": "SELECT 'big' AS __text, 9007199254740993 AS __value"}) == {"big": "9007199254740993"}
    assert source.options({"rawSql": "SELECT 'Berlin' AS city, 7 AS id",
                           "meta": {"textField": "city", "valueField": "id"}}) == {"Berlin": "7"}
    assert list(source.options("SELECT at, busy > 5 FROM loads WHERE host = 'b'")) == [str(BEGIN + MINUTE), "true" if POSTGRES else "1"]
    [event] = source.events(
        target={"rawSql": "SELECT $__time(at), 1700000220 AS timeend, host AS text, 'x, y' AS tags FROM loads WHERE busy > 5"}
    )
    assert (event["time"], event["timeEnd"], event["text"], event["tags"]) == (BEGIN + MINUTE, BEGIN + 2 * MINUTE, "b", ["x", "y"])
    assert source.states(rawSql=LOADS) == {"a": "Normal", "b": "Alerting"}


def test_tls_verifies_ca_and_host_name(make_source):
    verified = {"sslmode": "verify-full", "tlsAuthWithCACert": True}
    authority = {"tlsCACert": pathlib.Path(os.environ["MD_TEST_TLS_CA"]).read_text()}
    assert make_source(secrets=authority, **verified).health() == make_source(sslmode="require",
                                                                              tlsSkipVerify=True).health() == "Database Connection OK"
    assert "certificate" in make_source(**verified).health()
    assert "certificate" in make_source(f"localhost:{make_source.port}", secrets=authority, **verified).health()


def test_the_health_check_reports_the_problem(make_source, tmp_path):
    assert "absent" in make_source(database="absent").health()
    assert "user is empty" in make_source(user="").health()
    assert "expected host:port" in make_source(str(tmp_path)).health()


def test_a_closed_port_has_a_reason(node, make_source):
    assert "could not be reached" in make_source(f"127.0.0.1:{free_port()}").health()
    wait_until(lambda: "connection refused" in node.text(), 30, "the reason in the log")


def test_the_allow_list_applies_to_databases(make_node, make_source):
    guarded = make_node(**{"security.data_source_proxy_whitelist": f"localhost:{make_source.port}"}).start()
    assert "could not be reached" in SourceClient(guarded, "postgres" if POSTGRES else "mysql", f"127.0.0.1:{make_source.port}",
                                                  user="any").health()
