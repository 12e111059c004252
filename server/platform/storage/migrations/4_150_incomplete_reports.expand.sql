-- Whether a recipient of the run may have received a PDF with failed panels.
ALTER TABLE report_outbox ADD COLUMN incomplete SMALLINT NOT NULL DEFAULT 0;
