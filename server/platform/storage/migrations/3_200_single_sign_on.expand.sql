-- Links a user to an account in another system. subject_hash is the SHA-256 of the subject, which makes the comparison exact for any length.
-- disabled_by_sync: the user was disabled because the directory no longer had them, so a successful sign-in enables them again.
-- sync_hash identifies the headers that were applied at synced_at.
CREATE TABLE user_identity (
  method VARCHAR(100) NOT NULL,
  subject_hash CHAR(64) NOT NULL,
  subject {text} NOT NULL,
  user_id BIGINT NOT NULL,
  disabled_by_sync SMALLINT NOT NULL DEFAULT 0,
  sync_hash VARCHAR(64) NOT NULL DEFAULT '',
  created_at BIGINT NOT NULL,
  synced_at BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (method, subject_hash));
CREATE INDEX user_identity_user ON user_identity (user_id);

-- A sign-in that was refused because its login or e-mail address belongs to user_id. An administrator can link the two.
CREATE TABLE identity_conflict (
  id {serial},
  method VARCHAR(100) NOT NULL,
  subject_hash CHAR(64) NOT NULL,
  subject {text} NOT NULL,
  login VARCHAR(190) NOT NULL,
  email VARCHAR(190) NOT NULL,
  user_id BIGINT NOT NULL,
  created_at BIGINT NOT NULL);
CREATE UNIQUE INDEX identity_conflict_subject ON identity_conflict (method, subject_hash);

-- Team sync. Members of the group become members of the team, with is_external = 1.
CREATE TABLE team_group (
  team_id BIGINT NOT NULL,
  group_id VARCHAR(700) NOT NULL,
  org_id BIGINT NOT NULL,
  PRIMARY KEY (team_id, group_id));
ALTER TABLE team_member ADD COLUMN is_external SMALLINT NOT NULL DEFAULT 0;

-- Settings from the API, as one encrypted JSON object. They take precedence over the configuration file.
CREATE TABLE sign_in_setting (
  provider VARCHAR(100) NOT NULL PRIMARY KEY,
  uid VARCHAR(40) NOT NULL,
  settings {bytes} NOT NULL,
  updated_at BIGINT NOT NULL);

-- The encrypted tokens of one OAuth sign-in. See server/features/signin/README.md for the refresh protocol.
CREATE TABLE oauth_grant (
  uid VARCHAR(40) NOT NULL PRIMARY KEY,
  provider VARCHAR(100) NOT NULL,
  subject_hash CHAR(64) NOT NULL,
  sid_hash CHAR(64) NOT NULL,
  tokens {bytes} NOT NULL,
  expires_at BIGINT,
  refresh_at BIGINT,
  claim BIGINT NOT NULL,
  failing_since BIGINT,
  created_at BIGINT NOT NULL);
CREATE INDEX oauth_grant_subject ON oauth_grant (subject_hash);
CREATE INDEX oauth_grant_sid ON oauth_grant (sid_hash);
-- refresh_at repeats that of the grant, so that authenticating a request needs no other table.
ALTER TABLE user_session ADD COLUMN grant_uid VARCHAR(40);
ALTER TABLE user_session ADD COLUMN refresh_at BIGINT;
CREATE INDEX user_session_grant ON user_session (grant_uid);
ALTER TABLE sign_in_code ADD COLUMN grant_uid VARCHAR(40);

-- OAuth states and logout tokens that have been used, and test sign-ins with their reports.
CREATE TABLE sign_in_attempt (
  key_hash CHAR(64) NOT NULL PRIMARY KEY,
  report {text},
  expires_at BIGINT NOT NULL);
CREATE INDEX sign_in_attempt_expiry ON sign_in_attempt (expires_at);

-- The ids of deleted organisations. An import must not assign them again, because nodes cache data by organisation id.
CREATE TABLE deleted_org (id BIGINT NOT NULL PRIMARY KEY);
