-- Finds the deleted rules that had a uid. A negative deleted_at marks a rule that was deleted permanently: its row stays, without the
-- definition, to decide who may read its history.
CREATE INDEX alert_rule_version_uid ON alert_rule_version (org_id, uid, deleted_at);
