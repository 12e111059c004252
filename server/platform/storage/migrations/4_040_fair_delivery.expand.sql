-- receiver: the group's contact point, by which due groups take turns. NULL if only older nodes have written the row.
ALTER TABLE alert_group ADD COLUMN receiver VARCHAR(190);
-- Before this time, the group is due as soon as none of its notifications is in flight.
ALTER TABLE alert_group ADD COLUMN waits_until BIGINT NOT NULL DEFAULT 0;
CREATE INDEX alert_group_waiting ON alert_group (waits_until);

-- Pauses that receivers asked for with Retry-After. target: an HMAC of the URL and the credential.
CREATE TABLE alert_pause (
  target CHAR(64) NOT NULL PRIMARY KEY,
  ends_at BIGINT NOT NULL);
