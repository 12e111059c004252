-- The compatibility switch. schema_state.expanded is 0 until the last step of a new database has run, so is_legacy becomes 1 only in a
-- database that an earlier release has served.
CREATE TABLE compatibility (
  one SMALLINT NOT NULL PRIMARY KEY,
  is_legacy SMALLINT NOT NULL);
INSERT INTO compatibility (one, is_legacy)
  SELECT 1, earlier.n FROM (SELECT COUNT(*) AS n FROM schema_state WHERE expanded IN (1, 2)) AS earlier
  WHERE 1 = 1 {ifabsent one};
