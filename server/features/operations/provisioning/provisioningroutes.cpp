#include "features/operations/provisioning/provisioningroutes.h"

#include "api/codec/describedjson.h"
#include "api/warnings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString reloadBusy = u"provisioning.busy"_s, reloadOutvoted = u"provisioning.outvoted"_s;

bool isPostponedReload(const Error &error)
{
    return error.messageId == reloadBusy || error.messageId == reloadOutvoted;
}

} // namespace

void ProvisioningRoutes::declare(Router &router)
{
    for (const QString &kind : {u"Alerting"_s, u"Dashboards"_s, u"Datasources"_s, u"Notifications"_s, u"Plugins"_s}) {
        const auto answer = [this, kind](const Request &, const Principal &) -> Reply {
            const auto done = reload();
            if (!done && m_acceptsPostponed && isPostponedReload(done.error()))
                return Result<Response>(Response::json(messageWithWarnings(
                    kind.toStdString() + " config will be applied once most nodes have the same files", {done.error().detail})));
            return done.map([&] {
                return Response::json(
                    messageWithWarnings(kind.toStdString() + " config reloaded", plainTexts(m_provisioning.faults().texts)));
            });
        };
        router.add({Method::Post, u"/api/admin/provisioning/%1/reload"_s.arg(kind.toLower()).toStdString(), Access::serverAdmin(),
                    Effect::writes({"provisioning"})
                        .worded(userText("auditAction.appliedProvisioningFiles", u"{actor} applied the provisioning files"_s)),
                    1_KiB, answer});
    }
    router.add(inBulk({Method::Post, "/api/admin/provisioning/plan", Access::serverAdmin(), Effect::reads(), PlanRunner::maxRequestBytes,
                       handler(this, &ProvisioningRoutes::plan)}),
               OnCopy::Never);
}

Reply ProvisioningRoutes::plan(const Request &request, const Principal &)
{
    const auto started = JsonDocument::parse(request.body, {.bytes = PlanRunner::maxRequestBytes})
                             .and_then([](const JsonDocument &body) { return readBody<PlanRequest>(body.root()); })
                             .and_then(std::bind_front(&PlanRunner::start, &m_plans));
    if (!started)
        return Result<Response>(tl::unexpected(started.error()));
    return whenFinished(*started, [](const Result<ProvisioningPlan> &made) {
        return made.map([](const ProvisioningPlan &whole) { return Response::json(jsonOf(whole)); });
    });
}

/// All kinds at once: their files are one set. Fails for a file that cannot be read, though the others are applied.
Result<void> ProvisioningRoutes::reload()
{
    const auto outcome = m_provisioning.reload();
    if (!outcome)
        return tl::unexpected(outcome.error());
    switch (*outcome) {
    case ProvisioningTurn::Outcome::Applied: break;
    case ProvisioningTurn::Outcome::Busy:
        return fail(ErrorCode::Conflict, userText("provisioning.inProgress", u"Another node is applying the provisioning files"_s),
                    reloadBusy);
    case ProvisioningTurn::Outcome::Outvoted:
        return fail(ErrorCode::Conflict,
                    userText("provisioning.filesInMinority", u"The provisioning files of this node differ from those of most nodes"_s),
                    reloadOutvoted);
    }
    if (const QString unreadFile = m_provisioning.faults().ofFile; !unreadFile.isEmpty())
        return fail(ErrorCode::InvalidInput, unreadFile);
    return {};
}

} // namespace mdash
