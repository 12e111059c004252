#pragma once

#include "base/dateformats.h"
#include "platform/config/settings.h"

namespace mdash {

/// The section `[date_formats]`.
struct DateSettings
{
    DateFormats formats{};
    std::string zone{}, weekStart{}; // empty: the browser decides
    std::string unknownZone{}; // was set, and is ignored
};

[[nodiscard]] DateSettings readDateSettings(const Settings &settings);

} // namespace mdash
