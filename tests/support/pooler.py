"""A real PgBouncer."""
import contextlib
import shutil

import databases
from cluster import roomy_folder
from ports import accepts, free_port, wait_until
from processes import Process


@contextlib.contextmanager
def pgbouncer(server_port, user, password="", mode="transaction", size=40):
    """Its port."""
    folder, port = roomy_folder("mdash-pooler-"), free_port()
    (folder / "users").write_text(f'"{user}" "{password}"\n')
    (folder / "ini").write_text(
        f"[databases]\n* = host=127.0.0.1 port={server_port}\n[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {port}\n"
        f"unix_socket_dir =\nauth_type = {'plain' if password else 'trust'}\nauth_file = {folder}/users\npool_mode = {mode}\n"
        f"default_pool_size = {size}\nignore_startup_parameters = extra_float_digits,options\n")
    pooler = Process(["pgbouncer", folder / "ini"], folder / "log", user=databases.account_of(databases.Postgres))
    try:
        pooler.start()
        wait_until(lambda: accepts(port), 10, f"PgBouncer: {pooler.text()}")
        yield port
    finally:
        pooler.kill()
        shutil.rmtree(folder)
