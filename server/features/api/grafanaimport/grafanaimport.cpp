#include "features/takeover/takeover.h"

#include "features/takeover/takeoversteps.h"
#include "features/takeover/unifiedstorage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> requireGrafanaTables(const ForeignDatabase &source)
{
    for (const char *table : {"migration_log", "org", "user", "org_user", "data_source"}) {
        if (!source.has(table))
            return fail(ErrorCode::InvalidInput,
                        u"--from: expected a database of Grafana, got one without the table %1"_s.arg(QLatin1StringView(table)));
    }
    return {};
}

Result<void> noteTablesNotTakenOver(TakeoverRun &run)
{
    constexpr std::pair<const char *, const char *> tables[] = {
        {"annotation", "annotations"},        {"playlist", "playlists"},       {"dashboard_snapshot", "snapshots"},
        {"dashboard_public", "public links"}, {"short_url", "short links"},    {"star", "stars"},
        {"preferences", "preferences"},       {"correlation", "correlations"}, {"alert_notification", "channels of legacy alerting"}};
    for (const auto &[table, words] : tables) {
        const auto rows = run.source.count(table);
        if (!rows)
            return tl::unexpected(rows.error());
        if (*rows > 0)
            run.report.notes.push_back({{}, QString::fromLatin1(words), {}, true, u"no import takes them; there are %1"_s.arg(*rows)});
    }
    return {};
}

} // namespace

Result<void> takeOver(ForeignDatabase &source, const Secret &key, const TakeoverMeans &means, const TakeoverOptions &options,
                      TakeoverReport &report)
{
    TakeoverRun run{source, means, options, report, SourceSecrets(options.leavesSecrets ? std::nullopt : std::optional(key))};
    auto done = requireGrafanaTables(source)
                    .and_then([&] { return run.secrets.read(source); })
                    .and_then([&] { return run.grants.read(source); })
                    .and_then([&] { return hasMovedToUnifiedStorage(source); })
                    .map([&](bool hasMoved) { run.isUnified = hasMoved; });
    report.applied = done && options.applies;
    for (const auto step : {takeOverOrganisations, takeOverAccounts, takeOverTeams, takeOverDataSources, takeOverFolders, takeOverLibrary,
                            takeOverDashboards, takeOverAlerting, noteTablesNotTakenOver})
        done = done.and_then([&] { return step(run); });
    report.isComplete = done.has_value();
    return done;
}

} // namespace mdash
