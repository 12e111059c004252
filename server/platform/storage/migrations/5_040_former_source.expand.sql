-- What a data source was called until it was deleted or renamed. No other data source is guessed for these names.
CREATE TABLE former_source (
  id {serial},
  org_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  name VARCHAR(190) NOT NULL,
  type VARCHAR(190) NOT NULL,
  is_default SMALLINT NOT NULL,
  removed_at BIGINT NOT NULL);
CREATE INDEX former_source_org ON former_source (org_id);
-- 0 for a link of release 4, whose guessed data sources have yet to be stored in source_choice.
ALTER TABLE public_dashboard ADD COLUMN has_choices SMALLINT NOT NULL DEFAULT 0;
