-- What rows of alert_rule were before they were changed or deleted. With deleted_at above 0 the rule is in the bin.
CREATE TABLE alert_rule_version (
  rule_id BIGINT NOT NULL,
  org_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  folder_uid VARCHAR(40) NOT NULL,
  folder_title VARCHAR(255) NOT NULL,
  rule_group VARCHAR(190) NOT NULL,
  group_index INTEGER NOT NULL,
  interval_s INTEGER NOT NULL,
  title VARCHAR(190) NOT NULL,
  is_paused SMALLINT NOT NULL,
  version INTEGER NOT NULL,
  provenance VARCHAR(10) NOT NULL,
  dashboard_uid VARCHAR(40) NOT NULL,
  panel_id BIGINT NOT NULL,
  updated_at BIGINT NOT NULL,
  definition {text} NOT NULL,
  updated_by VARCHAR(190) NOT NULL,
  deleted_at BIGINT NOT NULL,
  deleted_by VARCHAR(190) NOT NULL,
  PRIMARY KEY (rule_id, version));
CREATE INDEX alert_rule_version_bin ON alert_rule_version (org_id, deleted_at);
CREATE INDEX alert_rule_dashboard ON alert_rule (org_id, dashboard_uid);
