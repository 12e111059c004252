#include "features/alerting/alerts/attemptsstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::map<QString, NewestAttempt>> AttemptsStore::newest(OrgId orgId)
{
    std::map<QString, NewestAttempt> found;
    return m_database
        .forEach(u"SELECT o.integration_uid, a.armed_at, a.ended_at, o.state, a.detail, a.reason FROM alert_outbox o"
                 " JOIN alert_attempt a ON a.nkey = o.nkey"
                 " WHERE o.org_id = ? ORDER BY o.decided_at DESC, a.armed_at DESC LIMIT 1000"_s,
                 {orgId},
                 [&](const Row &row) {
                     found.try_emplace(row.text(0), NewestAttempt{row.integer(1), row.optionalInteger(2), row.text(3) == "sent"_L1,
                                                                  row.text(4), row.text(5)});
                 })
        .map([&] { return std::move(found); });
}

} // namespace mdash
