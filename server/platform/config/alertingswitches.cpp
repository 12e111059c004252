#include "platform/config/alertingswitches.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

AlertingSwitches AlertingSwitches::of(const Settings &settings)
{
    const QString unified = u"unified_alerting"_s, legacy = u"alerting"_s, enabled = u"enabled"_s, execute = u"execute_alerts"_s;
    const bool isUnified = settings.boolean(unified, enabled);
    // The command line is how the manual silences a restored copy, whatever its file and environment say.
    const bool isSilenced = settings.isOnCommandLine(unified, enabled) && !settings.isOnCommandLine(legacy, enabled);
    const bool isOnlyForPanels = !isUnified && settings.boolean(legacy, enabled) && !isSilenced;
    const bool isStopped = !settings.boolean(legacy, execute);
    return {.isOn = isUnified || isOnlyForPanels,
            .isOnlyForPanels = isOnlyForPanels,
            .executes = !isStopped && (isOnlyForPanels || settings.boolean(unified, execute)),
            .isStoppedByLegacyKey = isStopped};
}

} // namespace mdash
