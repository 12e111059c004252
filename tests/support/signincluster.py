"""Three nodes behind HAProxy that sign users in through oidc-provider and slapd, for the browser and console tests.

At the provider, olga is an editor. In the directory, ann is an editor and bob is in no mapped group.
The logins kim and ole exist both locally and at the provider.

As a program, it prints the URLs as a line of JSON and runs until its input is closed.
"""
import contextlib
import json
import sys

from cluster import Cluster, own_database_server
from node import PASSWORD
from oidcprovider import OidcProvider
from slapd import Slapd

ACCOUNTS = {"olga": {"name": "Olga Example", "groups": ["staff", "editors"]}, "kim": {"groups": ["staff"]}, "ole": {"groups": ["staff"]}}


@contextlib.contextmanager
def sign_in_cluster():
    """Yields the cluster and the provider."""
    with (own_database_server("postgres") as server, Cluster(server, start=False) as cluster,
          OidcProvider(cluster.url, ACCOUNTS) as provider, Slapd() as directory):
        directory.add_user("ann", ["editors"])
        directory.add_user("bob", [])
        settings = directory.settings() | provider.settings(
            name="Example ID", allowed_groups="staff", role_attribute_path="contains(groups[*], 'editors') && 'Editor' || 'Viewer'",
            signout_redirect_url=f"{provider.url}/session/end?post_logout_redirect_uri={cluster.url}/login")
        for node in cluster.nodes:
            node.settings |= settings | {"users.default_theme": "system", "users.login_hint": "Directory login"}
        cluster.start()
        for login in ("kim", "ole"):
            cluster.nodes[0].api()("POST", "/api/admin/users", json={"login": login, "password": PASSWORD}).raise_for_status()
        yield cluster, provider


if __name__ == "__main__":
    with sign_in_cluster() as (running, oidc):
        print(json.dumps({"url": running.url, "node": running.nodes[0].url, "provider": oidc.url, "password": PASSWORD}), flush=True)
        sys.stdin.read()
