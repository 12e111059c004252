-- error_reason: why the connection behind last_error failed, for server administrators only. It counts only while reason_version equals
-- version, because nodes of release 2 change last_error and leave these columns alone.
ALTER TABLE alert_rule_state ADD COLUMN error_reason {text};
ALTER TABLE alert_rule_state ADD COLUMN reason_version BIGINT NOT NULL DEFAULT 0;
