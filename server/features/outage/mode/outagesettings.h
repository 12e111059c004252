#pragma once

#include "base/clock.h"
#include "platform/config/alertingswitches.h"

namespace mdash {

struct OutageSettings
{
    [[nodiscard]] static OutageSettings of(const Settings &settings)
    {
        const QString database = QStringLiteral("database");
        const AlertingSwitches alerting = AlertingSwitches::of(settings);
        return {.beginsAfter = settings.duration(database, QStringLiteral("outage_after")),
                .readLimit = settings.duration(database, QStringLiteral("outage_read_limit")),
                .pagingLimit = settings.duration(database, QStringLiteral("outage_paging_limit")),
                .servesStale = settings.boolean(database, QStringLiteral("serve_stale")),
                .hasAlerting = alerting.isOn,
                .evaluates = alerting.executes,
                .dataDirectory = settings.path(QStringLiteral("paths"), QStringLiteral("data")),
                .nodeName = settings.text(QStringLiteral("DEFAULT"), QStringLiteral("instance_name"))};
    }

    Millis beginsAfter, readLimit, pagingLimit;
    bool servesStale, hasAlerting, evaluates;
    QString dataDirectory, nodeName;
};

} // namespace mdash
