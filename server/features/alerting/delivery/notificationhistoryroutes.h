#pragma once

#include "base/clock.h"
#include "features/alerting/delivery/failedmessages.h"
#include "features/alerting/delivery/messageledger.h"
#include "platform/http/router.h"

#include <functional>

namespace mdash {

struct ReadableAlerts;

/// Whether all alerts of @p rules are among the @p readable ones.
[[nodiscard]] bool isReadableNotification(const MessageLedger::Rules &rules, const ReadableAlerts &readable);

/// /api/alerting/notifications and /api/alerting/groups: what was told to whom, and why something was not. One per worker.
class MessageLedgerRoutes
{
public:
    using VisibleRules = std::function<Result<ReadableAlerts>(const Principal &)>;

    MessageLedgerRoutes(Database &database, const Clock &clock, VisibleRules visibleRules)
        : m_ledger(database), m_failed(database), m_clock(clock), m_visibleRules(std::move(visibleRules))
    {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> read(const Request &request, const Principal &caller);
    Result<Response> settle(const Request &request, const Principal &caller);
    Result<Response> retry(const Request &request, const Principal &caller);
    Result<Response> dismiss(const Request &request, const Principal &caller);
    Result<Response> dismissAll(const Request &request, const Principal &caller);
    Result<Response> groups(const Request &request, const Principal &caller);
    Result<MessageLedger::Filter> filterOf(const Request &request) const;
    /// Fails with NotFound for a message of rules that the caller may not read.
    Result<MessageLedger::Found> found(const Request &request, const Principal &caller, QStringList *rules = nullptr);

    MessageLedger m_ledger;
    FailedMessages m_failed;
    const Clock &m_clock;
    const VisibleRules m_visibleRules;
};

} // namespace mdash
