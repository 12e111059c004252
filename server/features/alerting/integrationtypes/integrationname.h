#pragma once

#include "base/utf8.h"
#include "features/alerting/integrationtypes/integrationtypes.h"

#include <algorithm>

namespace mdash {

/// A name that distinguishes @p integration within its contact point: "Email", or "Webhook 2" among several webhooks. @p point is a
/// ContactPoint or a StoredContactPoint.
template<class Point, class Entry>
[[nodiscard]] QString integrationNameOf(const Point &point, const Entry &integration)
{
    const IntegrationType *type = findIntegrationType(integration.type);
    const QString name = fromUtf8(type ? type->name : std::string_view(integration.type));
    const auto &all = point.integrations;
    if (std::ranges::count(all, integration.type, &Entry::type) < 2)
        return name;
    const auto place = std::ranges::find(all, integration.uid, &Entry::uid);
    return name + u' ' + QString::number(std::ranges::count(all.begin(), place, integration.type, &Entry::type) + 1);
}

} // namespace mdash
