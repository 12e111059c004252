#include "features/operations/provisioning/provisioningroutes.h"

#include "api/warnings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void ProvisioningRoutes::declare(Router &router)
{
    for (const QString &kind : {u"Alerting"_s, u"Dashboards"_s, u"Datasources"_s, u"Notifications"_s, u"Plugins"_s}) {
        const auto answer = [this, kind](const Request &, const Principal &) -> Reply {
            return reload().map([&] {
                return Response::json(
                    messageWithWarnings(kind.toStdString() + " config reloaded", plainTexts(m_provisioning.faults().texts)));
            });
        };
        router.add(
            {Method::Post, u"/api/admin/provisioning/%1/reload"_s.arg(kind.toLower()).toStdString(), Access::serverAdmin(), 1_KiB, answer});
    }
}

/// All kinds at once: their files are one set. Fails for a file that cannot be read, though the others are applied.
Result<void> ProvisioningRoutes::reload()
{
    const auto outcome = m_provisioning.run(true);
    if (!outcome)
        return tl::unexpected(outcome.error());
    switch (*outcome) {
    case ProvisioningTurn::Outcome::Applied: break;
    case ProvisioningTurn::Outcome::Busy:
        return fail(ErrorCode::Conflict, userText("provisioning.inProgress", u"Another node is applying the provisioning files"_s),
                    u"provisioning.busy"_s);
    case ProvisioningTurn::Outcome::Outvoted:
        return fail(ErrorCode::Conflict,
                    userText("provisioning.filesInMinority", u"The provisioning files of this node differ from those of most nodes"_s),
                    u"provisioning.outvoted"_s);
    }
    if (const QString unreadFile = m_provisioning.faults().ofFile; !unreadFile.isEmpty())
        return fail(ErrorCode::InvalidInput, unreadFile);
    return {};
}

} // namespace mdash
