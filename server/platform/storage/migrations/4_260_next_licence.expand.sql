-- A licence that was installed before its first day, and who installed it. next_issued_at (s) is the latest time of issue of any such
-- licence, so that a file on some node never brings back one that was replaced.
ALTER TABLE licence ADD COLUMN next_token {text};
ALTER TABLE licence ADD COLUMN next_installed_by VARCHAR(190) NOT NULL DEFAULT '';
ALTER TABLE licence ADD COLUMN next_issued_at BIGINT NOT NULL DEFAULT 0;
