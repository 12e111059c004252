-- The replicas that have seen the alert's condition true, each as + or - for its last result and a hash of its address.
ALTER TABLE alert_instance ADD COLUMN witnesses {text};
