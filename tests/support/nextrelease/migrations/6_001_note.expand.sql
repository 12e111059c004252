CREATE TABLE made_up_note (note_id BIGINT NOT NULL PRIMARY KEY, old_text VARCHAR(100), new_text VARCHAR(100));
INSERT INTO made_up_note (note_id, old_text) SELECT id, login FROM user_account WHERE id > 0 {ifabsent note_id};
