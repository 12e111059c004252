#include "features/operations/compatibility/compatibilityswitches.h"

#include "base/try.h"
#include "features/operations/compatibility/compatibilitystore.h"
#include "platform/config/settings.h"
#include "platform/feature/buildinfo.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::vector<CompatibilitySwitch>> compatibilitySwitches(Database &database, const Settings &settings)
{
    CompatibilityStore store(database);
    const Behaviour behaviour = TRY(store.behaviour());
    const bool ignoresPending = TRY(store.ignoresPending());
    const bool splitsByDefault = TRY(store.splitsGroupsAtSpaces());
    const QString separator = settings.text(u"auth.proxy"_s, u"groups_separator"_s);
    const auto byRequest = [](std::string_view name) {
        return userText("compatibility.byRequest", u"Upgrade all nodes, then set %1 to false with PUT /api/admin/compatibility."_s, name);
    };
    const auto bySetting = [](const QString &setting) {
        return userText("compatibility.bySetting", u"To turn this off, set %1 on every node and restart it."_s, setting);
    };
    return std::vector<CompatibilitySwitch>{
        {QLatin1StringView(legacyAlertingSwitch), behaviour == Behaviour::Legacy,
         userText("compatibility.legacyAlerting", u"Alerts keep the labels, template values and defaults of version 0.1.0."_s),
         byRequest(legacyAlertingSwitch)},
        {QLatin1StringView(ignorePendingSwitch), ignoresPending,
         userText("compatibility.ignorePending", u"No data and errors fire without waiting for the pending period."_s),
         byRequest(ignorePendingSwitch)},
        {u"splitGroupsAtSpaces"_s, separator == "auto"_L1 ? splitsByDefault : separator != "comma"_L1,
         userText("compatibility.splitGroups", u"Groups from an auth proxy are split at spaces as well as at commas."_s),
         bySetting(u"[auth.proxy] groups_separator = comma"_s)},
        {u"reportVersion10"_s, reportedVersion().starts_with("10."),
         userText("compatibility.reportVersion", u"Clients are told that this is Grafana 10, so some of them do not use the newer APIs."_s),
         bySetting(u"[server] reported_version = "_s + QLatin1StringView(currentGrafanaVersion))}};
}

} // namespace mdash
