UPDATE made_up_note SET new_text = UPPER(old_text) WHERE note_id IN
  (SELECT note_id FROM (SELECT note_id FROM made_up_note WHERE new_text IS NULL LIMIT {batch}) AS batch);
