#pragma once

#include "features/takeover/sourcegrants.h"
#include "features/takeover/sourcesecrets.h"
#include "features/takeover/takeover.h"
#include "model/principal.h"

#include <set>

namespace mdash {

// What a dry run would make has the negative of its id there as its id: it is unique, and no read finds anything of it.

struct TakenOrganisation
{
    qint64 theirId = 0;
    QString name; // there
    OrgId id{};
    bool isFirstImport = false;

    /// Who writes in it.
    [[nodiscard]] Principal caller() const;
};

struct TakenFolder
{
    FolderId id{};
    Grants grants{}; // as they are there, with the inherited ones, for our users and teams
    QString problem{}; // why nothing may be put into it
};

/// The object that is being taken over.
struct TakeoverSubject
{
    QString organisation, kind, name;
    QStringList changes{}; // reported if it is added
};

enum class Taken { Added, Present };

/// One import, and what it knows so far.
struct TakeoverRun
{
    ForeignDatabase &source;
    const TakeoverMeans &means;
    const TakeoverOptions &options;
    TakeoverReport &report;
    SourceSecrets secrets;
    SourceGrants grants{};
    bool isUnified = false; // the tables of folders and dashboards are no longer written there
    bool derivesUidsWithoutTime = false; // as an earlier import from this source did

    // By their ids there.
    std::map<qint64, TakenOrganisation> organisations{};
    std::map<qint64, UserId> users{};
    std::map<qint64, TeamId> teams{};
    std::map<qint64, QString> folderUids{};
    std::map<std::pair<qint64, QString>, TakenFolder> folders{}; // organisation, uid

    std::set<std::pair<OrgId, UserId>> members{};
    std::set<std::pair<OrgId, QString>> sourceUids{};
    std::set<std::tuple<OrgId, QString, QString>> folderTitles{}; // given by this run: parent's uid, title

    /// Null if it is not taken over.
    [[nodiscard]] const TakenOrganisation *organisation(qint64 theirId) const;
    /// Null for the root. Fails if nothing may be put into it.
    [[nodiscard]] Result<const TakenFolder *> usableFolder(const TakenOrganisation &org, const QString &uid) const;
    /// The uid of the folder of a row of `dashboard` or `library_element`.
    [[nodiscard]] QString folderUidOfRow(const ForeignRow &row) const;
    /// The uid of @p row of @p table. Where its release has none, one that each import of that row derives alike.
    [[nodiscard]] QString lastingUidOf(const ForeignRow &row, const QString &table) const;

    /// Does nothing in a dry run.
    Result<void> write(const std::function<Result<void>()> &work) const { return options.applies ? work() : Result<void>(); }
    /// Counts and reports. A failure leaves @p subject out; only that of a database is passed on.
    Result<void> settle(const TakeoverSubject &subject, const Result<Taken> &outcome);
    [[nodiscard]] TakeoverCount &countOf(const QString &kind);

    using TakeRow = std::function<Result<Taken>(const ForeignRow &, const TakenOrganisation &, TakeoverSubject &)>;
    /// Takes and settles each row whose organisation is taken over; it is known by its column `name`.
    Result<void> takeEach(const ForeignRows &rows, const QString &kind, const TakeRow &take);
};

/// Why an object is left out.
[[nodiscard]] tl::unexpected<Error> leftOutBecause(const QString &reason);
/// Another name for @p subject, whose own is taken here; the change is noted.
[[nodiscard]] QString renamedForTakeover(TakeoverSubject &subject, const QString &uid);

} // namespace mdash
