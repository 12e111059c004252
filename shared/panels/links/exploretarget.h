#pragma once

#include <functional>
#include <optional>
#include <string>

namespace mdash {

/// The data source that a link opens in Explore.
struct ExploreTarget
{
    std::string uid, name, type;
    bool canBeQueried = false;
};

/// Finds a data source by its uid.
using ExploreTargets = std::function<std::optional<ExploreTarget>(const std::string &uid)>;

} // namespace mdash
