-- The objects that the write of an audit event changed. A negative event_id is a PendingEvent.
CREATE TABLE audit_object (
  id {serial}, event_id BIGINT NOT NULL, object_kind VARCHAR(40) NOT NULL, object_key VARCHAR(190) NOT NULL,
  object_name VARCHAR(255) NOT NULL, change_kind VARCHAR(20) NOT NULL);
CREATE INDEX audit_object_event ON audit_object (event_id);
CREATE INDEX audit_object_key ON audit_object (object_key);
