#pragma once

#include "features/grafanaimport/grafanaimport.h"
#include "features/grafanaimport/importhistory.h"
#include "features/grafanaimport/sourcegrants.h"
#include "features/grafanaimport/sourcesecrets.h"
#include "model/principal.h"

#include <set>

namespace mdash {

// An object that a dry run would create uses its negated Grafana id. That id is unique and matches no row.

struct ImportedOrganisation
{
    qint64 sourceId = 0;
    QString name; // there
    OrgId id{};
    bool isFirstImport = false;

    /// The principal that the import writes as.
    [[nodiscard]] Principal caller() const;
};

struct ImportedFolder
{
    FolderId id{};
    Grants grants{}; // Grafana's grants, including inherited ones, mapped to local users and teams
    QString problem{}; // why nothing can be imported into it
};

struct ImportedDashboard
{
    const ImportedOrganisation *org = nullptr;
    DashboardId id{};
    QString uid{}, title{};
};

enum class ImportOutcome { Added, Present };

/// The state of one import.
struct GrafanaImportRun
{
    ForeignDatabase &source;
    const GrafanaImportDependencies &deps;
    const GrafanaImportOptions &options;
    GrafanaImportReport &report;
    SourceSecrets secrets;
    ImportHistory history{deps.database, deps.secretKey, options, report};
    SourceGrants grants{};
    bool isUnified = false; // Grafana no longer writes the legacy folder and dashboard tables
    bool derivesUidsWithoutTime = false; // to match an earlier import from this source

    // Keyed by Grafana's ids.
    std::map<qint64, ImportedOrganisation> organisations{};
    std::map<qint64, UserId> users{};
    std::map<qint64, TeamId> teams{};
    std::map<qint64, QString> folderUids{};
    std::map<std::pair<qint64, QString>, ImportedFolder> folders{}; // organisation, uid
    std::map<std::pair<qint64, QString>, ImportedDashboard> dashboards{}; // likewise; only those that an import has created
    std::map<qint64, std::pair<qint64, QString>> dashboardUids{};
    std::map<qint64, std::pair<QString, QString>> userKeys{}; // see keyOfSourceRow(); with the login

    std::set<std::pair<OrgId, UserId>> members{};
    std::set<std::pair<OrgId, QString>> sourceUids{};
    std::set<std::tuple<OrgId, QString, QString>> folderTitles{}; // assigned by this run: parent's uid, title

    /// Null if the organisation is not imported.
    [[nodiscard]] const ImportedOrganisation *organisation(qint64 sourceId) const;
    /// Null for the root. Fails if nothing can be imported into the folder.
    [[nodiscard]] Result<const ImportedFolder *> usableFolder(const ImportedOrganisation &org, const QString &uid) const;
    /// The folder uid of a row of `dashboard` or `library_element`.
    [[nodiscard]] QString folderUidOfRow(const ForeignRow &row) const;
    /// The imported dashboard that @p row refers to. Older versions of Grafana have only @p idColumn.
    [[nodiscard]] std::optional<ImportedDashboard> dashboardOf(const ForeignRow &row, const char *uidColumn, const char *idColumn) const;
    /// The uid of @p row in @p table. If the Grafana version has no uids there, derives one that is the same in every import.
    [[nodiscard]] QString stableUidOf(const ForeignRow &row, const QString &table) const;

    /// Does nothing in a dry run.
    Result<void> write(const std::function<Result<void>()> &work) const { return options.applies ? work() : Result<void>(); }
    /// Counts and reports the outcome. On failure, @p subject is skipped. Only database errors are returned.
    Result<void> recordOutcome(const GrafanaImportSubject &subject, const Result<ImportOutcome> &outcome);

    using ImportRow = std::function<Result<ImportOutcome>(const ForeignRow &, const ImportedOrganisation &, GrafanaImportSubject &)>;
    /// Imports each row of an imported organisation and records the outcome. The report identifies a row by its column `name`.
    Result<void> importEach(const ForeignRows &rows, const QString &kind, const ImportRow &take);
    using CompareDeleted = std::function<Result<void>(const ImportedOrganisation &, const ImportRecord &)>;
    /// Call after all rows of @p table have been compared. A missing table is no deletion.
    Result<void> forEachDeleted(const char *table, const QString &kind, const CompareDeleted &compare);
};

/// Identifies a row also after an upgrade of Grafana has given it a uid, and if a later row gets its id.
[[nodiscard]] QString keyOfSourceRow(const char *table, const ForeignRow &row);
[[nodiscard]] inline Presence presenceOf(ImportOutcome outcome)
{
    return outcome == ImportOutcome::Added ? Presence::Added : Presence::Existing;
}
/// An error that skips the object with this reason.
[[nodiscard]] tl::unexpected<Error> skippedBecause(const QString &reason);
/// Returns a new name for @p subject, whose name is already in use, and notes the change.
[[nodiscard]] QString renamedForImport(GrafanaImportSubject &subject, const QString &uid);

} // namespace mdash
