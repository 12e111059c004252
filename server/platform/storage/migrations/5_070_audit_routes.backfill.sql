-- The wording of an event is looked up by its route, so stored events get the standard paths. Release 4 serves those too.
-- SQLite ignores case in LIKE but not in REPLACE. The second condition keeps a row from being selected for ever.
UPDATE audit_event SET operation = REPLACE(operation, 'console/end', 'console/logout') WHERE id IN
  (SELECT id FROM (SELECT id FROM audit_event WHERE operation LIKE 'POST /api/login/console/end'
    AND operation <> REPLACE(operation, 'console/end', 'console/logout') LIMIT {batch}) AS batch);
UPDATE audit_event SET operation = SUBSTR(REPLACE(operation, 'database/move', 'database/migration'), 1, 500) WHERE id IN
  (SELECT id FROM (SELECT id FROM audit_event WHERE operation LIKE '% /api/admin/database/move%'
    AND operation <> REPLACE(operation, 'database/move', 'database/migration') LIMIT {batch}) AS batch);
UPDATE audit_event SET operation = SUBSTR(REPLACE(operation, 'alerting/trial', 'alerting/shadow'), 1, 500) WHERE id IN
  (SELECT id FROM (SELECT id FROM audit_event WHERE operation LIKE '% /api/alerting/trial%'
    AND operation <> REPLACE(operation, 'alerting/trial', 'alerting/shadow') LIMIT {batch}) AS batch);
UPDATE audit_event SET operation = SUBSTR(REPLACE(operation, 'alerting/bin/', 'alerting/trash/'), 1, 500) WHERE id IN
  (SELECT id FROM (SELECT id FROM audit_event WHERE operation LIKE '% /api/alerting/bin/%'
    AND operation <> REPLACE(operation, 'alerting/bin/', 'alerting/trash/') LIMIT {batch}) AS batch);
UPDATE audit_event SET operation = SUBSTR(REPLACE(operation, '/settle', '/resolve'), 1, 500) WHERE id IN
  (SELECT id FROM (SELECT id FROM audit_event WHERE operation LIKE 'POST /api/alerting/notifications/%/settle'
    AND operation <> REPLACE(operation, '/settle', '/resolve') LIMIT {batch}) AS batch);
