#pragma once

#include "api/administration.h"
#include "api/audience.h"
#include "features/identity/references/referencesstore.h"

namespace mdash {

/// Objects that break or disappear when the object that they refer to is deleted.
struct DependantKind
{
    QString kind;
    UserText label;
    bool blocksDeletion = false;
    bool isVisibleToViewers = false; // otherwise only administrators see the titles
};

/// An account, key or role that can send requests. The authoriser decides what it sees.
struct PossibleCaller
{
    AudienceMember shown;
    UserId userId;
    OrgRole role = OrgRole::None;
};

/// Access to dashboards that bypasses the authoriser.
struct DashboardShares
{
    std::vector<std::pair<AudienceMember, UserText>> entries; // with the reason
    UserTextList notes;
};

/// What the objects of all features refer to, and whom they give access. Filled by WorkerPart::declareReferences(). One per worker.
class References
{
public:
    /// How a reference is treated when its target is deleted.
    enum class Handling {
        Reported, // a DependantKind or OwnedKind names the object
        Internal, // the row is part of its target, and has no effect without it
        History, // the row only records what happened
    };
    using FindTitles = std::function<Result<QStringList>(const ReferenceTargets &)>;
    using FindCallers = std::function<Result<std::vector<PossibleCaller>>(OrgId)>;
    /// The dashboards that show something of the targets.
    using FindEmbedders = std::function<Result<ReferenceTargets::ById>(const ReferenceTargets &)>;
    using FindShares = std::function<Result<void>(const Principal &caller, const ReferenceTargets &, DashboardShares &)>;

    /// What else changes when the folders among the targets get another path.
    using FindMoveEffects = std::function<Result<UserTextList>(const Principal &caller, const ReferenceTargets &)>;

    explicit References(Database &database) : m_database(database), m_store(database) {}

    /// Declares columns that refer to a user, team, folder, dashboard or data source, each as `table.column`.
    void addColumns(Handling handling, std::initializer_list<std::string_view> columns);
    /// @p sql selects `target` and a title, as ReferencesStore::forEachReferring() describes.
    void addDependants(const DependantKind &kind, Referent type, const QString &sql);
    void addDependants(const DependantKind &kind, Referent type, FindTitles find);
    /// These also count as dependants of their user.
    void addOwned(OwnedKind kind) { m_owned.push_back(std::move(kind)); }
    /// Implements the functions of @p kind with @p rows.
    void addOwned(OwnedKind kind, const CreatedRows &rows);
    void addCallers(FindCallers find) { m_callers.push_back(std::move(find)); }
    void addEmbedders(FindEmbedders find) { m_embedders.push_back(std::move(find)); }
    void addMoveEffects(FindMoveEffects find) { m_moveEffects.push_back(std::move(find)); }
    void addShares(FindShares find) { m_shares.push_back(std::move(find)); }

    /// Kinds without dependants are omitted.
    [[nodiscard]] Result<DependantsReport> dependantsOf(const Principal &caller, const ReferenceTargets &targets) const;
    /// For administrators. @p memberships is one user in each organisation of interest.
    [[nodiscard]] Result<DependantsReport> dependantsOfUser(const std::vector<Leaver> &memberships) const;

    /// Also those of the dashboards that embed something of @p targets.
    [[nodiscard]] Result<DashboardShares> sharesOf(const Principal &caller, const ReferenceTargets &targets) const;

    [[nodiscard]] const std::map<std::string_view, Handling> &columns() const { return m_columns; }
    [[nodiscard]] const std::vector<OwnedKind> &owned() const { return m_owned; }
    [[nodiscard]] const std::vector<FindCallers> &callers() const { return m_callers; }
    [[nodiscard]] const std::vector<FindMoveEffects> &moveEffects() const { return m_moveEffects; }
    [[nodiscard]] Database &database() const { return m_database; }

private:
    struct Finder
    {
        DependantKind kind;
        Referent type;
        FindTitles find;
    };
    Result<void> collect(const ReferenceTargets &targets, OrgRole readerRole, DependantsReport &report) const;

    Database &m_database;
    ReferencesStore m_store;
    std::map<std::string_view, Handling> m_columns;
    std::vector<Finder> m_finders;
    std::vector<OwnedKind> m_owned;
    std::vector<FindCallers> m_callers;
    std::vector<FindEmbedders> m_embedders;
    std::vector<FindShares> m_shares;
    std::vector<FindMoveEffects> m_moveEffects;
};

/// Finds the rows whose JSON has a @p member, at any depth, with the uid of a data source. @p sql selects the row's own data source uid or
/// '', a title and the JSON. Its parameter is the organisation.
[[nodiscard]] References::FindTitles jsonMentionsOfSource(Database &database, const QString &sql, const QString &member);

} // namespace mdash
