#pragma once

#include "features/alerting/states/alertinstance.h"
#include "platform/storage/database.h"

#include <array>
#include <vector>

namespace mdash {

/// Label sets of a rule that are Normal. Where they are too many to be kept, only their number.
struct NormalInstances
{
    std::vector<Labels> labels;
    qint64 count = 0;

    friend bool operator==(const NormalInstances &, const NormalInstances &) = default;
};

/// How things stand with one rule, as the node that holds its shard has written it: a row of alert_rule_state with its instances.
struct AlertRuleState
{
    OrgId orgId;
    QString ruleUid;
    qint64 version = 0; // of the row; 0: there is none
    qint64 epoch = 0, lastTick = 0;
    int ruleVersion = 0;
    qint64 configVersion = 0;
    std::string health = "ok"; // ok, nodata or error
    std::string lastError;
    NormalInstances normal;
    std::vector<AlertInstance> instances; // what is not Normal, or lately was
    QString errorReason{}; // Error::reason of lastError: for server administrators only
};

/// Reads what evaluation has written.
class AlertStatesStore
{
public:
    explicit AlertStatesStore(Database &database) : m_database(database) {}

    /// Of all organisations, in the order of organisation and rule.
    [[nodiscard]] Result<std::vector<AlertRuleState>> all();
    /// Of @p ruleUids if they are few, else of all rules.
    [[nodiscard]] Result<std::vector<AlertRuleState>> of(OrgId orgId, QStringList ruleUids = {});
    /// Nullopt while nothing was written of it.
    [[nodiscard]] Result<std::optional<AlertRuleState>> find(OrgId orgId, const QString &ruleUid);
    [[nodiscard]] Result<std::optional<AlertInstance>> instance(OrgId orgId, const QString &ruleUid, const std::string &labelsHash);
    /// Of all rules, and those that have none.
    [[nodiscard]] Result<std::vector<AlertInstance>> firing(OrgId orgId);
    /// For ownRoutesIn(): those by which instances are grouped whose rule is not at hand.
    [[nodiscard]] Result<std::string> ownRoutes(OrgId orgId, const QString &ruleUid);

    struct Change
    {
        OrgId orgId;
        QString ruleUid;
        std::string labelsHash;
        qint64 tick = 0;
        AlertState to = AlertState::Normal;
    };
    /// What the history got of the ticks after @p after up to @p to; at most @p most.
    [[nodiscard]] Result<std::vector<Change>> changes(qint64 after, qint64 to, qint64 most);
    /// Of rules that were deleted.
    [[nodiscard]] Result<std::vector<AlertRuleState>> withoutRule();
    /// Removes the state of a deleted rule, unless it went on from @p version. Its instances stay until they were told.
    Result<void> remove(OrgId orgId, const QString &ruleUid, qint64 version);
    /// Deletes at most @p most rows of each kind: history that says nothing of the last 30 days, and what was over 15 minutes ago and
    /// is known to nobody. Answers the highest number.
    Result<qint64> removeOld(qint64 most);
    /// By shard: its rules are evaluated up to this instant. A rule without changes was last evaluated at AlertGrid::newest() of it.
    [[nodiscard]] Result<std::array<qint64, 64>> evaluatedTo();

private:
    [[nodiscard]] Result<std::vector<AlertRuleState>> read(const QString &where, const SqlValues &values);

    Database &m_database;
};

/// Selects AlertRuleState::errorReason from alert_rule_state.
inline constexpr QLatin1StringView errorReasonColumn{"CASE WHEN reason_version = version THEN error_reason END"};

/// Columns of alert_instance for readInstance(), in its order, without "SELECT".
[[nodiscard]] QString instanceColumns(const QString &table);
/// The instance whose columns begin at @p first.
[[nodiscard]] AlertInstance readInstance(const Row &row, int first = 0);

[[nodiscard]] QByteArray packNormal(const NormalInstances &normal);
[[nodiscard]] NormalInstances unpackNormal(const QByteArray &packed);

} // namespace mdash
