// Imports stars and preferences.
#include "base/try.h"
#include "features/dashboards/content/dashboardsstore.h"
#include "features/dashboards/stars/starsstore.h"
#include "features/datasources/queries/querymodel.h"
#include "features/grafanaimport/importsteps.h"
#include "features/identity/preferences/preferencesservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString importedStarKind = u"star"_s, importedPreferencesKind = u"preferences"_s;

ImportComparison starComparison(Database &database, const ImportRecordId &id, UserId user, DashboardId dashboard, bool isStarred)
{
    const auto describe = [](bool starred) { return starred ? ComparedValue(importedStarKind) : std::nullopt; };
    const auto ours = [=, &database]() -> Result<ComparedValue> {
        const auto starred = TRY(DashboardsStore(database).starredBy(id.orgId, user));
        return describe(std::ranges::count(starred, dashboard) > 0);
    };
    const auto update = [=, &database] {
        return isStarred ? StarsStore(database).add(id.orgId, user, dashboard) : StarsStore(database).remove(id.orgId, user, dashboard);
    };
    return {id, Presence::Extra, u"%1 %2"_s.arg(user.value).arg(dashboard.value), describe(isStarred), ours, update};
}

ComparedValue comparedPreferences(const Preferences &preferences)
{
    const QStringList fields{preferences.theme, preferences.timezone, preferences.weekStart, preferences.language,
                             preferences.homeDashboardUid};
    return fields.join(QString()).isEmpty() ? std::nullopt : ComparedValue(comparedFields(fields));
}

/// Grafana has more themes, which become the default.
Preferences preferencesOfSourceRow(const GrafanaImportRun &run, const ForeignRow &row)
{
    static const QStringList themes{u"light"_s, u"dark"_s, u"system"_s};
    const auto home = run.dashboardOf(row, "home_dashboard_uid", "home_dashboard_id");
    return {.theme = themes.contains(row.text("theme")) ? row.text("theme") : QString(),
            .timezone = row.text("timezone"),
            .weekStart = row.text("week_start"),
            .language = jsonOrEmpty(row.utf8("json_data")).root()["language"].text(),
            .homeDashboardUid = home ? home->uid : QString()};
}

Result<void> importPreferencesRow(GrafanaImportRun &run, const ImportedOrganisation &org, const ForeignRow &row)
{
    const qint64 userId = row.integer("user_id"), teamId = row.integer("team_id");
    if ((userId > 0 && !(run.users.contains(userId) && run.members.contains({org.id, run.users[userId]}))) ||
        (teamId > 0 && !run.teams.contains(teamId)))
        return {};
    const PreferenceOwner owner{org.id, userId > 0 ? run.users[userId] : UserId(), teamId > 0 ? run.teams[teamId] : TeamId()};
    const QString name = userId > 0 ? run.userKeys[userId].second : teamId > 0 ? u"team %1"_s.arg(teamId) : org.name;
    const Preferences theirs = preferencesOfSourceRow(run, row);
    const auto update = [&] {
        PreferencesChange change;
        change.theme = theirs.theme;
        change.timezone = theirs.timezone;
        change.weekStart = theirs.weekStart;
        change.language = theirs.language;
        change.homeDashboardUid = theirs.homeDashboardUid;
        return run.deps.preferences.change(owner, change);
    };
    return run.history.compare({org.name, importedPreferencesKind, name},
                               {.id = {org.id, importedPreferencesKind, u"%1 %2"_s.arg(userId).arg(teamId)},
                                .presence = Presence::Extra,
                                .theirs = comparedPreferences(theirs),
                                .ours = [&] { return run.deps.preferences.find(owner).map(comparedPreferences); },
                                .update = update});
}

} // namespace

Result<void> importStars(GrafanaImportRun &run)
{
    TRY(run.source.forEach({"star"}, [&](const ForeignRow &row) -> Result<void> {
        const auto dashboard = run.dashboardOf(row, "dashboard_uid", "dashboard_id");
        const auto user = run.users.find(row.integer("user_id"));
        if (!dashboard || user == run.users.end() || !run.members.contains({dashboard->org->id, user->second}))
            return {};
        const auto &[key, login] = run.userKeys.at(user->first);
        const ImportRecordId id{dashboard->org->id, importedStarKind, key + u'/' + dashboard->uid};
        return run.history.compare({dashboard->org->name, importedStarKind, u"%1 of %2"_s.arg(dashboard->title, login)},
                                   starComparison(run.deps.database, id, user->second, dashboard->id, true));
    }));
    return run.forEachDeleted("star", importedStarKind, [&](const ImportedOrganisation &org, const ImportRecord &record) {
        const UserId user{record.localKey.section(u' ', 0, 0).toLongLong()};
        const DashboardId dashboard{record.localKey.section(u' ', 1).toLongLong()};
        return run.history.compare({org.name, importedStarKind, record.name},
                                   starComparison(run.deps.database, record.id, user, dashboard, false));
    });
}

Result<void> importPreferences(GrafanaImportRun &run)
{
    return run.source.forEach({"preferences"}, [&](const ForeignRow &row) {
        const ImportedOrganisation *org = run.organisation(row.integer("org_id"));
        return org ? importPreferencesRow(run, *org, row) : Result<void>();
    });
}

} // namespace mdash
