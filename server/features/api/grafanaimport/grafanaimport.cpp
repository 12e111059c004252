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
    constexpr std::pair<const char *, const char *> tables[] = {
        {"annotation", "annotations"},        {"playlist", "playlists"},       {"dashboard_snapshot", "snapshots"},
        {"dashboard_public", "public links"}, {"short_url", "short links"},    {"star", "stars"},
        {"preferences", "preferences"},       {"correlation", "correlations"}, {"alert_notification", "legacy notification channels"}};
    for (const auto &[table, words] : tables) {
        const auto rows = TRY(run.source.count(table));
        if (rows > 0)
            run.report.notes.push_back({{}, QString::fromLatin1(words), {}, true, u"cannot be imported (%1 found)"_s.arg(rows)});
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
                            importLibrary, importDashboards, importAlerting, recordSignInSettings, recordSkippedTables})
        done = done.and_then([&] { return step(run); });
    if (done && options.applies)
        TRY(GrafanaImportStore(deps.database).recordCompletion());
    report.isComplete = done.has_value();
    return done;
}

} // namespace mdash
