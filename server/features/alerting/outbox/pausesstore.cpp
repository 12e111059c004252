#include "features/alerting/outbox/pausesstore.h"

#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables pauseTables{{u"alert_pause"_s, Copied::Writable, AlertingUse::Inserts}};

Result<std::map<std::string, Millis>> PausesStore::remaining(const SqlValues &targets)
{
    std::map<std::string, Millis> pauses;
    TRY(selectByKeys(m_database, u"SELECT target, ends_at - SCANNOW FROM alert_pause WHERE ends_at > SCANNOW AND target IN %1"_s, {},
                     targets, [&](const Row &row) { pauses[row.utf8(0)] = Millis(row.integer(1)); }));
    return pauses;
}

/// Uses no transaction, so that a node that freezes here holds no lock.
Result<void> PausesStore::extend(const std::string &target, Millis duration)
{
    const SqlValue key = SqlValue::text(target), length = static_cast<qint64>(duration.count());
    const auto update = [&] {
        return m_database.execute(
            u"UPDATE alert_pause SET ends_at = CASE WHEN ends_at < DBNOW + ? THEN DBNOW + ? ELSE ends_at END WHERE target = ?"_s,
            {length, length, key});
    };
    const qint64 found = TRY(update());
    if (found > 0)
        return {};
    TRY(m_database.execute(u"INSERT INTO alert_pause (target, ends_at) VALUES (?, DBNOW + ?) {ifabsent target}"_s, {key, length}));
    TRY(update()); // another node may have been faster
    TRY(m_database.execute(u"DELETE FROM alert_pause WHERE ends_at < SCANNOW - 3600000"_s));
    return {};
}

Result<bool> PausesStore::reserve(const std::string &target, Millis duration)
{
    const SqlValue key = SqlValue::text(target);
    TRY(m_database.execute(u"INSERT INTO alert_pause (target, ends_at) VALUES (?, DBNOW + ?) {ifabsent target}"_s, {key, qint64{-1}}));
    const qint64 changed = TRY(m_database.execute(u"UPDATE alert_pause SET ends_at = DBNOW + ? WHERE target = ? AND ends_at <= DBNOW"_s,
                                                  {static_cast<qint64>(duration.count()), key}));
    return changed > 0;
}

Result<void> PausesStore::release(const std::string &target)
{
    TRY(m_database.execute(u"UPDATE alert_pause SET ends_at = DBNOW WHERE target = ?"_s, {SqlValue::text(target)}));
    return {};
}

} // namespace mdash
