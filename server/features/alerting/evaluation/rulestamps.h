#pragma once

#include "base/clock.h"
#include "features/alerting/evaluation/alertshards.h"
#include "platform/storage/database.h"

namespace mdash {

/// Differs whenever loading a rule again would give another result, and is much cheaper to read than the rule.
struct RuleStamp
{
    OrgId orgId;
    QString uid;
    qint64 change = 0;
    TimePoint updatedAt{}; // a database that has lost commits reuses change numbers
    QStringList folderTitles; // from the rule's folder upwards

    friend bool operator==(const RuleStamp &, const RuleStamp &) = default;
};

struct RuleStamps
{
    std::vector<RuleStamp> ofShards; // ordered by organisation, folder, group and position
    quint32 hash = 0; // of the versions of all rules
};
[[nodiscard]] Result<RuleStamps> readRuleStamps(Database &database, ShardSet shards, bool isOnlyForPanels);

/// SQL expression: a hash of what evaluation uses of a row of alert_rule.
[[nodiscard]] QString ruleHashSql(const Dialect &dialect);

} // namespace mdash
