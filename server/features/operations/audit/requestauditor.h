#pragma once

#include "base/clock.h"
#include "features/dashboards/dashboards/dashboardobserver.h"
#include "features/identity/people/usersstore.h"
#include "features/operations/audit/auditnamesstore.h"
#include "features/operations/audit/auditstore.h"
#include "platform/http/auditor.h"

namespace mdash {

class Worker;

/// Writes the audit log. For a signed-in caller, the event is committed before the write is attempted, so no write goes unrecorded. The
/// event of a dashboard save is part of the save's transaction. Unauthenticated requests are recorded afterwards, and only if they had an
/// effect or used a wrong password. One per worker.
class RequestAuditor final : public Auditor, public DashboardObserver
{
public:
    RequestAuditor(Database &database, UsersStore &users, Worker &worker, const Clock &clock, QString node)
        : m_store(database), m_names(database), m_users(users), m_worker(worker), m_clock(clock), m_node(std::move(node))
    {}
    /// The GET routes of @p router provide the state before and after a write. @p router must outlive this object.
    void readStatesBy(const Router &router) { m_router = &router; }

    [[nodiscard]] Reply serve(const Route &route, const Request &request, const Principal &caller, const Handler &result) override;
    Result<void> saved(Transaction &transaction, const Principal &caller, const DashboardEntry &dashboard, const JsonValue &model,
                       bool isMoved) override;

private:
    struct Write;
    Result<void> begin(Write &write, const Request &request);
    void end(Write &write, const Result<Response> &response);
    [[nodiscard]] bool needsEvent(const Write &write);
    void describeOutcome(Write &write, const Response &response);
    void recordSignInActor(AuditEvent &event, const QString &typed);
    [[nodiscard]] std::optional<JsonDocument> stateOf(const Write &write) const;

    AuditStore m_store;
    AuditNamesStore m_names;
    UsersStore &m_users;
    Worker &m_worker;
    const Clock &m_clock;
    const QString m_node;
    const Router *m_router = nullptr;
    Write *m_current = nullptr; // set while its handler runs
    TimePoint m_minuteStarted{};
    int m_wrongPasswords = 0; // since m_minuteStarted
};

} // namespace mdash
