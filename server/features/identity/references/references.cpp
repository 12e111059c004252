#include "features/identity/references/references.h"

#include "base/commontexts.h"
#include "base/try.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

void addToDependants(DependantsReport &report, const DependantKind &kind, const QStringList &titles, bool showsTitles)
{
    constexpr std::size_t maxTitles = 10;
    if (titles.isEmpty())
        return;
    auto found = std::ranges::find(report.uses, kind.kind, &Dependants::kind);
    if (found == report.uses.end())
        found = report.uses.insert(found, Dependants{kind.kind, 0, {}, kind.label, kind.blocksDeletion});
    found->count += titles.size();
    if (!showsTitles)
        return;
    found->titles.insert(found->titles.end(), titles.begin(), titles.end());
    std::ranges::sort(found->titles);
    found->titles.resize(std::min(found->titles.size(), maxTitles));
}

} // namespace

void References::addColumns(Handling handling, std::initializer_list<std::string_view> columns)
{
    for (const std::string_view column : columns)
        m_columns.emplace(column, handling);
}

void References::addDependants(const DependantKind &kind, Referent type, const QString &sql)
{
    addDependants(kind, type, [this, type, sql](const ReferenceTargets &targets) -> Result<QStringList> {
        QStringList titles;
        TRY(m_store.forEachReferring(sql, targets, type, [&](const Row &row) { titles.append(row.text(1)); }));
        return titles;
    });
}

void References::addDependants(const DependantKind &kind, Referent type, FindTitles find)
{
    m_finders.push_back({kind, type, std::move(find)});
}

void References::addOwned(OwnedKind kind, const CreatedRows &rows)
{
    kind.list = std::bind_front(&ReferencesStore::createdBy, &m_store, rows);
    kind.change = std::bind_front(&ReferencesStore::apply, &m_store, rows);
    kind.revokingDeletes = true;
    addOwned(std::move(kind));
}

Result<void> References::collect(const ReferenceTargets &targets, OrgRole readerRole, DependantsReport &report) const
{
    for (const Finder &finder : m_finders) {
        if (targets.of(finder.type).empty())
            continue;
        const QStringList titles = TRY(finder.find(targets));
        addToDependants(report, finder.kind, titles, readerRole >= (finder.kind.isVisibleToViewers ? OrgRole::Viewer : OrgRole::Admin));
    }
    return {};
}

Result<DependantsReport> References::dependantsOf(const Principal &caller, const ReferenceTargets &targets) const
{
    DependantsReport report;
    TRY(collect(targets, caller.isServerAdmin ? OrgRole::Admin : caller.role, report));
    return report;
}

Result<DependantsReport> References::dependantsOfUser(const std::vector<Leaver> &memberships) const
{
    DependantsReport report;
    for (const Leaver &user : memberships) {
        TRY(collect(ReferenceTargets::one(user.orgId, Referent::User, user.userId.value), OrgRole::Admin, report));
        for (const OwnedKind &owned : m_owned) {
            if (owned.isServerWide)
                continue;
            const OwnedKind::Items items = TRY(owned.list(user));
            QStringList titles;
            for (const OffboardingItem &item : items) {
                if (!item.isCreatorUnknown)
                    titles.append(item.name);
            }
            addToDependants(report, {owned.kind, owned.label}, titles, true);
        }
    }
    return report;
}

Result<DashboardShares> References::sharesOf(const Principal &caller, const ReferenceTargets &targets) const
{
    ReferenceTargets embedders{targets.orgId};
    ReferenceTargets::ById &elsewhere = embedders.objects[Referent::Dashboard];
    for (const FindEmbedders &find : m_embedders) {
        ReferenceTargets::ById found = TRY(find(targets));
        elsewhere.merge(found);
    }
    std::erase_if(elsewhere, [&](const auto &each) { return targets.of(Referent::Dashboard).contains(each.first); });
    DashboardShares shares, indirect;
    for (const FindShares &find : m_shares) {
        TRY(find(caller, targets, shares));
        TRY(elsewhere.empty() ? Result<void>() : find(caller, embedders, indirect));
    }
    shares.notes = withoutDuplicates(shares.notes + indirect.notes);
    if (!indirect.entries.empty() && caller.role != OrgRole::Admin) { // the caller may not see those dashboards
        shares.notes.append(userText(
            "audience.embeddersHidden",
            u"Its library panels are also shared through dashboards in other folders. Only an Admin of the organisation can list those."_s));
        return shares;
    }
    for (const auto &[member, reason] : indirect.entries)
        shares.entries.emplace_back(member, userText("audience.embedded", u"%1 (through a library panel)"_s, reason));
    return shares;
}

References::FindTitles jsonMentionsOfSource(Database &database, const QString &sql, const QString &member)
{
    return [&database, sql, member](const ReferenceTargets &targets) -> Result<QStringList> {
        const QString &uid = targets.of(Referent::DataSource).begin()->second.uid;
        const QRegularExpression mention(QStringLiteral(R"("%1"\s*:\s*"%2")").arg(member, QRegularExpression::escape(uid)));
        QStringList titles;
        const auto read = [&](const Row &row) {
            if (row.text(0) != uid && row.text(2).contains(mention))
                titles.append(row.text(1));
        };
        TRY(database.forEach(sql, {targets.orgId}, read));
        return titles;
    };
}

} // namespace mdash
