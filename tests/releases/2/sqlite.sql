BEGIN TRANSACTION;
CREATE TABLE alert_attempt (
  nkey CHAR(52) NOT NULL,
  fence INTEGER NOT NULL,
  attempt INTEGER NOT NULL,
  node VARCHAR(60) NOT NULL,
  armed_at BIGINT NOT NULL,
  ended_at BIGINT,
  outcome VARCHAR(12) NOT NULL,
  detail TEXT NOT NULL,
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
CREATE TABLE alert_config (
  org_id BIGINT NOT NULL,
  version BIGINT NOT NULL,
  config TEXT NOT NULL,
  updated_at BIGINT NOT NULL,
  updated_by VARCHAR(190) NOT NULL,
  PRIMARY KEY (org_id, version));
INSERT INTO "alert_config" VALUES(1,1,'{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[],"templates":[],"other":{}}',1798308705913,'admin');
INSERT INTO "alert_config" VALUES(1,2,'{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABd4ukOcY/uTGXLjnWsJJ7zRYfu99IFz7tbDzogO61XoOY03k+0oPW"},"tellsResolved":true,"provenance":"api"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[],"templates":[],"other":{}}',1798308705942,'admin');
INSERT INTO "alert_config" VALUES(1,3,'{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABd4ukOcY/uTGXLjnWsJJ7zRYfu99IFz7tbDzogO61XoOY03k+0oPW"},"tellsResolved":true,"provenance":"api"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[],"templates":[{"name":"short","text":"{{ define \"short\" }}{{ .Status }}{{ end }}","provenance":"api"}],"other":{}}',1798308705964,'admin');
INSERT INTO "alert_config" VALUES(1,4,'{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABd4ukOcY/uTGXLjnWsJJ7zRYfu99IFz7tbDzogO61XoOY03k+0oPW"},"tellsResolved":true,"provenance":"api"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[{"name":"always","intervals":[{"weekdays":["sunday:saturday"]}],"provenance":"api"}],"templates":[{"name":"short","text":"{{ define \"short\" }}{{ .Status }}{{ end }}","provenance":"api"}],"other":{}}',1798308705979,'admin');
INSERT INTO "alert_config" VALUES(1,5,'{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABd4ukOcY/uTGXLjnWsJJ7zRYfu99IFz7tbDzogO61XoOY03k+0oPW"},"tellsResolved":true,"provenance":"api"}]}],"policies":{"receiver":"hook","group_by":["alertname"],"routes":[{"receiver":"bakers","object_matchers":[["grafana_folder","=","Inner"]],"mute_time_intervals":["always"]}]},"policiesProvenance":"api","muteTimings":[{"name":"always","intervals":[{"weekdays":["sunday:saturday"]}],"provenance":"api"}],"templates":[{"name":"short","text":"{{ define \"short\" }}{{ .Status }}{{ end }}","provenance":"api"}],"other":{}}',1798308705997,'admin');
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
  last_why TEXT NOT NULL, own_route TEXT, slot_at BIGINT NOT NULL DEFAULT 0);
INSERT INTO "alert_group" VALUES('26d3cb48b634d7f6b173f19daf5b7683',1,'931509f0abf5b28c','{"alertname":"Oven is hot"}',1798308732000,1798308732000,0,'','',0);
CREATE TABLE alert_group_member (
  group_id CHAR(32) NOT NULL,
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL,
  labels_hash CHAR(16) NOT NULL,
  PRIMARY KEY (group_id, rule_uid, labels_hash));
INSERT INTO "alert_group_member" VALUES('26d3cb48b634d7f6b173f19daf5b7683',1,'hot','1570595ab6a2050c');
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
INSERT INTO "alert_instance" VALUES(1,'hot','1570595ab6a2050c','{"alertname":"Oven is hot","cost":"$$ high","grafana_folder":"Inner","oven":"left","value":"[ var=''A'' labels={oven=left} value=250 ], [ var=''B'' labels={oven=left} value=1 ]"}','{"summary":"left"}','Alerting','','[ var=''A'' labels={oven=left} value=250 ], [ var=''B'' labels={oven=left} value=1 ]',1798308702000,1798308702000,NULL,1798308702000);
CREATE TABLE alert_message_rule (
  nkey CHAR(52) NOT NULL,
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL,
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
  config_version BIGINT NOT NULL DEFAULT 0);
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
  last_error TEXT NOT NULL, receiver VARCHAR(190) NOT NULL DEFAULT '', title VARCHAR(190) NOT NULL DEFAULT '', firing INTEGER NOT NULL DEFAULT 0, resolved INTEGER NOT NULL DEFAULT 0, waiting_since BIGINT NOT NULL DEFAULT 0, in_place_of VARCHAR(190) NOT NULL DEFAULT '', grid_from BIGINT NOT NULL DEFAULT 0, receipt TEXT);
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
INSERT INTO "alert_rule" VALUES(1,1,'hot','inner','ovens',1,10,'Oven is hot',0,1,1,'api','',0,'{"condition":"B","data":[{"refId":"A","datasourceUid":"made-up","queryType":"","from":0,"to":0,"model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","datasourceUid":"__expr__","queryType":"","from":0,"to":0,"model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"forMs":0,"keepFiringForMs":0,"noDataState":"NoData","execErrState":"Error","labels":{"cost":"$$ high","value":"{{ $value }}"},"annotations":{"summary":"{{ $labels.oven }}"},"other":{"missing_series_evals_to_resolve":3}}',1798308706030,'admin');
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
  normal BLOB NOT NULL,
  PRIMARY KEY (org_id, rule_uid));
INSERT INTO "alert_rule_state" VALUES(1,'hot',1,1,1798308702000,1,5,'ok','',X'00000002789C8B8E0500011500B9');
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
INSERT INTO "alert_rule_version" VALUES(2,1,'gone','inner','Inner','ovens',2,10,'Gone',0,1,'api','',0,1798308706030,'{"condition":"B","data":[{"refId":"A","datasourceUid":"made-up","queryType":"","from":0,"to":0,"model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","datasourceUid":"__expr__","queryType":"","from":0,"to":0,"model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"forMs":0,"keepFiringForMs":0,"noDataState":"NoData","execErrState":"Error","labels":{"cost":"$$ high","value":"{{ $value }}"},"annotations":{"summary":"{{ $labels.oven }}"},"other":{"missing_series_evals_to_resolve":3}}','admin',1798308706041,'admin');
CREATE TABLE alert_shard (
  shard SMALLINT NOT NULL PRIMARY KEY,
  owner VARCHAR(60) NOT NULL,
  epoch BIGINT NOT NULL,
  lease_until BIGINT NOT NULL,
  evaluated_to BIGINT NOT NULL);
INSERT INTO "alert_shard" VALUES(0,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(1,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(2,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(3,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(4,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(5,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(6,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(7,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(8,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(9,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(10,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(11,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(12,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(13,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(14,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(15,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(16,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(17,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(18,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(19,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(20,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(21,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(22,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(23,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(24,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(25,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(26,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(27,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(28,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(29,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(30,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(31,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(32,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(33,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(34,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(35,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(36,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(37,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(38,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(39,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(40,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(41,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(42,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(43,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(44,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(45,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(46,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(47,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(48,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(49,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(50,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(51,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(52,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(53,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(54,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(55,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(56,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(57,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(58,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(59,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(60,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(61,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(62,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
INSERT INTO "alert_shard" VALUES(63,'dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1,1798308708543,0);
CREATE TABLE alert_silence (
  id CHAR(36) NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL,
  matchers TEXT NOT NULL,
  starts_at BIGINT NOT NULL,
  ends_at BIGINT NOT NULL,
  created_by VARCHAR(190) NOT NULL,
  comment TEXT NOT NULL,
  updated_at BIGINT NOT NULL, acknowledged_rule VARCHAR(40) NOT NULL DEFAULT '', acknowledgement TEXT);
INSERT INTO "alert_silence" VALUES('7214e5f1-8b2c-4bbe-b43a-9ffd3c2c1c01',1,'[{"name":"grafana_folder","value":"Inner","isRegex":false,"isEqual":true}]',1798308706011,4070908800000,'admin','repair',1798308706012,'',NULL);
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
INSERT INTO "alert_transition" VALUES(1,'hot','1570595ab6a2050c',1798308702000,'Normal','Alerting','','[ var=''A'' labels={oven=left} value=250 ], [ var=''B'' labels={oven=left} value=1 ]','{"alertname":"Oven is hot","cost":"$$ high","grafana_folder":"Inner","oven":"left","value":"[ var=''A'' labels={oven=left} value=250 ], [ var=''B'' labels={oven=left} value=1 ]"}','');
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
INSERT INTO "annotation" VALUES(1,1,1,0,1,1700000000000,1700000000000,'lit','["fire"]','{}',1798308706088,1798308706088);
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
  last_used_at BIGINT);
INSERT INTO "api_token" VALUES(1,1,3,'token','f2fb98bbe2f3307996971876631af5fde05b3a1386456960be2773ff1120f5d3','None',1798308705792,NULL,NULL,NULL);
INSERT INTO "api_token" VALUES(2,1,0,'key','99318b7e22f471043870f3db58f710d38a669d96a15e81b7b3721da9e89c5625','Viewer',1798308705811,NULL,NULL,NULL);
CREATE TABLE audit_event (
  id INTEGER PRIMARY KEY AUTOINCREMENT, created_at BIGINT NOT NULL, actor VARCHAR(190) NOT NULL, actor_kind VARCHAR(20) NOT NULL,
  user_id BIGINT NOT NULL, org_id BIGINT NOT NULL, node VARCHAR(190) NOT NULL, address VARCHAR(64) NOT NULL,
  operation VARCHAR(500) NOT NULL, reason VARCHAR(500) NOT NULL, trace_id VARCHAR(32) NOT NULL,
  object_kind VARCHAR(40) NOT NULL, object_key VARCHAR(190) NOT NULL, status INTEGER NOT NULL, message VARCHAR(500) NOT NULL,
  old_state TEXT, new_state TEXT);
INSERT INTO "audit_event" VALUES(1,1798308705279,'provisioning','provisioning',0,0,'recorded','','apply the files','','','provisioning','',200,'',NULL,NULL);
INSERT INTO "audit_event" VALUES(2,1798308705431,'admin','user',1,1,'recorded','127.0.0.1','POST /api/orgs','','18038ff973db68501a81c5711ebd4271','organisation','2',200,'',NULL,'{"id":2,"name":"Second","address":{"address1":"","address2":"","city":"","zipCode":"","state":"","country":""}}');
INSERT INTO "audit_event" VALUES(3,1798308705445,'admin','user',1,1,'recorded','127.0.0.1','POST /api/admin/users','','8ae2feb9c0545146c1acbedb290ccb88','user','2',200,'',NULL,'{"id":2,"uid":"C83PU3YryG1DVA","email":"editor@example.org","name":"","login":"editor","theme":"","orgId":1,"isGrafanaAdmin":false,"isDisabled":false,"isExternal":false,"authLabels":[],"updatedAt":"2026-12-26T18:11:45.540Z","createdAt":"2026-12-26T18:11:45.540Z","avatarUrl":"/avatar/35336164c5c2d10e8de84e3c6ecf6259"}');
INSERT INTO "audit_event" VALUES(4,1798308705547,'admin','user',1,1,'recorded','127.0.0.1','PATCH /api/org/users/2','','cb7af8c915bf95c8cfd5dd298458d66d','user','2',200,'','[{"orgId":1,"name":"Main Org.","role":"Viewer"}]','[{"orgId":1,"name":"Main Org.","role":"Editor"}]');
INSERT INTO "audit_event" VALUES(5,1798308705557,'admin','user',1,1,'recorded','127.0.0.1','POST /api/orgs/2/users','','0f7006b8bf6fb49992f386707d529e68','user','2',200,'',NULL,'[{"orgId":1,"name":"Main Org.","role":"Editor"},{"orgId":2,"name":"Second","role":"Viewer"}]');
INSERT INTO "audit_event" VALUES(6,1798308705569,'admin','user',1,1,'recorded','127.0.0.1','POST /api/teams','','997a4816df8d7f08acdfcd51bac6499a','team','1',200,'',NULL,'{"id":1,"uid":"KuK5CJj6rqdeyR","orgId":1,"name":"Night","email":"","externalUID":"","isProvisioned":false,"avatarUrl":"/avatar/023ce9b09c5534957717305fee7ed8f2","memberCount":1,"permission":0,"accessControl":null}');
INSERT INTO "audit_event" VALUES(7,1798308705582,'admin','user',1,1,'recorded','127.0.0.1','POST /api/teams/1/members','','18e55da56b6170b424d8f4ff7aa773bf','team','1',200,'',NULL,'{"userId":2}');
INSERT INTO "audit_event" VALUES(8,1798308705591,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders','','69118b1af575569cab7ad6dce77c9630','folder','top',200,'',NULL,'{"id":1,"uid":"top","orgId":1,"title":"Top","url":"/dashboards/f/top/top","hasAcl":false,"canSave":true,"canEdit":true,"canAdmin":true,"canDelete":true,"createdBy":"admin","created":"2026-12-26T18:11:45Z","updatedBy":"admin","updated":"2026-12-26T18:11:45Z","version":1}');
INSERT INTO "audit_event" VALUES(9,1798308705617,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders','','7e70ecbe72957c06f75603ff19b0d663','folder','inner',200,'',NULL,'{"id":2,"uid":"inner","orgId":1,"title":"Inner","url":"/dashboards/f/inner/inner","hasAcl":false,"canSave":true,"canEdit":true,"canAdmin":true,"canDelete":true,"createdBy":"admin","created":"2026-12-26T18:11:45Z","updatedBy":"admin","updated":"2026-12-26T18:11:45Z","version":1,"parentUid":"top","parents":[{"id":1,"uid":"top","title":"Top","url":"/dashboards/f/top/top"}]}');
INSERT INTO "audit_event" VALUES(10,1798308705632,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders/top/permissions','','e289f2dd6f06368cc5f4994acbf875b9','folder','top',200,'','[{"created":"0001-01-01T00:00:00Z","updated":"0001-01-01T00:00:00Z","userId":0,"userLogin":"","userEmail":"","userAvatarUrl":"","teamId":0,"teamEmail":"","teamAvatarUrl":"","team":"","userUid":"","teamUid":"","role":"Viewer","permission":1,"permissionName":"View","isFolder":true,"inherited":false,"folderId":1,"uid":"top","title":"Top","slug":"top","url":"/dashboards/f/top/top"},{"created":"0001-01-01T00:00:00Z","updated":"0001-01-01T00:00:00Z","userId":0,"userLogin":"","userEmail":"","userAvatarUrl":"","teamId":0,"teamEmail":"","teamAvatarUrl":"","team":"","userUid":"","teamUid":"","role":"Editor","permission":2,"permissionName":"Edit","isFolder":true,"inherited":false,"folderId":1,"uid":"top","title":"Top","slug":"top","url":"/dashboards/f/top/top"}]','[{"created":"2026-12-26T18:11:45Z","updated":"2026-12-26T18:11:45Z","userId":0,"userLogin":"","userEmail":"","userAvatarUrl":"","teamId":1,"teamEmail":"","teamAvatarUrl":"","team":"Night","userUid":"","teamUid":"KuK5CJj6rqdeyR","permission":2,"permissionName":"Edit","isFolder":true,"inherited":false,"folderId":1,"uid":"top","title":"Top","slug":"top","url":"/dashboards/f/top/top"}]');
INSERT INTO "audit_event" VALUES(11,1798308705653,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/db','','73fc33080dbc969c67439c6a7b6a8eb7','dashboard','ovens',200,'',NULL,'{"version":1,"title":"Öfen 烤箱 🥖","folderUid":"inner"}');
INSERT INTO "audit_event" VALUES(12,1798308705665,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/db','','baac83f6a59861f9800e90b9041d26bf','dashboard','ovens',200,'','{"version":1}','{"version":2,"title":"Öfen 烤箱 🥖","folderUid":"inner"}');
INSERT INTO "audit_event" VALUES(13,1798308705673,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/uid/ovens/permissions','','d26a9421cd4d5fff2fcbf689b841f3e6','dashboard','ovens',200,'','[]','[{"created":"2026-12-26T18:11:45Z","updated":"2026-12-26T18:11:45Z","userId":2,"userLogin":"editor","userEmail":"editor@example.org","userAvatarUrl":"","teamId":0,"teamEmail":"","teamAvatarUrl":"","team":"","userUid":"C83PU3YryG1DVA","teamUid":"","permission":4,"permissionName":"Admin","isFolder":false,"inherited":false,"dashboardId":1,"uid":"ovens","title":"Öfen 烤箱 🥖","slug":"ofen","url":"/d/ovens/ofen"}]');
INSERT INTO "audit_event" VALUES(14,1798308705695,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/user/preferences','','1e40df419f0bcef8e017945b1fe70bf8','preferences','',200,'','{"theme":""}','{"theme":"dark"}');
INSERT INTO "audit_event" VALUES(15,1798308705709,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/teams/1/preferences','','79a4c652bcb7f88a4fac5903fa8e901a','team','1',200,'','{"timezone":""}','{"timezone":"utc"}');
INSERT INTO "audit_event" VALUES(16,1798308705721,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/org/preferences','','ae6cee56a4d12364ccf1c49ede48ae87','organisation','',200,'','{"homeDashboardId":0,"homeDashboardUID":""}','{"homeDashboardId":1,"homeDashboardUID":"ovens"}');
INSERT INTO "audit_event" VALUES(17,1798308705734,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources','','020fe87befe74c0057b4dbc69171217d','data-source','p',200,'',NULL,'{"id":1,"uid":"p","orgId":1,"name":"P","type":"prometheus","typeLogoUrl":"public/img/datasource.svg","access":"proxy","url":"http://127.0.0.1:9","user":"","database":"","basicAuth":false,"isDefault":false,"jsonData":{"httpHeaderName1":"X-Tenant"},"readOnly":false,"basicAuthUser":"","withCredentials":false,"version":1,"secureJsonFields":{"httpHeaderValue1":true}}');
INSERT INTO "audit_event" VALUES(18,1798308705749,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources/uid/p/correlations','','b3826f6ab0032f1a4d5beec2ab77fed2','data-source','p',200,'','[]','[{"uid":"c4hBA2eIMjPFOg","sourceUID":"p","targetUID":"p","label":"L","description":"","config":{"type":"query","field":"f","target":{}}}]');
INSERT INTO "audit_event" VALUES(19,1798308705767,'admin','user',1,1,'recorded','127.0.0.1','POST /api/serviceaccounts','','d405f83b61f3ddd0d5e932800bc9e48d','service-account','3',201,'',NULL,'{"id":3,"uid":"c4gg7bHiSvq9wm","name":"robot","login":"sa-1-robot","orgId":1,"isDisabled":false,"isExternal":false,"role":"Viewer","tokens":0,"avatarUrl":"/avatar/f07b9e616673da732ab697cfc5dff2ef","createdAt":"2026-12-26T18:11:45.771Z","updatedAt":"2026-12-26T18:11:45.771Z","teams":[]}');
INSERT INTO "audit_event" VALUES(20,1798308705785,'admin','user',1,1,'recorded','127.0.0.1','POST /api/serviceaccounts/3/tokens','','6af618003a2514bd7d48e71cccfa211e','service-account','3',200,'','[]','[{"id":1,"name":"token","created":"2026-12-26T18:11:45.792Z","lastUsedAt":null,"expiration":null,"secondsUntilExpiration":0,"hasExpired":false,"isRevoked":false}]');
INSERT INTO "audit_event" VALUES(21,1798308705805,'admin','user',1,1,'recorded','127.0.0.1','POST /api/auth/keys','','91e01cf8352d7ea85670a0416df8a8ac','api-key','2',200,'',NULL,NULL);
INSERT INTO "audit_event" VALUES(22,1798308705825,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/orgs/1/quotas/dashboard','','a7a308dd95715ba0623890a6588f1737','organisation','1',200,'','[{"org_id":1,"target":"dashboard","limit":100,"used":1}]','[{"org_id":1,"target":"dashboard","limit":77,"used":1}]');
INSERT INTO "audit_event" VALUES(23,1798308705845,'admin','user',1,1,'recorded','127.0.0.1','POST /api/org/invites','','c574a4f2f70659ec6811a47278ebba8e','invitation','',200,'',NULL,NULL);
INSERT INTO "audit_event" VALUES(24,1798308705880,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources','','00142a207142eac7e4cc6325c828b9fc','data-source','made-up',200,'',NULL,'{"id":2,"uid":"made-up","orgId":1,"name":"Made up","type":"testdata","typeLogoUrl":"public/img/datasource.svg","access":"proxy","url":"","user":"","database":"","basicAuth":false,"isDefault":false,"jsonData":{},"readOnly":false,"basicAuthUser":"","withCredentials":false,"version":1,"secureJsonFields":{}}');
INSERT INTO "audit_event" VALUES(25,1798308705908,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/contact-points','','bbdc9e165393ee4fb51474c9d99ff559','contact-point','mail',202,'','[]','[{"uid":"mail","name":"bakers","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"disableResolveMessage":false,"provenance":"api"}]');
INSERT INTO "audit_event" VALUES(26,1798308705937,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/contact-points','','53c3ee651f1830eed15c023aa282c693','contact-point','hook',202,'','[]','[{"uid":"hook","name":"hook","type":"webhook","settings":{"password":"[hidden]","url":"http://127.0.0.1:9/","username":"u"},"disableResolveMessage":false,"provenance":"api"}]');
INSERT INTO "audit_event" VALUES(27,1798308705961,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/templates/short','','548f5814f25a82a924b7d68d0eebdb8a','template','short',202,'',NULL,'{"name":"short","template":"{{ define \"short\" }}{{ .Status }}{{ end }}","version":"0e664766f4cf0cb2","provenance":"api"}');
INSERT INTO "audit_event" VALUES(28,1798308705977,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/mute-timings','','6902164be2a903745e14567745a827ae','mute-timing','always',201,'',NULL,'{"version":"6783d25a1a2d19d6","name":"always","time_intervals":[{"weekdays":["sunday:saturday"]}],"provenance":"api"}');
INSERT INTO "audit_event" VALUES(29,1798308705997,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/policies','','0ec50b2043cfe758d5fdd6e325c44cf0','policies','',202,'','{"receiver":"grafana-default-email","group_by":["grafana_folder"]}','{"receiver":"hook","group_by":[],"routes":[{"receiver":"bakers","object_matchers":[["grafana_folder","=","Inner"]],"mute_time_intervals":["always"]}],"provenance":"api"}');
INSERT INTO "audit_event" VALUES(30,1798308706005,'admin','user',1,1,'recorded','127.0.0.1','POST /api/alertmanager/grafana/api/v2/silences','','058631d77bfc00f24c23043209dba581','silence','7214e5f1-8b2c-4bbe-b43a-9ffd3c2c1c01',202,'',NULL,'{"id":"7214e5f1-8b2c-4bbe-b43a-9ffd3c2c1c01","status":{"state":"active"},"updatedAt":"2026-12-26T18:11:46Z","comment":"repair","createdBy":"admin","startsAt":"2026-12-26T18:11:46Z","endsAt":"2099-01-01T00:00:00Z","matchers":[{"name":"grafana_folder","value":"Inner","isRegex":false,"isEqual":true}]}');
INSERT INTO "audit_event" VALUES(31,1798308706025,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/folder/inner/rule-groups/ovens','','453352615f32e60fe7944c9b85afc990','rule-group','inner',200,'',NULL,'{"title":"ovens","folderUid":"inner","interval":10,"rules":[{"id":1,"uid":"hot","orgID":1,"folderUID":"inner","ruleGroup":"ovens","title":"Oven is hot","condition":"B","data":[{"refId":"A","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"made-up","model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"__expr__","model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"updated":"2026-12-26T18:11:46Z","noDataState":"NoData","execErrState":"Error","for":"0s","annotations":{"summary":"{{ $labels.oven }}"},"labels":{"cost":"$$ high","value":"{{ $value }}"},"provenance":"api","isPaused":false,"missing_series_evals_to_resolve":3},{"id":2,"uid":"gone","orgID":1,"folderUID":"inner","ruleGroup":"ovens","title":"Gone","condition":"B","data":[{"refId":"A","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"made-up","model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"__expr__","model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"updated":"2026-12-26T18:11:46Z","noDataState":"NoData","execErrState":"Error","for":"0s","annotations":{"summary":"{{ $labels.oven }}"},"labels":{"cost":"$$ high","value":"{{ $value }}"},"provenance":"api","isPaused":false,"missing_series_evals_to_resolve":3}]}');
INSERT INTO "audit_event" VALUES(32,1798308706037,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/folder/inner/rule-groups/ovens','','083a27074bc03f23f098be0f18cd8767','rule-group','inner',200,'','{"rules":[{"id":2,"uid":"gone","orgID":1,"folderUID":"inner","ruleGroup":"ovens","title":"Gone","condition":"B","data":[{"refId":"A","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"made-up","model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"__expr__","model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"updated":"2026-12-26T18:11:46Z","noDataState":"NoData","execErrState":"Error","for":"0s","annotations":{"summary":"{{ $labels.oven }}"},"labels":{"cost":"$$ high","value":"{{ $value }}"},"provenance":"api","isPaused":false,"missing_series_evals_to_resolve":3}]}','{"rules":[]}');
INSERT INTO "audit_event" VALUES(33,1798308706053,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/uid/ovens/public-dashboards','','089f8c7b17ab129e2da8f5a94af10dd2','public-dashboard','ovens',200,'',NULL,'{"uid":"public","dashboardUid":"ovens","accessToken":"[hidden]","isEnabled":true,"annotationsEnabled":false,"timeSelectionEnabled":false,"share":"public","createdBy":1,"updatedBy":1,"createdAt":"2026-12-26T18:11:46Z","updatedAt":"2026-12-26T18:11:46Z"}');
INSERT INTO "audit_event" VALUES(34,1798308706067,'admin','user',1,1,'recorded','127.0.0.1','POST /api/snapshots','','8d5c59a28671da3fcc7673f4fb68a161','snapshot','1',200,'',NULL,NULL);
INSERT INTO "audit_event" VALUES(35,1798308706087,'admin','user',1,1,'recorded','127.0.0.1','POST /api/annotations','','0fb1249cc00f5fb3a5ee4408b782bcff','annotation','1',200,'',NULL,'{"id":1,"alertId":0,"alertName":"","dashboardId":1,"dashboardUID":"ovens","panelId":0,"userId":1,"newState":"","prevState":"","created":1798308706088,"updated":1798308706088,"time":1700000000000,"timeEnd":1700000000000,"text":"lit","tags":["fire"],"login":"admin","email":"admin@localhost","avatarUrl":"/avatar/46d229b033af06a191ff2267bca9ae56","data":{}}');
INSERT INTO "audit_event" VALUES(36,1798308706106,'admin','user',1,1,'recorded','127.0.0.1','POST /api/library-elements','','76c0c9aa8185d3512252242a2c97669b','library-element','shared',200,'',NULL,'{"result":{"id":1,"orgId":1,"folderId":1,"folderUid":"top","uid":"shared","name":"Shared","kind":1,"type":"text","description":"","model":{"type":"text"},"version":1,"meta":{"folderName":"Top","folderUid":"top","connectedDashboards":0,"created":"2026-12-26T18:11:46Z","createdBy":{"id":1,"name":"admin","avatarUrl":"/avatar/46d229b033af06a191ff2267bca9ae56"},"updated":"2026-12-26T18:11:46Z","updatedBy":{"id":1,"name":"admin","avatarUrl":"/avatar/46d229b033af06a191ff2267bca9ae56"}}}}');
INSERT INTO "audit_event" VALUES(37,1798308706113,'admin','user',1,1,'recorded','127.0.0.1','POST /api/playlists','','7dcb4f4c0c3081ca2a9ca15c0e0924e4','playlist','wall',200,'',NULL,'{"id":1,"uid":"wall","name":"Wall","interval":"5m","version":1,"items":[{"id":1,"playlistid":1,"type":"dashboard_by_uid","title":"","value":"ovens","order":1}]}');
INSERT INTO "audit_event" VALUES(38,1798308708482,'editor','user',2,0,'recorded','127.0.0.1','POST /login','','2a822eeb99c89a4ffc23dd2f26e8a9da','session','',200,'',NULL,NULL);
CREATE TABLE cluster_event (
    id BIGINT NOT NULL PRIMARY KEY,
    nonce CHAR(16) NOT NULL,
    topic VARCHAR(40) NOT NULL,
    payload TEXT NOT NULL,
    origin VARCHAR(60) NOT NULL,
    created_at BIGINT NOT NULL
);
INSERT INTO "cluster_event" VALUES(1,'d1a9846628f8eaff','schema','2','dd3ec767-2faf-4065-b60c-d327a9a1ecbb',1798308705182);
INSERT INTO "cluster_event" VALUES(2,'71c30f736a5021d2','node','dd3ec767-2faf-4065-b60c-d327a9a1ecbb','dd3ec767-2faf-4065-b60c-d327a9a1ecbb',1798308705219);
INSERT INTO "cluster_event" VALUES(3,'7d49e034c1296e44','permission','user 2','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705549);
INSERT INTO "cluster_event" VALUES(4,'cb0225ef9ae3400b','permission','user 2','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705560);
INSERT INTO "cluster_event" VALUES(5,'523934d0ac4a0eae','team','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705583);
INSERT INTO "cluster_event" VALUES(6,'4d753e24544ab9ce','folder','top','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705597);
INSERT INTO "cluster_event" VALUES(7,'4c6920e441a73bd2','folder','inner','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705617);
INSERT INTO "cluster_event" VALUES(8,'68dff6aa77660fd8','permission','folder 1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705633);
INSERT INTO "cluster_event" VALUES(9,'7c0edd59cfa5fcf6','dashboard','ovens 0 1 1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705653);
INSERT INTO "cluster_event" VALUES(10,'a8e93ed0328e6fe5','dashboard','ovens 0 1 2','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705665);
INSERT INTO "cluster_event" VALUES(11,'fa7b843f6a0073c1','permission','dashboard 1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705680);
INSERT INTO "cluster_event" VALUES(12,'306c308b80c69985','star','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705689);
INSERT INTO "cluster_event" VALUES(13,'89285514e32ea30f','preference','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705700);
INSERT INTO "cluster_event" VALUES(14,'5af08ac037600081','preference','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705712);
INSERT INTO "cluster_event" VALUES(15,'14dc411e320970c3','preference','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705723);
INSERT INTO "cluster_event" VALUES(16,'5bdea4838cbf74da','datasource','p','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705740);
INSERT INTO "cluster_event" VALUES(17,'5ea0a8be9413a9d0','datasource','made-up','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705886);
INSERT INTO "cluster_event" VALUES(18,'91acc2942d85c2a1','alert_config','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705914);
INSERT INTO "cluster_event" VALUES(19,'2d19813d18e49cc3','alert_config','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705942);
INSERT INTO "cluster_event" VALUES(20,'d32e9772296e4203','alert_config','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705964);
INSERT INTO "cluster_event" VALUES(21,'72e3ff8cf4694f07','alert_config','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705981);
INSERT INTO "cluster_event" VALUES(22,'61e5dd2f40f4d5db','alert_config','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308705997);
INSERT INTO "cluster_event" VALUES(23,'b57875f6cbd2000a','alert_rule','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308706030);
INSERT INTO "cluster_event" VALUES(24,'41a5e870bd283c15','alert_rule','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308706041);
INSERT INTO "cluster_event" VALUES(25,'d1dff47b9371076c','public_dashboard','1','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308706057);
INSERT INTO "cluster_event" VALUES(26,'97a17635caebb95a','playlist','wall','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308706117);
INSERT INTO "cluster_event" VALUES(27,'4b700c9460e6fcdd','node','dd3ec767-2faf-4065-b60c-d327a9a1ecbb','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308708545);
INSERT INTO "cluster_event" VALUES(28,'a9503596cfb2b3b7','node','dd3ec767-2faf-4065-b60c-d327a9a1ecbb','dd3ec767-2faf-4065-b60c-d327a9a1ecbb/1',1798308708560);
CREATE TABLE cluster_event_seq (
    one SMALLINT NOT NULL PRIMARY KEY,
    last_id BIGINT NOT NULL
);
INSERT INTO "cluster_event_seq" VALUES(1,28);
CREATE TABLE cluster_finding (id VARCHAR(190) NOT NULL PRIMARY KEY, since BIGINT NOT NULL);
CREATE TABLE cluster_history (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    happened_at BIGINT NOT NULL,
    kind VARCHAR(40) NOT NULL,
    node VARCHAR(190) NOT NULL,
    subject VARCHAR(190) NOT NULL,
    detail TEXT NOT NULL);
INSERT INTO "cluster_history" VALUES(1,1798308705182,'schema-made','recorded','','2');
INSERT INTO "cluster_history" VALUES(2,1798308705219,'node-joined','recorded','','0.1.0');
INSERT INTO "cluster_history" VALUES(3,1798308708560,'node-left','recorded','','');
CREATE TABLE cluster_job (
    name VARCHAR(120) NOT NULL PRIMARY KEY,
    due_at BIGINT NOT NULL,
    epoch BIGINT NOT NULL,
    started_at BIGINT NOT NULL,
    finished_at BIGINT NOT NULL,
    result VARCHAR(20) NOT NULL,
    message TEXT NOT NULL
);
INSERT INTO "cluster_job" VALUES('cluster-events',1798308765286,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('gone-nodes',1798308825300,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('cluster-history',1798308885305,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('sessions',1798308945307,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('session-notices',1798309005308,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('login-throttles',1798309065316,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('dashboard-versions',1798309125321,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-states',1798309005328,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-rule-versions',1798309245335,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('trash',1798309305341,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('audit-log',1798309365348,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('short-urls',1798309425348,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('query-history',1798309485348,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('self-metrics',1798309305349,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-messages',1798309605349,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-groups',1798309665349,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('snapshots',1798309725350,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('dashboard-alerts',1798308765350,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('active-users',1798309845355,0,0,0,'','');
CREATE TABLE cluster_lease (
    name VARCHAR(120) NOT NULL PRIMARY KEY,
    owner VARCHAR(60) NOT NULL,
    epoch BIGINT NOT NULL,
    taken_at BIGINT NOT NULL,
    lease_until BIGINT NOT NULL,
    detail TEXT NOT NULL
);
INSERT INTO "cluster_lease" VALUES('provisioning','',1,1798308705270,0,'recorded');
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
, wanted VARCHAR(10) NOT NULL DEFAULT '', ended VARCHAR(10) NOT NULL DEFAULT '');
INSERT INTO "cluster_node" VALUES('dd3ec767-2faf-4065-b60c-d327a9a1ecbb',1,'recorded','recorded','127.0.0.1:10599',2,'0.1.0','gone',1798308705219,1798308708560,-1,27,'{"security.secret_key":"d70fd0cab854a629eddea25795345cb76e4ae780ca4c6eb3731ac8c94d201ca3","server.root_url":"17bebdcc8c7231f5","server.request_timeout":"5116250037c6ff70","smtp.enabled":"4a2cc5e2e546d86f","feature_toggles":"4a7d2e2c81673757","live.ha_engine":"6e175a923f84ae11","time_zone_data":"c2d555bfa1148cd6","auth.login_cookie_name":"f2ba92a4e1e5310b","auth.login_maximum_inactive_lifetime_duration":"e3cb9151ee9994f5","auth.login_maximum_lifetime_duration":"60da641c83fcb713","auth.token_rotation_interval_minutes":"0ec8e07cd3882822","unified_alerting.evaluation_mode":"5aa5f9fcdaf5a4d1","provisioning_files":"2a971d18c26fb319"}','{"schema":2,"url":"http://127.0.0.1:10599/","load":{"requestsPerSecond":0,"p50Ms":8.8,"p95Ms":77.5,"queue":0,"rssBytes":42123264,"cpu":0,"sessions":0,"sockets":1},"shards":64,"evaluates":true,"licence":{"state":"none","version":0,"jti":"","host":"recorded.example"},"findings":[]}','','left');
CREATE TABLE cluster_node_config (node_id VARCHAR(36) NOT NULL PRIMARY KEY, settings TEXT NOT NULL, updated_at BIGINT NOT NULL);
CREATE TABLE content_change (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, kind SMALLINT NOT NULL, object_id BIGINT NOT NULL, uid VARCHAR(80) NOT NULL,
  folder_uid VARCHAR(40) NOT NULL, title TEXT NOT NULL, version BIGINT NOT NULL, seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL,
  is_deletion SMALLINT NOT NULL, is_restricted SMALLINT NOT NULL, note TEXT NOT NULL, data TEXT NOT NULL);
INSERT INTO "content_change" VALUES(1,1,1,1,'top','','Top',1,1,1798308705597,1,1798308705597,1,0,0,'','');
INSERT INTO "content_change" VALUES(2,1,1,2,'inner','top','Inner',1,2,1798308705617,1,1798308705617,1,0,0,'','');
INSERT INTO "content_change" VALUES(3,1,3,1,'wall','','Wall',1,5,1798308706117,1,1798308706117,1,0,0,'5m','[{"type":"dashboard_by_uid","value":"ovens","title":""}]');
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
INSERT INTO "correlation" VALUES(1,1,'c4hBA2eIMjPFOg',1,1,'L','','{"type":"query","field":"f","target":{}}');
CREATE TABLE dashboard (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, folder_uid VARCHAR(40) NOT NULL,
  title VARCHAR(255) NOT NULL, tags TEXT NOT NULL, version INTEGER NOT NULL, changed_seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
INSERT INTO "dashboard" VALUES(1,1,'ovens','inner','Öfen 烤箱 🥖','["a","b"]',2,4,1798308705653,1,1798308705665,1);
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
  checksum CHAR(64) NOT NULL, allows_changes SMALLINT NOT NULL, updated_at BIGINT NOT NULL);
CREATE TABLE dashboard_snapshot (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, user_id BIGINT NOT NULL, dashboard_id BIGINT NOT NULL, name VARCHAR(255) NOT NULL,
  key_hash CHAR(64) NOT NULL, delete_key_hash CHAR(64) NOT NULL, sealed_key BLOB NOT NULL,
  created_at BIGINT NOT NULL, expires_at BIGINT NOT NULL, data TEXT NOT NULL);
INSERT INTO "dashboard_snapshot" VALUES(1,1,1,1,'Taken','99341d56cc28805370b9f449c044a4cf00a1e7eb003362116c814fd96899c55c','acef9c11c51f765bc71d967c80f6fe9b69d07f9c841428a703b0d1e9561d97ba',X'010000000000000001B08FDE5BB0910E00338B737810B0611257304E6E3AF6456B352FEABF6E838E73C0',1798308706072,3375108706072,'{"uid":"ovens","title":"Öfen 烤箱 🥖","tags":["a","b"],"panels":[{"id":1,"type":"stat","title":"it''s \\ \"hot\""}]}');
CREATE TABLE dashboard_version (
  id INTEGER PRIMARY KEY AUTOINCREMENT, dashboard_id BIGINT NOT NULL, version INTEGER NOT NULL, parent_version INTEGER NOT NULL,
  restored_from INTEGER NOT NULL, created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, message VARCHAR(500) NOT NULL,
  data TEXT NOT NULL, changed_seq BIGINT);
INSERT INTO "dashboard_version" VALUES(1,1,1,0,0,1798308705653,1,'Initial save','{"id":1,"version":1,"uid": "ovens", "title": "\u00d6fen \u70e4\u7bb1 \ud83e\udd56", "tags": ["a", "b"], "panels": [{"id": 1, "type": "stat", "title": "it''s \\ \"hot\""}]}',3);
INSERT INTO "dashboard_version" VALUES(2,1,2,1,0,1798308705665,1,'again','{"id":1,"version":2,"uid": "ovens", "title": "\u00d6fen \u70e4\u7bb1 \ud83e\udd56", "tags": ["a", "b"], "panels": [{"id": 1, "type": "stat", "title": "it''s \\ \"hot\""}], "refresh": "1m"}',4);
CREATE TABLE data_key (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  generation BIGINT NOT NULL,
  wrapped BLOB NOT NULL,
  created_at BIGINT NOT NULL);
INSERT INTO "data_key" VALUES(1,1,1,X'0100000000000000001363F0B932B4137D91E32A3C0A1B58075FF24D2178313E0410D8B5A680C52578F7639F875A2A8623D2EA76BF1815F186DA0808B5C191DEDF36F958FF',1798308705736);
CREATE TABLE data_source (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, name VARCHAR(190) NOT NULL, type VARCHAR(190) NOT NULL,
  access VARCHAR(10) NOT NULL, url TEXT NOT NULL, user_name VARCHAR(190) NOT NULL, database_name VARCHAR(190) NOT NULL,
  basic_auth SMALLINT NOT NULL, basic_auth_user VARCHAR(190) NOT NULL, with_credentials SMALLINT NOT NULL,
  is_default SMALLINT NOT NULL, json_data TEXT NOT NULL, version INTEGER NOT NULL, read_only SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, updated_at BIGINT NOT NULL);
INSERT INTO "data_source" VALUES(1,1,'p','P','prometheus','proxy','http://127.0.0.1:9','','',0,'',0,0,'{"httpHeaderName1":"X-Tenant"}',1,0,1798308705740,1798308705740);
INSERT INTO "data_source" VALUES(2,1,'made-up','Made up','testdata','proxy','','','',0,'',0,0,'{}',1,0,1798308705886,1798308705886);
CREATE TABLE data_source_secret (
  data_source_id BIGINT NOT NULL, name VARCHAR(190) NOT NULL, sealed BLOB NOT NULL, PRIMARY KEY (data_source_id, name));
INSERT INTO "data_source_secret" VALUES(1,'httpHeaderValue1',X'0100000000000000010020D5BDEAD2419AFF0B2F3BB7E1A9319E63FDADF3D4E21B37513561D9085ADE5920950A6C1B985C92');
CREATE TABLE database_move (
  one SMALLINT NOT NULL PRIMARY KEY, move_id VARCHAR(8) NOT NULL, state VARCHAR(10) NOT NULL, sealed_url BLOB, report TEXT NOT NULL,
  updated_at BIGINT NOT NULL);
INSERT INTO "database_move" VALUES(1,'','',NULL,'',0);
CREATE TABLE folder (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, parent_uid VARCHAR(40) NOT NULL,
  title VARCHAR(255) NOT NULL, description TEXT NOT NULL, version INTEGER NOT NULL, changed_seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
INSERT INTO "folder" VALUES(1,1,'top','','Top','',1,1,1798308705597,1,1798308705597,1);
INSERT INTO "folder" VALUES(2,1,'inner','top','Inner','',1,2,1798308705617,1,1798308705617,1);
CREATE TABLE invitation (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  code CHAR(32) NOT NULL,
  email VARCHAR(190) NOT NULL,
  name VARCHAR(190) NOT NULL,
  role VARCHAR(10) NOT NULL,
  invited_by BIGINT NOT NULL,
  created_at BIGINT NOT NULL, mailed_at BIGINT);
INSERT INTO "invitation" VALUES(1,1,'WMZBeaM0Grt7OJaohT1yrHHmGarNboiH','guest@example.org','','Viewer',1,1798308705857,NULL);
CREATE TABLE library_connection (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, element_uid VARCHAR(40) NOT NULL, dashboard_id BIGINT NOT NULL,
  dashboard_version INTEGER NOT NULL);
CREATE TABLE library_element (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, folder_id BIGINT NOT NULL, name VARCHAR(255) NOT NULL,
  sort_name VARCHAR(255) NOT NULL, kind SMALLINT NOT NULL, type VARCHAR(255) NOT NULL, description TEXT NOT NULL,
  version INTEGER NOT NULL, created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL,
  updated_by BIGINT NOT NULL, model TEXT NOT NULL);
INSERT INTO "library_element" VALUES(1,1,'shared',1,'Shared','shared',1,'text','',1,1798308706108,1,1798308706108,1,'{"type":"text"}');
CREATE TABLE licence (
  one SMALLINT NOT NULL PRIMARY KEY,
  version BIGINT NOT NULL,
  token TEXT NOT NULL,
  issued_at BIGINT NOT NULL,
  newest_issued_at BIGINT NOT NULL,
  latest_time BIGINT NOT NULL,
  installed_at BIGINT NOT NULL,
  installed_by VARCHAR(190) NOT NULL);
INSERT INTO "licence" VALUES(1,0,'',0,0,0,0,'');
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
INSERT INTO "name_change" VALUES(1,'CLPROstZIwFhHo');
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
INSERT INTO "object_grant" VALUES(1,1,'folder',1,0,1,'',2,1798308705633,1798308705633);
INSERT INTO "object_grant" VALUES(2,1,'folder',1,0,0,'Viewer',0,1798308705633,1798308705633);
INSERT INTO "object_grant" VALUES(3,1,'folder',1,0,0,'Editor',0,1798308705633,1798308705633);
INSERT INTO "object_grant" VALUES(4,1,'dashboard',1,2,0,'',4,1798308705680,1798308705680);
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
INSERT INTO "org" VALUES(1,'Main Org.','','','','','','',1798308705210,1798308705210,1);
INSERT INTO "org" VALUES(2,'Second','','','','','','',1798308705437,1798308705437,1);
CREATE TABLE org_origin (
  origin VARCHAR(40) NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL);
CREATE TABLE org_user (
  org_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  role VARCHAR(10) NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL,
  PRIMARY KEY (user_id, org_id));
INSERT INTO "org_user" VALUES(1,1,'Admin',1798308705210,1798308705210);
INSERT INTO "org_user" VALUES(2,1,'Admin',1798308705437,1798308705437);
INSERT INTO "org_user" VALUES(1,2,'Editor',1798308705540,1798308705549);
INSERT INTO "org_user" VALUES(2,2,'Viewer',1798308705560,1798308705560);
INSERT INTO "org_user" VALUES(1,3,'Viewer',1798308705772,1798308705772);
CREATE TABLE password_reset (
  code_hash CHAR(64) NOT NULL PRIMARY KEY,
  user_id BIGINT NOT NULL,
  created_at BIGINT NOT NULL);
CREATE TABLE playlist (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, name VARCHAR(255) NOT NULL, shown_for VARCHAR(40) NOT NULL,
  items TEXT NOT NULL, version INTEGER NOT NULL, created_at BIGINT NOT NULL, updated_at BIGINT NOT NULL, changed_seq BIGINT NOT NULL DEFAULT 0, created_by BIGINT NOT NULL DEFAULT 0, updated_by BIGINT NOT NULL DEFAULT 0);
INSERT INTO "playlist" VALUES(1,1,'wall','Wall','5m','[{"type":"dashboard_by_uid","value":"ovens","title":""}]',1,1798308706117,1798308706117,5,1,1);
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
INSERT INTO "preference" VALUES(1,1,1,0,'dark',0,'','','','{}','{}',1798308705700);
INSERT INTO "preference" VALUES(2,1,0,1,'',0,'utc','','','{}','{}',1798308705712);
INSERT INTO "preference" VALUES(3,1,0,0,'',1,'','','','{}','{}',1798308705723);
CREATE TABLE provisioning_state (
    one SMALLINT NOT NULL PRIMARY KEY,
    files_hash CHAR(64) NOT NULL,
    has_deleted SMALLINT NOT NULL,
    applied_at BIGINT NOT NULL);
INSERT INTO "provisioning_state" VALUES(1,'e297983796627a0ef6f0b0a85c0bac734b40b3b60fe864ae920843eb137f32af',1,1798308705278);
CREATE TABLE prunable_source (data_source_id BIGINT NOT NULL PRIMARY KEY, org_id BIGINT NOT NULL);
CREATE TABLE public_dashboard (
  dashboard_id BIGINT NOT NULL PRIMARY KEY, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL,
  token_hash CHAR(64) NOT NULL, sealed_token BLOB NOT NULL,
  is_enabled SMALLINT NOT NULL, shows_annotations SMALLINT NOT NULL, selects_time SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
INSERT INTO "public_dashboard" VALUES(1,1,'public','3eb1bd439947eb762998e566ccc2e099c791118b2f40579cc4f7da2b5061b7f9',X'0100000000000000018CFC4419E4755EC34B2C78CE804A60E810872B7DA13E5F57B3D0AE110C3DA63C1A0C7FE2E93EB6BE4F198EBD972A93EEB4DCE18FB9F1CF37E8819C50',1,0,0,1798308706055,1,1798308706055,1);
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
INSERT INTO "query_history" VALUES(1,1,1,'GxGpDDuhmY7mEg','p',1798308706123,'','[{"expr":"up"}]',1);
CREATE TABLE quota (
  org_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  target VARCHAR(40) NOT NULL,
  allowed BIGINT NOT NULL,
  PRIMARY KEY (org_id, user_id, target));
INSERT INTO "quota" VALUES(1,0,'dashboard',77);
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
INSERT INTO "schema_state" VALUES(1,'83665f5f18644637953dcf3eb310702f',2,1,'d70fd0cab854a629eddea25795345cb76e4ae780ca4c6eb3731ac8c94d201ca3');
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
INSERT INTO "schema_step" VALUES(1,'expand',1,'f88e365807993dd3f07c10bd006667169aeb2c38c0e51d47cd58c09cf5b894e9','done',2,'recorded',1798308704976);
INSERT INTO "schema_step" VALUES(1,'expand',10,'55c12e9885bf04bb16f5d35694966d8c6700ab4783d32f084dffab5a442661b8','done',7,'recorded',1798308704977);
INSERT INTO "schema_step" VALUES(1,'expand',15,'ae8af1f1ef4334abf83931fcdf10e67b5fb2baefd9ae74bf2b1efaee6b6b3dde','done',6,'recorded',1798308704977);
INSERT INTO "schema_step" VALUES(1,'expand',16,'6cc0888f5d9d9aee7ab0d005718cf18a6ecd3641a94e72d048c1185a056f579d','done',1,'recorded',1798308704977);
INSERT INTO "schema_step" VALUES(1,'expand',20,'cbdb964d3af4e8b3c96b12b3392a9d2c896b3f46fbcfbe91d2d436a79dc6c174','done',4,'recorded',1798308704978);
INSERT INTO "schema_step" VALUES(1,'expand',21,'b3ee3bd01e5be87f99142f8ef0e5f9557bb93399e84e20f72bf4ad7d9c509e96','done',6,'recorded',1798308704978);
INSERT INTO "schema_step" VALUES(1,'expand',22,'545273cbdaa4f8eee19d94ef28c0584bf104b5774e791c60083ff8dd656edacc','done',5,'recorded',1798308704980);
INSERT INTO "schema_step" VALUES(1,'expand',23,'ebda875d4ea9e7dfbfb14262e169c8889b1fbfdf4ce43882b97a3a0d5543fbf3','done',4,'recorded',1798308704980);
INSERT INTO "schema_step" VALUES(1,'expand',24,'efb46fa1022ad64b418d77a0ccd69c7967ec97c64c68db17451d3cbf9c107721','done',4,'recorded',1798308705003);
INSERT INTO "schema_step" VALUES(1,'expand',25,'9eb87d1d8d506883efa7ab9a31a63e4acb6fced859c8ec266efd703329c4bc87','done',4,'recorded',1798308705004);
INSERT INTO "schema_step" VALUES(1,'expand',26,'16286b9bf0f1402917770062b755d59ca5da4df1acdf656c5e873597d14adad0','done',2,'recorded',1798308705004);
INSERT INTO "schema_step" VALUES(1,'expand',27,'718a3e263aaa416b9fea41c6397855ea24ab1d3296c78a145684c553dfbbafc5','done',2,'recorded',1798308705005);
INSERT INTO "schema_step" VALUES(1,'expand',28,'8ac531e010b9ee9a4714d2ca4df1e112014c6c3f53f30355f7690a68e7275d74','done',3,'recorded',1798308705005);
INSERT INTO "schema_step" VALUES(1,'expand',30,'edf036db435b61f475858acd7363c65cc75e69c236766d7d25b64fcf2ea825d0','done',15,'recorded',1798308705006);
INSERT INTO "schema_step" VALUES(1,'expand',40,'327db93725c64219831597ca6f09acf4ad5dbb884d3c92cdde34b457701d71c6','done',4,'recorded',1798308705006);
INSERT INTO "schema_step" VALUES(1,'expand',50,'0e65a7f83f63704b6bd5d1062a8e6f4825eef51c0c817d9c85e316f9f99ebbfe','done',1,'recorded',1798308705006);
INSERT INTO "schema_step" VALUES(1,'expand',60,'1bc5bcbfe706e873e3937c1a3d15a15bf9b3950b9c03f56fdc3d5cb39514484f','done',2,'recorded',1798308705008);
INSERT INTO "schema_step" VALUES(1,'expand',61,'b40dfeeaa99500b6304a1bc1ee0ad0e4490227385d1a685bdd5622365576a9ba','done',2,'recorded',1798308705008);
INSERT INTO "schema_step" VALUES(1,'expand',70,'e123aa16bbf8352971e24dc5e66794b6c87107462e8c22ca66b27089d97be466','done',1,'recorded',1798308705008);
INSERT INTO "schema_step" VALUES(1,'expand',71,'4b81b97e09bfba9a7ecb2826879b74b84069a502d13013fa49cfca37abda6ef6','done',1,'recorded',1798308705022);
INSERT INTO "schema_step" VALUES(1,'expand',72,'52d3526f40649a0343c628de09671efc50c4857751c5b33e1550cab13b1da717','done',4,'recorded',1798308705022);
INSERT INTO "schema_step" VALUES(1,'expand',73,'4f42218ae94c9fe571f43c69fe708ff99fd917f95a663a9ab27e828bf9e033ec','done',3,'recorded',1798308705023);
INSERT INTO "schema_step" VALUES(1,'expand',74,'a3fa77ed1f1d7c80db16853268c3414e0d1db9255f19ef04d14f436615431b4c','done',3,'recorded',1798308705023);
INSERT INTO "schema_step" VALUES(1,'expand',90,'128d3e3a728190011f90dcd58326a69c5e08ea9085dc992c14852e0da928c853','done',1,'recorded',1798308705023);
INSERT INTO "schema_step" VALUES(1,'expand',91,'735ae0a6ac3020d6a7853e387dab0bb0fb2271125e02971cd0a56d883c2e633e','done',1,'recorded',1798308705024);
INSERT INTO "schema_step" VALUES(1,'expand',92,'d2ea852ec5b5e09a5aadb670d5879bf4efb9938be6da414187b13cd7d82603f3','done',3,'recorded',1798308705037);
INSERT INTO "schema_step" VALUES(1,'expand',95,'e03794147f77b4978f805e48cae8a32dc9554f857c122a24d5c99283e7a3db30','done',1,'recorded',1798308705037);
INSERT INTO "schema_step" VALUES(2,'expand',1,'6c4ea655bc110fa9d37830db8935fed12ba6c5f881bc1e30d175e1f44deae78a','done',2,'recorded',1798308705038);
INSERT INTO "schema_step" VALUES(2,'expand',10,'f5094c302ae3df49722d85c96d3a7ef8a6e05ea780063f1fabf247f0bf1bf530','done',28,'recorded',1798308705039);
INSERT INTO "schema_step" VALUES(2,'expand',20,'f85d66a2cd871a64f8b8d3907fc46a5c222fe98145eb6badd848d56d749e4e7c','done',2,'recorded',1798308705039);
INSERT INTO "schema_step" VALUES(2,'expand',21,'c8029a4bd141cebdd941475fe3ded1c56768fbf2866358fbbeb845ea18efcc56','done',2,'recorded',1798308705052);
INSERT INTO "schema_step" VALUES(2,'expand',50,'8883b34317a5c11e7eb3c786fc5f3d8658833a212cb4ec4c4dd9bc72f647d70e','done',7,'recorded',1798308705058);
INSERT INTO "schema_step" VALUES(2,'expand',60,'bbdef1f70357c73a9e346ffc0ef8fdccacfbdbf47e1dafac50bbd5b17e0294c0','done',1,'recorded',1798308705058);
INSERT INTO "schema_step" VALUES(2,'expand',70,'d4d2e628c5e0530fa319cad977f5314244a5d3327836d91babf23faccfa5cf5c','done',10,'recorded',1798308705088);
INSERT INTO "schema_step" VALUES(2,'expand',80,'54232d40d925024a10c7dfbe2500e131e1d18a567f84065a35719fe3eeed4955','done',2,'recorded',1798308705089);
INSERT INTO "schema_step" VALUES(2,'expand',90,'80cfed2b56e01781323355574950ac30cd65c53a5a320d902873464a94d5e1b0','done',3,'recorded',1798308705091);
INSERT INTO "schema_step" VALUES(2,'expand',91,'4a649473ac886fafb5a162a458da62752cc2b601c906dc3d00ace1a5a8b61465','done',4,'recorded',1798308705091);
INSERT INTO "schema_step" VALUES(2,'expand',100,'cd084a38c5db451594a07d55076b6027c134a0a025522bc6c7a9727787a1a7f4','done',7,'recorded',1798308705092);
INSERT INTO "schema_step" VALUES(2,'expand',110,'3bfdba782eb78158a671e424f32bea924d57e53344f6fca22683253ae617172b','done',20,'recorded',1798308705122);
INSERT INTO "schema_step" VALUES(2,'expand',120,'6c9966a3ffb0e450d14324d4d845bfe1e6b146d999d8ca3dac6dc8299b30b9a2','done',8,'recorded',1798308705123);
INSERT INTO "schema_step" VALUES(2,'expand',121,'9993def3dfdf9dea3e4b72ba2b6a6f39107d88fc9c7a5257d7f734d73f52c281','done',7,'recorded',1798308705139);
INSERT INTO "schema_step" VALUES(2,'expand',122,'c207ceaf9cf7d25a80801e6653f892399dc0d2581b9a242d89724401e2b93225','done',11,'recorded',1798308705140);
INSERT INTO "schema_step" VALUES(2,'expand',140,'3603b7aa7cc17a9186288b97c1dae4bbcf10f63e98c5f103050d3da844b56c73','done',12,'recorded',1798308705160);
INSERT INTO "schema_step" VALUES(2,'expand',150,'793d16edd9ae9d1e22bf43c7bf4634e588915f5d7a3720d060cefa772c3a997c','done',6,'recorded',1798308705177);
INSERT INTO "schema_step" VALUES(2,'expand',170,'9791ead0343c7e7dc798118fc71339cd33a55a1c6d46e00828c098df70a0b313','done',3,'recorded',1798308705178);
INSERT INTO "schema_step" VALUES(2,'expand',200,'2e50104f6fabed5863e6cb0f5dc8b664860d580f05d5048ab2fd27cc4e7fca67','done',1,'recorded',1798308705178);
INSERT INTO "schema_step" VALUES(2,'expand',210,'07a1c36a3ace58f64ff7c42357a1004b918ddfd7e8c492bc8348fbd137881354','done',5,'recorded',1798308705182);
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
INSERT INTO "short_url" VALUES(1,1,'Dfi4UupmaHZ4X9','d/ovens',1,1798308705873,0);
CREATE TABLE sign_in_code (
  code_hash CHAR(64) NOT NULL PRIMARY KEY,
  user_id BIGINT NOT NULL,
  created_at BIGINT NOT NULL);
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
INSERT INTO "star" VALUES(1,1,1,1798308705689);
CREATE TABLE team (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  uid VARCHAR(40) NOT NULL,
  org_id BIGINT NOT NULL,
  name VARCHAR(190) NOT NULL,
  email VARCHAR(190) NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL);
INSERT INTO "team" VALUES(1,'KuK5CJj6rqdeyR',1,'Night','',1798308705572,1798308705572);
CREATE TABLE team_member (
  org_id BIGINT NOT NULL,
  team_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  permission SMALLINT NOT NULL,
  created_at BIGINT NOT NULL,
  PRIMARY KEY (team_id, user_id));
INSERT INTO "team_member" VALUES(1,1,1,4,1798308705572);
INSERT INTO "team_member" VALUES(1,1,2,0,1798308705583);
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
  last_seen_at BIGINT);
INSERT INTO "user_account" VALUES(1,'eAPrsGpmUVTUlm','admin','admin@localhost','admin','$argon2id$v=19$m=19456,t=2,p=1$YzTCsOSA4YYUBY2UeNWleA$m1OPDj7T4i+Og4bblXH9Z8myn/c3baYBDYP+QUg1K3I',1,1,0,0,'',0,1798308705210,1798308705210,1798308705427);
INSERT INTO "user_account" VALUES(2,'C83PU3YryG1DVA','editor','editor@example.org','','$argon2id$v=19$m=19456,t=2,p=1$qK5miHdeIpUaF6nod26lkw$PuWuOY2JqcL3poQxRIE+cpAmIyqbm3SfJGRG8iSOH14',1,0,0,0,'',0,1798308705540,1798308705540,1798308708475);
INSERT INTO "user_account" VALUES(3,'c4gg7bHiSvq9wm','sa-1-robot','','robot',NULL,1,0,0,1,'',0,1798308705771,1798308705771,NULL);
CREATE TABLE user_identifier (
  name VARCHAR(190) NOT NULL PRIMARY KEY,
  user_id BIGINT NOT NULL);
INSERT INTO "user_identifier" VALUES('admin',1);
INSERT INTO "user_identifier" VALUES('admin@localhost',1);
INSERT INTO "user_identifier" VALUES('editor@example.org',2);
INSERT INTO "user_identifier" VALUES('editor',2);
INSERT INTO "user_identifier" VALUES('sa-1-robot',3);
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
  user_agent VARCHAR(255) NOT NULL, writes_until BIGINT, write_reason VARCHAR(500));
INSERT INTO "user_session" VALUES(1,'a37b48d589a098317f8b93f61033f1415cf4efab635dbddb1a7e748510bcd238',2,1,1798308708475,1798308708475,NULL,1798308708475,NULL,NULL,'127.0.0.1','python-requests/2.28.1',NULL,NULL);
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
CREATE UNIQUE INDEX folder_title ON folder (org_id, parent_uid, title);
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
CREATE UNIQUE INDEX alert_rule_title ON alert_rule (org_id, folder_uid, title);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('cluster_history',3);
INSERT INTO "sqlite_sequence" VALUES('org',2);
INSERT INTO "sqlite_sequence" VALUES('user_account',3);
INSERT INTO "sqlite_sequence" VALUES('audit_event',38);
INSERT INTO "sqlite_sequence" VALUES('team',1);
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
