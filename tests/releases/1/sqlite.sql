BEGIN TRANSACTION;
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
INSERT INTO "api_token" VALUES(1,1,3,'token','fd9e1069176b1760793c223c90247cca3426c53fd728009b7634559c40a7ac4d','None',1798162088916,NULL,NULL,NULL);
INSERT INTO "api_token" VALUES(2,1,0,'key','269af30a0d4ba48def90670de97a8a9795cc72f7f4793aaa87f1e9860b9d7aa6','Viewer',1798162088919,NULL,NULL,NULL);
CREATE TABLE cluster_event (
    id BIGINT NOT NULL PRIMARY KEY,
    nonce CHAR(16) NOT NULL,
    topic VARCHAR(40) NOT NULL,
    payload TEXT NOT NULL,
    origin VARCHAR(60) NOT NULL,
    created_at BIGINT NOT NULL
);
INSERT INTO "cluster_event" VALUES(1,'b1fb500e10a9c994','schema','1','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc',1798162088414);
INSERT INTO "cluster_event" VALUES(2,'0dbff1bbe64fe0e2','node','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc',1798162088465);
INSERT INTO "cluster_event" VALUES(3,'1985d833975fa5db','permission','user 2','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088874);
INSERT INTO "cluster_event" VALUES(4,'e26fade9b68abe3e','permission','user 2','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088877);
INSERT INTO "cluster_event" VALUES(5,'76eb37042834c8d0','team','1','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088880);
INSERT INTO "cluster_event" VALUES(6,'2700902df7b7fc88','folder','top','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088884);
INSERT INTO "cluster_event" VALUES(7,'b31db3704d8629da','folder','inner','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088886);
INSERT INTO "cluster_event" VALUES(8,'54ca1a317e240a99','permission','folder 1','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088887);
INSERT INTO "cluster_event" VALUES(9,'92ac284e81e712d2','dashboard','ovens','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088891);
INSERT INTO "cluster_event" VALUES(10,'1e3178ae5e0760df','dashboard','ovens','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088893);
INSERT INTO "cluster_event" VALUES(11,'f44d6d1634c3140c','permission','dashboard 1','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088894);
INSERT INTO "cluster_event" VALUES(12,'b151d0c6f0071e45','preference','1','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088900);
INSERT INTO "cluster_event" VALUES(13,'bef948e1cd257a80','preference','1','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088901);
INSERT INTO "cluster_event" VALUES(14,'368a74d032bf0250','preference','1','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088905);
INSERT INTO "cluster_event" VALUES(15,'bb7a84f6674454eb','datasource','p','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162088907);
INSERT INTO "cluster_event" VALUES(16,'3c1e65a5fd2b255b','node','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc','c7c0929f-aa55-4069-bcc5-1d1d9ed207dc/1',1798162089270);
CREATE TABLE cluster_event_seq (
    one SMALLINT NOT NULL PRIMARY KEY,
    last_id BIGINT NOT NULL
);
INSERT INTO "cluster_event_seq" VALUES(1,16);
CREATE TABLE cluster_finding (id VARCHAR(190) NOT NULL PRIMARY KEY, since BIGINT NOT NULL);
CREATE TABLE cluster_history (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    happened_at BIGINT NOT NULL,
    kind VARCHAR(40) NOT NULL,
    node VARCHAR(190) NOT NULL,
    subject VARCHAR(190) NOT NULL,
    detail TEXT NOT NULL);
INSERT INTO "cluster_history" VALUES(1,1798162088414,'schema-made','recorded','','1');
INSERT INTO "cluster_history" VALUES(2,1798162088465,'node-joined','recorded','','0.1.0');
INSERT INTO "cluster_history" VALUES(3,1798162089268,'node-left','recorded','','');
CREATE TABLE cluster_job (
    name VARCHAR(120) NOT NULL PRIMARY KEY,
    due_at BIGINT NOT NULL,
    epoch BIGINT NOT NULL,
    started_at BIGINT NOT NULL,
    finished_at BIGINT NOT NULL,
    result VARCHAR(20) NOT NULL,
    message TEXT NOT NULL
);
INSERT INTO "cluster_job" VALUES('cluster-events',1798162148485,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('sessions',1798162208485,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('session-notices',1798162268485,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('login-throttles',1798162328485,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('self-metrics',1798162388485,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('dashboard-versions',1798162448486,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('short-urls',1798162508486,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('query-history',1798162568486,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('gone-nodes',1798162628487,0,0,0,'','');
INSERT INTO "cluster_job" VALUES('cluster-history',1798162688487,0,0,0,'','');
CREATE TABLE cluster_lease (
    name VARCHAR(120) NOT NULL PRIMARY KEY,
    owner VARCHAR(60) NOT NULL,
    epoch BIGINT NOT NULL,
    taken_at BIGINT NOT NULL,
    lease_until BIGINT NOT NULL,
    detail TEXT NOT NULL
);
INSERT INTO "cluster_lease" VALUES('provisioning','',1,1798162088481,0,'recorded');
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
INSERT INTO "cluster_node" VALUES('c7c0929f-aa55-4069-bcc5-1d1d9ed207dc',1,'recorded','recorded','127.0.0.1:23616',1,'0.1.0','gone',1798162088465,1798162089268,-1,15,'{"security.secret_key":"a392dba29a36d6152dc209f134ada7969cb3bbef1e213acf3ccd6c6d36eb0e28","server.root_url":"a8e16360cf7f1371","server.request_timeout":"5116250037c6ff70","auth.login_cookie_name":"f2ba92a4e1e5310b","auth.login_maximum_inactive_lifetime_duration":"e3cb9151ee9994f5","auth.login_maximum_lifetime_duration":"60da641c83fcb713","auth.token_rotation_interval_minutes":"0ec8e07cd3882822","smtp.enabled":"4a2cc5e2e546d86f","feature_toggles":"4a7d2e2c81673757","live.ha_engine":"6e175a923f84ae11","time_zone_data":"c2d555bfa1148cd6","provisioning_files":"2a971d18c26fb319"}','{"load":{"requestsPerSecond":0,"p50Ms":0.8,"p95Ms":4.8,"queue":0,"rssBytes":46350336,"cpu":0,"sessions":0,"sockets":1},"schema":1,"shards":0,"findings":[]}','','left');
CREATE TABLE cluster_node_config (node_id VARCHAR(36) NOT NULL PRIMARY KEY, settings TEXT NOT NULL, updated_at BIGINT NOT NULL);
CREATE TABLE content_deleted (org_id BIGINT NOT NULL, seq BIGINT NOT NULL, kind SMALLINT NOT NULL, uid VARCHAR(40) NOT NULL,
  deleted_at BIGINT NOT NULL, PRIMARY KEY (org_id, seq, kind, uid));
CREATE TABLE content_seq (org_id BIGINT NOT NULL PRIMARY KEY, seq BIGINT NOT NULL);
INSERT INTO "content_seq" VALUES(1,4);
CREATE TABLE correlation (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  uid VARCHAR(40) NOT NULL,
  source_id BIGINT NOT NULL,
  target_id BIGINT NOT NULL,
  label VARCHAR(190) NOT NULL,
  description TEXT NOT NULL,
  config TEXT NOT NULL);
INSERT INTO "correlation" VALUES(1,1,'hmUY2G6pOOUcP7',1,1,'L','','{"type":"query","field":"f","target":{}}');
CREATE TABLE dashboard (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, folder_uid VARCHAR(40) NOT NULL,
  title VARCHAR(255) NOT NULL, tags TEXT NOT NULL, version INTEGER NOT NULL, changed_seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
INSERT INTO "dashboard" VALUES(1,1,'ovens','inner','Öfen 烤箱 🥖','["a","b"]',2,4,1798162088891,1,1798162088893,1);
CREATE TABLE dashboard_provisioning (
  dashboard_id BIGINT NOT NULL PRIMARY KEY, provider VARCHAR(190) NOT NULL, external_id VARCHAR(500) NOT NULL,
  checksum CHAR(64) NOT NULL, allows_changes SMALLINT NOT NULL, updated_at BIGINT NOT NULL);
CREATE TABLE dashboard_version (
  id INTEGER PRIMARY KEY AUTOINCREMENT, dashboard_id BIGINT NOT NULL, version INTEGER NOT NULL, parent_version INTEGER NOT NULL,
  restored_from INTEGER NOT NULL, created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, message VARCHAR(500) NOT NULL,
  data TEXT NOT NULL);
INSERT INTO "dashboard_version" VALUES(1,1,1,0,0,1798162088891,1,'Initial save','{"id":1,"version":1,"uid": "ovens", "title": "\u00d6fen \u70e4\u7bb1 \ud83e\udd56", "tags": ["a", "b"], "panels": [{"id": 1, "type": "stat", "title": "it''s \\ \"hot\""}]}');
INSERT INTO "dashboard_version" VALUES(2,1,2,1,0,1798162088893,1,'again','{"id":1,"version":2,"uid": "ovens", "title": "\u00d6fen \u70e4\u7bb1 \ud83e\udd56", "tags": ["a", "b"], "panels": [{"id": 1, "type": "stat", "title": "it''s \\ \"hot\""}], "refresh": "1m"}');
CREATE TABLE data_key (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  generation BIGINT NOT NULL,
  wrapped BLOB NOT NULL,
  created_at BIGINT NOT NULL);
INSERT INTO "data_key" VALUES(1,1,1,X'0100000000000000005F5E7E4E050C19866EDBC4485E86BF8F60B1FAA0D26D75FB3B8B87AA31EE4734B376E62C63F49113D4A76819C256B82563F6CB3CA085627F0F1F74F1',1798162088907);
CREATE TABLE data_source (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, name VARCHAR(190) NOT NULL, type VARCHAR(190) NOT NULL,
  access VARCHAR(10) NOT NULL, url TEXT NOT NULL, user_name VARCHAR(190) NOT NULL, database_name VARCHAR(190) NOT NULL,
  basic_auth SMALLINT NOT NULL, basic_auth_user VARCHAR(190) NOT NULL, with_credentials SMALLINT NOT NULL,
  is_default SMALLINT NOT NULL, json_data TEXT NOT NULL, version INTEGER NOT NULL, read_only SMALLINT NOT NULL,
  created_at BIGINT NOT NULL, updated_at BIGINT NOT NULL);
INSERT INTO "data_source" VALUES(1,1,'p','P','prometheus','proxy','http://127.0.0.1:9','','',0,'',0,0,'{"httpHeaderName1":"X-Tenant"}',1,0,1798162088907,1798162088907);
CREATE TABLE data_source_secret (
  data_source_id BIGINT NOT NULL, name VARCHAR(190) NOT NULL, sealed BLOB NOT NULL, PRIMARY KEY (data_source_id, name));
INSERT INTO "data_source_secret" VALUES(1,'httpHeaderValue1',X'01000000000000000168639CB7A85E7AFB488CC957366667BDC2A08B81EC792557582E7D38FA1499A8EAC6EDBDAB097E95A2');
CREATE TABLE folder (
  id INTEGER PRIMARY KEY AUTOINCREMENT, org_id BIGINT NOT NULL, uid VARCHAR(40) NOT NULL, parent_uid VARCHAR(40) NOT NULL,
  title VARCHAR(255) NOT NULL, description TEXT NOT NULL, version INTEGER NOT NULL, changed_seq BIGINT NOT NULL,
  created_at BIGINT NOT NULL, created_by BIGINT NOT NULL, updated_at BIGINT NOT NULL, updated_by BIGINT NOT NULL);
INSERT INTO "folder" VALUES(1,1,'top','','Top','',1,1,1798162088884,1,1798162088884,1);
INSERT INTO "folder" VALUES(2,1,'inner','top','Inner','',1,2,1798162088886,1,1798162088886,1);
CREATE TABLE invitation (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  org_id BIGINT NOT NULL,
  code CHAR(32) NOT NULL,
  email VARCHAR(190) NOT NULL,
  name VARCHAR(190) NOT NULL,
  role VARCHAR(10) NOT NULL,
  invited_by BIGINT NOT NULL,
  created_at BIGINT NOT NULL, mailed_at BIGINT);
INSERT INTO "invitation" VALUES(1,1,'nha9WMuRT7oRucyVckreGr12T8jBbDdv','guest@example.org','','Viewer',1,1798162088922,NULL);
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
INSERT INTO "object_grant" VALUES(1,1,'folder',1,0,1,'',2,1798162088887,1798162088887);
INSERT INTO "object_grant" VALUES(2,1,'folder',1,0,0,'Viewer',0,1798162088887,1798162088887);
INSERT INTO "object_grant" VALUES(3,1,'folder',1,0,0,'Editor',0,1798162088887,1798162088887);
INSERT INTO "object_grant" VALUES(4,1,'dashboard',1,2,0,'',4,1798162088894,1798162088894);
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
  updated_at BIGINT NOT NULL);
INSERT INTO "org" VALUES(1,'Main Org.','','','','','','',1798162088458,1798162088458);
INSERT INTO "org" VALUES(2,'Second','','','','','','',1798162088569,1798162088569);
CREATE TABLE org_user (
  org_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  role VARCHAR(10) NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL,
  PRIMARY KEY (user_id, org_id));
INSERT INTO "org_user" VALUES(1,1,'Admin',1798162088458,1798162088458);
INSERT INTO "org_user" VALUES(2,1,'Admin',1798162088570,1798162088570);
INSERT INTO "org_user" VALUES(1,2,'Editor',1798162088872,1798162088874);
INSERT INTO "org_user" VALUES(2,2,'Viewer',1798162088877,1798162088877);
INSERT INTO "org_user" VALUES(1,3,'Viewer',1798162088913,1798162088913);
CREATE TABLE password_reset (
  code_hash CHAR(64) NOT NULL PRIMARY KEY,
  user_id BIGINT NOT NULL,
  created_at BIGINT NOT NULL);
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
INSERT INTO "preference" VALUES(1,1,1,0,'dark',0,'','','','{}','{}',1798162088900);
INSERT INTO "preference" VALUES(2,1,0,1,'',0,'utc','','','{}','{}',1798162088901);
INSERT INTO "preference" VALUES(3,1,0,0,'',1,'','','','{}','{}',1798162088905);
CREATE TABLE provisioning_state (
    one SMALLINT NOT NULL PRIMARY KEY,
    files_hash CHAR(64) NOT NULL,
    has_deleted SMALLINT NOT NULL,
    applied_at BIGINT NOT NULL);
INSERT INTO "provisioning_state" VALUES(1,'e297983796627a0ef6f0b0a85c0bac734b40b3b60fe864ae920843eb137f32af',1,1798162088483);
CREATE TABLE prunable_source (data_source_id BIGINT NOT NULL PRIMARY KEY, org_id BIGINT NOT NULL);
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
INSERT INTO "query_history" VALUES(1,1,1,'5HYMFi8hrCkSDT','p',1798162088927,'','[{"expr":"up"}]',1);
CREATE TABLE quota (
  org_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  target VARCHAR(40) NOT NULL,
  allowed BIGINT NOT NULL,
  PRIMARY KEY (org_id, user_id, target));
INSERT INTO "quota" VALUES(1,0,'dashboard',77);
CREATE TABLE schema_state (
    one SMALLINT NOT NULL PRIMARY KEY,
    cluster_id CHAR(32) NOT NULL,
    expanded INTEGER NOT NULL,
    contracted INTEGER NOT NULL,
    key_check VARCHAR(190) NOT NULL
);
INSERT INTO "schema_state" VALUES(1,'573038d594284462ace2f224c2dd4608',1,0,'a392dba29a36d6152dc209f134ada7969cb3bbef1e213acf3ccd6c6d36eb0e28');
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
INSERT INTO "schema_step" VALUES(1,'expand',1,'f88e365807993dd3f07c10bd006667169aeb2c38c0e51d47cd58c09cf5b894e9','done',2,'recorded',1798162088396);
INSERT INTO "schema_step" VALUES(1,'expand',10,'55c12e9885bf04bb16f5d35694966d8c6700ab4783d32f084dffab5a442661b8','done',7,'recorded',1798162088396);
INSERT INTO "schema_step" VALUES(1,'expand',15,'ae8af1f1ef4334abf83931fcdf10e67b5fb2baefd9ae74bf2b1efaee6b6b3dde','done',6,'recorded',1798162088397);
INSERT INTO "schema_step" VALUES(1,'expand',16,'6cc0888f5d9d9aee7ab0d005718cf18a6ecd3641a94e72d048c1185a056f579d','done',1,'recorded',1798162088398);
INSERT INTO "schema_step" VALUES(1,'expand',20,'cbdb964d3af4e8b3c96b12b3392a9d2c896b3f46fbcfbe91d2d436a79dc6c174','done',4,'recorded',1798162088398);
INSERT INTO "schema_step" VALUES(1,'expand',21,'b3ee3bd01e5be87f99142f8ef0e5f9557bb93399e84e20f72bf4ad7d9c509e96','done',6,'recorded',1798162088400);
INSERT INTO "schema_step" VALUES(1,'expand',22,'545273cbdaa4f8eee19d94ef28c0584bf104b5774e791c60083ff8dd656edacc','done',5,'recorded',1798162088401);
INSERT INTO "schema_step" VALUES(1,'expand',23,'ebda875d4ea9e7dfbfb14262e169c8889b1fbfdf4ce43882b97a3a0d5543fbf3','done',4,'recorded',1798162088401);
INSERT INTO "schema_step" VALUES(1,'expand',24,'efb46fa1022ad64b418d77a0ccd69c7967ec97c64c68db17451d3cbf9c107721','done',4,'recorded',1798162088402);
INSERT INTO "schema_step" VALUES(1,'expand',25,'9eb87d1d8d506883efa7ab9a31a63e4acb6fced859c8ec266efd703329c4bc87','done',4,'recorded',1798162088402);
INSERT INTO "schema_step" VALUES(1,'expand',26,'16286b9bf0f1402917770062b755d59ca5da4df1acdf656c5e873597d14adad0','done',2,'recorded',1798162088403);
INSERT INTO "schema_step" VALUES(1,'expand',27,'718a3e263aaa416b9fea41c6397855ea24ab1d3296c78a145684c553dfbbafc5','done',2,'recorded',1798162088403);
INSERT INTO "schema_step" VALUES(1,'expand',28,'8ac531e010b9ee9a4714d2ca4df1e112014c6c3f53f30355f7690a68e7275d74','done',3,'recorded',1798162088403);
INSERT INTO "schema_step" VALUES(1,'expand',30,'edf036db435b61f475858acd7363c65cc75e69c236766d7d25b64fcf2ea825d0','done',15,'recorded',1798162088405);
INSERT INTO "schema_step" VALUES(1,'expand',40,'327db93725c64219831597ca6f09acf4ad5dbb884d3c92cdde34b457701d71c6','done',4,'recorded',1798162088407);
INSERT INTO "schema_step" VALUES(1,'expand',50,'0e65a7f83f63704b6bd5d1062a8e6f4825eef51c0c817d9c85e316f9f99ebbfe','done',1,'recorded',1798162088407);
INSERT INTO "schema_step" VALUES(1,'expand',60,'1bc5bcbfe706e873e3937c1a3d15a15bf9b3950b9c03f56fdc3d5cb39514484f','done',2,'recorded',1798162088408);
INSERT INTO "schema_step" VALUES(1,'expand',61,'b40dfeeaa99500b6304a1bc1ee0ad0e4490227385d1a685bdd5622365576a9ba','done',2,'recorded',1798162088409);
INSERT INTO "schema_step" VALUES(1,'expand',70,'e123aa16bbf8352971e24dc5e66794b6c87107462e8c22ca66b27089d97be466','done',1,'recorded',1798162088410);
INSERT INTO "schema_step" VALUES(1,'expand',71,'4b81b97e09bfba9a7ecb2826879b74b84069a502d13013fa49cfca37abda6ef6','done',1,'recorded',1798162088410);
INSERT INTO "schema_step" VALUES(1,'expand',72,'52d3526f40649a0343c628de09671efc50c4857751c5b33e1550cab13b1da717','done',4,'recorded',1798162088410);
INSERT INTO "schema_step" VALUES(1,'expand',73,'4f42218ae94c9fe571f43c69fe708ff99fd917f95a663a9ab27e828bf9e033ec','done',3,'recorded',1798162088410);
INSERT INTO "schema_step" VALUES(1,'expand',74,'a3fa77ed1f1d7c80db16853268c3414e0d1db9255f19ef04d14f436615431b4c','done',3,'recorded',1798162088411);
INSERT INTO "schema_step" VALUES(1,'expand',90,'128d3e3a728190011f90dcd58326a69c5e08ea9085dc992c14852e0da928c853','done',1,'recorded',1798162088411);
INSERT INTO "schema_step" VALUES(1,'expand',91,'735ae0a6ac3020d6a7853e387dab0bb0fb2271125e02971cd0a56d883c2e633e','done',1,'recorded',1798162088412);
INSERT INTO "schema_step" VALUES(1,'expand',92,'d2ea852ec5b5e09a5aadb670d5879bf4efb9938be6da414187b13cd7d82603f3','done',3,'recorded',1798162088412);
INSERT INTO "schema_step" VALUES(1,'expand',95,'e03794147f77b4978f805e48cae8a32dc9554f857c122a24d5c99283e7a3db30','done',1,'recorded',1798162088414);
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
INSERT INTO "short_url" VALUES(1,1,'xcaDZwTYVdHeCH','d/ovens',1,1798162088926,0);
CREATE TABLE star (
  user_id BIGINT NOT NULL,
  org_id BIGINT NOT NULL,
  dashboard_id BIGINT NOT NULL,
  created_at BIGINT NOT NULL,
  PRIMARY KEY (user_id, org_id, dashboard_id));
INSERT INTO "star" VALUES(1,1,1,1798162088898);
CREATE TABLE team (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  uid VARCHAR(40) NOT NULL,
  org_id BIGINT NOT NULL,
  name VARCHAR(190) NOT NULL,
  email VARCHAR(190) NOT NULL,
  created_at BIGINT NOT NULL,
  updated_at BIGINT NOT NULL);
INSERT INTO "team" VALUES(1,'CQDadON8hSue9M',1,'Night','',1798162088879,1798162088879);
CREATE TABLE team_member (
  org_id BIGINT NOT NULL,
  team_id BIGINT NOT NULL,
  user_id BIGINT NOT NULL,
  permission SMALLINT NOT NULL,
  created_at BIGINT NOT NULL,
  PRIMARY KEY (team_id, user_id));
INSERT INTO "team_member" VALUES(1,1,1,4,1798162088879);
INSERT INTO "team_member" VALUES(1,1,2,0,1798162088880);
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
INSERT INTO "user_account" VALUES(1,'jbPGOcsvEVOIkC','admin','admin@localhost','admin','$argon2id$v=19$m=19456,t=2,p=1$S8+LeeCwvQPmVX4yoKS5Ig$jjblXEtSF+q9dLRNVgrx6T8Y37dgI27UscAhxDtB+IU',1,1,0,0,'',0,1798162088458,1798162088458,1798162088569);
INSERT INTO "user_account" VALUES(2,'EiOf34K8xaXFSo','editor','editor@example.org','','$argon2id$v=19$m=65536,t=3,p=1$A8+IRsaDXGSjogtdm0XRoQ$ySZjVvgLaDTvXWfD76/iCBSR3Umkkh6cwjSMumGCWXc',1,0,0,0,'',0,1798162088872,1798162088872,1798162089216);
INSERT INTO "user_account" VALUES(3,'aHat3qSwBaw173','sa-1-robot','','robot',NULL,1,0,0,1,'',0,1798162088913,1798162088913,NULL);
CREATE TABLE user_identifier (
  name VARCHAR(190) NOT NULL PRIMARY KEY,
  user_id BIGINT NOT NULL);
INSERT INTO "user_identifier" VALUES('admin@localhost',1);
INSERT INTO "user_identifier" VALUES('admin',1);
INSERT INTO "user_identifier" VALUES('editor',2);
INSERT INTO "user_identifier" VALUES('editor@example.org',2);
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
  user_agent VARCHAR(255) NOT NULL);
INSERT INTO "user_session" VALUES(1,'0fce02960793f990d96ae6d52f95cdc89442d5506aa9664ea5eabfda85e2d843',2,1,1798162089216,1798162089216,NULL,1798162089216,NULL,NULL,'127.0.0.1','python-requests/2.28.1');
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
CREATE UNIQUE INDEX dashboard_title ON dashboard (org_id, folder_uid, title);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('cluster_history',3);
INSERT INTO "sqlite_sequence" VALUES('org',2);
INSERT INTO "sqlite_sequence" VALUES('user_account',3);
INSERT INTO "sqlite_sequence" VALUES('team',1);
INSERT INTO "sqlite_sequence" VALUES('folder',2);
INSERT INTO "sqlite_sequence" VALUES('object_grant',4);
INSERT INTO "sqlite_sequence" VALUES('dashboard',1);
INSERT INTO "sqlite_sequence" VALUES('dashboard_version',2);
INSERT INTO "sqlite_sequence" VALUES('preference',3);
INSERT INTO "sqlite_sequence" VALUES('data_key',1);
INSERT INTO "sqlite_sequence" VALUES('data_source',1);
INSERT INTO "sqlite_sequence" VALUES('correlation',1);
INSERT INTO "sqlite_sequence" VALUES('api_token',2);
INSERT INTO "sqlite_sequence" VALUES('invitation',1);
INSERT INTO "sqlite_sequence" VALUES('short_url',1);
INSERT INTO "sqlite_sequence" VALUES('query_history',1);
INSERT INTO "sqlite_sequence" VALUES('user_session',1);
COMMIT;
