-- Whether nodes report Grafana's version 10 by default. As in 4_001, this becomes 1 only in a database that an earlier release has served.
ALTER TABLE compatibility ADD COLUMN reports_version_10 SMALLINT NOT NULL DEFAULT 0;
UPDATE compatibility SET reports_version_10 = (SELECT COUNT(*) FROM schema_state WHERE expanded IN (1, 2, 3));
