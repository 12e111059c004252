"""The program with stored profiles."""
import contextlib

from certificates import make_certificates
from conftest import CONSOLE, environment_in, write_profiles
from ports import accepts, free_port, wait_until
from processes import Process


@contextlib.contextmanager
def running(command, log, environment=None):
    process = Process(command, log, environment=environment or {}).start()
    try:
        yield process
    finally:
        process.kill()


def test_a_profile_brings_its_nodes_its_authority_and_its_client_certificate(console, node, tmp_path):
    make_certificates(tmp_path)
    both, authority, port = tmp_path / "both.pem", str(tmp_path / "ca.pem"), free_port()
    both.write_text((tmp_path / "server.pem").read_text() + (tmp_path / "server.key").read_text())
    (tmp_path / "haproxy.cfg").write_text(
        f"global\n maxconn 50\nlisten one\n timeout client 9s\n timeout server 9s\n timeout connect 9s\n"
        f" bind 127.0.0.1:{port} ssl crt {both} ca-file {authority} verify required\n server node 127.0.0.1:{node.port}\n")
    nodes = [f"https://127.0.0.1:{port}"]
    write_profiles(tmp_path,
                   {"name": "whole", "nodes": [f"https://127.0.0.1:{free_port()}", *nodes], "authorityFile": authority, "certificateFile": str(both)},
                   {"name": "no authority", "nodes": nodes, "certificateFile": str(both)},
                   {"name": "no certificate", "nodes": nodes, "authorityFile": authority},
                   {"name": "no key", "nodes": nodes, "certificateFile": authority})

    def said(profile):
        done = console("--profile", profile, "--readonly", "--page", "users", "--user", "admin", "--password-file", tmp_path / "password",
                       "--picture", tmp_path / "page.png")
        assert done.returncode == (1 if done.stderr else 0)
        return done.stderr

    with running(["haproxy", "-db", "-f", str(tmp_path / "haproxy.cfg")], tmp_path / "haproxy.log"):
        wait_until(lambda: accepts(port), 10, "HAProxy listens")
        assert said("whole") == ""
        assert "Nobody vouches" in said("no authority")
        assert f"127.0.0.1:{port}" in said("no certificate")
        assert "ca.pem holds no private key" in said("no key")


def test_it_rings_for_the_cluster_of_which_no_node_answers(node, tmp_path):
    write_profiles(tmp_path, {"name": "well", "nodes": [node.url], "isWatched": True},
                   {"name": "gone", "nodes": [f"127.0.0.1:{free_port()}"], "environment": "production", "isWatched": True})
    with running([CONSOLE, "--tray"], tmp_path / "console.log", environment_in(tmp_path)) as window:
        wait_until(lambda: "gone: No node answers. Nothing listens at 127.0.0.1" in window.text(), 20, "the ring")
        assert "well:" not in window.text()
