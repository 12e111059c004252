CREATE TABLE `api_token` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `service_account_id` bigint(20) NOT NULL,
  `name` varchar(190) NOT NULL,
  `hash` char(64) NOT NULL,
  `role` varchar(10) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `expires_at` bigint(20) DEFAULT NULL,
  `revoked_at` bigint(20) DEFAULT NULL,
  `last_used_at` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `api_token_hash` (`hash`),
  UNIQUE KEY `api_token_name` (`org_id`,`name`),
  KEY `api_token_owner` (`service_account_id`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `api_token` VALUES
(1,1,3,'token','d685fe4a02c4dea7a13402abd9f97606a0e5f0397ca69b77c6906a9aa71d0313','None',1798162097531,NULL,NULL,NULL),
(2,1,0,'key','f2bdf21a281d2418116ec2c4b1aff4db56b455b74dc7b94ded9023f87095e342','Viewer',1798162097533,NULL,NULL,NULL);
CREATE TABLE `cluster_event` (
  `id` bigint(20) NOT NULL,
  `nonce` char(16) NOT NULL,
  `topic` varchar(40) NOT NULL,
  `payload` mediumtext NOT NULL,
  `origin` varchar(60) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `cluster_event_age` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `cluster_event` VALUES
(1,'fb0ae8bebf8f37e2','schema','1','dad61ebe-5503-436d-81e7-304f05ff1c88',1798162094997),
(2,'b5f2f82e9267be6a','node','dad61ebe-5503-436d-81e7-304f05ff1c88','dad61ebe-5503-436d-81e7-304f05ff1c88',1798162095007),
(3,'0914a78fba2e9dda','permission','user 2','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097454),
(4,'dcd54dbe9c045dac','permission','user 2','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097458),
(5,'d2ddcd51f7fdd89d','team','1','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097465),
(6,'5b510c7c11b8ec93','folder','top','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097470),
(7,'93c6f497f408475e','folder','inner','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097475),
(8,'4b198ab23d8a1693','permission','folder 1','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097481),
(9,'891cc1f776dd76f9','dashboard','ovens','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097489),
(10,'26b9823ff2030f11','dashboard','ovens','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097494),
(11,'73a618d7faa6e071','permission','dashboard 1','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097498),
(12,'eb6419abbb0df444','preference','1','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097505),
(13,'3440b31113034ca8','preference','1','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097508),
(14,'8faf93559731c59e','preference','1','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097512),
(15,'0b5363fca9c320ac','datasource','p','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097518),
(16,'8542d07687351adc','node','dad61ebe-5503-436d-81e7-304f05ff1c88','dad61ebe-5503-436d-81e7-304f05ff1c88/1',1798162097923);
CREATE TABLE `cluster_event_seq` (
  `one` smallint(6) NOT NULL,
  `last_id` bigint(20) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `cluster_event_seq` VALUES
(1,16);
CREATE TABLE `cluster_finding` (
  `id` varchar(190) NOT NULL,
  `since` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `cluster_history` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `happened_at` bigint(20) NOT NULL,
  `kind` varchar(40) NOT NULL,
  `node` varchar(190) NOT NULL,
  `subject` varchar(190) NOT NULL,
  `detail` mediumtext NOT NULL,
  PRIMARY KEY (`id`),
  KEY `cluster_history_age` (`happened_at`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `cluster_history` VALUES
(1,1798162094994,'schema-made','recorded','','1'),
(2,1798162095007,'node-joined','recorded','','0.1.0'),
(3,1798162097922,'node-left','recorded','','');
CREATE TABLE `cluster_job` (
  `name` varchar(120) NOT NULL,
  `due_at` bigint(20) NOT NULL,
  `epoch` bigint(20) NOT NULL,
  `started_at` bigint(20) NOT NULL,
  `finished_at` bigint(20) NOT NULL,
  `result` varchar(20) NOT NULL,
  `message` mediumtext NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `cluster_job` VALUES
('cluster-events',1798162157049,0,0,0,'',''),
('cluster-history',1798162697050,0,0,0,'',''),
('dashboard-versions',1798162457050,0,0,0,'',''),
('gone-nodes',1798162637050,0,0,0,'',''),
('login-throttles',1798162337049,0,0,0,'',''),
('query-history',1798162577050,0,0,0,'',''),
('self-metrics',1798162397049,0,0,0,'',''),
('session-notices',1798162277049,0,0,0,'',''),
('sessions',1798162217049,0,0,0,'',''),
('short-urls',1798162517050,0,0,0,'','');
CREATE TABLE `cluster_lease` (
  `name` varchar(120) NOT NULL,
  `owner` varchar(60) NOT NULL,
  `epoch` bigint(20) NOT NULL,
  `taken_at` bigint(20) NOT NULL,
  `lease_until` bigint(20) NOT NULL,
  `detail` mediumtext NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `cluster_lease` VALUES
('provisioning','',1,1798162097041,0,'recorded');
CREATE TABLE `cluster_node` (
  `node_id` varchar(36) NOT NULL,
  `incarnation` bigint(20) NOT NULL,
  `host_id` varchar(64) NOT NULL,
  `name` varchar(190) NOT NULL,
  `address` varchar(190) NOT NULL,
  `release_no` int(11) NOT NULL,
  `version` varchar(40) NOT NULL,
  `state` varchar(10) NOT NULL,
  `started_at` bigint(20) NOT NULL,
  `heartbeat_at` bigint(20) NOT NULL,
  `clock_offset` int(11) NOT NULL,
  `last_event` bigint(20) NOT NULL,
  `fingerprints` mediumtext NOT NULL,
  `detail` mediumtext NOT NULL,
  `wanted` varchar(10) NOT NULL DEFAULT '',
  `ended` varchar(10) NOT NULL DEFAULT '',
  PRIMARY KEY (`node_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `cluster_node` VALUES
('dad61ebe-5503-436d-81e7-304f05ff1c88',1,'recorded','recorded','127.0.0.1:29208',1,'0.1.0','gone',1798162095005,1798162097921,1,15,'{\"security.secret_key\":\"f9096bd7defab9d376480da990b7e7c1ef98bad2ca176a3a69c6a4465afe6193\",\"server.root_url\":\"2d920d009108a72a\",\"server.request_timeout\":\"5116250037c6ff70\",\"auth.login_cookie_name\":\"f2ba92a4e1e5310b\",\"auth.login_maximum_inactive_lifetime_duration\":\"e3cb9151ee9994f5\",\"auth.login_maximum_lifetime_duration\":\"60da641c83fcb713\",\"auth.token_rotation_interval_minutes\":\"0ec8e07cd3882822\",\"smtp.enabled\":\"4a2cc5e2e546d86f\",\"feature_toggles\":\"4a7d2e2c81673757\",\"live.ha_engine\":\"6e175a923f84ae11\",\"time_zone_data\":\"c2d555bfa1148cd6\",\"provisioning_files\":\"2a971d18c26fb319\"}','{\"load\":{\"requestsPerSecond\":0,\"p50Ms\":0.6,\"p95Ms\":4.7,\"queue\":0,\"rssBytes\":37101568,\"cpu\":0,\"sessions\":0,\"sockets\":1},\"schema\":1,\"shards\":0,\"findings\":[]}','','left');
CREATE TABLE `cluster_node_config` (
  `node_id` varchar(36) NOT NULL,
  `settings` mediumtext NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`node_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `content_deleted` (
  `org_id` bigint(20) NOT NULL,
  `seq` bigint(20) NOT NULL,
  `kind` smallint(6) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `deleted_at` bigint(20) NOT NULL,
  PRIMARY KEY (`org_id`,`seq`,`kind`,`uid`),
  KEY `content_deleted_age` (`deleted_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `content_seq` (
  `org_id` bigint(20) NOT NULL,
  `seq` bigint(20) NOT NULL,
  PRIMARY KEY (`org_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `content_seq` VALUES
(1,4);
CREATE TABLE `correlation` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `source_id` bigint(20) NOT NULL,
  `target_id` bigint(20) NOT NULL,
  `label` varchar(190) NOT NULL,
  `description` mediumtext NOT NULL,
  `config` mediumtext NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `correlation_uid` (`org_id`,`uid`),
  KEY `correlation_source` (`source_id`),
  KEY `correlation_target` (`target_id`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `correlation` VALUES
(1,1,'vKnrgAh9DcurPm',1,1,'L','','{\"type\":\"query\",\"field\":\"f\",\"target\":{}}');
CREATE TABLE `dashboard` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `folder_uid` varchar(40) NOT NULL,
  `title` varchar(255) NOT NULL,
  `tags` mediumtext NOT NULL,
  `version` int(11) NOT NULL,
  `changed_seq` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `created_by` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `updated_by` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `dashboard_uid` (`org_id`,`uid`),
  UNIQUE KEY `dashboard_title` (`org_id`,`folder_uid`,`title`),
  KEY `dashboard_changed` (`org_id`,`changed_seq`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `dashboard` VALUES
(1,1,'ovens','inner','Öfen 烤箱 🥖','[\"a\",\"b\"]',2,4,1798162097488,1,1798162097493,1);
CREATE TABLE `dashboard_provisioning` (
  `dashboard_id` bigint(20) NOT NULL,
  `provider` varchar(190) NOT NULL,
  `external_id` varchar(500) NOT NULL,
  `checksum` char(64) NOT NULL,
  `allows_changes` smallint(6) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`dashboard_id`),
  KEY `dashboard_provisioning_provider` (`provider`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `dashboard_version` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `dashboard_id` bigint(20) NOT NULL,
  `version` int(11) NOT NULL,
  `parent_version` int(11) NOT NULL,
  `restored_from` int(11) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `created_by` bigint(20) NOT NULL,
  `message` varchar(500) NOT NULL,
  `data` mediumtext NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `dashboard_version_number` (`dashboard_id`,`version`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `dashboard_version` VALUES
(1,1,1,0,0,1798162097488,1,'Initial save','{\"id\":1,\"version\":1,\"uid\": \"ovens\", \"title\": \"\\u00d6fen \\u70e4\\u7bb1 \\ud83e\\udd56\", \"tags\": [\"a\", \"b\"], \"panels\": [{\"id\": 1, \"type\": \"stat\", \"title\": \"it\'s \\\\ \\\"hot\\\"\"}]}'),
(2,1,2,1,0,1798162097493,1,'again','{\"id\":1,\"version\":2,\"uid\": \"ovens\", \"title\": \"\\u00d6fen \\u70e4\\u7bb1 \\ud83e\\udd56\", \"tags\": [\"a\", \"b\"], \"panels\": [{\"id\": 1, \"type\": \"stat\", \"title\": \"it\'s \\\\ \\\"hot\\\"\"}], \"refresh\": \"1m\"}');
CREATE TABLE `data_key` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `generation` bigint(20) NOT NULL,
  `wrapped` mediumblob NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `data_key_generation` (`org_id`,`generation`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `data_key` VALUES
(1,1,1,0x010000000000000000AA887920F339566443E8438286B6F313F8F484F7270C48D501F57CD9BA000B2CDCD59505E7CCF0556A4E9F24A5DB89EAD1F8A81994D0D4C12333E13A,1798162097516);
CREATE TABLE `data_source` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `name` varchar(190) NOT NULL,
  `type` varchar(190) NOT NULL,
  `access` varchar(10) NOT NULL,
  `url` mediumtext NOT NULL,
  `user_name` varchar(190) NOT NULL,
  `database_name` varchar(190) NOT NULL,
  `basic_auth` smallint(6) NOT NULL,
  `basic_auth_user` varchar(190) NOT NULL,
  `with_credentials` smallint(6) NOT NULL,
  `is_default` smallint(6) NOT NULL,
  `json_data` mediumtext NOT NULL,
  `version` int(11) NOT NULL,
  `read_only` smallint(6) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `data_source_uid` (`org_id`,`uid`),
  UNIQUE KEY `data_source_name` (`org_id`,`name`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `data_source` VALUES
(1,1,'p','P','prometheus','proxy','http://127.0.0.1:9','','',0,'',0,0,'{\"httpHeaderName1\":\"X-Tenant\"}',1,0,1798162097517,1798162097517);
CREATE TABLE `data_source_secret` (
  `data_source_id` bigint(20) NOT NULL,
  `name` varchar(190) NOT NULL,
  `sealed` mediumblob NOT NULL,
  PRIMARY KEY (`data_source_id`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `data_source_secret` VALUES
(1,'httpHeaderValue1',0x0100000000000000019E6D516BD5C6F35B138C47ED921201D2BC31A8F457660384E150A6D542B4EF432F05538D348E6CC64A);
CREATE TABLE `folder` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `parent_uid` varchar(40) NOT NULL,
  `title` varchar(255) NOT NULL,
  `description` mediumtext NOT NULL,
  `version` int(11) NOT NULL,
  `changed_seq` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `created_by` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `updated_by` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `folder_uid` (`org_id`,`uid`),
  UNIQUE KEY `folder_title` (`org_id`,`parent_uid`,`title`),
  KEY `folder_changed` (`org_id`,`changed_seq`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `folder` VALUES
(1,1,'top','','Top','',1,1,1798162097469,1,1798162097469,1),
(2,1,'inner','top','Inner','',1,2,1798162097475,1,1798162097475,1);
CREATE TABLE `invitation` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `code` char(32) NOT NULL,
  `email` varchar(190) NOT NULL,
  `name` varchar(190) NOT NULL,
  `role` varchar(10) NOT NULL,
  `invited_by` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `mailed_at` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `invitation_code` (`code`),
  KEY `invitation_org` (`org_id`,`created_at`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `invitation` VALUES
(1,1,'dsLUeGcIRgPnrIJfhSIuLFvuK6wWkW6y','guest@example.org','','Viewer',1,1798162097539,NULL);
CREATE TABLE `live_message` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `origin` varchar(60) NOT NULL,
  `body` mediumtext NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `login_throttle` (
  `bucket` char(44) NOT NULL,
  `failures` int(11) NOT NULL,
  `window_until` bigint(20) NOT NULL,
  `next_try_at` bigint(20) NOT NULL,
  PRIMARY KEY (`bucket`),
  KEY `login_throttle_age` (`window_until`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `object_grant` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `kind` varchar(10) NOT NULL,
  `object_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `team_id` bigint(20) NOT NULL,
  `role` varchar(10) NOT NULL,
  `granted` smallint(6) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `object_grant_place` (`org_id`,`object_id`,`kind`,`user_id`,`team_id`,`role`),
  KEY `object_grant_user` (`user_id`,`org_id`),
  KEY `object_grant_team` (`team_id`,`org_id`)
) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `object_grant` VALUES
(1,1,'folder',1,0,1,'',2,1798162097480,1798162097480),
(2,1,'folder',1,0,0,'Viewer',0,1798162097481,1798162097481),
(3,1,'folder',1,0,0,'Editor',0,1798162097481,1798162097481),
(4,1,'dashboard',1,2,0,'',4,1798162097498,1798162097498);
CREATE TABLE `org` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `name` varchar(190) NOT NULL,
  `address1` varchar(255) NOT NULL,
  `address2` varchar(255) NOT NULL,
  `city` varchar(255) NOT NULL,
  `zip_code` varchar(50) NOT NULL,
  `state` varchar(255) NOT NULL,
  `country` varchar(255) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `org_name` (`name`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `org` VALUES
(1,'Main Org.','','','','','','',1798162094998,1798162094998),
(2,'Second','','','','','','',1798162097141,1798162097141);
CREATE TABLE `org_user` (
  `org_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `role` varchar(10) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`user_id`,`org_id`),
  KEY `org_user_org` (`org_id`,`user_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `org_user` VALUES
(1,1,'Admin',1798162095000,1798162095000),
(2,1,'Admin',1798162097142,1798162097142),
(1,2,'Editor',1798162097449,1798162097453),
(2,2,'Viewer',1798162097457,1798162097457),
(1,3,'Viewer',1798162097526,1798162097526);
CREATE TABLE `password_reset` (
  `code_hash` char(64) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`code_hash`),
  KEY `password_reset_user` (`user_id`),
  KEY `password_reset_age` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `preference` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `team_id` bigint(20) NOT NULL,
  `theme` varchar(20) NOT NULL,
  `home_dashboard_id` bigint(20) NOT NULL,
  `timezone` varchar(80) NOT NULL,
  `week_start` varchar(20) NOT NULL,
  `language` varchar(20) NOT NULL,
  `navbar` mediumtext NOT NULL,
  `query_history` mediumtext NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `preference_owner` (`org_id`,`user_id`,`team_id`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `preference` VALUES
(1,1,1,0,'dark',0,'','','','{}','{}',1798162097504),
(2,1,0,1,'',0,'utc','','','{}','{}',1798162097508),
(3,1,0,0,'',1,'','','','{}','{}',1798162097511);
CREATE TABLE `provisioning_state` (
  `one` smallint(6) NOT NULL,
  `files_hash` char(64) NOT NULL,
  `has_deleted` smallint(6) NOT NULL,
  `applied_at` bigint(20) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `provisioning_state` VALUES
(1,'e297983796627a0ef6f0b0a85c0bac734b40b3b60fe864ae920843eb137f32af',1,1798162097044);
CREATE TABLE `prunable_source` (
  `data_source_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  PRIMARY KEY (`data_source_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `query_history` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `data_source_uid` varchar(40) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `comment` mediumtext NOT NULL,
  `queries` mediumtext NOT NULL,
  `is_starred` smallint(6) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `query_history_uid` (`org_id`,`user_id`,`uid`),
  KEY `query_history_age` (`is_starred`,`created_at`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `query_history` VALUES
(1,1,1,'FSOsUeyAwnFrjF','p',1798162097544,'','[{\"expr\":\"up\"}]',1);
CREATE TABLE `quota` (
  `org_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `target` varchar(40) NOT NULL,
  `allowed` bigint(20) NOT NULL,
  PRIMARY KEY (`org_id`,`user_id`,`target`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `quota` VALUES
(1,0,'dashboard',77);
CREATE TABLE `schema_state` (
  `one` smallint(6) NOT NULL,
  `cluster_id` char(32) NOT NULL,
  `expanded` int(11) NOT NULL,
  `contracted` int(11) NOT NULL,
  `key_check` varchar(190) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `schema_state` VALUES
(1,'4d53dbc688be417c964da64c3ab0184b',1,0,'f9096bd7defab9d376480da990b7e7c1ef98bad2ca176a3a69c6a4465afe6193');
CREATE TABLE `schema_step` (
  `release_no` int(11) NOT NULL,
  `phase` varchar(10) NOT NULL,
  `step` int(11) NOT NULL,
  `checksum` char(64) NOT NULL,
  `state` varchar(10) NOT NULL,
  `progress` bigint(20) NOT NULL,
  `node` varchar(60) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`release_no`,`phase`,`step`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `schema_step` VALUES
(1,'expand',1,'f88e365807993dd3f07c10bd006667169aeb2c38c0e51d47cd58c09cf5b894e9','done',2,'recorded',1798162094841),
(1,'expand',10,'55c12e9885bf04bb16f5d35694966d8c6700ab4783d32f084dffab5a442661b8','done',7,'recorded',1798162094849),
(1,'expand',15,'ae8af1f1ef4334abf83931fcdf10e67b5fb2baefd9ae74bf2b1efaee6b6b3dde','done',6,'recorded',1798162094861),
(1,'expand',16,'6cc0888f5d9d9aee7ab0d005718cf18a6ecd3641a94e72d048c1185a056f579d','done',1,'recorded',1798162094863),
(1,'expand',20,'cbdb964d3af4e8b3c96b12b3392a9d2c896b3f46fbcfbe91d2d436a79dc6c174','done',4,'recorded',1798162094868),
(1,'expand',21,'b3ee3bd01e5be87f99142f8ef0e5f9557bb93399e84e20f72bf4ad7d9c509e96','done',6,'recorded',1798162094874),
(1,'expand',22,'545273cbdaa4f8eee19d94ef28c0584bf104b5774e791c60083ff8dd656edacc','done',5,'recorded',1798162094879),
(1,'expand',23,'ebda875d4ea9e7dfbfb14262e169c8889b1fbfdf4ce43882b97a3a0d5543fbf3','done',4,'recorded',1798162094886),
(1,'expand',24,'efb46fa1022ad64b418d77a0ccd69c7967ec97c64c68db17451d3cbf9c107721','done',4,'recorded',1798162094890),
(1,'expand',25,'9eb87d1d8d506883efa7ab9a31a63e4acb6fced859c8ec266efd703329c4bc87','done',4,'recorded',1798162094896),
(1,'expand',26,'16286b9bf0f1402917770062b755d59ca5da4df1acdf656c5e873597d14adad0','done',2,'recorded',1798162094898),
(1,'expand',27,'718a3e263aaa416b9fea41c6397855ea24ab1d3296c78a145684c553dfbbafc5','done',2,'recorded',1798162094901),
(1,'expand',28,'8ac531e010b9ee9a4714d2ca4df1e112014c6c3f53f30355f7690a68e7275d74','done',3,'recorded',1798162094905),
(1,'expand',30,'edf036db435b61f475858acd7363c65cc75e69c236766d7d25b64fcf2ea825d0','done',15,'recorded',1798162094949),
(1,'expand',40,'327db93725c64219831597ca6f09acf4ad5dbb884d3c92cdde34b457701d71c6','done',4,'recorded',1798162094955),
(1,'expand',50,'0e65a7f83f63704b6bd5d1062a8e6f4825eef51c0c817d9c85e316f9f99ebbfe','done',1,'recorded',1798162094957),
(1,'expand',60,'1bc5bcbfe706e873e3937c1a3d15a15bf9b3950b9c03f56fdc3d5cb39514484f','done',2,'recorded',1798162094960),
(1,'expand',61,'b40dfeeaa99500b6304a1bc1ee0ad0e4490227385d1a685bdd5622365576a9ba','done',2,'recorded',1798162094963),
(1,'expand',70,'e123aa16bbf8352971e24dc5e66794b6c87107462e8c22ca66b27089d97be466','done',1,'recorded',1798162094965),
(1,'expand',71,'4b81b97e09bfba9a7ecb2826879b74b84069a502d13013fa49cfca37abda6ef6','done',1,'recorded',1798162094966),
(1,'expand',72,'52d3526f40649a0343c628de09671efc50c4857751c5b33e1550cab13b1da717','done',4,'recorded',1798162094971),
(1,'expand',73,'4f42218ae94c9fe571f43c69fe708ff99fd917f95a663a9ab27e828bf9e033ec','done',3,'recorded',1798162094977),
(1,'expand',74,'a3fa77ed1f1d7c80db16853268c3414e0d1db9255f19ef04d14f436615431b4c','done',3,'recorded',1798162094982),
(1,'expand',90,'128d3e3a728190011f90dcd58326a69c5e08ea9085dc992c14852e0da928c853','done',1,'recorded',1798162094985),
(1,'expand',91,'735ae0a6ac3020d6a7853e387dab0bb0fb2271125e02971cd0a56d883c2e633e','done',1,'recorded',1798162094987),
(1,'expand',92,'d2ea852ec5b5e09a5aadb670d5879bf4efb9938be6da414187b13cd7d82603f3','done',3,'recorded',1798162094991),
(1,'expand',95,'e03794147f77b4978f805e48cae8a32dc9554f857c122a24d5c99283e7a3db30','done',1,'recorded',1798162094993);
CREATE TABLE `self_sample` (
  `taken_at` bigint(20) NOT NULL,
  `node` varchar(190) NOT NULL,
  `figures` mediumtext NOT NULL,
  PRIMARY KEY (`taken_at`,`node`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `session_notice` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `user_id` bigint(20) NOT NULL,
  `ended_at` bigint(20) NOT NULL,
  `client_ip` varchar(45) NOT NULL,
  `user_agent` varchar(255) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `short_url` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `path` mediumtext NOT NULL,
  `created_by` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `used_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `short_url_uid` (`org_id`,`uid`),
  KEY `short_url_unused` (`used_at`,`created_at`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `short_url` VALUES
(1,1,'rWd8BQVfJzAwN5','d/ovens',1,1798162097541,0);
CREATE TABLE `star` (
  `user_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `dashboard_id` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`user_id`,`org_id`,`dashboard_id`),
  KEY `star_dashboard` (`org_id`,`dashboard_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `star` VALUES
(1,1,1,1798162097501);
CREATE TABLE `team` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `uid` varchar(40) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `name` varchar(190) NOT NULL,
  `email` varchar(190) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `team_name` (`org_id`,`name`),
  UNIQUE KEY `team_uid` (`org_id`,`uid`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `team` VALUES
(1,'JT5N6Nlf7GSVBH',1,'Night','',1798162097460,1798162097460);
CREATE TABLE `team_member` (
  `org_id` bigint(20) NOT NULL,
  `team_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `permission` smallint(6) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`team_id`,`user_id`),
  KEY `team_member_user` (`user_id`,`org_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `team_member` VALUES
(1,1,1,4,1798162097461),
(1,1,2,0,1798162097464);
CREATE TABLE `user_account` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `uid` varchar(40) NOT NULL,
  `login` varchar(190) NOT NULL,
  `email` varchar(190) NOT NULL,
  `name` varchar(190) NOT NULL,
  `password_hash` varchar(255) DEFAULT NULL,
  `org_id` bigint(20) NOT NULL,
  `is_admin` smallint(6) NOT NULL,
  `is_disabled` smallint(6) NOT NULL,
  `is_service_account` smallint(6) NOT NULL,
  `theme` varchar(20) NOT NULL,
  `help_flags` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `last_seen_at` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `user_account_uid` (`uid`),
  KEY `user_account_kind` (`is_service_account`,`login`),
  KEY `user_account_admin` (`is_admin`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `user_account` VALUES
(1,'UicdjHKcR0shkQ','admin','admin@localhost','admin','$argon2id$v=19$m=19456,t=2,p=1$i/ueLvhzS/yroypX3PbAog$EhQAHDQUoKPZbPYi0XEq1MfTUcyMTk0dDJ7mj82LtUs',1,1,0,0,'',0,1798162094999,1798162094999,1798162097139),
(2,'UCwT9DBPE29ZUS','editor','editor@example.org','','$argon2id$v=19$m=65536,t=3,p=1$6WbIoT0SvOUfzouRODaIKg$pBI2x15LrOi2LGDeWwvPx3gtcUbBCBLEQBTRj31KL58',1,0,0,0,'',0,1798162097448,1798162097448,1798162097867),
(3,'bohtOVtDFKQR5p','sa-1-robot','','robot',NULL,1,0,0,1,'',0,1798162097525,1798162097525,NULL);
CREATE TABLE `user_identifier` (
  `name` varchar(190) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  PRIMARY KEY (`name`),
  KEY `user_identifier_user` (`user_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `user_identifier` VALUES
('admin',1),
('admin@localhost',1),
('editor',2),
('editor@example.org',2),
('sa-1-robot',3);
CREATE TABLE `user_session` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `sid_hash` char(64) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `n` int(11) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `rotated_at` bigint(20) NOT NULL,
  `first_seen_at` bigint(20) DEFAULT NULL,
  `seen_at` bigint(20) NOT NULL,
  `revoked_at` bigint(20) DEFAULT NULL,
  `revoked_why` varchar(20) DEFAULT NULL,
  `client_ip` varchar(45) NOT NULL,
  `user_agent` varchar(255) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `user_session_sid` (`sid_hash`),
  KEY `user_session_user` (`user_id`,`revoked_at`),
  KEY `user_session_age` (`rotated_at`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `user_session` VALUES
(1,'a87d6aced2c07fef3011a3945d6cc9a08ccb695c0bb2074de95d7f8596e6d947',2,1,1798162097866,1798162097866,NULL,1798162097866,NULL,NULL,'127.0.0.1','python-requests/2.28.1');
