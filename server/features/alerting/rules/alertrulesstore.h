#pragma once

#include "features/alerting/rules/alertrule.h"
#include "platform/storage/database.h"

#include <span>

namespace mdash {

/// Rows of alert_rule. Each write takes the next number of alert_change, so that nodes can detect changes with one query.
class AlertRulesStore
{
public:
    explicit AlertRulesStore(Database &database) : m_database(database) {}

    /// Number of the last write of any rule, in any organisation.
    [[nodiscard]] Result<qint64> lastChange();
    /// The rules of all organisations for evaluation, including paused ones, ordered by organisation, folder, group and position.
    [[nodiscard]] Result<std::vector<AlertRule>> all();

    /// Selects rules of an organisation. An empty field matches any rule.
    struct Filter
    {
        QString folderUid{}, group{}, dashboardUid{};
        qint64 panelId = 0;
        QString uid{};
        qint64 id = 0;
        qint64 changedAfter = 0; // a change number
        bool isOfPanel = false;
        bool mayHaveOwnRoutes = false; // selects a superset of the rules that name contact points or policy trees
        QStringList amongUids{}; // selects a superset of these rules
        std::string mayQuery{}; // selects a superset of the rules that query this data source
        bool mayRecord = false; // selects a superset of the recording rules
    };
    /// Ordered by folder, group and position.
    [[nodiscard]] Result<std::vector<AlertRule>> list(OrgId orgId, const Filter &filter);
    /// The rules of list(), as ids in pages of whole groups.
    [[nodiscard]] Result<std::vector<SqlValues>> pagesOf(OrgId orgId, const Filter &filter);
    /// The rules of such a page that still exist.
    [[nodiscard]] Result<std::vector<AlertRule>> readPage(const SqlValues &ids);
    using PageReader = std::function<Result<void>(std::vector<AlertRule>)>;
    /// As list(), with one page in memory at a time.
    Result<void> forEachPage(OrgId orgId, const Filter &filter, const PageReader &read);
    [[nodiscard]] Result<std::vector<qint64>> ids(OrgId orgId);
    [[nodiscard]] Result<std::optional<AlertRule>> find(OrgId orgId, const QString &uid);
    /// The rules of @p uids that exist.
    [[nodiscard]] Result<std::vector<AlertRule>> findEach(OrgId orgId, const QStringList &uids);

    /// Call first in each transaction that writes rules. It blocks other rule writers until the commit. Returns the change number that the
    /// functions below take.
    [[nodiscard]] Result<qint64> nextChange(Transaction &transaction, OrgId orgId);
    /// Returns the new rule's id. Fails with Conflict if the UID is taken.
    Result<qint64> insert(const AlertRule &rule, qint64 change, const QString &by);
    /// The same for rules of one organisation. That error may come from a later statement.
    Result<void> insertEach(std::span<const AlertRule> rules, qint64 change, const QString &by);
    /// Replaces the rule with that UID, if there is one, and increments its version.
    Result<void> update(const AlertRule &rule, qint64 change, const QString &by) { return updateEach({&rule, 1}, change, by); }
    /// The same for rules of one organisation.
    Result<void> updateEach(std::span<const AlertRule> rules, qint64 change, const QString &by);
    /// Moves the rules to the trash, as removeIn() does.
    Result<void> remove(OrgId orgId, const QStringList &uids, const QString &by = {});

    // For folder changes:
    enum class Counted { All, WithoutDashboardAlerts };
    [[nodiscard]] Result<qint64> countIn(OrgId orgId, const SqlValues &folderUids, Counted counted = Counted::All);
    [[nodiscard]] Result<bool> hasSubfolders(OrgId orgId, const QString &folderUid);
    Result<void> removeIn(OrgId orgId, const SqlValues &folderUids, const QString &by = {});
    /// Assigns the folder's rules to the folder @p uid, which may be the same folder with a new title.
    Result<void> moveFolder(OrgId orgId, const QString &previousUid, const QString &uid, qint64 change);

    /// Organisation and UID of the rules created by provisioning files.
    [[nodiscard]] Result<std::vector<std::pair<OrgId, QString>>> fromFiles();
    /// Clears the rule's provenance, so that users can edit it.
    Result<void> release(OrgId orgId, const QString &uid, qint64 change);

private:
    Result<std::vector<AlertRule>> select(const QString &conditions, const SqlValues &values);
    Result<void> removeBy(OrgId orgId, const QString &column, const SqlValues &values, const QString &by);
    Database &m_database;
};

} // namespace mdash
