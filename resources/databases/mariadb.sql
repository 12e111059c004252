-- MariaDB 10.6 or MySQL 8, or later: the database and the user of one Metrics Dashboard cluster. Change the password in both places,
-- and '%' to the network of the nodes, then, as an administrator: mariadb < mariadb.sql
SET sql_mode = IF('change-me' = CONCAT('change', '-me'), 'Change the password in this file first', @@sql_mode);
CREATE DATABASE metrics_dashboard CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE USER 'metrics_dashboard'@'%' IDENTIFIED BY 'change-me';
GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, INDEX, DROP, REFERENCES ON metrics_dashboard.* TO 'metrics_dashboard'@'%';
-- Lets the cluster's checks see the standbys of MySQL. It comes last, because the nodes work without it.
GRANT PROCESS ON *.* TO 'metrics_dashboard'@'%';
