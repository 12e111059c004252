-- How many of the migrations that are written in C++ have run. See DataStep in schemastore.h.
ALTER TABLE schema_state ADD COLUMN data_steps INTEGER NOT NULL DEFAULT 0;
