"""check-config predicts whether a node starts, and lists what a switch from Grafana would lose."""
import contextlib
import sqlite3

import pytest

from identityproviders.oauthmock import OAuthMock
from ports import free_port

pytestmark = pytest.mark.starts_empty

on_sqlite = pytest.mark.only_on("sqlite")

OAUTH = "enabled = true\nclient_id = id\nclient_secret = hunter2\nauth_url = http://127.0.0.1/a\ntoken_url = http://127.0.0.1/t\n"
GENERIC = "[auth.generic_oauth]\n" + OAUTH
PROXY = "[auth.proxy]\nenabled = true\n"
JWT = "[auth.jwt]\nenabled = true\nheader_name = X-JWT\nusername_claim = sub\n"
NO_FORM = "[auth]\ndisable_login_form = true\n"
NO_ADMIN = "[security]\ndisable_initial_admin_creation = true\n"


def check(node, ini, *options, **environment):
    (node.folder / "metrics-dashboard.ini").write_text(ini)
    done = node.run("check-config", *options, environment=environment)
    assert "hunter2" not in done.stdout + done.stderr
    return done


@on_sqlite
@pytest.mark.parametrize("ini, note", [
    ("[analytics]\ncheck_for_updates = true\n[database]\nwal = true\n[recording_rules]\ntimeout = 30s", ""),
    (GENERIC + NO_FORM, ""),
    ("[unified_alerting]\nmax_retry_delay = 9s\ndeleted_rule_retention = 30d\nlimit_email_to_org_members = false", ""),
    ("[unified_alerting]\nrule_version_record_limit = 5", "its last 100 versions"),  # grafana-operator always sets it
    ("[auth.github]\nclient_secret = $__file{/no/such/file}\nauth_url = nowhere", ""),
    (GENERIC + NO_ADMIN, "admin sign-in-code"),
    ("[auth.anonymous]\nenabled = true\n" + NO_FORM + NO_ADMIN, "Passwords still work"),
    ("[auth.github]\nenabled = true\nclient_id = id\nclient_secret = hunter2\nallowed_domains = *", ""),
    ("[auth.basic]\npassword_policy = true\n[feature_toggles]\npublicDashboards = false", ""),
])
def test_a_configuration_that_loses_nothing_is_valid(make_node, ini, note):
    node = make_node()
    done = check(node, ini, "--strict")
    assert (done.returncode, done.stderr) == (0, "") and done.stdout.endswith("the configuration is valid\n")
    assert note in done.stdout and ("Notes:" in done.stdout) == bool(note)
    assert not (node.folder / "data").exists()


@on_sqlite
@pytest.mark.parametrize("ini, loss", [
    ("[unified_alerting]\nallowed_integrations = slack", "every type of contact point can be used"),
    ("[unified_alerting.reserved_labels]\ndisabled_labels = grafana_folder", "alerts keep the label grafana_folder"),
    ("[remote.alertmanager]\nurl = http://127.0.0.1:9\npassword = hunter2", "add an Alertmanager data source"),
])
def test_an_alerting_setting_of_grafana_is_explained_instead_of_unknown(make_node, ini, loss):
    done = check(make_node(), ini, "--strict")
    assert (done.returncode, done.stderr) == (0, "") and loss in done.stdout


@on_sqlite
@pytest.mark.parametrize("ini, reason", [
    ("[users]\nhidden_users = ana", "these users are visible"),
    (NO_FORM, "Passwords still work despite [auth] disable_login_form"),
    ("[auth]\ndisable_login = true", "Passwords still work despite [auth] disable_login,"),
    (NO_ADMIN + GENERIC + "allow_sign_up = false", "No one can sign in while the database has no users"),
    ("[auth.okta]\nenabled = true", "client_id is required"),
    ("[auth.okta]\nenabled = perhaps", "enabled = perhaps: expected true or false"),
    ("[auth.github]\nenabled = true\nclient_id = id", "client_secret is required"),
    (f"[auth.github]\n{OAUTH}allowed_organisations = acme", "did you mean auth.github.allowed_organizations?"),
    (f"[auth.gitlab]\n{OAUTH}team_ids = 1", "a restriction would not be enforced"),
    (f"[auth.azuread]\n{OAUTH}client_authentication = managed_identity", "got managed_identity"),
    (GENERIC + "allowed_domains = ['a']", "allowed_domains: expected a JSON array"),
    (GENERIC + "allowed_groups = staff", "allowed_groups also requires groups_attribute_path"),
    (GENERIC + "api_url = ftp://me:hunter2@host", "line 7: [auth.generic_oauth] api_url"),
    (GENERIC + "role_attribute_path = contains(a, ", "role_attribute_path: "),
    (GENERIC + "validate_id_token = true", "jwk_set_url or issuer_url"),
    (GENERIC + "tls_client_ca = gone.pem", "tls_client_ca: expected a readable file"),
    (PROXY, "Add this line to [auth.proxy]"),
    (PROXY + "whitelist = ::1\nheaders = X-Role", "got X-Role"),
    (JWT, "set exactly one of jwk_set_url"),
    (JWT + "key_value = hunter2", "key_value: "),
    (JWT + "expect_claims = iss", "expect_claims: expected a JSON object"),
    ("[auth.ldap]\nenabled = true\nconfig_file = gone.toml", "gone.toml"),
])
def test_strict_fails_on_a_lost_protection_or_a_sign_in_problem(make_node, ini, reason):
    done = check(make_node(), ini, "--strict")
    assert done.returncode == 1 and reason in done.stdout.partition("Lost protections")[2], done
    assert done.stdout.splitlines()[-1].startswith("the node will start, but")


@on_sqlite
@pytest.mark.parametrize("ini, reason", [
    (GENERIC + "allowed_domains = $__file{/no/such/file}", "/no/such/file"),
    (GENERIC + "allowed_domains = ${NO_SUCH_VARIABLE}", "NO_SUCH_VARIABLE, which is not set"),
    (GENERIC + "allowed_domains = ${EMPTY}", "allowed_domains is empty"),
    (PROXY + "whitelist = proxy.example.org", "expected networks"),
])
def test_an_unusable_restriction_stops_a_first_start(make_node, ini, reason):
    done = check(make_node(), ini, EMPTY="")
    assert done.returncode == 1 and "stops the first start" in done.stderr and reason in done.stderr


@on_sqlite
def test_a_public_provider_without_a_restriction_is_named(make_node):
    assert "No new users are created" in check(make_node(), "[auth.github]\nenabled = true\nclient_id = id\nclient_secret = hunter2").stdout


@on_sqlite
def test_without_strict_the_status_only_says_whether_the_node_starts(make_node):
    done = check(make_node(), PROXY, GF_USERS_HIDDEN_USERS="ana")
    assert done.returncode == 0 and done.stdout.endswith("sign-in problems: 2)\n")


@on_sqlite
def test_lost_functions_are_listed_and_logged_once(make_node):
    node = make_node()
    (node.folder / "provisioning/datasources").mkdir(parents=True)
    (node.folder / "provisioning/datasources/a.yaml").write_text(
        "datasources: [{name: Traces, type: zipkin}, {name: Metrics, type: prometheus, jsonData: {sigV4Auth: true}}]")
    node.environment = {"GF_INSTALL_PLUGINS": "grafana-piechart-panel 1.6.4, https://me:hunter2@host/p.zip;acme-panel",
                        "GF_PANELS_DISABLE_SANITIZE_HTML": "true", "GF_NO_SUCH_KEY": "hunter2", "GF_ANALYTICS_REPORTING_ENABLED": "true"}
    done = check(node, "[feature_toggles]\nenable = ngalert acmeToggle", "--strict", **node.environment)
    assert done.returncode == 0 and "valid" not in done.stdout
    for text in (done.stdout, node.start().process.text()):
        lost = ("acme-panel", "always sanitised", "GF_NO_SUCH_KEY", "acmeToggle", "the type zipkin", "sigV4Region")
        assert [text.count(words) for words in lost] == [1] * len(lost), text
        assert not [words for words in ("ANALYTICS", "ngalert", "hunter2") if words in text]
        assert "grafana-piechart-panel: the panels of this plugin are converted" in text


@on_sqlite
@pytest.mark.parametrize("directory, content, loss, status", [
    ("datasources", "datasources:\n\t- name: A", "indented with tabs", 1),
    ("datasources", "datasources: [{name: A, type: loki, jsonData: {teamHttpHeaders: {headers: {}}}}]", "teamHttpHeaders", 1),
    ("plugins", "apps: [{type: acme-app}]", "app plugins", 0),
    ("access-control", "roles: [{name: reader}]", "roles are not created", 1),
])
def test_provisioning_files_without_effect_are_listed(make_node, directory, content, loss, status):
    node = make_node()
    (node.folder / "provisioning" / directory).mkdir(parents=True)
    (node.folder / "provisioning" / directory / "a.yaml").write_text(content)
    done = check(node, "", "--strict")
    assert done.returncode == status and loss in done.stdout


@on_sqlite
@pytest.mark.parametrize("name, reason", [("secret_key", "is corrupt"), ("node-id", "not a valid UUID"),
                                          ("metrics-dashboard.db", "database")])
def test_a_corrupt_file_fails_as_the_start_does(make_node, name, reason):
    node = make_node(**{"security.secret_key": ""})
    (node.folder / "data").mkdir()
    (node.folder / "data" / name).write_text("not what is expected")
    for done in (node.run("check-config"), node.run("serve")):
        assert done.returncode == 1 and reason in done.stderr


@on_sqlite
def test_the_database_file_of_grafana_is_refused_and_not_changed(make_node, tmp_path):
    path = tmp_path / "grafana.db"
    with contextlib.closing(sqlite3.connect(path)) as database:
        database.execute("CREATE TABLE org (id INTEGER)")
    before = path.read_bytes()
    done = make_node(**{"database.path": path}).run("check-config")
    assert done.returncode == 1 and "import-database" in done.stderr and path.read_bytes() == before


@on_sqlite
def test_only_connect_needs_the_database_server(make_node):
    node = make_node(**{"database.url": f"postgres://me:hunter2@127.0.0.1:{free_port()}/name"})
    assert [check(node, "", *options).returncode for options in ([], ["--connect"])] == [0, 1]


def test_connect_checks_the_stored_providers_and_the_secret_key(make_node):
    node = make_node()
    assert check(node, "", "--connect", "--strict").returncode == 0
    with OAuthMock() as provider:
        provider.store(node.start())
        done = check(node, NO_FORM, "--connect", "--strict")
        assert done.returncode == 0 and provider.keys()["token_url"] in done.stdout, done
        assert "admin_password: applies only to a new database" in done.stdout
        provider.store(node, token_url=f"http://127.0.0.1:{free_port()}/token")
        done = check(node, "", "--connect")
        assert done.returncode == 0 and done.stdout.endswith("sign-in problems: 1)\n"), done
    node.settings["security.secret_key"] = "another-key-0123456789abcdef"
    done = check(node, "", "--connect")
    assert done.returncode == 1 and "secret_key differs" in done.stderr
