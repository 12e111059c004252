#include "features/dashboards/dashboards/dashboardalerts.h"

namespace mdash {

bool hasPanelAlerts(const JsonValue &dashboard)
{
    for (const std::string_view list : {"panels", "rows"}) {
        for (const JsonValue &each : dashboard[list].elements()) {
            if (each["alert"].isObject() || hasPanelAlerts(each))
                return true;
        }
    }
    return false;
}

} // namespace mdash
