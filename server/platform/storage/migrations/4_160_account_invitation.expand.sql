-- Set if the code is an invitation: the address that it was mailed to. Its created_at is then 20 minutes before it expires, so that nodes
-- of every release accept it for as long.
ALTER TABLE password_reset ADD COLUMN invited_email VARCHAR(190);
