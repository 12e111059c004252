-- Rules may share a title in a folder. Release 2 reads and evaluates such rules, so the index need not wait for the contract phase.
DROP INDEX alert_rule_title {of alert_rule};
