BEGIN TRANSACTION;
CREATE TABLE alert_attempt (
  nkey CHAR(52) NOT NULL,
  fence INTEGER NOT NULL,
  attempt INTEGER NOT NULL,
  node VARCHAR(60) NOT NULL,
  armed_at BIGINT NOT NULL,
  ended_at BIGINT,
  outcome VARCHAR(12) NOT NULL,
  detail TEXT NOT NULL, reason TEXT,
  PRIMARY KEY (nkey, fence, attempt));
CREATE TABLE alert_change (
  kind VARCHAR(10) NOT NULL PRIMARY KEY,
  last_no BIGINT NOT NULL);
INSERT INTO "alert_change" VALUES('rules',2);
INSERT INTO "alert_change" VALUES('config',5);
CREATE TABLE alert_channel (
  org_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  channel_no BIGINT NOT NULL,
  is_default SMALLINT NOT NULL,
  reminder_ms BIGINT NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL,
  PRIMARY KEY (org_id, uid));
CREATE TABLE alert_checkpoint (
  node_id VARCHAR(36) NOT NULL PRIMARY KEY,
  written_at BIGINT NOT NULL);
INSERT INTO "alert_checkpoint" VALUES('43203725-2bdf-4ec7-ba66-5c031b1f2c76',1798597474277);
CREATE TABLE alert_config (
  org_id BIGINT NOT NULL,
  version BIGINT NOT NULL,
  config TEXT NOT NULL,
  updated_at BIGINT NOT NULL,
  updated_by VARCHAR(190) NOT NULL,
  PRIMARY KEY (org_id, version));
INSERT INTO "alert_config" VALUES(1,1,'{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api","origin":"created"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[],"templates":[],"other":{}}',1798597473829,'admin');
INSERT INTO "alert_config" VALUES(1,2,'{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api","origin":"created"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABry1We2tyJFaa7gncWV8C0VFwGxRd+NjIPoOgvg56JBnluMSHN3EZ"},"tellsResolved":true,"provenance":"api","origin":"created"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[],"templates":[],"other":{}}',1798597473841,'admin');
INSERT INTO "alert_config" VALUES(1,3,'{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api","origin":"created"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABry1We2tyJFaa7gncWV8C0VFwGxRd+NjIPoOgvg56JBnluMSHN3EZ"},"tellsResolved":true,"provenance":"api","origin":"created"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[],"templates":[{"name":"short","text":"{{ define \"short\" }}{{ .Status }}{{ end }}","provenance":"api"}],"other":{}}',1798597473861,'admin');
INSERT INTO "alert_config" VALUES(1,4,'{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api","origin":"created"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABry1We2tyJFaa7gncWV8C0VFwGxRd+NjIPoOgvg56JBnluMSHN3EZ"},"tellsResolved":true,"provenance":"api","origin":"created"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[{"name":"always","intervals":[{"weekdays":["sunday:saturday"]}],"provenance":"api"}],"templates":[{"name":"short","text":"{{ define \"short\" }}{{ .Status }}{{ end }}","provenance":"api"}],"other":{}}',1798597473873,'admin');
INSERT INTO "alert_config" VALUES(1,5,'{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api","origin":"created"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABry1We2tyJFaa7gncWV8C0VFwGxRd+NjIPoOgvg56JBnluMSHN3EZ"},"tellsResolved":true,"provenance":"api","origin":"created"}]}],"policies":{"receiver":"hook","group_by":["alertname"],"routes":[{"receiver":"bakers","object_matchers":[["grafana_folder","=","Inner"]],"mute_time_intervals":["always"]}]},"policiesProvenance":"api","muteTimings":[{"name":"always","intervals":[{"weekdays":["sunday:saturday"]}],"provenance":"api"}],"templates":[{"name":"short","text":"{{ define \"short\" }}{{ .Status }}{{ end }}","provenance":"api"}],"other":{}}',1798597473888,'admin');
CREATE TABLE alert_forwarding (
  org_id BIGINT NOT NULL PRIMARY KEY,
  choice VARCHAR(10) NOT NULL);
CREATE TABLE alert_group (
  group_id CHAR(32) NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL,
  route_uid CHAR(16) NOT NULL,
  group_labels TEXT NOT NULL,
  grid_from BIGINT NOT NULL,
  next_flush_at BIGINT NOT NULL,
  flushes BIGINT NOT NULL,
  last_why TEXT NOT NULL, own_route TEXT, slot_at BIGINT NOT NULL DEFAULT 0, receiver VARCHAR(190), waits_until BIGINT NOT NULL DEFAULT 0);
INSERT INTO "alert_group" VALUES('62f663499e62c88b86713b9e06b11686',1,'e3b0c44298fc1c14','{"alertname":"Oven is hot"}',1798597502000,1798597502000,0,'','',0,'hook',0);
CREATE TABLE alert_group_member (
  group_id CHAR(32) NOT NULL,
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL,
  labels_hash CHAR(16) NOT NULL, missed_from BIGINT NOT NULL DEFAULT 0, missed_to BIGINT NOT NULL DEFAULT 0, missed_stored_at BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (group_id, rule_uid, labels_hash));
INSERT INTO "alert_group_member" VALUES('62f663499e62c88b86713b9e06b11686',1,'hot','81802aecbab42f66',0,0,0);
CREATE TABLE alert_imported (
  org_id BIGINT NOT NULL,
  mark CHAR(24) NOT NULL,
  PRIMARY KEY (org_id, mark));
CREATE TABLE alert_instance (
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL,
  labels_hash CHAR(16) NOT NULL,
  labels TEXT NOT NULL,
  annotations TEXT NOT NULL,
  state VARCHAR(10) NOT NULL,
  reason VARCHAR(40) NOT NULL,
  value TEXT NOT NULL,
  starts_at BIGINT NOT NULL,
  since BIGINT NOT NULL,
  resolved_at BIGINT,
  last_tick BIGINT NOT NULL,
  PRIMARY KEY (org_id, rule_uid, labels_hash));
INSERT INTO "alert_instance" VALUES(1,'hot','81802aecbab42f66','{"alertname":"Oven is hot","cost":"$$ high","grafana_folder":"Top/Inner","oven":"left","value":"250"}','{"summary":"left"}','Alerting','','[ var=''A'' labels={oven=left} value=250 ], [ var=''B'' labels={oven=left} value=1 ]',1798597472000,1798597472000,NULL,1798597472000);
CREATE TABLE alert_message_rule (
  nkey CHAR(52) NOT NULL,
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL, rule_title VARCHAR(190) NOT NULL DEFAULT '',
  PRIMARY KEY (nkey, rule_uid));
CREATE TABLE alert_origin (
  org_id BIGINT NOT NULL PRIMARY KEY,
  kept_trial BIGINT NOT NULL DEFAULT 0,
  ended_trials BIGINT NOT NULL DEFAULT 0,
  trial_state VARCHAR(10) NOT NULL DEFAULT 'none',
  token_hash VARCHAR(64) NOT NULL DEFAULT '',
  started_at BIGINT NOT NULL DEFAULT 0,
  posted_at BIGINT NOT NULL DEFAULT 0,
  last_tick BIGINT NOT NULL DEFAULT 0,
  config_version BIGINT NOT NULL DEFAULT 0, covering_trial BIGINT NOT NULL DEFAULT 0);
CREATE TABLE alert_outbox (
  nkey CHAR(52) NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL,
  group_id CHAR(32) NOT NULL,
  integration_uid VARCHAR(40) NOT NULL,
  seq BIGINT NOT NULL,
  kind VARCHAR(10) NOT NULL,
  delivery CHAR(3) NOT NULL,
  config_version BIGINT NOT NULL,
  payload TEXT NOT NULL,
  tells BLOB NOT NULL,
  state VARCHAR(10) NOT NULL,
  owner VARCHAR(60) NOT NULL,
  fence INTEGER NOT NULL,
  lease_ms INTEGER NOT NULL,
  lease_until BIGINT NOT NULL,
  attempt INTEGER NOT NULL,
  amb INTEGER NOT NULL,
  available_at BIGINT NOT NULL,
  decided_at BIGINT NOT NULL,
  decided_by VARCHAR(60) NOT NULL,
  finished_at BIGINT,
  last_error TEXT NOT NULL, receiver VARCHAR(190) NOT NULL DEFAULT '', title VARCHAR(190) NOT NULL DEFAULT '', firing INTEGER NOT NULL DEFAULT 0, resolved INTEGER NOT NULL DEFAULT 0, waiting_since BIGINT NOT NULL DEFAULT 0, in_place_of VARCHAR(190) NOT NULL DEFAULT '', grid_from BIGINT NOT NULL DEFAULT 0, receipt TEXT, dismissed_at BIGINT NOT NULL DEFAULT 0, dismissed_by VARCHAR(190) NOT NULL DEFAULT '', integration_name VARCHAR(190) NOT NULL DEFAULT '', from_journal SMALLINT NOT NULL DEFAULT 0);
CREATE TABLE alert_pause (
  target CHAR(64) NOT NULL PRIMARY KEY,
  ends_at BIGINT NOT NULL);
CREATE TABLE alert_received (
  org_id BIGINT NOT NULL,
  labels_hash CHAR(16) NOT NULL,
  labels TEXT NOT NULL,
  annotations TEXT NOT NULL,
  starts_at BIGINT NOT NULL,
  ends_at BIGINT NOT NULL,
  held_until BIGINT NOT NULL,
  look_at BIGINT NOT NULL,
  PRIMARY KEY (org_id, labels_hash));
CREATE TABLE alert_rule (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  folder_uid VARCHAR(40) NOT NULL,
  rule_group VARCHAR(190) NOT NULL,
  group_index INTEGER NOT NULL,
  interval_s INTEGER NOT NULL,
  title VARCHAR(190) NOT NULL,
  is_paused SMALLINT NOT NULL,
  version INTEGER NOT NULL,
  change_no BIGINT NOT NULL,
  provenance VARCHAR(10) NOT NULL,
  dashboard_uid VARCHAR(40) NOT NULL,
  panel_id BIGINT NOT NULL,
  definition TEXT NOT NULL,
  updated_at BIGINT NOT NULL,
  updated_by VARCHAR(190) NOT NULL);
INSERT INTO "alert_rule" VALUES(1,1,'hot','inner','ovens',1,10,'Oven is hot',0,1,1,'api','',0,'{"condition":"B","data":[{"refId":"A","datasourceUid":"made-up","queryType":"","from":0,"to":0,"model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","datasourceUid":"__expr__","queryType":"","from":0,"to":0,"hasOldExpressionUid":true,"model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"forMs":0,"keepFiringForMs":0,"noDataState":"NoData","execErrState":"Error","labels":{"cost":"$$ high","value":"{{ $value }}"},"annotations":{"summary":"{{ $labels.oven }}"},"other":{"missing_series_evals_to_resolve":3}}',1798597473913,'admin');
CREATE TABLE alert_rule_state (
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL,
  version BIGINT NOT NULL,
  epoch BIGINT NOT NULL,
  last_tick BIGINT NOT NULL,
  rule_version INTEGER NOT NULL,
  config_version BIGINT NOT NULL,
  health VARCHAR(10) NOT NULL,
  last_error TEXT NOT NULL,
  normal BLOB NOT NULL, error_reason TEXT, reason_version BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (org_id, rule_uid));
INSERT INTO "alert_rule_state" VALUES(1,'hot',1,1,1798597472000,1,5,'ok','',X'00000002789C8B8E0500011500B9','',1);
CREATE TABLE alert_rule_version (
  rule_id BIGINT NOT NULL,
  org_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  folder_uid VARCHAR(40) NOT NULL,
  folder_title VARCHAR(255) NOT NULL,
  rule_group VARCHAR(190) NOT NULL,
  group_index INTEGER NOT NULL,
  interval_s INTEGER NOT NULL,
  title VARCHAR(190) NOT NULL,
  is_paused SMALLINT NOT NULL,
  version INTEGER NOT NULL,
  provenance VARCHAR(10) NOT NULL,
  dashboard_uid VARCHAR(40) NOT NULL,
  panel_id BIGINT NOT NULL,
  updated_at BIGINT NOT NULL,
  definition TEXT NOT NULL,
  updated_by VARCHAR(190) NOT NULL,
  deleted_at BIGINT NOT NULL,
  deleted_by VARCHAR(190) NOT NULL,
  PRIMARY KEY (rule_id, version));
INSERT INTO "alert_rule_version" VALUES(2,1,'gone','inner','Inner','ovens',2,10,'Gone',0,1,'api','',0,1798597473913,'{"condition":"B","data":[{"refId":"A","datasourceUid":"made-up","queryType":"","from":0,"to":0,"model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","datasourceUid":"__expr__","queryType":"","from":0,"to":0,"hasOldExpressionUid":true,"model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"forMs":0,"keepFiringForMs":0,"noDataState":"NoData","execErrState":"Error","labels":{"cost":"$$ high","value":"{{ $value }}"},"annotations":{"summary":"{{ $labels.oven }}"},"other":{"missing_series_evals_to_resolve":3}}','admin',1798597473942,'admin');
CREATE TABLE alert_shard (
  shard SMALLINT NOT NULL PRIMARY KEY,
  owner VARCHAR(60) NOT NULL,
  epoch BIGINT NOT NULL,
  lease_until BIGINT NOT NULL,
  evaluated_to BIGINT NOT NULL, resumed_at BIGINT NOT NULL DEFAULT 0);
INSERT INTO "alert_shard" VALUES(0,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(1,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(2,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(3,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(4,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(5,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(6,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(7,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(8,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(9,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(10,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(11,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(12,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(13,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(14,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(15,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(16,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(17,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(18,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(19,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(20,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(21,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(22,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(23,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(24,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(25,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(26,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(27,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(28,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(29,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(30,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(31,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(32,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(33,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(34,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(35,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(36,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(37,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(38,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(39,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(40,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(41,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(42,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(43,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(44,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(45,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(46,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(47,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(48,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(49,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(50,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(51,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(52,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(53,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(54,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(55,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(56,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(57,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(58,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(59,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(60,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(61,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(62,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
INSERT INTO "alert_shard" VALUES(63,'43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1,1798597476483,0,0);
CREATE TABLE alert_silence (
  id CHAR(36) NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL,
  matchers TEXT NOT NULL,
  starts_at BIGINT NOT NULL,
  ends_at BIGINT NOT NULL,
  created_by VARCHAR(190) NOT NULL,
  comment TEXT NOT NULL,
  updated_at BIGINT NOT NULL, acknowledged_rule VARCHAR(40) NOT NULL DEFAULT '', acknowledgement TEXT, creator_id BIGINT NOT NULL DEFAULT 0);
INSERT INTO "alert_silence" VALUES('799b78af-2d43-4102-b4d3-1d9218c4c6c6',1,'[{"name":"grafana_folder","value":"Inner","isRegex":false,"isEqual":true}]',1798597473902,4070908800000,'admin','repair',1798597473902,'',NULL,1);
CREATE TABLE alert_source_reach (
  org_id BIGINT NOT NULL,
  source_uid VARCHAR(190) NOT NULL,
  owner VARCHAR(60) NOT NULL,
  failing_since BIGINT NOT NULL,
  PRIMARY KEY (org_id, source_uid, owner));
CREATE TABLE alert_told (
  group_id CHAR(32) NOT NULL,
  integration_uid VARCHAR(40) NOT NULL,
  seq BIGINT NOT NULL,
  told BLOB NOT NULL,
  told_at BIGINT NOT NULL,
  open_nkey CHAR(52),
  PRIMARY KEY (group_id, integration_uid));
CREATE TABLE alert_transition (
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL,
  labels_hash CHAR(16) NOT NULL,
  tick BIGINT NOT NULL,
  from_state VARCHAR(10) NOT NULL,
  to_state VARCHAR(10) NOT NULL,
  reason VARCHAR(40) NOT NULL,
  value TEXT NOT NULL, labels TEXT, routes TEXT,
  PRIMARY KEY (org_id, rule_uid, labels_hash, tick));
INSERT INTO "alert_transition" VALUES(1,'hot','81802aecbab42f66',1798597472000,'Normal','Alerting','','[ var=''A'' labels={oven=left} value=250 ], [ var=''B'' labels={oven=left} value=1 ]','{"alertname":"Oven is hot","cost":"$$ high","grafana_folder":"Top/Inner","oven":"left","value":"250"}','');
CREATE TABLE alert_trial_told (
  org_id BIGINT NOT NULL,
  mark CHAR(24) NOT NULL,
  told_at BIGINT NOT NULL,
  receiver TEXT NOT NULL,
  status VARCHAR(10) NOT NULL,
  labels TEXT NOT NULL,
  PRIMARY KEY (org_id, mark));
CREATE TABLE annotation (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, dashboard_id BIGINT NOT NULL, panel_id BIGINT NOT NULL, user_id BIGINT NOT NULL,
  begins_at BIGINT NOT NULL, ends_at BIGINT NOT NULL, body TEXT NOT NULL, tags TEXT NOT NULL, data TEXT NOT NULL,
  created_at BIGINT NOT NULL, updated_at BIGINT NOT NULL);
INSERT INTO "annotation" VALUES(1,1,1,0,1,1700000000000,1700000000000,'lit','["fire"]','{}',1798597473982,1798597473982);
CREATE TABLE annotation_tag (
  annotation_id BIGINT NOT NULL, tag VARCHAR(500) NOT NULL, tag_key VARCHAR(500) NOT NULL, org_id BIGINT NOT NULL,
  dashboard_id BIGINT NOT NULL, PRIMARY KEY (annotation_id, tag));
INSERT INTO "annotation_tag" VALUES(1,'fire','fire',1,1);
CREATE TABLE api_token (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  service_account_id BIGINT NOT NULL,
  name VARCHAR(190) NOT NULL,
  hash CHAR(64) NOT NULL,
  role VARCHAR(10) NOT NULL,
  created_at BIGINT NOT NULL,
  expires_at BIGINT,
  revoked_at BIGINT,
  last_used_at BIGINT, created_by BIGINT NOT NULL DEFAULT 0);
INSERT INTO "api_token" VALUES(1,1,3,'token','0ea72410196c0358780118b99d1b56551eb2297892145271de19541b32a8a9b0','None',1798597473753,NULL,NULL,NULL,1);
INSERT INTO "api_token" VALUES(2,1,0,'key','82506641d0a1581d8243d75f60992da6ff4dfe3cb717522778c0026f213376d0','Viewer',1798597473764,NULL,NULL,NULL,1);
CREATE TABLE audit_event (
  id INTEGER PRIMARY KEY AUTOINCREMENT, created_at BIGINT NOT NULL, actor VARCHAR(190) NOT NULL, actor_kind VARCHAR(20) NOT NULL,
  user_id BIGINT NOT NULL, org_id BIGINT NOT NULL, node VARCHAR(190) NOT NULL, address VARCHAR(64) NOT NULL,
  operation VARCHAR(500) NOT NULL, reason VARCHAR(500) NOT NULL, trace_id VARCHAR(32) NOT NULL,
  object_kind VARCHAR(40) NOT NULL, object_key VARCHAR(190) NOT NULL, status INTEGER NOT NULL, message VARCHAR(500) NOT NULL,
  old_state TEXT, new_state TEXT, object_name VARCHAR(255) NOT NULL DEFAULT '', related_name VARCHAR(255) NOT NULL DEFAULT '');
INSERT INTO "audit_event" VALUES(1,1798597473287,'provisioning','provisioning',0,0,'recorded','','apply the files','','','provisioning','',200,'',NULL,NULL,'','');
INSERT INTO "audit_event" VALUES(2,1798597473442,'admin','user',1,1,'recorded','127.0.0.1','POST /api/orgs','','5252da1de5245c8f888a78b854898406','organisation','2',200,'',NULL,'{"id":2,"name":"Second","address":{"address1":"","address2":"","city":"","zipCode":"","state":"","country":""}}','Second','');
INSERT INTO "audit_event" VALUES(3,1798597473454,'admin','user',1,1,'recorded','127.0.0.1','POST /api/admin/users','','3a68abb1ee2e89712fa2c1b945f63353','user','2',200,'',NULL,'{"id":2,"uid":"E7MAwKHJE6Cv2d","email":"editor@example.org","name":"","login":"editor","theme":"","orgId":1,"isGrafanaAdmin":false,"isDisabled":false,"isExternal":false,"isExternallySynced":false,"isGrafanaAdminExternallySynced":false,"authLabels":[],"updatedAt":"2026-12-30T02:24:33.528Z","createdAt":"2026-12-30T02:24:33.528Z","avatarUrl":"/avatar/35336164c5c2d10e8de84e3c6ecf6259"}','editor','');
INSERT INTO "audit_event" VALUES(4,1798597473543,'admin','user',1,1,'recorded','127.0.0.1','PATCH /api/org/users/2','','d47e6534e1e5ad0ac425497dfad54d6d','user','2',200,'','[{"orgId":1,"name":"Main Org.","role":"Viewer"}]','[{"orgId":1,"name":"Main Org.","role":"Editor"}]','editor','Main Org.');
INSERT INTO "audit_event" VALUES(5,1798597473555,'admin','user',1,1,'recorded','127.0.0.1','POST /api/orgs/2/users','','8cce2f3fc5a6a77ef07ec067f1d8ecc0','user','2',200,'',NULL,'[{"orgId":1,"name":"Main Org.","role":"Editor"},{"orgId":2,"name":"Second","role":"Viewer"}]','editor','Second');
INSERT INTO "audit_event" VALUES(6,1798597473566,'admin','user',1,1,'recorded','127.0.0.1','POST /api/teams','','692fa55a574119e651d4c0c0fb3080ed','team','1',200,'',NULL,'{"id":1,"uid":"Yq2ON3X5fXae7A","orgId":1,"name":"Night","email":"","externalUID":"","isProvisioned":false,"avatarUrl":"/avatar/023ce9b09c5534957717305fee7ed8f2","memberCount":1,"permission":0,"accessControl":null}','Night','');
INSERT INTO "audit_event" VALUES(7,1798597473578,'admin','user',1,1,'recorded','127.0.0.1','POST /api/teams/1/members','','05878aaefc8bae5a4689340727703127','team','1',200,'',NULL,'{"userId":2}','Night','editor');
INSERT INTO "audit_event" VALUES(8,1798597473591,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders','','f2123669937e9ab4a0d0fb399cf543ce','folder','top',200,'',NULL,'{"id":1,"uid":"top","orgId":1,"title":"Top","url":"/dashboards/f/top/top","hasAcl":false,"canSave":true,"canEdit":true,"canAdmin":true,"canDelete":true,"createdBy":"admin","created":"2026-12-30T02:24:33Z","updatedBy":"admin","updated":"2026-12-30T02:24:33Z","version":1}','Top','');
INSERT INTO "audit_event" VALUES(9,1798597473605,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders','','b9db0adccfeba6fceb4c968f40455bf2','folder','inner',200,'',NULL,'{"id":2,"uid":"inner","orgId":1,"title":"Inner","url":"/dashboards/f/inner/inner","hasAcl":false,"canSave":true,"canEdit":true,"canAdmin":true,"canDelete":true,"createdBy":"admin","created":"2026-12-30T02:24:33Z","updatedBy":"admin","updated":"2026-12-30T02:24:33Z","version":1,"parentUid":"top","parents":[{"id":1,"uid":"top","title":"Top","url":"/dashboards/f/top/top"}]}','Inner','');
INSERT INTO "audit_event" VALUES(10,1798597473619,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders/top/permissions','','232e8b9227f38d352cd3f91228289d50','folder','top',200,'','[{"created":"0001-01-01T00:00:00Z","updated":"0001-01-01T00:00:00Z","userId":0,"userLogin":"","userEmail":"","userAvatarUrl":"","teamId":0,"teamEmail":"","teamAvatarUrl":"","team":"","userUid":"","teamUid":"","role":"Viewer","permission":1,"permissionName":"View","isFolder":true,"inherited":false,"folderId":1,"uid":"top","title":"Top","slug":"top","url":"/dashboards/f/top/top"},{"created":"0001-01-01T00:00:00Z","updated":"0001-01-01T00:00:00Z","userId":0,"userLogin":"","userEmail":"","userAvatarUrl":"","teamId":0,"teamEmail":"","teamAvatarUrl":"","team":"","userUid":"","teamUid":"","role":"Editor","permission":2,"permissionName":"Edit","isFolder":true,"inherited":false,"folderId":1,"uid":"top","title":"Top","slug":"top","url":"/dashboards/f/top/top"}]','[{"created":"2026-12-30T02:24:33Z","updated":"2026-12-30T02:24:33Z","userId":0,"userLogin":"","userEmail":"","userAvatarUrl":"","teamId":1,"teamEmail":"","teamAvatarUrl":"","team":"Night","userUid":"","teamUid":"Yq2ON3X5fXae7A","permission":2,"permissionName":"Edit","isFolder":true,"inherited":false,"folderId":1,"uid":"top","title":"Top","slug":"top","url":"/dashboards/f/top/top"}]','Top','');
INSERT INTO "audit_event" VALUES(11,1798597473634,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/db','','419f1e69d3cd1fb03fe26a9dbb96de95','dashboard','ovens',200,'',NULL,'{"version":1,"title":"Öfen 烤箱 🥖","folderUid":"inner"}','Öfen 烤箱 🥖','');
INSERT INTO "audit_event" VALUES(12,1798597473640,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/db','','a8547b00ff1622745a517ccbe92bf405','dashboard','ovens',200,'','{"version":1}','{"version":2,"title":"Öfen 烤箱 🥖","folderUid":"inner"}','Öfen 烤箱 🥖','');
INSERT INTO "audit_event" VALUES(13,1798597473644,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/uid/ovens/permissions','','ab4c6c80aa64c90a3f7c021496c8d0d0','dashboard','ovens',200,'','[]','[{"created":"2026-12-30T02:24:33Z","updated":"2026-12-30T02:24:33Z","userId":2,"userLogin":"editor","userEmail":"editor@example.org","userAvatarUrl":"","teamId":0,"teamEmail":"","teamAvatarUrl":"","team":"","userUid":"E7MAwKHJE6Cv2d","teamUid":"","permission":4,"permissionName":"Admin","isFolder":false,"inherited":false,"dashboardId":1,"uid":"ovens","title":"Öfen 烤箱 🥖","slug":"ofen","url":"/d/ovens/ofen"}]','Öfen 烤箱 🥖','');
INSERT INTO "audit_event" VALUES(14,1798597473665,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/user/preferences','','0271498bfe472c6f3d31b72ea87d9ea2','preferences','',200,'','{"theme":""}','{"theme":"dark"}','','');
INSERT INTO "audit_event" VALUES(15,1798597473679,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/teams/1/preferences','','b6c9ce0ec17c1895ae2c2adfd327d89f','team','1',200,'','{"timezone":""}','{"timezone":"utc"}','Night','');
INSERT INTO "audit_event" VALUES(16,1798597473687,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/org/preferences','','8b979908aa386cf683b537ce2a9aeaff','organisation','',200,'','{"homeDashboardId":0,"homeDashboardUID":""}','{"homeDashboardId":1,"homeDashboardUID":"ovens"}','Main Org.','');
INSERT INTO "audit_event" VALUES(17,1798597473702,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources','','7e8118b1bf3b09f832461a8b148867fa','data-source','p',200,'',NULL,'{"id":1,"uid":"p","orgId":1,"name":"P","type":"prometheus","typeLogoUrl":"public/img/datasource.svg","access":"proxy","url":"http://127.0.0.1:9","user":"","database":"","basicAuth":false,"isDefault":false,"jsonData":{"httpHeaderName1":"X-Tenant"},"readOnly":false,"basicAuthUser":"","withCredentials":false,"version":1,"secureJsonFields":{"httpHeaderValue1":true}}','P','');
INSERT INTO "audit_event" VALUES(18,1798597473720,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources/uid/p/correlations','','c70016445bde70c5d1fe510f8ceda9db','data-source','p',200,'','[]','[{"uid":"CXwXs9RIuDc9nk","sourceUID":"p","targetUID":"p","provisioned":false,"label":"L","description":"","config":{"type":"query","field":"f","target":{}}}]','P','');
INSERT INTO "audit_event" VALUES(19,1798597473735,'admin','user',1,1,'recorded','127.0.0.1','POST /api/serviceaccounts','','ff82da260c1fd6c83b86796c5f9b54d8','service-account','3',201,'',NULL,'{"id":3,"uid":"gDU7XqUOvdd7W1","name":"robot","login":"sa-1-robot","orgId":1,"isDisabled":false,"isExternal":false,"role":"Viewer","tokens":0,"avatarUrl":"/avatar/f07b9e616673da732ab697cfc5dff2ef","createdAt":"2026-12-30T02:24:33.737Z","updatedAt":"2026-12-30T02:24:33.737Z","teams":[]}','robot','');
INSERT INTO "audit_event" VALUES(20,1798597473748,'admin','user',1,1,'recorded','127.0.0.1','POST /api/serviceaccounts/3/tokens','','9df512b2aa1490d89f1c0dd8c5657b02','service-account','3',200,'','[]','[{"id":1,"name":"token","created":"2026-12-30T02:24:33.753Z","lastUsedAt":null,"expiration":null,"secondsUntilExpiration":0,"hasExpired":false,"isRevoked":false}]','robot','token');
INSERT INTO "audit_event" VALUES(21,1798597473764,'admin','user',1,1,'recorded','127.0.0.1','POST /api/auth/keys','','3e119aa06526e79e3ade89b4b0826301','api-key','2',200,'',NULL,NULL,'key','');
INSERT INTO "audit_event" VALUES(22,1798597473778,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/orgs/1/quotas/dashboard','','a8a7d64259c3f7d0ecf6faf787f58364','organisation','1',200,'','[{"org_id":1,"target":"dashboard","limit":100,"used":1}]','[{"org_id":1,"target":"dashboard","limit":77,"used":1}]','Main Org.','');
INSERT INTO "audit_event" VALUES(23,1798597473792,'admin','user',1,1,'recorded','127.0.0.1','POST /api/org/invites','','7403ee30c5cdff9cfb90d1f6de201161','invitation','',200,'',NULL,NULL,'guest@example.org','');
INSERT INTO "audit_event" VALUES(24,1798597473811,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources','','4022708f918008d2bd97213006526192','data-source','made-up',200,'',NULL,'{"id":2,"uid":"made-up","orgId":1,"name":"Made up","type":"testdata","typeLogoUrl":"public/img/datasource.svg","access":"proxy","url":"","user":"","database":"","basicAuth":false,"isDefault":false,"jsonData":{},"readOnly":false,"basicAuthUser":"","withCredentials":false,"version":1,"secureJsonFields":{}}','Made up','');
INSERT INTO "audit_event" VALUES(25,1798597473824,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/contact-points','','44a79a0b3b0fb10b7f09d61aaa521c84','contact-point','mail',202,'','[]','[{"uid":"mail","name":"bakers","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"disableResolveMessage":false,"provenance":"api"}]','bakers','');
INSERT INTO "audit_event" VALUES(26,1798597473840,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/contact-points','','3c5bf5de2f399c6ce1a27828694ac0fe','contact-point','hook',202,'','[]','[{"uid":"hook","name":"hook","type":"webhook","settings":{"password":"[hidden]","url":"http://127.0.0.1:9/","username":"u"},"disableResolveMessage":false,"provenance":"api"}]','hook','');
INSERT INTO "audit_event" VALUES(27,1798597473860,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/templates/short','','f1fc49b8a6da5ff94bfd535cacce751c','template','short',202,'',NULL,'{"name":"short","template":"{{ define \"short\" }}{{ .Status }}{{ end }}","version":"0e664766f4cf0cb2","provenance":"api"}','short','');
INSERT INTO "audit_event" VALUES(28,1798597473872,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/mute-timings','','e568ec16b97eb02d75dff93ef6e24b02','mute-timing','always',201,'',NULL,'{"version":"6783d25a1a2d19d6","name":"always","time_intervals":[{"weekdays":["sunday:saturday"]}],"provenance":"api"}','always','');
INSERT INTO "audit_event" VALUES(29,1798597473888,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/policies','','00df8636ebeb84d1e7a5903086540e92','policies','',202,'','{"receiver":"grafana-default-email","group_by":["grafana_folder"]}','{"receiver":"hook","group_by":[],"routes":[{"receiver":"bakers","object_matchers":[["grafana_folder","=","Inner"]],"mute_time_intervals":["always"]}],"provenance":"api"}','','');
INSERT INTO "audit_event" VALUES(30,1798597473900,'admin','user',1,1,'recorded','127.0.0.1','POST /api/alertmanager/grafana/api/v2/silences','','c9f5a19fc1007e3432d3132cf282fc12','silence','799b78af-2d43-4102-b4d3-1d9218c4c6c6',202,'',NULL,'{"id":"799b78af-2d43-4102-b4d3-1d9218c4c6c6","status":{"state":"active"},"updatedAt":"2026-12-30T02:24:33.902Z","comment":"repair","createdBy":"admin","startsAt":"2026-12-30T02:24:33.902Z","endsAt":"2099-01-01T00:00:00.000Z","matchers":[{"name":"grafana_folder","value":"Inner","isRegex":false,"isEqual":true}]}','repair','');
INSERT INTO "audit_event" VALUES(31,1798597473911,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/folder/inner/rule-groups/ovens','','f3ceddc4fef1ad3054ae074f627bf42a','rule-group','inner/ovens',200,'',NULL,'{"title":"ovens","folderUid":"inner","interval":10,"rules":[{"id":1,"uid":"hot","orgID":1,"folderUID":"inner","ruleGroup":"ovens","title":"Oven is hot","condition":"B","data":[{"refId":"A","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"made-up","model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"-100","model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"updated":"2026-12-30T02:24:33Z","noDataState":"NoData","execErrState":"Error","for":"0s","annotations":{"summary":"{{ $labels.oven }}"},"labels":{"cost":"$$ high","value":"{{ $value }}"},"provenance":"api","isPaused":false,"missingSeriesEvalsToResolve":3,"missing_series_evals_to_resolve":3},{"id":2,"uid":"gone","orgID":1,"folderUID":"inner","ruleGroup":"ovens","title":"Gone","condition":"B","data":[{"refId":"A","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"made-up","model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"-100","model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"updated":"2026-12-30T02:24:33Z","noDataState":"NoData","execErrState":"Error","for":"0s","annotations":{"summary":"{{ $labels.oven }}"},"labels":{"cost":"$$ high","value":"{{ $value }}"},"provenance":"api","isPaused":false,"missingSeriesEvalsToResolve":3,"missing_series_evals_to_resolve":3}]}','ovens','Inner');
INSERT INTO "audit_event" VALUES(32,1798597473923,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/folder/inner/rule-groups/ovens','','a31c5f435770eb0e88a20ebc57f6c959','rule-group','inner/ovens',200,'','{"rules":[{"id":2,"uid":"gone","orgID":1,"folderUID":"inner","ruleGroup":"ovens","title":"Gone","condition":"B","data":[{"refId":"A","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"made-up","model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"-100","model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"updated":"2026-12-30T02:24:33Z","noDataState":"NoData","execErrState":"Error","for":"0s","annotations":{"summary":"{{ $labels.oven }}"},"labels":{"cost":"$$ high","value":"{{ $value }}"},"provenance":"api","isPaused":false,"missingSeriesEvalsToResolve":3,"missing_series_evals_to_resolve":3}]}','{"rules":[]}','ovens','Inner');
INSERT INTO "audit_event" VALUES(33,1798597473955,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/uid/ovens/public-dashboards','','81561106ebda7be80a512364218e23fe','public-dashboard','ovens',200,'',NULL,'{"uid":"public","dashboardUid":"ovens","accessToken":"[hidden]","isEnabled":true,"annotationsEnabled":false,"timeSelectionEnabled":false,"share":"public","createdBy":1,"updatedBy":1,"createdAt":"2026-12-30T02:24:33Z","updatedAt":"2026-12-30T02:24:33Z"}','Öfen 烤箱 🥖','');
INSERT INTO "audit_event" VALUES(34,1798597473966,'admin','user',1,1,'recorded','127.0.0.1','POST /api/snapshots','','2967b97bdbff8d405f6f8bd91bedb02f','snapshot','1',200,'',NULL,NULL,'Taken','');
INSERT INTO "audit_event" VALUES(35,1798597473978,'admin','user',1,1,'recorded','127.0.0.1','POST /api/annotations','','767ece9868a23144c2bff03f2099db0d','annotation','1',200,'',NULL,'{"id":1,"alertId":0,"alertName":"","dashboardId":1,"dashboardUID":"ovens","panelId":0,"userId":1,"newState":"","prevState":"","created":1798597473982,"updated":1798597473982,"time":1700000000000,"timeEnd":1700000000000,"text":"lit","tags":["fire"],"login":"admin","email":"admin@localhost","avatarUrl":"/avatar/46d229b033af06a191ff2267bca9ae56","data":{}}','lit','');
INSERT INTO "audit_event" VALUES(36,1798597473994,'admin','user',1,1,'recorded','127.0.0.1','POST /api/library-elements','','d1eb0e351e089be2487d8beb26b372e2','library-element','shared',200,'',NULL,'{"result":{"id":1,"orgId":1,"folderId":1,"folderUid":"top","uid":"shared","name":"Shared","kind":1,"type":"text","description":"","model":{"type":"text"},"version":1,"meta":{"folderName":"Top","folderUid":"top","connectedDashboards":0,"created":"2026-12-30T02:24:33Z","createdBy":{"id":1,"name":"admin","avatarUrl":"/avatar/46d229b033af06a191ff2267bca9ae56"},"updated":"2026-12-30T02:24:33Z","updatedBy":{"id":1,"name":"admin","avatarUrl":"/avatar/46d229b033af06a191ff2267bca9ae56"}}}}','Shared','');
INSERT INTO "audit_event" VALUES(37,1798597474006,'admin','user',1,1,'recorded','127.0.0.1','POST /api/playlists','','c834156675295401d6ff6802dfeeb215','playlist','wall',200,'',NULL,'{"id":1,"uid":"wall","name":"Wall","interval":"5m","version":1,"items":[{"id":1,"playlistid":1,"type":"dashboard_by_uid","title":"","value":"ovens","order":1}]}','Wall','');
INSERT INTO "audit_event" VALUES(38,1798597476422,'editor','user',2,0,'recorded','127.0.0.1','POST /login','','95bd0986180bcc120358cf16029e7ef6','session','',200,'',NULL,NULL,'','');
CREATE TABLE audit_object (
  id INTEGER PRIMARY KEY AUTOINCREMENT, event_id BIGINT NOT NULL, object_kind VARCHAR(40) NOT NULL, object_key VARCHAR(190) NOT NULL,
  object_name VARCHAR(255) NOT NULL, change_kind VARCHAR(20) NOT NULL);
INSERT INTO "audit_object" VALUES(1,8,'folder','top','Top','created');
INSERT INTO "audit_object" VALUES(2,9,'folder','inner','Inner','created');
INSERT INTO "audit_object" VALUES(3,17,'data-source','p','P','created');
INSERT INTO "audit_object" VALUES(4,24,'data-source','made-up','Made up','created');
INSERT INTO "audit_object" VALUES(5,25,'contact-point','mail','bakers','created');
INSERT INTO "audit_object" VALUES(6,26,'contact-point','hook','hook','created');
INSERT INTO "audit_object" VALUES(7,27,'template','short','short','created');
INSERT INTO "audit_object" VALUES(8,28,'mute-timing','always','always','created');
INSERT INTO "audit_object" VALUES(9,29,'policies','','','changed');
INSERT INTO "audit_object" VALUES(10,30,'silence','799b78af-2d43-4102-b4d3-1d9218c4c6c6','repair','created');
INSERT INTO "audit_object" VALUES(11,31,'alert-rule','hot','Oven is hot','created');
INSERT INTO "audit_object" VALUES(12,31,'alert-rule','gone','Gone','created');
INSERT INTO "audit_object" VALUES(13,32,'alert-rule','gone','Gone','deleted');
INSERT INTO "audit_object" VALUES(14,36,'library-element','shared','Shared','created');
CREATE TABLE cluster_event (
    id BIGINT NOT NULL PRIMARY KEY,
    nonce CHAR(16) NOT NULL,
    topic VARCHAR(40) NOT NULL,
    payload TEXT NOT NULL,
    origin VARCHAR(60) NOT NULL,
    created_at BIGINT NOT NULL
);
INSERT INTO "cluster_event" VALUES(1,'7810b45084051183','schema','4','43203725-2bdf-4ec7-ba66-5c031b1f2c76',1798597473191);
INSERT INTO "cluster_event" VALUES(2,'2b12b44cc56c8a49','node','43203725-2bdf-4ec7-ba66-5c031b1f2c76','43203725-2bdf-4ec7-ba66-5c031b1f2c76',1798597473221);
INSERT INTO "cluster_event" VALUES(3,'771110353f1d0fa6','permission','user 2','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473545);
INSERT INTO "cluster_event" VALUES(4,'5308688969c7d5bb','permission','user 2','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473557);
INSERT INTO "cluster_event" VALUES(5,'95e8174977de822f','team','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473582);
INSERT INTO "cluster_event" VALUES(6,'b525cfd8b89d594f','folder','top','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473598);
INSERT INTO "cluster_event" VALUES(7,'e2764d74bdb203db','folder','inner','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473610);
INSERT INTO "cluster_event" VALUES(8,'86c2dc31a5336024','permission','folder 1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473621);
INSERT INTO "cluster_event" VALUES(9,'fab3f2442933cbe4','dashboard','ovens 0 1 1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473634);
INSERT INTO "cluster_event" VALUES(10,'33b7833b6e9914da','dashboard','ovens 0 1 2','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473640);
INSERT INTO "cluster_event" VALUES(11,'c38d8bcf1387cde8','permission','dashboard 1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473646);
INSERT INTO "cluster_event" VALUES(12,'256f256c19aeb542','star','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473660);
INSERT INTO "cluster_event" VALUES(13,'eaf4d797296629c3','preference','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473669);
INSERT INTO "cluster_event" VALUES(14,'e7c6c28db8074dc1','preference','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473680);
INSERT INTO "cluster_event" VALUES(15,'d43491827a82d6f0','preference','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473689);
INSERT INTO "cluster_event" VALUES(16,'51fe9eedff85075d','datasource','p','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473709);
INSERT INTO "cluster_event" VALUES(17,'870f88d96aae3a50','datasource','made-up','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473813);
INSERT INTO "cluster_event" VALUES(18,'a79176e526807913','alert_config','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473831);
INSERT INTO "cluster_event" VALUES(19,'30962ec638753147','alert_config','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473841);
INSERT INTO "cluster_event" VALUES(20,'0034de9180ab6605','alert_config','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473861);
INSERT INTO "cluster_event" VALUES(21,'8fc48e2d86c423d5','alert_config','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473873);
INSERT INTO "cluster_event" VALUES(22,'57112b8c76276490','alert_config','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473888);
INSERT INTO "cluster_event" VALUES(23,'63f7ed6d1643d4a5','alert_rule','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473913);
INSERT INTO "cluster_event" VALUES(24,'d0668bb8455e2d4c','alert_rule','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473942);
INSERT INTO "cluster_event" VALUES(25,'850f28e6f4cdacfe','public_dashboard','1','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597473956);
INSERT INTO "cluster_event" VALUES(26,'5fddba9bbc61700a','playlist','wall','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597474008);
INSERT INTO "cluster_event" VALUES(27,'e7acecbfe69a78b0','node','43203725-2bdf-4ec7-ba66-5c031b1f2c76','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597476484);
INSERT INTO "cluster_event" VALUES(28,'c582f76ef0075027','node','43203725-2bdf-4ec7-ba66-5c031b1f2c76','43203725-2bdf-4ec7-ba66-5c031b1f2c76/1',1798597476492);
CREATE TABLE cluster_event_seq (
    one SMALLINT NOT NULL PRIMARY KEY,
    last_id BIGINT NOT NULL
);
INSERT INTO "cluster_event_seq" VALUES(1,28);
CREATE TABLE cluster_expectation (one SMALLINT NOT NULL PRIMARY KEY, nodes INTEGER NOT NULL);
CREATE TABLE cluster_finding (id VARCHAR(190) NOT NULL PRIMARY KEY, since BIGINT NOT NULL);
CREATE TABLE cluster_handled_check (name VARCHAR(40) NOT NULL PRIMARY KEY, login VARCHAR(190) NOT NULL, note TEXT NOT NULL);
CREATE TABLE cluster_history (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    happened_at BIGINT NOT NULL,
    kind VARCHAR(40) NOT NULL,
    node VARCHAR(190) NOT NULL,
    subject VARCHAR(190) NOT NULL,
    detail TEXT NOT NULL, detail_translation TEXT);
INSERT INTO "cluster_history" VALUES(1,1798597473191,'schema-made','recorded','','4',NULL);
INSERT INTO "cluster_history" VALUES(2,1798597473221,'node-joined','recorded','','0.3.0',NULL);
INSERT INTO "cluster_history" VALUES(3,1798597476492,'node-left','recorded','','',NULL);
CREATE TABLE cluster_job (
    name VARCHAR(120) NOT NULL PRIMARY KEY,
    due_at BIGINT NOT NULL,
    epoch BIGINT NOT NULL,
    started_at BIGINT NOT NULL,
    finished_at BIGINT NOT NULL,
    result VARCHAR(20) NOT NULL,
    message TEXT NOT NULL
);
INSERT INTO "cluster_job" VALUES('cluster-events',1798597533306,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('gone-nodes',1798597593308,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('cluster-history',1798597653314,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('identity-conflicts',1798597713322,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('sessions',1798597773329,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('session-notices',1798597833337,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('login-throttles',1798597893342,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('dashboard-versions',1798597953345,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-states',1798597773350,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-rule-versions',1798598073354,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('trash',1798598133357,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('oauth-tokens',1798598073362,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('audit-log',1798598253365,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('short-urls',1798598313370,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('query-history',1798598373373,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('self-metrics',1798598073385,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-messages',1798598493390,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-groups',1798598553393,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('snapshots',1798598613398,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('dashboard-alerts',1798597533401,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('active-users',1798598733405,0,0,0,'','');
CREATE TABLE cluster_lease (
    name VARCHAR(120) NOT NULL PRIMARY KEY,
    owner VARCHAR(60) NOT NULL,
    epoch BIGINT NOT NULL,
    taken_at BIGINT NOT NULL,
    lease_until BIGINT NOT NULL,
    detail TEXT NOT NULL
);
INSERT INTO "cluster_lease" VALUES('provisioning','',1,1798597473278,0,'recorded');
CREATE TABLE cluster_node (
    node_id VARCHAR(36) NOT NULL PRIMARY KEY,
    incarnation BIGINT NOT NULL,
    host_id VARCHAR(64) NOT NULL,
    name VARCHAR(190) NOT NULL,
    address VARCHAR(190) NOT NULL,
    release_no INTEGER NOT NULL,
    version VARCHAR(40) NOT NULL,
    state VARCHAR(10) NOT NULL,
    started_at BIGINT NOT NULL,
    heartbeat_at BIGINT NOT NULL,
    clock_offset INTEGER NOT NULL,
    last_event BIGINT NOT NULL,
    fingerprints TEXT NOT NULL,
    detail TEXT NOT NULL
, wanted VARCHAR(10) NOT NULL DEFAULT '', ended VARCHAR(10) NOT NULL DEFAULT '', joined_at BIGINT NOT NULL DEFAULT 0);
INSERT INTO "cluster_node" VALUES('43203725-2bdf-4ec7-ba66-5c031b1f2c76',1,'recorded','recorded','127.0.0.1:17249',4,'0.3.0','gone',1798597473221,1798597476492,0,27,'{"security.secret_key":"86e3f71609c3f6e954e37313bdcc4d6899f2deea02bd82a2223aeb264f455c31","provisioning_files":"2a971d18c26fb319","time_zone_data":"c2d555bfa1148cd6"}','{"schema":4,"url":"http://127.0.0.1:17249/","settings":"0b8cc21991f5a2d3","load":{"requestsPerSecond":0,"p50Ms":7.5,"p95Ms":65,"queue":0,"rssBytes":49684480,"cpu":0,"sessions":0,"sockets":1},"shards":0,"evaluates":true,"licence":{"state":"none","version":0,"jti":"","host":"recorded.example"},"restartable":true,"publicUrl":"","network":{},"shuttingDown":true,"findings":[]}','','left',1798597473221);
CREATE TABLE cluster_node_config (node_id VARCHAR(36) NOT NULL PRIMARY KEY, settings TEXT NOT NULL, updated_at BIGINT NOT NULL);
CREATE TABLE cluster_task (
  id INTEGER PRIMARY KEY AUTOINCREMENT, kind VARCHAR(20) NOT NULL, state VARCHAR(20) NOT NULL, login VARCHAR(190) NOT NULL, started_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL, revision BIGINT NOT NULL, detail TEXT NOT NULL);
CREATE TABLE compatibility (
  one SMALLINT NOT NULL PRIMARY KEY,
  is_legacy SMALLINT NOT NULL, ignores_pending SMALLINT NOT NULL DEFAULT 0, splits_groups_at_spaces SMALLINT NOT NULL DEFAULT 0, reports_version_10 SMALLINT NOT NULL DEFAULT 0);
INSERT INTO "compatibility" VALUES(1,0,0,0,0);
CREATE TABLE content_change (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, kind SMALLINT NOT NULL, object_id BIGINT NOT NULL, uid VARCHAR(80) NOT NULL,
  folder_uid VARCHAR(40) NOT NULL, title TEXT NOT NULL, version BIGINT NOT NULL, seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL,
  is_deletion SMALLINT NOT NULL, is_restricted SMALLINT NOT NULL, note TEXT NOT NULL, data TEXT NOT NULL);
INSERT INTO "content_change" VALUES(1,1,1,1,'top','','Top',1,1,1798597473591,1,1798597473591,1,0,0,'','');
INSERT INTO "content_change" VALUES(2,1,1,2,'inner','top','Inner',1,2,1798597473610,1,1798597473610,1,0,0,'','');
INSERT INTO "content_change" VALUES(3,1,3,1,'wall','','Wall',1,5,1798597474007,1,1798597474007,1,0,0,'5m','[{"type":"dashboard_by_uid","value":"ovens","title":""}]');
CREATE TABLE content_deleted (org_id BIGINT NOT NULL, seq BIGINT NOT NULL, kind SMALLINT NOT NULL, uid VARCHAR(40) NOT NULL,
  deleted_at BIGINT NOT NULL, PRIMARY KEY (org_id, seq, kind, uid));
CREATE TABLE content_seq (org_id BIGINT NOT NULL PRIMARY KEY, seq BIGINT NOT NULL);
INSERT INTO "content_seq" VALUES(1,5);
CREATE TABLE correlation (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  source_id BIGINT NOT NULL,
  target_id BIGINT NOT NULL,
  label VARCHAR(190) NOT NULL,
  description TEXT NOT NULL,
  config TEXT NOT NULL);
INSERT INTO "correlation" VALUES(1,1,'CXwXs9RIuDc9nk',1,1,'L','','{"type":"query","field":"f","target":{}}');
CREATE TABLE dashboard (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, folder_uid VARCHAR(40) NOT NULL,
  title VARCHAR(255) NOT NULL, tags TEXT NOT NULL, version INTEGER NOT NULL, changed_seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
INSERT INTO "dashboard" VALUES(1,1,'ovens','inner','Öfen 烤箱 🥖','["a","b"]',2,4,1798597473634,1,1798597473640,1);
CREATE TABLE dashboard_alert (
  dashboard_id BIGINT NOT NULL,
  panel_id BIGINT NOT NULL,
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL,
  settings TEXT NOT NULL,
  basis BIGINT NOT NULL,
  PRIMARY KEY (dashboard_id, panel_id));
CREATE TABLE dashboard_alert_search (
  org_id BIGINT NOT NULL PRIMARY KEY,
  changed_seq BIGINT NOT NULL,
  dashboard_id BIGINT NOT NULL);
CREATE TABLE dashboard_provisioning (
  dashboard_id BIGINT NOT NULL PRIMARY KEY, provider VARCHAR(190) NOT NULL, external_id VARCHAR(500) NOT NULL,
  checksum CHAR(64) NOT NULL, allows_changes SMALLINT NOT NULL, updated_at BIGINT NOT NULL, missing_since BIGINT NOT NULL DEFAULT 0);
CREATE TABLE dashboard_snapshot (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, user_id BIGINT NOT NULL, dashboard_id BIGINT NOT NULL, name VARCHAR(255) NOT NULL,
  key_hash CHAR(64) NOT NULL, delete_key_hash CHAR(64) NOT NULL, sealed_key BLOB NOT NULL,
  created_at BIGINT NOT NULL, expires_at BIGINT NOT NULL, data TEXT NOT NULL);
INSERT INTO "dashboard_snapshot" VALUES(1,1,1,1,'Taken','99341d56cc28805370b9f449c044a4cf00a1e7eb003362116c814fd96899c55c','acef9c11c51f765bc71d967c80f6fe9b69d07f9c841428a703b0d1e9561d97ba',X'010000000000000001D8F9E4462F56A0B5114F86F8E00C759878C3471AAF6CF35EF410B4F762D10D15C8',1798597473970,3375397473970,'{"uid":"ovens","title":"Öfen 烤箱 🥖","tags":["a","b"],"panels":[{"id":1,"type":"stat","title":"it''s \\ \"hot\""}]}');
CREATE TABLE dashboard_version (
  id INTEGER PRIMARY KEY AUTOINCREMENT, dashboard_id BIGINT NOT NULL, version INTEGER NOT NULL, parent_version INTEGER NOT NULL,
  restored_from INTEGER NOT NULL, created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, message VARCHAR(500) NOT NULL,
  data TEXT NOT NULL, changed_seq BIGINT);
INSERT INTO "dashboard_version" VALUES(1,1,1,0,0,1798597473634,1,'Initial save','{"id":1,"version":1,"uid": "ovens", "title": "\u00d6fen \u70e4\u7bb1 \ud83e\udd56", "tags": ["a", "b"], "panels": [{"id": 1, "type": "stat", "title": "it''s \\ \"hot\""}]}',3);
INSERT INTO "dashboard_version" VALUES(2,1,2,1,0,1798597473640,1,'again','{"id":1,"version":2,"uid": "ovens", "title": "\u00d6fen \u70e4\u7bb1 \ud83e\udd56", "tags": ["a", "b"], "panels": [{"id": 1, "type": "stat", "title": "it''s \\ \"hot\""}], "refresh": "1m"}',4);
CREATE TABLE data_key (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  generation BIGINT NOT NULL,
  wrapped BLOB NOT NULL,
  created_at BIGINT NOT NULL);
INSERT INTO "data_key" VALUES(1,1,1,X'010000000000000000B71F71F099E86E450D3CA62D344B0A10518DE413E5899375ACCF5E35021D0AC1EE069A021E5C3122A2AD77217AD67B7C2CA6405A8C86B0DA95ABF951',1798597473706);
CREATE TABLE data_source (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, name VARCHAR(190) NOT NULL, type VARCHAR(190) NOT NULL,
  access VARCHAR(10) NOT NULL, url TEXT NOT NULL, user_name VARCHAR(190) NOT NULL, database_name VARCHAR(190) NOT NULL,
  basic_auth SMALLINT NOT NULL, basic_auth_user VARCHAR(190) NOT NULL, with_credentials SMALLINT NOT NULL,
  is_default SMALLINT NOT NULL, json_data TEXT NOT NULL, version INTEGER NOT NULL, read_only SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, updated_at BIGINT NOT NULL);
INSERT INTO "data_source" VALUES(1,1,'p','P','prometheus','proxy','http://127.0.0.1:9','','',0,'',0,0,'{"httpHeaderName1":"X-Tenant"}',1,0,1798597473709,1798597473709);
INSERT INTO "data_source" VALUES(2,1,'made-up','Made up','testdata','proxy','','','',0,'',0,0,'{}',1,0,1798597473813,1798597473813);
CREATE TABLE data_source_secret (
  data_source_id BIGINT NOT NULL, name VARCHAR(190) NOT NULL, sealed BLOB NOT NULL, PRIMARY KEY (data_source_id, name));
INSERT INTO "data_source_secret" VALUES(1,'httpHeaderValue1',X'010000000000000001CD2FD34B27B1DC85A7EAC3F5473B9803BCA876EED81571E532B98FAF3953C19A821D4486D78CEFCA0F');
CREATE TABLE database_move (
  one SMALLINT NOT NULL PRIMARY KEY, move_id VARCHAR(8) NOT NULL, state VARCHAR(10) NOT NULL, sealed_url BLOB, report TEXT NOT NULL,
  updated_at BIGINT NOT NULL);
INSERT INTO "database_move" VALUES(1,'','',NULL,'',0);
CREATE TABLE database_timeline (
  one SMALLINT NOT NULL PRIMARY KEY,
  started_at BIGINT NOT NULL,
  commits_lost_at BIGINT NOT NULL);
INSERT INTO "database_timeline" VALUES(1,1798597473152,0);
CREATE TABLE deleted_org (id BIGINT NOT NULL PRIMARY KEY);
CREATE TABLE folder (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, parent_uid VARCHAR(40) NOT NULL,
  title VARCHAR(255) NOT NULL, description TEXT NOT NULL, version INTEGER NOT NULL, changed_seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL, title_number BIGINT NOT NULL DEFAULT 0);
INSERT INTO "folder" VALUES(1,1,'top','','Top','',1,1,1798597473591,1,1798597473591,1,0);
INSERT INTO "folder" VALUES(2,1,'inner','top','Inner','',1,2,1798597473610,1,1798597473610,1,0);
CREATE TABLE identity_conflict (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  method VARCHAR(100) NOT NULL,
  subject_hash CHAR(64) NOT NULL,
  subject TEXT NOT NULL,
  login VARCHAR(190) NOT NULL,
  email VARCHAR(190) NOT NULL,
  user_id BIGINT NOT NULL,
  created_at BIGINT NOT NULL, stable_id VARCHAR(100) NOT NULL DEFAULT '');
CREATE TABLE identity_group (
  user_id BIGINT NOT NULL,
  method VARCHAR(100) NOT NULL,
  group_hash VARCHAR(64) NOT NULL,
  PRIMARY KEY (user_id, method, group_hash));
CREATE TABLE import_record (
  origin VARCHAR(40) NOT NULL, org_id BIGINT NOT NULL, kind VARCHAR(30) NOT NULL, record_key VARCHAR(190) NOT NULL,
  name VARCHAR(190) NOT NULL, local_key VARCHAR(255) NOT NULL, theirs VARCHAR(20) NOT NULL, ours VARCHAR(20) NOT NULL,
  PRIMARY KEY (org_id, origin, kind, record_key));
CREATE TABLE invitation (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  code CHAR(32) NOT NULL,
  email VARCHAR(190) NOT NULL,
  name VARCHAR(190) NOT NULL,
  role VARCHAR(10) NOT NULL,
  invited_by BIGINT NOT NULL,
  created_at BIGINT NOT NULL, mailed_at BIGINT);
INSERT INTO "invitation" VALUES(1,1,'AbadRbGvCcZSmmmfJEz0JKSJrrYiHWzA','guest@example.org','','Viewer',1,1798597473793,NULL);
CREATE TABLE library_connection (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, element_uid VARCHAR(40) NOT NULL, dashboard_id BIGINT NOT NULL,
  dashboard_version INTEGER NOT NULL);
CREATE TABLE library_element (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, folder_id BIGINT NOT NULL, name VARCHAR(255) NOT NULL,
  sort_name VARCHAR(255) NOT NULL, kind SMALLINT NOT NULL, type VARCHAR(255) NOT NULL, description TEXT NOT NULL,
  version INTEGER NOT NULL, created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL,
  updated_by BIGINT NOT NULL, model TEXT NOT NULL);
INSERT INTO "library_element" VALUES(1,1,'shared',1,'Shared','shared',1,'text','',1,1798597473999,1,1798597473999,1,'{"type":"text"}');
CREATE TABLE licence (
  one SMALLINT NOT NULL PRIMARY KEY,
  version BIGINT NOT NULL,
  token TEXT NOT NULL,
  issued_at BIGINT NOT NULL,
  newest_issued_at BIGINT NOT NULL,
  latest_time BIGINT NOT NULL,
  installed_at BIGINT NOT NULL,
  installed_by VARCHAR(190) NOT NULL, next_token TEXT, next_installed_by VARCHAR(190) NOT NULL DEFAULT '', next_issued_at BIGINT NOT NULL DEFAULT 0);
INSERT INTO "licence" VALUES(1,0,'',0,0,0,0,'',NULL,'',0);
CREATE TABLE licence_history (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  happened_at BIGINT NOT NULL,
  act VARCHAR(20) NOT NULL,
  actor TEXT NOT NULL,
  licence_id TEXT NOT NULL,
  customer TEXT NOT NULL,
  url TEXT NOT NULL,
  valid_until BIGINT NOT NULL);
CREATE TABLE licence_rename (
  licence_key CHAR(64) NOT NULL PRIMARY KEY,
  renamed_at BIGINT NOT NULL);
CREATE TABLE licence_usage (
  day_no BIGINT NOT NULL PRIMARY KEY,
  active_users BIGINT NOT NULL);
CREATE TABLE live_message (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    origin VARCHAR(60) NOT NULL,
    body TEXT NOT NULL,
    created_at BIGINT NOT NULL
);
CREATE TABLE login_throttle (
  bucket CHAR(44) NOT NULL PRIMARY KEY,
  failures INTEGER NOT NULL,
  window_until BIGINT NOT NULL,
  next_try_at BIGINT NOT NULL);
CREATE TABLE move_change (id INTEGER PRIMARY KEY AUTOINCREMENT, table_name VARCHAR(64) NOT NULL, row_key TEXT NOT NULL);
CREATE TABLE move_fence (one SMALLINT NOT NULL PRIMARY KEY, is_closed SMALLINT NOT NULL);
INSERT INTO "move_fence" VALUES(1,0);
CREATE TABLE name_change (one SMALLINT NOT NULL PRIMARY KEY, mark VARCHAR(40) NOT NULL);
INSERT INTO "name_change" VALUES(1,'FGugMlUuCcmRWI');
CREATE TABLE oauth_grant (
  uid VARCHAR(40) NOT NULL PRIMARY KEY,
  provider VARCHAR(100) NOT NULL,
  subject_hash CHAR(64) NOT NULL,
  sid_hash CHAR(64) NOT NULL,
  tokens BLOB NOT NULL,
  expires_at BIGINT,
  refresh_at BIGINT,
  claim BIGINT NOT NULL,
  failing_since BIGINT,
  created_at BIGINT NOT NULL, wait_from BIGINT);
CREATE TABLE object_grant (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  kind VARCHAR(10) NOT NULL,
  object_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  team_id BIGINT NOT NULL,
  role VARCHAR(10) NOT NULL,
  granted SMALLINT NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL);
INSERT INTO "object_grant" VALUES(1,1,'folder',1,0,1,'',2,1798597473621,1798597473621);
INSERT INTO "object_grant" VALUES(2,1,'folder',1,0,0,'Viewer',0,1798597473621,1798597473621);
INSERT INTO "object_grant" VALUES(3,1,'folder',1,0,0,'Editor',0,1798597473621,1798597473621);
INSERT INTO "object_grant" VALUES(4,1,'dashboard',1,2,0,'',4,1798597473646,1798597473646);
CREATE TABLE org (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  name VARCHAR(190) NOT NULL,
  address1 VARCHAR(255) NOT NULL,
  address2 VARCHAR(255) NOT NULL,
  city VARCHAR(255) NOT NULL,
  zip_code VARCHAR(50) NOT NULL,
  state VARCHAR(255) NOT NULL,
  country VARCHAR(255) NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL, viewers_query SMALLINT NOT NULL DEFAULT 1);
INSERT INTO "org" VALUES(1,'Main Org.','','','','','','',1798597473210,1798597473210,1);
INSERT INTO "org" VALUES(2,'Second','','','','','','',1798597473444,1798597473444,1);
CREATE TABLE org_origin (
  origin VARCHAR(40) NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL);
CREATE TABLE org_user (
  org_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  role VARCHAR(10) NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL, sync_method VARCHAR(100) NOT NULL DEFAULT '',
  PRIMARY KEY (user_id, org_id));
INSERT INTO "org_user" VALUES(1,1,'Admin',1798597473210,1798597473210,'');
INSERT INTO "org_user" VALUES(2,1,'Admin',1798597473444,1798597473444,'');
INSERT INTO "org_user" VALUES(1,2,'Editor',1798597473528,1798597473545,'');
INSERT INTO "org_user" VALUES(2,2,'Viewer',1798597473557,1798597473557,'');
INSERT INTO "org_user" VALUES(1,3,'Viewer',1798597473737,1798597473737,'');
CREATE TABLE password_reset (
  code_hash CHAR(64) NOT NULL PRIMARY KEY,
  user_id BIGINT NOT NULL,
  created_at BIGINT NOT NULL, invited_email VARCHAR(190));
CREATE TABLE playlist (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, name VARCHAR(255) NOT NULL, shown_for VARCHAR(40) NOT NULL,
  items TEXT NOT NULL, version INTEGER NOT NULL, created_at BIGINT NOT NULL, updated_at BIGINT NOT NULL, changed_seq BIGINT NOT NULL DEFAULT 0, created_by BIGINT NOT NULL DEFAULT 0, updated_by BIGINT NOT NULL DEFAULT 0);
INSERT INTO "playlist" VALUES(1,1,'wall','Wall','5m','[{"type":"dashboard_by_uid","value":"ovens","title":""}]',1,1798597474007,1798597474007,5,1,1);
CREATE TABLE preference (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  team_id BIGINT NOT NULL,
  theme VARCHAR(20) NOT NULL,
  home_dashboard_id BIGINT NOT NULL,
  timezone VARCHAR(80) NOT NULL,
  week_start VARCHAR(20) NOT NULL,
  language VARCHAR(20) NOT NULL,
  navbar TEXT NOT NULL,
  query_history TEXT NOT NULL,
  updated_at BIGINT NOT NULL);
INSERT INTO "preference" VALUES(1,1,1,0,'dark',0,'','','','{}','{}',1798597473669);
INSERT INTO "preference" VALUES(2,1,0,1,'',0,'utc','','','{}','{}',1798597473680);
INSERT INTO "preference" VALUES(3,1,0,0,'',1,'','','','{}','{}',1798597473689);
CREATE TABLE provisioning_state (
    one SMALLINT NOT NULL PRIMARY KEY,
    files_hash CHAR(64) NOT NULL,
    has_deleted SMALLINT NOT NULL,
    applied_at BIGINT NOT NULL);
INSERT INTO "provisioning_state" VALUES(1,'5b0dc298021701b5574c03dc537f7bfefff58fea32ec025165a94a5eeca95cc1',1,1798597473287);
CREATE TABLE prunable_source (data_source_id BIGINT NOT NULL PRIMARY KEY, org_id BIGINT NOT NULL);
CREATE TABLE public_dashboard (
  dashboard_id BIGINT NOT NULL PRIMARY KEY, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL,
  token_hash CHAR(64) NOT NULL, sealed_token BLOB NOT NULL,
  is_enabled SMALLINT NOT NULL, shows_annotations SMALLINT NOT NULL, selects_time SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
INSERT INTO "public_dashboard" VALUES(1,1,'public','3eb1bd439947eb762998e566ccc2e099c791118b2f40579cc4f7da2b5061b7f9',X'01000000000000000124F97CF0EA6D44BE7EF0AB44F4D445D64B9A609E4BE2262FD9893ED59BC3AEF2F3C2FE2276E2B86B2B682B3E5314D11DBE7CF100AF1EF9B3CA3F4AAC',1,0,0,1798597473956,1,1798597473956,1);
CREATE TABLE query_history (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  data_source_uid VARCHAR(40) NOT NULL,
  created_at BIGINT NOT NULL,
  comment TEXT NOT NULL,
  queries TEXT NOT NULL,
  is_starred SMALLINT NOT NULL);
INSERT INTO "query_history" VALUES(1,1,1,'gHsF4M3tDGhOFk','p',1798597474015,'','[{"expr":"up"}]',1);
CREATE TABLE quota (
  org_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  target VARCHAR(40) NOT NULL,
  allowed BIGINT NOT NULL,
  PRIMARY KEY (org_id, user_id, target));
INSERT INTO "quota" VALUES(1,0,'dashboard',77);
CREATE TABLE report (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  definition TEXT NOT NULL,
  state VARCHAR(10) NOT NULL,
  next_run_at BIGINT,
  version INTEGER NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL);
CREATE TABLE report_attempt (
  nkey CHAR(52) NOT NULL,
  fence INTEGER NOT NULL,
  attempt INTEGER NOT NULL,
  node VARCHAR(60) NOT NULL,
  armed_at BIGINT NOT NULL,
  ended_at BIGINT,
  outcome VARCHAR(12) NOT NULL,
  detail TEXT NOT NULL,
  reason TEXT,
  PRIMARY KEY (nkey, fence, attempt));
CREATE TABLE report_outbox (
  nkey CHAR(52) NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL,
  group_id VARCHAR(32) NOT NULL DEFAULT '',
  integration_uid VARCHAR(40) NOT NULL,
  seq BIGINT NOT NULL,
  delivery CHAR(3) NOT NULL DEFAULT 'alo',
  payload TEXT NOT NULL,
  receipt TEXT,
  state VARCHAR(10) NOT NULL,
  owner VARCHAR(60) NOT NULL DEFAULT '',
  fence INTEGER NOT NULL DEFAULT 0,
  lease_ms INTEGER NOT NULL DEFAULT 0,
  lease_until BIGINT NOT NULL DEFAULT 0,
  attempt INTEGER NOT NULL DEFAULT 0,
  amb INTEGER NOT NULL DEFAULT 0,
  available_at BIGINT NOT NULL,
  decided_at BIGINT NOT NULL,
  decided_by VARCHAR(190) NOT NULL,
  finished_at BIGINT,
  last_error TEXT NOT NULL, incomplete SMALLINT NOT NULL DEFAULT 0);
CREATE TABLE resource_metadata (
  kind SMALLINT NOT NULL, object_id BIGINT NOT NULL, org_id BIGINT NOT NULL, revision BIGINT NOT NULL,
  labels TEXT NOT NULL, annotations TEXT NOT NULL, PRIMARY KEY (kind, object_id));
CREATE TABLE schema_state (
    one SMALLINT NOT NULL PRIMARY KEY,
    cluster_id CHAR(32) NOT NULL,
    expanded INTEGER NOT NULL,
    contracted INTEGER NOT NULL,
    key_check VARCHAR(190) NOT NULL
);
INSERT INTO "schema_state" VALUES(1,'fe562489039f4efd9beb61d0a040ab08',4,3,'86e3f71609c3f6e954e37313bdcc4d6899f2deea02bd82a2223aeb264f455c31');
CREATE TABLE schema_step (
    release_no INTEGER NOT NULL,
    phase VARCHAR(10) NOT NULL,
    step INTEGER NOT NULL,
    checksum CHAR(64) NOT NULL,
    state VARCHAR(10) NOT NULL,
    progress BIGINT NOT NULL,
    node VARCHAR(60) NOT NULL,
    updated_at BIGINT NOT NULL,
    PRIMARY KEY (release_no, phase, step)
);
INSERT INTO "schema_step" VALUES(1,'expand',1,'f88e365807993dd3f07c10bd006667169aeb2c38c0e51d47cd58c09cf5b894e9','done',2,'recorded',1798597473012);
INSERT INTO "schema_step" VALUES(1,'expand',10,'55c12e9885bf04bb16f5d35694966d8c6700ab4783d32f084dffab5a442661b8','done',7,'recorded',1798597473018);
INSERT INTO "schema_step" VALUES(1,'expand',15,'ae8af1f1ef4334abf83931fcdf10e67b5fb2baefd9ae74bf2b1efaee6b6b3dde','done',6,'recorded',1798597473018);
INSERT INTO "schema_step" VALUES(1,'expand',16,'6cc0888f5d9d9aee7ab0d005718cf18a6ecd3641a94e72d048c1185a056f579d','done',1,'recorded',1798597473018);
INSERT INTO "schema_step" VALUES(1,'expand',20,'cbdb964d3af4e8b3c96b12b3392a9d2c896b3f46fbcfbe91d2d436a79dc6c174','done',4,'recorded',1798597473018);
INSERT INTO "schema_step" VALUES(1,'expand',21,'b3ee3bd01e5be87f99142f8ef0e5f9557bb93399e84e20f72bf4ad7d9c509e96','done',6,'recorded',1798597473019);
INSERT INTO "schema_step" VALUES(1,'expand',22,'545273cbdaa4f8eee19d94ef28c0584bf104b5774e791c60083ff8dd656edacc','done',5,'recorded',1798597473019);
INSERT INTO "schema_step" VALUES(1,'expand',23,'ebda875d4ea9e7dfbfb14262e169c8889b1fbfdf4ce43882b97a3a0d5543fbf3','done',4,'recorded',1798597473019);
INSERT INTO "schema_step" VALUES(1,'expand',24,'efb46fa1022ad64b418d77a0ccd69c7967ec97c64c68db17451d3cbf9c107721','done',4,'recorded',1798597473020);
INSERT INTO "schema_step" VALUES(1,'expand',25,'9eb87d1d8d506883efa7ab9a31a63e4acb6fced859c8ec266efd703329c4bc87','done',4,'recorded',1798597473020);
INSERT INTO "schema_step" VALUES(1,'expand',26,'16286b9bf0f1402917770062b755d59ca5da4df1acdf656c5e873597d14adad0','done',2,'recorded',1798597473020);
INSERT INTO "schema_step" VALUES(1,'expand',27,'718a3e263aaa416b9fea41c6397855ea24ab1d3296c78a145684c553dfbbafc5','done',2,'recorded',1798597473021);
INSERT INTO "schema_step" VALUES(1,'expand',28,'8ac531e010b9ee9a4714d2ca4df1e112014c6c3f53f30355f7690a68e7275d74','done',3,'recorded',1798597473026);
INSERT INTO "schema_step" VALUES(1,'expand',30,'edf036db435b61f475858acd7363c65cc75e69c236766d7d25b64fcf2ea825d0','done',15,'recorded',1798597473027);
INSERT INTO "schema_step" VALUES(1,'expand',40,'327db93725c64219831597ca6f09acf4ad5dbb884d3c92cdde34b457701d71c6','done',4,'recorded',1798597473027);
INSERT INTO "schema_step" VALUES(1,'expand',50,'0e65a7f83f63704b6bd5d1062a8e6f4825eef51c0c817d9c85e316f9f99ebbfe','done',1,'recorded',1798597473028);
INSERT INTO "schema_step" VALUES(1,'expand',60,'1bc5bcbfe706e873e3937c1a3d15a15bf9b3950b9c03f56fdc3d5cb39514484f','done',2,'recorded',1798597473028);
INSERT INTO "schema_step" VALUES(1,'expand',61,'b40dfeeaa99500b6304a1bc1ee0ad0e4490227385d1a685bdd5622365576a9ba','done',2,'recorded',1798597473028);
INSERT INTO "schema_step" VALUES(1,'expand',70,'e123aa16bbf8352971e24dc5e66794b6c87107462e8c22ca66b27089d97be466','done',1,'recorded',1798597473028);
INSERT INTO "schema_step" VALUES(1,'expand',71,'4b81b97e09bfba9a7ecb2826879b74b84069a502d13013fa49cfca37abda6ef6','done',1,'recorded',1798597473030);
INSERT INTO "schema_step" VALUES(1,'expand',72,'52d3526f40649a0343c628de09671efc50c4857751c5b33e1550cab13b1da717','done',4,'recorded',1798597473038);
INSERT INTO "schema_step" VALUES(1,'expand',73,'4f42218ae94c9fe571f43c69fe708ff99fd917f95a663a9ab27e828bf9e033ec','done',3,'recorded',1798597473039);
INSERT INTO "schema_step" VALUES(1,'expand',74,'a3fa77ed1f1d7c80db16853268c3414e0d1db9255f19ef04d14f436615431b4c','done',3,'recorded',1798597473039);
INSERT INTO "schema_step" VALUES(1,'expand',90,'128d3e3a728190011f90dcd58326a69c5e08ea9085dc992c14852e0da928c853','done',1,'recorded',1798597473039);
INSERT INTO "schema_step" VALUES(1,'expand',91,'735ae0a6ac3020d6a7853e387dab0bb0fb2271125e02971cd0a56d883c2e633e','done',1,'recorded',1798597473039);
INSERT INTO "schema_step" VALUES(1,'expand',92,'d2ea852ec5b5e09a5aadb670d5879bf4efb9938be6da414187b13cd7d82603f3','done',3,'recorded',1798597473039);
INSERT INTO "schema_step" VALUES(1,'expand',95,'e03794147f77b4978f805e48cae8a32dc9554f857c122a24d5c99283e7a3db30','done',1,'recorded',1798597473040);
INSERT INTO "schema_step" VALUES(2,'expand',1,'6c4ea655bc110fa9d37830db8935fed12ba6c5f881bc1e30d175e1f44deae78a','done',2,'recorded',1798597473051);
INSERT INTO "schema_step" VALUES(2,'expand',10,'f5094c302ae3df49722d85c96d3a7ef8a6e05ea780063f1fabf247f0bf1bf530','done',28,'recorded',1798597473055);
INSERT INTO "schema_step" VALUES(2,'expand',20,'f85d66a2cd871a64f8b8d3907fc46a5c222fe98145eb6badd848d56d749e4e7c','done',2,'recorded',1798597473057);
INSERT INTO "schema_step" VALUES(2,'expand',21,'c8029a4bd141cebdd941475fe3ded1c56768fbf2866358fbbeb845ea18efcc56','done',2,'recorded',1798597473057);
INSERT INTO "schema_step" VALUES(2,'expand',50,'8883b34317a5c11e7eb3c786fc5f3d8658833a212cb4ec4c4dd9bc72f647d70e','done',7,'recorded',1798597473060);
INSERT INTO "schema_step" VALUES(2,'expand',60,'bbdef1f70357c73a9e346ffc0ef8fdccacfbdbf47e1dafac50bbd5b17e0294c0','done',1,'recorded',1798597473060);
INSERT INTO "schema_step" VALUES(2,'expand',70,'d4d2e628c5e0530fa319cad977f5314244a5d3327836d91babf23faccfa5cf5c','done',10,'recorded',1798597473081);
INSERT INTO "schema_step" VALUES(2,'expand',80,'54232d40d925024a10c7dfbe2500e131e1d18a567f84065a35719fe3eeed4955','done',2,'recorded',1798597473082);
INSERT INTO "schema_step" VALUES(2,'expand',90,'80cfed2b56e01781323355574950ac30cd65c53a5a320d902873464a94d5e1b0','done',3,'recorded',1798597473083);
INSERT INTO "schema_step" VALUES(2,'expand',91,'4a649473ac886fafb5a162a458da62752cc2b601c906dc3d00ace1a5a8b61465','done',4,'recorded',1798597473083);
INSERT INTO "schema_step" VALUES(2,'expand',100,'cd084a38c5db451594a07d55076b6027c134a0a025522bc6c7a9727787a1a7f4','done',7,'recorded',1798597473085);
INSERT INTO "schema_step" VALUES(2,'expand',110,'3bfdba782eb78158a671e424f32bea924d57e53344f6fca22683253ae617172b','done',20,'recorded',1798597473092);
INSERT INTO "schema_step" VALUES(2,'expand',120,'6c9966a3ffb0e450d14324d4d845bfe1e6b146d999d8ca3dac6dc8299b30b9a2','done',8,'recorded',1798597473093);
INSERT INTO "schema_step" VALUES(2,'expand',121,'9993def3dfdf9dea3e4b72ba2b6a6f39107d88fc9c7a5257d7f734d73f52c281','done',7,'recorded',1798597473093);
INSERT INTO "schema_step" VALUES(2,'expand',122,'c207ceaf9cf7d25a80801e6653f892399dc0d2581b9a242d89724401e2b93225','done',11,'recorded',1798597473102);
INSERT INTO "schema_step" VALUES(2,'expand',140,'3603b7aa7cc17a9186288b97c1dae4bbcf10f63e98c5f103050d3da844b56c73','done',12,'recorded',1798597473113);
INSERT INTO "schema_step" VALUES(2,'expand',150,'793d16edd9ae9d1e22bf43c7bf4634e588915f5d7a3720d060cefa772c3a997c','done',6,'recorded',1798597473120);
INSERT INTO "schema_step" VALUES(2,'expand',170,'9791ead0343c7e7dc798118fc71339cd33a55a1c6d46e00828c098df70a0b313','done',3,'recorded',1798597473120);
INSERT INTO "schema_step" VALUES(2,'expand',200,'2e50104f6fabed5863e6cb0f5dc8b664860d580f05d5048ab2fd27cc4e7fca67','done',1,'recorded',1798597473120);
INSERT INTO "schema_step" VALUES(2,'expand',210,'07a1c36a3ace58f64ff7c42357a1004b918ddfd7e8c492bc8348fbd137881354','done',5,'recorded',1798597473121);
INSERT INTO "schema_step" VALUES(3,'expand',1,'befd2c5fbad7c2cb58758d6b998508e837d479f5e753bc4cf36ae345fc5a12e1','done',2,'recorded',1798597473121);
INSERT INTO "schema_step" VALUES(3,'expand',2,'332e2c18039d3e9546f66b51e7ae468fff04b69698e7ae0e74cd5449fd1f9f2e','done',1,'recorded',1798597473122);
INSERT INTO "schema_step" VALUES(3,'expand',30,'9441cb03d5a0afe2cbae1cdbdb4725d40f8cc6a8376067782eaef008d29853b0','done',2,'recorded',1798597473127);
INSERT INTO "schema_step" VALUES(3,'expand',60,'25a3d383e5e77a30b2063e5934c630320ba3a8eab8e99cc7e555713ac06a1bbc','done',1,'recorded',1798597473128);
INSERT INTO "schema_step" VALUES(3,'expand',70,'80b87e10f32bcba7f016d8da53a4f0a6d3bbc70aa3b5490e0f4d0aedfe2e10d5','done',6,'recorded',1798597473129);
INSERT INTO "schema_step" VALUES(3,'expand',71,'0b28b3aacd808df2389fe7f4ecd961ede80a919666cdb21a4f3ed014ac5b9c5c','done',1,'recorded',1798597473129);
INSERT INTO "schema_step" VALUES(3,'expand',101,'98d978f98e0ca7dfc422ed37f0e1bc379262d2a2aa6af275ca55b082887fdd48','done',7,'recorded',1798597473134);
INSERT INTO "schema_step" VALUES(3,'expand',120,'cff5e2c5c6f27af6a894bc76ba536e5e36489184a538518988e0fef6a80a3f1d','done',8,'recorded',1798597473136);
INSERT INTO "schema_step" VALUES(3,'expand',150,'0aff09cf48fae1929b6bb89542dd27f14fb8ed7fd1545e1d11769e925dfb6be7','done',2,'recorded',1798597473140);
INSERT INTO "schema_step" VALUES(3,'expand',200,'d35b0f4e5784a7a5a6054178b77ee88ff0df1b8da38b3a693cc31cea2e543b49','done',17,'recorded',1798597473144);
INSERT INTO "schema_step" VALUES(3,'expand',210,'e31cb45df93b9b516d5ec8c29b37f5d31617cf0e1eb54b39d284c3fff925afcb','done',1,'recorded',1798597473147);
INSERT INTO "schema_step" VALUES(4,'expand',1,'308d06e268a88380d39a9760212361f932a3bafc37b08e959726e29aed3cca78','done',2,'recorded',1798597473148);
INSERT INTO "schema_step" VALUES(4,'expand',20,'653c875461818cf2cd160554817ea0cf74703a03c5a4a1c4c30dc418d78b07c2','done',4,'recorded',1798597473152);
INSERT INTO "schema_step" VALUES(4,'expand',30,'6745fde68ac58c4afe4ada7189ab16f40cad6ab7e1001a897777da4cec68d71e','done',4,'recorded',1798597473155);
INSERT INTO "schema_step" VALUES(4,'expand',40,'5808f7525a89ad9a063f62d0bab5805c416947b8c151cf2d2b151a29fb4b9974','done',4,'recorded',1798597473157);
INSERT INTO "schema_step" VALUES(4,'expand',100,'21adf6314d968d388627a0ee44989745c1436be1e6c414b351cea37547077d1d','done',11,'recorded',1798597473166);
INSERT INTO "schema_step" VALUES(4,'expand',130,'9cf89ec43842b5c5f8a81d7c5b7abe1b9712be7d27398bbdde5cc7e3969946ef','done',3,'recorded',1798597473168);
INSERT INTO "schema_step" VALUES(4,'expand',140,'975613c34ead5c60b58e540df41e47342f38d934f81d1f72615e92f087f7ee21','done',2,'recorded',1798597473173);
INSERT INTO "schema_step" VALUES(4,'expand',150,'726e66de4378e0f996a5ece0efb88acddf4f77a230e89fff88995f25747c9ec5','done',1,'recorded',1798597473176);
INSERT INTO "schema_step" VALUES(4,'expand',160,'881c62c384e1f48b45db4d16eeabd29cd20b7c8692381cbb79e59be3f6734cc3','done',1,'recorded',1798597473177);
INSERT INTO "schema_step" VALUES(4,'expand',170,'9bcdea89c6b0976dca5a94bd74821b010aed0b7bf584f46d7ec659dc4ce20842','done',1,'recorded',1798597473178);
INSERT INTO "schema_step" VALUES(4,'expand',180,'7105d3c511f3cbca5ff773932611d79945e471b82541cd73e15921b6715222cf','done',2,'recorded',1798597473179);
INSERT INTO "schema_step" VALUES(4,'expand',190,'978282ebe3c6157a827ba67a8f296016481eab663141c0dff34c9370bf6a78b0','done',1,'recorded',1798597473182);
INSERT INTO "schema_step" VALUES(4,'expand',200,'49c10466cf423bec8859a27db0dec9aa6c08b09eedc80560691227f9120c9216','done',1,'recorded',1798597473182);
INSERT INTO "schema_step" VALUES(4,'expand',210,'8336670525bbc03bc690c1f13fab2a77f8bf641f1a5c8344406d2685a26acca5','done',3,'recorded',1798597473184);
INSERT INTO "schema_step" VALUES(4,'expand',220,'31a6eea135e010d93ebc842ad7f4b179d6c986fd5fd3a1b176321380b3e10111','done',4,'recorded',1798597473184);
INSERT INTO "schema_step" VALUES(4,'expand',260,'9d7ccb3b6f44fd6c0f24614065f936cae6fb61c7a78ef97ebae94c54a69ebeef','done',3,'recorded',1798597473190);
INSERT INTO "schema_step" VALUES(4,'expand',261,'fb64647f60125717149b6b40867ffcabc304bde158583823cfcd9a47a1150b91','done',1,'recorded',1798597473191);
CREATE TABLE self_sample (
    taken_at BIGINT NOT NULL,
    node VARCHAR(190) NOT NULL,
    figures TEXT NOT NULL,
    PRIMARY KEY (taken_at, node)
);
CREATE TABLE session_notice (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  user_id BIGINT NOT NULL,
  ended_at BIGINT NOT NULL,
  client_ip VARCHAR(45) NOT NULL,
  user_agent VARCHAR(255) NOT NULL);
CREATE TABLE short_url (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  path TEXT NOT NULL,
  created_by BIGINT NOT NULL,
  created_at BIGINT NOT NULL,
  used_at BIGINT NOT NULL);
INSERT INTO "short_url" VALUES(1,1,'fZX7g5LJmSRpFa','d/ovens',1,1798597473807,0);
CREATE TABLE sign_in_attempt (
  key_hash CHAR(64) NOT NULL PRIMARY KEY,
  report TEXT,
  expires_at BIGINT NOT NULL);
CREATE TABLE sign_in_code (
  code_hash CHAR(64) NOT NULL PRIMARY KEY,
  user_id BIGINT NOT NULL,
  created_at BIGINT NOT NULL, grant_uid VARCHAR(40));
CREATE TABLE sign_in_setting (
  provider VARCHAR(100) NOT NULL PRIMARY KEY,
  uid VARCHAR(40) NOT NULL,
  settings BLOB NOT NULL,
  updated_at BIGINT NOT NULL);
CREATE TABLE source_choice (
  dashboard_id BIGINT NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL,
  choices TEXT NOT NULL);
CREATE TABLE star (
  user_id BIGINT NOT NULL,
  org_id BIGINT NOT NULL,
  dashboard_id BIGINT NOT NULL,
  created_at BIGINT NOT NULL,
  PRIMARY KEY (user_id, org_id, dashboard_id));
INSERT INTO "star" VALUES(1,1,1,1798597473660);
CREATE TABLE team (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  uid VARCHAR(40) NOT NULL,
  org_id BIGINT NOT NULL,
  name VARCHAR(190) NOT NULL,
  email VARCHAR(190) NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL);
INSERT INTO "team" VALUES(1,'Yq2ON3X5fXae7A',1,'Night','',1798597473570,1798597473570);
CREATE TABLE team_group (
  team_id BIGINT NOT NULL,
  group_id VARCHAR(700) NOT NULL,
  org_id BIGINT NOT NULL,
  PRIMARY KEY (team_id, group_id));
CREATE TABLE team_member (
  org_id BIGINT NOT NULL,
  team_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  permission SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, is_external SMALLINT NOT NULL DEFAULT 0, sync_method VARCHAR(100) NOT NULL DEFAULT '',
  PRIMARY KEY (team_id, user_id));
INSERT INTO "team_member" VALUES(1,1,1,4,1798597473570,0,'');
INSERT INTO "team_member" VALUES(1,1,2,0,1798597473582,0,'');
CREATE TABLE trash_item (
  kind SMALLINT NOT NULL, object_id BIGINT NOT NULL, org_id BIGINT NOT NULL, folder_id BIGINT NOT NULL,
  viewer_right SMALLINT NOT NULL, editor_right SMALLINT NOT NULL, tags TEXT NOT NULL, PRIMARY KEY (kind, object_id));
CREATE TABLE trash_library_element (
  id BIGINT NOT NULL, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, folder_id BIGINT NOT NULL, name VARCHAR(255) NOT NULL,
  sort_name VARCHAR(255) NOT NULL, kind SMALLINT NOT NULL, type VARCHAR(255) NOT NULL, description TEXT NOT NULL,
  version INTEGER NOT NULL, created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL,
  updated_by BIGINT NOT NULL, model TEXT NOT NULL, PRIMARY KEY (folder_id, id));
CREATE TABLE trash_public_dashboard (
  dashboard_id BIGINT NOT NULL PRIMARY KEY, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL,
  token_hash CHAR(64) NOT NULL, sealed_token BLOB NOT NULL,
  is_enabled SMALLINT NOT NULL, shows_annotations SMALLINT NOT NULL, selects_time SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
CREATE TABLE trash_rule (
  kind SMALLINT NOT NULL, object_id BIGINT NOT NULL, rule_id BIGINT NOT NULL, org_id BIGINT NOT NULL,
  PRIMARY KEY (kind, object_id, rule_id));
CREATE TABLE user_account (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  uid VARCHAR(40) NOT NULL,
  login VARCHAR(190) NOT NULL,
  email VARCHAR(190) NOT NULL,
  name VARCHAR(190) NOT NULL,
  password_hash VARCHAR(255),
  org_id BIGINT NOT NULL,
  is_admin SMALLINT NOT NULL,
  is_disabled SMALLINT NOT NULL,
  is_service_account SMALLINT NOT NULL,
  theme VARCHAR(20) NOT NULL,
  help_flags BIGINT NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL,
  last_seen_at BIGINT, sign_in_method VARCHAR(100) NOT NULL DEFAULT '');
INSERT INTO "user_account" VALUES(1,'NsruttMVcWJ8Sb','admin','admin@localhost','admin','$argon2id$v=19$m=19456,t=2,p=1$gAjxaeXUdtgs/T5NBV5rKA$Pnvg9e2VZw2PKYuxe8e3aFdtr8XKFYm48HI/sR7xcek',1,1,0,0,'',0,1798597473210,1798597473210,1798597473441,'');
INSERT INTO "user_account" VALUES(2,'E7MAwKHJE6Cv2d','editor','editor@example.org','','$argon2id$v=19$m=19456,t=2,p=1$K+YElOHgcxeHzAQLoviUkQ$QP7hTZdbQzKbn8ftogx2LgVwIx6dg2QNXwae4+oQKvE',1,0,0,0,'',0,1798597473528,1798597473528,1798597476422,'');
INSERT INTO "user_account" VALUES(3,'gDU7XqUOvdd7W1','sa-1-robot','','robot',NULL,1,0,0,1,'',0,1798597473737,1798597473737,NULL,'');
CREATE TABLE user_identifier (
  name VARCHAR(190) NOT NULL PRIMARY KEY,
  user_id BIGINT NOT NULL);
INSERT INTO "user_identifier" VALUES('admin',1);
INSERT INTO "user_identifier" VALUES('admin@localhost',1);
INSERT INTO "user_identifier" VALUES('editor@example.org',2);
INSERT INTO "user_identifier" VALUES('editor',2);
INSERT INTO "user_identifier" VALUES('sa-1-robot',3);
CREATE TABLE user_identity (
  method VARCHAR(100) NOT NULL,
  subject_hash CHAR(64) NOT NULL,
  subject TEXT NOT NULL,
  user_id BIGINT NOT NULL,
  disabled_by_sync SMALLINT NOT NULL DEFAULT 0,
  sync_hash VARCHAR(64) NOT NULL DEFAULT '',
  created_at BIGINT NOT NULL,
  synced_at BIGINT NOT NULL DEFAULT 0, stable_id VARCHAR(100) NOT NULL DEFAULT '', is_marked_disabled SMALLINT NOT NULL DEFAULT 0,
  PRIMARY KEY (method, subject_hash));
CREATE TABLE user_session (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  sid_hash CHAR(64) NOT NULL,
  user_id BIGINT NOT NULL,
  n INTEGER NOT NULL,
  created_at BIGINT NOT NULL,
  rotated_at BIGINT NOT NULL,
  first_seen_at BIGINT,
  seen_at BIGINT NOT NULL,
  revoked_at BIGINT,
  revoked_why VARCHAR(20),
  client_ip VARCHAR(45) NOT NULL,
  user_agent VARCHAR(255) NOT NULL, writes_until BIGINT, write_reason VARCHAR(500), grant_uid VARCHAR(40), refresh_at BIGINT);
INSERT INTO "user_session" VALUES(1,'c5d676de9f386e6c74826c5a65d7c1bf16a70da0d2a57a427f80ad42ff11659e',2,1,1798597476422,1798597476422,NULL,1798597476422,NULL,NULL,'127.0.0.1','python-requests/2.28.1',NULL,NULL,NULL,NULL);
CREATE INDEX cluster_event_age ON cluster_event (created_at);
CREATE INDEX cluster_history_age ON cluster_history (happened_at);
CREATE UNIQUE INDEX org_name ON org (name);
CREATE INDEX org_user_org ON org_user (org_id, user_id);
CREATE UNIQUE INDEX user_account_uid ON user_account (uid);
CREATE INDEX user_account_kind ON user_account (is_service_account, login);
CREATE INDEX user_account_admin ON user_account (is_admin);
CREATE INDEX user_identifier_user ON user_identifier (user_id);
CREATE UNIQUE INDEX team_name ON team (org_id, name);
CREATE UNIQUE INDEX team_uid ON team (org_id, uid);
CREATE INDEX team_member_user ON team_member (user_id, org_id);
CREATE UNIQUE INDEX user_session_sid ON user_session (sid_hash);
CREATE INDEX user_session_user ON user_session (user_id, revoked_at);
CREATE INDEX user_session_age ON user_session (rotated_at);
CREATE UNIQUE INDEX api_token_hash ON api_token (hash);
CREATE UNIQUE INDEX api_token_name ON api_token (org_id, name);
CREATE INDEX api_token_owner ON api_token (service_account_id);
CREATE UNIQUE INDEX object_grant_place ON object_grant (org_id, object_id, kind, user_id, team_id, role);
CREATE INDEX object_grant_user ON object_grant (user_id, org_id);
CREATE INDEX object_grant_team ON object_grant (team_id, org_id);
CREATE UNIQUE INDEX data_key_generation ON data_key (org_id, generation);
CREATE INDEX login_throttle_age ON login_throttle (window_until);
CREATE UNIQUE INDEX invitation_code ON invitation (code);
CREATE INDEX invitation_org ON invitation (org_id, created_at);
CREATE UNIQUE INDEX folder_uid ON folder (org_id, uid);
CREATE INDEX folder_changed ON folder (org_id, changed_seq);
CREATE UNIQUE INDEX dashboard_uid ON dashboard (org_id, uid);
CREATE INDEX dashboard_changed ON dashboard (org_id, changed_seq);
CREATE UNIQUE INDEX dashboard_version_number ON dashboard_version (dashboard_id, version);
CREATE INDEX dashboard_provisioning_provider ON dashboard_provisioning (provider);
CREATE INDEX content_deleted_age ON content_deleted (deleted_at);
CREATE UNIQUE INDEX data_source_uid ON data_source (org_id, uid);
CREATE UNIQUE INDEX data_source_name ON data_source (org_id, name);
CREATE UNIQUE INDEX preference_owner ON preference (org_id, user_id, team_id);
CREATE INDEX star_dashboard ON star (org_id, dashboard_id);
CREATE UNIQUE INDEX correlation_uid ON correlation (org_id, uid);
CREATE INDEX correlation_source ON correlation (source_id);
CREATE INDEX correlation_target ON correlation (target_id);
CREATE UNIQUE INDEX short_url_uid ON short_url (org_id, uid);
CREATE INDEX short_url_unused ON short_url (used_at, created_at);
CREATE UNIQUE INDEX query_history_uid ON query_history (org_id, user_id, uid);
CREATE INDEX query_history_age ON query_history (is_starred, created_at);
CREATE INDEX password_reset_user ON password_reset (user_id);
CREATE INDEX password_reset_age ON password_reset (created_at);
CREATE INDEX dashboard_folder ON dashboard (org_id, folder_uid, title);
CREATE UNIQUE INDEX alert_rule_uid ON alert_rule (org_id, uid);
CREATE INDEX alert_rule_group ON alert_rule (org_id, folder_uid, rule_group, group_index);
CREATE INDEX alert_instance_state ON alert_instance (org_id, state);
CREATE INDEX alert_transition_tick ON alert_transition (tick);
CREATE INDEX alert_group_due ON alert_group (next_flush_at);
CREATE INDEX alert_group_member_rule ON alert_group_member (org_id, rule_uid, labels_hash);
CREATE UNIQUE INDEX alert_outbox_seq ON alert_outbox (group_id, integration_uid, seq);
CREATE INDEX alert_outbox_due ON alert_outbox (state, available_at);
CREATE INDEX alert_outbox_lease ON alert_outbox (state, lease_until);
CREATE INDEX alert_outbox_newest ON alert_outbox (org_id, decided_at);
CREATE INDEX alert_silence_active ON alert_silence (org_id, ends_at);
CREATE INDEX sign_in_code_age ON sign_in_code (created_at);
CREATE INDEX alert_outbox_finished ON alert_outbox (finished_at);
CREATE INDEX alert_message_rule_uid ON alert_message_rule (org_id, rule_uid);
CREATE INDEX alert_rule_version_bin ON alert_rule_version (org_id, deleted_at);
CREATE INDEX alert_rule_dashboard ON alert_rule (org_id, dashboard_uid);
CREATE INDEX dashboard_alert_rule ON dashboard_alert (org_id, rule_uid);
CREATE INDEX alert_origin_token ON alert_origin (token_hash);
CREATE INDEX alert_received_due ON alert_received (org_id, look_at);
CREATE INDEX alert_trial_told_at ON alert_trial_told (org_id, told_at);
CREATE INDEX user_account_updated ON user_account (updated_at);
CREATE INDEX org_user_updated ON org_user (updated_at);
CREATE INDEX team_updated ON team (updated_at);
CREATE INDEX team_member_created ON team_member (created_at);
CREATE INDEX user_account_org ON user_account (org_id, is_service_account);
CREATE INDEX org_user_role ON org_user (org_id, role);
CREATE INDEX team_member_org ON team_member (org_id, team_id);
CREATE INDEX invitation_age ON invitation (created_at);
CREATE INDEX object_grant_grantee ON object_grant (org_id, user_id, team_id, kind, object_id);
CREATE INDEX api_token_account ON api_token (org_id, service_account_id, name);
CREATE INDEX object_grant_role ON object_grant (org_id, role);
CREATE INDEX preference_home ON preference (home_dashboard_id);
CREATE INDEX preference_user ON preference (user_id);
CREATE INDEX preference_team ON preference (team_id, org_id);
CREATE INDEX query_history_user ON query_history (user_id);
CREATE INDEX quota_user ON quota (user_id);
CREATE INDEX session_notice_user ON session_notice (user_id);
CREATE INDEX annotation_time ON annotation (org_id, ends_at, begins_at, id);
CREATE INDEX annotation_dashboard ON annotation (org_id, dashboard_id, ends_at, begins_at, id);
CREATE INDEX annotation_age ON annotation (created_at);
CREATE INDEX annotation_tag_name ON annotation_tag (tag, annotation_id);
CREATE INDEX annotation_tag_key ON annotation_tag (tag_key, annotation_id);
CREATE INDEX annotation_tag_dashboard ON annotation_tag (org_id, dashboard_id, tag);
CREATE UNIQUE INDEX library_element_uid ON library_element (org_id, uid);
CREATE UNIQUE INDEX library_element_name ON library_element (org_id, folder_id, name, kind);
CREATE INDEX library_element_order ON library_element (org_id, sort_name, id);
CREATE UNIQUE INDEX library_connection_dashboard ON library_connection (dashboard_id, element_uid);
CREATE INDEX library_connection_element ON library_connection (org_id, element_uid);
CREATE UNIQUE INDEX playlist_uid ON playlist (org_id, uid);
CREATE INDEX playlist_name ON playlist (org_id, name, id);
CREATE UNIQUE INDEX dashboard_snapshot_key ON dashboard_snapshot (key_hash);
CREATE UNIQUE INDEX dashboard_snapshot_delete_key ON dashboard_snapshot (delete_key_hash);
CREATE INDEX dashboard_snapshot_org ON dashboard_snapshot (org_id, id, expires_at, user_id);
CREATE INDEX dashboard_snapshot_expiry ON dashboard_snapshot (expires_at);
CREATE UNIQUE INDEX public_dashboard_uid ON public_dashboard (org_id, uid);
CREATE UNIQUE INDEX public_dashboard_token ON public_dashboard (token_hash);
CREATE INDEX resource_metadata_org ON resource_metadata (org_id);
CREATE INDEX content_change_seq ON content_change (org_id, kind, seq);
CREATE INDEX content_change_object ON content_change (kind, object_id, version);
CREATE INDEX content_change_age ON content_change (updated_at);
CREATE INDEX content_change_uid ON content_change (org_id, kind, uid);
CREATE INDEX playlist_changed ON playlist (org_id, changed_seq);
CREATE INDEX audit_event_age ON audit_event (created_at);
CREATE INDEX audit_event_actor ON audit_event (actor, id);
CREATE INDEX audit_event_object ON audit_event (object_key, id);
CREATE INDEX dashboard_provisioning_missing ON dashboard_provisioning (missing_since);
CREATE INDEX alert_rule_version_uid ON alert_rule_version (org_id, uid, deleted_at);
CREATE INDEX alert_outbox_totals ON alert_outbox (org_id, state, kind, owner, amb, integration_uid, receiver);
CREATE INDEX alert_outbox_later ON alert_outbox (group_id, integration_uid, state, seq);
CREATE INDEX alert_outbox_integration ON alert_outbox (org_id, integration_uid, decided_at);
CREATE INDEX report_org ON report (org_id, id);
CREATE INDEX report_due ON report (next_run_at);
CREATE INDEX report_outbox_report ON report_outbox (integration_uid, decided_at);
CREATE INDEX report_outbox_due ON report_outbox (state, available_at);
CREATE INDEX report_outbox_org ON report_outbox (org_id);
CREATE INDEX user_identity_user ON user_identity (user_id);
CREATE UNIQUE INDEX identity_conflict_subject ON identity_conflict (method, subject_hash);
CREATE INDEX oauth_grant_subject ON oauth_grant (subject_hash);
CREATE INDEX oauth_grant_sid ON oauth_grant (sid_hash);
CREATE INDEX user_session_grant ON user_session (grant_uid);
CREATE INDEX sign_in_attempt_expiry ON sign_in_attempt (expires_at);
CREATE INDEX alert_group_waiting ON alert_group (waits_until);
CREATE INDEX user_identity_stable ON user_identity (stable_id);
CREATE INDEX identity_group_hash ON identity_group (group_hash);
CREATE INDEX audit_object_event ON audit_object (event_id);
CREATE INDEX audit_object_key ON audit_object (object_key);
CREATE UNIQUE INDEX folder_numbered_title ON folder (org_id, parent_uid, title, title_number);
CREATE INDEX cluster_task_state ON cluster_task (state, kind, started_at);
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('cluster_history',3);
INSERT INTO "sqlite_sequence" VALUES('org',2);
INSERT INTO "sqlite_sequence" VALUES('user_account',3);
INSERT INTO "sqlite_sequence" VALUES('audit_event',38);
INSERT INTO "sqlite_sequence" VALUES('team',1);
INSERT INTO "sqlite_sequence" VALUES('audit_object',14);
INSERT INTO "sqlite_sequence" VALUES('folder',2);
INSERT INTO "sqlite_sequence" VALUES('content_change',3);
INSERT INTO "sqlite_sequence" VALUES('object_grant',4);
INSERT INTO "sqlite_sequence" VALUES('dashboard',1);
INSERT INTO "sqlite_sequence" VALUES('dashboard_version',2);
INSERT INTO "sqlite_sequence" VALUES('preference',3);
INSERT INTO "sqlite_sequence" VALUES('data_key',1);
INSERT INTO "sqlite_sequence" VALUES('data_source',2);
INSERT INTO "sqlite_sequence" VALUES('correlation',1);
INSERT INTO "sqlite_sequence" VALUES('api_token',2);
INSERT INTO "sqlite_sequence" VALUES('invitation',1);
INSERT INTO "sqlite_sequence" VALUES('short_url',1);
INSERT INTO "sqlite_sequence" VALUES('alert_rule',2);
INSERT INTO "sqlite_sequence" VALUES('dashboard_snapshot',1);
INSERT INTO "sqlite_sequence" VALUES('annotation',1);
INSERT INTO "sqlite_sequence" VALUES('library_element',1);
INSERT INTO "sqlite_sequence" VALUES('playlist',1);
INSERT INTO "sqlite_sequence" VALUES('query_history',1);
INSERT INTO "sqlite_sequence" VALUES('user_session',1);
COMMIT;
