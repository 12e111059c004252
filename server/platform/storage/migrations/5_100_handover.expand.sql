-- The alerts that a node could not store before it stopped, for the next owner of their rule.
CREATE TABLE cluster_handover (
  org_id BIGINT NOT NULL, rule_uid VARCHAR(40) NOT NULL, tick BIGINT NOT NULL, alerts {bytes} NOT NULL, PRIMARY KEY (org_id, rule_uid));
