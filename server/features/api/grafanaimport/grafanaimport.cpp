#include "features/api/grafanaimport/grafanaimport.h"

#include "base/try.h"
#include "features/api/grafanaimport/grafanaimportstore.h"
#include "features/api/grafanaimport/importsteps.h"
#include "features/api/grafanaimport/shadowstart.h"
#include "features/api/grafanaimport/unifiedstorage.h"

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

Result<void> recordSkippedTables(GrafanaImportRun &run)
{
    static const QHash<QString, QString> kinds{{u"playlist"_s, u"playlists"_s},
                                               {u"dashboard_snapshot"_s, u"snapshots"_s},
                                               {u"short_url"_s, u"short links"_s},
                                               {u"correlation"_s, u"correlations"_s},
                                               {u"alert_notification"_s, u"legacy notification channels"_s}};
    for (const QString &table : run.source.unreadTables()) {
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
