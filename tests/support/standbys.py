"""Real standbys of PostgreSQL, MariaDB and MySQL."""
import contextlib
import itertools
import pathlib
import subprocess

import databases
from cluster import own_database_server
from ports import wait_until

_server_ids = itertools.count(1)


def run_as_postgres(program, *arguments, folder):
    subprocess.run([databases.postgres_program(program), *map(str, arguments)], user=databases.account_of(databases.Postgres), cwd=folder,
                   check=True, stdout=subprocess.DEVNULL)


def data_directory(server) -> pathlib.Path:
    return server.process.folder / "data"


def replicating_server(kind):
    """As own_database_server(), and fit to have standbys."""
    options = ["-c", "wal_log_hints=on", "-c", "full_page_writes=on", "-c", "wal_keep_size=256MB"] if kind == "postgres" else [
        "--log-bin=changes", "--log-slave-updates", "--skip-slave-start", f"--server-id={next(_server_ids)}"]
    return own_database_server(kind, options)


def is_mariadb(server) -> bool:
    return "MariaDB" in server.sql("SELECT VERSION()")[0][0]


@contextlib.contextmanager
def standby_of(primary):
    """For MariaDB and MySQL, `primary` must be a replicating_server()."""
    with replicating_server(primary.kind) as standby:
        if primary.kind == "postgres":
            data = data_directory(standby)
            standby.stop()
            data.rename(data.with_name("unused"))
            run_as_postgres("pg_basebackup", "-h", "127.0.0.1", "-p", primary.port, "-U", "postgres", "-R", "-c", "fast", "-D", data,
                            folder=data.parent)
            standby.start()
        elif is_mariadb(primary):
            standby.sql(f"CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = {primary.port}, MASTER_USER = 'root';"
                        " SET GLOBAL read_only = ON; START SLAVE")
        else:
            standby.sql(f"CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = {primary.port}, SOURCE_USER = 'root';"
                        " SET GLOBAL read_only = ON; START REPLICA")
        yield standby


def promote(standby):
    standby.sql("SELECT pg_promote()" if standby.kind == "postgres" else "STOP REPLICA; RESET REPLICA ALL; SET GLOBAL read_only = OFF")


def set_read_only(server, state):
    if server.kind == "mysql":
        server.sql(f"SET GLOBAL read_only = {state}")
    else:
        server.sql(f"ALTER SYSTEM SET default_transaction_read_only = {state}")
        server.sql("SELECT pg_reload_conf()")


def wait_for_row(server, database, query):
    def has_it():
        with contextlib.suppress(AssertionError):  # the table has not arrived yet
            return server.sql(query, database)
    wait_until(has_it, 60, f"the standby has: {query}", 0.2)
