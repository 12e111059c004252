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
INSERT INTO "alert_change" VALUES('rules',1);
INSERT INTO "alert_change" VALUES('config',1);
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
INSERT INTO "alert_checkpoint" VALUES('cebbc80a-60ca-400c-a669-18fb72c9f835',1798597492628);
CREATE TABLE alert_config (
  org_id BIGINT NOT NULL,
  version BIGINT NOT NULL,
  config TEXT NOT NULL,
  updated_at BIGINT NOT NULL,
  updated_by VARCHAR(190) NOT NULL,
  PRIMARY KEY (org_id, version));
INSERT INTO "alert_config" VALUES(1,1,'{"contactPoints":[{"name":"all","integrations":[{"uid":"all-0","type":"webhook","settings":{"url":"http://127.0.0.1:17243/hook"},"secrets":{},"tellsResolved":true,"provenance":"","origin":"created"}]}],"policies":{"receiver":"all","group_by":["alertname"],"group_wait":"0s","group_interval":"2s"},"policiesProvenance":"","muteTimings":[],"templates":[],"other":{}}',1798597492609,'admin');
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
INSERT INTO "alert_group" VALUES('d52c5c6e44fd12b0e054d122988254ad',1,'e3b0c44298fc1c14','{"alertname":"delivered"}',1798597492617,1798597494617,1,'{"at":1798597492635,"integrations":[{"uid":"all-0","reason":"fires","detail":[],"nkey":"ht4nufp5lfrgmwbkldl7nt5xt3sszay24ecg4ydtubdju5o45pma"}]}','',0,'all',0);
CREATE TABLE alert_group_member (
  group_id CHAR(32) NOT NULL,
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL,
  labels_hash CHAR(16) NOT NULL, missed_from BIGINT NOT NULL DEFAULT 0, missed_to BIGINT NOT NULL DEFAULT 0, missed_stored_at BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (group_id, rule_uid, labels_hash));
INSERT INTO "alert_group_member" VALUES('d52c5c6e44fd12b0e054d122988254ad',1,'(received)','0c1d7aabbab1759a',0,0,0);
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
INSERT INTO "alert_instance" VALUES(1,'(received)','0c1d7aabbab1759a','{"__origin__":"import","alertname":"delivered"}','{}','Alerting','','',1798597492617,1798597492617,NULL,1798597492617);
CREATE TABLE alert_message_rule (
  nkey CHAR(52) NOT NULL,
  org_id BIGINT NOT NULL,
  rule_uid VARCHAR(40) NOT NULL, rule_title VARCHAR(190) NOT NULL DEFAULT '',
  PRIMARY KEY (nkey, rule_uid));
INSERT INTO "alert_message_rule" VALUES('ht4nufp5lfrgmwbkldl7nt5xt3sszay24ecg4ydtubdju5o45pma',1,'(received)','delivered');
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
INSERT INTO "alert_origin" VALUES(1,0,0,'none','',0,1798597492617,1798597492617,1,0);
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
INSERT INTO "alert_outbox" VALUES('ht4nufp5lfrgmwbkldl7nt5xt3sszay24ecg4ydtubdju5o45pma',1,'d52c5c6e44fd12b0e054d122988254ad','all-0',1798597492618,'firing','alo',1,'{"receiver":"all","status":"firing","orgId":1,"state":"alerting","title":"[FIRING:1] delivered","message":"**Firing**\n\nLabels:\n - alertname = delivered\nSilence: http://localhost:17244/alerting/silence/new?orgId=1&alertmanager=grafana&matcher=alertname%3Ddelivered","groupLabels":{"alertname":"delivered"},"commonLabels":{"alertname":"delivered"},"commonAnnotations":{},"externalURL":"http://localhost:17244/","appVersion":"13.2.3","version":"1","groupKey":"e3b0c44298fc1c14:{\"alertname\":\"delivered\"}","alerts":[{"status":"firing","labels":{"alertname":"delivered"},"annotations":{},"startsAt":"2026-12-30T02:24:52Z","endsAt":"0001-01-01T00:00:00Z","generatorURL":"","fingerprint":"0c1d7aabbab1759a","silenceURL":"http://localhost:17244/alerting/silence/new?orgId=1&alertmanager=grafana&matcher=alertname%3Ddelivered","dashboardURL":"","panelURL":"","values":{},"valueString":""}],"truncatedAlerts":0}',X'6BBA9634F603D14B73','sending','cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,10000,1798597502644,1,0,1798597492635,1798597492635,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',NULL,'','all','[FIRING:1] delivered',1,0,1798597492635,'',1798597492617,NULL,0,'','Webhook',0);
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
INSERT INTO "alert_received" VALUES(1,'0c1d7aabbab1759a','{"__origin__":"import","alertname":"delivered"}','{}',1798597492617,1798601092617,0,1798601092617);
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
CREATE TABLE alert_shard (
  shard SMALLINT NOT NULL PRIMARY KEY,
  owner VARCHAR(60) NOT NULL,
  epoch BIGINT NOT NULL,
  lease_until BIGINT NOT NULL,
  evaluated_to BIGINT NOT NULL, resumed_at BIGINT NOT NULL DEFAULT 0);
INSERT INTO "alert_shard" VALUES(0,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(1,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(2,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(3,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(4,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(5,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(6,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(7,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(8,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(9,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(10,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(11,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(12,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(13,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(14,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(15,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(16,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(17,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(18,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(19,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(20,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(21,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(22,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(23,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(24,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(25,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(26,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(27,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(28,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(29,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(30,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(31,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(32,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(33,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(34,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(35,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(36,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(37,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(38,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(39,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(40,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(41,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(42,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(43,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(44,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(45,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(46,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(47,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(48,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(49,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(50,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(51,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(52,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(53,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(54,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(55,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(56,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(57,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(58,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(59,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(60,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(61,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(62,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
INSERT INTO "alert_shard" VALUES(63,'cebbc80a-60ca-400c-a669-18fb72c9f835/1',1,1798597507444,0,0);
CREATE TABLE alert_silence (
  id CHAR(36) NOT NULL PRIMARY KEY,
  org_id BIGINT NOT NULL,
  matchers TEXT NOT NULL,
  starts_at BIGINT NOT NULL,
  ends_at BIGINT NOT NULL,
  created_by VARCHAR(190) NOT NULL,
  comment TEXT NOT NULL,
  updated_at BIGINT NOT NULL, acknowledged_rule VARCHAR(40) NOT NULL DEFAULT '', acknowledgement TEXT, creator_id BIGINT NOT NULL DEFAULT 0);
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
INSERT INTO "alert_told" VALUES('d52c5c6e44fd12b0e054d122988254ad','all-0',1798597492618,X'',0,'ht4nufp5lfrgmwbkldl7nt5xt3sszay24ecg4ydtubdju5o45pma');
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
INSERT INTO "alert_transition" VALUES(1,'(received)','0c1d7aabbab1759a',1798597492617,'Normal','Alerting','','','{"__origin__":"import","alertname":"delivered"}','');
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
CREATE TABLE annotation_tag (
  annotation_id BIGINT NOT NULL, tag VARCHAR(500) NOT NULL, tag_key VARCHAR(500) NOT NULL, org_id BIGINT NOT NULL,
  dashboard_id BIGINT NOT NULL, PRIMARY KEY (annotation_id, tag));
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
CREATE TABLE audit_event (
  id INTEGER PRIMARY KEY AUTOINCREMENT, created_at BIGINT NOT NULL, actor VARCHAR(190) NOT NULL, actor_kind VARCHAR(20) NOT NULL,
  user_id BIGINT NOT NULL, org_id BIGINT NOT NULL, node VARCHAR(190) NOT NULL, address VARCHAR(64) NOT NULL,
  operation VARCHAR(500) NOT NULL, reason VARCHAR(500) NOT NULL, trace_id VARCHAR(32) NOT NULL,
  object_kind VARCHAR(40) NOT NULL, object_key VARCHAR(190) NOT NULL, status INTEGER NOT NULL, message VARCHAR(500) NOT NULL,
  old_state TEXT, new_state TEXT, object_name VARCHAR(255) NOT NULL DEFAULT '', related_name VARCHAR(255) NOT NULL DEFAULT '');
INSERT INTO "audit_event" VALUES(1,1798597492362,'provisioning','provisioning',0,0,'recorded','','apply the files','','','provisioning','',200,'',NULL,NULL,'','');
INSERT INTO "audit_event" VALUES(2,1798597492595,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders','','c56dd48a55150eb19b5129643c25eb47','folder','ops',200,'',NULL,'{"id":1,"uid":"ops","orgId":1,"title":"Ops","url":"/dashboards/f/ops/ops","hasAcl":false,"canSave":true,"canEdit":true,"canAdmin":true,"canDelete":true,"createdBy":"admin","created":"2026-12-30T02:24:52Z","updatedBy":"admin","updated":"2026-12-30T02:24:52Z","version":1}','Ops','');
INSERT INTO "audit_event" VALUES(3,1798597492608,'admin','user',1,1,'recorded','127.0.0.1','POST /api/alertmanager/grafana/config/api/v1/alerts','','2a37c8b6991c616d4c712e450854163f','alerting','',202,'','{"version":0,"alertmanager_config":{"route":{"receiver":"grafana-default-email","group_by":["grafana_folder"]},"receivers":[{"name":"grafana-default-email","grafana_managed_receiver_configs":[{"uid":"grafana-default-email","name":"grafana-default-email","type":"email","disableResolveMessage":false,"settings":{"addresses":"<example@email.com>"},"secureFields":{}}]}]}}','{"version":1,"alertmanager_config":{"route":{"receiver":"all","group_by":[],"group_wait":"0s","group_interval":"2s"},"receivers":[{"name":"all","grafana_managed_receiver_configs":[{"uid":"all-0","name":"all","type":"webhook","disableResolveMessage":false,"settings":{"url":"http://127.0.0.1:17243/hook"},"secureFields":{}}]}]}}','','');
CREATE TABLE audit_object (
  id INTEGER PRIMARY KEY AUTOINCREMENT, event_id BIGINT NOT NULL, object_kind VARCHAR(40) NOT NULL, object_key VARCHAR(190) NOT NULL,
  object_name VARCHAR(255) NOT NULL, change_kind VARCHAR(20) NOT NULL);
INSERT INTO "audit_object" VALUES(1,2,'folder','ops','Ops','created');
INSERT INTO "audit_object" VALUES(2,3,'contact-point','all-0','all','created');
INSERT INTO "audit_object" VALUES(3,3,'policies','','','changed');
INSERT INTO "audit_object" VALUES(4,3,'contact-point','grafana-default-email','grafana-default-email','deleted');
CREATE TABLE cluster_event (
    id BIGINT NOT NULL PRIMARY KEY,
    nonce CHAR(16) NOT NULL,
    topic VARCHAR(40) NOT NULL,
    payload TEXT NOT NULL,
    origin VARCHAR(60) NOT NULL,
    created_at BIGINT NOT NULL
);
INSERT INTO "cluster_event" VALUES(1,'8556260e2468ad0e','schema','4','cebbc80a-60ca-400c-a669-18fb72c9f835',1798597492269);
INSERT INTO "cluster_event" VALUES(2,'89bc7eb616c48673','node','cebbc80a-60ca-400c-a669-18fb72c9f835','cebbc80a-60ca-400c-a669-18fb72c9f835',1798597492298);
INSERT INTO "cluster_event" VALUES(3,'8ad95f31586f1782','folder','ops','cebbc80a-60ca-400c-a669-18fb72c9f835/1',1798597492597);
INSERT INTO "cluster_event" VALUES(4,'79ae9afb1a842aed','alert_config','1','cebbc80a-60ca-400c-a669-18fb72c9f835/1',1798597492610);
CREATE TABLE cluster_event_seq (
    one SMALLINT NOT NULL PRIMARY KEY,
    last_id BIGINT NOT NULL
);
INSERT INTO "cluster_event_seq" VALUES(1,4);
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
INSERT INTO "cluster_history" VALUES(1,1798597492269,'schema-made','recorded','','4',NULL);
INSERT INTO "cluster_history" VALUES(2,1798597492298,'node-joined','recorded','','0.3.0',NULL);
CREATE TABLE cluster_job (
    name VARCHAR(120) NOT NULL PRIMARY KEY,
    due_at BIGINT NOT NULL,
    epoch BIGINT NOT NULL,
    started_at BIGINT NOT NULL,
    finished_at BIGINT NOT NULL,
    result VARCHAR(20) NOT NULL,
    message TEXT NOT NULL
);
INSERT INTO "cluster_job" VALUES('cluster-events',1798597552372,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('gone-nodes',1798597612377,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('cluster-history',1798597672381,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('identity-conflicts',1798597732386,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('sessions',1798597792389,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('session-notices',1798597852394,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('login-throttles',1798597912397,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('dashboard-versions',1798597972402,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-states',1798597792406,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-rule-versions',1798598092409,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('trash',1798598152414,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('oauth-tokens',1798598092416,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('audit-log',1798598272417,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('short-urls',1798598332422,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('query-history',1798598392425,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('self-metrics',1798598092430,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-messages',1798598512434,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('alert-groups',1798598572437,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('snapshots',1798598632442,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('dashboard-alerts',1798597552453,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('active-users',1798598752457,0,0,0,'','');
CREATE TABLE cluster_lease (
    name VARCHAR(120) NOT NULL PRIMARY KEY,
    owner VARCHAR(60) NOT NULL,
    epoch BIGINT NOT NULL,
    taken_at BIGINT NOT NULL,
    lease_until BIGINT NOT NULL,
    detail TEXT NOT NULL
);
INSERT INTO "cluster_lease" VALUES('provisioning','',1,1798597492358,0,'recorded');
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
INSERT INTO "cluster_node" VALUES('cebbc80a-60ca-400c-a669-18fb72c9f835',1,'recorded','recorded','127.0.0.1:17244',4,'0.3.0','ready',1798597492298,1798597492369,-1,2,'{"security.secret_key":"4539869f31cfcee36e1f6ccbcda7f83224e9e478fc93aeeff5d85106f2f3701d","provisioning_files":"2a971d18c26fb319","time_zone_data":"c2d555bfa1148cd6"}','{"schema":4,"url":"http://127.0.0.1:17244/","settings":"0ee4e892b904fb91","load":{"requestsPerSecond":0,"p50Ms":0,"p95Ms":0,"queue":0,"rssBytes":0,"cpu":0,"sessions":0,"sockets":0},"shards":0,"evaluates":true,"restartable":true,"publicUrl":"","network":{},"findings":[]}','','',1798597492298);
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
INSERT INTO "content_change" VALUES(1,1,1,1,'ops','','Ops',1,1,1798597492597,1,1798597492597,1,0,0,'','');
CREATE TABLE content_deleted (org_id BIGINT NOT NULL, seq BIGINT NOT NULL, kind SMALLINT NOT NULL, uid VARCHAR(40) NOT NULL,
  deleted_at BIGINT NOT NULL, PRIMARY KEY (org_id, seq, kind, uid));
CREATE TABLE content_seq (org_id BIGINT NOT NULL PRIMARY KEY, seq BIGINT NOT NULL);
INSERT INTO "content_seq" VALUES(1,1);
CREATE TABLE correlation (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  source_id BIGINT NOT NULL,
  target_id BIGINT NOT NULL,
  label VARCHAR(190) NOT NULL,
  description TEXT NOT NULL,
  config TEXT NOT NULL);
CREATE TABLE dashboard (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, folder_uid VARCHAR(40) NOT NULL,
  title VARCHAR(255) NOT NULL, tags TEXT NOT NULL, version INTEGER NOT NULL, changed_seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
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
CREATE TABLE dashboard_version (
  id INTEGER PRIMARY KEY AUTOINCREMENT, dashboard_id BIGINT NOT NULL, version INTEGER NOT NULL, parent_version INTEGER NOT NULL,
  restored_from INTEGER NOT NULL, created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, message VARCHAR(500) NOT NULL,
  data TEXT NOT NULL, changed_seq BIGINT);
CREATE TABLE data_key (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  generation BIGINT NOT NULL,
  wrapped BLOB NOT NULL,
  created_at BIGINT NOT NULL);
CREATE TABLE data_source (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, name VARCHAR(190) NOT NULL, type VARCHAR(190) NOT NULL,
  access VARCHAR(10) NOT NULL, url TEXT NOT NULL, user_name VARCHAR(190) NOT NULL, database_name VARCHAR(190) NOT NULL,
  basic_auth SMALLINT NOT NULL, basic_auth_user VARCHAR(190) NOT NULL, with_credentials SMALLINT NOT NULL,
  is_default SMALLINT NOT NULL, json_data TEXT NOT NULL, version INTEGER NOT NULL, read_only SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, updated_at BIGINT NOT NULL);
CREATE TABLE data_source_secret (
  data_source_id BIGINT NOT NULL, name VARCHAR(190) NOT NULL, sealed BLOB NOT NULL, PRIMARY KEY (data_source_id, name));
CREATE TABLE database_move (
  one SMALLINT NOT NULL PRIMARY KEY, move_id VARCHAR(8) NOT NULL, state VARCHAR(10) NOT NULL, sealed_url BLOB, report TEXT NOT NULL,
  updated_at BIGINT NOT NULL);
INSERT INTO "database_move" VALUES(1,'','',NULL,'',0);
CREATE TABLE database_timeline (
  one SMALLINT NOT NULL PRIMARY KEY,
  started_at BIGINT NOT NULL,
  commits_lost_at BIGINT NOT NULL);
INSERT INTO "database_timeline" VALUES(1,1798597492218,0);
CREATE TABLE deleted_org (id BIGINT NOT NULL PRIMARY KEY);
CREATE TABLE folder (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, parent_uid VARCHAR(40) NOT NULL,
  title VARCHAR(255) NOT NULL, description TEXT NOT NULL, version INTEGER NOT NULL, changed_seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL, title_number BIGINT NOT NULL DEFAULT 0);
INSERT INTO "folder" VALUES(1,1,'ops','','Ops','',1,1,1798597492597,1,1798597492597,1,0);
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
CREATE TABLE library_connection (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, element_uid VARCHAR(40) NOT NULL, dashboard_id BIGINT NOT NULL,
  dashboard_version INTEGER NOT NULL);
CREATE TABLE library_element (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, folder_id BIGINT NOT NULL, name VARCHAR(255) NOT NULL,
  sort_name VARCHAR(255) NOT NULL, kind SMALLINT NOT NULL, type VARCHAR(255) NOT NULL, description TEXT NOT NULL,
  version INTEGER NOT NULL, created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL,
  updated_by BIGINT NOT NULL, model TEXT NOT NULL);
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
INSERT INTO "name_change" VALUES(1,'QHMVSHjCVqSkRc');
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
INSERT INTO "org" VALUES(1,'Main Org.','','','','','','',1798597492285,1798597492285,1);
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
INSERT INTO "org_user" VALUES(1,1,'Admin',1798597492285,1798597492285,'');
CREATE TABLE password_reset (
  code_hash CHAR(64) NOT NULL PRIMARY KEY,
  user_id BIGINT NOT NULL,
  created_at BIGINT NOT NULL, invited_email VARCHAR(190));
CREATE TABLE playlist (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, name VARCHAR(255) NOT NULL, shown_for VARCHAR(40) NOT NULL,
  items TEXT NOT NULL, version INTEGER NOT NULL, created_at BIGINT NOT NULL, updated_at BIGINT NOT NULL, changed_seq BIGINT NOT NULL DEFAULT 0, created_by BIGINT NOT NULL DEFAULT 0, updated_by BIGINT NOT NULL DEFAULT 0);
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
CREATE TABLE provisioning_state (
    one SMALLINT NOT NULL PRIMARY KEY,
    files_hash CHAR(64) NOT NULL,
    has_deleted SMALLINT NOT NULL,
    applied_at BIGINT NOT NULL);
INSERT INTO "provisioning_state" VALUES(1,'5b0dc298021701b5574c03dc537f7bfefff58fea32ec025165a94a5eeca95cc1',1,1798597492361);
CREATE TABLE prunable_source (data_source_id BIGINT NOT NULL PRIMARY KEY, org_id BIGINT NOT NULL);
CREATE TABLE public_dashboard (
  dashboard_id BIGINT NOT NULL PRIMARY KEY, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL,
  token_hash CHAR(64) NOT NULL, sealed_token BLOB NOT NULL,
  is_enabled SMALLINT NOT NULL, shows_annotations SMALLINT NOT NULL, selects_time SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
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
CREATE TABLE quota (
  org_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  target VARCHAR(40) NOT NULL,
  allowed BIGINT NOT NULL,
  PRIMARY KEY (org_id, user_id, target));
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
INSERT INTO "schema_state" VALUES(1,'aecfca4ef78040488e0f8f36a24cc0bd',4,3,'4539869f31cfcee36e1f6ccbcda7f83224e9e478fc93aeeff5d85106f2f3701d');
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
INSERT INTO "schema_step" VALUES(1,'expand',1,'f88e365807993dd3f07c10bd006667169aeb2c38c0e51d47cd58c09cf5b894e9','done',2,'recorded',1798597492084);
INSERT INTO "schema_step" VALUES(1,'expand',10,'55c12e9885bf04bb16f5d35694966d8c6700ab4783d32f084dffab5a442661b8','done',7,'recorded',1798597492085);
INSERT INTO "schema_step" VALUES(1,'expand',15,'ae8af1f1ef4334abf83931fcdf10e67b5fb2baefd9ae74bf2b1efaee6b6b3dde','done',6,'recorded',1798597492094);
INSERT INTO "schema_step" VALUES(1,'expand',16,'6cc0888f5d9d9aee7ab0d005718cf18a6ecd3641a94e72d048c1185a056f579d','done',1,'recorded',1798597492094);
INSERT INTO "schema_step" VALUES(1,'expand',20,'cbdb964d3af4e8b3c96b12b3392a9d2c896b3f46fbcfbe91d2d436a79dc6c174','done',4,'recorded',1798597492096);
INSERT INTO "schema_step" VALUES(1,'expand',21,'b3ee3bd01e5be87f99142f8ef0e5f9557bb93399e84e20f72bf4ad7d9c509e96','done',6,'recorded',1798597492096);
INSERT INTO "schema_step" VALUES(1,'expand',22,'545273cbdaa4f8eee19d94ef28c0584bf104b5774e791c60083ff8dd656edacc','done',5,'recorded',1798597492096);
INSERT INTO "schema_step" VALUES(1,'expand',23,'ebda875d4ea9e7dfbfb14262e169c8889b1fbfdf4ce43882b97a3a0d5543fbf3','done',4,'recorded',1798597492097);
INSERT INTO "schema_step" VALUES(1,'expand',24,'efb46fa1022ad64b418d77a0ccd69c7967ec97c64c68db17451d3cbf9c107721','done',4,'recorded',1798597492097);
INSERT INTO "schema_step" VALUES(1,'expand',25,'9eb87d1d8d506883efa7ab9a31a63e4acb6fced859c8ec266efd703329c4bc87','done',4,'recorded',1798597492098);
INSERT INTO "schema_step" VALUES(1,'expand',26,'16286b9bf0f1402917770062b755d59ca5da4df1acdf656c5e873597d14adad0','done',2,'recorded',1798597492101);
INSERT INTO "schema_step" VALUES(1,'expand',27,'718a3e263aaa416b9fea41c6397855ea24ab1d3296c78a145684c553dfbbafc5','done',2,'recorded',1798597492101);
INSERT INTO "schema_step" VALUES(1,'expand',28,'8ac531e010b9ee9a4714d2ca4df1e112014c6c3f53f30355f7690a68e7275d74','done',3,'recorded',1798597492103);
INSERT INTO "schema_step" VALUES(1,'expand',30,'edf036db435b61f475858acd7363c65cc75e69c236766d7d25b64fcf2ea825d0','done',15,'recorded',1798597492104);
INSERT INTO "schema_step" VALUES(1,'expand',40,'327db93725c64219831597ca6f09acf4ad5dbb884d3c92cdde34b457701d71c6','done',4,'recorded',1798597492104);
INSERT INTO "schema_step" VALUES(1,'expand',50,'0e65a7f83f63704b6bd5d1062a8e6f4825eef51c0c817d9c85e316f9f99ebbfe','done',1,'recorded',1798597492104);
INSERT INTO "schema_step" VALUES(1,'expand',60,'1bc5bcbfe706e873e3937c1a3d15a15bf9b3950b9c03f56fdc3d5cb39514484f','done',2,'recorded',1798597492105);
INSERT INTO "schema_step" VALUES(1,'expand',61,'b40dfeeaa99500b6304a1bc1ee0ad0e4490227385d1a685bdd5622365576a9ba','done',2,'recorded',1798597492105);
INSERT INTO "schema_step" VALUES(1,'expand',70,'e123aa16bbf8352971e24dc5e66794b6c87107462e8c22ca66b27089d97be466','done',1,'recorded',1798597492105);
INSERT INTO "schema_step" VALUES(1,'expand',71,'4b81b97e09bfba9a7ecb2826879b74b84069a502d13013fa49cfca37abda6ef6','done',1,'recorded',1798597492105);
INSERT INTO "schema_step" VALUES(1,'expand',72,'52d3526f40649a0343c628de09671efc50c4857751c5b33e1550cab13b1da717','done',4,'recorded',1798597492105);
INSERT INTO "schema_step" VALUES(1,'expand',73,'4f42218ae94c9fe571f43c69fe708ff99fd917f95a663a9ab27e828bf9e033ec','done',3,'recorded',1798597492113);
INSERT INTO "schema_step" VALUES(1,'expand',74,'a3fa77ed1f1d7c80db16853268c3414e0d1db9255f19ef04d14f436615431b4c','done',3,'recorded',1798597492114);
INSERT INTO "schema_step" VALUES(1,'expand',90,'128d3e3a728190011f90dcd58326a69c5e08ea9085dc992c14852e0da928c853','done',1,'recorded',1798597492114);
INSERT INTO "schema_step" VALUES(1,'expand',91,'735ae0a6ac3020d6a7853e387dab0bb0fb2271125e02971cd0a56d883c2e633e','done',1,'recorded',1798597492119);
INSERT INTO "schema_step" VALUES(1,'expand',92,'d2ea852ec5b5e09a5aadb670d5879bf4efb9938be6da414187b13cd7d82603f3','done',3,'recorded',1798597492119);
INSERT INTO "schema_step" VALUES(1,'expand',95,'e03794147f77b4978f805e48cae8a32dc9554f857c122a24d5c99283e7a3db30','done',1,'recorded',1798597492119);
INSERT INTO "schema_step" VALUES(2,'expand',1,'6c4ea655bc110fa9d37830db8935fed12ba6c5f881bc1e30d175e1f44deae78a','done',2,'recorded',1798597492119);
INSERT INTO "schema_step" VALUES(2,'expand',10,'f5094c302ae3df49722d85c96d3a7ef8a6e05ea780063f1fabf247f0bf1bf530','done',28,'recorded',1798597492121);
INSERT INTO "schema_step" VALUES(2,'expand',20,'f85d66a2cd871a64f8b8d3907fc46a5c222fe98145eb6badd848d56d749e4e7c','done',2,'recorded',1798597492130);
INSERT INTO "schema_step" VALUES(2,'expand',21,'c8029a4bd141cebdd941475fe3ded1c56768fbf2866358fbbeb845ea18efcc56','done',2,'recorded',1798597492131);
INSERT INTO "schema_step" VALUES(2,'expand',50,'8883b34317a5c11e7eb3c786fc5f3d8658833a212cb4ec4c4dd9bc72f647d70e','done',7,'recorded',1798597492133);
INSERT INTO "schema_step" VALUES(2,'expand',60,'bbdef1f70357c73a9e346ffc0ef8fdccacfbdbf47e1dafac50bbd5b17e0294c0','done',1,'recorded',1798597492133);
INSERT INTO "schema_step" VALUES(2,'expand',70,'d4d2e628c5e0530fa319cad977f5314244a5d3327836d91babf23faccfa5cf5c','done',10,'recorded',1798597492152);
INSERT INTO "schema_step" VALUES(2,'expand',80,'54232d40d925024a10c7dfbe2500e131e1d18a567f84065a35719fe3eeed4955','done',2,'recorded',1798597492153);
INSERT INTO "schema_step" VALUES(2,'expand',90,'80cfed2b56e01781323355574950ac30cd65c53a5a320d902873464a94d5e1b0','done',3,'recorded',1798597492153);
INSERT INTO "schema_step" VALUES(2,'expand',91,'4a649473ac886fafb5a162a458da62752cc2b601c906dc3d00ace1a5a8b61465','done',4,'recorded',1798597492158);
INSERT INTO "schema_step" VALUES(2,'expand',100,'cd084a38c5db451594a07d55076b6027c134a0a025522bc6c7a9727787a1a7f4','done',7,'recorded',1798597492159);
INSERT INTO "schema_step" VALUES(2,'expand',110,'3bfdba782eb78158a671e424f32bea924d57e53344f6fca22683253ae617172b','done',20,'recorded',1798597492160);
INSERT INTO "schema_step" VALUES(2,'expand',120,'6c9966a3ffb0e450d14324d4d845bfe1e6b146d999d8ca3dac6dc8299b30b9a2','done',8,'recorded',1798597492161);
INSERT INTO "schema_step" VALUES(2,'expand',121,'9993def3dfdf9dea3e4b72ba2b6a6f39107d88fc9c7a5257d7f734d73f52c281','done',7,'recorded',1798597492161);
INSERT INTO "schema_step" VALUES(2,'expand',122,'c207ceaf9cf7d25a80801e6653f892399dc0d2581b9a242d89724401e2b93225','done',11,'recorded',1798597492162);
INSERT INTO "schema_step" VALUES(2,'expand',140,'3603b7aa7cc17a9186288b97c1dae4bbcf10f63e98c5f103050d3da844b56c73','done',12,'recorded',1798597492167);
INSERT INTO "schema_step" VALUES(2,'expand',150,'793d16edd9ae9d1e22bf43c7bf4634e588915f5d7a3720d060cefa772c3a997c','done',6,'recorded',1798597492174);
INSERT INTO "schema_step" VALUES(2,'expand',170,'9791ead0343c7e7dc798118fc71339cd33a55a1c6d46e00828c098df70a0b313','done',3,'recorded',1798597492174);
INSERT INTO "schema_step" VALUES(2,'expand',200,'2e50104f6fabed5863e6cb0f5dc8b664860d580f05d5048ab2fd27cc4e7fca67','done',1,'recorded',1798597492174);
INSERT INTO "schema_step" VALUES(2,'expand',210,'07a1c36a3ace58f64ff7c42357a1004b918ddfd7e8c492bc8348fbd137881354','done',5,'recorded',1798597492175);
INSERT INTO "schema_step" VALUES(3,'expand',1,'befd2c5fbad7c2cb58758d6b998508e837d479f5e753bc4cf36ae345fc5a12e1','done',2,'recorded',1798597492176);
INSERT INTO "schema_step" VALUES(3,'expand',2,'332e2c18039d3e9546f66b51e7ae468fff04b69698e7ae0e74cd5449fd1f9f2e','done',1,'recorded',1798597492176);
INSERT INTO "schema_step" VALUES(3,'expand',30,'9441cb03d5a0afe2cbae1cdbdb4725d40f8cc6a8376067782eaef008d29853b0','done',2,'recorded',1798597492182);
INSERT INTO "schema_step" VALUES(3,'expand',60,'25a3d383e5e77a30b2063e5934c630320ba3a8eab8e99cc7e555713ac06a1bbc','done',1,'recorded',1798597492183);
INSERT INTO "schema_step" VALUES(3,'expand',70,'80b87e10f32bcba7f016d8da53a4f0a6d3bbc70aa3b5490e0f4d0aedfe2e10d5','done',6,'recorded',1798597492186);
INSERT INTO "schema_step" VALUES(3,'expand',71,'0b28b3aacd808df2389fe7f4ecd961ede80a919666cdb21a4f3ed014ac5b9c5c','done',1,'recorded',1798597492186);
INSERT INTO "schema_step" VALUES(3,'expand',101,'98d978f98e0ca7dfc422ed37f0e1bc379262d2a2aa6af275ca55b082887fdd48','done',7,'recorded',1798597492194);
INSERT INTO "schema_step" VALUES(3,'expand',120,'cff5e2c5c6f27af6a894bc76ba536e5e36489184a538518988e0fef6a80a3f1d','done',8,'recorded',1798597492195);
INSERT INTO "schema_step" VALUES(3,'expand',150,'0aff09cf48fae1929b6bb89542dd27f14fb8ed7fd1545e1d11769e925dfb6be7','done',2,'recorded',1798597492197);
INSERT INTO "schema_step" VALUES(3,'expand',200,'d35b0f4e5784a7a5a6054178b77ee88ff0df1b8da38b3a693cc31cea2e543b49','done',17,'recorded',1798597492207);
INSERT INTO "schema_step" VALUES(3,'expand',210,'e31cb45df93b9b516d5ec8c29b37f5d31617cf0e1eb54b39d284c3fff925afcb','done',1,'recorded',1798597492209);
INSERT INTO "schema_step" VALUES(4,'expand',1,'308d06e268a88380d39a9760212361f932a3bafc37b08e959726e29aed3cca78','done',2,'recorded',1798597492214);
INSERT INTO "schema_step" VALUES(4,'expand',20,'653c875461818cf2cd160554817ea0cf74703a03c5a4a1c4c30dc418d78b07c2','done',4,'recorded',1798597492218);
INSERT INTO "schema_step" VALUES(4,'expand',30,'6745fde68ac58c4afe4ada7189ab16f40cad6ab7e1001a897777da4cec68d71e','done',4,'recorded',1798597492220);
INSERT INTO "schema_step" VALUES(4,'expand',40,'5808f7525a89ad9a063f62d0bab5805c416947b8c151cf2d2b151a29fb4b9974','done',4,'recorded',1798597492227);
INSERT INTO "schema_step" VALUES(4,'expand',100,'21adf6314d968d388627a0ee44989745c1436be1e6c414b351cea37547077d1d','done',11,'recorded',1798597492243);
INSERT INTO "schema_step" VALUES(4,'expand',130,'9cf89ec43842b5c5f8a81d7c5b7abe1b9712be7d27398bbdde5cc7e3969946ef','done',3,'recorded',1798597492243);
INSERT INTO "schema_step" VALUES(4,'expand',140,'975613c34ead5c60b58e540df41e47342f38d934f81d1f72615e92f087f7ee21','done',2,'recorded',1798597492250);
INSERT INTO "schema_step" VALUES(4,'expand',150,'726e66de4378e0f996a5ece0efb88acddf4f77a230e89fff88995f25747c9ec5','done',1,'recorded',1798597492251);
INSERT INTO "schema_step" VALUES(4,'expand',160,'881c62c384e1f48b45db4d16eeabd29cd20b7c8692381cbb79e59be3f6734cc3','done',1,'recorded',1798597492252);
INSERT INTO "schema_step" VALUES(4,'expand',170,'9bcdea89c6b0976dca5a94bd74821b010aed0b7bf584f46d7ec659dc4ce20842','done',1,'recorded',1798597492253);
INSERT INTO "schema_step" VALUES(4,'expand',180,'7105d3c511f3cbca5ff773932611d79945e471b82541cd73e15921b6715222cf','done',2,'recorded',1798597492256);
INSERT INTO "schema_step" VALUES(4,'expand',190,'978282ebe3c6157a827ba67a8f296016481eab663141c0dff34c9370bf6a78b0','done',1,'recorded',1798597492257);
INSERT INTO "schema_step" VALUES(4,'expand',200,'49c10466cf423bec8859a27db0dec9aa6c08b09eedc80560691227f9120c9216','done',1,'recorded',1798597492257);
INSERT INTO "schema_step" VALUES(4,'expand',210,'8336670525bbc03bc690c1f13fab2a77f8bf641f1a5c8344406d2685a26acca5','done',3,'recorded',1798597492263);
INSERT INTO "schema_step" VALUES(4,'expand',220,'31a6eea135e010d93ebc842ad7f4b179d6c986fd5fd3a1b176321380b3e10111','done',4,'recorded',1798597492264);
INSERT INTO "schema_step" VALUES(4,'expand',260,'9d7ccb3b6f44fd6c0f24614065f936cae6fb61c7a78ef97ebae94c54a69ebeef','done',3,'recorded',1798597492266);
INSERT INTO "schema_step" VALUES(4,'expand',261,'fb64647f60125717149b6b40867ffcabc304bde158583823cfcd9a47a1150b91','done',1,'recorded',1798597492268);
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
CREATE TABLE team (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  uid VARCHAR(40) NOT NULL,
  org_id BIGINT NOT NULL,
  name VARCHAR(190) NOT NULL,
  email VARCHAR(190) NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL);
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
INSERT INTO "user_account" VALUES(1,'etpGVOZoLVncWh','admin','admin@localhost','admin','$argon2id$v=19$m=19456,t=2,p=1$S8dWIfN5dwoh32i1ao0cNQ$DZNAVxbt7LEi1q6QKmA9lFOhaHh//TMQJWHwjpuGa+0',1,1,0,0,'',0,1798597492285,1798597492285,1798597492594,'');
CREATE TABLE user_identifier (
  name VARCHAR(190) NOT NULL PRIMARY KEY,
  user_id BIGINT NOT NULL);
INSERT INTO "user_identifier" VALUES('admin',1);
INSERT INTO "user_identifier" VALUES('admin@localhost',1);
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
INSERT INTO "sqlite_sequence" VALUES('cluster_history',2);
INSERT INTO "sqlite_sequence" VALUES('org',1);
INSERT INTO "sqlite_sequence" VALUES('user_account',1);
INSERT INTO "sqlite_sequence" VALUES('audit_event',3);
INSERT INTO "sqlite_sequence" VALUES('audit_object',4);
INSERT INTO "sqlite_sequence" VALUES('folder',1);
INSERT INTO "sqlite_sequence" VALUES('content_change',1);
COMMIT;
