-- When a node first ran under another host than the one that a licence is for (ms). Never changed or deleted: each licence has its 30 days
-- once. licence_key is the SHA-256 of the licence's id.
CREATE TABLE licence_rename (
  licence_key CHAR(64) NOT NULL PRIMARY KEY,
  renamed_at BIGINT NOT NULL);

-- act is installed, removed or renamed; url is the licence's, for a rename the new one. valid_until is in s.
CREATE TABLE licence_history (
  id {serial},
  happened_at BIGINT NOT NULL,
  act VARCHAR(20) NOT NULL,
  actor {text} NOT NULL,
  licence_id {text} NOT NULL,
  customer {text} NOT NULL,
  url {text} NOT NULL,
  valid_until BIGINT NOT NULL);

-- People who were seen in the 30 days before each day; day_no counts days since 1970, UTC.
CREATE TABLE licence_usage (
  day_no BIGINT NOT NULL PRIMARY KEY,
  active_users BIGINT NOT NULL);
