#pragma once

#include "api/alerting/alertnotifiers.h"
#include "pages/alerting/routing/routingform.h"

namespace mdash::console {

struct ContactPointEnvironment
{
    const std::vector<ListedNotifier> &notifiers;
    QStringList contactPoints; // candidates for the fallback
    std::function<void(std::size_t integration)> test;
};

/// Returns a new contact point with one webhook integration.
[[nodiscard]] JsonTree blankContactPoint();
/// Each integration gets the fields that the server lists for its type. Stored secrets are never read back. They can only be kept, replaced
/// or removed.
void fillContactPoint(RoutingForm &form, const JsonTree &draft, const ContactPointEnvironment &around);

} // namespace mdash::console
