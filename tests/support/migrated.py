"""Databases that already have the schema. Cloning one costs a fraction of the migrations, which run once in each test process."""
import functools
import pathlib
import sqlite3
import subprocess
import urllib.parse
import uuid

from databases import postgres_program
from node import Node


def client_of(url: str, mysql_program: str = "mariadb") -> list[str]:
    parts = urllib.parse.urlsplit(url)
    if parts.scheme.startswith("postgres"):
        return [postgres_program("psql"), "-Xq", "-v", "ON_ERROR_STOP=1", url]
    # With TLS, the client spends most of its time reading the system's certificates.
    return [mysql_program, "--no-defaults", "--skip-ssl", "--default-character-set=utf8mb4", "-h", "127.0.0.1", "-P", str(parts.port),
            "-u", parts.username or "root", parts.path[1:]]


def run_script(url: str, script: str) -> None:
    done = subprocess.run(client_of(url), input=script, capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done.stderr


def with_database(server_url: str, name: str) -> str:
    return urllib.parse.urlsplit(server_url)._replace(path="/" + name).geturl()


def migrate(node: Node) -> Node:
    done = node.run("migrate")
    assert done.returncode == 0, done.stderr
    return node


def new_cluster_id() -> str:
    return f"UPDATE schema_state SET cluster_id = '{uuid.uuid4().hex}';"


@functools.cache
def sqlite_template() -> bytes:
    node = migrate(Node())
    content = (node.folder / "data/metrics-dashboard.db").read_bytes()
    node.remove()
    return content


def clone_sqlite(file: pathlib.Path) -> None:
    file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    file.touch(0o600)
    file.write_bytes(sqlite_template())
    database = sqlite3.connect(file)
    database.executescript(new_cluster_id())
    database.close()


@functools.cache
def postgres_template(server_url: str) -> str:
    """Its tables belong to the role of the same name."""
    name = "template_" + uuid.uuid4().hex[:12]
    run_script(server_url, f"CREATE ROLE {name} LOGIN; CREATE DATABASE {name};\n\\c {name}\nGRANT CREATE ON SCHEMA public TO {name}")
    parts = urllib.parse.urlsplit(with_database(server_url, name))
    migrate(Node(parts._replace(netloc=f"{name}@{parts.hostname}:{parts.port}").geturl())).remove()
    return name


@functools.cache
def mysql_template(server_url: str) -> str:
    """The statements that create it."""
    name = "template_" + uuid.uuid4().hex[:12]
    run_script(server_url, f"CREATE DATABASE {name}")
    migrate(Node(with_database(server_url, name))).remove()
    dump = [*client_of(with_database(server_url, name), "mariadb-dump"), "--compact"]
    return subprocess.run(dump, capture_output=True, text=True, check=True, timeout=120).stdout


def clone_on_server(server_url: str, name: str, create: str, owner: str = "postgres") -> None:
    """`server_url` is an administrator's. `create` is the script that creates the database `name`; for PostgreSQL, from template0."""
    if server_url.startswith("postgres"):
        template = postgres_template(server_url)
        create = create.replace("TEMPLATE template0", f"TEMPLATE {template} STRATEGY FILE_COPY")
        run_script(server_url, f"{create};\n\\c {name}\nREASSIGN OWNED BY {template} TO {owner}; {new_cluster_id()}")
    else:
        run_script(server_url, f"{create.rstrip().rstrip(';')}; USE {name}; SET foreign_key_checks = 0;\n"
                               f"{mysql_template(server_url)}{new_cluster_id()}")
