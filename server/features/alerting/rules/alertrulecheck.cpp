#include "features/alerting/rules/alertrulecheck.h"

#include "base/utf8.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/content/slug.h"
#include "features/queries/expressions/expressionengine.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype longestAlertName = 190; // of titles and groups
constexpr std::size_t mostQueries = 50, mostRulesInGroup = 1'000, mostRuleBytes = 1 << 20;
constexpr std::chrono::seconds schedulerStep{10}; // rules are evaluated at multiples of it

tl::unexpected<Error> invalidRule(const AlertRule &rule, const QString &problem)
{
    const QString which = rule.title.isEmpty() ? QString() : u"\"%1\": "_s.arg(rule.title);
    return fail(ErrorCode::InvalidInput, u"invalid alert rule: "_s + which + problem);
}

std::optional<QString> problemWithName(const QString &member, const QString &name)
{
    if (name.isEmpty())
        return u"%1: expected text that is not empty"_s.arg(member);
    if (name.size() > longestAlertName)
        return u"%1 has %2 characters: at most %3 are accepted"_s.arg(member).arg(name.size()).arg(longestAlertName);
    return name.front() < u' ' ? std::optional(u"%1: expected text that begins with no control character"_s.arg(member)) : std::nullopt;
}

std::optional<QString> problemWithQueries(const AlertRule &rule)
{
    if (rule.data.empty() || rule.data.size() > mostQueries)
        return u"data: expected 1 to %1 queries and expressions, got %2"_s.arg(mostQueries).arg(rule.data.size());
    std::set<std::string> refIds;
    QStringList names;
    for (const AlertQuery &query : rule.data) {
        names.append(QString::fromStdString(query.refId));
        if (!refIds.insert(query.refId).second)
            return u"data: two queries are called %1, expected a refId of its own for each"_s.arg(names.last());
    }
    if (!refIds.contains(rule.condition))
        return u"condition %1 does not exist, expected one of %2"_s.arg(fromUtf8(rule.condition), names.join(u", "_s));
    return std::nullopt;
}

bool isNameOfMetric(std::string_view name)
{
    constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_:0123456789";
    return !name.empty() && name.find_first_not_of(allowed) == std::string_view::npos && name.front() > '9';
}

std::optional<QString> problemWithRecording(const AlertRule &rule, const RuleRecording &recording)
{
    if (!isNameOfMetric(recording.metric))
        return u"record.metric: expected a name of letters, digits, _ and : that begins with no digit, got \"%1\""_s.arg(
            fromUtf8(recording.metric).left(longestAlertName));
    if (std::ranges::find(rule.data, recording.from, &AlertQuery::refId) == rule.data.end())
        return u"record.from: expected the refId of one of the rule's queries, got \"%1\""_s.arg(fromUtf8(recording.from));
    return std::nullopt;
}

std::optional<QString> problemWithSettings(const AlertRule &rule)
{
    const auto settings = settingsOf(rule);
    if (!settings)
        return settings.error().detail;
    return settings->recording ? problemWithRecording(rule, *settings->recording) : std::nullopt;
}

} // namespace

Result<void> checkAlertRule(const AlertRule &rule)
{
    if (!rule.uid.isEmpty()) {
        if (const auto problem = problemWithUid(rule.uid))
            return invalidRule(rule, *problem);
    }
    for (const auto &[member, name] : {std::pair(u"title"_s, rule.title), std::pair(u"ruleGroup"_s, rule.group)}) {
        if (const auto problem = problemWithName(member, name))
            return invalidRule(rule, *problem);
    }
    if (constexpr qsizetype longestLink = 40; rule.dashboardUid.size() > longestLink)
        return invalidRule(rule,
                           u"__dashboardUid__ has %1 characters: at most %2 are accepted"_s.arg(rule.dashboardUid.size()).arg(longestLink));
    if (const auto problem = problemWithSettings(rule))
        return invalidRule(rule, *problem);
    if (const auto problem = problemWithQueries(rule))
        return invalidRule(rule, *problem);
    if (const std::size_t size = definitionOf(rule).size(); size > mostRuleBytes)
        return invalidRule(rule, u"it has %1 bytes: at most %2 are accepted"_s.arg(size).arg(mostRuleBytes));
    return {};
}

Result<void> checkRuleExpressions(const AlertRule &rule, const AlertRule *stored)
{
    const auto problemWith = [](const AlertQuery &query) {
        return isExpression({.datasourceUid = query.datasourceUid}) ? problemWithExpression(query.model) : QString();
    };
    for (std::size_t i = 0; i < rule.data.size(); ++i) {
        const QString problem = problemWith(rule.data[i]);
        const auto isKnown = [&](const AlertQuery &former) { return former.refId == rule.data[i].refId && problemWith(former) == problem; };
        if (!problem.isEmpty() && !(stored && std::ranges::any_of(stored->data, isKnown)))
            return invalidRule(rule, u"data[%1].model.%2"_s.arg(i).arg(problem));
    }
    return {};
}

Result<void> checkGroupInterval(std::chrono::seconds interval)
{
    constexpr qint64 longest = std::numeric_limits<qint32>::max();
    if (interval.count() <= 0 || interval % schedulerStep != std::chrono::seconds(0))
        return fail(ErrorCode::InvalidInput,
                    u"interval: expected a multiple of %1 seconds above 0, got %2"_s.arg(schedulerStep.count()).arg(interval.count()));
    if (interval.count() > longest)
        return fail(ErrorCode::InvalidInput, u"interval: expected at most %1 seconds, got %2"_s.arg(longest).arg(interval.count()));
    return {};
}

Result<void> checkAlertGroup(const AlertRuleGroup &group)
{
    if (const auto problem = problemWithName(u"name of the rule group"_s, group.name))
        return fail(ErrorCode::InvalidInput, *problem);
    if (auto good = checkGroupInterval(group.interval); !good)
        return good;
    if (group.rules.size() > mostRulesInGroup)
        return fail(ErrorCode::InvalidInput,
                    u"the group has %1 rules: at most %2 are accepted"_s.arg(group.rules.size()).arg(mostRulesInGroup));
    std::set<QString> uids;
    for (const AlertRule &rule : group.rules) {
        if (auto good = checkAlertRule(rule); !good)
            return good;
        if (!rule.uid.isEmpty() && !uids.insert(rule.uid).second)
            return invalidRule(rule, u"uid %1 is in the group twice"_s.arg(rule.uid));
    }
    return {};
}

bool isSameDefinition(const AlertRule &a, const AlertRule &b)
{
    const auto comparable = [](const AlertRule &rule) {
        return std::tie(rule.uid, rule.folderUid, rule.group, rule.groupIndex, rule.interval, rule.title, rule.isPaused, rule.provenance);
    };
    return comparable(a) == comparable(b) && definitionOf(a) == definitionOf(b);
}

} // namespace mdash
