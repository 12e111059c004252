#include "features/signin/settings/cronschedule.h"

#include "base/duration.h"
#include "base/epochtime.h"

#include <QMap>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct CronRange
{
    int first, last;
    QStringView words{};

    /// -1 if @p text is neither a number nor one of the words.
    [[nodiscard]] int read(const QString &text) const
    {
        if (const auto index = words.split(u' ', Qt::SkipEmptyParts).indexOf(text); index >= 0)
            return first + static_cast<int>(index);
        bool isNumber = false;
        const int number = text.toUShort(&isNumber);
        return isNumber ? number : -1;
    }
};

bool isCronWildcard(const QString &text)
{
    return text == u'*' || text == u'?';
}

/// No bit is set if @p text is invalid.
std::bitset<60> readCronField(const QString &text, const CronRange &range)
{
    std::bitset<60> values;
    for (const QString &item : text.split(u',')) {
        const QStringList parts = item.split(u'/'), ends = parts.front().split(u'-');
        const bool isAll = isCronWildcard(parts.front()), hasStep = parts.size() > 1;
        const int first = isAll ? range.first : range.read(ends.front());
        const int last = isAll || (hasStep && ends.size() == 1) ? range.last : range.read(ends.back());
        const int step = hasStep ? parts.back().toUShort() : 1;
        if (parts.size() > 2 || ends.size() > 2 || step == 0 || first < range.first || first > last || last > range.last)
            return {};
        for (int value = first; value <= last; value += step)
            values.set(value);
    }
    return values;
}

} // namespace

Result<CronSchedule> CronSchedule::parse(const QString &text)
{
    CronSchedule schedule;
    schedule.m_text = text;
    if (!schedule.read(text.simplified().toLower()) || schedule.nextAfter({}) == TimePoint::max())
        return fail(ErrorCode::InvalidInput,
                    userText("ldap.invalidCron", u"expected a cron schedule such as \"0 1 * * *\" or \"@every 1h\", got \"%1\""_s, text));
    return schedule;
}

bool CronSchedule::read(const QString &text)
{
    static constexpr CronRange ranges[] = {{0, 59},
                                           {0, 59},
                                           {0, 23},
                                           {1, 31},
                                           {1, 12, u"jan feb mar apr may jun jul aug sep oct nov dec"},
                                           {0, 7, u"sun mon tue wed thu fri sat"}};
    static const QMap<QString, QString> shortForms{
        {u"@hourly"_s, u"0 * * * *"_s},  {u"@daily"_s, u"0 0 * * *"_s},  {u"@midnight"_s, u"0 0 * * *"_s}, {u"@weekly"_s, u"0 0 * * 0"_s},
        {u"@monthly"_s, u"0 0 1 * *"_s}, {u"@yearly"_s, u"0 0 1 1 *"_s}, {u"@annually"_s, u"0 0 1 1 *"_s}};
    QStringList fields = shortForms.value(text, text).split(u' ');
    if (fields.size() == 2 && fields.front() == "@every"_L1) {
        m_interval = parseDuration(fields.back().toStdString()).value_or(Millis());
        return m_interval >= std::chrono::seconds(1);
    }
    if (fields.size() == 5)
        fields.prepend(u"0"_s);
    if (fields.size() != 6)
        return false;
    for (int field = Second; field <= Weekday; ++field)
        m_fields[field] = readCronField(fields[field], ranges[field]);
    m_needsBothDays = isCronWildcard(fields[Day]) || isCronWildcard(fields[Weekday]);
    return std::ranges::all_of(m_fields, [](const auto &values) { return values.any(); });
}

bool CronSchedule::includes(QDate date) const
{
    const bool isDay = m_fields[Day][date.day()];
    const bool isWeekday = m_fields[Weekday][date.dayOfWeek()] || m_fields[Weekday][date.dayOfWeek() % 7];
    return m_fields[Month][date.month()] && (m_needsBothDays ? isDay && isWeekday : isDay || isWeekday);
}

TimePoint CronSchedule::nextAfter(TimePoint time) const
{
    using namespace std::chrono_literals;
    if (m_interval > Millis()) // counted from 1970, so that a restart does not postpone the run
        return time - time.time_since_epoch() % m_interval + m_interval;
    constexpr std::chrono::years horizon{9}; // 29 February can be eight years away
    for (TimePoint next = std::chrono::floor<std::chrono::seconds>(time) + 1s; next < time + horizon;) {
        const QDateTime moment = QDateTime::fromMSecsSinceEpoch(epochMillisOf(next), Qt::UTC);
        if (!includes(moment.date()))
            next = std::chrono::floor<std::chrono::days>(next) + 24h;
        else if (!m_fields[Hour][moment.time().hour()])
            next = std::chrono::floor<std::chrono::hours>(next) + 1h;
        else if (!m_fields[Minute][moment.time().minute()])
            next = std::chrono::floor<std::chrono::minutes>(next) + 1min;
        else if (!m_fields[Second][moment.time().second()])
            next += 1s;
        else
            return next;
    }
    return TimePoint::max();
}

} // namespace mdash
