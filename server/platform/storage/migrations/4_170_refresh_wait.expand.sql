-- From this time, the requests of a grant wait a few seconds for the outcome of its refresh. NULL once the outcome is known.
ALTER TABLE oauth_grant ADD COLUMN wait_from BIGINT;
