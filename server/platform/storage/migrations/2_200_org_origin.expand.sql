-- Which organisation an import of Grafana's database has filled, so that the next one finds it under any name.
CREATE TABLE org_origin (
  origin VARCHAR(40) NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL);
