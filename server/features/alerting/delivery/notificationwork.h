#pragma once

#include "features/alerting/outbox/claimednotification.h"
#include "platform/work/cpulimit.h"
#include "platform/work/knowncrashes.h"

#include <QDeadlineTimer>

#include <map>

namespace mdash {

/// A field of the payload of a notification that could not be rendered. The sender fails it with that text.
inline constexpr std::string_view renderingFailureField = "renderingFailure";

/// Calls @p step with false. If that fails or is refused, calls it with true, for the default text in place of the user's templates.
template<class Step>
[[nodiscard]] auto withDefaultTextAsFallback(const ClaimedNotification &message, Step step)
{
    const auto attempt = [&](bool usesDefaultText) {
        const std::string integration = message.integrationUid.toStdString();
        const auto label = makeLabel({.kind = usesDefaultText ? WorkKind::DefaultNotification : WorkKind::Notification,
                                      .orgId = message.orgId.value,
                                      .object = integration,
                                      .part = usesDefaultText ? message.groupId : std::string(),
                                      .version = message.configVersion,
                                      // An integration that crashes for several groups is refused for all.
                                      .caller = integration + ':' + std::to_string(message.configVersion)});
        return containedUnlessRefused(label, [&] {
            const Computation computation({.cpuTime = usesDefaultText ? Computation::Micros::max() : cpuTimeLimit.load()});
            return Result<decltype(step(false))>(step(usesDefaultText));
        });
    };
    thread_local std::map<std::tuple<OrgId, QString, qint64>, QDeadlineTimer> tooSlow; // would hold up others again for each group
    std::erase_if(tooSlow, [](const auto &each) { return each.second.hasExpired(); });
    if (tooSlow.contains({message.orgId, message.integrationUid, message.configVersion}))
        return attempt(true);
    return attempt(false).or_else([&](const Error &error) {
        if (error.messageId == Computation::tooSlow)
            tooSlow[{message.orgId, message.integrationUid, message.configVersion}].setRemainingTime(std::chrono::minutes(15));
        return attempt(true);
    });
}

} // namespace mdash
