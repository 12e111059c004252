-- PostgreSQL 13 or later: the user and the database of one Metrics Dashboard cluster. Change the password in both places,
-- then, as an administrator: psql -d postgres -f postgresql.sql
-- You do not need a superuser, which managed databases do not provide. CREATEROLE and CREATEDB are enough.
\set ON_ERROR_STOP on
SELECT CAST(CASE 'change-me' WHEN 'change' || '-me' THEN 'Change the password in this file first' ELSE '1' END AS integer) AS checked \gset
CREATE ROLE metrics_dashboard LOGIN PASSWORD 'change-me';
GRANT metrics_dashboard TO CURRENT_USER; -- you must be a member of a role to make it the owner of a database
CREATE DATABASE metrics_dashboard OWNER metrics_dashboard ENCODING 'UTF8' TEMPLATE template0;
REVOKE ALL ON DATABASE metrics_dashboard FROM PUBLIC;
REVOKE metrics_dashboard FROM CURRENT_USER;
-- Lets the cluster's checks see the standbys, if you may grant that.
SELECT 'GRANT pg_monitor TO metrics_dashboard' WHERE pg_has_role('pg_monitor', 'MEMBER WITH ADMIN OPTION') \gexec
