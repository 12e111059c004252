-- Why the connection of an attempt failed. Not part of detail, which older nodes show to everyone: it is for server administrators only.
ALTER TABLE alert_attempt ADD COLUMN reason {text};
