#pragma once

#include "base/clock.h"
#include "platform/config/settings.h"

namespace mdash {

struct OutageSettings
{
    explicit OutageSettings(const Settings &settings)
        : beginsAfter(settings.duration(QStringLiteral("database"), QStringLiteral("outage_after"))),
          readLimit(settings.duration(QStringLiteral("database"), QStringLiteral("outage_read_limit"))),
          pagingLimit(settings.duration(QStringLiteral("database"), QStringLiteral("outage_paging_limit"))),
          servesStale(settings.boolean(QStringLiteral("database"), QStringLiteral("serve_stale"))),
          hasAlerting(settings.boolean(QStringLiteral("unified_alerting"), QStringLiteral("enabled"))),
          evaluates(settings.boolean(QStringLiteral("unified_alerting"), QStringLiteral("execute_alerts"))),
          dataDirectory(settings.path(QStringLiteral("paths"), QStringLiteral("data")))
    {}

    Millis beginsAfter, readLimit, pagingLimit;
    bool servesStale, hasAlerting, evaluates;
    QString dataDirectory;
};

} // namespace mdash
