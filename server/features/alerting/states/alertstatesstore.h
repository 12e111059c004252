#pragma once

#include "features/alerting/states/alertinstance.h"
#include "platform/storage/database.h"

#include <array>
#include <map>
#include <vector>

namespace mdash {

class EvaluationProgress;

/// The label sets of a rule that are Normal. If there are too many to store, only their number is kept.
struct NormalInstances
{
    std::vector<Labels> labels;
    qint64 count = 0;

    friend bool operator==(const NormalInstances &, const NormalInstances &) = default;
};

/// The state of one rule as its shard's owner wrote it: a row of alert_rule_state with its instances.
struct AlertRuleState
{
    OrgId orgId;
    QString ruleUid;
    qint64 version = 0; // of the row; 0: no row
    qint64 epoch = 0;
    TimePoint lastTick{};
    int ruleVersion = 0;
    qint64 configVersion = 0;
    std::string health = "ok"; // ok, nodata or error
    std::string lastError;
    NormalInstances normal;
    std::vector<AlertInstance> instances; // those that are not Normal or recently were not
    QString errorReason{}; // Error::reason of lastError: for server administrators only
};

/// Reads the states that evaluation has written.
class AlertStatesStore
{
public:
    explicit AlertStatesStore(Database &database) : m_database(database) {}

    /// For all organisations, ordered by organisation and rule.
    [[nodiscard]] Result<std::vector<AlertRuleState>> all();
    /// The states of @p ruleUids or, if that is empty, of all rules.
    [[nodiscard]] Result<std::vector<AlertRuleState>> of(OrgId orgId, const QStringList &ruleUids = {});
    /// Nullopt if no state has been written for the rule.
    [[nodiscard]] Result<std::optional<AlertRuleState>> find(OrgId orgId, const QString &ruleUid);
    [[nodiscard]] Result<std::optional<AlertInstance>> instance(OrgId orgId, const QString &ruleUid, const std::string &labelsHash);
    /// AlertRuleState::version of all stored states, by organisation and rule.
    [[nodiscard]] Result<std::map<std::pair<OrgId, QString>, qint64>> versions();
    /// The firing instances of all rules, and those without a rule.
    [[nodiscard]] Result<std::vector<AlertInstance>> firing(OrgId orgId);
    /// For ownRoutesIn(): the routes that group the instances of a rule that is not available.
    [[nodiscard]] Result<std::string> ownRoutes(OrgId orgId, const QString &ruleUid);

    struct Change
    {
        OrgId orgId;
        QString ruleUid;
        std::string labelsHash;
        TimePoint tick{};
        AlertState to = AlertState::Normal;
    };
    /// The history entries of the ticks after @p after up to @p to, limited to the given number.
    [[nodiscard]] Result<std::vector<Change>> changes(TimePoint after, TimePoint to, qint64 limit);
    /// The states of deleted rules.
    [[nodiscard]] Result<std::vector<AlertRuleState>> withoutRule();
    /// Removes the state of a deleted rule, unless it is locked or has changed since @p version. Its instances stay until they are
    /// notified.
    Result<void> remove(OrgId orgId, const QString &ruleUid, qint64 version);
    /// Deletes up to the given number of rows of each kind: history that is irrelevant to the last 30 days, and instances that ended over
    /// 15 minutes ago and are in no group. Returns the larger count.
    Result<qint64> removeOld(qint64 limit);
    [[nodiscard]] Result<EvaluationProgress> progress();

private:
    [[nodiscard]] Result<std::vector<AlertRuleState>> read(const QString &where, const SqlValues &values, const QStringList &onlyUids = {});

    Database &m_database;
};

/// Selects AlertRuleState::errorReason from alert_rule_state.
inline constexpr QLatin1StringView errorReasonColumn{"CASE WHEN reason_version = version THEN error_reason END"};

/// Columns of alert_instance for readInstance(), in its order, without "SELECT".
[[nodiscard]] QString instanceColumns(const QString &table);
/// Reads the instance whose columns start at @p first.
[[nodiscard]] AlertInstance readInstance(const Row &row, int first = 0);
/// For the column `witnesses`.
[[nodiscard]] QString witnessesText(const AlertInstance &instance);

[[nodiscard]] QByteArray packNormal(const NormalInstances &normal);
[[nodiscard]] NormalInstances unpackNormal(const QByteArray &packed);

} // namespace mdash
