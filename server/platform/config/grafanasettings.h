#pragma once

#include "platform/config/confignotice.h"

namespace mdash {

/// Settings of Grafana that have no effect here, and what their users lose.
struct GrafanaSettingGroup
{
    /// Separated by spaces. A final * matches any rest. The longest match of all groups applies. Nothing is lost if the value is one of
    /// those after "=", which are separated by "|", or without "=" if it is false or 0.
    const char *names;
    const char *loss = nullptr; // null if the settings are harmless
    ConfigNotice::Level level = ConfigNotice::Level::LostFunction;
};

constexpr GrafanaSettingGroup lostProtection(const char *names, const char *loss)
{
    return {names, loss, ConfigNotice::Level::Error};
}

inline constexpr GrafanaSettingGroup grafanaSettingGroups[] = {
    lostProtection("auth.saml.enabled", "users cannot sign in with SAML; use OpenID Connect or an auth proxy"),
    lostProtection("auth.grafana_com.enabled auth.grafananet.enabled auth.passwordless.enabled auth.extended_jwt.enabled",
                   "users cannot sign in with this method"),
    lostProtection("auth.scim.user_sync_enabled auth.scim.group_sync_enabled", "SCIM does not add or remove users and groups"),
    lostProtection("auth.oauth_skip_org_role_update_sync",
                   "OAuth sign-ins overwrite roles unless you set the provider's skip_org_role_sync"),
    lostProtection("auth.login_maximum_lifetime_days=30 auth.login_maximum_inactive_lifetime_days=7",
                   "sessions do not expire after this time; use the keys that end in _duration"),
    lostProtection("auth.anonymous.device_limit", "the number of anonymous devices is not limited"),
    lostProtection("service_accounts.token_expiration_day_limit=-1", "tokens can last longer; use [auth] api_key_max_seconds_to_live"),
    lostProtection("users.hidden_users", "these users are visible to other users"),
    lostProtection("users.verify_email_enabled",
                   "a changed e-mail address is shown at once, although it gives no access until it is confirmed"),
    lostProtection("security.brute_force_login_protection_max_attempts=5", "the built-in limit on wrong passwords applies instead"),
    lostProtection("security.csrf_always_check", "cross-site checks cannot be extended with this key; see [security] csrf_strict"),
    lostProtection("security.encryption_provider=secretKey.v1", "secrets are encrypted with secret_key, not by a key management service"),
    lostProtection("security.egress.*", "these rules do not restrict outbound requests; use [security] data_source_proxy_whitelist"),
    lostProtection("secretscan.enabled", "leaked tokens are not detected"),
    lostProtection("secure_socks_datasource_proxy.enabled", "data source requests do not use this proxy"),
    lostProtection("dataproxy.send_user_header", "data sources do not receive X-Grafana-User, so they cannot restrict or log by user"),
    lostProtection("explore.enabled=true", "Explore stays available"),
    lostProtection("plugins.disable_plugins", "built-in panels and data source types stay available"),
    lostProtection("unified_alerting.disabled_orgs", "alerting also runs in these organisations"),

    {"users.allow_sign_up", "visitors cannot create their own local accounts; invite them instead"},
    {"users.editors_can_admin", "editors can create teams, but get no additional permissions on dashboards or folders"},
    {"users.external_manage_*", "the user list has no link to an external user management"},
    {"users.login_default_org_id=-1", "users start in the organisation that they used last"},
    {"sso_settings.configurable_providers", "server administrators can configure every provider through the API"},
    {"auth.sigv4_auth_enabled"}, // a data source's own sigV4Auth is enough
    {"auth.azure_auth_enabled azure.managed_identity_enabled azure.workload_identity_enabled azure.user_identity_enabled "
     "azure.azure_entra_password_credentials_enabled",
     "data sources cannot authenticate with Azure identities"},
    {"aws.profiles", "AWS credential profiles are not read"},
    {"grafana_net.url=https://grafana.com grafana_com.api_url=https://grafana.com/api",
     "dashboards are not imported from this address; use [grafana_com] url"},
    {"auth.id_response_header_enabled", "responses have no header that identifies the user"},
    {"security.disable_brute_force_login_protection security.disable_username_login_protection", "wrong passwords are always rate limited"},
    {"security.content_security_policy_report_only", "no report-only Content-Security-Policy is sent"},
    {"security.angular_support_enabled plugins.allow_loading_unsigned_plugins", "plugins are not loaded"},
    {"panels.disable_sanitize_html", "HTML in text panels is always sanitised, so scripts do not run"},
    {"date_formats.use_browser_locale date_formats.date_format_use_browser_locale", "dates follow full_date and the interval formats"},
    {"date_formats.interval_millisecond", "labels of less than a second use the built-in format"},
    {"time_picker.quick_ranges", "the time picker offers its built-in ranges"},
    {"dataproxy.logging database.log_queries plugins.log_backend_requests", "these requests are not logged"},
    {"dataproxy.response_limit", "[memory] request_limit_mb limits responses instead"},
    {"dataproxy.user_agent dataproxy.forward_user_agent", "data sources receive the built-in User-Agent"},
    {"database.max_open_conn", "the number of connections follows from [server] worker_threads instead"},
    {"database.server_cert_name", "the database's certificate is checked against its host name instead"},
    {"server.serve_on_socket", "the node listens on either a port or a socket; see [server] protocol"},
    {"server.cdn_url server.static_root_path=public", "the node serves its built-in static files"},
    {"snapshots.external_enabled snapshots.public_mode", "snapshots cannot be published to or from another server"},
    {"external_image_storage.provider=local", "alert images are not uploaded; the cluster serves them"},
    {"analytics.google_* analytics.rudderstack_* analytics.application_insights_connection_string analytics.posthog_token log.frontend.enabled",
     "browsers send no usage or error reports"},
    {"tracing.jaeger.address tracing.opentelemetry.jaeger.address tracing.opentelemetry.otlp.address tracing.opentelemetry.file.path",
     "the node exports no traces"},
    {"metrics.graphite.address", "metrics are not pushed to Graphite; scrape /metrics"},
    {"metrics.environment_info.*", "/metrics has no environment labels"},
    {"smtp.static_headers.*", "e-mails do not get these headers"},
    {"unified_alerting.state_history.loki_remote_* unified_alerting.state_history.prometheus_target_datasource_uid",
     "alert state history is kept only in the database"},
    {"unified_alerting.state_history.enabled=true unified_alerting.state_history.annotations.* alerting.max_annotation_age "
     "alerting.max_annotations_to_keep",
     "alert state history is always kept, for 30 days"},
    {"alerting.evaluation_timeout_seconds=30", "use [unified_alerting] evaluation_timeout, which also applies to legacy alerts"},
    {"alerting.notification_timeout_seconds=30", "use [unified_alerting] notification_timeout, which also applies to legacy alerts"},
    {"alerting.max_attempts=3", "use [unified_alerting] max_attempts, which also applies to legacy alerts"},
    {"alerting.min_interval_seconds=1|5|10", "use [unified_alerting] min_interval, which also applies to legacy alerts"},
    {"alerting.nodata_or_nullvalues alerting.error_or_timeout"}, // defaults of Grafana's editor, which each alert has stored
    {"unified_alerting.notification_history.enabled", "the notification log is kept only in the database"},
    {"unified_alerting.allowed_integrations", "every type of contact point can be used"},
    {"unified_alerting.limit_email_to_org_members", "contact points can send e-mail to any address"},
    {"unified_alerting.reserved_labels.disabled_labels", "alerts keep the label grafana_folder"},
    {"unified_alerting.deleted_rule_retention=30d", "deleted rules are kept for 30 days"},
    {"unified_alerting.alertmanager_max_* quota.alerting_rule_evaluation_results=-1", "the built-in limits apply instead"},
    {"remote.alertmanager.url", "the nodes send notifications themselves; to forward alerts, add an Alertmanager data source"},
    {"recording_rules.url", "recording rules do not write to this URL; use default_datasource_uid"},
    {"recording_rules.enabled=true expressions.enabled=true query_history.enabled=true profile.enabled=true",
     "the feature cannot be turned off"},
    {"quota.global_session=-1 quota.global_alert_rule=-1 quota.global_data_source=-1 quota.global_correlations=-1",
     "this quota is not enforced"},
    {"geomap.default_baselayer_config", "maps use the built-in base layer"},
    {"white_labeling.* navigation.*", "the branding and the menu cannot be changed"},
    {"feature_toggles.*", "these feature toggles have no effect"},
    {"paths.config", "this file is not read, because --config takes precedence", ConfigNotice::Level::Note},
    {"unified_alerting.rule_version_record_limit", "each rule keeps its last 100 versions", ConfigNotice::Level::Note},
    {"unified_alerting.ha_*", "these settings have no effect: nodes coordinate through the database and need no extra ports",
     ConfigNotice::Level::Note},

    // Details of the features above, which matter only if those are enabled.
    {"auth.saml.* auth.grafana_com.* auth.grafananet.* auth.passwordless.* auth.extended_jwt.* auth.scim.* auth.sigv4_verbose_logging "
     "auth.id_response_header_* aws.* azure.* secretscan.* secure_socks_datasource_proxy.* snapshots.external_* external_image_storage.* "
     "tracing.* metrics.graphite.* log.frontend.* log.syslog.* security.content_security_policy_report_only_template "
     "unified_alerting.state_history.* recording_rules.basic_auth_* users.verification_email_max_lifetime_duration "
     "unified_alerting.notification_history.* remote.alertmanager.*"},
    // Connections to Grafana's services, and its plugin system. The plugins to install are checked one by one elsewhere.
    {"analytics.* news.* help.* security.disable_gravatar security.gravatar_url support_bundles.* "
     "cloud_migration.* plugins.* plugin.* install_plugins* panels.enable_alpha paths.plugins paths.bundled_plugins paths.home"},
    // Tuning of components that work differently here.
    {"database.wal database.cache_mode database.max_idle_conn database.conn_max_lifetime database.query_retries database.transaction_retries "
     "database.migration_locking database.instrument_queries database.isolation_level database.high_availability remote_cache.prefix "
     "remote_cache.encryption dataproxy.dialTimeout dataproxy.keep_alive_seconds dataproxy.idle_conn_timeout_seconds "
     "dataproxy.tls_handshake_timeout_seconds dataproxy.expect_continue_timeout_seconds dataproxy.max_idle_connections sql_datasources.* "
     "datasources.datasource_limit datasources.concurrent_query_count server.read_timeout paths.temp_data_lifetime recording_rules.timeout "
     "rendering.server_url rendering.callback_url rendering.renderer_token rendering.render_key_lifetime metrics.interval_seconds "
     "metrics.disable_total_stats security.encryption.* security.x_xss_protection rbac.permission_* dashboard_cleanup.* session.* "
     "alerting.concurrent_render_limit "
     "annotations.cleanupjob_batchsize unified_alerting.admin_config_poll_interval unified_alerting.alertmanager_config_poll_interval "
     "unified_alerting.initialization_timeout unified_alerting.initial_retry_delay unified_alerting.max_retry_delay "
     "unified_alerting.randomization_factor unified_alerting.max_state_save_concurrency unified_alerting.state_periodic_save_* "
     "unified_storage.* default.force_migration sso_settings.reload_interval auth.oauth_refresh_token_server_lock_* auth.proxy.ldap_sync_ttl "
     "auth.azuread.tenant_id auth.azuread.federated_credential_audience auth.azuread.managed_identity_client_id"},
    // Toggles of features that exist here.
    {"feature_toggles.datasourceQueryMultiStatus feature_toggles.ngalert feature_toggles.ssoSettingsApi feature_toggles.ssoSettingsLDAP "
     "feature_toggles.nestedFolders feature_toggles.autoMigrate* feature_toggles.correlations feature_toggles.serviceAccounts "
     "feature_toggles.accessTokenExpirationCheck feature_toggles.alertingSimplifiedRouting feature_toggles.grafanaManagedRecordingRules "
     "feature_toggles.publicDashboards"},
};

} // namespace mdash
