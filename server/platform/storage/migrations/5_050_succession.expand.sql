-- On which server the cluster began to write this copy of its data: a SuccessionEntry as JSON.
ALTER TABLE schema_state ADD COLUMN succession {text};
