mdash_add_library(mdash_backup SOURCES backup.cpp backupfile.cpp restore.cpp LINKS mdash_dbmigration)
