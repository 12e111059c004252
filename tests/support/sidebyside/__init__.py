"""Runs the same rules, routes and silences in a cluster and in Debian's Prometheus and Alertmanager, and compares the notifications."""
