#include "features/operations/sourcereports/sourceusage.h"

#include "api/codec/describedjson.h"
#include "api/views/missingsourcetypes.h"
#include "base/try.h"
#include "panels/upgrade/upgrade.h"

#include <QDeadlineTimer>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxSourceUsers = 100;

/// A substring of every dashboard that refers to @p source by name, regardless of JSON escaping. Empty if a dashboard can use the source
/// without naming it.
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
    addSubstitutes(sources, named, {readResponse<SourceChoiceList>(candidate.choices).value_or(SourceChoiceList()).choices});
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

/// Returns whether all pages were read.
Result<bool> findSourceUsers(std::vector<SourceUser> &users, const UsagePages &pageAfter, const DataSourceList &sources,
                             const std::string &uid)
{
    const QDeadlineTimer timeout(std::chrono::seconds(3));
    for (QString after = u""_s; users.size() <= maxSourceUsers && !timeout.hasExpired();) {
        const auto page = TRY(pageAfter(after));
        if (page.empty())
            return true;
        for (const SourceUsageStore::Candidate &candidate : page) {
            if (!candidate.json.empty() && dashboardUses(candidate, sources, uid))
                users.push_back(candidate.user);
        }
        after = page.back().user.uid;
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
    auto rules = TRY(store.rules(orgId, source.uid, maxSourceUsers + 1));

    SourceUsage usage{{}, {}, std::move(rules), false};
    const QString word = wordOfSource(source, sources);
    const UsagePages dashboards = [&](const QString &after) { return store.dashboards(orgId, after, source.uid, word); };
    const UsagePages panels = [&](const QString &after) { return store.libraryPanels(orgId, after); };
    for (const auto &[users, pages] : {std::pair{&usage.dashboards, dashboards}, std::pair{&usage.libraryPanels, panels}}) {
        const auto isComplete = TRY(findSourceUsers(*users, pages, sources, source.uid.toStdString()));
        usage.more = usage.more || !isComplete;
    }
    for (std::vector<SourceUser> *users : {&usage.dashboards, &usage.libraryPanels, &usage.rules}) {
        usage.more = usage.more || users->size() > maxSourceUsers;
        std::ranges::sort(*users, {}, &SourceUser::title);
        users->resize(std::min(users->size(), maxSourceUsers));
    }
    return usage;
}

} // namespace mdash
