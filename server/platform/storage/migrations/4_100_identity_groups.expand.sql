-- An id that survives a change of the subject, such as the objectGUID of an LDAP entry. Release 3 finds links by the subject alone.
ALTER TABLE user_identity ADD COLUMN stable_id VARCHAR(100) NOT NULL DEFAULT '';
CREATE INDEX user_identity_stable ON user_identity (stable_id);
ALTER TABLE identity_conflict ADD COLUMN stable_id VARCHAR(100) NOT NULL DEFAULT '';
-- The directory marks the entry as disabled, and the user has been signed out for that.
ALTER TABLE user_identity ADD COLUMN is_marked_disabled SMALLINT NOT NULL DEFAULT 0;

-- The external method of the latest sign-in.
ALTER TABLE user_account ADD COLUMN sign_in_method VARCHAR(100) NOT NULL DEFAULT '';
-- The method that gave the role or membership. Empty if it was given by hand, by an import or by release 3.
ALTER TABLE org_user ADD COLUMN sync_method VARCHAR(100) NOT NULL DEFAULT '';
ALTER TABLE team_member ADD COLUMN sync_method VARCHAR(100) NOT NULL DEFAULT '';

-- The groups that a method last reported for a user. group_hash is the SHA-256 of the name, which can have any length.
CREATE TABLE identity_group (
  user_id BIGINT NOT NULL,
  method VARCHAR(100) NOT NULL,
  group_hash VARCHAR(64) NOT NULL,
  PRIMARY KEY (user_id, method, group_hash));
CREATE INDEX identity_group_hash ON identity_group (group_hash);

-- Whether the auth proxy's groups header is also split at spaces by default. 1 only in a database that an earlier release has served.
ALTER TABLE compatibility ADD COLUMN splits_groups_at_spaces SMALLINT NOT NULL DEFAULT 0;
UPDATE compatibility SET splits_groups_at_spaces = (SELECT COUNT(*) FROM schema_state WHERE expanded IN (1, 2, 3));
