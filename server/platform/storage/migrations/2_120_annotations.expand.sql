-- dashboard_id 0: of the organisation; panel_id 0: of all panels. tags is a JSON array, in the author's order.
CREATE TABLE annotation (
  id {serial}, org_id BIGINT NOT NULL, dashboard_id BIGINT NOT NULL, panel_id BIGINT NOT NULL, user_id BIGINT NOT NULL,
  begins_at BIGINT NOT NULL, ends_at BIGINT NOT NULL, body {text} NOT NULL, tags {text} NOT NULL, data {text} NOT NULL,
  created_at BIGINT NOT NULL, updated_at BIGINT NOT NULL);
CREATE INDEX annotation_time ON annotation (org_id, ends_at, begins_at, id);
CREATE INDEX annotation_dashboard ON annotation (org_id, dashboard_id, ends_at, begins_at, id);
CREATE INDEX annotation_age ON annotation (created_at);

-- tag_key: what stands before the first colon of a tag, or all of it.
CREATE TABLE annotation_tag (
  annotation_id BIGINT NOT NULL, tag VARCHAR(500) NOT NULL, tag_key VARCHAR(500) NOT NULL, org_id BIGINT NOT NULL,
  dashboard_id BIGINT NOT NULL, PRIMARY KEY (annotation_id, tag));
CREATE INDEX annotation_tag_name ON annotation_tag (tag, annotation_id);
CREATE INDEX annotation_tag_key ON annotation_tag (tag_key, annotation_id);
CREATE INDEX annotation_tag_dashboard ON annotation_tag (org_id, dashboard_id, tag);
