-- The contact point for the cluster's own problems. At most one row has a receiver. Another one keeps judged_at until its alerts have
-- been resolved.
CREATE TABLE cluster_receiver (
  org_id BIGINT NOT NULL PRIMARY KEY,
  receiver {text} NOT NULL,
  provenance VARCHAR(10) NOT NULL,
  judged_at BIGINT NOT NULL);

-- When the flush that created the notification was due, or 0.
ALTER TABLE alert_outbox ADD COLUMN due_at BIGINT NOT NULL DEFAULT 0;
