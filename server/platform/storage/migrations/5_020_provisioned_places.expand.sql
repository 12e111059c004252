-- The folder that a name in the provisioning files stands for, whatever it is called by now. name_hash is the SHA-256 of the name.
-- is_flattened: release 4 put the dashboards of this nested directory into a top-level folder, and they have yet to move.
CREATE TABLE provisioned_folder (
  org_id BIGINT NOT NULL, name_hash CHAR(64) NOT NULL, folder_id BIGINT NOT NULL, is_for_rules SMALLINT NOT NULL,
  is_flattened SMALLINT NOT NULL, PRIMARY KEY (org_id, name_hash));
-- SHA-256 of the place that the files name for the dashboard. Valid while place_checksum equals checksum, which release 4 changes alone.
ALTER TABLE dashboard_provisioning ADD COLUMN place VARCHAR(64) NOT NULL DEFAULT '';
ALTER TABLE dashboard_provisioning ADD COLUMN place_checksum CHAR(64);
-- Whether the value came from a provisioning file.
ALTER TABLE data_source_secret ADD COLUMN from_file SMALLINT NOT NULL DEFAULT 0;
