#include "features/grafanaimport/grafanaimport.h"

#include "base/try.h"
#include "features/grafanaimport/grafanaimportstore.h"
#include "features/grafanaimport/importsteps.h"
#include "features/grafanaimport/shadowstart.h"
#include "features/grafanaimport/unifiedstorage.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> requireGrafanaTables(const ForeignDatabase &source)
{
    for (const char *table : {"migration_log", "org", "user", "org_user", "data_source"}) {
        if (!source.has(table))
            return fail(ErrorCode::InvalidInput,
                        u"--from: not a Grafana database: the table %1 is missing"_s.arg(QLatin1StringView(table)));
    }
    return {};
}

/// Importing them would change how users sign in on the running nodes, with a callback URL that the provider may not know.
Result<void> recordSignInSettings(GrafanaImportRun &run)
{
    return run.source.forEach({"sso_setting"}, [&](const ForeignRow &row) {
        if (!row.boolean("is_deleted"))
            run.report.notes.push_back(
                {{},
                 u"sign-in settings"_s,
                 row.text("provider"),
                 true,
                 u"they are in Grafana's database, where they override its configuration file: enter them again here"_s});
        return Result<void>();
    });
}

/// Whether the table holds only Grafana's working state, or what arrives from other tables. An unknown one counts as a loss.
bool losesNothing(const QString &table)
{
    static const QRegularExpression names(QRegularExpression::anchoredPattern(
        u"sqlite_.*|.*migration_log|server_lock|cache_data|session|login_attempt|user_auth_token|user_external_session|anon_device|"
        "signing_key|seed_assignment|entity_event|test_data|kv_store|data_keys|tag|annotation_tag|dashboard|folder|dashboard_tag|"
        "dashboard_version|dashboard_provisioning|library_element_connection|provenance_type|alert_instance|alert_rule_state|"
        "alert_notification_state|alert_image|resource_version|resource_events|resource_last_import_time"_s));
    return table.contains(names);
}

Result<void> recordSkippedTables(GrafanaImportRun &run)
{
    static const QHash<QString, QString> kinds{{u"playlist"_s, u"playlists"_s},
                                               {u"dashboard_snapshot"_s, u"snapshots"_s},
                                               {u"alert_rule_version"_s, u"earlier versions of rules"_s},
                                               {u"alert_configuration_history"_s, u"earlier versions of policies"_s},
                                               {u"resource_history"_s, u"earlier versions of dashboards"_s},
                                               {u"short_url"_s, u"short links"_s},
                                               {u"correlation"_s, u"correlations"_s},
                                               {u"alert_notification"_s, u"legacy notification channels"_s}};
    const auto unified = TRY(otherUnifiedKinds(run.source));
    for (const auto &[kind, count] : unified)
        run.report.notes.push_back({{}, kind, u"resource"_s, true, u"cannot be imported (%1 found)"_s.arg(count)});
    for (const QString &table : run.source.unreadTables()) {
        if (losesNothing(table))
            continue;
        const auto rows = run.source.count(table.toLatin1().constData()); // fails for a table of another schema or user
        const QString reason = rows ? u"cannot be imported (%1 found)"_s.arg(*rows) : u"cannot be read"_s;
        if (rows != 0)
            run.report.notes.push_back({{}, kinds.value(table, u"table"_s), table, true, reason});
    }
    return {};
}

} // namespace

Result<void> checkGrafanaDatabase(ForeignDatabase &source, const Secret &key, const GrafanaImportOptions &options)
{
    TRY(requireGrafanaTables(source));
    return SourceSecrets(options.skipsSecrets ? std::nullopt : std::optional(key)).read(source);
}

Result<void> importGrafanaDatabase(ForeignDatabase &source, const Secret &key, const GrafanaImportDependencies &deps,
                                   const GrafanaImportOptions &options, GrafanaImportReport &report)
{
    GrafanaImportRun run{source, deps, options, report, SourceSecrets(options.skipsSecrets ? std::nullopt : std::optional(key))};
    auto done = requireGrafanaTables(source)
                    .and_then([&] { return run.secrets.read(source); })
                    .and_then([&] { return run.grants.read(source); })
                    .and_then([&] { return checkShadowSilencesNobody(run); })
                    .and_then([&] { return hasMovedToUnifiedStorage(source); })
                    .map([&](bool hasMoved) { run.isUnified = hasMoved; });
    report.applied = done && options.applies;
    if (report.applied)
        TRY(GrafanaImportStore(deps.database).recordStart());
    for (const auto step : {importOrganisations, importAccounts, importTeams, importTeamSync, importDataSources, importFolders,
                            importLibrary, importDashboards, importAlertmanagerChoice, importSilences, importAlerting, importAnnotations,
                            importStars, importPreferences, importPublicLinks, recordSignInSettings, recordSkippedTables})
        done = done.and_then([&] { return step(run); });
    const auto remembered = run.history.finish(done.has_value());
    done = done.and_then([&] { return remembered; });
    if (done && options.applies)
        TRY(GrafanaImportStore(deps.database).recordCompletion());
    report.isComplete = done.has_value();
    return done;
}

} // namespace mdash
