-- Which data sources stand in for those that a dashboard names and that are not here, as JSON. Beside the dashboard, so that it
-- holds for a provisioned one, and for the next version that its author publishes.
CREATE TABLE source_choice (
  dashboard_id BIGINT NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL,
  choices {text} NOT NULL);
