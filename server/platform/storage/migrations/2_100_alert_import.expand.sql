-- Alerting that came from another system: imports, received alerts, and the trial beside it.

-- Whoever writes an organisation's received alerts or its trial holds the lock of this row.
CREATE TABLE alert_origin (
  org_id BIGINT NOT NULL PRIMARY KEY,
  kept_trial BIGINT NOT NULL DEFAULT 0,
  ended_trials BIGINT NOT NULL DEFAULT 0,
  trial_state VARCHAR(10) NOT NULL DEFAULT 'none',
  token_hash VARCHAR(64) NOT NULL DEFAULT '',
  started_at BIGINT NOT NULL DEFAULT 0,
  posted_at BIGINT NOT NULL DEFAULT 0,
  last_tick BIGINT NOT NULL DEFAULT 0,
  config_version BIGINT NOT NULL DEFAULT 0);
CREATE INDEX alert_origin_token ON alert_origin (token_hash);

-- Hashes of what imports wrote. What has none here was made or changed by people, and no import replaces it.
CREATE TABLE alert_imported (
  org_id BIGINT NOT NULL,
  mark CHAR(24) NOT NULL,
  PRIMARY KEY (org_id, mark));

-- Alerts that another program posted and that have not ended.
CREATE TABLE alert_received (
  org_id BIGINT NOT NULL,
  labels_hash CHAR(16) NOT NULL,
  labels {text} NOT NULL,
  annotations {text} NOT NULL,
  starts_at BIGINT NOT NULL,
  ends_at BIGINT NOT NULL,
  held_until BIGINT NOT NULL,
  look_at BIGINT NOT NULL,
  PRIMARY KEY (org_id, labels_hash));
CREATE INDEX alert_received_due ON alert_received (org_id, look_at);

-- What the old system told during a trial.
CREATE TABLE alert_trial_told (
  org_id BIGINT NOT NULL,
  mark CHAR(24) NOT NULL,
  told_at BIGINT NOT NULL,
  receiver {text} NOT NULL,
  status VARCHAR(10) NOT NULL,
  labels {text} NOT NULL,
  PRIMARY KEY (org_id, mark));
CREATE INDEX alert_trial_told_at ON alert_trial_told (org_id, told_at);
