#include "features/licence/licenceusagestore.h"

#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 usageDayMs = 86'400'000, usageActiveDays = 30, usageKeptDays = 400;

} // namespace

Result<LicenceUsageDay> LicenceUsageStore::today()
{
    return m_database
        .selectOne(
            u"SELECT DBNOW, COUNT(*) FROM user_account WHERE is_service_account = 0 AND is_disabled = 0 AND last_seen_at > DBNOW - ?"_s,
            {usageActiveDays * usageDayMs},
            [](const Row &row) {
                return LicenceUsageDay{row.integer(0) / usageDayMs * usageDayMs, row.integer(1)};
            })
        .map([](const std::optional<LicenceUsageDay> &found) { return found.value_or(LicenceUsageDay{}); });
}

Result<qint64> LicenceUsageStore::record()
{
    return today().and_then([this](const LicenceUsageDay &now) {
        const qint64 number = now.day / usageDayMs;
        return m_database
            .execute(m_database.dialect().upsert(u"licence_usage"_s, {u"day_no"_s}, {u"active_users"_s}), {number, now.activeUsers})
            .and_then(
                [&](qint64) { return m_database.execute(u"DELETE FROM licence_usage WHERE day_no < ?"_s, {number - usageKeptDays}); });
    });
}

Result<std::vector<LicenceUsageDay>> LicenceUsageStore::days()
{
    return today().and_then([this](const LicenceUsageDay &now) {
        auto before = m_database.select(u"SELECT day_no, active_users FROM licence_usage WHERE day_no < ? ORDER BY day_no"_s,
                                        {now.day / usageDayMs}, [](const Row &row) {
                                            return LicenceUsageDay{row.integer(0) * usageDayMs, row.integer(1)};
                                        });
        if (before)
            before->push_back(now);
        return before;
    });
}

} // namespace mdash
