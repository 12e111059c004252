#include "features/sourcereports/sourceusage.h"

#include "api/describedjson.h"
#include "api/missingsourcetypes.h"
#include "panels/upgrade/upgrade.h"

#include <QDeadlineTimer>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t mostSourceUsers = 100;

/// What every dashboard has that names @p source, however its JSON is escaped. Empty if it may be meant without being named.
QString wordOfSource(const DataSource &source, const DataSourceList &sources)
{
    static const QRegularExpression escapable(u"[^A-Za-z0-9 ._-]"_s);
    const DataSourceEntry *ofType = sources.find({{}, source.type.toStdString()});
    if (ofType && ofType->uid == source.uid.toStdString())
        return {};
    return std::ranges::max(source.name.split(escapable), {}, [](const QString &part) { return part.size(); });
}

bool dashboardUses(const SourceUsageStore::Candidate &candidate, DataSourceList sources, const std::string &uid)
{
    const auto model = upgradeDashboard(candidate.json);
    if (!model)
        return false;
    std::vector<NamedSource> named = namedSources(**model);
    addStandIns(sources, named, readAnswer<SourceChoiceList>(candidate.choices).value_or(SourceChoiceList()).choices);
    for (const VariableModel &variable : (*model)->variables) {
        if (variable.kind == VariableKind::DataSource) {
            const SourceRef saved{variable.currentValues.empty() ? std::string() : variable.currentValues.front(), variable.query};
            named.push_back({sources.find(saved) ? saved : SourceRef{{}, variable.query}, {}, {}});
        }
    }
    return std::ranges::any_of(named, [&](const NamedSource &each) {
        const DataSourceEntry *meant = sources.find(each.ref);
        return meant && meant->uid == uid;
    });
}

using UsagePages = std::function<Result<std::vector<SourceUsageStore::Candidate>>(const QString &after)>;

/// Whether all pages were read.
Result<bool> findSourceUsers(std::vector<SourceUser> &users, const UsagePages &pageAfter, const DataSourceList &sources,
                             const std::string &uid)
{
    const QDeadlineTimer patience(std::chrono::seconds(3));
    for (QString after = u""_s; users.size() <= mostSourceUsers && !patience.hasExpired();) {
        const auto page = pageAfter(after);
        if (!page)
            return tl::unexpected(page.error());
        if (page->empty())
            return true;
        for (const SourceUsageStore::Candidate &candidate : *page) {
            if (!candidate.json.empty() && dashboardUses(candidate, sources, uid))
                users.push_back(candidate.user);
        }
        after = page->back().user.uid;
    }
    return false;
}

} // namespace

Result<SourceUsage> usageOfSource(SourceUsageStore &store, OrgId orgId, const DataSource &source, const std::vector<DataSource> &all)
{
    std::vector<DataSourceEntry> entries;
    for (const DataSource &each : all)
        entries.push_back({each.uid.toStdString(), each.name.toStdString(), each.type.toStdString(), each.isDefault});
    const DataSourceList sources(std::move(entries));
    auto rules = store.rules(orgId, source.uid, mostSourceUsers + 1);
    if (!rules)
        return tl::unexpected(rules.error());

    SourceUsage usage{{}, {}, std::move(*rules), false};
    const QString word = wordOfSource(source, sources);
    const UsagePages dashboards = [&](const QString &after) { return store.dashboards(orgId, after, source.uid, word); };
    const UsagePages panels = [&](const QString &after) { return store.libraryPanels(orgId, after); };
    for (const auto &[users, pages] : {std::pair{&usage.dashboards, dashboards}, std::pair{&usage.libraryPanels, panels}}) {
        const auto isWhole = findSourceUsers(*users, pages, sources, source.uid.toStdString());
        if (!isWhole)
            return tl::unexpected(isWhole.error());
        usage.more = usage.more || !*isWhole;
    }
    for (std::vector<SourceUser> *users : {&usage.dashboards, &usage.libraryPanels, &usage.rules}) {
        usage.more = usage.more || users->size() > mostSourceUsers;
        std::ranges::sort(*users, {}, &SourceUser::title);
        users->resize(std::min(users->size(), mostSourceUsers));
    }
    return usage;
}

} // namespace mdash
