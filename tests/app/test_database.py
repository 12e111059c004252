"""The steps of tst_database.cpp."""
from cluster import own_database_server
from conftest import begin_step, finish
from node import Node


def test_the_database_is_checked_and_migrated(tmp_path):
    node = Node(settings={"database.migration_api_enabled": "true"})
    try:
        with own_database_server("postgres") as server:
            finish(begin_step("database", "theDatabaseIsCheckedAndMigrated", node.start(), tmp_path,
                              MDASH_TARGET=server.url(server.make_database())))
    finally:
        node.remove()
