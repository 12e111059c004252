-- Whether all viewers may send their own queries. Otherwise viewers_query, which release 4 reads, covers only tokens and viewers_can_edit.
ALTER TABLE org ADD COLUMN everyone_queries SMALLINT NOT NULL DEFAULT 0;
-- Set while a name that the user chose is unconfirmed: the confirmed name that it replaced, or an empty text.
ALTER TABLE user_identifier ADD COLUMN replaced_name VARCHAR(190);
-- SHA-256 of the code that was mailed to an unconfirmed address.
ALTER TABLE user_identifier ADD COLUMN code_hash CHAR(64);
-- The API key that sent the invitation, or 0.
ALTER TABLE invitation ADD COLUMN api_key_id BIGINT NOT NULL DEFAULT 0;
-- The server administrator who had the code mailed as an invitation, or 0.
ALTER TABLE password_reset ADD COLUMN invited_by BIGINT NOT NULL DEFAULT 0;
