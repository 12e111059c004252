-- started_at changes with each restore, so that a restored backup is not mistaken for a database that lost commits.
-- commits_lost_at: when a node last found that commits were missing, or 0.
CREATE TABLE database_timeline (
  one SMALLINT NOT NULL PRIMARY KEY,
  started_at BIGINT NOT NULL,
  commits_lost_at BIGINT NOT NULL);
INSERT INTO database_timeline (one, started_at, commits_lost_at) VALUES (1, DBNOW, 0) {ifabsent one};

-- When each node last confirmed that the database has all deliveries of its journal. The node also keeps that time on its disk.
CREATE TABLE alert_checkpoint (
  node_id VARCHAR(36) NOT NULL PRIMARY KEY,
  written_at BIGINT NOT NULL);

-- 1: the row was lost, and written again from a node's journal.
ALTER TABLE alert_outbox ADD COLUMN from_journal SMALLINT NOT NULL DEFAULT 0;
