#include "features/alerting/routing/confighistorystore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::vector<ConfigHistoryStore::Entry>> ConfigHistoryStore::list(OrgId orgId, qint64 most, qint64 last)
{
    std::vector<Entry> entries;
    const auto done = m_database.forEach(
        u"SELECT config, version, updated_at, updated_by FROM alert_config WHERE org_id = ? AND version <= ? ORDER BY version DESC LIMIT ?"_s,
        {orgId, last, most}, [&](const Row &row) {
            if (auto document = readNotifications(row.utf8(0), row.integer(1)))
                entries.push_back({*std::move(document), row.integer(2), row.text(3)});
            else // the others are needed to recover from it
                qWarning().noquote() << document.error().detail;
        });
    return done.map([&] { return std::move(entries); });
}

} // namespace mdash
