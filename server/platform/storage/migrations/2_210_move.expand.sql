-- The newest move from or to this database. report is JSON; sealed_url is where the database went.
CREATE TABLE database_move (
  one SMALLINT NOT NULL PRIMARY KEY, move_id VARCHAR(8) NOT NULL, state VARCHAR(10) NOT NULL, sealed_url {bytes}, report {text} NOT NULL,
  updated_at BIGINT NOT NULL);
INSERT INTO database_move (one, move_id, state, report, updated_at) VALUES (1, '', '', '', 0) {ifabsent one};

-- Rows that changed during a move, noted by triggers. row_key is a JSON array.
CREATE TABLE move_change (id {serial}, table_name VARCHAR(64) NOT NULL, row_key {text} NOT NULL);

-- A row of its own, since each writer of MySQL holds a shared lock on it during a move.
CREATE TABLE move_fence (one SMALLINT NOT NULL PRIMARY KEY, is_closed SMALLINT NOT NULL);
INSERT INTO move_fence (one, is_closed) VALUES (1, 0) {ifabsent one};
