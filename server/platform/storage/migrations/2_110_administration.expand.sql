-- One row, with another mark after each change of who is in a list of people, teams or organisations, or of what they are called.
CREATE TABLE name_change (one SMALLINT NOT NULL PRIMARY KEY, mark VARCHAR(40) NOT NULL);
INSERT INTO name_change (one, mark) VALUES (1, '') {ifabsent one};

-- The newest change of each, for what is written without a new mark.
CREATE INDEX user_account_updated ON user_account (updated_at);
CREATE INDEX org_user_updated ON org_user (updated_at);
CREATE INDEX team_updated ON team (updated_at);
CREATE INDEX team_member_created ON team_member (created_at);

CREATE INDEX user_account_org ON user_account (org_id, is_service_account);
CREATE INDEX org_user_role ON org_user (org_id, role);
CREATE INDEX team_member_org ON team_member (org_id, team_id);
CREATE INDEX invitation_age ON invitation (created_at);
CREATE INDEX object_grant_grantee ON object_grant (org_id, user_id, team_id, kind, object_id);
CREATE INDEX api_token_account ON api_token (org_id, service_account_id, name);
CREATE INDEX object_grant_role ON object_grant (org_id, role);
CREATE INDEX preference_home ON preference (home_dashboard_id);

-- What goes with a user or a team.
CREATE INDEX preference_user ON preference (user_id);
CREATE INDEX preference_team ON preference (team_id, org_id);
CREATE INDEX query_history_user ON query_history (user_id);
CREATE INDEX quota_user ON quota (user_id);
CREATE INDEX session_notice_user ON session_notice (user_id);

-- 0: viewers see dashboards, and send no queries of their own.
ALTER TABLE org ADD COLUMN viewers_query SMALLINT NOT NULL DEFAULT 1;
