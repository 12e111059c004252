-- A deleted folder or dashboard (its deletion is in content_change) gets its id back when it is restored. So what refers to that id stays
-- where it is until the trash expires: versions, annotations, stars, provisioning, and grants, whose `granted` is negated meanwhile.
-- kind: 1 a folder, 2 a dashboard. folder_id: that held it, 0 at the top level. viewer_right, editor_right: what these roles could do.
CREATE TABLE trash_item (
  kind SMALLINT NOT NULL, object_id BIGINT NOT NULL, org_id BIGINT NOT NULL, folder_id BIGINT NOT NULL,
  viewer_right SMALLINT NOT NULL, editor_right SMALLINT NOT NULL, tags {text} NOT NULL, PRIMARY KEY (kind, object_id));

-- The rules in alert_rule_version that were deleted with an item.
CREATE TABLE trash_rule (
  kind SMALLINT NOT NULL, object_id BIGINT NOT NULL, rule_id BIGINT NOT NULL, org_id BIGINT NOT NULL,
  PRIMARY KEY (kind, object_id, rule_id));

-- These two are moved out of public_dashboard and library_element, so that their uids and tokens are free.
CREATE TABLE trash_public_dashboard (
  dashboard_id BIGINT NOT NULL PRIMARY KEY, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL,
  token_hash CHAR(64) NOT NULL, sealed_token {bytes} NOT NULL,
  is_enabled SMALLINT NOT NULL, shows_annotations SMALLINT NOT NULL, selects_time SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
CREATE TABLE trash_library_element (
  id BIGINT NOT NULL, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, folder_id BIGINT NOT NULL, name VARCHAR(255) NOT NULL,
  sort_name VARCHAR(255) NOT NULL, kind SMALLINT NOT NULL, type VARCHAR(255) NOT NULL, description {text} NOT NULL,
  version INTEGER NOT NULL, created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL,
  updated_by BIGINT NOT NULL, model {text} NOT NULL, PRIMARY KEY (folder_id, id));

-- Since when the dashboard's file is missing; 0 while it is there.
ALTER TABLE dashboard_provisioning ADD COLUMN missing_since BIGINT NOT NULL DEFAULT 0;
CREATE INDEX dashboard_provisioning_missing ON dashboard_provisioning (missing_since);
