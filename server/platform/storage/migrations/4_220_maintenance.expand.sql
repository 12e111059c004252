-- What administrators have said about the cluster: the number of nodes, and the checks that are handled elsewhere.
CREATE TABLE cluster_expectation (one SMALLINT NOT NULL PRIMARY KEY, nodes INTEGER NOT NULL);
CREATE TABLE cluster_handled_check (name VARCHAR(40) NOT NULL PRIMARY KEY, login VARCHAR(190) NOT NULL, note {text} NOT NULL);

-- Rolling restarts and backups. detail is JSON. revision counts the updates, so that concurrent ones exclude each other.
CREATE TABLE cluster_task (
  id {serial}, kind VARCHAR(20) NOT NULL, state VARCHAR(20) NOT NULL, login VARCHAR(190) NOT NULL, started_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL, revision BIGINT NOT NULL, detail {text} NOT NULL);
CREATE INDEX cluster_task_state ON cluster_task (state, kind, started_at);
