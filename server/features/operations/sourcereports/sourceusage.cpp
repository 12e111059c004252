#include "features/operations/sourcereports/sourceusage.h"

#include "api/codec/describedjson.h"
#include "api/views/missingsourcetypes.h"
#include "base/try.h"
#include "base/utf8.h"
#include "panels/upgrade/upgrade.h"
#include "panels/variables/variablechoice.h"

#include <QDeadlineTimer>
#include <QRegularExpression>

#include <span>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxSourceUsers = 100;

/// Matches the JSON of every dashboard that may use @p source, regardless of escaping. That saves upgrading the others.
QRegularExpression signOfSource(const DataSource &source, const DataSourceList &sources)
{
    static const QRegularExpression escapable(u"[^A-Za-z0-9 ._-]"_s);
    const bool isImplicit = source.isDefault || sources.ofType(source.type.toStdString()).front().uid == source.uid.toStdString();
    if (isImplicit || !source.formerNames.empty())
        return QRegularExpression(u"^"_s);
    const QString word = std::ranges::max(source.name.split(escapable), {}, [](const QString &part) { return part.size(); });
    return QRegularExpression(
        uR"(%1|%2|"regex"\s*:\s*"[^"]|\$__all)"_s.arg(QRegularExpression::escape(source.uid), QRegularExpression::escape(word)));
}

/// The uid of the one that @p variable selects, followed by all that its pattern matches.
std::vector<std::string> sourcesOfVariable(const VariableModel &variable, const DataSourceList &sources)
{
    const std::string pattern = referencedNames(variable.regex).empty() ? variable.regex : "/./"; // with variables, it may match any
    const auto options =
        dataSourceOptions(sources, variable.query, pattern, variable.currentValues).value_or(std::vector<VariableOption>());
    std::vector<std::string> saved = variable.currentValues;
    for (std::string &value : saved) {
        if (const DataSourceEntry *meant = value.starts_with('$') || value.empty() ? nullptr : sources.find({value, variable.query}))
            value = meant->uid;
    }
    const VariableChoice choice = choose(variable, options, saved);
    std::vector<std::string> uids = choice.values;
    if (choice.all || !pattern.empty())
        std::ranges::transform(options, std::back_inserter(uids), &VariableOption::value);
    std::sort(uids.begin() + std::ssize(choice.values), uids.end());
    return uids;
}

/// Has an empty uid for each reference that leads nowhere.
std::vector<std::string> sourcesUsedBy(const DashboardModel &model, const std::string &choices, DataSourceList sources)
{
    const std::vector<NamedSource> named = namedSources(model);
    addSubstitutes(sources, named, {readResponse<SourceChoiceList>(choices).value_or(SourceChoiceList()).choices});
    std::vector<std::string> uids;
    for (const NamedSource &each : named) {
        const DataSourceEntry *meant = sources.find(each.ref);
        uids.push_back(meant ? meant->uid : std::string());
    }
    for (const VariableModel &variable : model.variables) {
        if (variable.kind == VariableKind::DataSource)
            std::ranges::move(sourcesOfVariable(variable, sources), std::back_inserter(uids));
    }
    return uids;
}

using IsSourceUser = std::function<bool(const SourceUsageStore::Candidate &)>;

DataSourceList sourceListOf(const std::vector<DataSource> &all)
{
    std::vector<DataSourceEntry> entries;
    for (const DataSource &each : all)
        entries.push_back(
            {each.uid.toStdString(), each.name.toStdString(), each.type.toStdString(), each.isDefault, {}, 0, 0, 0, each.formerNames});
    return DataSourceList(entries);
}

/// @p newUid is the one that @p source has in @p after, or empty if it has gone.
IsSourceUser sourceUserTest(const DataSource &source, const std::string &newUid, const DataSourceList &before, const DataSourceList &after)
{
    const std::string uid = source.uid.toStdString();
    const QRegularExpression sign = newUid == uid ? QRegularExpression(u"^"_s) : signOfSource(source, before);
    return [=](const SourceUsageStore::Candidate &candidate) {
        if (candidate.choices.empty() && !fromUtf8(candidate.json).contains(sign))
            return false;
        const auto model = upgradeDashboard(candidate.json);
        if (!model)
            return false;
        const auto was = sourcesUsedBy(**model, candidate.choices, before), is = sourcesUsedBy(**model, candidate.choices, after);
        const bool follows = !newUid.empty() && !candidate.json.contains('"' + uid + '"'); // a mere substitute for the old uid is reported
        const auto isUnharmed = [&](const auto &a, const auto &b) { return a.empty() || a == b || (follows && a == uid && b == newUid); };
        return std::ranges::count(was, uid) + std::ranges::count(is, uid) > 0 && !std::ranges::equal(was, is, isUnharmed);
    };
}

/// Returns whether all of @p place was read.
Result<bool> findSourceUsers(std::vector<SourceUser> &users, SourceUsageStore &store, OrgId orgId, SourceUsageStore::Place place,
                             const IsSourceUser &isUser)
{
    const QDeadlineTimer timeout(std::chrono::seconds(3));
    for (qint64 after = 0; users.size() <= maxSourceUsers && !timeout.hasExpired();) {
        const auto page = TRY(store.candidates(orgId, place, after));
        if (page.empty())
            return true;
        for (const SourceUsageStore::Candidate &candidate : page) {
            if (isUser(candidate))
                users.push_back(candidate.user);
        }
        after = page.back().id;
    }
    return false;
}

} // namespace

Result<SourceUsage> usageOfSource(SourceUsageStore &store, OrgId orgId, const DataSource &source, const std::vector<DataSource> &before,
                                  const std::vector<DataSource> &after)
{
    using enum SourceUsageStore::Place;
    SourceUsage usage;
    std::vector<SourceUser> trashed;
    auto now = std::ranges::find(after, source.uid, &DataSource::uid);
    if (now == after.end()) {
        now = std::ranges::find(after, source.id, &DataSource::id);
        usage.rules = TRY(store.rules(orgId, source.uid, maxSourceUsers + 1));
        trashed = TRY(store.trashedRules(orgId, source.uid));
    }
    const IsSourceUser isUser =
        sourceUserTest(source, now == after.end() ? "" : now->uid.toStdString(), sourceListOf(before), sourceListOf(after));
    for (const auto &[users, place] : {std::pair{&usage.dashboards, Dashboards}, std::pair{&usage.libraryPanels, LibraryPanels},
                                       std::pair{&trashed, TrashedDashboards}, std::pair{&trashed, TrashedLibraryPanels}}) {
        const auto isComplete = TRY(findSourceUsers(*users, store, orgId, place, isUser));
        usage.more = usage.more || !isComplete;
    }
    for (std::vector<SourceUser> *users : {&usage.dashboards, &usage.libraryPanels, &usage.rules}) {
        usage.more = usage.more || users->size() > maxSourceUsers;
        std::ranges::sort(*users, {}, &SourceUser::title);
        users->resize(std::min(users->size(), maxSourceUsers));
    }
    if (!trashed.empty()) {
        usage.uses.push_back({u"trash"_s, std::ssize(trashed), {}, userText("references.inTrash", u"In the trash"_s)});
        std::ranges::transform(std::span(trashed).first(std::min<std::size_t>(trashed.size(), 10)),
                               std::back_inserter(usage.uses.back().titles), &SourceUser::title);
    }
    return usage;
}

} // namespace mdash
