-- What a try to send has left for the next try or message: the Slack post that is edited, the addresses that have their mail.
ALTER TABLE alert_outbox ADD COLUMN receipt {text};

-- Who gets the alerts of an organisation. choice: internal (contact points), external (Alertmanagers that are data sources) or all.
CREATE TABLE alert_forwarding (
  org_id BIGINT NOT NULL PRIMARY KEY,
  choice VARCHAR(10) NOT NULL);
