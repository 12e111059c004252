"""ssl_mode means the same on each database and with each version of its client library."""
import os
import urllib.parse

import pytest

from apiclients.maintenance import wait_for_check
from sampledata.certificates import make_certificates
from proxies.faultproxy import FaultProxy
from proxies.mysqlproxy import MysqlProxy
from sourceclient import SourceClient

MODES_WITH_TLS = ["require", "verify-ca", "verify-full"]


def url_with(url, mode, address):
    return url._replace(netloc=f"{url.username}@{address}", query=f"sslmode={mode}").geturl()


def migrate(node, url, mode, address):
    node.settings["database.url"] = url_with(url, mode, address)
    return node.run("migrate")


@pytest.mark.only_on("postgres", "mysql")
def test_only_verify_full_checks_the_name_of_the_server(make_node):
    node = make_node(**{"database.ca_cert_path": os.environ["MD_TEST_TLS_CA"]})
    url = urllib.parse.urlsplit(node.settings["database.url"])

    def connects(mode, address):
        return migrate(node, url, mode, address).returncode == 0

    # The certificate names only 127.0.0.1, which MariaDB's library also treats as a special case.
    with FaultProxy(url.port, host="127.0.0.2") as proxy:
        modes = ["disable", "require", "verify-ca", "verify-full"]
        assert [mode for mode in modes if not connects(mode, f"127.0.0.2:{proxy.port}")] == ["verify-full"]
    assert connects("verify-full", f"127.0.0.1:{url.port}")


@pytest.mark.only_on("mysql")
def test_no_credential_is_sent_to_a_peer_without_tls_even_if_the_server_behind_it_has_tls(make_node):
    node = make_node(**{"database.ca_cert_path": os.environ["MD_TEST_TLS_CA"]}).start()
    url = urllib.parse.urlsplit(node.settings["database.url"])
    with MysqlProxy(url.port) as proxy:
        address = f"127.0.0.1:{proxy.port}"
        for mode in MODES_WITH_TLS:
            imported = node.run("import-database", "--from", url_with(url, mode, address))
            assert imported.returncode == 1 and "SSL is required" in imported.stderr, mode
        source = SourceClient(node, "mysql", address, user=url.username, jsonData={"database": url.path[1:], "tlsSkipVerify": True})
        assert "SSL is required" in source.health()
        for mode in MODES_WITH_TLS:
            migrated = migrate(node, url, mode, address)
            assert migrated.returncode == 1 and "SSL is required" in migrated.stderr, mode
        assert proxy.unencrypted == []
        assert migrate(node, url, "prefer", address).returncode == 0 and proxy.unencrypted


@pytest.mark.only_on("mysql")
@pytest.mark.parametrize("is_trusted, accepting", [(True, MODES_WITH_TLS), (False, ["require"])])
def test_the_certificate_of_a_proxy_counts_even_if_the_server_behind_it_has_no_tls(make_node, tmp_path, is_trusted, accepting):
    make_certificates(tmp_path)
    node = make_node(**{"database.ca_cert_path": tmp_path / "ca.pem" if is_trusted else os.environ["MD_TEST_TLS_CA"]})
    url = urllib.parse.urlsplit(node.settings["database.url"])
    with MysqlProxy(url.port, tmp_path) as proxy:
        assert [mode for mode in MODES_WITH_TLS if migrate(node, url, mode, f"127.0.0.1:{proxy.port}").returncode == 0] == accepting
        assert proxy.unencrypted == []


@pytest.mark.only_on("mysql")
def test_the_check_reads_the_expiry_of_a_proxys_certificate(make_node, tmp_path):
    make_certificates(tmp_path, days=2)
    node = make_node(**{"database.ca_cert_path": str(tmp_path / "ca.pem")})
    url = urllib.parse.urlsplit(node.settings["database.url"])
    with MysqlProxy(url.port, tmp_path) as proxy:
        node.settings["database.url"] = url_with(url, "verify-ca", f"127.0.0.1:{proxy.port}")
        wait_for_check(node.start(), "database-certificate", "bad", "The certificate expires on")
        node.kill()


@pytest.mark.only_on("postgres", "mysql")
def test_a_ca_alone_means_verify_full(make_node):
    node = make_node(**{"database.ca_cert_path": os.environ["MD_TEST_TLS_CA"]})
    url = urllib.parse.urlsplit(node.settings["database.url"])
    with FaultProxy(url.port, host="127.0.0.2") as proxy:
        for address, code in ((f"127.0.0.2:{proxy.port}", 1), (f"127.0.0.1:{url.port}", 0)):
            node.settings["database.url"] = url._replace(netloc=f"{url.username}@{address}", query="").geturl()
            assert node.run("migrate").returncode == code
