-- items is a JSON array of {type, value, title}.
CREATE TABLE playlist (
  id {serial}, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, name VARCHAR(255) NOT NULL, shown_for VARCHAR(40) NOT NULL,
  items {text} NOT NULL, version INTEGER NOT NULL, created_at BIGINT NOT NULL, updated_at BIGINT NOT NULL);
CREATE UNIQUE INDEX playlist_uid ON playlist (org_id, uid);
CREATE INDEX playlist_name ON playlist (org_id, name, id);

-- Keys and tokens are found by their SHA-256; lists show them from the sealed copy. dashboard_id: of which it was taken, or 0.
CREATE TABLE dashboard_snapshot (
  id {serial}, org_id BIGINT NOT NULL, user_id BIGINT NOT NULL, dashboard_id BIGINT NOT NULL, name VARCHAR(255) NOT NULL,
  key_hash CHAR(64) NOT NULL, delete_key_hash CHAR(64) NOT NULL, sealed_key {bytes} NOT NULL,
  created_at BIGINT NOT NULL, expires_at BIGINT NOT NULL, data {text} NOT NULL);
CREATE UNIQUE INDEX dashboard_snapshot_key ON dashboard_snapshot (key_hash);
CREATE UNIQUE INDEX dashboard_snapshot_delete_key ON dashboard_snapshot (delete_key_hash);
CREATE INDEX dashboard_snapshot_org ON dashboard_snapshot (org_id, id, expires_at, user_id);
CREATE INDEX dashboard_snapshot_expiry ON dashboard_snapshot (expires_at);

CREATE TABLE public_dashboard (
  dashboard_id BIGINT NOT NULL PRIMARY KEY, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL,
  token_hash CHAR(64) NOT NULL, sealed_token {bytes} NOT NULL,
  is_enabled SMALLINT NOT NULL, shows_annotations SMALLINT NOT NULL, selects_time SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
CREATE UNIQUE INDEX public_dashboard_uid ON public_dashboard (org_id, uid);
CREATE UNIQUE INDEX public_dashboard_token ON public_dashboard (token_hash);
