SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.alert_attempt (
    nkey character(52) NOT NULL,
    fence integer NOT NULL,
    attempt integer NOT NULL,
    node character varying(60) NOT NULL,
    armed_at bigint NOT NULL,
    ended_at bigint,
    outcome character varying(12) NOT NULL,
    detail text NOT NULL,
    reason text
);
CREATE TABLE public.alert_change (
    kind character varying(10) NOT NULL,
    last_no bigint NOT NULL
);
CREATE TABLE public.alert_channel (
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    channel_no bigint NOT NULL,
    is_default smallint NOT NULL,
    reminder_ms bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL
);
CREATE TABLE public.alert_checkpoint (
    node_id character varying(36) NOT NULL,
    written_at bigint NOT NULL
);
CREATE TABLE public.alert_config (
    org_id bigint NOT NULL,
    version bigint NOT NULL,
    config text NOT NULL,
    updated_at bigint NOT NULL,
    updated_by character varying(190) NOT NULL
);
CREATE TABLE public.alert_forwarding (
    org_id bigint NOT NULL,
    choice character varying(10) NOT NULL
);
CREATE TABLE public.alert_group (
    group_id character(32) NOT NULL,
    org_id bigint NOT NULL,
    route_uid character(16) NOT NULL,
    group_labels text NOT NULL,
    grid_from bigint NOT NULL,
    next_flush_at bigint NOT NULL,
    flushes bigint NOT NULL,
    last_why text NOT NULL,
    own_route text,
    slot_at bigint DEFAULT 0 NOT NULL,
    receiver character varying(190),
    waits_until bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.alert_group_member (
    group_id character(32) NOT NULL,
    org_id bigint NOT NULL,
    rule_uid character varying(40) NOT NULL,
    labels_hash character(16) NOT NULL,
    missed_from bigint DEFAULT 0 NOT NULL,
    missed_to bigint DEFAULT 0 NOT NULL,
    missed_stored_at bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.alert_imported (
    org_id bigint NOT NULL,
    mark character(24) NOT NULL
);
CREATE TABLE public.alert_instance (
    org_id bigint NOT NULL,
    rule_uid character varying(40) NOT NULL,
    labels_hash character(16) NOT NULL,
    labels text NOT NULL,
    annotations text NOT NULL,
    state character varying(10) NOT NULL,
    reason character varying(40) NOT NULL,
    value text NOT NULL,
    starts_at bigint NOT NULL,
    since bigint NOT NULL,
    resolved_at bigint,
    last_tick bigint NOT NULL
);
CREATE TABLE public.alert_message_rule (
    nkey character(52) NOT NULL,
    org_id bigint NOT NULL,
    rule_uid character varying(40) NOT NULL,
    rule_title character varying(190) DEFAULT ''::character varying NOT NULL
);
CREATE TABLE public.alert_origin (
    org_id bigint NOT NULL,
    kept_trial bigint DEFAULT 0 NOT NULL,
    ended_trials bigint DEFAULT 0 NOT NULL,
    trial_state character varying(10) DEFAULT 'none'::character varying NOT NULL,
    token_hash character varying(64) DEFAULT ''::character varying NOT NULL,
    started_at bigint DEFAULT 0 NOT NULL,
    posted_at bigint DEFAULT 0 NOT NULL,
    last_tick bigint DEFAULT 0 NOT NULL,
    config_version bigint DEFAULT 0 NOT NULL,
    covering_trial bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.alert_outbox (
    nkey character(52) NOT NULL,
    org_id bigint NOT NULL,
    group_id character(32) NOT NULL,
    integration_uid character varying(40) NOT NULL,
    seq bigint NOT NULL,
    kind character varying(10) NOT NULL,
    delivery character(3) NOT NULL,
    config_version bigint NOT NULL,
    payload text NOT NULL,
    tells bytea NOT NULL,
    state character varying(10) NOT NULL,
    owner character varying(60) NOT NULL,
    fence integer NOT NULL,
    lease_ms integer NOT NULL,
    lease_until bigint NOT NULL,
    attempt integer NOT NULL,
    amb integer NOT NULL,
    available_at bigint NOT NULL,
    decided_at bigint NOT NULL,
    decided_by character varying(60) NOT NULL,
    finished_at bigint,
    last_error text NOT NULL,
    receiver character varying(190) DEFAULT ''::character varying NOT NULL,
    title character varying(190) DEFAULT ''::character varying NOT NULL,
    firing integer DEFAULT 0 NOT NULL,
    resolved integer DEFAULT 0 NOT NULL,
    waiting_since bigint DEFAULT 0 NOT NULL,
    in_place_of character varying(190) DEFAULT ''::character varying NOT NULL,
    grid_from bigint DEFAULT 0 NOT NULL,
    receipt text,
    dismissed_at bigint DEFAULT 0 NOT NULL,
    dismissed_by character varying(190) DEFAULT ''::character varying NOT NULL,
    integration_name character varying(190) DEFAULT ''::character varying NOT NULL,
    from_journal smallint DEFAULT 0 NOT NULL
);
CREATE TABLE public.alert_pause (
    target character(64) NOT NULL,
    ends_at bigint NOT NULL
);
CREATE TABLE public.alert_received (
    org_id bigint NOT NULL,
    labels_hash character(16) NOT NULL,
    labels text NOT NULL,
    annotations text NOT NULL,
    starts_at bigint NOT NULL,
    ends_at bigint NOT NULL,
    held_until bigint NOT NULL,
    look_at bigint NOT NULL
);
CREATE TABLE public.alert_rule (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    folder_uid character varying(40) NOT NULL,
    rule_group character varying(190) NOT NULL,
    group_index integer NOT NULL,
    interval_s integer NOT NULL,
    title character varying(190) NOT NULL,
    is_paused smallint NOT NULL,
    version integer NOT NULL,
    change_no bigint NOT NULL,
    provenance character varying(10) NOT NULL,
    dashboard_uid character varying(40) NOT NULL,
    panel_id bigint NOT NULL,
    definition text NOT NULL,
    updated_at bigint NOT NULL,
    updated_by character varying(190) NOT NULL
);
ALTER TABLE public.alert_rule ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.alert_rule_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.alert_rule_state (
    org_id bigint NOT NULL,
    rule_uid character varying(40) NOT NULL,
    version bigint NOT NULL,
    epoch bigint NOT NULL,
    last_tick bigint NOT NULL,
    rule_version integer NOT NULL,
    config_version bigint NOT NULL,
    health character varying(10) NOT NULL,
    last_error text NOT NULL,
    normal bytea NOT NULL,
    error_reason text,
    reason_version bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.alert_rule_version (
    rule_id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    folder_uid character varying(40) NOT NULL,
    folder_title character varying(255) NOT NULL,
    rule_group character varying(190) NOT NULL,
    group_index integer NOT NULL,
    interval_s integer NOT NULL,
    title character varying(190) NOT NULL,
    is_paused smallint NOT NULL,
    version integer NOT NULL,
    provenance character varying(10) NOT NULL,
    dashboard_uid character varying(40) NOT NULL,
    panel_id bigint NOT NULL,
    updated_at bigint NOT NULL,
    definition text NOT NULL,
    updated_by character varying(190) NOT NULL,
    deleted_at bigint NOT NULL,
    deleted_by character varying(190) NOT NULL
);
CREATE TABLE public.alert_shard (
    shard smallint NOT NULL,
    owner character varying(60) NOT NULL,
    epoch bigint NOT NULL,
    lease_until bigint NOT NULL,
    evaluated_to bigint NOT NULL,
    resumed_at bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.alert_silence (
    id character(36) NOT NULL,
    org_id bigint NOT NULL,
    matchers text NOT NULL,
    starts_at bigint NOT NULL,
    ends_at bigint NOT NULL,
    created_by character varying(190) NOT NULL,
    comment text NOT NULL,
    updated_at bigint NOT NULL,
    acknowledged_rule character varying(40) DEFAULT ''::character varying NOT NULL,
    acknowledgement text,
    creator_id bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.alert_source_reach (
    org_id bigint NOT NULL,
    source_uid character varying(190) NOT NULL,
    owner character varying(60) NOT NULL,
    failing_since bigint NOT NULL
);
CREATE TABLE public.alert_told (
    group_id character(32) NOT NULL,
    integration_uid character varying(40) NOT NULL,
    seq bigint NOT NULL,
    told bytea NOT NULL,
    told_at bigint NOT NULL,
    open_nkey character(52)
);
CREATE TABLE public.alert_transition (
    org_id bigint NOT NULL,
    rule_uid character varying(40) NOT NULL,
    labels_hash character(16) NOT NULL,
    tick bigint NOT NULL,
    from_state character varying(10) NOT NULL,
    to_state character varying(10) NOT NULL,
    reason character varying(40) NOT NULL,
    value text NOT NULL,
    labels text,
    routes text
);
CREATE TABLE public.alert_trial_told (
    org_id bigint NOT NULL,
    mark character(24) NOT NULL,
    told_at bigint NOT NULL,
    receiver text NOT NULL,
    status character varying(10) NOT NULL,
    labels text NOT NULL
);
CREATE TABLE public.annotation (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    dashboard_id bigint NOT NULL,
    panel_id bigint NOT NULL,
    user_id bigint NOT NULL,
    begins_at bigint NOT NULL,
    ends_at bigint NOT NULL,
    body text NOT NULL,
    tags text NOT NULL,
    data text NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL
);
ALTER TABLE public.annotation ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.annotation_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.annotation_tag (
    annotation_id bigint NOT NULL,
    tag character varying(500) NOT NULL,
    tag_key character varying(500) NOT NULL,
    org_id bigint NOT NULL,
    dashboard_id bigint NOT NULL
);
CREATE TABLE public.api_token (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    service_account_id bigint NOT NULL,
    name character varying(190) NOT NULL,
    hash character(64) NOT NULL,
    role character varying(10) NOT NULL,
    created_at bigint NOT NULL,
    expires_at bigint,
    revoked_at bigint,
    last_used_at bigint,
    created_by bigint DEFAULT 0 NOT NULL
);
ALTER TABLE public.api_token ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.api_token_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.audit_event (
    id bigint NOT NULL,
    created_at bigint NOT NULL,
    actor character varying(190) NOT NULL,
    actor_kind character varying(20) NOT NULL,
    user_id bigint NOT NULL,
    org_id bigint NOT NULL,
    node character varying(190) NOT NULL,
    address character varying(64) NOT NULL,
    operation character varying(500) NOT NULL,
    reason character varying(500) NOT NULL,
    trace_id character varying(32) NOT NULL,
    object_kind character varying(40) NOT NULL,
    object_key character varying(190) NOT NULL,
    status integer NOT NULL,
    message character varying(500) NOT NULL,
    old_state text,
    new_state text,
    object_name character varying(255) DEFAULT ''::character varying NOT NULL,
    related_name character varying(255) DEFAULT ''::character varying NOT NULL
);
ALTER TABLE public.audit_event ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.audit_event_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.audit_object (
    id bigint NOT NULL,
    event_id bigint NOT NULL,
    object_kind character varying(40) NOT NULL,
    object_key character varying(190) NOT NULL,
    object_name character varying(255) NOT NULL,
    change_kind character varying(20) NOT NULL
);
ALTER TABLE public.audit_object ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.audit_object_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.cluster_event (
    id bigint NOT NULL,
    nonce character(16) NOT NULL,
    topic character varying(40) NOT NULL,
    payload text NOT NULL,
    origin character varying(60) NOT NULL,
    created_at bigint NOT NULL
);
CREATE TABLE public.cluster_event_seq (
    one smallint NOT NULL,
    last_id bigint NOT NULL
);
CREATE TABLE public.cluster_expectation (
    one smallint NOT NULL,
    nodes integer NOT NULL
);
CREATE TABLE public.cluster_finding (
    id character varying(190) NOT NULL,
    since bigint NOT NULL
);
CREATE TABLE public.cluster_handled_check (
    name character varying(40) NOT NULL,
    login character varying(190) NOT NULL,
    note text NOT NULL
);
CREATE TABLE public.cluster_history (
    id bigint NOT NULL,
    happened_at bigint NOT NULL,
    kind character varying(40) NOT NULL,
    node character varying(190) NOT NULL,
    subject character varying(190) NOT NULL,
    detail text NOT NULL,
    detail_translation text
);
ALTER TABLE public.cluster_history ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.cluster_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.cluster_job (
    name character varying(120) NOT NULL,
    due_at bigint NOT NULL,
    epoch bigint NOT NULL,
    started_at bigint NOT NULL,
    finished_at bigint NOT NULL,
    result character varying(20) NOT NULL,
    message text NOT NULL
);
CREATE TABLE public.cluster_lease (
    name character varying(120) NOT NULL,
    owner character varying(60) NOT NULL,
    epoch bigint NOT NULL,
    taken_at bigint NOT NULL,
    lease_until bigint NOT NULL,
    detail text NOT NULL
);
CREATE TABLE public.cluster_node (
    node_id character varying(36) NOT NULL,
    incarnation bigint NOT NULL,
    host_id character varying(64) NOT NULL,
    name character varying(190) NOT NULL,
    address character varying(190) NOT NULL,
    release_no integer NOT NULL,
    version character varying(40) NOT NULL,
    state character varying(10) NOT NULL,
    started_at bigint NOT NULL,
    heartbeat_at bigint NOT NULL,
    clock_offset integer NOT NULL,
    last_event bigint NOT NULL,
    fingerprints text NOT NULL,
    detail text NOT NULL,
    wanted character varying(10) DEFAULT ''::character varying NOT NULL,
    ended character varying(10) DEFAULT ''::character varying NOT NULL,
    joined_at bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.cluster_node_config (
    node_id character varying(36) NOT NULL,
    settings text NOT NULL,
    updated_at bigint NOT NULL
);
CREATE TABLE public.cluster_task (
    id bigint NOT NULL,
    kind character varying(20) NOT NULL,
    state character varying(20) NOT NULL,
    login character varying(190) NOT NULL,
    started_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    revision bigint NOT NULL,
    detail text NOT NULL
);
ALTER TABLE public.cluster_task ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.cluster_task_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.compatibility (
    one smallint NOT NULL,
    is_legacy smallint NOT NULL,
    ignores_pending smallint DEFAULT 0 NOT NULL,
    splits_groups_at_spaces smallint DEFAULT 0 NOT NULL,
    reports_version_10 smallint DEFAULT 0 NOT NULL
);
CREATE TABLE public.content_change (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    kind smallint NOT NULL,
    object_id bigint NOT NULL,
    uid character varying(80) NOT NULL,
    folder_uid character varying(40) NOT NULL,
    title text NOT NULL,
    version bigint NOT NULL,
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    created_by bigint NOT NULL,
    updated_at bigint NOT NULL,
    updated_by bigint NOT NULL,
    is_deletion smallint NOT NULL,
    is_restricted smallint NOT NULL,
    note text NOT NULL,
    data text NOT NULL
);
ALTER TABLE public.content_change ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.content_change_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.content_deleted (
    org_id bigint NOT NULL,
    seq bigint NOT NULL,
    kind smallint NOT NULL,
    uid character varying(40) NOT NULL,
    deleted_at bigint NOT NULL
);
CREATE TABLE public.content_seq (
    org_id bigint NOT NULL,
    seq bigint NOT NULL
);
CREATE TABLE public.correlation (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    source_id bigint NOT NULL,
    target_id bigint NOT NULL,
    label character varying(190) NOT NULL,
    description text NOT NULL,
    config text NOT NULL
);
ALTER TABLE public.correlation ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.correlation_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.dashboard (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    folder_uid character varying(40) NOT NULL,
    title character varying(255) NOT NULL,
    tags text NOT NULL,
    version integer NOT NULL,
    changed_seq bigint NOT NULL,
    created_at bigint NOT NULL,
    created_by bigint NOT NULL,
    updated_at bigint NOT NULL,
    updated_by bigint NOT NULL
);
CREATE TABLE public.dashboard_alert (
    dashboard_id bigint NOT NULL,
    panel_id bigint NOT NULL,
    org_id bigint NOT NULL,
    rule_uid character varying(40) NOT NULL,
    settings text NOT NULL,
    basis bigint NOT NULL
);
CREATE TABLE public.dashboard_alert_search (
    org_id bigint NOT NULL,
    changed_seq bigint NOT NULL,
    dashboard_id bigint NOT NULL
);
ALTER TABLE public.dashboard ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.dashboard_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.dashboard_provisioning (
    dashboard_id bigint NOT NULL,
    provider character varying(190) NOT NULL,
    external_id character varying(500) NOT NULL,
    checksum character(64) NOT NULL,
    allows_changes smallint NOT NULL,
    updated_at bigint NOT NULL,
    missing_since bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.dashboard_snapshot (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    user_id bigint NOT NULL,
    dashboard_id bigint NOT NULL,
    name character varying(255) NOT NULL,
    key_hash character(64) NOT NULL,
    delete_key_hash character(64) NOT NULL,
    sealed_key bytea NOT NULL,
    created_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    data text NOT NULL
);
ALTER TABLE public.dashboard_snapshot ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.dashboard_snapshot_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.dashboard_version (
    id bigint NOT NULL,
    dashboard_id bigint NOT NULL,
    version integer NOT NULL,
    parent_version integer NOT NULL,
    restored_from integer NOT NULL,
    created_at bigint NOT NULL,
    created_by bigint NOT NULL,
    message character varying(500) NOT NULL,
    data text NOT NULL,
    changed_seq bigint
);
ALTER TABLE public.dashboard_version ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.dashboard_version_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.data_key (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    generation bigint NOT NULL,
    wrapped bytea NOT NULL,
    created_at bigint NOT NULL
);
ALTER TABLE public.data_key ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.data_key_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.data_source (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    name character varying(190) NOT NULL,
    type character varying(190) NOT NULL,
    access character varying(10) NOT NULL,
    url text NOT NULL,
    user_name character varying(190) NOT NULL,
    database_name character varying(190) NOT NULL,
    basic_auth smallint NOT NULL,
    basic_auth_user character varying(190) NOT NULL,
    with_credentials smallint NOT NULL,
    is_default smallint NOT NULL,
    json_data text NOT NULL,
    version integer NOT NULL,
    read_only smallint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL
);
ALTER TABLE public.data_source ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.data_source_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.data_source_secret (
    data_source_id bigint NOT NULL,
    name character varying(190) NOT NULL,
    sealed bytea NOT NULL
);
CREATE TABLE public.database_move (
    one smallint NOT NULL,
    move_id character varying(8) NOT NULL,
    state character varying(10) NOT NULL,
    sealed_url bytea,
    report text NOT NULL,
    updated_at bigint NOT NULL
);
CREATE TABLE public.database_timeline (
    one smallint NOT NULL,
    started_at bigint NOT NULL,
    commits_lost_at bigint NOT NULL
);
CREATE TABLE public.deleted_org (
    id bigint NOT NULL
);
CREATE TABLE public.folder (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    parent_uid character varying(40) NOT NULL,
    title character varying(255) NOT NULL,
    description text NOT NULL,
    version integer NOT NULL,
    changed_seq bigint NOT NULL,
    created_at bigint NOT NULL,
    created_by bigint NOT NULL,
    updated_at bigint NOT NULL,
    updated_by bigint NOT NULL,
    title_number bigint DEFAULT 0 NOT NULL
);
ALTER TABLE public.folder ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.folder_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.identity_conflict (
    id bigint NOT NULL,
    method character varying(100) NOT NULL,
    subject_hash character(64) NOT NULL,
    subject text NOT NULL,
    login character varying(190) NOT NULL,
    email character varying(190) NOT NULL,
    user_id bigint NOT NULL,
    created_at bigint NOT NULL,
    stable_id character varying(100) DEFAULT ''::character varying NOT NULL
);
ALTER TABLE public.identity_conflict ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.identity_conflict_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.identity_group (
    user_id bigint NOT NULL,
    method character varying(100) NOT NULL,
    group_hash character varying(64) NOT NULL
);
CREATE TABLE public.import_record (
    origin character varying(40) NOT NULL,
    org_id bigint NOT NULL,
    kind character varying(30) NOT NULL,
    record_key character varying(190) NOT NULL,
    name character varying(190) NOT NULL,
    local_key character varying(255) NOT NULL,
    theirs character varying(20) NOT NULL,
    ours character varying(20) NOT NULL
);
CREATE TABLE public.invitation (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    code character(32) NOT NULL,
    email character varying(190) NOT NULL,
    name character varying(190) NOT NULL,
    role character varying(10) NOT NULL,
    invited_by bigint NOT NULL,
    created_at bigint NOT NULL,
    mailed_at bigint
);
ALTER TABLE public.invitation ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.invitation_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.library_connection (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    element_uid character varying(40) NOT NULL,
    dashboard_id bigint NOT NULL,
    dashboard_version integer NOT NULL
);
ALTER TABLE public.library_connection ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.library_connection_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.library_element (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    folder_id bigint NOT NULL,
    name character varying(255) NOT NULL,
    sort_name character varying(255) NOT NULL,
    kind smallint NOT NULL,
    type character varying(255) NOT NULL,
    description text NOT NULL,
    version integer NOT NULL,
    created_at bigint NOT NULL,
    created_by bigint NOT NULL,
    updated_at bigint NOT NULL,
    updated_by bigint NOT NULL,
    model text NOT NULL
);
ALTER TABLE public.library_element ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.library_element_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.licence (
    one smallint NOT NULL,
    version bigint NOT NULL,
    token text NOT NULL,
    issued_at bigint NOT NULL,
    newest_issued_at bigint NOT NULL,
    latest_time bigint NOT NULL,
    installed_at bigint NOT NULL,
    installed_by character varying(190) NOT NULL,
    next_token text,
    next_installed_by character varying(190) DEFAULT ''::character varying NOT NULL,
    next_issued_at bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.licence_history (
    id bigint NOT NULL,
    happened_at bigint NOT NULL,
    act character varying(20) NOT NULL,
    actor text NOT NULL,
    licence_id text NOT NULL,
    customer text NOT NULL,
    url text NOT NULL,
    valid_until bigint NOT NULL
);
ALTER TABLE public.licence_history ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.licence_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.licence_rename (
    licence_key character(64) NOT NULL,
    renamed_at bigint NOT NULL
);
CREATE TABLE public.licence_usage (
    day_no bigint NOT NULL,
    active_users bigint NOT NULL
);
CREATE TABLE public.live_message (
    id bigint NOT NULL,
    origin character varying(60) NOT NULL,
    body text NOT NULL,
    created_at bigint NOT NULL
);
ALTER TABLE public.live_message ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.live_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.login_throttle (
    bucket character(44) NOT NULL,
    failures integer NOT NULL,
    window_until bigint NOT NULL,
    next_try_at bigint NOT NULL
);
CREATE TABLE public.move_change (
    id bigint NOT NULL,
    table_name character varying(64) NOT NULL,
    row_key text NOT NULL
);
ALTER TABLE public.move_change ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.move_change_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.move_fence (
    one smallint NOT NULL,
    is_closed smallint NOT NULL
);
CREATE TABLE public.name_change (
    one smallint NOT NULL,
    mark character varying(40) NOT NULL
);
CREATE TABLE public.oauth_grant (
    uid character varying(40) NOT NULL,
    provider character varying(100) NOT NULL,
    subject_hash character(64) NOT NULL,
    sid_hash character(64) NOT NULL,
    tokens bytea NOT NULL,
    expires_at bigint,
    refresh_at bigint,
    claim bigint NOT NULL,
    failing_since bigint,
    created_at bigint NOT NULL,
    wait_from bigint
);
CREATE TABLE public.object_grant (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    kind character varying(10) NOT NULL,
    object_id bigint NOT NULL,
    user_id bigint NOT NULL,
    team_id bigint NOT NULL,
    role character varying(10) NOT NULL,
    granted smallint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL
);
ALTER TABLE public.object_grant ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.object_grant_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.org (
    id bigint NOT NULL,
    name character varying(190) NOT NULL,
    address1 character varying(255) NOT NULL,
    address2 character varying(255) NOT NULL,
    city character varying(255) NOT NULL,
    zip_code character varying(50) NOT NULL,
    state character varying(255) NOT NULL,
    country character varying(255) NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    viewers_query smallint DEFAULT 1 NOT NULL
);
ALTER TABLE public.org ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.org_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.org_origin (
    origin character varying(40) NOT NULL,
    org_id bigint NOT NULL
);
CREATE TABLE public.org_user (
    org_id bigint NOT NULL,
    user_id bigint NOT NULL,
    role character varying(10) NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    sync_method character varying(100) DEFAULT ''::character varying NOT NULL
);
CREATE TABLE public.password_reset (
    code_hash character(64) NOT NULL,
    user_id bigint NOT NULL,
    created_at bigint NOT NULL,
    invited_email character varying(190)
);
CREATE TABLE public.playlist (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    name character varying(255) NOT NULL,
    shown_for character varying(40) NOT NULL,
    items text NOT NULL,
    version integer NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    changed_seq bigint DEFAULT 0 NOT NULL,
    created_by bigint DEFAULT 0 NOT NULL,
    updated_by bigint DEFAULT 0 NOT NULL
);
ALTER TABLE public.playlist ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.playlist_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.preference (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    user_id bigint NOT NULL,
    team_id bigint NOT NULL,
    theme character varying(20) NOT NULL,
    home_dashboard_id bigint NOT NULL,
    timezone character varying(80) NOT NULL,
    week_start character varying(20) NOT NULL,
    language character varying(20) NOT NULL,
    navbar text NOT NULL,
    query_history text NOT NULL,
    updated_at bigint NOT NULL
);
ALTER TABLE public.preference ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.preference_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.provisioning_state (
    one smallint NOT NULL,
    files_hash character(64) NOT NULL,
    has_deleted smallint NOT NULL,
    applied_at bigint NOT NULL
);
CREATE TABLE public.prunable_source (
    data_source_id bigint NOT NULL,
    org_id bigint NOT NULL
);
CREATE TABLE public.public_dashboard (
    dashboard_id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    token_hash character(64) NOT NULL,
    sealed_token bytea NOT NULL,
    is_enabled smallint NOT NULL,
    shows_annotations smallint NOT NULL,
    selects_time smallint NOT NULL,
    created_at bigint NOT NULL,
    created_by bigint NOT NULL,
    updated_at bigint NOT NULL,
    updated_by bigint NOT NULL
);
CREATE TABLE public.query_history (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    user_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    data_source_uid character varying(40) NOT NULL,
    created_at bigint NOT NULL,
    comment text NOT NULL,
    queries text NOT NULL,
    is_starred smallint NOT NULL
);
ALTER TABLE public.query_history ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.query_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.quota (
    org_id bigint NOT NULL,
    user_id bigint NOT NULL,
    target character varying(40) NOT NULL,
    allowed bigint NOT NULL
);
CREATE TABLE public.report (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    user_id bigint NOT NULL,
    definition text NOT NULL,
    state character varying(10) NOT NULL,
    next_run_at bigint,
    version integer NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL
);
CREATE TABLE public.report_attempt (
    nkey character(52) NOT NULL,
    fence integer NOT NULL,
    attempt integer NOT NULL,
    node character varying(60) NOT NULL,
    armed_at bigint NOT NULL,
    ended_at bigint,
    outcome character varying(12) NOT NULL,
    detail text NOT NULL,
    reason text
);
ALTER TABLE public.report ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.report_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.report_outbox (
    nkey character(52) NOT NULL,
    org_id bigint NOT NULL,
    group_id character varying(32) DEFAULT ''::character varying NOT NULL,
    integration_uid character varying(40) NOT NULL,
    seq bigint NOT NULL,
    delivery character(3) DEFAULT 'alo'::bpchar NOT NULL,
    payload text NOT NULL,
    receipt text,
    state character varying(10) NOT NULL,
    owner character varying(60) DEFAULT ''::character varying NOT NULL,
    fence integer DEFAULT 0 NOT NULL,
    lease_ms integer DEFAULT 0 NOT NULL,
    lease_until bigint DEFAULT 0 NOT NULL,
    attempt integer DEFAULT 0 NOT NULL,
    amb integer DEFAULT 0 NOT NULL,
    available_at bigint NOT NULL,
    decided_at bigint NOT NULL,
    decided_by character varying(190) NOT NULL,
    finished_at bigint,
    last_error text NOT NULL,
    incomplete smallint DEFAULT 0 NOT NULL
);
CREATE TABLE public.resource_metadata (
    kind smallint NOT NULL,
    object_id bigint NOT NULL,
    org_id bigint NOT NULL,
    revision bigint NOT NULL,
    labels text NOT NULL,
    annotations text NOT NULL
);
CREATE TABLE public.schema_state (
    one smallint NOT NULL,
    cluster_id character(32) NOT NULL,
    expanded integer NOT NULL,
    contracted integer NOT NULL,
    key_check character varying(190) NOT NULL
);
CREATE TABLE public.schema_step (
    release_no integer NOT NULL,
    phase character varying(10) NOT NULL,
    step integer NOT NULL,
    checksum character(64) NOT NULL,
    state character varying(10) NOT NULL,
    progress bigint NOT NULL,
    node character varying(60) NOT NULL,
    updated_at bigint NOT NULL
);
CREATE TABLE public.self_sample (
    taken_at bigint NOT NULL,
    node character varying(190) NOT NULL,
    figures text NOT NULL
);
CREATE TABLE public.session_notice (
    id bigint NOT NULL,
    user_id bigint NOT NULL,
    ended_at bigint NOT NULL,
    client_ip character varying(45) NOT NULL,
    user_agent character varying(255) NOT NULL
);
ALTER TABLE public.session_notice ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.session_notice_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.short_url (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    path text NOT NULL,
    created_by bigint NOT NULL,
    created_at bigint NOT NULL,
    used_at bigint NOT NULL
);
ALTER TABLE public.short_url ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.short_url_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.sign_in_attempt (
    key_hash character(64) NOT NULL,
    report text,
    expires_at bigint NOT NULL
);
CREATE TABLE public.sign_in_code (
    code_hash character(64) NOT NULL,
    user_id bigint NOT NULL,
    created_at bigint NOT NULL,
    grant_uid character varying(40)
);
CREATE TABLE public.sign_in_setting (
    provider character varying(100) NOT NULL,
    uid character varying(40) NOT NULL,
    settings bytea NOT NULL,
    updated_at bigint NOT NULL
);
CREATE TABLE public.source_choice (
    dashboard_id bigint NOT NULL,
    org_id bigint NOT NULL,
    choices text NOT NULL
);
CREATE TABLE public.star (
    user_id bigint NOT NULL,
    org_id bigint NOT NULL,
    dashboard_id bigint NOT NULL,
    created_at bigint NOT NULL
);
CREATE TABLE public.team (
    id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    org_id bigint NOT NULL,
    name character varying(190) NOT NULL,
    email character varying(190) NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL
);
CREATE TABLE public.team_group (
    team_id bigint NOT NULL,
    group_id character varying(700) NOT NULL,
    org_id bigint NOT NULL
);
ALTER TABLE public.team ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.team_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.team_member (
    org_id bigint NOT NULL,
    team_id bigint NOT NULL,
    user_id bigint NOT NULL,
    permission smallint NOT NULL,
    created_at bigint NOT NULL,
    is_external smallint DEFAULT 0 NOT NULL,
    sync_method character varying(100) DEFAULT ''::character varying NOT NULL
);
CREATE TABLE public.trash_item (
    kind smallint NOT NULL,
    object_id bigint NOT NULL,
    org_id bigint NOT NULL,
    folder_id bigint NOT NULL,
    viewer_right smallint NOT NULL,
    editor_right smallint NOT NULL,
    tags text NOT NULL
);
CREATE TABLE public.trash_library_element (
    id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    folder_id bigint NOT NULL,
    name character varying(255) NOT NULL,
    sort_name character varying(255) NOT NULL,
    kind smallint NOT NULL,
    type character varying(255) NOT NULL,
    description text NOT NULL,
    version integer NOT NULL,
    created_at bigint NOT NULL,
    created_by bigint NOT NULL,
    updated_at bigint NOT NULL,
    updated_by bigint NOT NULL,
    model text NOT NULL
);
CREATE TABLE public.trash_public_dashboard (
    dashboard_id bigint NOT NULL,
    org_id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    token_hash character(64) NOT NULL,
    sealed_token bytea NOT NULL,
    is_enabled smallint NOT NULL,
    shows_annotations smallint NOT NULL,
    selects_time smallint NOT NULL,
    created_at bigint NOT NULL,
    created_by bigint NOT NULL,
    updated_at bigint NOT NULL,
    updated_by bigint NOT NULL
);
CREATE TABLE public.trash_rule (
    kind smallint NOT NULL,
    object_id bigint NOT NULL,
    rule_id bigint NOT NULL,
    org_id bigint NOT NULL
);
CREATE TABLE public.user_account (
    id bigint NOT NULL,
    uid character varying(40) NOT NULL,
    login character varying(190) NOT NULL,
    email character varying(190) NOT NULL,
    name character varying(190) NOT NULL,
    password_hash character varying(255),
    org_id bigint NOT NULL,
    is_admin smallint NOT NULL,
    is_disabled smallint NOT NULL,
    is_service_account smallint NOT NULL,
    theme character varying(20) NOT NULL,
    help_flags bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    last_seen_at bigint,
    sign_in_method character varying(100) DEFAULT ''::character varying NOT NULL
);
ALTER TABLE public.user_account ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.user_account_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.user_identifier (
    name character varying(190) NOT NULL,
    user_id bigint NOT NULL
);
CREATE TABLE public.user_identity (
    method character varying(100) NOT NULL,
    subject_hash character(64) NOT NULL,
    subject text NOT NULL,
    user_id bigint NOT NULL,
    disabled_by_sync smallint DEFAULT 0 NOT NULL,
    sync_hash character varying(64) DEFAULT ''::character varying NOT NULL,
    created_at bigint NOT NULL,
    synced_at bigint DEFAULT 0 NOT NULL,
    stable_id character varying(100) DEFAULT ''::character varying NOT NULL,
    is_marked_disabled smallint DEFAULT 0 NOT NULL
);
CREATE TABLE public.user_session (
    id bigint NOT NULL,
    sid_hash character(64) NOT NULL,
    user_id bigint NOT NULL,
    n integer NOT NULL,
    created_at bigint NOT NULL,
    rotated_at bigint NOT NULL,
    first_seen_at bigint,
    seen_at bigint NOT NULL,
    revoked_at bigint,
    revoked_why character varying(20),
    client_ip character varying(45) NOT NULL,
    user_agent character varying(255) NOT NULL,
    writes_until bigint,
    write_reason character varying(500),
    grant_uid character varying(40),
    refresh_at bigint
);
ALTER TABLE public.user_session ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.user_session_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
INSERT INTO public.alert_change VALUES ('config', 5);
INSERT INTO public.alert_change VALUES ('rules', 2);
INSERT INTO public.alert_checkpoint VALUES ('a49582de-f645-4ef1-9776-9ecd8045db60', 1798597484108);
INSERT INTO public.alert_config VALUES (1, 1, '{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api","origin":"created"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[],"templates":[],"other":{}}', 1798597481284, 'admin');
INSERT INTO public.alert_config VALUES (1, 2, '{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api","origin":"created"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABwYqW0pmEKZrYXhLSbbYn04IxcyPdlCkSuFn8+JCFDRLdDpdfVNDF"},"tellsResolved":true,"provenance":"api","origin":"created"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[],"templates":[],"other":{}}', 1798597481291, 'admin');
INSERT INTO public.alert_config VALUES (1, 3, '{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api","origin":"created"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABwYqW0pmEKZrYXhLSbbYn04IxcyPdlCkSuFn8+JCFDRLdDpdfVNDF"},"tellsResolved":true,"provenance":"api","origin":"created"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[],"templates":[{"name":"short","text":"{{ define \"short\" }}{{ .Status }}{{ end }}","provenance":"api"}],"other":{}}', 1798597481303, 'admin');
INSERT INTO public.alert_config VALUES (1, 4, '{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api","origin":"created"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABwYqW0pmEKZrYXhLSbbYn04IxcyPdlCkSuFn8+JCFDRLdDpdfVNDF"},"tellsResolved":true,"provenance":"api","origin":"created"}]}],"policies":{"receiver":"grafana-default-email","group_by":["grafana_folder","alertname"]},"policiesProvenance":"","muteTimings":[{"name":"always","intervals":[{"weekdays":["sunday:saturday"]}],"provenance":"api"}],"templates":[{"name":"short","text":"{{ define \"short\" }}{{ .Status }}{{ end }}","provenance":"api"}],"other":{}}', 1798597481310, 'admin');
INSERT INTO public.alert_config VALUES (1, 5, '{"contactPoints":[{"name":"grafana-default-email","integrations":[{"uid":"grafana-default-email","type":"email","settings":{"addresses":"<example@email.com>"},"secrets":{},"tellsResolved":true,"provenance":""}]},{"name":"bakers","integrations":[{"uid":"mail","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"secrets":{},"tellsResolved":true,"provenance":"api","origin":"created"}]},{"name":"hook","integrations":[{"uid":"hook","type":"webhook","settings":{"url":"http://127.0.0.1:9/","username":"u"},"secrets":{"password":"AQAAAAAAAAABwYqW0pmEKZrYXhLSbbYn04IxcyPdlCkSuFn8+JCFDRLdDpdfVNDF"},"tellsResolved":true,"provenance":"api","origin":"created"}]}],"policies":{"receiver":"hook","group_by":["alertname"],"routes":[{"receiver":"bakers","object_matchers":[["grafana_folder","=","Inner"]],"mute_time_intervals":["always"]}]},"policiesProvenance":"api","muteTimings":[{"name":"always","intervals":[{"weekdays":["sunday:saturday"]}],"provenance":"api"}],"templates":[{"name":"short","text":"{{ define \"short\" }}{{ .Status }}{{ end }}","provenance":"api"}],"other":{}}', 1798597481323, 'admin');
INSERT INTO public.alert_group VALUES ('62f663499e62c88b86713b9e06b11686', 1, 'e3b0c44298fc1c14', '{"alertname":"Oven is hot"}', 1798597512000, 1798597512000, 0, '', '', 0, 'hook', 0);
INSERT INTO public.alert_group_member VALUES ('62f663499e62c88b86713b9e06b11686', 1, 'hot', '81802aecbab42f66', 0, 0, 0);
INSERT INTO public.alert_instance VALUES (1, 'hot', '81802aecbab42f66', '{"alertname":"Oven is hot","cost":"$$ high","grafana_folder":"Top/Inner","oven":"left","value":"250"}', '{"summary":"left"}', 'Alerting', '', '[ var=''A'' labels={oven=left} value=250 ], [ var=''B'' labels={oven=left} value=1 ]', 1798597482000, 1798597482000, NULL, 1798597482000);
INSERT INTO public.alert_rule OVERRIDING SYSTEM VALUE VALUES (1, 1, 'hot', 'inner', 'ovens', 1, 10, 'Oven is hot', 0, 1, 1, 'api', '', 0, '{"condition":"B","data":[{"refId":"A","datasourceUid":"made-up","queryType":"","from":0,"to":0,"model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","datasourceUid":"__expr__","queryType":"","from":0,"to":0,"hasOldExpressionUid":true,"model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"forMs":0,"keepFiringForMs":0,"noDataState":"NoData","execErrState":"Error","labels":{"cost":"$$ high","value":"{{ $value }}"},"annotations":{"summary":"{{ $labels.oven }}"},"other":{"missing_series_evals_to_resolve":3}}', 1798597481346, 'admin');
INSERT INTO public.alert_rule_state VALUES (1, 'hot', 1, 1, 1798597482000, 1, 5, 'ok', '', '\x00000002789c8b8e0500011500b9', '', 1);
INSERT INTO public.alert_rule_version VALUES (2, 1, 'gone', 'inner', 'Inner', 'ovens', 2, 10, 'Gone', 0, 1, 'api', '', 0, 1798597481346, '{"condition":"B","data":[{"refId":"A","datasourceUid":"made-up","queryType":"","from":0,"to":0,"model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","datasourceUid":"__expr__","queryType":"","from":0,"to":0,"hasOldExpressionUid":true,"model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"forMs":0,"keepFiringForMs":0,"noDataState":"NoData","execErrState":"Error","labels":{"cost":"$$ high","value":"{{ $value }}"},"annotations":{"summary":"{{ $labels.oven }}"},"other":{"missing_series_evals_to_resolve":3}}', 'admin', 1798597481359, 'admin');
INSERT INTO public.alert_shard VALUES (0, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (1, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (2, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (3, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (4, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (5, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (6, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (7, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (8, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (9, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (10, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (11, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (12, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (13, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (14, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (15, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (16, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (17, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (18, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (19, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (20, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (21, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (22, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (23, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (24, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (25, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (26, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (27, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (28, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (29, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (30, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (31, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (32, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (33, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (34, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (35, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (36, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (37, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (38, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (39, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (40, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (41, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (42, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (43, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (44, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (45, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (46, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (47, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (48, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (49, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (50, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (51, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (52, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (53, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (54, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (55, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (56, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (57, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (58, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (59, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (60, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (61, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (62, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_shard VALUES (63, 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1, 1798597484310, 0, 0);
INSERT INTO public.alert_silence VALUES ('e99aa6c6-2990-46e6-a044-2c90459f021b', 1, '[{"name":"grafana_folder","value":"Inner","isRegex":false,"isEqual":true}]', 1798597481327, 4070908800000, 'admin', 'repair', 1798597481331, '', NULL, 1);
INSERT INTO public.alert_transition VALUES (1, 'hot', '81802aecbab42f66', 1798597482000, 'Normal', 'Alerting', '', '[ var=''A'' labels={oven=left} value=250 ], [ var=''B'' labels={oven=left} value=1 ]', '{"alertname":"Oven is hot","cost":"$$ high","grafana_folder":"Top/Inner","oven":"left","value":"250"}', '');
INSERT INTO public.annotation OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, 0, 1, 1700000000000, 1700000000000, 'lit', '["fire"]', '{}', 1798597481380, 1798597481380);
INSERT INTO public.annotation_tag VALUES (1, 'fire', 'fire', 1, 1);
INSERT INTO public.api_token OVERRIDING SYSTEM VALUE VALUES (1, 1, 3, 'token', '1e051c188ddfe4ed05aa2c9c57aa19ec9951bb20b344374132a9d181c25f6cf2', 'None', 1798597481233, NULL, NULL, NULL, 1);
INSERT INTO public.api_token OVERRIDING SYSTEM VALUE VALUES (2, 1, 0, 'key', '51e2b848d4fcd103194e94ebdf6697d6585835e45f9e704902c1130a367e2cbb', 'Viewer', 1798597481241, NULL, NULL, NULL, 1);
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (1, 1798597480669, 'provisioning', 'provisioning', 0, 0, 'recorded', '', 'apply the files', '', '', 'provisioning', '', 200, '', NULL, NULL, '', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (2, 1798597480947, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/orgs', '', 'b7b15126ee001b46c2dede2c84a44185', 'organisation', '2', 200, '', NULL, '{"id":2,"name":"Second","address":{"address1":"","address2":"","city":"","zipCode":"","state":"","country":""}}', 'Second', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (3, 1798597480954, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/admin/users', '', '79927df6188c17965abc78b370ca2e19', 'user', '2', 200, '', NULL, '{"id":2,"uid":"QbPqSfp3FXqn3G","email":"editor@example.org","name":"","login":"editor","theme":"","orgId":1,"isGrafanaAdmin":false,"isDisabled":false,"isExternal":false,"isExternallySynced":false,"isGrafanaAdminExternallySynced":false,"authLabels":[],"updatedAt":"2026-12-30T02:24:41.021Z","createdAt":"2026-12-30T02:24:41.021Z","avatarUrl":"/avatar/35336164c5c2d10e8de84e3c6ecf6259"}', 'editor', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (4, 1798597481028, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'PATCH /api/org/users/2', '', '378b1b6562f46896953decc5852c9570', 'user', '2', 200, '', '[{"orgId":1,"name":"Main Org.","role":"Viewer"}]', '[{"orgId":1,"name":"Main Org.","role":"Editor"}]', 'editor', 'Main Org.');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (5, 1798597481035, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/orgs/2/users', '', 'da54109b3f527e0b411af50bfb2756d4', 'user', '2', 200, '', NULL, '[{"orgId":1,"name":"Main Org.","role":"Editor"},{"orgId":2,"name":"Second","role":"Viewer"}]', 'editor', 'Second');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (6, 1798597481049, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/teams', '', '665b76ae79d76f2b28334ea53a26cd3f', 'team', '1', 200, '', NULL, '{"id":1,"uid":"iFxCBUj4faG7Nl","orgId":1,"name":"Night","email":"","externalUID":"","isProvisioned":false,"avatarUrl":"/avatar/023ce9b09c5534957717305fee7ed8f2","memberCount":1,"permission":0,"accessControl":null}', 'Night', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (7, 1798597481069, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/teams/1/members', '', '86c258bd1ea13a8076218f0039ca0755', 'team', '1', 200, '', NULL, '{"userId":2}', 'Night', 'editor');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (8, 1798597481072, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/folders', '', '6df7dc8ec181f02bfa964db5ceb29d9c', 'folder', 'top', 200, '', NULL, '{"id":1,"uid":"top","orgId":1,"title":"Top","url":"/dashboards/f/top/top","hasAcl":false,"canSave":true,"canEdit":true,"canAdmin":true,"canDelete":true,"createdBy":"admin","created":"2026-12-30T02:24:41Z","updatedBy":"admin","updated":"2026-12-30T02:24:41Z","version":1}', 'Top', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (9, 1798597481086, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/folders', '', 'da991342c0b5625de0be7e399fbb51c9', 'folder', 'inner', 200, '', NULL, '{"id":2,"uid":"inner","orgId":1,"title":"Inner","url":"/dashboards/f/inner/inner","hasAcl":false,"canSave":true,"canEdit":true,"canAdmin":true,"canDelete":true,"createdBy":"admin","created":"2026-12-30T02:24:41Z","updatedBy":"admin","updated":"2026-12-30T02:24:41Z","version":1,"parentUid":"top","parents":[{"id":1,"uid":"top","title":"Top","url":"/dashboards/f/top/top"}]}', 'Inner', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (10, 1798597481098, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/folders/top/permissions', '', '402a9d5bc8273cb3829b847a45eefacf', 'folder', 'top', 200, '', '[{"created":"0001-01-01T00:00:00Z","updated":"0001-01-01T00:00:00Z","userId":0,"userLogin":"","userEmail":"","userAvatarUrl":"","teamId":0,"teamEmail":"","teamAvatarUrl":"","team":"","userUid":"","teamUid":"","role":"Viewer","permission":1,"permissionName":"View","isFolder":true,"inherited":false,"folderId":1,"uid":"top","title":"Top","slug":"top","url":"/dashboards/f/top/top"},{"created":"0001-01-01T00:00:00Z","updated":"0001-01-01T00:00:00Z","userId":0,"userLogin":"","userEmail":"","userAvatarUrl":"","teamId":0,"teamEmail":"","teamAvatarUrl":"","team":"","userUid":"","teamUid":"","role":"Editor","permission":2,"permissionName":"Edit","isFolder":true,"inherited":false,"folderId":1,"uid":"top","title":"Top","slug":"top","url":"/dashboards/f/top/top"}]', '[{"created":"2026-12-30T02:24:41Z","updated":"2026-12-30T02:24:41Z","userId":0,"userLogin":"","userEmail":"","userAvatarUrl":"","teamId":1,"teamEmail":"","teamAvatarUrl":"","team":"Night","userUid":"","teamUid":"iFxCBUj4faG7Nl","permission":2,"permissionName":"Edit","isFolder":true,"inherited":false,"folderId":1,"uid":"top","title":"Top","slug":"top","url":"/dashboards/f/top/top"}]', 'Top', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (11, 1798597481123, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/dashboards/db', '', 'b07d646842d32cca7b0282cde6c4a207', 'dashboard', 'ovens', 200, '', NULL, '{"version":1,"title":"Öfen 烤箱 🥖","folderUid":"inner"}', 'Öfen 烤箱 🥖', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (12, 1798597481127, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/dashboards/db', '', 'd67150796b4fa96c0f10476a5737839e', 'dashboard', 'ovens', 200, '', '{"version":1}', '{"version":2,"title":"Öfen 烤箱 🥖","folderUid":"inner"}', 'Öfen 烤箱 🥖', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (13, 1798597481140, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/dashboards/uid/ovens/permissions', '', '4177a958356a6aa9736ebd0237062adb', 'dashboard', 'ovens', 200, '', '[]', '[{"created":"2026-12-30T02:24:41Z","updated":"2026-12-30T02:24:41Z","userId":2,"userLogin":"editor","userEmail":"editor@example.org","userAvatarUrl":"","teamId":0,"teamEmail":"","teamAvatarUrl":"","team":"","userUid":"QbPqSfp3FXqn3G","teamUid":"","permission":4,"permissionName":"Admin","isFolder":false,"inherited":false,"dashboardId":1,"uid":"ovens","title":"Öfen 烤箱 🥖","slug":"ofen","url":"/d/ovens/ofen"}]', 'Öfen 烤箱 🥖', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (14, 1798597481162, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'PUT /api/user/preferences', '', '2f67bf465b3fc091974804e01a552552', 'preferences', '', 200, '', '{"theme":""}', '{"theme":"dark"}', '', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (15, 1798597481167, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'PUT /api/teams/1/preferences', '', 'bb4441e1c730d2178ab607c73688bc9e', 'team', '1', 200, '', '{"timezone":""}', '{"timezone":"utc"}', 'Night', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (16, 1798597481173, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'PUT /api/org/preferences', '', 'd80419e340aab820735362a9bd14c14b', 'organisation', '', 200, '', '{"homeDashboardId":0,"homeDashboardUID":""}', '{"homeDashboardId":1,"homeDashboardUID":"ovens"}', 'Main Org.', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (17, 1798597481183, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/datasources', '', 'f64efb624eb42c7b541d3fc4b0a37f11', 'data-source', 'p', 200, '', NULL, '{"id":1,"uid":"p","orgId":1,"name":"P","type":"prometheus","typeLogoUrl":"public/img/datasource.svg","access":"proxy","url":"http://127.0.0.1:9","user":"","database":"","basicAuth":false,"isDefault":false,"jsonData":{"httpHeaderName1":"X-Tenant"},"readOnly":false,"basicAuthUser":"","withCredentials":false,"version":1,"secureJsonFields":{"httpHeaderValue1":true}}', 'P', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (18, 1798597481204, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/datasources/uid/p/correlations', '', '1740dc36ec82cb6debb4ea9bed022d73', 'data-source', 'p', 200, '', '[]', '[{"uid":"ZX1xg6F7Xx6sU6","sourceUID":"p","targetUID":"p","provisioned":false,"label":"L","description":"","config":{"type":"query","field":"f","target":{}}}]', 'P', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (19, 1798597481216, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/serviceaccounts', '', '5d3eee20f7d866a1e713dd041c34e2bf', 'service-account', '3', 201, '', NULL, '{"id":3,"uid":"h1kIoOxv2QnJOH","name":"robot","login":"sa-1-robot","orgId":1,"isDisabled":false,"isExternal":false,"role":"Viewer","tokens":0,"avatarUrl":"/avatar/f07b9e616673da732ab697cfc5dff2ef","createdAt":"2026-12-30T02:24:41.217Z","updatedAt":"2026-12-30T02:24:41.217Z","teams":[]}', 'robot', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (20, 1798597481229, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/serviceaccounts/3/tokens', '', '933b7fae9725a420cf73d46d4707bddf', 'service-account', '3', 200, '', '[]', '[{"id":1,"name":"token","created":"2026-12-30T02:24:41.233Z","lastUsedAt":null,"expiration":null,"secondsUntilExpiration":0,"hasExpired":false,"isRevoked":false}]', 'robot', 'token');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (21, 1798597481241, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/auth/keys', '', 'db73e51964ec9bbd5ba4487c8f7df34c', 'api-key', '2', 200, '', NULL, NULL, 'key', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (22, 1798597481249, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'PUT /api/orgs/1/quotas/dashboard', '', '98e991e4525fd490f5fc94bef10ee33a', 'organisation', '1', 200, '', '[{"org_id":1,"target":"dashboard","limit":100,"used":1}]', '[{"org_id":1,"target":"dashboard","limit":77,"used":1}]', 'Main Org.', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (23, 1798597481264, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/org/invites', '', '958123f6247c4334f8f2e024bc43e023', 'invitation', '', 200, '', NULL, NULL, 'guest@example.org', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (24, 1798597481272, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/datasources', '', '6ccf530aa80b194e669124228323ecb8', 'data-source', 'made-up', 200, '', NULL, '{"id":2,"uid":"made-up","orgId":1,"name":"Made up","type":"testdata","typeLogoUrl":"public/img/datasource.svg","access":"proxy","url":"","user":"","database":"","basicAuth":false,"isDefault":false,"jsonData":{},"readOnly":false,"basicAuthUser":"","withCredentials":false,"version":1,"secureJsonFields":{}}', 'Made up', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (25, 1798597481278, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/v1/provisioning/contact-points', '', '886bfe1cc40136d25e4a65a3e0678fb5', 'contact-point', 'mail', 202, '', '[]', '[{"uid":"mail","name":"bakers","type":"email","settings":{"addresses":"a@example.org;b@example.org"},"disableResolveMessage":false,"provenance":"api"}]', 'bakers', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (26, 1798597481289, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/v1/provisioning/contact-points', '', '563c2a4b6d9043d600478fb0b367a2da', 'contact-point', 'hook', 202, '', '[]', '[{"uid":"hook","name":"hook","type":"webhook","settings":{"password":"[hidden]","url":"http://127.0.0.1:9/","username":"u"},"disableResolveMessage":false,"provenance":"api"}]', 'hook', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (27, 1798597481301, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'PUT /api/v1/provisioning/templates/short', '', '1bc6ff783ca7e31bbd4d654c7c2c9eb4', 'template', 'short', 202, '', NULL, '{"name":"short","template":"{{ define \"short\" }}{{ .Status }}{{ end }}","version":"0e664766f4cf0cb2","provenance":"api"}', 'short', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (28, 1798597481306, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/v1/provisioning/mute-timings', '', 'e588a6fd236e7f7b79a75c1d6bc6da6d', 'mute-timing', 'always', 201, '', NULL, '{"version":"6783d25a1a2d19d6","name":"always","time_intervals":[{"weekdays":["sunday:saturday"]}],"provenance":"api"}', 'always', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (29, 1798597481320, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'PUT /api/v1/provisioning/policies', '', '449794e2e5b76a9d902ed46570f9cd07', 'policies', '', 202, '', '{"receiver":"grafana-default-email","group_by":["grafana_folder"]}', '{"receiver":"hook","group_by":[],"routes":[{"receiver":"bakers","object_matchers":[["grafana_folder","=","Inner"]],"mute_time_intervals":["always"]}],"provenance":"api"}', '', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (30, 1798597481327, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/alertmanager/grafana/api/v2/silences', '', 'e5f81b9936d0b7c92147f72491f53896', 'silence', 'e99aa6c6-2990-46e6-a044-2c90459f021b', 202, '', NULL, '{"id":"e99aa6c6-2990-46e6-a044-2c90459f021b","status":{"state":"active"},"updatedAt":"2026-12-30T02:24:41.331Z","comment":"repair","createdBy":"admin","startsAt":"2026-12-30T02:24:41.327Z","endsAt":"2099-01-01T00:00:00.000Z","matchers":[{"name":"grafana_folder","value":"Inner","isRegex":false,"isEqual":true}]}', 'repair', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (31, 1798597481342, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'PUT /api/v1/provisioning/folder/inner/rule-groups/ovens', '', 'f6abe3bc8c97d9aad51fb39a21321ed7', 'rule-group', 'inner/ovens', 200, '', NULL, '{"title":"ovens","folderUid":"inner","interval":10,"rules":[{"id":1,"uid":"hot","orgID":1,"folderUID":"inner","ruleGroup":"ovens","title":"Oven is hot","condition":"B","data":[{"refId":"A","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"made-up","model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"-100","model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"updated":"2026-12-30T02:24:41Z","noDataState":"NoData","execErrState":"Error","for":"0s","annotations":{"summary":"{{ $labels.oven }}"},"labels":{"cost":"$$ high","value":"{{ $value }}"},"provenance":"api","isPaused":false,"missingSeriesEvalsToResolve":3,"missing_series_evals_to_resolve":3},{"id":2,"uid":"gone","orgID":1,"folderUID":"inner","ruleGroup":"ovens","title":"Gone","condition":"B","data":[{"refId":"A","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"made-up","model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"-100","model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"updated":"2026-12-30T02:24:41Z","noDataState":"NoData","execErrState":"Error","for":"0s","annotations":{"summary":"{{ $labels.oven }}"},"labels":{"cost":"$$ high","value":"{{ $value }}"},"provenance":"api","isPaused":false,"missingSeriesEvalsToResolve":3,"missing_series_evals_to_resolve":3}]}', 'ovens', 'Inner');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (32, 1798597481357, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'PUT /api/v1/provisioning/folder/inner/rule-groups/ovens', '', '93f5e3ea987e87da59847eda3410d395', 'rule-group', 'inner/ovens', 200, '', '{"rules":[{"id":2,"uid":"gone","orgID":1,"folderUID":"inner","ruleGroup":"ovens","title":"Gone","condition":"B","data":[{"refId":"A","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"made-up","model":{"refId":"A","intervalMs":1000,"maxDataPoints":43200,"scenarioId":"csv_content","csvContent":"oven,heat\nleft,250"}},{"refId":"B","queryType":"","relativeTimeRange":{"from":0,"to":0},"datasourceUid":"-100","model":{"refId":"B","intervalMs":1000,"maxDataPoints":43200,"type":"math","expression":"$A > 200"}}],"updated":"2026-12-30T02:24:41Z","noDataState":"NoData","execErrState":"Error","for":"0s","annotations":{"summary":"{{ $labels.oven }}"},"labels":{"cost":"$$ high","value":"{{ $value }}"},"provenance":"api","isPaused":false,"missingSeriesEvalsToResolve":3,"missing_series_evals_to_resolve":3}]}', '{"rules":[]}', 'ovens', 'Inner');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (33, 1798597481366, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/dashboards/uid/ovens/public-dashboards', '', '97d6202e95b8451228f57e86ae16061e', 'public-dashboard', 'ovens', 200, '', NULL, '{"uid":"public","dashboardUid":"ovens","accessToken":"[hidden]","isEnabled":true,"annotationsEnabled":false,"timeSelectionEnabled":false,"share":"public","createdBy":1,"updatedBy":1,"createdAt":"2026-12-30T02:24:41Z","updatedAt":"2026-12-30T02:24:41Z"}', 'Öfen 烤箱 🥖', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (34, 1798597481374, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/snapshots', '', '1fc1e42a231f94c63684fb30cd4d2a4a', 'snapshot', '1', 200, '', NULL, NULL, 'Taken', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (35, 1798597481380, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/annotations', '', 'a51b858cb2b4bdf006c33c75956538ec', 'annotation', '1', 200, '', NULL, '{"id":1,"alertId":0,"alertName":"","dashboardId":1,"dashboardUID":"ovens","panelId":0,"userId":1,"newState":"","prevState":"","created":1798597481380,"updated":1798597481380,"time":1700000000000,"timeEnd":1700000000000,"text":"lit","tags":["fire"],"login":"admin","email":"admin@localhost","avatarUrl":"/avatar/46d229b033af06a191ff2267bca9ae56","data":{}}', 'lit', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (36, 1798597481392, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/library-elements', '', '1bb7da5b0821957cc732f9172a7cdd93', 'library-element', 'shared', 200, '', NULL, '{"result":{"id":1,"orgId":1,"folderId":1,"folderUid":"top","uid":"shared","name":"Shared","kind":1,"type":"text","description":"","model":{"type":"text"},"version":1,"meta":{"folderName":"Top","folderUid":"top","connectedDashboards":0,"created":"2026-12-30T02:24:41Z","createdBy":{"id":1,"name":"admin","avatarUrl":"/avatar/46d229b033af06a191ff2267bca9ae56"},"updated":"2026-12-30T02:24:41Z","updatedBy":{"id":1,"name":"admin","avatarUrl":"/avatar/46d229b033af06a191ff2267bca9ae56"}}}}', 'Shared', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (37, 1798597481401, 'admin', 'user', 1, 1, 'recorded', '127.0.0.1', 'POST /api/playlists', '', '12803bf5419f18bf6b298ac971d7f27c', 'playlist', 'wall', 200, '', NULL, '{"id":1,"uid":"wall","name":"Wall","interval":"5m","version":1,"items":[{"id":1,"playlistid":1,"type":"dashboard_by_uid","title":"","value":"ovens","order":1}]}', 'Wall', '');
INSERT INTO public.audit_event OVERRIDING SYSTEM VALUE VALUES (38, 1798597484247, 'editor', 'user', 2, 0, 'recorded', '127.0.0.1', 'POST /login', '', 'e7fbf493d7e8568768887061f45575c1', 'session', '', 200, '', NULL, NULL, '', '');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (1, 8, 'folder', 'top', 'Top', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (2, 9, 'folder', 'inner', 'Inner', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (3, 17, 'data-source', 'p', 'P', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (4, 24, 'data-source', 'made-up', 'Made up', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (5, 25, 'contact-point', 'mail', 'bakers', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (6, 26, 'contact-point', 'hook', 'hook', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (7, 27, 'template', 'short', 'short', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (8, 28, 'mute-timing', 'always', 'always', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (9, 29, 'policies', '', '', 'changed');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (10, 30, 'silence', 'e99aa6c6-2990-46e6-a044-2c90459f021b', 'repair', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (11, 31, 'alert-rule', 'hot', 'Oven is hot', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (12, 31, 'alert-rule', 'gone', 'Gone', 'created');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (13, 32, 'alert-rule', 'gone', 'Gone', 'deleted');
INSERT INTO public.audit_object OVERRIDING SYSTEM VALUE VALUES (14, 36, 'library-element', 'shared', 'Shared', 'created');
INSERT INTO public.cluster_event VALUES (1, '6836f97fc628fcde', 'schema', '4', 'a49582de-f645-4ef1-9776-9ecd8045db60', 1798597478516);
INSERT INTO public.cluster_event VALUES (2, '68f4ec62d6b453ba', 'node', 'a49582de-f645-4ef1-9776-9ecd8045db60', 'a49582de-f645-4ef1-9776-9ecd8045db60', 1798597478536);
INSERT INTO public.cluster_event VALUES (3, '2b8b742e4d197d88', 'permission', 'user 2', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481029);
INSERT INTO public.cluster_event VALUES (4, '4ea090025001037a', 'permission', 'user 2', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481037);
INSERT INTO public.cluster_event VALUES (5, '00869e37456f86fb', 'team', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481070);
INSERT INTO public.cluster_event VALUES (6, 'f345115aa0ee2a7a', 'folder', 'top', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481079);
INSERT INTO public.cluster_event VALUES (7, 'a21870fbd3601afc', 'folder', 'inner', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481088);
INSERT INTO public.cluster_event VALUES (8, 'e80e6072cb9bf605', 'permission', 'folder 1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481103);
INSERT INTO public.cluster_event VALUES (9, 'd3636db67f03415a', 'dashboard', 'ovens 0 1 1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481123);
INSERT INTO public.cluster_event VALUES (10, 'e734ba8f4832c16b', 'dashboard', 'ovens 0 1 2', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481127);
INSERT INTO public.cluster_event VALUES (11, '1d230d4ad8a9e371', 'permission', 'dashboard 1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481142);
INSERT INTO public.cluster_event VALUES (12, '6d9b7e0d9c83c712', 'star', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481151);
INSERT INTO public.cluster_event VALUES (13, '7c78b654260d7c43', 'preference', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481164);
INSERT INTO public.cluster_event VALUES (14, 'f19968feeab976ab', 'preference', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481171);
INSERT INTO public.cluster_event VALUES (15, '90589a736e1d263c', 'preference', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481174);
INSERT INTO public.cluster_event VALUES (16, '70b8bbff7ab12878', 'datasource', 'p', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481186);
INSERT INTO public.cluster_event VALUES (17, 'b1ec94779f3bd355', 'datasource', 'made-up', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481273);
INSERT INTO public.cluster_event VALUES (18, 'a64c2de033ce8990', 'alert_config', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481285);
INSERT INTO public.cluster_event VALUES (19, '316911dda7e3227e', 'alert_config', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481291);
INSERT INTO public.cluster_event VALUES (20, 'e27f0134addc2798', 'alert_config', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481303);
INSERT INTO public.cluster_event VALUES (21, '73f374ebc0a6b255', 'alert_config', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481311);
INSERT INTO public.cluster_event VALUES (22, '9bf683eb9bd8cd7b', 'alert_config', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481323);
INSERT INTO public.cluster_event VALUES (23, '200e80d90066a978', 'alert_rule', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481350);
INSERT INTO public.cluster_event VALUES (24, '8ea0600dbf85a5ff', 'alert_rule', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481363);
INSERT INTO public.cluster_event VALUES (25, 'c311bc735df1096b', 'public_dashboard', '1', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481371);
INSERT INTO public.cluster_event VALUES (26, '64f2d6feb851f2f3', 'playlist', 'wall', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597481403);
INSERT INTO public.cluster_event VALUES (27, '0b6ad9d9d1274722', 'node', 'a49582de-f645-4ef1-9776-9ecd8045db60', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597484312);
INSERT INTO public.cluster_event VALUES (28, '356a4e8d1458e864', 'node', 'a49582de-f645-4ef1-9776-9ecd8045db60', 'a49582de-f645-4ef1-9776-9ecd8045db60/1', 1798597484344);
INSERT INTO public.cluster_event_seq VALUES (1, 28);
INSERT INTO public.cluster_history OVERRIDING SYSTEM VALUE VALUES (1, 1798597478514, 'schema-made', 'recorded', '', '4', NULL);
INSERT INTO public.cluster_history OVERRIDING SYSTEM VALUE VALUES (2, 1798597478536, 'node-joined', 'recorded', '', '0.3.0', NULL);
INSERT INTO public.cluster_history OVERRIDING SYSTEM VALUE VALUES (3, 1798597484343, 'node-left', 'recorded', '', '', NULL);
INSERT INTO public.cluster_job VALUES ('cluster-events', 1798597540695, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('gone-nodes', 1798597600696, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('cluster-history', 1798597660696, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('identity-conflicts', 1798597720696, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('sessions', 1798597780696, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('session-notices', 1798597840698, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('login-throttles', 1798597900699, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('dashboard-versions', 1798597960699, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('alert-states', 1798597780699, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('alert-rule-versions', 1798598080699, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('trash', 1798598140699, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('oauth-tokens', 1798598080699, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('audit-log', 1798598260699, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('short-urls', 1798598320699, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('query-history', 1798598380700, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('self-metrics', 1798598080700, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('alert-messages', 1798598500700, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('alert-groups', 1798598560700, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('snapshots', 1798598620700, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('dashboard-alerts', 1798597540700, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('active-users', 1798598740700, 0, 0, 0, '', '');
INSERT INTO public.cluster_lease VALUES ('provisioning', '', 1, 1798597480661, 0, 'recorded');
INSERT INTO public.cluster_node VALUES ('a49582de-f645-4ef1-9776-9ecd8045db60', 1, 'recorded', 'recorded', '127.0.0.1:17247', 4, '0.3.0', 'gone', 1798597478533, 1798597484342, 2, 27, '{"security.secret_key":"6b79cd1df1d12c495a9cece05be1ea5b26a06a1a252322a2226d6305a777e667","provisioning_files":"2a971d18c26fb319","time_zone_data":"c2d555bfa1148cd6"}', '{"schema":4,"url":"http://127.0.0.1:17247/","settings":"0b8cc21991f5a2d3","load":{"requestsPerSecond":0,"p50Ms":0.6,"p95Ms":20.9,"queue":0,"rssBytes":48648192,"cpu":0,"sessions":0,"sockets":1},"shards":0,"evaluates":true,"licence":{"state":"none","version":0,"jti":"","host":"recorded.example"},"outage":{},"restartable":true,"publicUrl":"","network":{},"shuttingDown":true,"findings":[]}', '', 'left', 1798597478533);
INSERT INTO public.compatibility VALUES (1, 0, 0, 0, 0);
INSERT INTO public.content_change OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, 1, 'top', '', 'Top', 1, 1, 1798597481077, 1, 1798597481077, 1, 0, 0, '', '');
INSERT INTO public.content_change OVERRIDING SYSTEM VALUE VALUES (2, 1, 1, 2, 'inner', 'top', 'Inner', 1, 2, 1798597481088, 1, 1798597481088, 1, 0, 0, '', '');
INSERT INTO public.content_change OVERRIDING SYSTEM VALUE VALUES (3, 1, 3, 1, 'wall', '', 'Wall', 1, 5, 1798597481402, 1, 1798597481402, 1, 0, 0, '5m', '[{"type":"dashboard_by_uid","value":"ovens","title":""}]');
INSERT INTO public.content_seq VALUES (1, 5);
INSERT INTO public.correlation OVERRIDING SYSTEM VALUE VALUES (1, 1, 'ZX1xg6F7Xx6sU6', 1, 1, 'L', '', '{"type":"query","field":"f","target":{}}');
INSERT INTO public.dashboard OVERRIDING SYSTEM VALUE VALUES (1, 1, 'ovens', 'inner', 'Öfen 烤箱 🥖', '["a","b"]', 2, 4, 1798597481118, 1, 1798597481126, 1);
INSERT INTO public.dashboard_snapshot OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, 1, 'Taken', '99341d56cc28805370b9f449c044a4cf00a1e7eb003362116c814fd96899c55c', 'acef9c11c51f765bc71d967c80f6fe9b69d07f9c841428a703b0d1e9561d97ba', '\x010000000000000001f4f6a40c32db6d7f01538f3abb39771abfe705852d4b18d123768a2450703b6144', 1798597481375, 3375397481375, '{"uid":"ovens","title":"Öfen 烤箱 🥖","tags":["a","b"],"panels":[{"id":1,"type":"stat","title":"it''s \\ \"hot\""}]}');
INSERT INTO public.dashboard_version OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, 0, 0, 1798597481123, 1, 'Initial save', '{"id":1,"version":1,"uid": "ovens", "title": "\u00d6fen \u70e4\u7bb1 \ud83e\udd56", "tags": ["a", "b"], "panels": [{"id": 1, "type": "stat", "title": "it''s \\ \"hot\""}]}', 3);
INSERT INTO public.dashboard_version OVERRIDING SYSTEM VALUE VALUES (2, 1, 2, 1, 0, 1798597481127, 1, 'again', '{"id":1,"version":2,"uid": "ovens", "title": "\u00d6fen \u70e4\u7bb1 \ud83e\udd56", "tags": ["a", "b"], "panels": [{"id": 1, "type": "stat", "title": "it''s \\ \"hot\""}], "refresh": "1m"}', 4);
INSERT INTO public.data_key OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, '\x0100000000000000007cfab42d844f1fa4b8f0c0fa00f6b618c7f8cf71946f30233936f99d061c884dfbfbf03dc7eba3af4a89fb380f89b9e5f75276e667d12d9842c97cd6', 1798597481185);
INSERT INTO public.data_source OVERRIDING SYSTEM VALUE VALUES (1, 1, 'p', 'P', 'prometheus', 'proxy', 'http://127.0.0.1:9', '', '', 0, '', 0, 0, '{"httpHeaderName1":"X-Tenant"}', 1, 0, 1798597481185, 1798597481185);
INSERT INTO public.data_source OVERRIDING SYSTEM VALUE VALUES (2, 1, 'made-up', 'Made up', 'testdata', 'proxy', '', '', '', 0, '', 0, 0, '{}', 1, 0, 1798597481273, 1798597481273);
INSERT INTO public.data_source_secret VALUES (1, 'httpHeaderValue1', '\x01000000000000000163598b3477f2127f6cd4c63858441dfe3128362753a8837ec9c2a76f5be82ae9cb2aaf53cd3f614c9b');
INSERT INTO public.database_move VALUES (1, '', '', NULL, '', 0);
INSERT INTO public.database_timeline VALUES (1, 1798597478478, 0);
INSERT INTO public.folder OVERRIDING SYSTEM VALUE VALUES (1, 1, 'top', '', 'Top', '', 1, 1, 1798597481077, 1, 1798597481077, 1, 0);
INSERT INTO public.folder OVERRIDING SYSTEM VALUE VALUES (2, 1, 'inner', 'top', 'Inner', '', 1, 2, 1798597481088, 1, 1798597481088, 1, 0);
INSERT INTO public.invitation OVERRIDING SYSTEM VALUE VALUES (1, 1, 'bzTUTlmrO1qmptkWGLGUYkuSoXXjRfS5', 'guest@example.org', '', 'Viewer', 1, 1798597481267, NULL);
INSERT INTO public.library_element OVERRIDING SYSTEM VALUE VALUES (1, 1, 'shared', 1, 'Shared', 'shared', 1, 'text', '', 1, 1798597481393, 1, 1798597481393, 1, '{"type":"text"}');
INSERT INTO public.licence VALUES (1, 0, '', 0, 0, 0, 0, '', NULL, '', 0);
INSERT INTO public.move_fence VALUES (1, 0);
INSERT INTO public.name_change VALUES (1, 'pTgAZMwaMwrX01');
INSERT INTO public.object_grant OVERRIDING SYSTEM VALUE VALUES (1, 1, 'folder', 1, 0, 1, '', 2, 1798597481100, 1798597481100);
INSERT INTO public.object_grant OVERRIDING SYSTEM VALUE VALUES (2, 1, 'folder', 1, 0, 0, 'Viewer', 0, 1798597481102, 1798597481102);
INSERT INTO public.object_grant OVERRIDING SYSTEM VALUE VALUES (3, 1, 'folder', 1, 0, 0, 'Editor', 0, 1798597481103, 1798597481103);
INSERT INTO public.object_grant OVERRIDING SYSTEM VALUE VALUES (4, 1, 'dashboard', 1, 2, 0, '', 4, 1798597481142, 1798597481142);
INSERT INTO public.org OVERRIDING SYSTEM VALUE VALUES (1, 'Main Org.', '', '', '', '', '', '', 1798597478517, 1798597478517, 1);
INSERT INTO public.org OVERRIDING SYSTEM VALUE VALUES (2, 'Second', '', '', '', '', '', '', 1798597480949, 1798597480949, 1);
INSERT INTO public.org_user VALUES (1, 1, 'Admin', 1798597478520, 1798597478520, '');
INSERT INTO public.org_user VALUES (2, 1, 'Admin', 1798597480950, 1798597480950, '');
INSERT INTO public.org_user VALUES (1, 2, 'Editor', 1798597481022, 1798597481029, '');
INSERT INTO public.org_user VALUES (2, 2, 'Viewer', 1798597481036, 1798597481036, '');
INSERT INTO public.org_user VALUES (1, 3, 'Viewer', 1798597481217, 1798597481217, '');
INSERT INTO public.playlist OVERRIDING SYSTEM VALUE VALUES (1, 1, 'wall', 'Wall', '5m', '[{"type":"dashboard_by_uid","value":"ovens","title":""}]', 1, 1798597481402, 1798597481402, 5, 1, 1);
INSERT INTO public.preference OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, 0, 'dark', 0, '', '', '', '{}', '{}', 1798597481163);
INSERT INTO public.preference OVERRIDING SYSTEM VALUE VALUES (2, 1, 0, 1, '', 0, 'utc', '', '', '{}', '{}', 1798597481170);
INSERT INTO public.preference OVERRIDING SYSTEM VALUE VALUES (3, 1, 0, 0, '', 1, '', '', '', '{}', '{}', 1798597481174);
INSERT INTO public.provisioning_state VALUES (1, '5b0dc298021701b5574c03dc537f7bfefff58fea32ec025165a94a5eeca95cc1', 1, 1798597480668);
INSERT INTO public.public_dashboard VALUES (1, 1, 'public', '3eb1bd439947eb762998e566ccc2e099c791118b2f40579cc4f7da2b5061b7f9', '\x010000000000000001dbc53af88c14adc70da8ff9409b23b249d088fd16b1f00c985ec244647c2148d4d762f0edb4a196d041225dc8721f9900b1aa0703c7c7306442079c2', 1, 0, 0, 1798597481371, 1, 1798597481371, 1);
INSERT INTO public.query_history OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, 'NBYaUkO9Dv9lmb', 'p', 1798597481405, '', '[{"expr":"up"}]', 1);
INSERT INTO public.quota VALUES (1, 0, 'dashboard', 77);
INSERT INTO public.schema_state VALUES (1, '920f1590d8f24a54bf7e1c8e48ddce81', 4, 3, '6b79cd1df1d12c495a9cece05be1ea5b26a06a1a252322a2226d6305a777e667');
INSERT INTO public.schema_step VALUES (1, 'expand', 1, 'f88e365807993dd3f07c10bd006667169aeb2c38c0e51d47cd58c09cf5b894e9', 'done', 2, 'recorded', 1798597478110);
INSERT INTO public.schema_step VALUES (1, 'expand', 10, '55c12e9885bf04bb16f5d35694966d8c6700ab4783d32f084dffab5a442661b8', 'done', 7, 'recorded', 1798597478127);
INSERT INTO public.schema_step VALUES (1, 'expand', 15, 'ae8af1f1ef4334abf83931fcdf10e67b5fb2baefd9ae74bf2b1efaee6b6b3dde', 'done', 6, 'recorded', 1798597478134);
INSERT INTO public.schema_step VALUES (1, 'expand', 16, '6cc0888f5d9d9aee7ab0d005718cf18a6ecd3641a94e72d048c1185a056f579d', 'done', 1, 'recorded', 1798597478136);
INSERT INTO public.schema_step VALUES (1, 'expand', 20, 'cbdb964d3af4e8b3c96b12b3392a9d2c896b3f46fbcfbe91d2d436a79dc6c174', 'done', 4, 'recorded', 1798597478145);
INSERT INTO public.schema_step VALUES (1, 'expand', 21, 'b3ee3bd01e5be87f99142f8ef0e5f9557bb93399e84e20f72bf4ad7d9c509e96', 'done', 6, 'recorded', 1798597478151);
INSERT INTO public.schema_step VALUES (1, 'expand', 22, '545273cbdaa4f8eee19d94ef28c0584bf104b5774e791c60083ff8dd656edacc', 'done', 5, 'recorded', 1798597478162);
INSERT INTO public.schema_step VALUES (1, 'expand', 23, 'ebda875d4ea9e7dfbfb14262e169c8889b1fbfdf4ce43882b97a3a0d5543fbf3', 'done', 4, 'recorded', 1798597478166);
INSERT INTO public.schema_step VALUES (1, 'expand', 24, 'efb46fa1022ad64b418d77a0ccd69c7967ec97c64c68db17451d3cbf9c107721', 'done', 4, 'recorded', 1798597478169);
INSERT INTO public.schema_step VALUES (1, 'expand', 25, '9eb87d1d8d506883efa7ab9a31a63e4acb6fced859c8ec266efd703329c4bc87', 'done', 4, 'recorded', 1798597478178);
INSERT INTO public.schema_step VALUES (1, 'expand', 26, '16286b9bf0f1402917770062b755d59ca5da4df1acdf656c5e873597d14adad0', 'done', 2, 'recorded', 1798597478187);
INSERT INTO public.schema_step VALUES (1, 'expand', 27, '718a3e263aaa416b9fea41c6397855ea24ab1d3296c78a145684c553dfbbafc5', 'done', 2, 'recorded', 1798597478190);
INSERT INTO public.schema_step VALUES (1, 'expand', 28, '8ac531e010b9ee9a4714d2ca4df1e112014c6c3f53f30355f7690a68e7275d74', 'done', 3, 'recorded', 1798597478193);
INSERT INTO public.schema_step VALUES (1, 'expand', 30, 'edf036db435b61f475858acd7363c65cc75e69c236766d7d25b64fcf2ea825d0', 'done', 15, 'recorded', 1798597478211);
INSERT INTO public.schema_step VALUES (1, 'expand', 40, '327db93725c64219831597ca6f09acf4ad5dbb884d3c92cdde34b457701d71c6', 'done', 4, 'recorded', 1798597478218);
INSERT INTO public.schema_step VALUES (1, 'expand', 50, '0e65a7f83f63704b6bd5d1062a8e6f4825eef51c0c817d9c85e316f9f99ebbfe', 'done', 1, 'recorded', 1798597478224);
INSERT INTO public.schema_step VALUES (1, 'expand', 60, '1bc5bcbfe706e873e3937c1a3d15a15bf9b3950b9c03f56fdc3d5cb39514484f', 'done', 2, 'recorded', 1798597478227);
INSERT INTO public.schema_step VALUES (1, 'expand', 61, 'b40dfeeaa99500b6304a1bc1ee0ad0e4490227385d1a685bdd5622365576a9ba', 'done', 2, 'recorded', 1798597478235);
INSERT INTO public.schema_step VALUES (1, 'expand', 70, 'e123aa16bbf8352971e24dc5e66794b6c87107462e8c22ca66b27089d97be466', 'done', 1, 'recorded', 1798597478238);
INSERT INTO public.schema_step VALUES (1, 'expand', 71, '4b81b97e09bfba9a7ecb2826879b74b84069a502d13013fa49cfca37abda6ef6', 'done', 1, 'recorded', 1798597478239);
INSERT INTO public.schema_step VALUES (1, 'expand', 72, '52d3526f40649a0343c628de09671efc50c4857751c5b33e1550cab13b1da717', 'done', 4, 'recorded', 1798597478242);
INSERT INTO public.schema_step VALUES (1, 'expand', 73, '4f42218ae94c9fe571f43c69fe708ff99fd917f95a663a9ab27e828bf9e033ec', 'done', 3, 'recorded', 1798597478246);
INSERT INTO public.schema_step VALUES (1, 'expand', 74, 'a3fa77ed1f1d7c80db16853268c3414e0d1db9255f19ef04d14f436615431b4c', 'done', 3, 'recorded', 1798597478251);
INSERT INTO public.schema_step VALUES (1, 'expand', 90, '128d3e3a728190011f90dcd58326a69c5e08ea9085dc992c14852e0da928c853', 'done', 1, 'recorded', 1798597478254);
INSERT INTO public.schema_step VALUES (1, 'expand', 91, '735ae0a6ac3020d6a7853e387dab0bb0fb2271125e02971cd0a56d883c2e633e', 'done', 1, 'recorded', 1798597478260);
INSERT INTO public.schema_step VALUES (1, 'expand', 92, 'd2ea852ec5b5e09a5aadb670d5879bf4efb9938be6da414187b13cd7d82603f3', 'done', 3, 'recorded', 1798597478263);
INSERT INTO public.schema_step VALUES (1, 'expand', 95, 'e03794147f77b4978f805e48cae8a32dc9554f857c122a24d5c99283e7a3db30', 'done', 1, 'recorded', 1798597478265);
INSERT INTO public.schema_step VALUES (2, 'expand', 1, '6c4ea655bc110fa9d37830db8935fed12ba6c5f881bc1e30d175e1f44deae78a', 'done', 2, 'recorded', 1798597478275);
INSERT INTO public.schema_step VALUES (2, 'expand', 10, 'f5094c302ae3df49722d85c96d3a7ef8a6e05ea780063f1fabf247f0bf1bf530', 'done', 28, 'recorded', 1798597478307);
INSERT INTO public.schema_step VALUES (2, 'expand', 20, 'f85d66a2cd871a64f8b8d3907fc46a5c222fe98145eb6badd848d56d749e4e7c', 'done', 2, 'recorded', 1798597478310);
INSERT INTO public.schema_step VALUES (2, 'expand', 21, 'c8029a4bd141cebdd941475fe3ded1c56768fbf2866358fbbeb845ea18efcc56', 'done', 2, 'recorded', 1798597478313);
INSERT INTO public.schema_step VALUES (2, 'expand', 50, '8883b34317a5c11e7eb3c786fc5f3d8658833a212cb4ec4c4dd9bc72f647d70e', 'done', 7, 'recorded', 1798597478317);
INSERT INTO public.schema_step VALUES (2, 'expand', 60, 'bbdef1f70357c73a9e346ffc0ef8fdccacfbdbf47e1dafac50bbd5b17e0294c0', 'done', 1, 'recorded', 1798597478320);
INSERT INTO public.schema_step VALUES (2, 'expand', 70, 'd4d2e628c5e0530fa319cad977f5314244a5d3327836d91babf23faccfa5cf5c', 'done', 10, 'recorded', 1798597478326);
INSERT INTO public.schema_step VALUES (2, 'expand', 80, '54232d40d925024a10c7dfbe2500e131e1d18a567f84065a35719fe3eeed4955', 'done', 2, 'recorded', 1798597478328);
INSERT INTO public.schema_step VALUES (2, 'expand', 90, '80cfed2b56e01781323355574950ac30cd65c53a5a320d902873464a94d5e1b0', 'done', 3, 'recorded', 1798597478334);
INSERT INTO public.schema_step VALUES (2, 'expand', 91, '4a649473ac886fafb5a162a458da62752cc2b601c906dc3d00ace1a5a8b61465', 'done', 4, 'recorded', 1798597478338);
INSERT INTO public.schema_step VALUES (2, 'expand', 100, 'cd084a38c5db451594a07d55076b6027c134a0a025522bc6c7a9727787a1a7f4', 'done', 7, 'recorded', 1798597478353);
INSERT INTO public.schema_step VALUES (2, 'expand', 110, '3bfdba782eb78158a671e424f32bea924d57e53344f6fca22683253ae617172b', 'done', 20, 'recorded', 1798597478364);
INSERT INTO public.schema_step VALUES (2, 'expand', 120, '6c9966a3ffb0e450d14324d4d845bfe1e6b146d999d8ca3dac6dc8299b30b9a2', 'done', 8, 'recorded', 1798597478377);
INSERT INTO public.schema_step VALUES (2, 'expand', 121, '9993def3dfdf9dea3e4b72ba2b6a6f39107d88fc9c7a5257d7f734d73f52c281', 'done', 7, 'recorded', 1798597478383);
INSERT INTO public.schema_step VALUES (2, 'expand', 122, 'c207ceaf9cf7d25a80801e6653f892399dc0d2581b9a242d89724401e2b93225', 'done', 11, 'recorded', 1798597478393);
INSERT INTO public.schema_step VALUES (2, 'expand', 140, '3603b7aa7cc17a9186288b97c1dae4bbcf10f63e98c5f103050d3da844b56c73', 'done', 12, 'recorded', 1798597478402);
INSERT INTO public.schema_step VALUES (2, 'expand', 150, '793d16edd9ae9d1e22bf43c7bf4634e588915f5d7a3720d060cefa772c3a997c', 'done', 6, 'recorded', 1798597478413);
INSERT INTO public.schema_step VALUES (2, 'expand', 170, '9791ead0343c7e7dc798118fc71339cd33a55a1c6d46e00828c098df70a0b313', 'done', 3, 'recorded', 1798597478418);
INSERT INTO public.schema_step VALUES (2, 'expand', 200, '2e50104f6fabed5863e6cb0f5dc8b664860d580f05d5048ab2fd27cc4e7fca67', 'done', 1, 'recorded', 1798597478420);
INSERT INTO public.schema_step VALUES (2, 'expand', 210, '07a1c36a3ace58f64ff7c42357a1004b918ddfd7e8c492bc8348fbd137881354', 'done', 5, 'recorded', 1798597478425);
INSERT INTO public.schema_step VALUES (3, 'expand', 1, 'befd2c5fbad7c2cb58758d6b998508e837d479f5e753bc4cf36ae345fc5a12e1', 'done', 2, 'recorded', 1798597478428);
INSERT INTO public.schema_step VALUES (3, 'expand', 2, '332e2c18039d3e9546f66b51e7ae468fff04b69698e7ae0e74cd5449fd1f9f2e', 'done', 1, 'recorded', 1798597478430);
INSERT INTO public.schema_step VALUES (3, 'expand', 30, '9441cb03d5a0afe2cbae1cdbdb4725d40f8cc6a8376067782eaef008d29853b0', 'done', 2, 'recorded', 1798597478432);
INSERT INTO public.schema_step VALUES (3, 'expand', 60, '25a3d383e5e77a30b2063e5934c630320ba3a8eab8e99cc7e555713ac06a1bbc', 'done', 1, 'recorded', 1798597478433);
INSERT INTO public.schema_step VALUES (3, 'expand', 70, '80b87e10f32bcba7f016d8da53a4f0a6d3bbc70aa3b5490e0f4d0aedfe2e10d5', 'done', 6, 'recorded', 1798597478441);
INSERT INTO public.schema_step VALUES (3, 'expand', 71, '0b28b3aacd808df2389fe7f4ecd961ede80a919666cdb21a4f3ed014ac5b9c5c', 'done', 1, 'recorded', 1798597478442);
INSERT INTO public.schema_step VALUES (3, 'expand', 101, '98d978f98e0ca7dfc422ed37f0e1bc379262d2a2aa6af275ca55b082887fdd48', 'done', 7, 'recorded', 1798597478447);
INSERT INTO public.schema_step VALUES (3, 'expand', 120, 'cff5e2c5c6f27af6a894bc76ba536e5e36489184a538518988e0fef6a80a3f1d', 'done', 8, 'recorded', 1798597478455);
INSERT INTO public.schema_step VALUES (3, 'expand', 150, '0aff09cf48fae1929b6bb89542dd27f14fb8ed7fd1545e1d11769e925dfb6be7', 'done', 2, 'recorded', 1798597478457);
INSERT INTO public.schema_step VALUES (3, 'expand', 200, 'd35b0f4e5784a7a5a6054178b77ee88ff0df1b8da38b3a693cc31cea2e543b49', 'done', 17, 'recorded', 1798597478470);
INSERT INTO public.schema_step VALUES (3, 'expand', 210, 'e31cb45df93b9b516d5ec8c29b37f5d31617cf0e1eb54b39d284c3fff925afcb', 'done', 1, 'recorded', 1798597478472);
INSERT INTO public.schema_step VALUES (4, 'expand', 1, '308d06e268a88380d39a9760212361f932a3bafc37b08e959726e29aed3cca78', 'done', 2, 'recorded', 1798597478475);
INSERT INTO public.schema_step VALUES (4, 'expand', 20, '653c875461818cf2cd160554817ea0cf74703a03c5a4a1c4c30dc418d78b07c2', 'done', 4, 'recorded', 1798597478477);
INSERT INTO public.schema_step VALUES (4, 'expand', 30, '6745fde68ac58c4afe4ada7189ab16f40cad6ab7e1001a897777da4cec68d71e', 'done', 4, 'recorded', 1798597478479);
INSERT INTO public.schema_step VALUES (4, 'expand', 40, '5808f7525a89ad9a063f62d0bab5805c416947b8c151cf2d2b151a29fb4b9974', 'done', 4, 'recorded', 1798597478482);
INSERT INTO public.schema_step VALUES (4, 'expand', 100, '21adf6314d968d388627a0ee44989745c1436be1e6c414b351cea37547077d1d', 'done', 11, 'recorded', 1798597478487);
INSERT INTO public.schema_step VALUES (4, 'expand', 130, '9cf89ec43842b5c5f8a81d7c5b7abe1b9712be7d27398bbdde5cc7e3969946ef', 'done', 3, 'recorded', 1798597478490);
INSERT INTO public.schema_step VALUES (4, 'expand', 140, '975613c34ead5c60b58e540df41e47342f38d934f81d1f72615e92f087f7ee21', 'done', 2, 'recorded', 1798597478492);
INSERT INTO public.schema_step VALUES (4, 'expand', 150, '726e66de4378e0f996a5ece0efb88acddf4f77a230e89fff88995f25747c9ec5', 'done', 1, 'recorded', 1798597478493);
INSERT INTO public.schema_step VALUES (4, 'expand', 160, '881c62c384e1f48b45db4d16eeabd29cd20b7c8692381cbb79e59be3f6734cc3', 'done', 1, 'recorded', 1798597478495);
INSERT INTO public.schema_step VALUES (4, 'expand', 170, '9bcdea89c6b0976dca5a94bd74821b010aed0b7bf584f46d7ec659dc4ce20842', 'done', 1, 'recorded', 1798597478496);
INSERT INTO public.schema_step VALUES (4, 'expand', 180, '7105d3c511f3cbca5ff773932611d79945e471b82541cd73e15921b6715222cf', 'done', 2, 'recorded', 1798597478497);
INSERT INTO public.schema_step VALUES (4, 'expand', 190, '978282ebe3c6157a827ba67a8f296016481eab663141c0dff34c9370bf6a78b0', 'done', 1, 'recorded', 1798597478499);
INSERT INTO public.schema_step VALUES (4, 'expand', 200, '49c10466cf423bec8859a27db0dec9aa6c08b09eedc80560691227f9120c9216', 'done', 1, 'recorded', 1798597478501);
INSERT INTO public.schema_step VALUES (4, 'expand', 210, '8336670525bbc03bc690c1f13fab2a77f8bf641f1a5c8344406d2685a26acca5', 'done', 3, 'recorded', 1798597478504);
INSERT INTO public.schema_step VALUES (4, 'expand', 220, '31a6eea135e010d93ebc842ad7f4b179d6c986fd5fd3a1b176321380b3e10111', 'done', 4, 'recorded', 1798597478509);
INSERT INTO public.schema_step VALUES (4, 'expand', 260, '9d7ccb3b6f44fd6c0f24614065f936cae6fb61c7a78ef97ebae94c54a69ebeef', 'done', 3, 'recorded', 1798597478511);
INSERT INTO public.schema_step VALUES (4, 'expand', 261, 'fb64647f60125717149b6b40867ffcabc304bde158583823cfcd9a47a1150b91', 'done', 1, 'recorded', 1798597478512);
INSERT INTO public.short_url OVERRIDING SYSTEM VALUE VALUES (1, 1, 'qLtipyC6bbKbSV', 'd/ovens', 1, 1798597481271, 0);
INSERT INTO public.star VALUES (1, 1, 1, 1798597481150);
INSERT INTO public.team OVERRIDING SYSTEM VALUE VALUES (1, 'iFxCBUj4faG7Nl', 1, 'Night', '', 1798597481049, 1798597481049);
INSERT INTO public.team_member VALUES (1, 1, 1, 4, 1798597481050, 0, '');
INSERT INTO public.team_member VALUES (1, 1, 2, 0, 1798597481069, 0, '');
INSERT INTO public.user_account OVERRIDING SYSTEM VALUE VALUES (1, 'pf8QwBSJnc2cRl', 'admin', 'admin@localhost', 'admin', '$argon2id$v=19$m=19456,t=2,p=1$e0/C5g6hl6B7CTJja9UZMg$YkLN0IVULOZ6zQPUb/kxxyeVsgPQzJWYJuDmLUd/wPs', 1, 1, 0, 0, '', 0, 1798597478518, 1798597478518, 1798597480947, '');
INSERT INTO public.user_account OVERRIDING SYSTEM VALUE VALUES (3, 'h1kIoOxv2QnJOH', 'sa-1-robot', '', 'robot', NULL, 1, 0, 0, 1, '', 0, 1798597481217, 1798597481217, NULL, '');
INSERT INTO public.user_account OVERRIDING SYSTEM VALUE VALUES (2, 'QbPqSfp3FXqn3G', 'editor', 'editor@example.org', '', '$argon2id$v=19$m=19456,t=2,p=1$eH8dpFlrKeOdXOxCXnU4OA$74fOpUKXzCB+/AS4GRTVoTPHIhbIU/DdAk3VmQYYRCs', 1, 0, 0, 0, '', 0, 1798597481021, 1798597481021, 1798597484245, '');
INSERT INTO public.user_identifier VALUES ('admin@localhost', 1);
INSERT INTO public.user_identifier VALUES ('admin', 1);
INSERT INTO public.user_identifier VALUES ('editor@example.org', 2);
INSERT INTO public.user_identifier VALUES ('editor', 2);
INSERT INTO public.user_identifier VALUES ('sa-1-robot', 3);
INSERT INTO public.user_session OVERRIDING SYSTEM VALUE VALUES (1, 'e2474b4c232efdbe282308286026814ef8f913d86d1b8e99c591decdb2cd343a', 2, 1, 1798597484245, 1798597484245, NULL, 1798597484245, NULL, NULL, '127.0.0.1', 'python-requests/2.28.1', NULL, NULL, NULL, NULL);
SELECT pg_catalog.setval('public.alert_rule_id_seq', 2, true);
SELECT pg_catalog.setval('public.annotation_id_seq', 1, true);
SELECT pg_catalog.setval('public.api_token_id_seq', 2, true);
SELECT pg_catalog.setval('public.audit_event_id_seq', 38, true);
SELECT pg_catalog.setval('public.audit_object_id_seq', 14, true);
SELECT pg_catalog.setval('public.cluster_history_id_seq', 3, true);
SELECT pg_catalog.setval('public.cluster_task_id_seq', 1, false);
SELECT pg_catalog.setval('public.content_change_id_seq', 3, true);
SELECT pg_catalog.setval('public.correlation_id_seq', 1, true);
SELECT pg_catalog.setval('public.dashboard_id_seq', 1, true);
SELECT pg_catalog.setval('public.dashboard_snapshot_id_seq', 1, true);
SELECT pg_catalog.setval('public.dashboard_version_id_seq', 2, true);
SELECT pg_catalog.setval('public.data_key_id_seq', 1, true);
SELECT pg_catalog.setval('public.data_source_id_seq', 2, true);
SELECT pg_catalog.setval('public.folder_id_seq', 2, true);
SELECT pg_catalog.setval('public.identity_conflict_id_seq', 1, false);
SELECT pg_catalog.setval('public.invitation_id_seq', 1, true);
SELECT pg_catalog.setval('public.library_connection_id_seq', 1, false);
SELECT pg_catalog.setval('public.library_element_id_seq', 1, true);
SELECT pg_catalog.setval('public.licence_history_id_seq', 1, false);
SELECT pg_catalog.setval('public.live_message_id_seq', 1, false);
SELECT pg_catalog.setval('public.move_change_id_seq', 1, false);
SELECT pg_catalog.setval('public.object_grant_id_seq', 4, true);
SELECT pg_catalog.setval('public.org_id_seq', 2, true);
SELECT pg_catalog.setval('public.playlist_id_seq', 1, true);
SELECT pg_catalog.setval('public.preference_id_seq', 3, true);
SELECT pg_catalog.setval('public.query_history_id_seq', 1, true);
SELECT pg_catalog.setval('public.report_id_seq', 1, false);
SELECT pg_catalog.setval('public.session_notice_id_seq', 1, false);
SELECT pg_catalog.setval('public.short_url_id_seq', 1, true);
SELECT pg_catalog.setval('public.team_id_seq', 1, true);
SELECT pg_catalog.setval('public.user_account_id_seq', 3, true);
SELECT pg_catalog.setval('public.user_session_id_seq', 1, true);
ALTER TABLE ONLY public.alert_attempt
    ADD CONSTRAINT alert_attempt_pkey PRIMARY KEY (nkey, fence, attempt);
ALTER TABLE ONLY public.alert_change
    ADD CONSTRAINT alert_change_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY public.alert_channel
    ADD CONSTRAINT alert_channel_pkey PRIMARY KEY (org_id, uid);
ALTER TABLE ONLY public.alert_checkpoint
    ADD CONSTRAINT alert_checkpoint_pkey PRIMARY KEY (node_id);
ALTER TABLE ONLY public.alert_config
    ADD CONSTRAINT alert_config_pkey PRIMARY KEY (org_id, version);
ALTER TABLE ONLY public.alert_forwarding
    ADD CONSTRAINT alert_forwarding_pkey PRIMARY KEY (org_id);
ALTER TABLE ONLY public.alert_group_member
    ADD CONSTRAINT alert_group_member_pkey PRIMARY KEY (group_id, rule_uid, labels_hash);
ALTER TABLE ONLY public.alert_group
    ADD CONSTRAINT alert_group_pkey PRIMARY KEY (group_id);
ALTER TABLE ONLY public.alert_imported
    ADD CONSTRAINT alert_imported_pkey PRIMARY KEY (org_id, mark);
ALTER TABLE ONLY public.alert_instance
    ADD CONSTRAINT alert_instance_pkey PRIMARY KEY (org_id, rule_uid, labels_hash);
ALTER TABLE ONLY public.alert_message_rule
    ADD CONSTRAINT alert_message_rule_pkey PRIMARY KEY (nkey, rule_uid);
ALTER TABLE ONLY public.alert_origin
    ADD CONSTRAINT alert_origin_pkey PRIMARY KEY (org_id);
ALTER TABLE ONLY public.alert_outbox
    ADD CONSTRAINT alert_outbox_pkey PRIMARY KEY (nkey);
ALTER TABLE ONLY public.alert_pause
    ADD CONSTRAINT alert_pause_pkey PRIMARY KEY (target);
ALTER TABLE ONLY public.alert_received
    ADD CONSTRAINT alert_received_pkey PRIMARY KEY (org_id, labels_hash);
ALTER TABLE ONLY public.alert_rule
    ADD CONSTRAINT alert_rule_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.alert_rule_state
    ADD CONSTRAINT alert_rule_state_pkey PRIMARY KEY (org_id, rule_uid);
ALTER TABLE ONLY public.alert_rule_version
    ADD CONSTRAINT alert_rule_version_pkey PRIMARY KEY (rule_id, version);
ALTER TABLE ONLY public.alert_shard
    ADD CONSTRAINT alert_shard_pkey PRIMARY KEY (shard);
ALTER TABLE ONLY public.alert_silence
    ADD CONSTRAINT alert_silence_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.alert_source_reach
    ADD CONSTRAINT alert_source_reach_pkey PRIMARY KEY (org_id, source_uid, owner);
ALTER TABLE ONLY public.alert_told
    ADD CONSTRAINT alert_told_pkey PRIMARY KEY (group_id, integration_uid);
ALTER TABLE ONLY public.alert_transition
    ADD CONSTRAINT alert_transition_pkey PRIMARY KEY (org_id, rule_uid, labels_hash, tick);
ALTER TABLE ONLY public.alert_trial_told
    ADD CONSTRAINT alert_trial_told_pkey PRIMARY KEY (org_id, mark);
ALTER TABLE ONLY public.annotation
    ADD CONSTRAINT annotation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.annotation_tag
    ADD CONSTRAINT annotation_tag_pkey PRIMARY KEY (annotation_id, tag);
ALTER TABLE ONLY public.api_token
    ADD CONSTRAINT api_token_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.audit_event
    ADD CONSTRAINT audit_event_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.audit_object
    ADD CONSTRAINT audit_object_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster_event
    ADD CONSTRAINT cluster_event_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster_event_seq
    ADD CONSTRAINT cluster_event_seq_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.cluster_expectation
    ADD CONSTRAINT cluster_expectation_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.cluster_finding
    ADD CONSTRAINT cluster_finding_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster_handled_check
    ADD CONSTRAINT cluster_handled_check_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.cluster_history
    ADD CONSTRAINT cluster_history_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster_job
    ADD CONSTRAINT cluster_job_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.cluster_lease
    ADD CONSTRAINT cluster_lease_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.cluster_node_config
    ADD CONSTRAINT cluster_node_config_pkey PRIMARY KEY (node_id);
ALTER TABLE ONLY public.cluster_node
    ADD CONSTRAINT cluster_node_pkey PRIMARY KEY (node_id);
ALTER TABLE ONLY public.cluster_task
    ADD CONSTRAINT cluster_task_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.compatibility
    ADD CONSTRAINT compatibility_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.content_change
    ADD CONSTRAINT content_change_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.content_deleted
    ADD CONSTRAINT content_deleted_pkey PRIMARY KEY (org_id, seq, kind, uid);
ALTER TABLE ONLY public.content_seq
    ADD CONSTRAINT content_seq_pkey PRIMARY KEY (org_id);
ALTER TABLE ONLY public.correlation
    ADD CONSTRAINT correlation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.dashboard_alert
    ADD CONSTRAINT dashboard_alert_pkey PRIMARY KEY (dashboard_id, panel_id);
ALTER TABLE ONLY public.dashboard_alert_search
    ADD CONSTRAINT dashboard_alert_search_pkey PRIMARY KEY (org_id);
ALTER TABLE ONLY public.dashboard
    ADD CONSTRAINT dashboard_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.dashboard_provisioning
    ADD CONSTRAINT dashboard_provisioning_pkey PRIMARY KEY (dashboard_id);
ALTER TABLE ONLY public.dashboard_snapshot
    ADD CONSTRAINT dashboard_snapshot_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.dashboard_version
    ADD CONSTRAINT dashboard_version_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.data_key
    ADD CONSTRAINT data_key_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.data_source
    ADD CONSTRAINT data_source_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.data_source_secret
    ADD CONSTRAINT data_source_secret_pkey PRIMARY KEY (data_source_id, name);
ALTER TABLE ONLY public.database_move
    ADD CONSTRAINT database_move_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.database_timeline
    ADD CONSTRAINT database_timeline_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.deleted_org
    ADD CONSTRAINT deleted_org_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.folder
    ADD CONSTRAINT folder_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.identity_conflict
    ADD CONSTRAINT identity_conflict_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.identity_group
    ADD CONSTRAINT identity_group_pkey PRIMARY KEY (user_id, method, group_hash);
ALTER TABLE ONLY public.import_record
    ADD CONSTRAINT import_record_pkey PRIMARY KEY (org_id, origin, kind, record_key);
ALTER TABLE ONLY public.invitation
    ADD CONSTRAINT invitation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.library_connection
    ADD CONSTRAINT library_connection_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.library_element
    ADD CONSTRAINT library_element_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.licence_history
    ADD CONSTRAINT licence_history_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.licence
    ADD CONSTRAINT licence_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.licence_rename
    ADD CONSTRAINT licence_rename_pkey PRIMARY KEY (licence_key);
ALTER TABLE ONLY public.licence_usage
    ADD CONSTRAINT licence_usage_pkey PRIMARY KEY (day_no);
ALTER TABLE ONLY public.live_message
    ADD CONSTRAINT live_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.login_throttle
    ADD CONSTRAINT login_throttle_pkey PRIMARY KEY (bucket);
ALTER TABLE ONLY public.move_change
    ADD CONSTRAINT move_change_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.move_fence
    ADD CONSTRAINT move_fence_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.name_change
    ADD CONSTRAINT name_change_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.oauth_grant
    ADD CONSTRAINT oauth_grant_pkey PRIMARY KEY (uid);
ALTER TABLE ONLY public.object_grant
    ADD CONSTRAINT object_grant_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.org_origin
    ADD CONSTRAINT org_origin_pkey PRIMARY KEY (origin);
ALTER TABLE ONLY public.org
    ADD CONSTRAINT org_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.org_user
    ADD CONSTRAINT org_user_pkey PRIMARY KEY (user_id, org_id);
ALTER TABLE ONLY public.password_reset
    ADD CONSTRAINT password_reset_pkey PRIMARY KEY (code_hash);
ALTER TABLE ONLY public.playlist
    ADD CONSTRAINT playlist_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.preference
    ADD CONSTRAINT preference_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.provisioning_state
    ADD CONSTRAINT provisioning_state_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.prunable_source
    ADD CONSTRAINT prunable_source_pkey PRIMARY KEY (data_source_id);
ALTER TABLE ONLY public.public_dashboard
    ADD CONSTRAINT public_dashboard_pkey PRIMARY KEY (dashboard_id);
ALTER TABLE ONLY public.query_history
    ADD CONSTRAINT query_history_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.quota
    ADD CONSTRAINT quota_pkey PRIMARY KEY (org_id, user_id, target);
ALTER TABLE ONLY public.report_attempt
    ADD CONSTRAINT report_attempt_pkey PRIMARY KEY (nkey, fence, attempt);
ALTER TABLE ONLY public.report_outbox
    ADD CONSTRAINT report_outbox_pkey PRIMARY KEY (nkey);
ALTER TABLE ONLY public.report
    ADD CONSTRAINT report_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.resource_metadata
    ADD CONSTRAINT resource_metadata_pkey PRIMARY KEY (kind, object_id);
ALTER TABLE ONLY public.schema_state
    ADD CONSTRAINT schema_state_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.schema_step
    ADD CONSTRAINT schema_step_pkey PRIMARY KEY (release_no, phase, step);
ALTER TABLE ONLY public.self_sample
    ADD CONSTRAINT self_sample_pkey PRIMARY KEY (taken_at, node);
ALTER TABLE ONLY public.session_notice
    ADD CONSTRAINT session_notice_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.short_url
    ADD CONSTRAINT short_url_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sign_in_attempt
    ADD CONSTRAINT sign_in_attempt_pkey PRIMARY KEY (key_hash);
ALTER TABLE ONLY public.sign_in_code
    ADD CONSTRAINT sign_in_code_pkey PRIMARY KEY (code_hash);
ALTER TABLE ONLY public.sign_in_setting
    ADD CONSTRAINT sign_in_setting_pkey PRIMARY KEY (provider);
ALTER TABLE ONLY public.source_choice
    ADD CONSTRAINT source_choice_pkey PRIMARY KEY (dashboard_id);
ALTER TABLE ONLY public.star
    ADD CONSTRAINT star_pkey PRIMARY KEY (user_id, org_id, dashboard_id);
ALTER TABLE ONLY public.team_group
    ADD CONSTRAINT team_group_pkey PRIMARY KEY (team_id, group_id);
ALTER TABLE ONLY public.team_member
    ADD CONSTRAINT team_member_pkey PRIMARY KEY (team_id, user_id);
ALTER TABLE ONLY public.team
    ADD CONSTRAINT team_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.trash_item
    ADD CONSTRAINT trash_item_pkey PRIMARY KEY (kind, object_id);
ALTER TABLE ONLY public.trash_library_element
    ADD CONSTRAINT trash_library_element_pkey PRIMARY KEY (folder_id, id);
ALTER TABLE ONLY public.trash_public_dashboard
    ADD CONSTRAINT trash_public_dashboard_pkey PRIMARY KEY (dashboard_id);
ALTER TABLE ONLY public.trash_rule
    ADD CONSTRAINT trash_rule_pkey PRIMARY KEY (kind, object_id, rule_id);
ALTER TABLE ONLY public.user_account
    ADD CONSTRAINT user_account_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.user_identifier
    ADD CONSTRAINT user_identifier_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.user_identity
    ADD CONSTRAINT user_identity_pkey PRIMARY KEY (method, subject_hash);
ALTER TABLE ONLY public.user_session
    ADD CONSTRAINT user_session_pkey PRIMARY KEY (id);
CREATE INDEX alert_group_due ON public.alert_group USING btree (next_flush_at);
CREATE INDEX alert_group_member_rule ON public.alert_group_member USING btree (org_id, rule_uid, labels_hash);
CREATE INDEX alert_group_waiting ON public.alert_group USING btree (waits_until);
CREATE INDEX alert_instance_state ON public.alert_instance USING btree (org_id, state);
CREATE INDEX alert_message_rule_uid ON public.alert_message_rule USING btree (org_id, rule_uid);
CREATE INDEX alert_origin_token ON public.alert_origin USING btree (token_hash);
CREATE INDEX alert_outbox_due ON public.alert_outbox USING btree (state, available_at);
CREATE INDEX alert_outbox_finished ON public.alert_outbox USING btree (finished_at);
CREATE INDEX alert_outbox_integration ON public.alert_outbox USING btree (org_id, integration_uid, decided_at);
CREATE INDEX alert_outbox_later ON public.alert_outbox USING btree (group_id, integration_uid, state, seq);
CREATE INDEX alert_outbox_lease ON public.alert_outbox USING btree (state, lease_until);
CREATE INDEX alert_outbox_newest ON public.alert_outbox USING btree (org_id, decided_at);
CREATE UNIQUE INDEX alert_outbox_seq ON public.alert_outbox USING btree (group_id, integration_uid, seq);
CREATE INDEX alert_outbox_totals ON public.alert_outbox USING btree (org_id, state, kind, owner, amb, integration_uid, receiver);
CREATE INDEX alert_received_due ON public.alert_received USING btree (org_id, look_at);
CREATE INDEX alert_rule_dashboard ON public.alert_rule USING btree (org_id, dashboard_uid);
CREATE INDEX alert_rule_group ON public.alert_rule USING btree (org_id, folder_uid, rule_group, group_index);
CREATE UNIQUE INDEX alert_rule_uid ON public.alert_rule USING btree (org_id, uid);
CREATE INDEX alert_rule_version_bin ON public.alert_rule_version USING btree (org_id, deleted_at);
CREATE INDEX alert_rule_version_uid ON public.alert_rule_version USING btree (org_id, uid, deleted_at);
CREATE INDEX alert_silence_active ON public.alert_silence USING btree (org_id, ends_at);
CREATE INDEX alert_transition_tick ON public.alert_transition USING btree (tick);
CREATE INDEX alert_trial_told_at ON public.alert_trial_told USING btree (org_id, told_at);
CREATE INDEX annotation_age ON public.annotation USING btree (created_at);
CREATE INDEX annotation_dashboard ON public.annotation USING btree (org_id, dashboard_id, ends_at, begins_at, id);
CREATE INDEX annotation_tag_dashboard ON public.annotation_tag USING btree (org_id, dashboard_id, tag);
CREATE INDEX annotation_tag_key ON public.annotation_tag USING btree (tag_key, annotation_id);
CREATE INDEX annotation_tag_name ON public.annotation_tag USING btree (tag, annotation_id);
CREATE INDEX annotation_time ON public.annotation USING btree (org_id, ends_at, begins_at, id);
CREATE INDEX api_token_account ON public.api_token USING btree (org_id, service_account_id, name);
CREATE UNIQUE INDEX api_token_hash ON public.api_token USING btree (hash);
CREATE UNIQUE INDEX api_token_name ON public.api_token USING btree (org_id, name);
CREATE INDEX api_token_owner ON public.api_token USING btree (service_account_id);
CREATE INDEX audit_event_actor ON public.audit_event USING btree (actor, id);
CREATE INDEX audit_event_age ON public.audit_event USING btree (created_at);
CREATE INDEX audit_event_object ON public.audit_event USING btree (object_key, id);
CREATE INDEX audit_object_event ON public.audit_object USING btree (event_id);
CREATE INDEX audit_object_key ON public.audit_object USING btree (object_key);
CREATE INDEX cluster_event_age ON public.cluster_event USING btree (created_at);
CREATE INDEX cluster_history_age ON public.cluster_history USING btree (happened_at);
CREATE INDEX cluster_task_state ON public.cluster_task USING btree (state, kind, started_at);
CREATE INDEX content_change_age ON public.content_change USING btree (updated_at);
CREATE INDEX content_change_object ON public.content_change USING btree (kind, object_id, version);
CREATE INDEX content_change_seq ON public.content_change USING btree (org_id, kind, seq);
CREATE INDEX content_change_uid ON public.content_change USING btree (org_id, kind, uid);
CREATE INDEX content_deleted_age ON public.content_deleted USING btree (deleted_at);
CREATE INDEX correlation_source ON public.correlation USING btree (source_id);
CREATE INDEX correlation_target ON public.correlation USING btree (target_id);
CREATE UNIQUE INDEX correlation_uid ON public.correlation USING btree (org_id, uid);
CREATE INDEX dashboard_alert_rule ON public.dashboard_alert USING btree (org_id, rule_uid);
CREATE INDEX dashboard_changed ON public.dashboard USING btree (org_id, changed_seq);
CREATE INDEX dashboard_folder ON public.dashboard USING btree (org_id, folder_uid, title);
CREATE INDEX dashboard_provisioning_missing ON public.dashboard_provisioning USING btree (missing_since);
CREATE INDEX dashboard_provisioning_provider ON public.dashboard_provisioning USING btree (provider);
CREATE UNIQUE INDEX dashboard_snapshot_delete_key ON public.dashboard_snapshot USING btree (delete_key_hash);
CREATE INDEX dashboard_snapshot_expiry ON public.dashboard_snapshot USING btree (expires_at);
CREATE UNIQUE INDEX dashboard_snapshot_key ON public.dashboard_snapshot USING btree (key_hash);
CREATE INDEX dashboard_snapshot_org ON public.dashboard_snapshot USING btree (org_id, id, expires_at, user_id);
CREATE UNIQUE INDEX dashboard_uid ON public.dashboard USING btree (org_id, uid);
CREATE UNIQUE INDEX dashboard_version_number ON public.dashboard_version USING btree (dashboard_id, version);
CREATE UNIQUE INDEX data_key_generation ON public.data_key USING btree (org_id, generation);
CREATE UNIQUE INDEX data_source_name ON public.data_source USING btree (org_id, name);
CREATE UNIQUE INDEX data_source_uid ON public.data_source USING btree (org_id, uid);
CREATE INDEX folder_changed ON public.folder USING btree (org_id, changed_seq);
CREATE UNIQUE INDEX folder_numbered_title ON public.folder USING btree (org_id, parent_uid, title, title_number);
CREATE UNIQUE INDEX folder_uid ON public.folder USING btree (org_id, uid);
CREATE UNIQUE INDEX identity_conflict_subject ON public.identity_conflict USING btree (method, subject_hash);
CREATE INDEX identity_group_hash ON public.identity_group USING btree (group_hash);
CREATE INDEX invitation_age ON public.invitation USING btree (created_at);
CREATE UNIQUE INDEX invitation_code ON public.invitation USING btree (code);
CREATE INDEX invitation_org ON public.invitation USING btree (org_id, created_at);
CREATE UNIQUE INDEX library_connection_dashboard ON public.library_connection USING btree (dashboard_id, element_uid);
CREATE INDEX library_connection_element ON public.library_connection USING btree (org_id, element_uid);
CREATE UNIQUE INDEX library_element_name ON public.library_element USING btree (org_id, folder_id, name, kind);
CREATE INDEX library_element_order ON public.library_element USING btree (org_id, sort_name, id);
CREATE UNIQUE INDEX library_element_uid ON public.library_element USING btree (org_id, uid);
CREATE INDEX login_throttle_age ON public.login_throttle USING btree (window_until);
CREATE INDEX oauth_grant_sid ON public.oauth_grant USING btree (sid_hash);
CREATE INDEX oauth_grant_subject ON public.oauth_grant USING btree (subject_hash);
CREATE INDEX object_grant_grantee ON public.object_grant USING btree (org_id, user_id, team_id, kind, object_id);
CREATE UNIQUE INDEX object_grant_place ON public.object_grant USING btree (org_id, object_id, kind, user_id, team_id, role);
CREATE INDEX object_grant_role ON public.object_grant USING btree (org_id, role);
CREATE INDEX object_grant_team ON public.object_grant USING btree (team_id, org_id);
CREATE INDEX object_grant_user ON public.object_grant USING btree (user_id, org_id);
CREATE UNIQUE INDEX org_name ON public.org USING btree (name);
CREATE INDEX org_user_org ON public.org_user USING btree (org_id, user_id);
CREATE INDEX org_user_role ON public.org_user USING btree (org_id, role);
CREATE INDEX org_user_updated ON public.org_user USING btree (updated_at);
CREATE INDEX password_reset_age ON public.password_reset USING btree (created_at);
CREATE INDEX password_reset_user ON public.password_reset USING btree (user_id);
CREATE INDEX playlist_changed ON public.playlist USING btree (org_id, changed_seq);
CREATE INDEX playlist_name ON public.playlist USING btree (org_id, name, id);
CREATE UNIQUE INDEX playlist_uid ON public.playlist USING btree (org_id, uid);
CREATE INDEX preference_home ON public.preference USING btree (home_dashboard_id);
CREATE UNIQUE INDEX preference_owner ON public.preference USING btree (org_id, user_id, team_id);
CREATE INDEX preference_team ON public.preference USING btree (team_id, org_id);
CREATE INDEX preference_user ON public.preference USING btree (user_id);
CREATE UNIQUE INDEX public_dashboard_token ON public.public_dashboard USING btree (token_hash);
CREATE UNIQUE INDEX public_dashboard_uid ON public.public_dashboard USING btree (org_id, uid);
CREATE INDEX query_history_age ON public.query_history USING btree (is_starred, created_at);
CREATE UNIQUE INDEX query_history_uid ON public.query_history USING btree (org_id, user_id, uid);
CREATE INDEX query_history_user ON public.query_history USING btree (user_id);
CREATE INDEX quota_user ON public.quota USING btree (user_id);
CREATE INDEX report_due ON public.report USING btree (next_run_at);
CREATE INDEX report_org ON public.report USING btree (org_id, id);
CREATE INDEX report_outbox_due ON public.report_outbox USING btree (state, available_at);
CREATE INDEX report_outbox_org ON public.report_outbox USING btree (org_id);
CREATE INDEX report_outbox_report ON public.report_outbox USING btree (integration_uid, decided_at);
CREATE INDEX resource_metadata_org ON public.resource_metadata USING btree (org_id);
CREATE INDEX session_notice_user ON public.session_notice USING btree (user_id);
CREATE UNIQUE INDEX short_url_uid ON public.short_url USING btree (org_id, uid);
CREATE INDEX short_url_unused ON public.short_url USING btree (used_at, created_at);
CREATE INDEX sign_in_attempt_expiry ON public.sign_in_attempt USING btree (expires_at);
CREATE INDEX sign_in_code_age ON public.sign_in_code USING btree (created_at);
CREATE INDEX star_dashboard ON public.star USING btree (org_id, dashboard_id);
CREATE INDEX team_member_created ON public.team_member USING btree (created_at);
CREATE INDEX team_member_org ON public.team_member USING btree (org_id, team_id);
CREATE INDEX team_member_user ON public.team_member USING btree (user_id, org_id);
CREATE UNIQUE INDEX team_name ON public.team USING btree (org_id, name);
CREATE UNIQUE INDEX team_uid ON public.team USING btree (org_id, uid);
CREATE INDEX team_updated ON public.team USING btree (updated_at);
CREATE INDEX user_account_admin ON public.user_account USING btree (is_admin);
CREATE INDEX user_account_kind ON public.user_account USING btree (is_service_account, login);
CREATE INDEX user_account_org ON public.user_account USING btree (org_id, is_service_account);
CREATE UNIQUE INDEX user_account_uid ON public.user_account USING btree (uid);
CREATE INDEX user_account_updated ON public.user_account USING btree (updated_at);
CREATE INDEX user_identifier_user ON public.user_identifier USING btree (user_id);
CREATE INDEX user_identity_stable ON public.user_identity USING btree (stable_id);
CREATE INDEX user_identity_user ON public.user_identity USING btree (user_id);
CREATE INDEX user_session_age ON public.user_session USING btree (rotated_at);
CREATE INDEX user_session_grant ON public.user_session USING btree (grant_uid);
CREATE UNIQUE INDEX user_session_sid ON public.user_session USING btree (sid_hash);
CREATE INDEX user_session_user ON public.user_session USING btree (user_id, revoked_at);
