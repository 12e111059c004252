-- A row is written before its write is tried, with status 0, and completed once. old_state and new_state are JSON.
CREATE TABLE audit_event (
  id {serial}, created_at BIGINT NOT NULL, actor VARCHAR(190) NOT NULL, actor_kind VARCHAR(20) NOT NULL,
  user_id BIGINT NOT NULL, org_id BIGINT NOT NULL, node VARCHAR(190) NOT NULL, address VARCHAR(64) NOT NULL,
  operation VARCHAR(500) NOT NULL, reason VARCHAR(500) NOT NULL, trace_id VARCHAR(32) NOT NULL,
  object_kind VARCHAR(40) NOT NULL, object_key VARCHAR(190) NOT NULL, status INTEGER NOT NULL, message VARCHAR(500) NOT NULL,
  old_state {text}, new_state {text});
CREATE INDEX audit_event_age ON audit_event (created_at);
CREATE INDEX audit_event_actor ON audit_event (actor, id);
CREATE INDEX audit_event_object ON audit_event (object_key, id);

-- A session with writes_until is guarded: it writes only before that instant.
ALTER TABLE user_session ADD COLUMN writes_until BIGINT;
ALTER TABLE user_session ADD COLUMN write_reason VARCHAR(500);
