-- Whether no data and errors skip a rule's pending period. schema_state.expanded is 0 until the last step of a new database has run, so
-- this becomes 1 only in a database that an earlier release has served.
ALTER TABLE compatibility ADD COLUMN ignores_pending SMALLINT NOT NULL DEFAULT 0;
UPDATE compatibility SET ignores_pending = (SELECT COUNT(*) FROM schema_state WHERE expanded IN (1, 2, 3));
