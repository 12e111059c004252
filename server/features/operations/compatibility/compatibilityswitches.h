#pragma once

#include "api/codec/describedjson.h"

namespace mdash {

class Database;
class Settings;

inline constexpr char legacyAlertingSwitch[] = "legacyAlerting", ignorePendingSwitch[] = "ignorePendingForNoDataAndError";

/// Keeps an earlier release's behaviour after an upgrade. docs/reference/compatibility-switches.md describes each.
struct CompatibilitySwitch
{
    QString name;
    bool isOn = false;
    UserText effect, howToTurnOff;
};

template<>
inline constexpr auto members<CompatibilitySwitch> =
    MemberList{member("name", &CompatibilitySwitch::name), member("isOn", &CompatibilitySwitch::isOn),
               member("effect", &CompatibilitySwitch::effect), member("howToTurnOff", &CompatibilitySwitch::howToTurnOff)};

/// All switches, as they apply on a node with @p settings.
[[nodiscard]] Result<std::vector<CompatibilitySwitch>> compatibilitySwitches(Database &database, const Settings &settings);

} // namespace mdash
