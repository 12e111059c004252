-- The number of the last shadow run that covered the whole organisation, or 0.
ALTER TABLE alert_origin ADD COLUMN covering_trial BIGINT NOT NULL DEFAULT 0;
