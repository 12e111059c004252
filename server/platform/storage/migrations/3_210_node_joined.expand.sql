-- When a node first started, to tell a replacement from a restart. 0 if an earlier release added the node.
ALTER TABLE cluster_node ADD COLUMN joined_at BIGINT NOT NULL DEFAULT 0;
