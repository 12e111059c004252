-- title_number tells folders with equal titles apart. Release 3 relies on a unique index to reject such a title, and always writes 0.
ALTER TABLE folder ADD COLUMN title_number BIGINT NOT NULL DEFAULT 0;
CREATE UNIQUE INDEX folder_numbered_title ON folder (org_id, parent_uid, title, title_number);
DROP INDEX folder_title {of folder};
