CREATE TABLE `alert_attempt` (
  `nkey` char(52) NOT NULL,
  `fence` int(11) NOT NULL,
  `attempt` int(11) NOT NULL,
  `node` varchar(60) NOT NULL,
  `armed_at` bigint(20) NOT NULL,
  `ended_at` bigint(20) DEFAULT NULL,
  `outcome` varchar(12) NOT NULL,
  `detail` mediumtext NOT NULL,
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
CREATE TABLE `alert_config` (
  `org_id` bigint(20) NOT NULL,
  `version` bigint(20) NOT NULL,
  `config` mediumtext NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `updated_by` varchar(190) NOT NULL,
  PRIMARY KEY (`org_id`,`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_config` VALUES
(1,1,'{\"contactPoints\":[{\"name\":\"grafana-default-email\",\"integrations\":[{\"uid\":\"grafana-default-email\",\"type\":\"email\",\"settings\":{\"addresses\":\"<example@email.com>\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"\"}]},{\"name\":\"bakers\",\"integrations\":[{\"uid\":\"mail\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"api\"}]}],\"policies\":{\"receiver\":\"grafana-default-email\",\"group_by\":[\"grafana_folder\",\"alertname\"]},\"policiesProvenance\":\"\",\"muteTimings\":[],\"templates\":[],\"other\":{}}',1798308722771,'admin'),
(1,2,'{\"contactPoints\":[{\"name\":\"grafana-default-email\",\"integrations\":[{\"uid\":\"grafana-default-email\",\"type\":\"email\",\"settings\":{\"addresses\":\"<example@email.com>\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"\"}]},{\"name\":\"bakers\",\"integrations\":[{\"uid\":\"mail\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"api\"}]},{\"name\":\"hook\",\"integrations\":[{\"uid\":\"hook\",\"type\":\"webhook\",\"settings\":{\"url\":\"http://127.0.0.1:9/\",\"username\":\"u\"},\"secrets\":{\"password\":\"AQAAAAAAAAABN/nO60YLkeHtfSCXwmFZ8zR3jbUHY6/DtAYeqYMdq0PgKzz2kQVg\"},\"tellsResolved\":true,\"provenance\":\"api\"}]}],\"policies\":{\"receiver\":\"grafana-default-email\",\"group_by\":[\"grafana_folder\",\"alertname\"]},\"policiesProvenance\":\"\",\"muteTimings\":[],\"templates\":[],\"other\":{}}',1798308722774,'admin'),
(1,3,'{\"contactPoints\":[{\"name\":\"grafana-default-email\",\"integrations\":[{\"uid\":\"grafana-default-email\",\"type\":\"email\",\"settings\":{\"addresses\":\"<example@email.com>\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"\"}]},{\"name\":\"bakers\",\"integrations\":[{\"uid\":\"mail\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"api\"}]},{\"name\":\"hook\",\"integrations\":[{\"uid\":\"hook\",\"type\":\"webhook\",\"settings\":{\"url\":\"http://127.0.0.1:9/\",\"username\":\"u\"},\"secrets\":{\"password\":\"AQAAAAAAAAABN/nO60YLkeHtfSCXwmFZ8zR3jbUHY6/DtAYeqYMdq0PgKzz2kQVg\"},\"tellsResolved\":true,\"provenance\":\"api\"}]}],\"policies\":{\"receiver\":\"grafana-default-email\",\"group_by\":[\"grafana_folder\",\"alertname\"]},\"policiesProvenance\":\"\",\"muteTimings\":[],\"templates\":[{\"name\":\"short\",\"text\":\"{{ define \\\"short\\\" }}{{ .Status }}{{ end }}\",\"provenance\":\"api\"}],\"other\":{}}',1798308722777,'admin'),
(1,4,'{\"contactPoints\":[{\"name\":\"grafana-default-email\",\"integrations\":[{\"uid\":\"grafana-default-email\",\"type\":\"email\",\"settings\":{\"addresses\":\"<example@email.com>\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"\"}]},{\"name\":\"bakers\",\"integrations\":[{\"uid\":\"mail\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"api\"}]},{\"name\":\"hook\",\"integrations\":[{\"uid\":\"hook\",\"type\":\"webhook\",\"settings\":{\"url\":\"http://127.0.0.1:9/\",\"username\":\"u\"},\"secrets\":{\"password\":\"AQAAAAAAAAABN/nO60YLkeHtfSCXwmFZ8zR3jbUHY6/DtAYeqYMdq0PgKzz2kQVg\"},\"tellsResolved\":true,\"provenance\":\"api\"}]}],\"policies\":{\"receiver\":\"grafana-default-email\",\"group_by\":[\"grafana_folder\",\"alertname\"]},\"policiesProvenance\":\"\",\"muteTimings\":[{\"name\":\"always\",\"intervals\":[{\"weekdays\":[\"sunday:saturday\"]}],\"provenance\":\"api\"}],\"templates\":[{\"name\":\"short\",\"text\":\"{{ define \\\"short\\\" }}{{ .Status }}{{ end }}\",\"provenance\":\"api\"}],\"other\":{}}',1798308722779,'admin'),
(1,5,'{\"contactPoints\":[{\"name\":\"grafana-default-email\",\"integrations\":[{\"uid\":\"grafana-default-email\",\"type\":\"email\",\"settings\":{\"addresses\":\"<example@email.com>\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"\"}]},{\"name\":\"bakers\",\"integrations\":[{\"uid\":\"mail\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"secrets\":{},\"tellsResolved\":true,\"provenance\":\"api\"}]},{\"name\":\"hook\",\"integrations\":[{\"uid\":\"hook\",\"type\":\"webhook\",\"settings\":{\"url\":\"http://127.0.0.1:9/\",\"username\":\"u\"},\"secrets\":{\"password\":\"AQAAAAAAAAABN/nO60YLkeHtfSCXwmFZ8zR3jbUHY6/DtAYeqYMdq0PgKzz2kQVg\"},\"tellsResolved\":true,\"provenance\":\"api\"}]}],\"policies\":{\"receiver\":\"hook\",\"group_by\":[\"alertname\"],\"routes\":[{\"receiver\":\"bakers\",\"object_matchers\":[[\"grafana_folder\",\"=\",\"Inner\"]],\"mute_time_intervals\":[\"always\"]}]},\"policiesProvenance\":\"api\",\"muteTimings\":[{\"name\":\"always\",\"intervals\":[{\"weekdays\":[\"sunday:saturday\"]}],\"provenance\":\"api\"}],\"templates\":[{\"name\":\"short\",\"text\":\"{{ define \\\"short\\\" }}{{ .Status }}{{ end }}\",\"provenance\":\"api\"}],\"other\":{}}',1798308722782,'admin');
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
  PRIMARY KEY (`group_id`),
  KEY `alert_group_due` (`next_flush_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_group` VALUES
('26d3cb48b634d7f6b173f19daf5b7683',1,'931509f0abf5b28c','{\"alertname\":\"Oven is hot\"}',1798308752000,1798308752000,0,'','',0);
CREATE TABLE `alert_group_member` (
  `group_id` char(32) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `rule_uid` varchar(40) NOT NULL,
  `labels_hash` char(16) NOT NULL,
  PRIMARY KEY (`group_id`,`rule_uid`,`labels_hash`),
  KEY `alert_group_member_rule` (`org_id`,`rule_uid`,`labels_hash`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_group_member` VALUES
('26d3cb48b634d7f6b173f19daf5b7683',1,'hot','1570595ab6a2050c');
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
(1,'hot','1570595ab6a2050c','{\"alertname\":\"Oven is hot\",\"cost\":\"$$ high\",\"grafana_folder\":\"Inner\",\"oven\":\"left\",\"value\":\"[ var=\'A\' labels={oven=left} value=250 ], [ var=\'B\' labels={oven=left} value=1 ]\"}','{\"summary\":\"left\"}','Alerting','','[ var=\'A\' labels={oven=left} value=250 ], [ var=\'B\' labels={oven=left} value=1 ]',1798308722000,1798308722000,NULL,1798308722000);
CREATE TABLE `alert_message_rule` (
  `nkey` char(52) NOT NULL,
  `org_id` bigint(20) NOT NULL,
  `rule_uid` varchar(40) NOT NULL,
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
  PRIMARY KEY (`nkey`),
  UNIQUE KEY `alert_outbox_seq` (`group_id`,`integration_uid`,`seq`),
  KEY `alert_outbox_due` (`state`,`available_at`),
  KEY `alert_outbox_lease` (`state`,`lease_until`),
  KEY `alert_outbox_newest` (`org_id`,`decided_at`),
  KEY `alert_outbox_finished` (`finished_at`)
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
  UNIQUE KEY `alert_rule_title` (`org_id`,`folder_uid`,`title`),
  KEY `alert_rule_group` (`org_id`,`folder_uid`,`rule_group`,`group_index`),
  KEY `alert_rule_dashboard` (`org_id`,`dashboard_uid`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_rule` VALUES
(1,1,'hot','inner','ovens',1,10,'Oven is hot',0,1,1,'api','',0,'{\"condition\":\"B\",\"data\":[{\"refId\":\"A\",\"datasourceUid\":\"made-up\",\"queryType\":\"\",\"from\":0,\"to\":0,\"model\":{\"refId\":\"A\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"scenarioId\":\"csv_content\",\"csvContent\":\"oven,heat\\nleft,250\"}},{\"refId\":\"B\",\"datasourceUid\":\"__expr__\",\"queryType\":\"\",\"from\":0,\"to\":0,\"model\":{\"refId\":\"B\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"type\":\"math\",\"expression\":\"$A > 200\"}}],\"forMs\":0,\"keepFiringForMs\":0,\"noDataState\":\"NoData\",\"execErrState\":\"Error\",\"labels\":{\"cost\":\"$$ high\",\"value\":\"{{ $value }}\"},\"annotations\":{\"summary\":\"{{ $labels.oven }}\"},\"other\":{\"missing_series_evals_to_resolve\":3}}',1798308722790,'admin');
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
  PRIMARY KEY (`org_id`,`rule_uid`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_rule_state` VALUES
(1,'hot',1,1,1798308722000,1,5,'ok','',0x00000002789C8B8E0500011500B9);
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
  KEY `alert_rule_version_bin` (`org_id`,`deleted_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_rule_version` VALUES
(2,1,'gone','inner','Inner','ovens',2,10,'Gone',0,1,'api','',0,1798308722790,'{\"condition\":\"B\",\"data\":[{\"refId\":\"A\",\"datasourceUid\":\"made-up\",\"queryType\":\"\",\"from\":0,\"to\":0,\"model\":{\"refId\":\"A\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"scenarioId\":\"csv_content\",\"csvContent\":\"oven,heat\\nleft,250\"}},{\"refId\":\"B\",\"datasourceUid\":\"__expr__\",\"queryType\":\"\",\"from\":0,\"to\":0,\"model\":{\"refId\":\"B\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"type\":\"math\",\"expression\":\"$A > 200\"}}],\"forMs\":0,\"keepFiringForMs\":0,\"noDataState\":\"NoData\",\"execErrState\":\"Error\",\"labels\":{\"cost\":\"$$ high\",\"value\":\"{{ $value }}\"},\"annotations\":{\"summary\":\"{{ $labels.oven }}\"},\"other\":{\"missing_series_evals_to_resolve\":3}}','admin',1798308722794,'admin');
CREATE TABLE `alert_shard` (
  `shard` smallint(6) NOT NULL,
  `owner` varchar(60) NOT NULL,
  `epoch` bigint(20) NOT NULL,
  `lease_until` bigint(20) NOT NULL,
  `evaluated_to` bigint(20) NOT NULL,
  PRIMARY KEY (`shard`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_shard` VALUES
(0,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(1,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(2,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(3,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(4,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(5,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(6,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(7,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(8,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(9,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(10,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(11,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(12,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(13,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(14,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(15,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(16,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(17,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(18,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(19,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(20,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(21,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(22,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(23,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(24,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(25,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(26,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(27,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(28,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(29,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(30,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(31,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(32,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(33,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(34,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(35,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(36,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(37,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(38,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(39,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(40,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(41,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(42,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(43,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(44,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(45,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(46,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(47,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(48,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(49,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(50,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(51,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(52,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(53,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(54,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(55,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(56,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(57,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(58,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(59,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(60,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(61,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(62,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0),
(63,'b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1,1798308723517,0);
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
  PRIMARY KEY (`id`),
  KEY `alert_silence_active` (`org_id`,`ends_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `alert_silence` VALUES
('1324ab1f-4dca-4660-8c0c-f0ca7147170c',1,'[{\"name\":\"grafana_folder\",\"value\":\"Inner\",\"isRegex\":false,\"isEqual\":true}]',1798308722784,4070908800000,'admin','repair',1798308722785,'',NULL);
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
(1,'hot','1570595ab6a2050c',1798308722000,'Normal','Alerting','','[ var=\'A\' labels={oven=left} value=250 ], [ var=\'B\' labels={oven=left} value=1 ]','{\"alertname\":\"Oven is hot\",\"cost\":\"$$ high\",\"grafana_folder\":\"Inner\",\"oven\":\"left\",\"value\":\"[ var=\'A\' labels={oven=left} value=250 ], [ var=\'B\' labels={oven=left} value=1 ]\"}','');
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
(1,1,1,0,1,1700000000000,1700000000000,'lit','[\"fire\"]','{}',1798308722802,1798308722802);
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
  PRIMARY KEY (`id`),
  UNIQUE KEY `api_token_hash` (`hash`),
  UNIQUE KEY `api_token_name` (`org_id`,`name`),
  KEY `api_token_owner` (`service_account_id`),
  KEY `api_token_account` (`org_id`,`service_account_id`,`name`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `api_token` VALUES
(1,1,3,'token','863f981017591955762a2a3c0782b54700c6ec86f64494f9b767396c1d1b4445','None',1798308722756,NULL,NULL,NULL),
(2,1,0,'key','e8f0bcacd5b11552f7168bd958575f4432e231b0b9a489c39085990a1a53bbdf','Viewer',1798308722758,NULL,NULL,NULL);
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
  PRIMARY KEY (`id`),
  KEY `audit_event_age` (`created_at`),
  KEY `audit_event_actor` (`actor`,`id`),
  KEY `audit_event_object` (`object_key`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=39 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `audit_event` VALUES
(1,1798308722449,'provisioning','provisioning',0,0,'recorded','','apply the files','','','provisioning','',200,'',NULL,NULL),
(2,1798308722618,'admin','user',1,1,'recorded','127.0.0.1','POST /api/orgs','','b562714f873d806daddc23ad8c956e1a','organisation','2',200,'',NULL,'{\"id\":2,\"name\":\"Second\",\"address\":{\"address1\":\"\",\"address2\":\"\",\"city\":\"\",\"zipCode\":\"\",\"state\":\"\",\"country\":\"\"}}'),
(3,1798308722623,'admin','user',1,1,'recorded','127.0.0.1','POST /api/admin/users','','2c5c1e5a858cef64806834e5d34680b7','user','2',200,'',NULL,'{\"id\":2,\"uid\":\"J9k94x2GXj5wAk\",\"email\":\"editor@example.org\",\"name\":\"\",\"login\":\"editor\",\"theme\":\"\",\"orgId\":1,\"isGrafanaAdmin\":false,\"isDisabled\":false,\"isExternal\":false,\"authLabels\":[],\"updatedAt\":\"2026-12-26T18:12:02.687Z\",\"createdAt\":\"2026-12-26T18:12:02.687Z\",\"avatarUrl\":\"/avatar/35336164c5c2d10e8de84e3c6ecf6259\"}'),
(4,1798308722690,'admin','user',1,1,'recorded','127.0.0.1','PATCH /api/org/users/2','','ce913770200949bcbdfe3a4e7cfc6bb8','user','2',200,'','[{\"orgId\":1,\"name\":\"Main Org.\",\"role\":\"Viewer\"}]','[{\"orgId\":1,\"name\":\"Main Org.\",\"role\":\"Editor\"}]'),
(5,1798308722696,'admin','user',1,1,'recorded','127.0.0.1','POST /api/orgs/2/users','','7980b117d7c7c5a3d0a489da6d43759e','user','2',200,'',NULL,'[{\"orgId\":1,\"name\":\"Main Org.\",\"role\":\"Editor\"},{\"orgId\":2,\"name\":\"Second\",\"role\":\"Viewer\"}]'),
(6,1798308722701,'admin','user',1,1,'recorded','127.0.0.1','POST /api/teams','','d8e653ce42168fcabe510e0df1cc413d','team','1',200,'',NULL,'{\"id\":1,\"uid\":\"s1Ll6SUjBYHZfV\",\"orgId\":1,\"name\":\"Night\",\"email\":\"\",\"externalUID\":\"\",\"isProvisioned\":false,\"avatarUrl\":\"/avatar/023ce9b09c5534957717305fee7ed8f2\",\"memberCount\":1,\"permission\":0,\"accessControl\":null}'),
(7,1798308722704,'admin','user',1,1,'recorded','127.0.0.1','POST /api/teams/1/members','','24207ab50ed732f86cefcb60ca927abc','team','1',200,'',NULL,'{\"userId\":2}'),
(8,1798308722706,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders','','0c0f0953d6e9fb55a99b9f62fbe19bc8','folder','top',200,'',NULL,'{\"id\":1,\"uid\":\"top\",\"orgId\":1,\"title\":\"Top\",\"url\":\"/dashboards/f/top/top\",\"hasAcl\":false,\"canSave\":true,\"canEdit\":true,\"canAdmin\":true,\"canDelete\":true,\"createdBy\":\"admin\",\"created\":\"2026-12-26T18:12:02Z\",\"updatedBy\":\"admin\",\"updated\":\"2026-12-26T18:12:02Z\",\"version\":1}'),
(9,1798308722714,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders','','06e96545ef7eb358046edd5dbf385c29','folder','inner',200,'',NULL,'{\"id\":2,\"uid\":\"inner\",\"orgId\":1,\"title\":\"Inner\",\"url\":\"/dashboards/f/inner/inner\",\"hasAcl\":false,\"canSave\":true,\"canEdit\":true,\"canAdmin\":true,\"canDelete\":true,\"createdBy\":\"admin\",\"created\":\"2026-12-26T18:12:02Z\",\"updatedBy\":\"admin\",\"updated\":\"2026-12-26T18:12:02Z\",\"version\":1,\"parentUid\":\"top\",\"parents\":[{\"id\":1,\"uid\":\"top\",\"title\":\"Top\",\"url\":\"/dashboards/f/top/top\"}]}'),
(10,1798308722717,'admin','user',1,1,'recorded','127.0.0.1','POST /api/folders/top/permissions','','bd6643fc2e1e0873ab52ffe8779d7f99','folder','top',200,'','[{\"created\":\"0001-01-01T00:00:00Z\",\"updated\":\"0001-01-01T00:00:00Z\",\"userId\":0,\"userLogin\":\"\",\"userEmail\":\"\",\"userAvatarUrl\":\"\",\"teamId\":0,\"teamEmail\":\"\",\"teamAvatarUrl\":\"\",\"team\":\"\",\"userUid\":\"\",\"teamUid\":\"\",\"role\":\"Viewer\",\"permission\":1,\"permissionName\":\"View\",\"isFolder\":true,\"inherited\":false,\"folderId\":1,\"uid\":\"top\",\"title\":\"Top\",\"slug\":\"top\",\"url\":\"/dashboards/f/top/top\"},{\"created\":\"0001-01-01T00:00:00Z\",\"updated\":\"0001-01-01T00:00:00Z\",\"userId\":0,\"userLogin\":\"\",\"userEmail\":\"\",\"userAvatarUrl\":\"\",\"teamId\":0,\"teamEmail\":\"\",\"teamAvatarUrl\":\"\",\"team\":\"\",\"userUid\":\"\",\"teamUid\":\"\",\"role\":\"Editor\",\"permission\":2,\"permissionName\":\"Edit\",\"isFolder\":true,\"inherited\":false,\"folderId\":1,\"uid\":\"top\",\"title\":\"Top\",\"slug\":\"top\",\"url\":\"/dashboards/f/top/top\"}]','[{\"created\":\"2026-12-26T18:12:02Z\",\"updated\":\"2026-12-26T18:12:02Z\",\"userId\":0,\"userLogin\":\"\",\"userEmail\":\"\",\"userAvatarUrl\":\"\",\"teamId\":1,\"teamEmail\":\"\",\"teamAvatarUrl\":\"\",\"team\":\"Night\",\"userUid\":\"\",\"teamUid\":\"s1Ll6SUjBYHZfV\",\"permission\":2,\"permissionName\":\"Edit\",\"isFolder\":true,\"inherited\":false,\"folderId\":1,\"uid\":\"top\",\"title\":\"Top\",\"slug\":\"top\",\"url\":\"/dashboards/f/top/top\"}]'),
(11,1798308722724,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/db','','d930fe74ee5c915b5934190c5e3c2e89','dashboard','ovens',200,'',NULL,'{\"version\":1,\"title\":\"Öfen 烤箱 🥖\",\"folderUid\":\"inner\"}'),
(12,1798308722726,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/db','','91ca934a018d1ee75ea6c2eb072f34da','dashboard','ovens',200,'','{\"version\":1}','{\"version\":2,\"title\":\"Öfen 烤箱 🥖\",\"folderUid\":\"inner\"}'),
(13,1798308722728,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/uid/ovens/permissions','','d60cdc838f1e8e52a860c7eb92a6c7a5','dashboard','ovens',200,'','[]','[{\"created\":\"2026-12-26T18:12:02Z\",\"updated\":\"2026-12-26T18:12:02Z\",\"userId\":2,\"userLogin\":\"editor\",\"userEmail\":\"editor@example.org\",\"userAvatarUrl\":\"\",\"teamId\":0,\"teamEmail\":\"\",\"teamAvatarUrl\":\"\",\"team\":\"\",\"userUid\":\"J9k94x2GXj5wAk\",\"teamUid\":\"\",\"permission\":4,\"permissionName\":\"Admin\",\"isFolder\":false,\"inherited\":false,\"dashboardId\":1,\"uid\":\"ovens\",\"title\":\"Öfen 烤箱 🥖\",\"slug\":\"ofen\",\"url\":\"/d/ovens/ofen\"}]'),
(14,1798308722735,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/user/preferences','','6dc6b29709778fc0fc8ec7149ca96009','preferences','',200,'','{\"theme\":\"\"}','{\"theme\":\"dark\"}'),
(15,1798308722738,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/teams/1/preferences','','1b1725ae67c724f11b6fc1ac02471879','team','1',200,'','{\"timezone\":\"\"}','{\"timezone\":\"utc\"}'),
(16,1798308722741,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/org/preferences','','7f0544cb04910b8e895c770aa961272f','organisation','',200,'','{\"homeDashboardId\":0,\"homeDashboardUID\":\"\"}','{\"homeDashboardId\":1,\"homeDashboardUID\":\"ovens\"}'),
(17,1798308722743,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources','','a71fce24fec37109a6cbe5b9526e3b63','data-source','p',200,'',NULL,'{\"id\":1,\"uid\":\"p\",\"orgId\":1,\"name\":\"P\",\"type\":\"prometheus\",\"typeLogoUrl\":\"public/img/datasource.svg\",\"access\":\"proxy\",\"url\":\"http://127.0.0.1:9\",\"user\":\"\",\"database\":\"\",\"basicAuth\":false,\"isDefault\":false,\"jsonData\":{\"httpHeaderName1\":\"X-Tenant\"},\"readOnly\":false,\"basicAuthUser\":\"\",\"withCredentials\":false,\"version\":1,\"secureJsonFields\":{\"httpHeaderValue1\":true}}'),
(18,1798308722748,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources/uid/p/correlations','','0af0a872722face9f61bce11afb3e144','data-source','p',200,'','[]','[{\"uid\":\"LzS2Uu9hQXacmH\",\"sourceUID\":\"p\",\"targetUID\":\"p\",\"label\":\"L\",\"description\":\"\",\"config\":{\"type\":\"query\",\"field\":\"f\",\"target\":{}}}]'),
(19,1798308722751,'admin','user',1,1,'recorded','127.0.0.1','POST /api/serviceaccounts','','4d8a186b2472e486f3deb709f25b47b7','service-account','3',201,'',NULL,'{\"id\":3,\"uid\":\"Y2NSgGTkTJZwMr\",\"name\":\"robot\",\"login\":\"sa-1-robot\",\"orgId\":1,\"isDisabled\":false,\"isExternal\":false,\"role\":\"Viewer\",\"tokens\":0,\"avatarUrl\":\"/avatar/f07b9e616673da732ab697cfc5dff2ef\",\"createdAt\":\"2026-12-26T18:12:02.751Z\",\"updatedAt\":\"2026-12-26T18:12:02.751Z\",\"teams\":[]}'),
(20,1798308722754,'admin','user',1,1,'recorded','127.0.0.1','POST /api/serviceaccounts/3/tokens','','19e50268e644243fb52048129bc62f99','service-account','3',200,'','[]','[{\"id\":1,\"name\":\"token\",\"created\":\"2026-12-26T18:12:02.756Z\",\"lastUsedAt\":null,\"expiration\":null,\"secondsUntilExpiration\":0,\"hasExpired\":false,\"isRevoked\":false}]'),
(21,1798308722757,'admin','user',1,1,'recorded','127.0.0.1','POST /api/auth/keys','','488eb570c0a5f95b9b03bed0d63285a9','api-key','2',200,'',NULL,NULL),
(22,1798308722759,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/orgs/1/quotas/dashboard','','f5b7ca1740631a963783319af918fcee','organisation','1',200,'','[{\"org_id\":1,\"target\":\"dashboard\",\"limit\":100,\"used\":1}]','[{\"org_id\":1,\"target\":\"dashboard\",\"limit\":77,\"used\":1}]'),
(23,1798308722763,'admin','user',1,1,'recorded','127.0.0.1','POST /api/org/invites','','e4c4c6e47451d3d0d05c3d7558bc626e','invitation','',200,'',NULL,NULL),
(24,1798308722767,'admin','user',1,1,'recorded','127.0.0.1','POST /api/datasources','','7d0db7bbaba647d7b35ff2dd87df4a53','data-source','made-up',200,'',NULL,'{\"id\":2,\"uid\":\"made-up\",\"orgId\":1,\"name\":\"Made up\",\"type\":\"testdata\",\"typeLogoUrl\":\"public/img/datasource.svg\",\"access\":\"proxy\",\"url\":\"\",\"user\":\"\",\"database\":\"\",\"basicAuth\":false,\"isDefault\":false,\"jsonData\":{},\"readOnly\":false,\"basicAuthUser\":\"\",\"withCredentials\":false,\"version\":1,\"secureJsonFields\":{}}'),
(25,1798308722770,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/contact-points','','12590f0590ce2ea2519e3bff6daac20f','contact-point','mail',202,'','[]','[{\"uid\":\"mail\",\"name\":\"bakers\",\"type\":\"email\",\"settings\":{\"addresses\":\"a@example.org;b@example.org\"},\"disableResolveMessage\":false,\"provenance\":\"api\"}]'),
(26,1798308722773,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/contact-points','','eef91dbe2311a24df507c909f5182c12','contact-point','hook',202,'','[]','[{\"uid\":\"hook\",\"name\":\"hook\",\"type\":\"webhook\",\"settings\":{\"password\":\"[hidden]\",\"url\":\"http://127.0.0.1:9/\",\"username\":\"u\"},\"disableResolveMessage\":false,\"provenance\":\"api\"}]'),
(27,1798308722776,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/templates/short','','58a8399c7d4f169e971f20e185566330','template','short',202,'',NULL,'{\"name\":\"short\",\"template\":\"{{ define \\\"short\\\" }}{{ .Status }}{{ end }}\",\"version\":\"0e664766f4cf0cb2\",\"provenance\":\"api\"}'),
(28,1798308722779,'admin','user',1,1,'recorded','127.0.0.1','POST /api/v1/provisioning/mute-timings','','ab255d9ff9352dc9f64a101cd0facaa7','mute-timing','always',201,'',NULL,'{\"version\":\"6783d25a1a2d19d6\",\"name\":\"always\",\"time_intervals\":[{\"weekdays\":[\"sunday:saturday\"]}],\"provenance\":\"api\"}'),
(29,1798308722782,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/policies','','e229c8173bad60431b2f9dd5aaa83238','policies','',202,'','{\"receiver\":\"grafana-default-email\",\"group_by\":[\"grafana_folder\"]}','{\"receiver\":\"hook\",\"group_by\":[],\"routes\":[{\"receiver\":\"bakers\",\"object_matchers\":[[\"grafana_folder\",\"=\",\"Inner\"]],\"mute_time_intervals\":[\"always\"]}],\"provenance\":\"api\"}'),
(30,1798308722784,'admin','user',1,1,'recorded','127.0.0.1','POST /api/alertmanager/grafana/api/v2/silences','','b7a7a0650c9f2bbd055c733b0d41644b','silence','1324ab1f-4dca-4660-8c0c-f0ca7147170c',202,'',NULL,'{\"id\":\"1324ab1f-4dca-4660-8c0c-f0ca7147170c\",\"status\":{\"state\":\"active\"},\"updatedAt\":\"2026-12-26T18:12:02Z\",\"comment\":\"repair\",\"createdBy\":\"admin\",\"startsAt\":\"2026-12-26T18:12:02Z\",\"endsAt\":\"2099-01-01T00:00:00Z\",\"matchers\":[{\"name\":\"grafana_folder\",\"value\":\"Inner\",\"isRegex\":false,\"isEqual\":true}]}'),
(31,1798308722787,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/folder/inner/rule-groups/ovens','','e0352b69c2c73f7794a189b20a4b14fb','rule-group','inner',200,'',NULL,'{\"title\":\"ovens\",\"folderUid\":\"inner\",\"interval\":10,\"rules\":[{\"id\":1,\"uid\":\"hot\",\"orgID\":1,\"folderUID\":\"inner\",\"ruleGroup\":\"ovens\",\"title\":\"Oven is hot\",\"condition\":\"B\",\"data\":[{\"refId\":\"A\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"made-up\",\"model\":{\"refId\":\"A\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"scenarioId\":\"csv_content\",\"csvContent\":\"oven,heat\\nleft,250\"}},{\"refId\":\"B\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"__expr__\",\"model\":{\"refId\":\"B\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"type\":\"math\",\"expression\":\"$A > 200\"}}],\"updated\":\"2026-12-26T18:12:02Z\",\"noDataState\":\"NoData\",\"execErrState\":\"Error\",\"for\":\"0s\",\"annotations\":{\"summary\":\"{{ $labels.oven }}\"},\"labels\":{\"cost\":\"$$ high\",\"value\":\"{{ $value }}\"},\"provenance\":\"api\",\"isPaused\":false,\"missing_series_evals_to_resolve\":3},{\"id\":2,\"uid\":\"gone\",\"orgID\":1,\"folderUID\":\"inner\",\"ruleGroup\":\"ovens\",\"title\":\"Gone\",\"condition\":\"B\",\"data\":[{\"refId\":\"A\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"made-up\",\"model\":{\"refId\":\"A\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"scenarioId\":\"csv_content\",\"csvContent\":\"oven,heat\\nleft,250\"}},{\"refId\":\"B\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"__expr__\",\"model\":{\"refId\":\"B\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"type\":\"math\",\"expression\":\"$A > 200\"}}],\"updated\":\"2026-12-26T18:12:02Z\",\"noDataState\":\"NoData\",\"execErrState\":\"Error\",\"for\":\"0s\",\"annotations\":{\"summary\":\"{{ $labels.oven }}\"},\"labels\":{\"cost\":\"$$ high\",\"value\":\"{{ $value }}\"},\"provenance\":\"api\",\"isPaused\":false,\"missing_series_evals_to_resolve\":3}]}'),
(32,1798308722792,'admin','user',1,1,'recorded','127.0.0.1','PUT /api/v1/provisioning/folder/inner/rule-groups/ovens','','88d461da4275e364ab9a511f1b635dc6','rule-group','inner',200,'','{\"rules\":[{\"id\":2,\"uid\":\"gone\",\"orgID\":1,\"folderUID\":\"inner\",\"ruleGroup\":\"ovens\",\"title\":\"Gone\",\"condition\":\"B\",\"data\":[{\"refId\":\"A\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"made-up\",\"model\":{\"refId\":\"A\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"scenarioId\":\"csv_content\",\"csvContent\":\"oven,heat\\nleft,250\"}},{\"refId\":\"B\",\"queryType\":\"\",\"relativeTimeRange\":{\"from\":0,\"to\":0},\"datasourceUid\":\"__expr__\",\"model\":{\"refId\":\"B\",\"intervalMs\":1000,\"maxDataPoints\":43200,\"type\":\"math\",\"expression\":\"$A > 200\"}}],\"updated\":\"2026-12-26T18:12:02Z\",\"noDataState\":\"NoData\",\"execErrState\":\"Error\",\"for\":\"0s\",\"annotations\":{\"summary\":\"{{ $labels.oven }}\"},\"labels\":{\"cost\":\"$$ high\",\"value\":\"{{ $value }}\"},\"provenance\":\"api\",\"isPaused\":false,\"missing_series_evals_to_resolve\":3}]}','{\"rules\":[]}'),
(33,1798308722796,'admin','user',1,1,'recorded','127.0.0.1','POST /api/dashboards/uid/ovens/public-dashboards','','c8852402e9f19aef6449b98267a93996','public-dashboard','ovens',200,'',NULL,'{\"uid\":\"public\",\"dashboardUid\":\"ovens\",\"accessToken\":\"[hidden]\",\"isEnabled\":true,\"annotationsEnabled\":false,\"timeSelectionEnabled\":false,\"share\":\"public\",\"createdBy\":1,\"updatedBy\":1,\"createdAt\":\"2026-12-26T18:12:02Z\",\"updatedAt\":\"2026-12-26T18:12:02Z\"}'),
(34,1798308722799,'admin','user',1,1,'recorded','127.0.0.1','POST /api/snapshots','','dbb2e707dac72dfb215ff52c87e9d4f6','snapshot','1',200,'',NULL,NULL),
(35,1798308722801,'admin','user',1,1,'recorded','127.0.0.1','POST /api/annotations','','419a23f4554beed14ece1087c2f85576','annotation','1',200,'',NULL,'{\"id\":1,\"alertId\":0,\"alertName\":\"\",\"dashboardId\":1,\"dashboardUID\":\"ovens\",\"panelId\":0,\"userId\":1,\"newState\":\"\",\"prevState\":\"\",\"created\":1798308722802,\"updated\":1798308722802,\"time\":1700000000000,\"timeEnd\":1700000000000,\"text\":\"lit\",\"tags\":[\"fire\"],\"login\":\"admin\",\"email\":\"admin@localhost\",\"avatarUrl\":\"/avatar/46d229b033af06a191ff2267bca9ae56\",\"data\":{}}'),
(36,1798308722804,'admin','user',1,1,'recorded','127.0.0.1','POST /api/library-elements','','2b7ca9800a5b931120f90f386dadf1d1','library-element','shared',200,'',NULL,'{\"result\":{\"id\":1,\"orgId\":1,\"folderId\":1,\"folderUid\":\"top\",\"uid\":\"shared\",\"name\":\"Shared\",\"kind\":1,\"type\":\"text\",\"description\":\"\",\"model\":{\"type\":\"text\"},\"version\":1,\"meta\":{\"folderName\":\"Top\",\"folderUid\":\"top\",\"connectedDashboards\":0,\"created\":\"2026-12-26T18:12:02Z\",\"createdBy\":{\"id\":1,\"name\":\"admin\",\"avatarUrl\":\"/avatar/46d229b033af06a191ff2267bca9ae56\"},\"updated\":\"2026-12-26T18:12:02Z\",\"updatedBy\":{\"id\":1,\"name\":\"admin\",\"avatarUrl\":\"/avatar/46d229b033af06a191ff2267bca9ae56\"}}}}'),
(37,1798308722807,'admin','user',1,1,'recorded','127.0.0.1','POST /api/playlists','','3baa23eb5d7fbd5e9ace6e9d5246c764','playlist','wall',200,'',NULL,'{\"id\":1,\"uid\":\"wall\",\"name\":\"Wall\",\"interval\":\"5m\",\"version\":1,\"items\":[{\"id\":1,\"playlistid\":1,\"type\":\"dashboard_by_uid\",\"title\":\"\",\"value\":\"ovens\",\"order\":1}]}'),
(38,1798308723461,'editor','user',2,0,'recorded','127.0.0.1','POST /login','','d0c041b64b051fec9b4b226b0027b2c1','session','',200,'',NULL,NULL);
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
(1,'f52e8f50a2b80703','schema','2','b2e27013-9c87-470c-83ae-a6b3b1f685a5',1798308720357),
(2,'95f5319548f34317','node','b2e27013-9c87-470c-83ae-a6b3b1f685a5','b2e27013-9c87-470c-83ae-a6b3b1f685a5',1798308720370),
(3,'7367c20afec8261d','permission','user 2','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722695),
(4,'703909f88b44d366','permission','user 2','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722698),
(5,'dc1fafa7c315aa53','team','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722705),
(6,'f29393616e5228c2','folder','top','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722711),
(7,'cc3d4dc262171edb','folder','inner','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722715),
(8,'7f2596ad1f549c51','permission','folder 1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722719),
(9,'2cb5c2c6ef275ded','dashboard','ovens 0 1 1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722724),
(10,'ca16b7705c35a6c2','dashboard','ovens 0 1 2','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722727),
(11,'d34a26d2b9af365e','permission','dashboard 1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722731),
(12,'9ad5e365e10ecef8','star','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722734),
(13,'23f96fa4fb5f3b4c','preference','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722737),
(14,'fb89f85f327c4bba','preference','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722739),
(15,'aa24cb51e419629c','preference','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722742),
(16,'8c6fd8b297e1acac','datasource','p','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722746),
(17,'76a1897d446864df','datasource','made-up','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722768),
(18,'237e015d8ec28f9b','alert_config','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722772),
(19,'dfa0871e7c735727','alert_config','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722775),
(20,'dcba90af9a2bd09d','alert_config','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722777),
(21,'faa361a88cedd642','alert_config','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722780),
(22,'becf8cdfc46b98e0','alert_config','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722783),
(23,'61c7b70d085fe293','alert_rule','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722790),
(24,'eac72cda50f33dd3','alert_rule','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722794),
(25,'0a1d2d690c730992','public_dashboard','1','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722797),
(26,'c8f8f3d3e1c78ab8','playlist','wall','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308722808),
(27,'5b67476af029ebad','node','b2e27013-9c87-470c-83ae-a6b3b1f685a5','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308723521),
(28,'45efdc2164cbe2ab','node','b2e27013-9c87-470c-83ae-a6b3b1f685a5','b2e27013-9c87-470c-83ae-a6b3b1f685a5/1',1798308723533);
CREATE TABLE `cluster_event_seq` (
  `one` smallint(6) NOT NULL,
  `last_id` bigint(20) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `cluster_event_seq` VALUES
(1,28);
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
(1,1798308720356,'schema-made','recorded','','2'),
(2,1798308720370,'node-joined','recorded','','0.1.0'),
(3,1798308723531,'node-left','recorded','','');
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
('active-users',1798309862463,0,0,0,'',''),
('alert-groups',1798309682463,0,0,0,'',''),
('alert-messages',1798309622463,0,0,0,'',''),
('alert-rule-versions',1798309262462,0,0,0,'',''),
('alert-states',1798309022462,0,0,0,'',''),
('audit-log',1798309382462,0,0,0,'',''),
('cluster-events',1798308782461,0,0,0,'',''),
('cluster-history',1798308902462,0,0,0,'',''),
('dashboard-alerts',1798308782463,0,0,0,'',''),
('dashboard-versions',1798309142462,0,0,0,'',''),
('gone-nodes',1798308842461,0,0,0,'',''),
('login-throttles',1798309082462,0,0,0,'',''),
('query-history',1798309502463,0,0,0,'',''),
('self-metrics',1798309322463,0,0,0,'',''),
('session-notices',1798309022462,0,0,0,'',''),
('sessions',1798308962462,0,0,0,'',''),
('short-urls',1798309442462,0,0,0,'',''),
('snapshots',1798309742463,0,0,0,'',''),
('trash',1798309322462,0,0,0,'','');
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
('provisioning','',1,1798308722433,0,'recorded');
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
('b2e27013-9c87-470c-83ae-a6b3b1f685a5',1,'recorded','recorded','127.0.0.1:10595',2,'0.1.0','gone',1798308720369,1798308723530,1,27,'{\"security.secret_key\":\"e8ea1a6faf7e19302596113bca392fe404f3b0ace754a5bb89108de0ab8a1341\",\"server.root_url\":\"17bebdcc8c7231f5\",\"server.request_timeout\":\"5116250037c6ff70\",\"smtp.enabled\":\"4a2cc5e2e546d86f\",\"feature_toggles\":\"4a7d2e2c81673757\",\"live.ha_engine\":\"6e175a923f84ae11\",\"time_zone_data\":\"c2d555bfa1148cd6\",\"auth.login_cookie_name\":\"f2ba92a4e1e5310b\",\"auth.login_maximum_inactive_lifetime_duration\":\"e3cb9151ee9994f5\",\"auth.login_maximum_lifetime_duration\":\"60da641c83fcb713\",\"auth.token_rotation_interval_minutes\":\"0ec8e07cd3882822\",\"unified_alerting.evaluation_mode\":\"5aa5f9fcdaf5a4d1\",\"provisioning_files\":\"2a971d18c26fb319\"}','{\"schema\":2,\"url\":\"http://127.0.0.1:10595/\",\"load\":{\"requestsPerSecond\":0,\"p50Ms\":0.9,\"p95Ms\":5,\"queue\":0,\"rssBytes\":39698432,\"cpu\":0,\"sessions\":0,\"sockets\":1},\"shards\":0,\"evaluates\":true,\"licence\":{\"state\":\"none\",\"version\":0,\"jti\":\"\",\"host\":\"recorded.example\"},\"findings\":[]}','','left');
CREATE TABLE `cluster_node_config` (
  `node_id` varchar(36) NOT NULL,
  `settings` mediumtext NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  PRIMARY KEY (`node_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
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
(1,1,1,1,'top','','Top',1,1,1798308722710,1,1798308722710,1,0,0,'',''),
(2,1,1,2,'inner','top','Inner',1,2,1798308722714,1,1798308722714,1,0,0,'',''),
(3,1,3,1,'wall','','Wall',1,5,1798308722808,1,1798308722808,1,0,0,'5m','[{\"type\":\"dashboard_by_uid\",\"value\":\"ovens\",\"title\":\"\"}]');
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
(1,1,'LzS2Uu9hQXacmH',1,1,'L','','{\"type\":\"query\",\"field\":\"f\",\"target\":{}}');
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
(1,1,'ovens','inner','Öfen 烤箱 🥖','[\"a\",\"b\"]',2,4,1798308722723,1,1798308722726,1);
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
  PRIMARY KEY (`dashboard_id`),
  KEY `dashboard_provisioning_provider` (`provider`)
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
(1,1,1,1,'Taken','99341d56cc28805370b9f449c044a4cf00a1e7eb003362116c814fd96899c55c','acef9c11c51f765bc71d967c80f6fe9b69d07f9c841428a703b0d1e9561d97ba',0x010000000000000001ACF8EE8D769D5341C93A121B5D4C4B4CB31105AC5DCE50EE8ECBE5E98BD6937111,1798308722800,3375108722800,'{\"uid\":\"ovens\",\"title\":\"Öfen 烤箱 🥖\",\"tags\":[\"a\",\"b\"],\"panels\":[{\"id\":1,\"type\":\"stat\",\"title\":\"it\'s \\\\ \\\"hot\\\"\"}]}');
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
(1,1,1,0,0,1798308722723,1,'Initial save','{\"id\":1,\"version\":1,\"uid\": \"ovens\", \"title\": \"\\u00d6fen \\u70e4\\u7bb1 \\ud83e\\udd56\", \"tags\": [\"a\", \"b\"], \"panels\": [{\"id\": 1, \"type\": \"stat\", \"title\": \"it\'s \\\\ \\\"hot\\\"\"}]}',3),
(2,1,2,1,0,1798308722726,1,'again','{\"id\":1,\"version\":2,\"uid\": \"ovens\", \"title\": \"\\u00d6fen \\u70e4\\u7bb1 \\ud83e\\udd56\", \"tags\": [\"a\", \"b\"], \"panels\": [{\"id\": 1, \"type\": \"stat\", \"title\": \"it\'s \\\\ \\\"hot\\\"\"}], \"refresh\": \"1m\"}',4);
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
(1,1,1,0x010000000000000000A79AF6BB4845B5CE16C9A230CD97DDD5F36E125796146239A3C89FAE0167E3B73EBC6953944CDEF2836CA2D2B4D82EF9AE7F59576D4EDCFF844E1F45,1798308722744);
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
(1,1,'p','P','prometheus','proxy','http://127.0.0.1:9','','',0,'',0,0,'{\"httpHeaderName1\":\"X-Tenant\"}',1,0,1798308722745,1798308722745),
(2,1,'made-up','Made up','testdata','proxy','','','',0,'',0,0,'{}',1,0,1798308722768,1798308722768);
CREATE TABLE `data_source_secret` (
  `data_source_id` bigint(20) NOT NULL,
  `name` varchar(190) NOT NULL,
  `sealed` mediumblob NOT NULL,
  PRIMARY KEY (`data_source_id`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `data_source_secret` VALUES
(1,'httpHeaderValue1',0x0100000000000000013112D6E533B853A021BDA2E6E3902124F0980B8196461CF8FE13AD54E4EFAD42FBA3FF40B0E54251D2);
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
(1,1,'top','','Top','',1,1,1798308722710,1,1798308722710,1),
(2,1,'inner','top','Inner','',1,2,1798308722714,1,1798308722714,1);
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
(1,1,'VlZ89RP6dx848Ozp0a7OzGk8kMrag2Dl','guest@example.org','','Viewer',1,1798308722764,NULL);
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
(1,1,'shared',1,'Shared','shared',1,'text','',1,1798308722804,1,1798308722804,1,'{\"type\":\"text\"}');
CREATE TABLE `licence` (
  `one` smallint(6) NOT NULL,
  `version` bigint(20) NOT NULL,
  `token` mediumtext NOT NULL,
  `issued_at` bigint(20) NOT NULL,
  `newest_issued_at` bigint(20) NOT NULL,
  `latest_time` bigint(20) NOT NULL,
  `installed_at` bigint(20) NOT NULL,
  `installed_by` varchar(190) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `licence` VALUES
(1,0,'',0,0,0,0,'');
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
(1,'d8e8d62b-5ab5-4706-ac60-263b7b5fbdf1','d8e8d62b-5ab5-4706-ac60-263b7b5fbdf1\nalert-states	1 {\"ruleUid\":\"hot\",\"node\":\"recorded\",\"transitions\":[{\"ruleUid\":\"hot\",\"fingerprint\":\"1570595ab6a2050c\",\"labels\":{\"alertname\":\"Oven is hot\",\"cost\":\"$$ high\",\"grafana_folder\":\"Inner\",\"oven\":\"left\",\"value\":\"[ var=\'A\' labels={oven=left} value=250 ], [ var=\'B\' labels={oven=left} value=1 ]\"},\"at\":1798308722000,\"from\":\"Normal\",\"to\":\"Alerting\",\"reason\":\"\",\"value\":\"[ var=\'A\' labels={oven=left} value=250 ], [ var=\'B\' labels={oven=left} value=1 ]\"}],\"more\":0}\n',1798308723028);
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
(1,'ZS597rTyiyDf8d');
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
(1,1,'folder',1,0,1,'',2,1798308722719,1798308722719),
(2,1,'folder',1,0,0,'Viewer',0,1798308722719,1798308722719),
(3,1,'folder',1,0,0,'Editor',0,1798308722719,1798308722719),
(4,1,'dashboard',1,2,0,'',4,1798308722731,1798308722731);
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
(1,'Main Org.','','','','','','',1798308720361,1798308720361,1),
(2,'Second','','','','','','',1798308722620,1798308722620,1);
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
  PRIMARY KEY (`user_id`,`org_id`),
  KEY `org_user_org` (`org_id`,`user_id`),
  KEY `org_user_updated` (`updated_at`),
  KEY `org_user_role` (`org_id`,`role`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `org_user` VALUES
(1,1,'Admin',1798308720362,1798308720362),
(2,1,'Admin',1798308722620,1798308722620),
(1,2,'Editor',1798308722688,1798308722694),
(2,2,'Viewer',1798308722697,1798308722697),
(1,3,'Viewer',1798308722751,1798308722751);
CREATE TABLE `password_reset` (
  `code_hash` char(64) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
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
(1,1,'wall','Wall','5m','[{\"type\":\"dashboard_by_uid\",\"value\":\"ovens\",\"title\":\"\"}]',1,1798308722808,1798308722808,5,1,1);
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
(1,1,1,0,'dark',0,'','','','{}','{}',1798308722736),
(2,1,0,1,'',0,'utc','','','{}','{}',1798308722739),
(3,1,0,0,'',1,'','','','{}','{}',1798308722742);
CREATE TABLE `provisioning_state` (
  `one` smallint(6) NOT NULL,
  `files_hash` char(64) NOT NULL,
  `has_deleted` smallint(6) NOT NULL,
  `applied_at` bigint(20) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `provisioning_state` VALUES
(1,'e297983796627a0ef6f0b0a85c0bac734b40b3b60fe864ae920843eb137f32af',1,1798308722448);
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
(1,1,'public','3eb1bd439947eb762998e566ccc2e099c791118b2f40579cc4f7da2b5061b7f9',0x01000000000000000147A270084EB5979C8CC86DFA56153C97A157237484E20663CC913EEC375C340A61CA99062CCCC531797F0047228ED9DD4C1B89889D016B440B8C57D2,1,0,0,1798308722797,1,1798308722797,1);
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
(1,1,1,'vHr7IAmw49xU0X','p',1798308722810,'','[{\"expr\":\"up\"}]',1);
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
(1,'37959c75dac245e69407b5e72abd53a4',2,1,'e8ea1a6faf7e19302596113bca392fe404f3b0ace754a5bb89108de0ab8a1341');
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
(1,'expand',1,'f88e365807993dd3f07c10bd006667169aeb2c38c0e51d47cd58c09cf5b894e9','done',2,'recorded',1798308719981),
(1,'expand',10,'55c12e9885bf04bb16f5d35694966d8c6700ab4783d32f084dffab5a442661b8','done',7,'recorded',1798308719995),
(1,'expand',15,'ae8af1f1ef4334abf83931fcdf10e67b5fb2baefd9ae74bf2b1efaee6b6b3dde','done',6,'recorded',1798308720000),
(1,'expand',16,'6cc0888f5d9d9aee7ab0d005718cf18a6ecd3641a94e72d048c1185a056f579d','done',1,'recorded',1798308720001),
(1,'expand',20,'cbdb964d3af4e8b3c96b12b3392a9d2c896b3f46fbcfbe91d2d436a79dc6c174','done',4,'recorded',1798308720009),
(1,'expand',21,'b3ee3bd01e5be87f99142f8ef0e5f9557bb93399e84e20f72bf4ad7d9c509e96','done',6,'recorded',1798308720018),
(1,'expand',22,'545273cbdaa4f8eee19d94ef28c0584bf104b5774e791c60083ff8dd656edacc','done',5,'recorded',1798308720023),
(1,'expand',23,'ebda875d4ea9e7dfbfb14262e169c8889b1fbfdf4ce43882b97a3a0d5543fbf3','done',4,'recorded',1798308720032),
(1,'expand',24,'efb46fa1022ad64b418d77a0ccd69c7967ec97c64c68db17451d3cbf9c107721','done',4,'recorded',1798308720036),
(1,'expand',25,'9eb87d1d8d506883efa7ab9a31a63e4acb6fced859c8ec266efd703329c4bc87','done',4,'recorded',1798308720045),
(1,'expand',26,'16286b9bf0f1402917770062b755d59ca5da4df1acdf656c5e873597d14adad0','done',2,'recorded',1798308720047),
(1,'expand',27,'718a3e263aaa416b9fea41c6397855ea24ab1d3296c78a145684c553dfbbafc5','done',2,'recorded',1798308720049),
(1,'expand',28,'8ac531e010b9ee9a4714d2ca4df1e112014c6c3f53f30355f7690a68e7275d74','done',3,'recorded',1798308720051),
(1,'expand',30,'edf036db435b61f475858acd7363c65cc75e69c236766d7d25b64fcf2ea825d0','done',15,'recorded',1798308720092),
(1,'expand',40,'327db93725c64219831597ca6f09acf4ad5dbb884d3c92cdde34b457701d71c6','done',4,'recorded',1798308720100),
(1,'expand',50,'0e65a7f83f63704b6bd5d1062a8e6f4825eef51c0c817d9c85e316f9f99ebbfe','done',1,'recorded',1798308720103),
(1,'expand',60,'1bc5bcbfe706e873e3937c1a3d15a15bf9b3950b9c03f56fdc3d5cb39514484f','done',2,'recorded',1798308720106),
(1,'expand',61,'b40dfeeaa99500b6304a1bc1ee0ad0e4490227385d1a685bdd5622365576a9ba','done',2,'recorded',1798308720110),
(1,'expand',70,'e123aa16bbf8352971e24dc5e66794b6c87107462e8c22ca66b27089d97be466','done',1,'recorded',1798308720111),
(1,'expand',71,'4b81b97e09bfba9a7ecb2826879b74b84069a502d13013fa49cfca37abda6ef6','done',1,'recorded',1798308720112),
(1,'expand',72,'52d3526f40649a0343c628de09671efc50c4857751c5b33e1550cab13b1da717','done',4,'recorded',1798308720119),
(1,'expand',73,'4f42218ae94c9fe571f43c69fe708ff99fd917f95a663a9ab27e828bf9e033ec','done',3,'recorded',1798308720122),
(1,'expand',74,'a3fa77ed1f1d7c80db16853268c3414e0d1db9255f19ef04d14f436615431b4c','done',3,'recorded',1798308720130),
(1,'expand',90,'128d3e3a728190011f90dcd58326a69c5e08ea9085dc992c14852e0da928c853','done',1,'recorded',1798308720131),
(1,'expand',91,'735ae0a6ac3020d6a7853e387dab0bb0fb2271125e02971cd0a56d883c2e633e','done',1,'recorded',1798308720132),
(1,'expand',92,'d2ea852ec5b5e09a5aadb670d5879bf4efb9938be6da414187b13cd7d82603f3','done',3,'recorded',1798308720138),
(1,'expand',95,'e03794147f77b4978f805e48cae8a32dc9554f857c122a24d5c99283e7a3db30','done',1,'recorded',1798308720140),
(2,'expand',1,'6c4ea655bc110fa9d37830db8935fed12ba6c5f881bc1e30d175e1f44deae78a','done',2,'recorded',1798308720146),
(2,'expand',10,'f5094c302ae3df49722d85c96d3a7ef8a6e05ea780063f1fabf247f0bf1bf530','done',28,'recorded',1798308720183),
(2,'expand',20,'f85d66a2cd871a64f8b8d3907fc46a5c222fe98145eb6badd848d56d749e4e7c','done',2,'recorded',1798308720185),
(2,'expand',21,'c8029a4bd141cebdd941475fe3ded1c56768fbf2866358fbbeb845ea18efcc56','done',2,'recorded',1798308720189),
(2,'expand',50,'8883b34317a5c11e7eb3c786fc5f3d8658833a212cb4ec4c4dd9bc72f647d70e','done',7,'recorded',1798308720199),
(2,'expand',60,'bbdef1f70357c73a9e346ffc0ef8fdccacfbdbf47e1dafac50bbd5b17e0294c0','done',1,'recorded',1798308720202),
(2,'expand',70,'d4d2e628c5e0530fa319cad977f5314244a5d3327836d91babf23faccfa5cf5c','done',10,'recorded',1798308720217),
(2,'expand',80,'54232d40d925024a10c7dfbe2500e131e1d18a567f84065a35719fe3eeed4955','done',2,'recorded',1798308720219),
(2,'expand',90,'80cfed2b56e01781323355574950ac30cd65c53a5a320d902873464a94d5e1b0','done',3,'recorded',1798308720226),
(2,'expand',91,'4a649473ac886fafb5a162a458da62752cc2b601c906dc3d00ace1a5a8b61465','done',4,'recorded',1798308720231),
(2,'expand',100,'cd084a38c5db451594a07d55076b6027c134a0a025522bc6c7a9727787a1a7f4','done',7,'recorded',1798308720241),
(2,'expand',110,'3bfdba782eb78158a671e424f32bea924d57e53344f6fca22683253ae617172b','done',20,'recorded',1798308720273),
(2,'expand',120,'6c9966a3ffb0e450d14324d4d845bfe1e6b146d999d8ca3dac6dc8299b30b9a2','done',8,'recorded',1798308720285),
(2,'expand',121,'9993def3dfdf9dea3e4b72ba2b6a6f39107d88fc9c7a5257d7f734d73f52c281','done',7,'recorded',1798308720297),
(2,'expand',122,'c207ceaf9cf7d25a80801e6653f892399dc0d2581b9a242d89724401e2b93225','done',11,'recorded',1798308720315),
(2,'expand',140,'3603b7aa7cc17a9186288b97c1dae4bbcf10f63e98c5f103050d3da844b56c73','done',12,'recorded',1798308720334),
(2,'expand',150,'793d16edd9ae9d1e22bf43c7bf4634e588915f5d7a3720d060cefa772c3a997c','done',6,'recorded',1798308720345),
(2,'expand',170,'9791ead0343c7e7dc798118fc71339cd33a55a1c6d46e00828c098df70a0b313','done',3,'recorded',1798308720348),
(2,'expand',200,'2e50104f6fabed5863e6cb0f5dc8b664860d580f05d5048ab2fd27cc4e7fca67','done',1,'recorded',1798308720349),
(2,'expand',210,'07a1c36a3ace58f64ff7c42357a1004b918ddfd7e8c492bc8348fbd137881354','done',5,'recorded',1798308720355);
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
(1,1,'s8lZQiGbYC72DG','d/ovens',1,1798308722766,0);
CREATE TABLE `sign_in_code` (
  `code_hash` char(64) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`code_hash`),
  KEY `sign_in_code_age` (`created_at`)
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
(1,1,1,1798308722734);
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
(1,'s1Ll6SUjBYHZfV',1,'Night','',1798308722701,1798308722701);
CREATE TABLE `team_member` (
  `org_id` bigint(20) NOT NULL,
  `team_id` bigint(20) NOT NULL,
  `user_id` bigint(20) NOT NULL,
  `permission` smallint(6) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`team_id`,`user_id`),
  KEY `team_member_user` (`user_id`,`org_id`),
  KEY `team_member_created` (`created_at`),
  KEY `team_member_org` (`org_id`,`team_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `team_member` VALUES
(1,1,1,4,1798308722702),
(1,1,2,0,1798308722704);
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
  KEY `user_account_admin` (`is_admin`),
  KEY `user_account_updated` (`updated_at`),
  KEY `user_account_org` (`org_id`,`is_service_account`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `user_account` VALUES
(1,'aCSjvKHPKjke1S','admin','admin@localhost','admin','$argon2id$v=19$m=19456,t=2,p=1$n2RELHki7JoQhV/+eb1xeQ$H2UEEMhHj7TO7L9vBhSomti6eS4HLM3ZgQaXaE1HviU',1,1,0,0,'',0,1798308720362,1798308720362,1798308722618),
(2,'J9k94x2GXj5wAk','editor','editor@example.org','','$argon2id$v=19$m=19456,t=2,p=1$dBws+wjj6pCyz8+2i3A+SQ$R4tjmF6DsykjHrHGXP4fedJpfZvrMXz5VIMcudwGT+E',1,0,0,0,'',0,1798308722687,1798308722687,1798308723457),
(3,'Y2NSgGTkTJZwMr','sa-1-robot','','robot',NULL,1,0,0,1,'',0,1798308722751,1798308722751,NULL);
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
  `writes_until` bigint(20) DEFAULT NULL,
  `write_reason` varchar(500) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `user_session_sid` (`sid_hash`),
  KEY `user_session_user` (`user_id`,`revoked_at`),
  KEY `user_session_age` (`rotated_at`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
INSERT INTO `user_session` VALUES
(1,'71211c54ad34d2849be148f3a86bd9fa0b754160faf48b68a57234459892c9c3',2,1,1798308723457,1798308723457,NULL,1798308723457,NULL,NULL,'127.0.0.1','python-requests/2.28.1',NULL,NULL);
