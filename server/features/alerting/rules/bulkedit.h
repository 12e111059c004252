#pragma once

#include "base/json.h"
#include "features/alerting/rules/alertrule.h"

#include <QStringList>

namespace mdash {

/// One change for many rules. What is empty changes nothing.
struct BulkEdit
{
    QStringList uids; // each once
    Labels setLabels;
    QStringList removeLabels;
    std::string fromDatasource; // empty: whichever a query asks
    std::string toDatasource;
    std::optional<QString> receiver; // an empty name: by the policies
    std::optional<bool> paused;
    bool isDryRun = false;
};

/// Fails with InvalidInput that names the member.
[[nodiscard]] Result<BulkEdit> readBulkEdit(const JsonValue &object);
/// @p rule after @p edit, whether or not that names it.
[[nodiscard]] AlertRule edited(AlertRule rule, const BulkEdit &edit);

} // namespace mdash
