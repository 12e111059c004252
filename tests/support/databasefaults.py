"""Faults of an OutageCluster's database that leave its heartbeats and most statements working. Each lasts for a `with`."""
import contextlib
import time


@contextlib.contextmanager
def closed_history(outage):
    """The state history takes old rows, but no new ones. On PostgreSQL they fail as on a damaged index page, and on MariaDB they wait."""
    cluster, hour_ago = outage.cluster, int(time.time() - 3600) * 1000
    if cluster.server.kind == "postgres":
        cluster.sql("CREATE FUNCTION damaged() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE index_corrupted; END';"
                    f" CREATE TRIGGER damaged BEFORE INSERT ON alert_transition FOR EACH ROW WHEN (NEW.tick > {hour_ago})"
                    " EXECUTE FUNCTION damaged()")
        yield
        cluster.sql("DROP FUNCTION damaged CASCADE")
        return
    cluster.sql("INSERT INTO alert_transition (org_id, rule_uid, labels_hash, tick, from_state, to_state, reason, value)"
                f" SELECT 1, 'earlier', '0000000000000000', {hour_ago} - seq, 'Normal', 'Pending', '', '' FROM seq_1_to_10")
    read_newest = f"SELECT COUNT(*) INTO @n FROM alert_transition FORCE INDEX (alert_transition_tick) WHERE tick > {hour_ago}"
    with cluster.server.session(f"BEGIN; {read_newest} LOCK IN SHARE MODE", cluster.database):
        yield


@contextlib.contextmanager
def refused_history(outage, error, at_commit):
    """PostgreSQL only: each new row of the state history fails with that condition."""
    outage.cluster.sql(f"CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE {error}; END';"
                       f" CREATE CONSTRAINT TRIGGER refuse AFTER INSERT ON alert_transition {'INITIALLY DEFERRED' * at_commit}"
                       " FOR EACH ROW WHEN (NEW.tick > 0) EXECUTE FUNCTION refuse()")
    yield
    outage.cluster.sql("DROP FUNCTION refuse CASCADE")


def locked_rows(outage, *updates, with_gaps=False):
    """`with_gaps` is for MariaDB, whose default isolation also keeps others from adding rows next to those."""
    begin = "BEGIN" if with_gaps or outage.cluster.server.kind == "postgres" else "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; BEGIN"
    return outage.cluster.server.session("; ".join([begin, *updates]), outage.cluster.database)


def locked_states(outage, rules, table="alert_rule_state", with_gaps=False):
    updates = (f"UPDATE {table} SET last_tick = last_tick WHERE org_id = 1 AND rule_uid = '{rule}'" for rule in rules)
    return locked_rows(outage, *updates, with_gaps=with_gaps)


@contextlib.contextmanager
def stalled_table(outage, table):
    """Statements that name the table get no response. The cluster needs `shows_statements`."""
    for link in outage.links.values():
        link.stalls_at = table.encode()
    yield
    for link in outage.links.values():
        link.restore()


def copy_rows(outage, source, target):
    """The statement, which keeps their ids."""
    return f"INSERT INTO {target} {'OVERRIDING SYSTEM VALUE' * (outage.cluster.server.kind == 'postgres')} SELECT * FROM {source}"


@contextlib.contextmanager
def late_rows(outage, table):
    """As in a restore: the nodes find the database empty, and then with all its tables and keys. The rows of `table` come at the end."""
    sql = outage.cluster.sql
    outage.wait_for_copies()
    sql("ALTER TABLE schema_state RENAME TO not_restored")
    outage.sender()
    sql(f"CREATE TABLE late_rows AS SELECT * FROM {table}; DELETE FROM {table}")
    sql("ALTER TABLE not_restored RENAME TO schema_state")
    yield
    sql(f"{copy_rows(outage, 'late_rows', table)}; DROP TABLE late_rows")
