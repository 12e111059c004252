"""The console with stored profiles."""
from sampledata.certificates import make_certificates
from conftest import CONSOLE, mutual_tls_balancer, environment_in, running, write_profiles
from ports import free_port, wait_until


def test_a_profile_supplies_nodes_ca_and_client_certificate(console, node, tmp_path):
    make_certificates(tmp_path)
    both, authority = str(tmp_path / "both.pem"), str(tmp_path / "ca.pem")

    def error_output(profile):
        done = console("--profile", profile, "--readonly", "--page", "users", "--user", "admin", "--password-file", tmp_path / "password",
                       "--screenshot", tmp_path / "page.png")
        assert done.returncode == (1 if done.stderr else 0)
        return done.stderr

    with mutual_tls_balancer(node, tmp_path) as url:
        write_profiles(tmp_path,
                       {"name": "whole", "nodes": [f"https://127.0.0.1:{free_port()}", url], "authorityFile": authority,
                        "certificateFile": both},
                       {"name": "no authority", "nodes": [url], "certificateFile": both},
                       {"name": "no certificate", "nodes": [url], "authorityFile": authority},
                       {"name": "no key", "nodes": [url], "certificateFile": authority})
        assert error_output("whole") == ""
        assert "is not trusted" in error_output("no authority")
        assert url.removeprefix("https://") in error_output("no certificate")
        assert "ca.pem contains no private key" in error_output("no key")


def test_a_desktop_notification_is_shown_for_an_unreachable_cluster(node, tmp_path):
    write_profiles(tmp_path, {"name": "well", "nodes": [node.url], "isWatched": True},
                   {"name": "gone", "nodes": [f"127.0.0.1:{free_port()}"], "environment": "production", "isWatched": True})
    with running([CONSOLE, "--tray"], tmp_path / "console.log", environment_in(tmp_path)) as window:
        wait_until(lambda: "gone: No node is responding. Connection refused by 127.0.0.1" in window.text(), 20, "the ring")
        assert "well:" not in window.text()
