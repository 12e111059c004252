#include "base/try.h"
#include "features/grafanaimport/importsteps.h"
#include "features/views/publicdashboards/publicdashboardsservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString importedLinkKind = u"public link"_s;

/// A link arrives paused, and no import resumes it. @p theirs is null if Grafana has deleted it.
Result<void> comparePublicLink(GrafanaImportRun &run, const ImportedOrganisation &org, const ImportRecordId &id, const QString &name,
                               const ForeignRow *theirs)
{
    PublicDashboardsService &links = run.deps.publicDashboards;
    const Principal caller = org.caller();
    const QString dashboardUid = id.key.section(u'/', 0, 0), uid = id.key.section(u'/', 1);
    const auto ours = [&]() -> Result<ComparedValue> {
        const auto link = links.get(caller, dashboardUid, uid);
        if (!link && isDatabaseFailure(link.error()))
            return tl::unexpected(link.error());
        return link ? ComparedValue(link->token) : std::nullopt;
    };
    const auto update = [&]() -> Result<void> {
        if (!theirs)
            return links.remove(caller, dashboardUid, uid);
        const ComparedValue stored = TRY(ours());
        if (stored)
            return theirs->boolean("is_enabled")
                       ? Result<void>()
                       : links.change(caller, dashboardUid, uid, {.isEnabled = false}).map([](const PublicDashboard &) {});
        const PublicSwitches switches{false, theirs->boolean("annotations_enabled"), theirs->boolean("time_selection_enabled")};
        return links.create(caller, dashboardUid, {uid, theirs->text("access_token"), switches}).map([](const PublicDashboard &) {});
    };
    return run.history.compare({org.name, importedLinkKind, name},
                               {.id = id,
                                .presence = Presence::Extra,
                                .theirs = theirs ? ComparedValue(QString::number(theirs->boolean("is_enabled"))) : std::nullopt,
                                .ours = ours,
                                .update = update,
                                .isComparable = false,
                                .givesAccess = true});
}

} // namespace

Result<void> importPublicLinks(GrafanaImportRun &run)
{
    TRY(run.source.forEach({.table = "dashboard_public", .key = "uid"}, [&](const ForeignRow &row) -> Result<void> {
        const auto dashboard = run.dashboardOf(row, "dashboard_uid", "dashboard_id");
        if (!dashboard || row.text("share") == "email"_L1) {
            const QString reason = dashboard ? u"it is shared only with certain e-mail addresses"_s : u"its dashboard was not imported"_s;
            return run.recordOutcome({{}, importedLinkKind, row.text("dashboard_uid")}, skippedBecause(reason));
        }
        const ImportRecordId id{dashboard->org->id, importedLinkKind, dashboard->uid + u'/' + row.text("uid")};
        return comparePublicLink(run, *dashboard->org, id, dashboard->title, &row);
    }));
    return run.forEachDeleted("dashboard_public", importedLinkKind, [&](const ImportedOrganisation &org, const ImportRecord &record) {
        return comparePublicLink(run, org, record.id, record.name, nullptr);
    });
}

} // namespace mdash
