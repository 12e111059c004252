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
    last_used_at bigint
);
ALTER TABLE public.api_token ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.api_token_id_seq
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
CREATE TABLE public.cluster_finding (
    id character varying(190) NOT NULL,
    since bigint NOT NULL
);
CREATE TABLE public.cluster_history (
    id bigint NOT NULL,
    happened_at bigint NOT NULL,
    kind character varying(40) NOT NULL,
    node character varying(190) NOT NULL,
    subject character varying(190) NOT NULL,
    detail text NOT NULL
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
    ended character varying(10) DEFAULT ''::character varying NOT NULL
);
CREATE TABLE public.cluster_node_config (
    node_id character varying(36) NOT NULL,
    settings text NOT NULL,
    updated_at bigint NOT NULL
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
    updated_at bigint NOT NULL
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
    data text NOT NULL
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
    updated_by bigint NOT NULL
);
ALTER TABLE public.folder ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.folder_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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
    updated_at bigint NOT NULL
);
ALTER TABLE public.org ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.org_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.org_user (
    org_id bigint NOT NULL,
    user_id bigint NOT NULL,
    role character varying(10) NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL
);
CREATE TABLE public.password_reset (
    code_hash character(64) NOT NULL,
    user_id bigint NOT NULL,
    created_at bigint NOT NULL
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
    created_at bigint NOT NULL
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
    last_seen_at bigint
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
    user_agent character varying(255) NOT NULL
);
ALTER TABLE public.user_session ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.user_session_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
INSERT INTO public.api_token OVERRIDING SYSTEM VALUE VALUES (1, 1, 3, 'token', 'bff1ccda45f7738b7d97ca7dea4fb85fe1a924f578143a899fbab2e3007889dd', 'None', 1798162093069, NULL, NULL, NULL);
INSERT INTO public.api_token OVERRIDING SYSTEM VALUE VALUES (2, 1, 0, 'key', '1a583734ca2aaa7a47afc12a7c290b2c71ebae0cfed0a10d25a4d56b48d40834', 'Viewer', 1798162093071, NULL, NULL, NULL);
INSERT INTO public.cluster_event VALUES (1, '9d0bf07ea791b1a1', 'schema', '1', '94072ef6-9de4-47f2-a4c1-d48b08a14e70', 1798162090585);
INSERT INTO public.cluster_event VALUES (2, '0aa36798eacfc273', 'node', '94072ef6-9de4-47f2-a4c1-d48b08a14e70', '94072ef6-9de4-47f2-a4c1-d48b08a14e70', 1798162090595);
INSERT INTO public.cluster_event VALUES (3, '9ca5d7df7a54be75', 'permission', 'user 2', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093005);
INSERT INTO public.cluster_event VALUES (4, 'cd9f1243a7a2e8f7', 'permission', 'user 2', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093010);
INSERT INTO public.cluster_event VALUES (5, 'd20af63a196a472b', 'team', '1', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093016);
INSERT INTO public.cluster_event VALUES (6, 'b96c52e4bc254a14', 'folder', 'top', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093020);
INSERT INTO public.cluster_event VALUES (7, '3493e771148bb437', 'folder', 'inner', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093024);
INSERT INTO public.cluster_event VALUES (8, 'ba74f1311d437291', 'permission', 'folder 1', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093029);
INSERT INTO public.cluster_event VALUES (9, '0c2d4b63e44285f7', 'dashboard', 'ovens', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093035);
INSERT INTO public.cluster_event VALUES (10, '83d6b240715198a3', 'dashboard', 'ovens', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093040);
INSERT INTO public.cluster_event VALUES (11, 'c8acb0b6d416be04', 'permission', 'dashboard 1', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093044);
INSERT INTO public.cluster_event VALUES (12, '8e63b612f323e967', 'preference', '1', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093049);
INSERT INTO public.cluster_event VALUES (13, '2e352aace563683a', 'preference', '1', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093051);
INSERT INTO public.cluster_event VALUES (14, '136b9f29d76c1110', 'preference', '1', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093054);
INSERT INTO public.cluster_event VALUES (15, '1ce79c73d9dfa809', 'datasource', 'p', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093060);
INSERT INTO public.cluster_event VALUES (16, '3e64e64443c87a59', 'node', '94072ef6-9de4-47f2-a4c1-d48b08a14e70', '94072ef6-9de4-47f2-a4c1-d48b08a14e70/1', 1798162093401);
INSERT INTO public.cluster_event_seq VALUES (1, 16);
INSERT INTO public.cluster_history OVERRIDING SYSTEM VALUE VALUES (1, 1798162090583, 'schema-made', 'recorded', '', '1');
INSERT INTO public.cluster_history OVERRIDING SYSTEM VALUE VALUES (2, 1798162090595, 'node-joined', 'recorded', '', '0.1.0');
INSERT INTO public.cluster_history OVERRIDING SYSTEM VALUE VALUES (3, 1798162093400, 'node-left', 'recorded', '', '');
INSERT INTO public.cluster_job VALUES ('cluster-events', 1798162152670, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('sessions', 1798162212670, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('session-notices', 1798162272670, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('login-throttles', 1798162332671, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('self-metrics', 1798162392671, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('dashboard-versions', 1798162452671, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('short-urls', 1798162512671, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('query-history', 1798162572671, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('gone-nodes', 1798162632671, 0, 0, 0, '', '');
INSERT INTO public.cluster_job VALUES ('cluster-history', 1798162692672, 0, 0, 0, '', '');
INSERT INTO public.cluster_lease VALUES ('provisioning', '', 1, 1798162092654, 0, 'recorded');
INSERT INTO public.cluster_node VALUES ('94072ef6-9de4-47f2-a4c1-d48b08a14e70', 1, 'recorded', 'recorded', '127.0.0.1:26954', 1, '0.1.0', 'gone', 1798162090593, 1798162093399, 2, 15, '{"security.secret_key":"ba827339b791f2268a8763b9a1ea35264db76eeb7ace25b8ea669ddca2c441b1","server.root_url":"c4942586ccb6ced5","server.request_timeout":"5116250037c6ff70","auth.login_cookie_name":"f2ba92a4e1e5310b","auth.login_maximum_inactive_lifetime_duration":"e3cb9151ee9994f5","auth.login_maximum_lifetime_duration":"60da641c83fcb713","auth.token_rotation_interval_minutes":"0ec8e07cd3882822","smtp.enabled":"4a2cc5e2e546d86f","feature_toggles":"4a7d2e2c81673757","live.ha_engine":"6e175a923f84ae11","time_zone_data":"c2d555bfa1148cd6","provisioning_files":"2a971d18c26fb319"}', '{"load":{"requestsPerSecond":0,"p50Ms":0.7,"p95Ms":4.6,"queue":0,"rssBytes":59088896,"cpu":0,"sessions":0,"sockets":1},"schema":1,"shards":0,"findings":[]}', '', 'left');
INSERT INTO public.content_seq VALUES (1, 4);
INSERT INTO public.correlation OVERRIDING SYSTEM VALUE VALUES (1, 1, 'HkVUn1amY4r5qk', 1, 1, 'L', '', '{"type":"query","field":"f","target":{}}');
INSERT INTO public.dashboard OVERRIDING SYSTEM VALUE VALUES (1, 1, 'ovens', 'inner', 'Öfen 烤箱 🥖', '["a","b"]', 2, 4, 1798162093034, 1, 1798162093039, 1);
INSERT INTO public.dashboard_version OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, 0, 0, 1798162093035, 1, 'Initial save', '{"id":1,"version":1,"uid": "ovens", "title": "\u00d6fen \u70e4\u7bb1 \ud83e\udd56", "tags": ["a", "b"], "panels": [{"id": 1, "type": "stat", "title": "it''s \\ \"hot\""}]}');
INSERT INTO public.dashboard_version OVERRIDING SYSTEM VALUE VALUES (2, 1, 2, 1, 0, 1798162093040, 1, 'again', '{"id":1,"version":2,"uid": "ovens", "title": "\u00d6fen \u70e4\u7bb1 \ud83e\udd56", "tags": ["a", "b"], "panels": [{"id": 1, "type": "stat", "title": "it''s \\ \"hot\""}], "refresh": "1m"}');
INSERT INTO public.data_key OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, '\x0100000000000000000bb1671d3677ffc3f5d2bf446624398b3e2f559defeba39c4c097f575151fa842237eb003fe1e36fcf773d87da90b43d3cb8bc6fed2196b9bd0e8a8f', 1798162093058);
INSERT INTO public.data_source OVERRIDING SYSTEM VALUE VALUES (1, 1, 'p', 'P', 'prometheus', 'proxy', 'http://127.0.0.1:9', '', '', 0, '', 0, 0, '{"httpHeaderName1":"X-Tenant"}', 1, 0, 1798162093059, 1798162093059);
INSERT INTO public.data_source_secret VALUES (1, 'httpHeaderValue1', '\x0100000000000000015f501c053c16c276d7cb9c873521ed3fad40126c2aad90ef0bf644713d913baffafa4088e756507017');
INSERT INTO public.folder OVERRIDING SYSTEM VALUE VALUES (1, 1, 'top', '', 'Top', '', 1, 1, 1798162093020, 1, 1798162093020, 1);
INSERT INTO public.folder OVERRIDING SYSTEM VALUE VALUES (2, 1, 'inner', 'top', 'Inner', '', 1, 2, 1798162093024, 1, 1798162093024, 1);
INSERT INTO public.invitation OVERRIDING SYSTEM VALUE VALUES (1, 1, 'EpBYiJQnCKxQHhhFA8HoiLO60OYUwG3R', 'guest@example.org', '', 'Viewer', 1, 1798162093075, NULL);
INSERT INTO public.object_grant OVERRIDING SYSTEM VALUE VALUES (1, 1, 'folder', 1, 0, 1, '', 2, 1798162093028, 1798162093028);
INSERT INTO public.object_grant OVERRIDING SYSTEM VALUE VALUES (2, 1, 'folder', 1, 0, 0, 'Viewer', 0, 1798162093028, 1798162093028);
INSERT INTO public.object_grant OVERRIDING SYSTEM VALUE VALUES (3, 1, 'folder', 1, 0, 0, 'Editor', 0, 1798162093028, 1798162093028);
INSERT INTO public.object_grant OVERRIDING SYSTEM VALUE VALUES (4, 1, 'dashboard', 1, 2, 0, '', 4, 1798162093043, 1798162093043);
INSERT INTO public.org OVERRIDING SYSTEM VALUE VALUES (1, 'Main Org.', '', '', '', '', '', '', 1798162090586, 1798162090586);
INSERT INTO public.org OVERRIDING SYSTEM VALUE VALUES (2, 'Second', '', '', '', '', '', '', 1798162092748, 1798162092748);
INSERT INTO public.org_user VALUES (1, 1, 'Admin', 1798162090588, 1798162090588);
INSERT INTO public.org_user VALUES (2, 1, 'Admin', 1798162092748, 1798162092748);
INSERT INTO public.org_user VALUES (1, 2, 'Editor', 1798162093001, 1798162093005);
INSERT INTO public.org_user VALUES (2, 2, 'Viewer', 1798162093009, 1798162093009);
INSERT INTO public.org_user VALUES (1, 3, 'Viewer', 1798162093065, 1798162093065);
INSERT INTO public.preference OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, 0, 'dark', 0, '', '', '', '{}', '{}', 1798162093048);
INSERT INTO public.preference OVERRIDING SYSTEM VALUE VALUES (2, 1, 0, 1, '', 0, 'utc', '', '', '{}', '{}', 1798162093051);
INSERT INTO public.preference OVERRIDING SYSTEM VALUE VALUES (3, 1, 0, 0, '', 1, '', '', '', '{}', '{}', 1798162093054);
INSERT INTO public.provisioning_state VALUES (1, 'e297983796627a0ef6f0b0a85c0bac734b40b3b60fe864ae920843eb137f32af', 1, 1798162092657);
INSERT INTO public.query_history OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, 'uWufGIWUWgRwYx', 'p', 1798162093080, '', '[{"expr":"up"}]', 1);
INSERT INTO public.quota VALUES (1, 0, 'dashboard', 77);
INSERT INTO public.schema_state VALUES (1, '0d9eb6c2c5a1445889f68d39572503a1', 1, 0, 'ba827339b791f2268a8763b9a1ea35264db76eeb7ace25b8ea669ddca2c441b1');
INSERT INTO public.schema_step VALUES (1, 'expand', 1, 'f88e365807993dd3f07c10bd006667169aeb2c38c0e51d47cd58c09cf5b894e9', 'done', 2, 'recorded', 1798162090505);
INSERT INTO public.schema_step VALUES (1, 'expand', 10, '55c12e9885bf04bb16f5d35694966d8c6700ab4783d32f084dffab5a442661b8', 'done', 7, 'recorded', 1798162090512);
INSERT INTO public.schema_step VALUES (1, 'expand', 15, 'ae8af1f1ef4334abf83931fcdf10e67b5fb2baefd9ae74bf2b1efaee6b6b3dde', 'done', 6, 'recorded', 1798162090517);
INSERT INTO public.schema_step VALUES (1, 'expand', 16, '6cc0888f5d9d9aee7ab0d005718cf18a6ecd3641a94e72d048c1185a056f579d', 'done', 1, 'recorded', 1798162090519);
INSERT INTO public.schema_step VALUES (1, 'expand', 20, 'cbdb964d3af4e8b3c96b12b3392a9d2c896b3f46fbcfbe91d2d436a79dc6c174', 'done', 4, 'recorded', 1798162090523);
INSERT INTO public.schema_step VALUES (1, 'expand', 21, 'b3ee3bd01e5be87f99142f8ef0e5f9557bb93399e84e20f72bf4ad7d9c509e96', 'done', 6, 'recorded', 1798162090527);
INSERT INTO public.schema_step VALUES (1, 'expand', 22, '545273cbdaa4f8eee19d94ef28c0584bf104b5774e791c60083ff8dd656edacc', 'done', 5, 'recorded', 1798162090530);
INSERT INTO public.schema_step VALUES (1, 'expand', 23, 'ebda875d4ea9e7dfbfb14262e169c8889b1fbfdf4ce43882b97a3a0d5543fbf3', 'done', 4, 'recorded', 1798162090533);
INSERT INTO public.schema_step VALUES (1, 'expand', 24, 'efb46fa1022ad64b418d77a0ccd69c7967ec97c64c68db17451d3cbf9c107721', 'done', 4, 'recorded', 1798162090536);
INSERT INTO public.schema_step VALUES (1, 'expand', 25, '9eb87d1d8d506883efa7ab9a31a63e4acb6fced859c8ec266efd703329c4bc87', 'done', 4, 'recorded', 1798162090538);
INSERT INTO public.schema_step VALUES (1, 'expand', 26, '16286b9bf0f1402917770062b755d59ca5da4df1acdf656c5e873597d14adad0', 'done', 2, 'recorded', 1798162090541);
INSERT INTO public.schema_step VALUES (1, 'expand', 27, '718a3e263aaa416b9fea41c6397855ea24ab1d3296c78a145684c553dfbbafc5', 'done', 2, 'recorded', 1798162090543);
INSERT INTO public.schema_step VALUES (1, 'expand', 28, '8ac531e010b9ee9a4714d2ca4df1e112014c6c3f53f30355f7690a68e7275d74', 'done', 3, 'recorded', 1798162090545);
INSERT INTO public.schema_step VALUES (1, 'expand', 30, 'edf036db435b61f475858acd7363c65cc75e69c236766d7d25b64fcf2ea825d0', 'done', 15, 'recorded', 1798162090554);
INSERT INTO public.schema_step VALUES (1, 'expand', 40, '327db93725c64219831597ca6f09acf4ad5dbb884d3c92cdde34b457701d71c6', 'done', 4, 'recorded', 1798162090558);
INSERT INTO public.schema_step VALUES (1, 'expand', 50, '0e65a7f83f63704b6bd5d1062a8e6f4825eef51c0c817d9c85e316f9f99ebbfe', 'done', 1, 'recorded', 1798162090560);
INSERT INTO public.schema_step VALUES (1, 'expand', 60, '1bc5bcbfe706e873e3937c1a3d15a15bf9b3950b9c03f56fdc3d5cb39514484f', 'done', 2, 'recorded', 1798162090562);
INSERT INTO public.schema_step VALUES (1, 'expand', 61, 'b40dfeeaa99500b6304a1bc1ee0ad0e4490227385d1a685bdd5622365576a9ba', 'done', 2, 'recorded', 1798162090564);
INSERT INTO public.schema_step VALUES (1, 'expand', 70, 'e123aa16bbf8352971e24dc5e66794b6c87107462e8c22ca66b27089d97be466', 'done', 1, 'recorded', 1798162090566);
INSERT INTO public.schema_step VALUES (1, 'expand', 71, '4b81b97e09bfba9a7ecb2826879b74b84069a502d13013fa49cfca37abda6ef6', 'done', 1, 'recorded', 1798162090567);
INSERT INTO public.schema_step VALUES (1, 'expand', 72, '52d3526f40649a0343c628de09671efc50c4857751c5b33e1550cab13b1da717', 'done', 4, 'recorded', 1798162090570);
INSERT INTO public.schema_step VALUES (1, 'expand', 73, '4f42218ae94c9fe571f43c69fe708ff99fd917f95a663a9ab27e828bf9e033ec', 'done', 3, 'recorded', 1798162090573);
INSERT INTO public.schema_step VALUES (1, 'expand', 74, 'a3fa77ed1f1d7c80db16853268c3414e0d1db9255f19ef04d14f436615431b4c', 'done', 3, 'recorded', 1798162090576);
INSERT INTO public.schema_step VALUES (1, 'expand', 90, '128d3e3a728190011f90dcd58326a69c5e08ea9085dc992c14852e0da928c853', 'done', 1, 'recorded', 1798162090577);
INSERT INTO public.schema_step VALUES (1, 'expand', 91, '735ae0a6ac3020d6a7853e387dab0bb0fb2271125e02971cd0a56d883c2e633e', 'done', 1, 'recorded', 1798162090578);
INSERT INTO public.schema_step VALUES (1, 'expand', 92, 'd2ea852ec5b5e09a5aadb670d5879bf4efb9938be6da414187b13cd7d82603f3', 'done', 3, 'recorded', 1798162090580);
INSERT INTO public.schema_step VALUES (1, 'expand', 95, 'e03794147f77b4978f805e48cae8a32dc9554f857c122a24d5c99283e7a3db30', 'done', 1, 'recorded', 1798162090582);
INSERT INTO public.short_url OVERRIDING SYSTEM VALUE VALUES (1, 1, 'DCw1FXgElWTfjc', 'd/ovens', 1, 1798162093078, 0);
INSERT INTO public.star VALUES (1, 1, 1, 1798162093046);
INSERT INTO public.team OVERRIDING SYSTEM VALUE VALUES (1, 'OzipstTjmG1DK0', 1, 'Night', '', 1798162093012, 1798162093012);
INSERT INTO public.team_member VALUES (1, 1, 1, 4, 1798162093013);
INSERT INTO public.team_member VALUES (1, 1, 2, 0, 1798162093015);
INSERT INTO public.user_account OVERRIDING SYSTEM VALUE VALUES (1, 'QcolUFsxuuszun', 'admin', 'admin@localhost', 'admin', '$argon2id$v=19$m=19456,t=2,p=1$e75LxgycHyOG/umw0IFtnA$s2inX1/TKoF/D7HeoFgEGfGqCJCORSYQSiIyxLQHdk4', 1, 1, 0, 0, '', 0, 1798162090587, 1798162090587, 1798162092745);
INSERT INTO public.user_account OVERRIDING SYSTEM VALUE VALUES (3, '7GvRuiltkxqxnn', 'sa-1-robot', '', 'robot', NULL, 1, 0, 0, 1, '', 0, 1798162093065, 1798162093065, NULL);
INSERT INTO public.user_account OVERRIDING SYSTEM VALUE VALUES (2, '7G5cRTqaPOC8Dv', 'editor', 'editor@example.org', '', '$argon2id$v=19$m=65536,t=3,p=1$zM4OLydJ5wjQSSZAHeGKGw$0BPi3UlezfeW5cx38/V5pja8BNZH4CyNNMQwUXhYBzk', 1, 0, 0, 0, '', 0, 1798162093001, 1798162093001, 1798162093335);
INSERT INTO public.user_identifier VALUES ('admin', 1);
INSERT INTO public.user_identifier VALUES ('admin@localhost', 1);
INSERT INTO public.user_identifier VALUES ('editor', 2);
INSERT INTO public.user_identifier VALUES ('editor@example.org', 2);
INSERT INTO public.user_identifier VALUES ('sa-1-robot', 3);
INSERT INTO public.user_session OVERRIDING SYSTEM VALUE VALUES (1, '8e79c78e76398dc22f62d71745d008d1ca4936cbc39b7bfdad1b0fe73928b2cc', 2, 1, 1798162093335, 1798162093335, NULL, 1798162093335, NULL, NULL, '127.0.0.1', 'python-requests/2.28.1');
SELECT pg_catalog.setval('public.api_token_id_seq', 2, true);
SELECT pg_catalog.setval('public.cluster_history_id_seq', 3, true);
SELECT pg_catalog.setval('public.correlation_id_seq', 1, true);
SELECT pg_catalog.setval('public.dashboard_id_seq', 1, true);
SELECT pg_catalog.setval('public.dashboard_version_id_seq', 2, true);
SELECT pg_catalog.setval('public.data_key_id_seq', 1, true);
SELECT pg_catalog.setval('public.data_source_id_seq', 1, true);
SELECT pg_catalog.setval('public.folder_id_seq', 2, true);
SELECT pg_catalog.setval('public.invitation_id_seq', 1, true);
SELECT pg_catalog.setval('public.live_message_id_seq', 1, false);
SELECT pg_catalog.setval('public.object_grant_id_seq', 4, true);
SELECT pg_catalog.setval('public.org_id_seq', 2, true);
SELECT pg_catalog.setval('public.preference_id_seq', 3, true);
SELECT pg_catalog.setval('public.query_history_id_seq', 1, true);
SELECT pg_catalog.setval('public.session_notice_id_seq', 1, false);
SELECT pg_catalog.setval('public.short_url_id_seq', 1, true);
SELECT pg_catalog.setval('public.team_id_seq', 1, true);
SELECT pg_catalog.setval('public.user_account_id_seq', 3, true);
SELECT pg_catalog.setval('public.user_session_id_seq', 1, true);
ALTER TABLE ONLY public.api_token
    ADD CONSTRAINT api_token_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster_event
    ADD CONSTRAINT cluster_event_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster_event_seq
    ADD CONSTRAINT cluster_event_seq_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.cluster_finding
    ADD CONSTRAINT cluster_finding_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.content_deleted
    ADD CONSTRAINT content_deleted_pkey PRIMARY KEY (org_id, seq, kind, uid);
ALTER TABLE ONLY public.content_seq
    ADD CONSTRAINT content_seq_pkey PRIMARY KEY (org_id);
ALTER TABLE ONLY public.correlation
    ADD CONSTRAINT correlation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.dashboard
    ADD CONSTRAINT dashboard_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.dashboard_provisioning
    ADD CONSTRAINT dashboard_provisioning_pkey PRIMARY KEY (dashboard_id);
ALTER TABLE ONLY public.dashboard_version
    ADD CONSTRAINT dashboard_version_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.data_key
    ADD CONSTRAINT data_key_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.data_source
    ADD CONSTRAINT data_source_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.data_source_secret
    ADD CONSTRAINT data_source_secret_pkey PRIMARY KEY (data_source_id, name);
ALTER TABLE ONLY public.folder
    ADD CONSTRAINT folder_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.invitation
    ADD CONSTRAINT invitation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.live_message
    ADD CONSTRAINT live_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.login_throttle
    ADD CONSTRAINT login_throttle_pkey PRIMARY KEY (bucket);
ALTER TABLE ONLY public.object_grant
    ADD CONSTRAINT object_grant_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.org
    ADD CONSTRAINT org_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.org_user
    ADD CONSTRAINT org_user_pkey PRIMARY KEY (user_id, org_id);
ALTER TABLE ONLY public.password_reset
    ADD CONSTRAINT password_reset_pkey PRIMARY KEY (code_hash);
ALTER TABLE ONLY public.preference
    ADD CONSTRAINT preference_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.provisioning_state
    ADD CONSTRAINT provisioning_state_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.prunable_source
    ADD CONSTRAINT prunable_source_pkey PRIMARY KEY (data_source_id);
ALTER TABLE ONLY public.query_history
    ADD CONSTRAINT query_history_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.quota
    ADD CONSTRAINT quota_pkey PRIMARY KEY (org_id, user_id, target);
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
ALTER TABLE ONLY public.star
    ADD CONSTRAINT star_pkey PRIMARY KEY (user_id, org_id, dashboard_id);
ALTER TABLE ONLY public.team_member
    ADD CONSTRAINT team_member_pkey PRIMARY KEY (team_id, user_id);
ALTER TABLE ONLY public.team
    ADD CONSTRAINT team_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.user_account
    ADD CONSTRAINT user_account_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.user_identifier
    ADD CONSTRAINT user_identifier_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.user_session
    ADD CONSTRAINT user_session_pkey PRIMARY KEY (id);
CREATE UNIQUE INDEX api_token_hash ON public.api_token USING btree (hash);
CREATE UNIQUE INDEX api_token_name ON public.api_token USING btree (org_id, name);
CREATE INDEX api_token_owner ON public.api_token USING btree (service_account_id);
CREATE INDEX cluster_event_age ON public.cluster_event USING btree (created_at);
CREATE INDEX cluster_history_age ON public.cluster_history USING btree (happened_at);
CREATE INDEX content_deleted_age ON public.content_deleted USING btree (deleted_at);
CREATE INDEX correlation_source ON public.correlation USING btree (source_id);
CREATE INDEX correlation_target ON public.correlation USING btree (target_id);
CREATE UNIQUE INDEX correlation_uid ON public.correlation USING btree (org_id, uid);
CREATE INDEX dashboard_changed ON public.dashboard USING btree (org_id, changed_seq);
CREATE INDEX dashboard_provisioning_provider ON public.dashboard_provisioning USING btree (provider);
CREATE UNIQUE INDEX dashboard_title ON public.dashboard USING btree (org_id, folder_uid, title);
CREATE UNIQUE INDEX dashboard_uid ON public.dashboard USING btree (org_id, uid);
CREATE UNIQUE INDEX dashboard_version_number ON public.dashboard_version USING btree (dashboard_id, version);
CREATE UNIQUE INDEX data_key_generation ON public.data_key USING btree (org_id, generation);
CREATE UNIQUE INDEX data_source_name ON public.data_source USING btree (org_id, name);
CREATE UNIQUE INDEX data_source_uid ON public.data_source USING btree (org_id, uid);
CREATE INDEX folder_changed ON public.folder USING btree (org_id, changed_seq);
CREATE UNIQUE INDEX folder_title ON public.folder USING btree (org_id, parent_uid, title);
CREATE UNIQUE INDEX folder_uid ON public.folder USING btree (org_id, uid);
CREATE UNIQUE INDEX invitation_code ON public.invitation USING btree (code);
CREATE INDEX invitation_org ON public.invitation USING btree (org_id, created_at);
CREATE INDEX login_throttle_age ON public.login_throttle USING btree (window_until);
CREATE UNIQUE INDEX object_grant_place ON public.object_grant USING btree (org_id, object_id, kind, user_id, team_id, role);
CREATE INDEX object_grant_team ON public.object_grant USING btree (team_id, org_id);
CREATE INDEX object_grant_user ON public.object_grant USING btree (user_id, org_id);
CREATE UNIQUE INDEX org_name ON public.org USING btree (name);
CREATE INDEX org_user_org ON public.org_user USING btree (org_id, user_id);
CREATE INDEX password_reset_age ON public.password_reset USING btree (created_at);
CREATE INDEX password_reset_user ON public.password_reset USING btree (user_id);
CREATE UNIQUE INDEX preference_owner ON public.preference USING btree (org_id, user_id, team_id);
CREATE INDEX query_history_age ON public.query_history USING btree (is_starred, created_at);
CREATE UNIQUE INDEX query_history_uid ON public.query_history USING btree (org_id, user_id, uid);
CREATE UNIQUE INDEX short_url_uid ON public.short_url USING btree (org_id, uid);
CREATE INDEX short_url_unused ON public.short_url USING btree (used_at, created_at);
CREATE INDEX star_dashboard ON public.star USING btree (org_id, dashboard_id);
CREATE INDEX team_member_user ON public.team_member USING btree (user_id, org_id);
CREATE UNIQUE INDEX team_name ON public.team USING btree (org_id, name);
CREATE UNIQUE INDEX team_uid ON public.team USING btree (org_id, uid);
CREATE INDEX user_account_admin ON public.user_account USING btree (is_admin);
CREATE INDEX user_account_kind ON public.user_account USING btree (is_service_account, login);
CREATE UNIQUE INDEX user_account_uid ON public.user_account USING btree (uid);
CREATE INDEX user_identifier_user ON public.user_identifier USING btree (user_id);
CREATE INDEX user_session_age ON public.user_session USING btree (rotated_at);
CREATE UNIQUE INDEX user_session_sid ON public.user_session USING btree (sid_hash);
CREATE INDEX user_session_user ON public.user_session USING btree (user_id, revoked_at);
