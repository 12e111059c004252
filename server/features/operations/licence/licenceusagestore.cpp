#include "features/operations/licence/licenceusagestore.h"

#include "base/try.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 usageDayMs = 86'400'000, usageActiveDays = 30, usageRetentionDays = 400;

} // namespace

Result<LicenceUsageDay> LicenceUsageStore::today()
{
    return m_database
        .selectOne(
            u"SELECT DBNOW, COUNT(*) FROM user_account WHERE is_service_account = 0 AND is_disabled = 0 AND last_seen_at > DBNOW - ?"_s,
            {usageActiveDays * usageDayMs},
            [](const Row &row) { return LicenceUsageDay{row.integer(0) / usageDayMs * usageDayMs, row.integer(1)}; })
        .map([](const std::optional<LicenceUsageDay> &found) { return found.value_or(LicenceUsageDay{}); });
}

Result<qint64> LicenceUsageStore::record()
{
    const LicenceUsageDay now = TRY(today());
    const qint64 number = now.day / usageDayMs;
    TRY(m_database.execute(m_database.dialect().upsert(u"licence_usage"_s, {u"day_no"_s}, {u"active_users"_s}), {number, now.activeUsers}));
    return m_database.execute(u"DELETE FROM licence_usage WHERE day_no < ?"_s, {number - usageRetentionDays});
}

Result<std::vector<LicenceUsageDay>> LicenceUsageStore::days()
{
    const LicenceUsageDay now = TRY(today());
    auto before =
        m_database.select(u"SELECT day_no, active_users FROM licence_usage WHERE day_no < ? ORDER BY day_no"_s, {now.day / usageDayMs},
                          [](const Row &row) { return LicenceUsageDay{row.integer(0) * usageDayMs, row.integer(1)}; });
    if (before)
        before->push_back(now);
    return before;
}

} // namespace mdash
