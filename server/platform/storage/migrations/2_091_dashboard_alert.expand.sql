-- A panel's `alert` block (settings) and the rule that was made of it. basis: changes with the organisation's data sources and contact
-- points, which the rule names.
CREATE TABLE dashboard_alert (
  dashboard_id BIGINT NOT NULL,
  panel_id BIGINT NOT NULL,
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL,
  settings {text} NOT NULL,
  basis BIGINT NOT NULL,
  PRIMARY KEY (dashboard_id, panel_id));
CREATE INDEX dashboard_alert_rule ON dashboard_alert (org_id, rule_uid);

-- Up to which change an organisation's dashboards were searched for alerts: nodes that know none save dashboards too.
CREATE TABLE dashboard_alert_search (
  org_id BIGINT NOT NULL PRIMARY KEY,
  changed_seq BIGINT NOT NULL,
  dashboard_id BIGINT NOT NULL);

-- What a notification channel has beyond the integration of the same uid. The row outlives it, so that its number never means another.
CREATE TABLE alert_channel (
  org_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  channel_no BIGINT NOT NULL,
  is_default SMALLINT NOT NULL,
  reminder_ms BIGINT NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL,
  PRIMARY KEY (org_id, uid));
