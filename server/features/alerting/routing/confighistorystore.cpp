#include "features/alerting/routing/confighistorystore.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::vector<ConfigHistoryStore::Entry>> ConfigHistoryStore::list(OrgId orgId, qint64 limit, qint64 last)
{
    std::vector<Entry> entries;
    TRY(m_database.forEach(
        u"SELECT config, version, updated_at, updated_by FROM alert_config WHERE org_id = ? AND version <= ? ORDER BY version DESC LIMIT ?"_s,
        {orgId, last, limit}, [&](const Row &row) {
            if (auto document = readNotifications(row.utf8(0), row.integer(1)))
                entries.push_back({*std::move(document), fromEpochMillis(row.integer(2)), row.text(3)});
            else // skip a corrupt version; the others are needed for recovery
                qWarning().noquote() << document.error().detail;
        }));
    return entries;
}

} // namespace mdash
