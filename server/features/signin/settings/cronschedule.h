#pragma once

#include "base/clock.h"
#include "base/error.h"

#include <QDate>

#include <array>
#include <bitset>
#include <optional>

namespace mdash {

/// A cron expression in UTC: five fields, six with leading seconds, a name such as `@daily`, or `@every <duration>`.
class CronSchedule
{
public:
    /// Fails with InvalidInput, also for a date that never occurs.
    [[nodiscard]] static Result<CronSchedule> parse(const QString &text);

    [[nodiscard]] TimePoint nextAfter(TimePoint time) const;
    [[nodiscard]] const QString &text() const { return m_text; }

private:
    enum Field { Second, Minute, Hour, Day, Month, Weekday };

    [[nodiscard]] bool read(const QString &text);
    [[nodiscard]] bool includes(QDate date) const;

    QString m_text;
    Millis m_interval{}; // of `@every`
    std::array<std::bitset<60>, 6> m_fields;
    bool m_needsBothDays = true; // cron accepts either the day or the weekday if both are restricted
};

} // namespace mdash
