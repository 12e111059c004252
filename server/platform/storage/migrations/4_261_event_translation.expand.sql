-- For a cluster warning: JSON with the id and arguments of the text in detail, by which clients translate it.
ALTER TABLE cluster_history ADD COLUMN detail_translation {text};
