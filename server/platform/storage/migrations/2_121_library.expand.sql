-- folder_id 0 is General. kind 1: a panel, 2: a variable. sort_name is the name without case.
CREATE TABLE library_element (
  id {serial}, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, folder_id BIGINT NOT NULL, name VARCHAR(255) NOT NULL,
  sort_name VARCHAR(255) NOT NULL, kind SMALLINT NOT NULL, type VARCHAR(255) NOT NULL, description {text} NOT NULL,
  version INTEGER NOT NULL, created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL,
  updated_by BIGINT NOT NULL, model {text} NOT NULL);
CREATE UNIQUE INDEX library_element_uid ON library_element (org_id, uid);
CREATE UNIQUE INDEX library_element_name ON library_element (org_id, folder_id, name, kind);
CREATE INDEX library_element_order ON library_element (org_id, sort_name, id);

-- A row counts while its dashboard has dashboard_version, so a save without library panels needs no statement here. By uid, since a
-- dashboard may be saved before the element is.
CREATE TABLE library_connection (
  id {serial}, org_id BIGINT NOT NULL, element_uid VARCHAR(40) NOT NULL, dashboard_id BIGINT NOT NULL,
  dashboard_version INTEGER NOT NULL);
CREATE UNIQUE INDEX library_connection_dashboard ON library_connection (dashboard_id, element_uid);
CREATE INDEX library_connection_element ON library_connection (org_id, element_uid);
