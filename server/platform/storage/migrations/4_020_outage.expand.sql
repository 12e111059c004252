-- When the database returned after an outage. 0 once the shard's owner has stored the results that it buffered meanwhile.
ALTER TABLE alert_shard ADD COLUMN resumed_at BIGINT NOT NULL DEFAULT 0;

-- Between missed_from and missed_to the alert fired and ended, and its group was not flushed with it. missed_stored_at: when its start was
-- stored, if that was only after its end.
ALTER TABLE alert_group_member ADD COLUMN missed_from BIGINT NOT NULL DEFAULT 0;
ALTER TABLE alert_group_member ADD COLUMN missed_to BIGINT NOT NULL DEFAULT 0;
ALTER TABLE alert_group_member ADD COLUMN missed_stored_at BIGINT NOT NULL DEFAULT 0;
