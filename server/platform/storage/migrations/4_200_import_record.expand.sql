-- What import-database found when a value was last equal in Grafana and here: a keyed hash for each side, empty if it was absent there.
-- origin names the Grafana installation, and org_id is 0 for users.
CREATE TABLE import_record (
  origin VARCHAR(40) NOT NULL, org_id BIGINT NOT NULL, kind VARCHAR(30) NOT NULL, record_key VARCHAR(190) NOT NULL,
  name VARCHAR(190) NOT NULL, local_key VARCHAR(255) NOT NULL, theirs VARCHAR(20) NOT NULL, ours VARCHAR(20) NOT NULL,
  PRIMARY KEY (org_id, origin, kind, record_key));
