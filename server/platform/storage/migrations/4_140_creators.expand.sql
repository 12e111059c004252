-- The account that created the row. 0 if an API key, an import or an older node created it.
ALTER TABLE api_token ADD COLUMN created_by BIGINT NOT NULL DEFAULT 0;
-- A silence's created_by is free text that the client chooses.
ALTER TABLE alert_silence ADD COLUMN creator_id BIGINT NOT NULL DEFAULT 0;
