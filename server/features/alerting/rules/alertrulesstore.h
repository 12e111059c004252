#pragma once

#include "features/alerting/rules/alertrule.h"
#include "platform/storage/database.h"

namespace mdash {

/// Rows of alert_rule. Each write takes the next number of alert_change, so that nodes see with one look that something changed.
class AlertRulesStore
{
public:
    explicit AlertRulesStore(Database &database) : m_database(database) {}

    /// Number of the last write of any rule, in any organisation.
    [[nodiscard]] Result<qint64> lastChange();
    /// All rules of all organisations, paused ones too, in the order of organisation, folder, group and place. For who evaluates them.
    [[nodiscard]] Result<std::vector<AlertRule>> all();

    /// Which rules of an organisation; what is empty asks for any.
    struct Filter
    {
        QString folderUid{}, group{}, dashboardUid{};
        qint64 panelId = 0;
        QString uid{};
        qint64 id = 0;
        qint64 changedAfter = 0; // number of a change
        bool isOfPanel = false;
        bool mayHaveOwnRoutes = false; // all that name contact points, and perhaps more
    };
    /// In the order of folder, group and place.
    [[nodiscard]] Result<std::vector<AlertRule>> list(OrgId orgId, const Filter &filter);
    [[nodiscard]] Result<std::vector<qint64>> ids(OrgId orgId);
    [[nodiscard]] Result<std::optional<AlertRule>> find(OrgId orgId, const QString &uid);
    /// Those of @p uids that there are.
    [[nodiscard]] Result<std::vector<AlertRule>> findEach(OrgId orgId, const QStringList &uids);

    /// First call of each transaction that writes rules: until its commit nobody else writes any. Answers the number of the change,
    /// which the functions below want.
    [[nodiscard]] Result<qint64> nextChange(Transaction &transaction, OrgId orgId);
    /// Answers the new rule's id. Fails with Conflict if the uid is taken.
    Result<qint64> insert(const AlertRule &rule, qint64 change, const QString &by);
    /// Replaces the rule of that uid and raises its version; false if there is none.
    Result<bool> update(const AlertRule &rule, qint64 change, const QString &by);
    /// Into the bin, as with removeIn().
    Result<bool> remove(OrgId orgId, const QString &uid, const QString &by = {});

    // For changes of folders:
    enum class Counted { All, WithoutDashboardAlerts };
    [[nodiscard]] Result<qint64> countIn(OrgId orgId, const QString &folderUid, Counted counted = Counted::All);
    [[nodiscard]] Result<bool> hasSubfolders(OrgId orgId, const QString &folderUid);
    Result<void> removeIn(OrgId orgId, const QString &folderUid, const QString &by = {});
    /// The folder's rules belong to the one of @p uid, which may be the same under another title.
    Result<void> moveFolder(OrgId orgId, const QString &formerUid, const QString &uid, qint64 change);

    /// Organisation and uid of the rules that provisioning files made.
    [[nodiscard]] Result<std::vector<std::pair<OrgId, QString>>> fromFiles();
    /// The rule is people's from now on.
    Result<void> release(OrgId orgId, const QString &uid, qint64 change);

private:
    Result<std::vector<AlertRule>> select(const QString &conditions, const SqlValues &values);
    Database &m_database;
};

} // namespace mdash
