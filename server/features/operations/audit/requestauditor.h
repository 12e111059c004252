#pragma once

#include "base/clock.h"
#include "features/audit/auditnamesstore.h"
#include "features/audit/auditstore.h"
#include "features/dashboards/dashboardobserver.h"
#include "features/people/usersstore.h"
#include "platform/http/auditor.h"

namespace mdash {

class Worker;

/// Writes the audit log. The event of a signed-in caller's write is committed before the write is tried, so none is made without one; that
/// of a dashboard's save is part of its transaction. What strangers do is recorded afterwards, and only if it had an effect or was a wrong
/// password. One per worker.
class RequestAuditor final : public Auditor, public DashboardObserver
{
public:
    RequestAuditor(Database &database, UsersStore &users, Worker &worker, const Clock &clock, QString node)
        : m_store(database), m_names(database), m_users(users), m_worker(worker), m_clock(clock), m_node(std::move(node))
    {}
    /// Its GET routes show objects before and after. It outlives this.
    void readStatesBy(const Router &router) { m_router = &router; }

    [[nodiscard]] Reply serve(const Route &route, const Request &request, const Principal &caller, const Handler &answer) override;
    Result<void> saved(Transaction &transaction, const Principal &caller, const DashboardEntry &dashboard, const JsonValue &model) override;

private:
    struct Write;
    Result<void> begin(Write &write, const Request &request);
    void end(Write &write, const Result<Response> &answer);
    [[nodiscard]] bool needsEvent(const Write &write);
    void describeOutcome(Write &write, const Response &answer);
    void nameWhoSignsIn(AuditEvent &event, const QString &typed);
    [[nodiscard]] std::optional<JsonDocument> stateOf(const Write &write) const;

    AuditStore m_store;
    AuditNamesStore m_names;
    UsersStore &m_users;
    Worker &m_worker;
    const Clock &m_clock;
    const QString m_node;
    const Router *m_router = nullptr;
    Write *m_current = nullptr; // while its handler runs
    TimePoint m_minuteBegan{};
    int m_wrongPasswords = 0; // since then
};

} // namespace mdash
