"""A real PostgreSQL standby."""
import contextlib
import pathlib
import subprocess

import databases
from cluster import own_database_server


@contextlib.contextmanager
def standby_of(primary):
    with own_database_server("postgres") as standby:
        data = pathlib.Path(standby.sql("SHOW data_directory")[0][0])
        standby.stop()
        data.rename(data.with_name("unused"))
        subprocess.run(["pg_basebackup", "-h", "127.0.0.1", "-p", str(primary.port), "-U", "postgres", "-R", "-c", "fast", "-D", data],
                       user=databases.account_of(databases.Postgres), cwd=data.parent, check=True)
        yield standby.start()
