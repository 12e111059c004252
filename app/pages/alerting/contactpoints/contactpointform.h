#pragma once

#include "api/alertnotifiers.h"
#include "pages/alerting/routing/routingform.h"

namespace mdash::console {

struct ContactPointSurroundings
{
    const std::vector<ListedNotifier> &notifiers;
    QStringList contactPoints; // to fall back to
    std::function<void(std::size_t integration)> test;
};

/// With one webhook.
[[nodiscard]] JsonTree blankContactPoint();
/// The fields of each integration are those that the node describes for its type. Stored secrets are never known, only kept or replaced.
void fillContactPoint(RoutingForm &form, const JsonTree &draft, const ContactPointSurroundings &around);

} // namespace mdash::console
