-- What provisioning last applied to an object that users can edit. wanted is a keyed hash of the entry in file_name, and
-- stored_print tells whether the object has been edited since.
CREATE TABLE provisioned_entry (
  org_id BIGINT NOT NULL, kind VARCHAR(20) NOT NULL, entry_key VARCHAR(190) NOT NULL, file_name VARCHAR(255) NOT NULL,
  wanted VARCHAR(64) NOT NULL, stored_print VARCHAR(64) NOT NULL, PRIMARY KEY (org_id, kind, entry_key));
