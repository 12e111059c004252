#pragma once

#include "platform/storage/database.h"

#include <QHash>

namespace mdash {

/// How things stand with a rule, in numbers.
struct RuleTally
{
    qint64 firing = 0, pending = 0;
    QString health; // error or nodata; empty: well
    QString lastError, errorReason; // see AlertRuleState
};

/// Counts what evaluation has written, without reading an instance.
class RuleTalliesStore
{
public:
    explicit RuleTalliesStore(Database &database) : m_database(database) {}
    /// By uid, of the rules with which not all is well.
    [[nodiscard]] Result<QHash<QString, RuleTally>> of(OrgId orgId);

private:
    Database &m_database;
};

} // namespace mdash
