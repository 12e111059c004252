-- A hash of the inhibit rules' sources that the alert is known not to match, or 0.
ALTER TABLE alert_instance ADD COLUMN ruled_out_hash BIGINT NOT NULL DEFAULT 0;
CREATE INDEX alert_instance_ruled_out ON alert_instance (org_id, ruled_out_hash);

-- Covers the totals that validate the cache of silences.
CREATE INDEX alert_silence_totals ON alert_silence (org_id, ends_at, starts_at, acknowledged_rule, updated_at, creator_id);
DROP INDEX alert_silence_active {of alert_silence};

-- For the invitations of a leaver.
CREATE INDEX audit_event_kind ON audit_event (object_kind, object_key, id);
