"""Which databases an HTTP test runs on. MD_TEST_MATRIX chooses among three matrices:

full      every database that the test supports; also what pytest uses without the variable
default   the same, but a test that is marked `once_on` runs only there
once      one database for each test
"""
FULL = "full"
DATABASES = ("sqlite", "postgres", "mysql")


def databases_for(test, matrix: str) -> list[str]:
    assert matrix in (FULL, "default", "once"), f'MD_TEST_MATRIX is "{matrix}": expected full, default or once'
    supported = DATABASES[1:] if test.path.name.startswith("test_cluster_") else DATABASES
    supported = [database for database in supported if all(database in mark.args for mark in test.iter_markers("only_on"))]
    marked = [database for mark in test.iter_markers("once_on") for database in mark.args if database in supported]
    if matrix == FULL:
        return supported
    return marked or (supported[:1] if matrix == "once" else supported)
