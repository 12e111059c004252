-- Release 4 reads the compatibility switches with every rule. runtime/switchmigration.cpp has turned them off.
DROP TABLE IF EXISTS compatibility;
