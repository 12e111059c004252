"""ssl_mode means the same on each database and with each version of its client library."""
import os
import urllib.parse

import pytest
from faultproxy import FaultProxy


@pytest.mark.only_on("postgres", "mysql")
def test_only_verify_full_checks_the_name_of_the_server(make_node):
    node = make_node(**{"database.ca_cert_path": os.environ["MD_TEST_TLS_CA"]})
    url = urllib.parse.urlsplit(node.settings["database.url"])

    def connects(mode, address):
        node.settings["database.url"] = url._replace(netloc=f"{url.username}@{address}", query=f"sslmode={mode}").geturl()
        return node.run("migrate").returncode == 0

    # The certificate names only 127.0.0.1, which MariaDB's library also treats as a special case.
    with FaultProxy(url.port, host="127.0.0.2") as proxy:
        modes = ["disable", "require", "verify-ca", "verify-full"]
        assert [mode for mode in modes if not connects(mode, f"127.0.0.2:{proxy.port}")] == ["verify-full"]
    assert connects("verify-full", f"127.0.0.1:{url.port}")
