CREATE TABLE `alert_attempt` (
  `nkey` char(52) NOT NULL,
  `fence` int(11) NOT NULL,
  `attempt` int(11) NOT NULL,
  `node` varchar(60) NOT NULL,
  `armed_at` bigint(20) NOT NULL,
  `ended_at` bigint(20) DEFAULT NULL,
  `outcome` varchar(12) NOT NULL,
  `detail` mediumtext NOT NULL,
  `reason` mediumtext DEFAULT NULL,
  PRIMARY KEY (`nkey`,`fence`,`attempt`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_change` (
  `kind` varchar(10) NOT NULL,
  `last_no` bigint(20) NOT NULL,
  PRIMARY KEY (`kind`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_change` VALUES
('config',5),
('rules',2);
CREATE TABLE `alert_channel` (
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `channel_no` bigint(20) NOT NULL,
  `is_default` smallint(6) NOT NULL,
  `reminder_ms` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`org_id`,`uid`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_checkpoint` (
  `node_id` varchar(36) NOT NULL,
  `written_at` bigint(20) NOT NULL,
  PRIMARY KEY (`node_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_checkpoint` VALUES
('00bff218-bb62-44c0-839a-e778d08cd344',1798597489366);
CREATE TABLE `alert_config` (
  `org_id` bigint(20) NOT NULL,
  `version` bigint(20) NOT NULL,
  `config` mediumtext NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `updated_by` varchar(190) NOT NULL,
  PRIMARY KEY (`org_id`,`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_config` VALUES
(1,1,'{\"contactPoints\":[{\"name\":\"grafana-default-email\",\"integrations\":[{\"uid\":\"grafana-default-email\",\"type\":\"email\",\"settings\":{\"addresses\":\"<example@email.com>\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"\"}]},{\"name\":\"bakers\",\"integrations\":[{\"uid\":\"mail\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"api\",\"origin\":\"created\"}]}],\"policies\":{\"receiver\":\"grafana-default-email\",\"group_by\":[\"grafana_folder\",\"alertname\"]},\"policiesProvenance\":\"\",\"muteTimings\":[],\"templates\":[],\"other\":{}}',1798597488736,'admin'),
(1,2,'{\"contactPoints\":[{\"name\":\"grafana-default-email\",\"integrations\":[{\"uid\":\"grafana-default-email\",\"type\":\"email\",\"settings\":{\"addresses\":\"<example@email.com>\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"\"}]},{\"name\":\"bakers\",\"integrations\":[{\"uid\":\"mail\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"api\",\"origin\":\"created\"}]},{\"name\":\"hook\",\"integrations\":[{\"uid\":\"hook\",\"type\":\"webhook\",\"settings\":{\"url\":\"http://127.0.0.1:9/\",\"username\":\"u\"},\"secrets\":{\"password\":\"AQAAAAAAAAABtMCnQ3IcFFj2UWAA7kWpWCqZC146RIQx58Dt9pP7Ay44PwEOj/07\"},\"tellsResolved\":true,\"provenance\":\"api\",\"origin\":\"created\"}]}],\"policies\":{\"receiver\":\"grafana-default-email\",\"group_by\":[\"grafana_folder\",\"alertname\"]},\"policiesProvenance\":\"\",\"muteTimings\":[],\"templates\":[],\"other\":{}}',1798597488740,'admin'),
(1,3,'{\"contactPoints\":[{\"name\":\"grafana-default-email\",\"integrations\":[{\"uid\":\"grafana-default-email\",\"type\":\"email\",\"settings\":{\"addresses\":\"<example@email.com>\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"\"}]},{\"name\":\"bakers\",\"integrations\":[{\"uid\":\"mail\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"api\",\"origin\":\"created\"}]},{\"name\":\"hook\",\"integrations\":[{\"uid\":\"hook\",\"type\":\"webhook\",\"settings\":{\"url\":\"http://127.0.0.1:9/\",\"username\":\"u\"},\"secrets\":{\"password\":\"AQAAAAAAAAABtMCnQ3IcFFj2UWAA7kWpWCqZC146RIQx58Dt9pP7Ay44PwEOj/07\"},\"tellsResolved\":true,\"provenance\":\"api\",\"origin\":\"created\"}]}],\"policies\":{\"receiver\":\"grafana-default-email\",\"group_by\":[\"grafana_folder\",\"alertname\"]},\"policiesProvenance\":\"\",\"muteTimings\":[],\"templates\":[{\"name\":\"short\",\"text\":\"{{ define \\\"short\\\" }}{{ .Status }}{{ end }}\",\"provenance\":\"api\"}],\"other\":{}}',1798597488747,'admin'),
(1,4,'{\"contactPoints\":[{\"name\":\"grafana-default-email\",\"integrations\":[{\"uid\":\"grafana-default-email\",\"type\":\"email\",\"settings\":{\"addresses\":\"<example@email.com>\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"\"}]},{\"name\":\"bakers\",\"integrations\":[{\"uid\":\"mail\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"api\",\"origin\":\"created\"}]},{\"name\":\"hook\",\"integrations\":[{\"uid\":\"hook\",\"type\":\"webhook\",\"settings\":{\"url\":\"http://127.0.0.1:9/\",\"username\":\"u\"},\"secrets\":{\"password\":\"AQAAAAAAAAABtMCnQ3IcFFj2UWAA7kWpWCqZC146RIQx58Dt9pP7Ay44PwEOj/07\"},\"tellsResolved\":true,\"provenance\":\"api\",\"origin\":\"created\"}]}],\"policies\":{\"receiver\":\"grafana-default-email\",\"group_by\":[\"grafana_folder\",\"alertname\"]},\"policiesProvenance\":\"\",\"muteTimings\":[{\"name\":\"always\",\"intervals\":[{\"weekdays\":[\"sunday:saturday\"]}],\"provenance\":\"api\"}],\"templates\":[{\"name\":\"short\",\"text\":\"{{ define \\\"short\\\" }}{{ .Status }}{{ end }}\",\"provenance\":\"api\"}],\"other\":{}}',1798597488750,'admin'),
(1,5,'{\"contactPoints\":[{\"name\":\"grafana-default-email\",\"integrations\":[{\"uid\":\"grafana-default-email\",\"type\":\"email\",\"settings\":{\"addresses\":\"<example@email.com>\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"\"}]},{\"name\":\"bakers\",\"integrations\":[{\"uid\":\"mail\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"api\",\"origin\":\"created\"}]},{\"name\":\"hook\",\"integrations\":[{\"uid\":\"hook\",\"type\":\"webhook\",\"settings\":{\"url\":\"http://127.0.0.1:9/\",\"username\":\"u\"},\"secrets\":{\"password\":\"AQAAAAAAAAABtMCnQ3IcFFj2UWAA7kWpWCqZC146RIQx58Dt9pP7Ay44PwEOj/07\"},\"tellsResolved\":true,\"provenance\":\"api\",\"origin\":\"created\"}]}],\"policies\":{\"receiver\":\"hook\",\"group_by\":[\"alertname\"],\"routes\":[{\"receiver\":\"bakers\",\"object_matchers\":[[\"grafana_folder\",\"=\",\"Inner\"]],\"mute_time_intervals\":[\"always\"]}]},\"policiesProvenance\":\"api\",\"muteTimings\":[{\"name\":\"always\",\"intervals\":[{\"weekdays\":[\"sunday:saturday\"]}],\"provenance\":\"api\"}],\"templates\":[{\"name\":\"short\",\"text\":\"{{ define \\\"short\\\" }}{{ .Status }}{{ end }}\",\"provenance\":\"api\"}],\"other\":{}}',1798597488756,'admin');
CREATE TABLE `alert_forwarding` (
  `org_id` bigint(20) NOT NULL,
  `choice` varchar(10) NOT NULL,
  PRIMARY KEY (`org_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_group` (
  `group_id` char(32) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `route_uid` char(16) NOT NULL,
  `group_labels` mediumtext NOT NULL,
  `grid_from` bigint(20) NOT NULL,
  `next_flush_at` bigint(20) NOT NULL,
  `flushes` bigint(20) NOT NULL,
  `last_why` mediumtext NOT NULL,
  `own_route` mediumtext DEFAULT NULL,
  `slot_at` bigint(20) NOT NULL DEFAULT 0,
  `receiver` varchar(190) DEFAULT NULL,
  `waits_until` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`group_id`),
  KEY `alert_group_due` (`next_flush_at`),
  KEY `alert_group_waiting` (`waits_until`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_group` VALUES
('62f663499e62c88b86713b9e06b11686',1,'e3b0c44298fc1c14','{\"alertname\":\"Oven is hot\"}',1798597512000,1798597512000,0,'','',0,'hook',0);
CREATE TABLE `alert_group_member` (
  `group_id` char(32) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `rule_uid` varchar(40) NOT NULL,
  `labels_hash` char(16) NOT NULL,
  `missed_from` bigint(20) NOT NULL DEFAULT 0,
  `missed_to` bigint(20) NOT NULL DEFAULT 0,
  `missed_stored_at` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`group_id`,`rule_uid`,`labels_hash`),
  KEY `alert_group_member_rule` (`org_id`,`rule_uid`,`labels_hash`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_group_member` VALUES
('62f663499e62c88b86713b9e06b11686',1,'hot','81802aecbab42f66',0,0,0);
CREATE TABLE `alert_imported` (
  `org_id` bigint(20) NOT NULL,
  `mark` char(24) NOT NULL,
  PRIMARY KEY (`org_id`,`mark`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_instance` (
  `org_id` bigint(20) NOT NULL,
  `rule_uid` varchar(40) NOT NULL,
  `labels_hash` char(16) NOT NULL,
  `labels` mediumtext NOT NULL,
  `annotations` mediumtext NOT NULL,
  `state` varchar(10) NOT NULL,
  `reason` varchar(40) NOT NULL,
  `value` mediumtext NOT NULL,
  `starts_at` bigint(20) NOT NULL,
  `since` bigint(20) NOT NULL,
  `resolved_at` bigint(20) DEFAULT NULL,
  `last_tick` bigint(20) NOT NULL,
  PRIMARY KEY (`org_id`,`rule_uid`,`labels_hash`),
  KEY `alert_instance_state` (`org_id`,`state`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_instance` VALUES
(1,'hot','81802aecbab42f66','{\"alertname\":\"Oven is hot\",\"cost\":\"$$ high\",\"grafana_folder\":\"Top/Inner\",\"oven\":\"left\",\"value\":\"250\"}','{\"summary\":\"left\"}','Alerting','','[ var=\'A\' labels={oven=left} value=250 ], [ var=\'B\' labels={oven=left} value=1 ]',1798597482000,1798597482000,NULL,1798597482000);
CREATE TABLE `alert_message_rule` (
  `nkey` char(52) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `rule_uid` varchar(40) NOT NULL,
  `rule_title` varchar(190) NOT NULL DEFAULT '',
  PRIMARY KEY (`nkey`,`rule_uid`),
  KEY `alert_message_rule_uid` (`org_id`,`rule_uid`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_origin` (
  `org_id` bigint(20) NOT NULL,
  `kept_trial` bigint(20) NOT NULL DEFAULT 0,
  `ended_trials` bigint(20) NOT NULL DEFAULT 0,
  `trial_state` varchar(10) NOT NULL DEFAULT 'none',
  `token_hash` varchar(64) NOT NULL DEFAULT '',
  `started_at` bigint(20) NOT NULL DEFAULT 0,
  `posted_at` bigint(20) NOT NULL DEFAULT 0,
  `last_tick` bigint(20) NOT NULL DEFAULT 0,
  `config_version` bigint(20) NOT NULL DEFAULT 0,
  `covering_trial` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`org_id`),
  KEY `alert_origin_token` (`token_hash`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_outbox` (
  `nkey` char(52) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `group_id` char(32) NOT NULL,
  `integration_uid` varchar(40) NOT NULL,
  `seq` bigint(20) NOT NULL,
  `kind` varchar(10) NOT NULL,
  `delivery` char(3) NOT NULL,
  `config_version` bigint(20) NOT NULL,
  `payload` mediumtext NOT NULL,
  `tells` mediumblob NOT NULL,
  `state` varchar(10) NOT NULL,
  `owner` varchar(60) NOT NULL,
  `fence` int(11) NOT NULL,
  `lease_ms` int(11) NOT NULL,
  `lease_until` bigint(20) NOT NULL,
  `attempt` int(11) NOT NULL,
  `amb` int(11) NOT NULL,
  `available_at` bigint(20) NOT NULL,
  `decided_at` bigint(20) NOT NULL,
  `decided_by` varchar(60) NOT NULL,
  `finished_at` bigint(20) DEFAULT NULL,
  `last_error` mediumtext NOT NULL,
  `receiver` varchar(190) NOT NULL DEFAULT '',
  `title` varchar(190) NOT NULL DEFAULT '',
  `firing` int(11) NOT NULL DEFAULT 0,
  `resolved` int(11) NOT NULL DEFAULT 0,
  `waiting_since` bigint(20) NOT NULL DEFAULT 0,
  `in_place_of` varchar(190) NOT NULL DEFAULT '',
  `grid_from` bigint(20) NOT NULL DEFAULT 0,
  `receipt` mediumtext DEFAULT NULL,
  `dismissed_at` bigint(20) NOT NULL DEFAULT 0,
  `dismissed_by` varchar(190) NOT NULL DEFAULT '',
  `integration_name` varchar(190) NOT NULL DEFAULT '',
  `from_journal` smallint(6) NOT NULL DEFAULT 0,
  PRIMARY KEY (`nkey`),
  UNIQUE KEY `alert_outbox_seq` (`group_id`,`integration_uid`,`seq`),
  KEY `alert_outbox_due` (`state`,`available_at`),
  KEY `alert_outbox_lease` (`state`,`lease_until`),
  KEY `alert_outbox_newest` (`org_id`,`decided_at`),
  KEY `alert_outbox_finished` (`finished_at`),
  KEY `alert_outbox_totals` (`org_id`,`state`,`kind`,`owner`,`amb`,`integration_uid`,`receiver`),
  KEY `alert_outbox_later` (`group_id`,`integration_uid`,`state`,`seq`),
  KEY `alert_outbox_integration` (`org_id`,`integration_uid`,`decided_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_pause` (
  `target` char(64) NOT NULL,
  `ends_at` bigint(20) NOT NULL,
  PRIMARY KEY (`target`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_received` (
  `org_id` bigint(20) NOT NULL,
  `labels_hash` char(16) NOT NULL,
  `labels` mediumtext NOT NULL,
  `annotations` mediumtext NOT NULL,
  `starts_at` bigint(20) NOT NULL,
  `ends_at` bigint(20) NOT NULL,
  `held_until` bigint(20) NOT NULL,
  `look_at` bigint(20) NOT NULL,
  PRIMARY KEY (`org_id`,`labels_hash`),
  KEY `alert_received_due` (`org_id`,`look_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_rule` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `folder_uid` varchar(40) NOT NULL,
  `rule_group` varchar(190) NOT NULL,
  `group_index` int(11) NOT NULL,
  `interval_s` int(11) NOT NULL,
  `title` varchar(190) NOT NULL,
  `is_paused` smallint(6) NOT NULL,
  `version` int(11) NOT NULL,
  `change_no` bigint(20) NOT NULL,
  `provenance` varchar(10) NOT NULL,
  `dashboard_uid` varchar(40) NOT NULL,
  `panel_id` bigint(20) NOT NULL,
  `definition` mediumtext NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `updated_by` varchar(190) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `alert_rule_uid` (`org_id`,`uid`),
  KEY `alert_rule_group` (`org_id`,`folder_uid`,`rule_group`,`group_index`),
  KEY `alert_rule_dashboard` (`org_id`,`dashboard_uid`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_rule` VALUES
(1,1,'hot','inner','ovens',1,10,'Oven is hot',0,1,1,'api','',0,'{\"condition\":\"B\",\"data\":[{\"refId\":\"A\",\"datasourceUid\":\"made-up\",\"queryType\":\"\",\"from\":0,\"to\":0,\"model\":{\"refId\":\"A\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"scenarioId\":\"csv_content\",\"csvContent\":\"oven,heat\\nleft,250\"}},{\"refId\":\"B\",\"datasourceUid\":\"__expr__\",\"queryType\":\"\",\"from\":0,\"to\":0,\"hasOldExpressionUid\":true,\"model\":{\"refId\":\"B\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"type\":\"math\",\"expression\":\"$A > 200\"}}],\"forMs\":0,\"keepFiringForMs\":0,\"noDataState\":\"NoData\",\"execErrState\":\"Error\",\"labels\":{\"cost\":\"$$ high\",\"value\":\"{{ $value }}\"},\"annotations\":{\"summary\":\"{{ $labels.oven }}\"},\"other\":{\"missing_series_evals_to_resolve\":3}}',1798597488770,'admin');
CREATE TABLE `alert_rule_state` (
  `org_id` bigint(20) NOT NULL,
  `rule_uid` varchar(40) NOT NULL,
  `version` bigint(20) NOT NULL,
  `epoch` bigint(20) NOT NULL,
  `last_tick` bigint(20) NOT NULL,
  `rule_version` int(11) NOT NULL,
  `config_version` bigint(20) NOT NULL,
  `health` varchar(10) NOT NULL,
  `last_error` mediumtext NOT NULL,
  `normal` mediumblob NOT NULL,
  `error_reason` mediumtext DEFAULT NULL,
  `reason_version` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`org_id`,`rule_uid`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_rule_state` VALUES
(1,'hot',1,1,1798597482000,1,5,'ok','',0x00000002789C8B8E0500011500B9,'',1);
CREATE TABLE `alert_rule_version` (
  `rule_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `folder_uid` varchar(40) NOT NULL,
  `folder_title` varchar(255) NOT NULL,
  `rule_group` varchar(190) NOT NULL,
  `group_index` int(11) NOT NULL,
  `interval_s` int(11) NOT NULL,
  `title` varchar(190) NOT NULL,
  `is_paused` smallint(6) NOT NULL,
  `version` int(11) NOT NULL,
  `provenance` varchar(10) NOT NULL,
  `dashboard_uid` varchar(40) NOT NULL,
  `panel_id` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `definition` mediumtext NOT NULL,
  `updated_by` varchar(190) NOT NULL,
  `deleted_at` bigint(20) NOT NULL,
  `deleted_by` varchar(190) NOT NULL,
  PRIMARY KEY (`rule_id`,`version`),
  KEY `alert_rule_version_bin` (`org_id`,`deleted_at`),
  KEY `alert_rule_version_uid` (`org_id`,`uid`,`deleted_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_rule_version` VALUES
(2,1,'gone','inner','Inner','ovens',2,10,'Gone',0,1,'api','',0,1798597488770,'{\"condition\":\"B\",\"data\":[{\"refId\":\"A\",\"datasourceUid\":\"made-up\",\"queryType\":\"\",\"from\":0,\"to\":0,\"model\":{\"refId\":\"A\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"scenarioId\":\"csv_content\",\"csvContent\":\"oven,heat\\nleft,250\"}},{\"refId\":\"B\",\"datasourceUid\":\"__expr__\",\"queryType\":\"\",\"from\":0,\"to\":0,\"hasOldExpressionUid\":true,\"model\":{\"refId\":\"B\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"type\":\"math\",\"expression\":\"$A > 200\"}}],\"forMs\":0,\"keepFiringForMs\":0,\"noDataState\":\"NoData\",\"execErrState\":\"Error\",\"labels\":{\"cost\":\"$$ high\",\"value\":\"{{ $value }}\"},\"annotations\":{\"summary\":\"{{ $labels.oven }}\"},\"other\":{\"missing_series_evals_to_resolve\":3}}','admin',1798597488784,'admin');
CREATE TABLE `alert_shard` (
  `shard` smallint(6) NOT NULL,
  `owner` varchar(60) NOT NULL,
  `epoch` bigint(20) NOT NULL,
  `lease_until` bigint(20) NOT NULL,
  `evaluated_to` bigint(20) NOT NULL,
  `resumed_at` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`shard`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_shard` VALUES
(0,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(1,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(2,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(3,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(4,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(5,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(6,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(7,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(8,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(9,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(10,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(11,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(12,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(13,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(14,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(15,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(16,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(17,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(18,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(19,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(20,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(21,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(22,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(23,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(24,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(25,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(26,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(27,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(28,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(29,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(30,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(31,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(32,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(33,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(34,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(35,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(36,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(37,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(38,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(39,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(40,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(41,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(42,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(43,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(44,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(45,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(46,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(47,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(48,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(49,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(50,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(51,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(52,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(53,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(54,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(55,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(56,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(57,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(58,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(59,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(60,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(61,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(62,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0),
(63,'00bff218-bb62-44c0-839a-e778d08cd344/1',1,1798597491527,0,0);
CREATE TABLE `alert_silence` (
  `id` char(36) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `matchers` mediumtext NOT NULL,
  `starts_at` bigint(20) NOT NULL,
  `ends_at` bigint(20) NOT NULL,
  `created_by` varchar(190) NOT NULL,
  `comment` mediumtext NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `acknowledged_rule` varchar(40) NOT NULL DEFAULT '',
  `acknowledgement` mediumtext DEFAULT NULL,
  `creator_id` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  KEY `alert_silence_active` (`org_id`,`ends_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_silence` VALUES
('03de2840-00af-4c7b-8b9a-cd740f4adbc1',1,'[{\"name\":\"grafana_folder\",\"value\":\"Inner\",\"isRegex\":false,\"isEqual\":true}]',1798597488759,4070908800000,'admin','repair',1798597488760,'',NULL,1);
CREATE TABLE `alert_source_reach` (
  `org_id` bigint(20) NOT NULL,
  `source_uid` varchar(190) NOT NULL,
  `owner` varchar(60) NOT NULL,
  `failing_since` bigint(20) NOT NULL,
  PRIMARY KEY (`org_id`,`source_uid`,`owner`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_told` (
  `group_id` char(32) NOT NULL,
  `integration_uid` varchar(40) NOT NULL,
  `seq` bigint(20) NOT NULL,
  `told` mediumblob NOT NULL,
  `told_at` bigint(20) NOT NULL,
  `open_nkey` char(52) DEFAULT NULL,
  PRIMARY KEY (`group_id`,`integration_uid`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `alert_transition` (
  `org_id` bigint(20) NOT NULL,
  `rule_uid` varchar(40) NOT NULL,
  `labels_hash` char(16) NOT NULL,
  `tick` bigint(20) NOT NULL,
  `from_state` varchar(10) NOT NULL,
  `to_state` varchar(10) NOT NULL,
  `reason` varchar(40) NOT NULL,
  `value` mediumtext NOT NULL,
  `labels` mediumtext DEFAULT NULL,
  `routes` mediumtext DEFAULT NULL,
  PRIMARY KEY (`org_id`,`rule_uid`,`labels_hash`,`tick`),
  KEY `alert_transition_tick` (`tick`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_transition` VALUES
(1,'hot','81802aecbab42f66',1798597482000,'Normal','Alerting','','[ var=\'A\' labels={oven=left} value=250 ], [ var=\'B\' labels={oven=left} value=1 ]','{\"alertname\":\"Oven is hot\",\"cost\":\"$$ high\",\"grafana_folder\":\"Top/Inner\",\"oven\":\"left\",\"value\":\"250\"}','');
CREATE TABLE `alert_trial_told` (
  `org_id` bigint(20) NOT NULL,
  `mark` char(24) NOT NULL,
  `told_at` bigint(20) NOT NULL,
  `receiver` mediumtext NOT NULL,
  `status` varchar(10) NOT NULL,
  `labels` mediumtext NOT NULL,
  PRIMARY KEY (`org_id`,`mark`),
  KEY `alert_trial_told_at` (`org_id`,`told_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `annotation` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `dashboard_id` bigint(20) NOT NULL,
  `panel_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `begins_at` bigint(20) NOT NULL,
  `ends_at` bigint(20) NOT NULL,
  `body` mediumtext NOT NULL,
  `tags` mediumtext NOT NULL,
  `data` mediumtext NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `annotation_time` (`org_id`,`ends_at`,`begins_at`,`id`),
  KEY `annotation_dashboard` (`org_id`,`dashboard_id`,`ends_at`,`begins_at`,`id`),
  KEY `annotation_age` (`created_at`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `annotation` VALUES
(1,1,1,0,1,1700000000000,1700000000000,'lit','[\"fire\"]','{}',1798597488794,1798597488794);
CREATE TABLE `annotation_tag` (
  `annotation_id` bigint(20) NOT NULL,
  `tag` varchar(500) NOT NULL,
  `tag_key` varchar(500) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `dashboard_id` bigint(20) NOT NULL,
  PRIMARY KEY (`annotation_id`,`tag`),
  KEY `annotation_tag_name` (`tag`,`annotation_id`),
  KEY `annotation_tag_key` (`tag_key`,`annotation_id`),
  KEY `annotation_tag_dashboard` (`org_id`,`dashboard_id`,`tag`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `annotation_tag` VALUES
(1,'fire','fire',1,1);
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
  `created_by` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  UNIQUE KEY `api_token_hash` (`hash`),
  UNIQUE KEY `api_token_name` (`org_id`,`name`),
  KEY `api_token_owner` (`service_account_id`),
  KEY `api_token_account` (`org_id`,`service_account_id`,`name`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `api_token` VALUES
(1,1,3,'token','3a8438e4d944496d4a2862cdd0decf4e0d551daacf5c0a0ee812e8530c19645c','None',1798597488701,NULL,NULL,NULL,1),
(2,1,0,'key','dae4cc109ec9efc3f3431635dea5a3cf6d3ae14457d908b8b65b0dfb2b661ed5','Viewer',1798597488705,NULL,NULL,NULL,1);
CREATE TABLE `audit_event` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `created_at` bigint(20) NOT NULL,
  `actor` varchar(190) NOT NULL,
  `actor_kind` varchar(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `node` varchar(190) NOT NULL,
  `address` varchar(64) NOT NULL,
  `operation` varchar(500) NOT NULL,
  `reason` varchar(500) NOT NULL,
  `trace_id` varchar(32) NOT NULL,
  `object_kind` varchar(40) NOT NULL,
  `object_key` varchar(190) NOT NULL,
  `status` int(11) NOT NULL,
  `message` varchar(500) NOT NULL,
  `old_state` mediumtext DEFAULT NULL,
  `new_state` mediumtext DEFAULT NULL,
  `object_name` varchar(255) NOT NULL DEFAULT '',
  `related_name` varchar(255) NOT NULL DEFAULT '',
  PRIMARY KEY (`id`),
  KEY `audit_event_age` (`created_at`),
  KEY `audit_event_actor` (`actor`,`id`),
  KEY `audit_event_object` (`object_key`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=39 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `audit_event` VALUES
(1,1798597488369,'provisioning','provisioning',0,0,'recorded','','apply the files','','','provisioning','',200,'',NULL,NULL,'',''),
(2,1798597488518,'admin','user',1,1,'recorded','127.0.0.1','POST /api/orgs','','0670ec4406395b56c84043ad11394224','organisation','2',200,'',NULL,'{\"id\":2,\"name\":\"Second\",\"address\":{\"address1\":\"\",\"address2\":\"\",\"city\":\"\",\"zipCode\":\"\",\"state\":\"\",\"country\":\"\"}}','Second',''),
(3,1798597488525,'admin','user',1,1,'recorded','127.0.0.1','POST /api/admin/users','','155190c1906e6eab2ff32941e2cd4b52','user','2',200,'',NULL,'{\"id\":2,\"uid\":\"1nHRv2AQWtUgMF\",\"email\":\"editor@example.org\",\"name\":\"\",\"login\":\"editor\",\"theme\":\"\",\"orgId\":1,\"isGrafanaAdmin\":false,\"isDisabled\":false,\"isExternal\":false,\"isExternallySynced\":false,\"isGrafanaAdminExternallySynced\":false,\"authLabels\":[],\"updatedAt\":\"2026-12-30T02:24:48.587Z\",\"createdAt\":\"2026-12-30T02:24:48.587Z\",\"avatarUrl\":\"/avatar/35336164c5c2d10e8de84e3c6ecf6259\"}','editor',''),
(4,1798597488591,'admin','user',1,1,'recorded','127.0.0.1','PATCH /api/org/users/2','','c26c9718e49c8dd961ad7656c15ea678','user','2',200,'','[{\"orgId\":1,\"name\":\"Main Org.\",\"role\":\"Viewer\"}]','[{\"orgId\":1,\"name\":\"Main Org.\",\"role\":\"Editor\"}]','editor','Main Org.'),
(5,1798597488599,'admin','user',1,1,'recorded','127.0.0.1','POST /api/orgs/2/users','','487b904a87515c00339257e6632a8300','user','2',200,'',NULL,'[{\"orgId\":1,\"name\":\"Main Org.\",\"role\":\"Editor\"},{\"orgId\":2,\"name\":\"Second\",\"role\":\"Viewer\"}]','editor','Second'),
(6,1798597488602,'admin','user',1,1,'recorded','127.0.0.1','POST /api/teams','','7327a25d58380d60b8535484088368d9','team','1',200,'',NULL,'{\"id\":1,\"uid\":\"SJGlHTWER5Ow3x\",\"orgId\":1,\"name\":\"Night\",\"email\":\"\",\"externalUID\":\"\",\"isProvisioned\":false,\"avatarUrl\":\"/avatar/023ce9b09c5534957717305fee7ed8f2\",\"memberCount\":1,\"permission\":0,\"accessControl\":null}','Night',''),
(7,1798597488608,'admin','user',1,1,'recorded','127.0.0.1','POST /api/teams/1/members','','c218083f6f640d21604a85238b03a8b9','team','1',200,'',NULL,'{\"userId\":2}','Night','editor'),
(8,1798597488612,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders','','882d89aea5eb17fb3dabc2195eb962fc','folder','top',200,'',NULL,'{\"id\":1,\"uid\":\"top\",\"orgId\":1,\"title\":\"Top\",\"url\":\"/dashboards/f/top/top\",\"hasAcl\":false,\"canSave\":true,\"canEdit\":true,\"canAdmin\":true,\"canDelete\":true,\"createdBy\":\"admin\",\"created\":\"2026-12-30T02:24:48Z\",\"updatedBy\":\"admin\",\"updated\":\"2026-12-30T02:24:48Z\",\"version\":1}','Top',''),
(9,1798597488623,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders','','99367f56be5108e909914023422e6fda','folder','inner',200,'',NULL,'{\"id\":2,\"uid\":\"inner\",\"orgId\":1,\"title\":\"Inner\",\"url\":\"/dashboards/f/inner/inner\",\"hasAcl\":false,\"canSave\":true,\"canEdit\":true,\"canAdmin\":true,\"canDelete\":true,\"createdBy\":\"admin\",\"created\":\"2026-12-30T02:24:48Z\",\"updatedBy\":\"admin\",\"updated\":\"2026-12-30T02:24:48Z\",\"version\":1,\"parentUid\":\"top\",\"parents\":[{\"id\":1,\"uid\":\"top\",\"title\":\"Top\",\"url\":\"/dashboards/f/top/top\"}]}','Inner',''),
(10,1798597488632,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders/top/permissions','','462c5fa32a042d902c00fb9aab309ffa','folder','top',200,'','[{\"created\":\"0001-01-01T00:00:00Z\",\"updated\":\"0001-01-01T00:00:00Z\",\"userId\":0,\"userLogin\":\"\",\"userEmail\":\"\",\"userAvatarUrl\":\"\",\"teamId\":0,\"teamEmail\":\"\",\"teamAvatarUrl\":\"\",\"team\":\"\",\"userUid\":\"\",\"teamUid\":\"\",\"role\":\"Viewer\",\"permission\":1,\"permissionName\":\"View\",\"isFolder\":true,\"inherited\":false,\"folderId\":1,\"uid\":\"top\",\"title\":\"Top\",\"slug\":\"top\",\"url\":\"/dashboards/f/top/top\"},{\"created\":\"0001-01-01T00:00:00Z\",\"updated\":\"0001-01-01T00:00:00Z\",\"userId\":0,\"userLogin\":\"\",\"userEmail\":\"\",\"userAvatarUrl\":\"\",\"teamId\":0,\"teamEmail\":\"\",\"teamAvatarUrl\":\"\",\"team\":\"\",\"userUid\":\"\",\"teamUid\":\"\",\"role\":\"Editor\",\"permission\":2,\"permissionName\":\"Edit\",\"isFolder\":true,\"inherited\":false,\"folderId\":1,\"uid\":\"top\",\"title\":\"Top\",\"slug\":\"top\",\"url\":\"/dashboards/f/top/top\"}]','[{\"created\":\"2026-12-30T02:24:48Z\",\"updated\":\"2026-12-30T02:24:48Z\",\"userId\":0,\"userLogin\":\"\",\"userEmail\":\"\",\"userAvatarUrl\":\"\",\"teamId\":1,\"teamEmail\":\"\",\"teamAvatarUrl\":\"\",\"team\":\"Night\",\"userUid\":\"\",\"teamUid\":\"SJGlHTWER5Ow3x\",\"permission\":2,\"permissionName\":\"Edit\",\"isFolder\":true,\"inherited\":false,\"folderId\":1,\"uid\":\"top\",\"title\":\"Top\",\"slug\":\"top\",\"url\":\"/dashboards/f/top/top\"}]','Top',''),
(11,1798597488639,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/db','','67d9936d29e0259e331f30ced7947986','dashboard','ovens',200,'',NULL,'{\"version\":1,\"title\":\"Öfen 烤箱 🥖\",\"folderUid\":\"inner\"}','Öfen 烤箱 🥖',''),
(12,1798597488647,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/db','','9661fe82a0759a01dbbb83b5ed5ff717','dashboard','ovens',200,'','{\"version\":1}','{\"version\":2,\"title\":\"Öfen 烤箱 🥖\",\"folderUid\":\"inner\"}','Öfen 烤箱 🥖',''),
(13,1798597488651,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/uid/ovens/permissions','','419b85925b05a027d6893360d4a35bcb','dashboard','ovens',200,'','[]','[{\"created\":\"2026-12-30T02:24:48Z\",\"updated\":\"2026-12-30T02:24:48Z\",\"userId\":2,\"userLogin\":\"editor\",\"userEmail\":\"editor@example.org\",\"userAvatarUrl\":\"\",\"teamId\":0,\"teamEmail\":\"\",\"teamAvatarUrl\":\"\",\"team\":\"\",\"userUid\":\"1nHRv2AQWtUgMF\",\"teamUid\":\"\",\"permission\":4,\"permissionName\":\"Admin\",\"isFolder\":false,\"inherited\":false,\"dashboardId\":1,\"uid\":\"ovens\",\"title\":\"Öfen 烤箱 🥖\",\"slug\":\"ofen\",\"url\":\"/d/ovens/ofen\"}]','Öfen 烤箱 🥖',''),
(14,1798597488661,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/user/preferences','','92d2d51592ddf91cf1cf9a56f0ff4c3f','preferences','',200,'','{\"theme\":\"\"}','{\"theme\":\"dark\"}','',''),
(15,1798597488667,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/teams/1/preferences','','3513e9a1a21d18eb807ad2abe48d04be','team','1',200,'','{\"timezone\":\"\"}','{\"timezone\":\"utc\"}','Night',''),
(16,1798597488675,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/org/preferences','','50a04c5e004d7d7439cfa3df67515d88','organisation','',200,'','{\"homeDashboardId\":0,\"homeDashboardUID\":\"\"}','{\"homeDashboardId\":1,\"homeDashboardUID\":\"ovens\"}','Main Org.',''),
(17,1798597488679,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources','','a24edbf6c1cbe5c4a61076b0838aa288','data-source','p',200,'',NULL,'{\"id\":1,\"uid\":\"p\",\"orgId\":1,\"name\":\"P\",\"type\":\"prometheus\",\"typeLogoUrl\":\"public/img/datasource.svg\",\"access\":\"proxy\",\"url\":\"http://127.0.0.1:9\",\"user\":\"\",\"database\":\"\",\"basicAuth\":false,\"isDefault\":false,\"jsonData\":{\"httpHeaderName1\":\"X-Tenant\"},\"readOnly\":false,\"basicAuthUser\":\"\",\"withCredentials\":false,\"version\":1,\"secureJsonFields\":{\"httpHeaderValue1\":true}}','P',''),
(18,1798597488688,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources/uid/p/correlations','','3a871f1f3fefb3e38b7488fdaf68528e','data-source','p',200,'','[]','[{\"uid\":\"ff5GdN7o9mSmK3\",\"sourceUID\":\"p\",\"targetUID\":\"p\",\"provisioned\":false,\"label\":\"L\",\"description\":\"\",\"config\":{\"type\":\"query\",\"field\":\"f\",\"target\":{}}}]','P',''),
(19,1798597488691,'admin','user',1,1,'recorded','127.0.0.1','POST /api/serviceaccounts','','840cb722abe8a2264d3bec6cbc71851c','service-account','3',201,'',NULL,'{\"id\":3,\"uid\":\"R8s8l5zHLzCyNf\",\"name\":\"robot\",\"login\":\"sa-1-robot\",\"orgId\":1,\"isDisabled\":false,\"isExternal\":false,\"role\":\"Viewer\",\"tokens\":0,\"avatarUrl\":\"/avatar/f07b9e616673da732ab697cfc5dff2ef\",\"createdAt\":\"2026-12-30T02:24:48.691Z\",\"updatedAt\":\"2026-12-30T02:24:48.691Z\",\"teams\":[]}','robot',''),
(20,1798597488700,'admin','user',1,1,'recorded','127.0.0.1','POST /api/serviceaccounts/3/tokens','','851136f9080c78865acc77fd03d97e42','service-account','3',200,'','[]','[{\"id\":1,\"name\":\"token\",\"created\":\"2026-12-30T02:24:48.701Z\",\"lastUsedAt\":null,\"expiration\":null,\"secondsUntilExpiration\":0,\"hasExpired\":false,\"isRevoked\":false}]','robot','token'),
(21,1798597488704,'admin','user',1,1,'recorded','127.0.0.1','POST /api/auth/keys','','eac27a79496ff0e0a450fadc3fa19a85','api-key','2',200,'',NULL,NULL,'key',''),
(22,1798597488713,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/orgs/1/quotas/dashboard','','dfd4930e219d24cd6c6e0c928129151b','organisation','1',200,'','[{\"org_id\":1,\"target\":\"dashboard\",\"limit\":100,\"used\":1}]','[{\"org_id\":1,\"target\":\"dashboard\",\"limit\":77,\"used\":1}]','Main Org.',''),
(23,1798597488717,'admin','user',1,1,'recorded','127.0.0.1','POST /api/org/invites','','b4c3ad338ae56f8abe8679b7fa6dfa2e','invitation','',200,'',NULL,NULL,'guest@example.org',''),
(24,1798597488722,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources','','b5ce90defac304f92b83a34ee4ccf1c1','data-source','made-up',200,'',NULL,'{\"id\":2,\"uid\":\"made-up\",\"orgId\":1,\"name\":\"Made up\",\"type\":\"testdata\",\"typeLogoUrl\":\"public/img/datasource.svg\",\"access\":\"proxy\",\"url\":\"\",\"user\":\"\",\"database\":\"\",\"basicAuth\":false,\"isDefault\":false,\"jsonData\":{},\"readOnly\":false,\"basicAuthUser\":\"\",\"withCredentials\":false,\"version\":1,\"secureJsonFields\":{}}','Made up',''),
(25,1798597488734,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/contact-points','','653ceb79b19a0613eec1724fe0480288','contact-point','mail',202,'','[]','[{\"uid\":\"mail\",\"name\":\"bakers\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"disableResolveMessage\":false,\"provenance\":\"api\"}]','bakers',''),
(26,1798597488739,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/contact-points','','d64017e4434874298e5ffe4ef750fb55','contact-point','hook',202,'','[]','[{\"uid\":\"hook\",\"name\":\"hook\",\"type\":\"webhook\",\"settings\":{\"password\":\"[hidden]\",\"url\":\"http://127.0.0.1:9/\",\"username\":\"u\"},\"disableResolveMessage\":false,\"provenance\":\"api\"}]','hook',''),
(27,1798597488743,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/templates/short','','f86ceba98b6842f75fe99721ffce64e2','template','short',202,'',NULL,'{\"name\":\"short\",\"template\":\"{{ define \\\"short\\\" }}{{ .Status }}{{ end }}\",\"version\":\"0e664766f4cf0cb2\",\"provenance\":\"api\"}','short',''),
(28,1798597488750,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/mute-timings','','b7d8165f294223b6c55d4bf19aafe61d','mute-timing','always',201,'',NULL,'{\"version\":\"6783d25a1a2d19d6\",\"name\":\"always\",\"time_intervals\":[{\"weekdays\":[\"sunday:saturday\"]}],\"provenance\":\"api\"}','always',''),
(29,1798597488753,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/policies','','3aa4ee2e0035a904f886b4d26adea793','policies','',202,'','{\"receiver\":\"grafana-default-email\",\"group_by\":[\"grafana_folder\"]}','{\"receiver\":\"hook\",\"group_by\":[],\"routes\":[{\"receiver\":\"bakers\",\"object_matchers\":[[\"grafana_folder\",\"=\",\"Inner\"]],\"mute_time_intervals\":[\"always\"]}],\"provenance\":\"api\"}','',''),
(30,1798597488759,'admin','user',1,1,'recorded','127.0.0.1','POST /api/alertmanager/grafana/api/v2/silences','','51251599ab7b6cb044d3b3238f3148ad','silence','03de2840-00af-4c7b-8b9a-cd740f4adbc1',202,'',NULL,'{\"id\":\"03de2840-00af-4c7b-8b9a-cd740f4adbc1\",\"status\":{\"state\":\"active\"},\"updatedAt\":\"2026-12-30T02:24:48.760Z\",\"comment\":\"repair\",\"createdBy\":\"admin\",\"startsAt\":\"2026-12-30T02:24:48.759Z\",\"endsAt\":\"2099-01-01T00:00:00.000Z\",\"matchers\":[{\"name\":\"grafana_folder\",\"value\":\"Inner\",\"isRegex\":false,\"isEqual\":true}]}','repair',''),
(31,1798597488767,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/folder/inner/rule-groups/ovens','','664ccaf26956eb590ed8a590019fcccf','rule-group','inner/ovens',200,'',NULL,'{\"title\":\"ovens\",\"folderUid\":\"inner\",\"interval\":10,\"rules\":[{\"id\":1,\"uid\":\"hot\",\"orgID\":1,\"folderUID\":\"inner\",\"ruleGroup\":\"ovens\",\"title\":\"Oven is hot\",\"condition\":\"B\",\"data\":[{\"refId\":\"A\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"made-up\",\"model\":{\"refId\":\"A\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"scenarioId\":\"csv_content\",\"csvContent\":\"oven,heat\\nleft,250\"}},{\"refId\":\"B\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"-100\",\"model\":{\"refId\":\"B\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"type\":\"math\",\"expression\":\"$A > 200\"}}],\"updated\":\"2026-12-30T02:24:48Z\",\"noDataState\":\"NoData\",\"execErrState\":\"Error\",\"for\":\"0s\",\"annotations\":{\"summary\":\"{{ $labels.oven }}\"},\"labels\":{\"cost\":\"$$ high\",\"value\":\"{{ $value }}\"},\"provenance\":\"api\",\"isPaused\":false,\"missingSeriesEvalsToResolve\":3,\"missing_series_evals_to_resolve\":3},{\"id\":2,\"uid\":\"gone\",\"orgID\":1,\"folderUID\":\"inner\",\"ruleGroup\":\"ovens\",\"title\":\"Gone\",\"condition\":\"B\",\"data\":[{\"refId\":\"A\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"made-up\",\"model\":{\"refId\":\"A\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"scenarioId\":\"csv_content\",\"csvContent\":\"oven,heat\\nleft,250\"}},{\"refId\":\"B\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"-100\",\"model\":{\"refId\":\"B\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"type\":\"math\",\"expression\":\"$A > 200\"}}],\"updated\":\"2026-12-30T02:24:48Z\",\"noDataState\":\"NoData\",\"execErrState\":\"Error\",\"for\":\"0s\",\"annotations\":{\"summary\":\"{{ $labels.oven }}\"},\"labels\":{\"cost\":\"$$ high\",\"value\":\"{{ $value }}\"},\"provenance\":\"api\",\"isPaused\":false,\"missingSeriesEvalsToResolve\":3,\"missing_series_evals_to_resolve\":3}]}','ovens','Inner'),
(32,1798597488777,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/folder/inner/rule-groups/ovens','','013a77e5fd8dfaa403e5a1b33ce28658','rule-group','inner/ovens',200,'','{\"rules\":[{\"id\":2,\"uid\":\"gone\",\"orgID\":1,\"folderUID\":\"inner\",\"ruleGroup\":\"ovens\",\"title\":\"Gone\",\"condition\":\"B\",\"data\":[{\"refId\":\"A\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"made-up\",\"model\":{\"refId\":\"A\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"scenarioId\":\"csv_content\",\"csvContent\":\"oven,heat\\nleft,250\"}},{\"refId\":\"B\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"-100\",\"model\":{\"refId\":\"B\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"type\":\"math\",\"expression\":\"$A > 200\"}}],\"updated\":\"2026-12-30T02:24:48Z\",\"noDataState\":\"NoData\",\"execErrState\":\"Error\",\"for\":\"0s\",\"annotations\":{\"summary\":\"{{ $labels.oven }}\"},\"labels\":{\"cost\":\"$$ high\",\"value\":\"{{ $value }}\"},\"provenance\":\"api\",\"isPaused\":false,\"missingSeriesEvalsToResolve\":3,\"missing_series_evals_to_resolve\":3}]}','{\"rules\":[]}','ovens','Inner'),
(33,1798597488788,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/uid/ovens/public-dashboards','','2d309ac36bfc08eda53b4abadfcaad72','public-dashboard','ovens',200,'',NULL,'{\"uid\":\"public\",\"dashboardUid\":\"ovens\",\"accessToken\":\"[hidden]\",\"isEnabled\":true,\"annotationsEnabled\":false,\"timeSelectionEnabled\":false,\"share\":\"public\",\"createdBy\":1,\"updatedBy\":1,\"createdAt\":\"2026-12-30T02:24:48Z\",\"updatedAt\":\"2026-12-30T02:24:48Z\"}','Öfen 烤箱 🥖',''),
(34,1798597488791,'admin','user',1,1,'recorded','127.0.0.1','POST /api/snapshots','','d4fa4219e4c3cf961731373e53014f51','snapshot','1',200,'',NULL,NULL,'Taken',''),
(35,1798597488793,'admin','user',1,1,'recorded','127.0.0.1','POST /api/annotations','','1177869c22dba882898a00a88b8d1b9b','annotation','1',200,'',NULL,'{\"id\":1,\"alertId\":0,\"alertName\":\"\",\"dashboardId\":1,\"dashboardUID\":\"ovens\",\"panelId\":0,\"userId\":1,\"newState\":\"\",\"prevState\":\"\",\"created\":1798597488794,\"updated\":1798597488794,\"time\":1700000000000,\"timeEnd\":1700000000000,\"text\":\"lit\",\"tags\":[\"fire\"],\"login\":\"admin\",\"email\":\"admin@localhost\",\"avatarUrl\":\"/avatar/46d229b033af06a191ff2267bca9ae56\",\"data\":{}}','lit',''),
(36,1798597488801,'admin','user',1,1,'recorded','127.0.0.1','POST /api/library-elements','','dd93f49126efb14dc9fd95096a5a3b26','library-element','shared',200,'',NULL,'{\"result\":{\"id\":1,\"orgId\":1,\"folderId\":1,\"folderUid\":\"top\",\"uid\":\"shared\",\"name\":\"Shared\",\"kind\":1,\"type\":\"text\",\"description\":\"\",\"model\":{\"type\":\"text\"},\"version\":1,\"meta\":{\"folderName\":\"Top\",\"folderUid\":\"top\",\"connectedDashboards\":0,\"created\":\"2026-12-30T02:24:48Z\",\"createdBy\":{\"id\":1,\"name\":\"admin\",\"avatarUrl\":\"/avatar/46d229b033af06a191ff2267bca9ae56\"},\"updated\":\"2026-12-30T02:24:48Z\",\"updatedBy\":{\"id\":1,\"name\":\"admin\",\"avatarUrl\":\"/avatar/46d229b033af06a191ff2267bca9ae56\"}}}}','Shared',''),
(37,1798597488804,'admin','user',1,1,'recorded','127.0.0.1','POST /api/playlists','','efde9de8c5b75b9759a58921b9112cad','playlist','wall',200,'',NULL,'{\"id\":1,\"uid\":\"wall\",\"name\":\"Wall\",\"interval\":\"5m\",\"version\":1,\"items\":[{\"id\":1,\"playlistid\":1,\"type\":\"dashboard_by_uid\",\"title\":\"\",\"value\":\"ovens\",\"order\":1}]}','Wall',''),
(38,1798597491471,'editor','user',2,0,'recorded','127.0.0.1','POST /login','','bf42e40c8efc5753d4a9c25c30fe0ca7','session','',200,'',NULL,NULL,'','');
CREATE TABLE `audit_object` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `event_id` bigint(20) NOT NULL,
  `object_kind` varchar(40) NOT NULL,
  `object_key` varchar(190) NOT NULL,
  `object_name` varchar(255) NOT NULL,
  `change_kind` varchar(20) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `audit_object_event` (`event_id`),
  KEY `audit_object_key` (`object_key`)
) ENGINE=InnoDB AUTO_INCREMENT=15 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `audit_object` VALUES
(1,8,'folder','top','Top','created'),
(2,9,'folder','inner','Inner','created'),
(3,17,'data-source','p','P','created'),
(4,24,'data-source','made-up','Made up','created'),
(5,25,'contact-point','mail','bakers','created'),
(6,26,'contact-point','hook','hook','created'),
(7,27,'template','short','short','created'),
(8,28,'mute-timing','always','always','created'),
(9,29,'policies','','','changed'),
(10,30,'silence','03de2840-00af-4c7b-8b9a-cd740f4adbc1','repair','created'),
(11,31,'alert-rule','hot','Oven is hot','created'),
(12,31,'alert-rule','gone','Gone','created'),
(13,32,'alert-rule','gone','Gone','deleted'),
(14,36,'library-element','shared','Shared','created');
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
(1,'6821405b8bfe8831','schema','4','00bff218-bb62-44c0-839a-e778d08cd344',1798597486300),
(2,'aba4f6d7d1005a2b','node','00bff218-bb62-44c0-839a-e778d08cd344','00bff218-bb62-44c0-839a-e778d08cd344',1798597486310),
(3,'ab589c75bb4f97f3','permission','user 2','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488592),
(4,'07c51d858026f20a','permission','user 2','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488600),
(5,'a9b81d34685d5af1','team','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488611),
(6,'a97ff96f00592a8e','folder','top','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488620),
(7,'6b152d6f29a3a900','folder','inner','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488625),
(8,'64ef005746b9d158','permission','folder 1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488633),
(9,'8185012154d6093a','dashboard','ovens 0 1 1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488639),
(10,'651c05c194babcfe','dashboard','ovens 0 1 2','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488647),
(11,'076cbfa3811623c1','permission','dashboard 1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488652),
(12,'906def99de30bd13','star','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488659),
(13,'9ed39fafc299a9a4','preference','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488663),
(14,'11dd9d0d44c52031','preference','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488668),
(15,'a9860e739229977d','preference','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488676),
(16,'ef27ce24203ad8f8','datasource','p','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488681),
(17,'03c4d243d84baa01','datasource','made-up','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488731),
(18,'a4144464f726a315','alert_config','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488737),
(19,'208963277c77fc1d','alert_config','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488740),
(20,'76c5fa690f17a684','alert_config','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488748),
(21,'bff295099ae7bc94','alert_config','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488751),
(22,'529e4bcb68865c43','alert_config','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488757),
(23,'5c6e928538e58dbd','alert_rule','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488770),
(24,'a332a207e73f8b34','alert_rule','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488785),
(25,'1b897f1a003325f0','public_dashboard','1','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488789),
(26,'1f5360386c98d7a4','playlist','wall','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597488806),
(27,'66c580039be33bb3','node','00bff218-bb62-44c0-839a-e778d08cd344','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597491529),
(28,'0076132050e23e2c','node','00bff218-bb62-44c0-839a-e778d08cd344','00bff218-bb62-44c0-839a-e778d08cd344/1',1798597491538);
CREATE TABLE `cluster_event_seq` (
  `one` smallint(6) NOT NULL,
  `last_id` bigint(20) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `cluster_event_seq` VALUES
(1,28);
CREATE TABLE `cluster_expectation` (
  `one` smallint(6) NOT NULL,
  `nodes` int(11) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `cluster_finding` (
  `id` varchar(190) NOT NULL,
  `since` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `cluster_handled_check` (
  `name` varchar(40) NOT NULL,
  `login` varchar(190) NOT NULL,
  `note` mediumtext NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `cluster_history` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `happened_at` bigint(20) NOT NULL,
  `kind` varchar(40) NOT NULL,
  `node` varchar(190) NOT NULL,
  `subject` varchar(190) NOT NULL,
  `detail` mediumtext NOT NULL,
  `detail_translation` mediumtext DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `cluster_history_age` (`happened_at`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `cluster_history` VALUES
(1,1798597486299,'schema-made','recorded','','4',NULL),
(2,1798597486310,'node-joined','recorded','','0.3.0',NULL),
(3,1798597491537,'node-left','recorded','','',NULL);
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
('active-users',1798598748379,0,0,0,'',''),
('alert-groups',1798598568379,0,0,0,'',''),
('alert-messages',1798598508379,0,0,0,'',''),
('alert-rule-versions',1798598088379,0,0,0,'',''),
('alert-states',1798597788378,0,0,0,'',''),
('audit-log',1798598268379,0,0,0,'',''),
('cluster-events',1798597548375,0,0,0,'',''),
('cluster-history',1798597668375,0,0,0,'',''),
('dashboard-alerts',1798597548379,0,0,0,'',''),
('dashboard-versions',1798597968376,0,0,0,'',''),
('gone-nodes',1798597608375,0,0,0,'',''),
('identity-conflicts',1798597728375,0,0,0,'',''),
('login-throttles',1798597908376,0,0,0,'',''),
('oauth-tokens',1798598088379,0,0,0,'',''),
('query-history',1798598388379,0,0,0,'',''),
('self-metrics',1798598088379,0,0,0,'',''),
('session-notices',1798597848375,0,0,0,'',''),
('sessions',1798597788375,0,0,0,'',''),
('short-urls',1798598328379,0,0,0,'',''),
('snapshots',1798598628379,0,0,0,'',''),
('trash',1798598148379,0,0,0,'','');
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
('provisioning','',1,1798597488361,0,'recorded');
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
  `joined_at` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`node_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `cluster_node` VALUES
('00bff218-bb62-44c0-839a-e778d08cd344',1,'recorded','recorded','127.0.0.1:17245',4,'0.3.0','gone',1798597486309,1798597491537,1,27,'{\"security.secret_key\":\"80d09f91466f5f909ebbdf827530a66426c2f092692ff52b2633e2b1f2a75ef4\",\"provisioning_files\":\"2a971d18c26fb319\",\"time_zone_data\":\"c2d555bfa1148cd6\"}','{\"schema\":4,\"url\":\"http://127.0.0.1:17245/\",\"settings\":\"0b8cc21991f5a2d3\",\"load\":{\"requestsPerSecond\":0,\"p50Ms\":1,\"p95Ms\":14.2,\"queue\":0,\"rssBytes\":47026176,\"cpu\":0,\"sessions\":0,\"sockets\":1},\"shards\":0,\"evaluates\":true,\"licence\":{\"state\":\"none\",\"version\":0,\"jti\":\"\",\"host\":\"recorded.example\"},\"outage\":{},\"restartable\":true,\"publicUrl\":\"\",\"network\":{},\"shuttingDown\":true,\"findings\":[]}','','left',1798597486309);
CREATE TABLE `cluster_node_config` (
  `node_id` varchar(36) NOT NULL,
  `settings` mediumtext NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`node_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `cluster_task` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `kind` varchar(20) NOT NULL,
  `state` varchar(20) NOT NULL,
  `login` varchar(190) NOT NULL,
  `started_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `revision` bigint(20) NOT NULL,
  `detail` mediumtext NOT NULL,
  PRIMARY KEY (`id`),
  KEY `cluster_task_state` (`state`,`kind`,`started_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `compatibility` (
  `one` smallint(6) NOT NULL,
  `is_legacy` smallint(6) NOT NULL,
  `ignores_pending` smallint(6) NOT NULL DEFAULT 0,
  `splits_groups_at_spaces` smallint(6) NOT NULL DEFAULT 0,
  `reports_version_10` smallint(6) NOT NULL DEFAULT 0,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `compatibility` VALUES
(1,0,0,0,0);
CREATE TABLE `content_change` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `kind` smallint(6) NOT NULL,
  `object_id` bigint(20) NOT NULL,
  `uid` varchar(80) NOT NULL,
  `folder_uid` varchar(40) NOT NULL,
  `title` mediumtext NOT NULL,
  `version` bigint(20) NOT NULL,
  `seq` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `created_by` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `updated_by` bigint(20) NOT NULL,
  `is_deletion` smallint(6) NOT NULL,
  `is_restricted` smallint(6) NOT NULL,
  `note` mediumtext NOT NULL,
  `data` mediumtext NOT NULL,
  PRIMARY KEY (`id`),
  KEY `content_change_seq` (`org_id`,`kind`,`seq`),
  KEY `content_change_object` (`kind`,`object_id`,`version`),
  KEY `content_change_age` (`updated_at`),
  KEY `content_change_uid` (`org_id`,`kind`,`uid`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `content_change` VALUES
(1,1,1,1,'top','','Top',1,1,1798597488619,1,1798597488619,1,0,0,'',''),
(2,1,1,2,'inner','top','Inner',1,2,1798597488624,1,1798597488624,1,0,0,'',''),
(3,1,3,1,'wall','','Wall',1,5,1798597488805,1,1798597488805,1,0,0,'5m','[{\"type\":\"dashboard_by_uid\",\"value\":\"ovens\",\"title\":\"\"}]');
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
(1,5);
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
(1,1,'ff5GdN7o9mSmK3',1,1,'L','','{\"type\":\"query\",\"field\":\"f\",\"target\":{}}');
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
  KEY `dashboard_changed` (`org_id`,`changed_seq`),
  KEY `dashboard_folder` (`org_id`,`folder_uid`,`title`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `dashboard` VALUES
(1,1,'ovens','inner','Öfen 烤箱 🥖','[\"a\",\"b\"]',2,4,1798597488638,1,1798597488646,1);
CREATE TABLE `dashboard_alert` (
  `dashboard_id` bigint(20) NOT NULL,
  `panel_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `rule_uid` varchar(40) NOT NULL,
  `settings` mediumtext NOT NULL,
  `basis` bigint(20) NOT NULL,
  PRIMARY KEY (`dashboard_id`,`panel_id`),
  KEY `dashboard_alert_rule` (`org_id`,`rule_uid`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `dashboard_alert_search` (
  `org_id` bigint(20) NOT NULL,
  `changed_seq` bigint(20) NOT NULL,
  `dashboard_id` bigint(20) NOT NULL,
  PRIMARY KEY (`org_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `dashboard_provisioning` (
  `dashboard_id` bigint(20) NOT NULL,
  `provider` varchar(190) NOT NULL,
  `external_id` varchar(500) NOT NULL,
  `checksum` char(64) NOT NULL,
  `allows_changes` smallint(6) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `missing_since` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`dashboard_id`),
  KEY `dashboard_provisioning_provider` (`provider`),
  KEY `dashboard_provisioning_missing` (`missing_since`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `dashboard_snapshot` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `dashboard_id` bigint(20) NOT NULL,
  `name` varchar(255) NOT NULL,
  `key_hash` char(64) NOT NULL,
  `delete_key_hash` char(64) NOT NULL,
  `sealed_key` mediumblob NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `expires_at` bigint(20) NOT NULL,
  `data` mediumtext NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `dashboard_snapshot_key` (`key_hash`),
  UNIQUE KEY `dashboard_snapshot_delete_key` (`delete_key_hash`),
  KEY `dashboard_snapshot_org` (`org_id`,`id`,`expires_at`,`user_id`),
  KEY `dashboard_snapshot_expiry` (`expires_at`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `dashboard_snapshot` VALUES
(1,1,1,1,'Taken','99341d56cc28805370b9f449c044a4cf00a1e7eb003362116c814fd96899c55c','acef9c11c51f765bc71d967c80f6fe9b69d07f9c841428a703b0d1e9561d97ba',0x0100000000000000011152E340D2E6172459AA78C6656EFE7FB747C3A956D97F92C8D51DFB04B649641A,1798597488792,3375397488792,'{\"uid\":\"ovens\",\"title\":\"Öfen 烤箱 🥖\",\"tags\":[\"a\",\"b\"],\"panels\":[{\"id\":1,\"type\":\"stat\",\"title\":\"it\'s \\\\ \\\"hot\\\"\"}]}');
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
  `changed_seq` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `dashboard_version_number` (`dashboard_id`,`version`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `dashboard_version` VALUES
(1,1,1,0,0,1798597488639,1,'Initial save','{\"id\":1,\"version\":1,\"uid\": \"ovens\", \"title\": \"\\u00d6fen \\u70e4\\u7bb1 \\ud83e\\udd56\", \"tags\": [\"a\", \"b\"], \"panels\": [{\"id\": 1, \"type\": \"stat\", \"title\": \"it\'s \\\\ \\\"hot\\\"\"}]}',3),
(2,1,2,1,0,1798597488647,1,'again','{\"id\":1,\"version\":2,\"uid\": \"ovens\", \"title\": \"\\u00d6fen \\u70e4\\u7bb1 \\ud83e\\udd56\", \"tags\": [\"a\", \"b\"], \"panels\": [{\"id\": 1, \"type\": \"stat\", \"title\": \"it\'s \\\\ \\\"hot\\\"\"}], \"refresh\": \"1m\"}',4);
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
(1,1,1,0x010000000000000000B8CFED6A86FFE56494DF71FCA7CB29BC0B18F44CB103548DFF68FA4AE95268F57AED4B44CEE481328FEB41F95806235D6138B13EAEA15EFAD4AE52C8,1798597488680);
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
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `data_source` VALUES
(1,1,'p','P','prometheus','proxy','http://127.0.0.1:9','','',0,'',0,0,'{\"httpHeaderName1\":\"X-Tenant\"}',1,0,1798597488681,1798597488681),
(2,1,'made-up','Made up','testdata','proxy','','','',0,'',0,0,'{}',1,0,1798597488722,1798597488722);
CREATE TABLE `data_source_secret` (
  `data_source_id` bigint(20) NOT NULL,
  `name` varchar(190) NOT NULL,
  `sealed` mediumblob NOT NULL,
  PRIMARY KEY (`data_source_id`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `data_source_secret` VALUES
(1,'httpHeaderValue1',0x010000000000000001CA9855B6ABE5C4CB5331FD578D46FB63FD9F109ED973BDE80C623238C74E0F99180F350F19AECC59FD);
CREATE TABLE `database_move` (
  `one` smallint(6) NOT NULL,
  `move_id` varchar(8) NOT NULL,
  `state` varchar(10) NOT NULL,
  `sealed_url` mediumblob DEFAULT NULL,
  `report` mediumtext NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `database_move` VALUES
(1,'','',NULL,'',0);
CREATE TABLE `database_timeline` (
  `one` smallint(6) NOT NULL,
  `started_at` bigint(20) NOT NULL,
  `commits_lost_at` bigint(20) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `database_timeline` VALUES
(1,1798597486268,0);
CREATE TABLE `deleted_org` (
  `id` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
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
  `title_number` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  UNIQUE KEY `folder_uid` (`org_id`,`uid`),
  UNIQUE KEY `folder_numbered_title` (`org_id`,`parent_uid`,`title`,`title_number`),
  KEY `folder_changed` (`org_id`,`changed_seq`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `folder` VALUES
(1,1,'top','','Top','',1,1,1798597488619,1,1798597488619,1,0),
(2,1,'inner','top','Inner','',1,2,1798597488624,1,1798597488624,1,0);
CREATE TABLE `identity_conflict` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `method` varchar(100) NOT NULL,
  `subject_hash` char(64) NOT NULL,
  `subject` mediumtext NOT NULL,
  `login` varchar(190) NOT NULL,
  `email` varchar(190) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `stable_id` varchar(100) NOT NULL DEFAULT '',
  PRIMARY KEY (`id`),
  UNIQUE KEY `identity_conflict_subject` (`method`,`subject_hash`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `identity_group` (
  `user_id` bigint(20) NOT NULL,
  `method` varchar(100) NOT NULL,
  `group_hash` varchar(64) NOT NULL,
  PRIMARY KEY (`user_id`,`method`,`group_hash`),
  KEY `identity_group_hash` (`group_hash`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `import_record` (
  `origin` varchar(40) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `kind` varchar(30) NOT NULL,
  `record_key` varchar(190) NOT NULL,
  `name` varchar(190) NOT NULL,
  `local_key` varchar(255) NOT NULL,
  `theirs` varchar(20) NOT NULL,
  `ours` varchar(20) NOT NULL,
  PRIMARY KEY (`org_id`,`origin`,`kind`,`record_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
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
  KEY `invitation_org` (`org_id`,`created_at`),
  KEY `invitation_age` (`created_at`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `invitation` VALUES
(1,1,'H24x29FnHOdJXpplqUliTx0YveSHAcmz','guest@example.org','','Viewer',1,1798597488719,NULL);
CREATE TABLE `library_connection` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `element_uid` varchar(40) NOT NULL,
  `dashboard_id` bigint(20) NOT NULL,
  `dashboard_version` int(11) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `library_connection_dashboard` (`dashboard_id`,`element_uid`),
  KEY `library_connection_element` (`org_id`,`element_uid`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `library_element` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `folder_id` bigint(20) NOT NULL,
  `name` varchar(255) NOT NULL,
  `sort_name` varchar(255) NOT NULL,
  `kind` smallint(6) NOT NULL,
  `type` varchar(255) NOT NULL,
  `description` mediumtext NOT NULL,
  `version` int(11) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `created_by` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `updated_by` bigint(20) NOT NULL,
  `model` mediumtext NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `library_element_uid` (`org_id`,`uid`),
  UNIQUE KEY `library_element_name` (`org_id`,`folder_id`,`name`,`kind`),
  KEY `library_element_order` (`org_id`,`sort_name`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `library_element` VALUES
(1,1,'shared',1,'Shared','shared',1,'text','',1,1798597488801,1,1798597488801,1,'{\"type\":\"text\"}');
CREATE TABLE `licence` (
  `one` smallint(6) NOT NULL,
  `version` bigint(20) NOT NULL,
  `token` mediumtext NOT NULL,
  `issued_at` bigint(20) NOT NULL,
  `newest_issued_at` bigint(20) NOT NULL,
  `latest_time` bigint(20) NOT NULL,
  `installed_at` bigint(20) NOT NULL,
  `installed_by` varchar(190) NOT NULL,
  `next_token` mediumtext DEFAULT NULL,
  `next_installed_by` varchar(190) NOT NULL DEFAULT '',
  `next_issued_at` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `licence` VALUES
(1,0,'',0,0,0,0,'',NULL,'',0);
CREATE TABLE `licence_history` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `happened_at` bigint(20) NOT NULL,
  `act` varchar(20) NOT NULL,
  `actor` mediumtext NOT NULL,
  `licence_id` mediumtext NOT NULL,
  `customer` mediumtext NOT NULL,
  `url` mediumtext NOT NULL,
  `valid_until` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `licence_rename` (
  `licence_key` char(64) NOT NULL,
  `renamed_at` bigint(20) NOT NULL,
  PRIMARY KEY (`licence_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `licence_usage` (
  `day_no` bigint(20) NOT NULL,
  `active_users` bigint(20) NOT NULL,
  PRIMARY KEY (`day_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `live_message` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `origin` varchar(60) NOT NULL,
  `body` mediumtext NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `live_message` VALUES
(1,'7ba5b86a-9982-428f-ab1d-d2d7c84a4a44','7ba5b86a-9982-428f-ab1d-d2d7c84a4a44\nalert-states	1 {\"ruleUid\":\"hot\",\"node\":\"recorded\",\"transitions\":[{\"ruleUid\":\"hot\",\"fingerprint\":\"81802aecbab42f66\",\"labels\":{\"alertname\":\"Oven is hot\",\"cost\":\"$$ high\",\"grafana_folder\":\"Top/Inner\",\"oven\":\"left\",\"value\":\"250\"},\"at\":1798597482000,\"from\":\"Normal\",\"to\":\"Alerting\",\"reason\":\"\",\"value\":\"[ var=\'A\' labels={oven=left} value=250 ], [ var=\'B\' labels={oven=left} value=1 ]\"}],\"more\":0}\n',1798597491073);
CREATE TABLE `login_throttle` (
  `bucket` char(44) NOT NULL,
  `failures` int(11) NOT NULL,
  `window_until` bigint(20) NOT NULL,
  `next_try_at` bigint(20) NOT NULL,
  PRIMARY KEY (`bucket`),
  KEY `login_throttle_age` (`window_until`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `move_change` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `table_name` varchar(64) NOT NULL,
  `row_key` mediumtext NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `move_fence` (
  `one` smallint(6) NOT NULL,
  `is_closed` smallint(6) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `move_fence` VALUES
(1,0);
CREATE TABLE `name_change` (
  `one` smallint(6) NOT NULL,
  `mark` varchar(40) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `name_change` VALUES
(1,'nVUUpw7SAHJVAk');
CREATE TABLE `oauth_grant` (
  `uid` varchar(40) NOT NULL,
  `provider` varchar(100) NOT NULL,
  `subject_hash` char(64) NOT NULL,
  `sid_hash` char(64) NOT NULL,
  `tokens` mediumblob NOT NULL,
  `expires_at` bigint(20) DEFAULT NULL,
  `refresh_at` bigint(20) DEFAULT NULL,
  `claim` bigint(20) NOT NULL,
  `failing_since` bigint(20) DEFAULT NULL,
  `created_at` bigint(20) NOT NULL,
  `wait_from` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`uid`),
  KEY `oauth_grant_subject` (`subject_hash`),
  KEY `oauth_grant_sid` (`sid_hash`)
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
  KEY `object_grant_team` (`team_id`,`org_id`),
  KEY `object_grant_grantee` (`org_id`,`user_id`,`team_id`,`kind`,`object_id`),
  KEY `object_grant_role` (`org_id`,`role`)
) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `object_grant` VALUES
(1,1,'folder',1,0,1,'',2,1798597488633,1798597488633),
(2,1,'folder',1,0,0,'Viewer',0,1798597488633,1798597488633),
(3,1,'folder',1,0,0,'Editor',0,1798597488633,1798597488633),
(4,1,'dashboard',1,2,0,'',4,1798597488652,1798597488652);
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
  `viewers_query` smallint(6) NOT NULL DEFAULT 1,
  PRIMARY KEY (`id`),
  UNIQUE KEY `org_name` (`name`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `org` VALUES
(1,'Main Org.','','','','','','',1798597486301,1798597486301,1),
(2,'Second','','','','','','',1798597488520,1798597488520,1);
CREATE TABLE `org_origin` (
  `origin` varchar(40) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  PRIMARY KEY (`origin`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `org_user` (
  `org_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `role` varchar(10) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `sync_method` varchar(100) NOT NULL DEFAULT '',
  PRIMARY KEY (`user_id`,`org_id`),
  KEY `org_user_org` (`org_id`,`user_id`),
  KEY `org_user_updated` (`updated_at`),
  KEY `org_user_role` (`org_id`,`role`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `org_user` VALUES
(1,1,'Admin',1798597486302,1798597486302,''),
(2,1,'Admin',1798597488520,1798597488520,''),
(1,2,'Editor',1798597488587,1798597488591,''),
(2,2,'Viewer',1798597488600,1798597488600,''),
(1,3,'Viewer',1798597488691,1798597488691,'');
CREATE TABLE `password_reset` (
  `code_hash` char(64) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `invited_email` varchar(190) DEFAULT NULL,
  PRIMARY KEY (`code_hash`),
  KEY `password_reset_user` (`user_id`),
  KEY `password_reset_age` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `playlist` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `name` varchar(255) NOT NULL,
  `shown_for` varchar(40) NOT NULL,
  `items` mediumtext NOT NULL,
  `version` int(11) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `changed_seq` bigint(20) NOT NULL DEFAULT 0,
  `created_by` bigint(20) NOT NULL DEFAULT 0,
  `updated_by` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  UNIQUE KEY `playlist_uid` (`org_id`,`uid`),
  KEY `playlist_name` (`org_id`,`name`,`id`),
  KEY `playlist_changed` (`org_id`,`changed_seq`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `playlist` VALUES
(1,1,'wall','Wall','5m','[{\"type\":\"dashboard_by_uid\",\"value\":\"ovens\",\"title\":\"\"}]',1,1798597488805,1798597488805,5,1,1);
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
  UNIQUE KEY `preference_owner` (`org_id`,`user_id`,`team_id`),
  KEY `preference_home` (`home_dashboard_id`),
  KEY `preference_user` (`user_id`),
  KEY `preference_team` (`team_id`,`org_id`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `preference` VALUES
(1,1,1,0,'dark',0,'','','','{}','{}',1798597488663),
(2,1,0,1,'',0,'utc','','','{}','{}',1798597488668),
(3,1,0,0,'',1,'','','','{}','{}',1798597488676);
CREATE TABLE `provisioning_state` (
  `one` smallint(6) NOT NULL,
  `files_hash` char(64) NOT NULL,
  `has_deleted` smallint(6) NOT NULL,
  `applied_at` bigint(20) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `provisioning_state` VALUES
(1,'5b0dc298021701b5574c03dc537f7bfefff58fea32ec025165a94a5eeca95cc1',1,1798597488368);
CREATE TABLE `prunable_source` (
  `data_source_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  PRIMARY KEY (`data_source_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `public_dashboard` (
  `dashboard_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `token_hash` char(64) NOT NULL,
  `sealed_token` mediumblob NOT NULL,
  `is_enabled` smallint(6) NOT NULL,
  `shows_annotations` smallint(6) NOT NULL,
  `selects_time` smallint(6) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `created_by` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `updated_by` bigint(20) NOT NULL,
  PRIMARY KEY (`dashboard_id`),
  UNIQUE KEY `public_dashboard_uid` (`org_id`,`uid`),
  UNIQUE KEY `public_dashboard_token` (`token_hash`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `public_dashboard` VALUES
(1,1,'public','3eb1bd439947eb762998e566ccc2e099c791118b2f40579cc4f7da2b5061b7f9',0x010000000000000001AA5A0F3118AADB93C273D9F17D74D6E02A5D76D388952869727F54D8EA3F5D15FCB5151AD13BF043DAD5B949B1FCCC4FD3A77CEED415039722D82FBA,1,0,0,1798597488789,1,1798597488789,1);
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
  KEY `query_history_age` (`is_starred`,`created_at`),
  KEY `query_history_user` (`user_id`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `query_history` VALUES
(1,1,1,'6EoPWKleLSBQNy','p',1798597488808,'','[{\"expr\":\"up\"}]',1);
CREATE TABLE `quota` (
  `org_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `target` varchar(40) NOT NULL,
  `allowed` bigint(20) NOT NULL,
  PRIMARY KEY (`org_id`,`user_id`,`target`),
  KEY `quota_user` (`user_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `quota` VALUES
(1,0,'dashboard',77);
CREATE TABLE `report` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `org_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `definition` mediumtext NOT NULL,
  `state` varchar(10) NOT NULL,
  `next_run_at` bigint(20) DEFAULT NULL,
  `version` int(11) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `report_org` (`org_id`,`id`),
  KEY `report_due` (`next_run_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `report_attempt` (
  `nkey` char(52) NOT NULL,
  `fence` int(11) NOT NULL,
  `attempt` int(11) NOT NULL,
  `node` varchar(60) NOT NULL,
  `armed_at` bigint(20) NOT NULL,
  `ended_at` bigint(20) DEFAULT NULL,
  `outcome` varchar(12) NOT NULL,
  `detail` mediumtext NOT NULL,
  `reason` mediumtext DEFAULT NULL,
  PRIMARY KEY (`nkey`,`fence`,`attempt`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `report_outbox` (
  `nkey` char(52) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `group_id` varchar(32) NOT NULL DEFAULT '',
  `integration_uid` varchar(40) NOT NULL,
  `seq` bigint(20) NOT NULL,
  `delivery` char(3) NOT NULL DEFAULT 'alo',
  `payload` mediumtext NOT NULL,
  `receipt` mediumtext DEFAULT NULL,
  `state` varchar(10) NOT NULL,
  `owner` varchar(60) NOT NULL DEFAULT '',
  `fence` int(11) NOT NULL DEFAULT 0,
  `lease_ms` int(11) NOT NULL DEFAULT 0,
  `lease_until` bigint(20) NOT NULL DEFAULT 0,
  `attempt` int(11) NOT NULL DEFAULT 0,
  `amb` int(11) NOT NULL DEFAULT 0,
  `available_at` bigint(20) NOT NULL,
  `decided_at` bigint(20) NOT NULL,
  `decided_by` varchar(190) NOT NULL,
  `finished_at` bigint(20) DEFAULT NULL,
  `last_error` mediumtext NOT NULL,
  `incomplete` smallint(6) NOT NULL DEFAULT 0,
  PRIMARY KEY (`nkey`),
  KEY `report_outbox_report` (`integration_uid`,`decided_at`),
  KEY `report_outbox_due` (`state`,`available_at`),
  KEY `report_outbox_org` (`org_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `resource_metadata` (
  `kind` smallint(6) NOT NULL,
  `object_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `revision` bigint(20) NOT NULL,
  `labels` mediumtext NOT NULL,
  `annotations` mediumtext NOT NULL,
  PRIMARY KEY (`kind`,`object_id`),
  KEY `resource_metadata_org` (`org_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `schema_state` (
  `one` smallint(6) NOT NULL,
  `cluster_id` char(32) NOT NULL,
  `expanded` int(11) NOT NULL,
  `contracted` int(11) NOT NULL,
  `key_check` varchar(190) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `schema_state` VALUES
(1,'16d556fb9eba48e386256c804597dc62',4,3,'80d09f91466f5f909ebbdf827530a66426c2f092692ff52b2633e2b1f2a75ef4');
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
(1,'expand',1,'f88e365807993dd3f07c10bd006667169aeb2c38c0e51d47cd58c09cf5b894e9','done',2,'recorded',1798597486012),
(1,'expand',10,'55c12e9885bf04bb16f5d35694966d8c6700ab4783d32f084dffab5a442661b8','done',7,'recorded',1798597486021),
(1,'expand',15,'ae8af1f1ef4334abf83931fcdf10e67b5fb2baefd9ae74bf2b1efaee6b6b3dde','done',6,'recorded',1798597486029),
(1,'expand',16,'6cc0888f5d9d9aee7ab0d005718cf18a6ecd3641a94e72d048c1185a056f579d','done',1,'recorded',1798597486031),
(1,'expand',20,'cbdb964d3af4e8b3c96b12b3392a9d2c896b3f46fbcfbe91d2d436a79dc6c174','done',4,'recorded',1798597486036),
(1,'expand',21,'b3ee3bd01e5be87f99142f8ef0e5f9557bb93399e84e20f72bf4ad7d9c509e96','done',6,'recorded',1798597486044),
(1,'expand',22,'545273cbdaa4f8eee19d94ef28c0584bf104b5774e791c60083ff8dd656edacc','done',5,'recorded',1798597486054),
(1,'expand',23,'ebda875d4ea9e7dfbfb14262e169c8889b1fbfdf4ce43882b97a3a0d5543fbf3','done',4,'recorded',1798597486060),
(1,'expand',24,'efb46fa1022ad64b418d77a0ccd69c7967ec97c64c68db17451d3cbf9c107721','done',4,'recorded',1798597486064),
(1,'expand',25,'9eb87d1d8d506883efa7ab9a31a63e4acb6fced859c8ec266efd703329c4bc87','done',4,'recorded',1798597486069),
(1,'expand',26,'16286b9bf0f1402917770062b755d59ca5da4df1acdf656c5e873597d14adad0','done',2,'recorded',1798597486072),
(1,'expand',27,'718a3e263aaa416b9fea41c6397855ea24ab1d3296c78a145684c553dfbbafc5','done',2,'recorded',1798597486076),
(1,'expand',28,'8ac531e010b9ee9a4714d2ca4df1e112014c6c3f53f30355f7690a68e7275d74','done',3,'recorded',1798597486079),
(1,'expand',30,'edf036db435b61f475858acd7363c65cc75e69c236766d7d25b64fcf2ea825d0','done',15,'recorded',1798597486115),
(1,'expand',40,'327db93725c64219831597ca6f09acf4ad5dbb884d3c92cdde34b457701d71c6','done',4,'recorded',1798597486119),
(1,'expand',50,'0e65a7f83f63704b6bd5d1062a8e6f4825eef51c0c817d9c85e316f9f99ebbfe','done',1,'recorded',1798597486120),
(1,'expand',60,'1bc5bcbfe706e873e3937c1a3d15a15bf9b3950b9c03f56fdc3d5cb39514484f','done',2,'recorded',1798597486121),
(1,'expand',61,'b40dfeeaa99500b6304a1bc1ee0ad0e4490227385d1a685bdd5622365576a9ba','done',2,'recorded',1798597486123),
(1,'expand',70,'e123aa16bbf8352971e24dc5e66794b6c87107462e8c22ca66b27089d97be466','done',1,'recorded',1798597486124),
(1,'expand',71,'4b81b97e09bfba9a7ecb2826879b74b84069a502d13013fa49cfca37abda6ef6','done',1,'recorded',1798597486125),
(1,'expand',72,'52d3526f40649a0343c628de09671efc50c4857751c5b33e1550cab13b1da717','done',4,'recorded',1798597486128),
(1,'expand',73,'4f42218ae94c9fe571f43c69fe708ff99fd917f95a663a9ab27e828bf9e033ec','done',3,'recorded',1798597486130),
(1,'expand',74,'a3fa77ed1f1d7c80db16853268c3414e0d1db9255f19ef04d14f436615431b4c','done',3,'recorded',1798597486132),
(1,'expand',90,'128d3e3a728190011f90dcd58326a69c5e08ea9085dc992c14852e0da928c853','done',1,'recorded',1798597486133),
(1,'expand',91,'735ae0a6ac3020d6a7853e387dab0bb0fb2271125e02971cd0a56d883c2e633e','done',1,'recorded',1798597486134),
(1,'expand',92,'d2ea852ec5b5e09a5aadb670d5879bf4efb9938be6da414187b13cd7d82603f3','done',3,'recorded',1798597486136),
(1,'expand',95,'e03794147f77b4978f805e48cae8a32dc9554f857c122a24d5c99283e7a3db30','done',1,'recorded',1798597486137),
(2,'expand',1,'6c4ea655bc110fa9d37830db8935fed12ba6c5f881bc1e30d175e1f44deae78a','done',2,'recorded',1798597486141),
(2,'expand',10,'f5094c302ae3df49722d85c96d3a7ef8a6e05ea780063f1fabf247f0bf1bf530','done',28,'recorded',1798597486157),
(2,'expand',20,'f85d66a2cd871a64f8b8d3907fc46a5c222fe98145eb6badd848d56d749e4e7c','done',2,'recorded',1798597486159),
(2,'expand',21,'c8029a4bd141cebdd941475fe3ded1c56768fbf2866358fbbeb845ea18efcc56','done',2,'recorded',1798597486160),
(2,'expand',50,'8883b34317a5c11e7eb3c786fc5f3d8658833a212cb4ec4c4dd9bc72f647d70e','done',7,'recorded',1798597486165),
(2,'expand',60,'bbdef1f70357c73a9e346ffc0ef8fdccacfbdbf47e1dafac50bbd5b17e0294c0','done',1,'recorded',1798597486166),
(2,'expand',70,'d4d2e628c5e0530fa319cad977f5314244a5d3327836d91babf23faccfa5cf5c','done',10,'recorded',1798597486172),
(2,'expand',80,'54232d40d925024a10c7dfbe2500e131e1d18a567f84065a35719fe3eeed4955','done',2,'recorded',1798597486174),
(2,'expand',90,'80cfed2b56e01781323355574950ac30cd65c53a5a320d902873464a94d5e1b0','done',3,'recorded',1798597486176),
(2,'expand',91,'4a649473ac886fafb5a162a458da62752cc2b601c906dc3d00ace1a5a8b61465','done',4,'recorded',1798597486179),
(2,'expand',100,'cd084a38c5db451594a07d55076b6027c134a0a025522bc6c7a9727787a1a7f4','done',7,'recorded',1798597486183),
(2,'expand',110,'3bfdba782eb78158a671e424f32bea924d57e53344f6fca22683253ae617172b','done',20,'recorded',1798597486194),
(2,'expand',120,'6c9966a3ffb0e450d14324d4d845bfe1e6b146d999d8ca3dac6dc8299b30b9a2','done',8,'recorded',1798597486199),
(2,'expand',121,'9993def3dfdf9dea3e4b72ba2b6a6f39107d88fc9c7a5257d7f734d73f52c281','done',7,'recorded',1798597486204),
(2,'expand',122,'c207ceaf9cf7d25a80801e6653f892399dc0d2581b9a242d89724401e2b93225','done',11,'recorded',1798597486210),
(2,'expand',140,'3603b7aa7cc17a9186288b97c1dae4bbcf10f63e98c5f103050d3da844b56c73','done',12,'recorded',1798597486218),
(2,'expand',150,'793d16edd9ae9d1e22bf43c7bf4634e588915f5d7a3720d060cefa772c3a997c','done',6,'recorded',1798597486222),
(2,'expand',170,'9791ead0343c7e7dc798118fc71339cd33a55a1c6d46e00828c098df70a0b313','done',3,'recorded',1798597486224),
(2,'expand',200,'2e50104f6fabed5863e6cb0f5dc8b664860d580f05d5048ab2fd27cc4e7fca67','done',1,'recorded',1798597486225),
(2,'expand',210,'07a1c36a3ace58f64ff7c42357a1004b918ddfd7e8c492bc8348fbd137881354','done',5,'recorded',1798597486228),
(3,'expand',1,'befd2c5fbad7c2cb58758d6b998508e837d479f5e753bc4cf36ae345fc5a12e1','done',2,'recorded',1798597486231),
(3,'expand',2,'332e2c18039d3e9546f66b51e7ae468fff04b69698e7ae0e74cd5449fd1f9f2e','done',1,'recorded',1798597486232),
(3,'expand',30,'9441cb03d5a0afe2cbae1cdbdb4725d40f8cc6a8376067782eaef008d29853b0','done',2,'recorded',1798597486233),
(3,'expand',60,'25a3d383e5e77a30b2063e5934c630320ba3a8eab8e99cc7e555713ac06a1bbc','done',1,'recorded',1798597486234),
(3,'expand',70,'80b87e10f32bcba7f016d8da53a4f0a6d3bbc70aa3b5490e0f4d0aedfe2e10d5','done',6,'recorded',1798597486238),
(3,'expand',71,'0b28b3aacd808df2389fe7f4ecd961ede80a919666cdb21a4f3ed014ac5b9c5c','done',1,'recorded',1798597486239),
(3,'expand',101,'98d978f98e0ca7dfc422ed37f0e1bc379262d2a2aa6af275ca55b082887fdd48','done',7,'recorded',1798597486244),
(3,'expand',120,'cff5e2c5c6f27af6a894bc76ba536e5e36489184a538518988e0fef6a80a3f1d','done',8,'recorded',1798597486249),
(3,'expand',150,'0aff09cf48fae1929b6bb89542dd27f14fb8ed7fd1545e1d11769e925dfb6be7','done',2,'recorded',1798597486251),
(3,'expand',200,'d35b0f4e5784a7a5a6054178b77ee88ff0df1b8da38b3a693cc31cea2e543b49','done',17,'recorded',1798597486261),
(3,'expand',210,'e31cb45df93b9b516d5ec8c29b37f5d31617cf0e1eb54b39d284c3fff925afcb','done',1,'recorded',1798597486262),
(4,'expand',1,'308d06e268a88380d39a9760212361f932a3bafc37b08e959726e29aed3cca78','done',2,'recorded',1798597486264),
(4,'expand',20,'653c875461818cf2cd160554817ea0cf74703a03c5a4a1c4c30dc418d78b07c2','done',4,'recorded',1798597486267),
(4,'expand',30,'6745fde68ac58c4afe4ada7189ab16f40cad6ab7e1001a897777da4cec68d71e','done',4,'recorded',1798597486270),
(4,'expand',40,'5808f7525a89ad9a063f62d0bab5805c416947b8c151cf2d2b151a29fb4b9974','done',4,'recorded',1798597486272),
(4,'expand',100,'21adf6314d968d388627a0ee44989745c1436be1e6c414b351cea37547077d1d','done',11,'recorded',1798597486279),
(4,'expand',130,'9cf89ec43842b5c5f8a81d7c5b7abe1b9712be7d27398bbdde5cc7e3969946ef','done',3,'recorded',1798597486281),
(4,'expand',140,'975613c34ead5c60b58e540df41e47342f38d934f81d1f72615e92f087f7ee21','done',2,'recorded',1798597486282),
(4,'expand',150,'726e66de4378e0f996a5ece0efb88acddf4f77a230e89fff88995f25747c9ec5','done',1,'recorded',1798597486284),
(4,'expand',160,'881c62c384e1f48b45db4d16eeabd29cd20b7c8692381cbb79e59be3f6734cc3','done',1,'recorded',1798597486285),
(4,'expand',170,'9bcdea89c6b0976dca5a94bd74821b010aed0b7bf584f46d7ec659dc4ce20842','done',1,'recorded',1798597486286),
(4,'expand',180,'7105d3c511f3cbca5ff773932611d79945e471b82541cd73e15921b6715222cf','done',2,'recorded',1798597486287),
(4,'expand',190,'978282ebe3c6157a827ba67a8f296016481eab663141c0dff34c9370bf6a78b0','done',1,'recorded',1798597486288),
(4,'expand',200,'49c10466cf423bec8859a27db0dec9aa6c08b09eedc80560691227f9120c9216','done',1,'recorded',1798597486290),
(4,'expand',210,'8336670525bbc03bc690c1f13fab2a77f8bf641f1a5c8344406d2685a26acca5','done',3,'recorded',1798597486292),
(4,'expand',220,'31a6eea135e010d93ebc842ad7f4b179d6c986fd5fd3a1b176321380b3e10111','done',4,'recorded',1798597486295),
(4,'expand',260,'9d7ccb3b6f44fd6c0f24614065f936cae6fb61c7a78ef97ebae94c54a69ebeef','done',3,'recorded',1798597486297),
(4,'expand',261,'fb64647f60125717149b6b40867ffcabc304bde158583823cfcd9a47a1150b91','done',1,'recorded',1798597486298);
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
  PRIMARY KEY (`id`),
  KEY `session_notice_user` (`user_id`)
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
(1,1,'Xrk15g6blYjNrB','d/ovens',1,1798597488721,0);
CREATE TABLE `sign_in_attempt` (
  `key_hash` char(64) NOT NULL,
  `report` mediumtext DEFAULT NULL,
  `expires_at` bigint(20) NOT NULL,
  PRIMARY KEY (`key_hash`),
  KEY `sign_in_attempt_expiry` (`expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `sign_in_code` (
  `code_hash` char(64) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `grant_uid` varchar(40) DEFAULT NULL,
  PRIMARY KEY (`code_hash`),
  KEY `sign_in_code_age` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `sign_in_setting` (
  `provider` varchar(100) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `settings` mediumblob NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`provider`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `source_choice` (
  `dashboard_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `choices` mediumtext NOT NULL,
  PRIMARY KEY (`dashboard_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `star` (
  `user_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `dashboard_id` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`user_id`,`org_id`,`dashboard_id`),
  KEY `star_dashboard` (`org_id`,`dashboard_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `star` VALUES
(1,1,1,1798597488659);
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
  UNIQUE KEY `team_uid` (`org_id`,`uid`),
  KEY `team_updated` (`updated_at`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `team` VALUES
(1,'SJGlHTWER5Ow3x',1,'Night','',1798597488603,1798597488603);
CREATE TABLE `team_group` (
  `team_id` bigint(20) NOT NULL,
  `group_id` varchar(700) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  PRIMARY KEY (`team_id`,`group_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `team_member` (
  `org_id` bigint(20) NOT NULL,
  `team_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `permission` smallint(6) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `is_external` smallint(6) NOT NULL DEFAULT 0,
  `sync_method` varchar(100) NOT NULL DEFAULT '',
  PRIMARY KEY (`team_id`,`user_id`),
  KEY `team_member_user` (`user_id`,`org_id`),
  KEY `team_member_created` (`created_at`),
  KEY `team_member_org` (`org_id`,`team_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `team_member` VALUES
(1,1,1,4,1798597488603,0,''),
(1,1,2,0,1798597488611,0,'');
CREATE TABLE `trash_item` (
  `kind` smallint(6) NOT NULL,
  `object_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `folder_id` bigint(20) NOT NULL,
  `viewer_right` smallint(6) NOT NULL,
  `editor_right` smallint(6) NOT NULL,
  `tags` mediumtext NOT NULL,
  PRIMARY KEY (`kind`,`object_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `trash_library_element` (
  `id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `folder_id` bigint(20) NOT NULL,
  `name` varchar(255) NOT NULL,
  `sort_name` varchar(255) NOT NULL,
  `kind` smallint(6) NOT NULL,
  `type` varchar(255) NOT NULL,
  `description` mediumtext NOT NULL,
  `version` int(11) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `created_by` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `updated_by` bigint(20) NOT NULL,
  `model` mediumtext NOT NULL,
  PRIMARY KEY (`folder_id`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `trash_public_dashboard` (
  `dashboard_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `uid` varchar(40) NOT NULL,
  `token_hash` char(64) NOT NULL,
  `sealed_token` mediumblob NOT NULL,
  `is_enabled` smallint(6) NOT NULL,
  `shows_annotations` smallint(6) NOT NULL,
  `selects_time` smallint(6) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `created_by` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `updated_by` bigint(20) NOT NULL,
  PRIMARY KEY (`dashboard_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `trash_rule` (
  `kind` smallint(6) NOT NULL,
  `object_id` bigint(20) NOT NULL,
  `rule_id` bigint(20) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  PRIMARY KEY (`kind`,`object_id`,`rule_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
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
  `sign_in_method` varchar(100) NOT NULL DEFAULT '',
  PRIMARY KEY (`id`),
  UNIQUE KEY `user_account_uid` (`uid`),
  KEY `user_account_kind` (`is_service_account`,`login`),
  KEY `user_account_admin` (`is_admin`),
  KEY `user_account_updated` (`updated_at`),
  KEY `user_account_org` (`org_id`,`is_service_account`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `user_account` VALUES
(1,'SbEBAJS8D1ntPC','admin','admin@localhost','admin','$argon2id$v=19$m=19456,t=2,p=1$EsuWSI+U22/oYPiguCDCoA$bvwbvOYBaLXmT9wzdwlFx4PmGociWfuK2/aug9JqjSc',1,1,0,0,'',0,1798597486301,1798597486301,1798597488516,''),
(2,'1nHRv2AQWtUgMF','editor','editor@example.org','','$argon2id$v=19$m=19456,t=2,p=1$J2clJSgBbxXOiQj/48NncA$FVoJh4Kef6uegJFpIqgLr652VIAzIer4roHQ1Of/W9s',1,0,0,0,'',0,1798597488587,1798597488587,1798597491470,''),
(3,'R8s8l5zHLzCyNf','sa-1-robot','','robot',NULL,1,0,0,1,'',0,1798597488691,1798597488691,NULL,'');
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
CREATE TABLE `user_identity` (
  `method` varchar(100) NOT NULL,
  `subject_hash` char(64) NOT NULL,
  `subject` mediumtext NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `disabled_by_sync` smallint(6) NOT NULL DEFAULT 0,
  `sync_hash` varchar(64) NOT NULL DEFAULT '',
  `created_at` bigint(20) NOT NULL,
  `synced_at` bigint(20) NOT NULL DEFAULT 0,
  `stable_id` varchar(100) NOT NULL DEFAULT '',
  `is_marked_disabled` smallint(6) NOT NULL DEFAULT 0,
  PRIMARY KEY (`method`,`subject_hash`),
  KEY `user_identity_user` (`user_id`),
  KEY `user_identity_stable` (`stable_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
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
  `writes_until` bigint(20) DEFAULT NULL,
  `write_reason` varchar(500) DEFAULT NULL,
  `grant_uid` varchar(40) DEFAULT NULL,
  `refresh_at` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `user_session_sid` (`sid_hash`),
  KEY `user_session_user` (`user_id`,`revoked_at`),
  KEY `user_session_age` (`rotated_at`),
  KEY `user_session_grant` (`grant_uid`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `user_session` VALUES
(1,'7accaed6656042c4cfcc888057f2d960d8a870e3238edebde348277ed15e1af0',2,1,1798597491470,1798597491470,NULL,1798597491470,NULL,NULL,'127.0.0.1','python-requests/2.28.1',NULL,NULL,NULL,NULL);
