ALTER TABLE made_up_note DROP COLUMN old_text;
