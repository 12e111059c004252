#pragma once

#include "api/reports.h"
#include "base/error.h"

#include <QDateTime>
#include <QTimeZone>

namespace mdash {

/// The times at which a schedule is due, in epoch ms. Hours are elapsed time. Days, weeks and months keep the local time of the start. A
/// time that daylight saving skips moves forward by the gap, and a time that occurs twice uses the first occurrence (as in RFC 5545). A day
/// that a month does not have becomes its last day.
class ReportCalendar
{
public:
    /// Fails with InvalidInput, naming the field.
    [[nodiscard]] static Result<ReportCalendar> of(const ReportSchedule &schedule);

    /// The normalised schedule: dates are in its time zone, and fields without effect are cleared.
    [[nodiscard]] const ReportSchedule &schedule() const { return m_schedule; }
    [[nodiscard]] std::optional<qint64> firstAfter(qint64 time) const;
    /// The last scheduled time up to @p now. @p due must be such a time.
    [[nodiscard]] qint64 latest(qint64 due, qint64 now) const;

private:
    enum class Unit { Never, Once, Hours, Days, Months, MonthEnds };

    Result<void> readDates();
    Result<void> readFrequency();
    [[nodiscard]] qint64 occurrence(qint64 number) const;

    ReportSchedule m_schedule;
    QTimeZone m_zone;
    QDateTime m_start;
    std::optional<qint64> m_end;
    Unit m_unit = Unit::Never;
    int m_step = 1; // in multiples of m_unit
};

} // namespace mdash
