#include "features/identity/preferences/datesettings.h"

#include "base/timezone.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

DateSettings readDateSettings(const Settings &settings)
{
    const auto text = [&](const QString &key) {
        const QString value = settings.text(u"date_formats"_s, key);
        return value == "browser"_L1 ? std::string() : value.toStdString();
    };
    DateSettings dates{.formats = {text(u"full_date"_s), text(u"interval_second"_s), text(u"interval_minute"_s), text(u"interval_hour"_s),
                                   text(u"interval_day"_s), text(u"interval_month"_s), text(u"interval_year"_s)},
                       .zone = text(u"default_timezone"_s),
                       .weekStart = text(u"default_week_start"_s)};
    if (!dates.zone.empty() && !parseDashboardZone(dates.zone))
        std::swap(dates.zone, dates.unknownZone);
    return dates;
}

} // namespace mdash
