-- The organisation's content number of the save; empty in versions that older programs wrote.
ALTER TABLE dashboard_version ADD COLUMN changed_seq BIGINT;

-- Labels and annotations, each a JSON object of texts. kind: 1 a folder, 2 a dashboard, 3 a playlist. revision counts the writes of the row.
CREATE TABLE resource_metadata (
  kind SMALLINT NOT NULL, object_id BIGINT NOT NULL, org_id BIGINT NOT NULL, revision BIGINT NOT NULL,
  labels {text} NOT NULL, annotations {text} NOT NULL, PRIMARY KEY (kind, object_id));
CREATE INDEX resource_metadata_org ON resource_metadata (org_id);

-- States that folders, playlists and deleted dashboards had; those with is_deletion are the trash.
-- is_restricted: roles had other rights on it than their defaults, which is forgotten elsewhere once it is deleted.
CREATE TABLE content_change (
  id {serial}, org_id BIGINT NOT NULL, kind SMALLINT NOT NULL, object_id BIGINT NOT NULL, uid VARCHAR(80) NOT NULL,
  folder_uid VARCHAR(40) NOT NULL, title {text} NOT NULL, version BIGINT NOT NULL, seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL,
  is_deletion SMALLINT NOT NULL, is_restricted SMALLINT NOT NULL, note {text} NOT NULL, data {text} NOT NULL);
CREATE INDEX content_change_seq ON content_change (org_id, kind, seq);
CREATE INDEX content_change_object ON content_change (kind, object_id, version);
CREATE INDEX content_change_age ON content_change (updated_at);
CREATE INDEX content_change_uid ON content_change (org_id, kind, uid);

ALTER TABLE playlist ADD COLUMN changed_seq BIGINT NOT NULL DEFAULT 0;
ALTER TABLE playlist ADD COLUMN created_by BIGINT NOT NULL DEFAULT 0;
ALTER TABLE playlist ADD COLUMN updated_by BIGINT NOT NULL DEFAULT 0;
CREATE INDEX playlist_changed ON playlist (org_id, changed_seq);
