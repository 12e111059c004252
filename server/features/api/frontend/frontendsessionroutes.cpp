#include "features/api/frontend/frontendsessionroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/identity/preferences/datesettings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

SessionPreferences configuredPreferences(const Settings &settings)
{
    const bool hasHome = !settings.text(u"dashboards"_s, u"default_home_dashboard_path"_s).isEmpty();
    const DateSettings dates = readDateSettings(settings);
    return {.theme = settings.text(u"users"_s, u"default_theme"_s),
            .language = settings.text(u"users"_s, u"default_language"_s),
            .timezone = QString::fromStdString(dates.zone),
            .weekStart = QString::fromStdString(dates.weekStart),
            .homeDashboardUid = hasHome ? QString(configuredHomeUid) : QString()};
}

} // namespace

FrontendSessionRoutes::FrontendSessionRoutes(PermissionsService &permissions, PreferencesService &preferences,
                                             DashboardsService &dashboards, const Settings &settings)
    : m_permissions(permissions), m_preferences(preferences), m_dashboards(dashboards), m_defaults(configuredPreferences(settings)),
      m_hidesSignOut(settings.boolean(u"auth"_s, u"disable_signout_menu"_s))
{}

void FrontendSessionRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/frontend/session", Access::signedIn(), 0, handler(this, &FrontendSessionRoutes::session)});
}

Result<SessionPreferences> FrontendSessionRoutes::preferencesOf(const Principal &caller)
{
    return m_preferences.effectiveFor(caller).map([&](const Preferences &chosen) {
        const bool hasHome = !chosen.homeDashboardUid.isEmpty() && m_dashboards.get(caller, chosen.homeDashboardUid);
        return SessionPreferences{chosen.theme.isEmpty() ? m_defaults.theme : chosen.theme,
                                  chosen.language.isEmpty() ? m_defaults.language : chosen.language,
                                  chosen.timezone.isEmpty() ? m_defaults.timezone : chosen.timezone,
                                  chosen.weekStart.isEmpty() ? m_defaults.weekStart : chosen.weekStart,
                                  hasHome ? chosen.homeDashboardUid : m_defaults.homeDashboardUid};
    });
}

Result<Response> FrontendSessionRoutes::session(const Request &, const Principal &caller)
{
    const auto actions = TRY(m_permissions.actionsOf(caller));
    return preferencesOf(caller).map([&](SessionPreferences preferences) {
        FrontendSession result{.orgId = caller.orgId.value, .preferences = std::move(preferences), .hidesSignOut = m_hidesSignOut};
        if (caller.userId.isSet())
            result.user = SessionUser{caller.userId.value, caller.login, caller.name, caller.email};
        for (const Action *action : actions)
            result.actions.emplace_back(action->name);
        return Response::json(jsonOf(result));
    });
}

} // namespace mdash
