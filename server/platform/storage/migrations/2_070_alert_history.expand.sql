-- History outlives instances and rules. routes: those of the rule's own, as JSON; NULL or empty: the policies decided.
ALTER TABLE alert_transition ADD COLUMN labels {text};
ALTER TABLE alert_transition ADD COLUMN routes {text};

-- own_route: of a group that a rule's own settings make, as JSON. slot_at: looks before this instant are for fallbacks alone.
ALTER TABLE alert_group ADD COLUMN own_route {text};
ALTER TABLE alert_group ADD COLUMN slot_at BIGINT NOT NULL DEFAULT 0;

-- waiting_since: when the first of the messages was decided that this one superseded. in_place_of: the contact point that failed.
ALTER TABLE alert_outbox ADD COLUMN waiting_since BIGINT NOT NULL DEFAULT 0;
ALTER TABLE alert_outbox ADD COLUMN in_place_of VARCHAR(190) NOT NULL DEFAULT '';
ALTER TABLE alert_outbox ADD COLUMN grid_from BIGINT NOT NULL DEFAULT 0;

-- A silence that acknowledges an alert of this rule; acknowledgement says which, and what ends it, as JSON.
ALTER TABLE alert_silence ADD COLUMN acknowledged_rule VARCHAR(40) NOT NULL DEFAULT '';
ALTER TABLE alert_silence ADD COLUMN acknowledgement {text};

-- Rows only while a node cannot reach a data source: then each node says whether it can. failing_since 0: it can.
CREATE TABLE alert_source_reach (
  org_id BIGINT NOT NULL,
  source_uid VARCHAR(190) NOT NULL,
  owner VARCHAR(60) NOT NULL,
  failing_since BIGINT NOT NULL,
  PRIMARY KEY (org_id, source_uid, owner));
