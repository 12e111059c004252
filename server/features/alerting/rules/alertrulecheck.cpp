#include "features/alerting/rules/alertrulecheck.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/dashboards/content/slug.h"
#include "features/datasources/queries/expressions/expressionengine.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype maxAlertNameLength = 190; // of titles and groups
constexpr std::size_t maxQueries = 50, maxRulesInGroup = 1'000, maxRuleBytes = 1 << 20;
constexpr std::chrono::seconds schedulerStep{10}; // rules are evaluated at multiples of it

tl::unexpected<Error> invalidRule(const AlertRule &rule, const UserText &problem)
{
    const QString which = rule.title.isEmpty() ? QString() : u"\"%1\": "_s.arg(rule.title);
    return fail(ErrorCode::InvalidInput, userText("rules.invalid", u"invalid alert rule: %1"_s, which + problem));
}

std::optional<UserText> validateName(const QString &member, const QString &name)
{
    if (name.isEmpty())
        return withLabel(member, userText("validation.emptyString", u"expected a non-empty string"_s));
    if (name.size() > maxAlertNameLength)
        return userText("validation.fieldTooLong", u"%1 has %2 characters: at most %3 are accepted"_s, member, name.size(),
                        maxAlertNameLength);
    return name.front() < u' ' ? std::optional(withLabel(
                                     member, userText("validation.leadingControlCharacter", u"must not start with a control character"_s)))
                               : std::nullopt;
}

std::optional<UserText> validateQueries(const AlertRule &rule)
{
    if (rule.data.empty() || rule.data.size() > maxQueries)
        return withLabel(u"data"_s, userText("rules.invalidQueryCount", u"expected 1 to %1 queries and expressions, got %2"_s, maxQueries,
                                             rule.data.size()));
    std::set<std::string> refIds;
    QStringList names;
    for (const AlertQuery &query : rule.data) {
        names.append(QString::fromStdString(query.refId));
        if (!refIds.insert(query.refId).second)
            return withLabel(u"data"_s, userText("rules.duplicateRefId",
                                                 u"two queries have the refId %1, expected a unique refId for each"_s, names.last()));
    }
    if (!refIds.contains(rule.condition))
        return userText("rules.conditionNotFound", u"condition %1 does not exist, expected one of %2"_s, rule.condition,
                        names.join(u", "_s));
    return std::nullopt;
}

/// Prometheus 3 accepts any UTF-8, but takes braces for an expression in the wrong field.
bool isNameOfMetric(std::string_view name)
{
    return !name.empty() && std::ranges::none_of(name, [](unsigned char c) { return c < ' ' || c == '{' || c == '}'; });
}

std::optional<UserText> validateRecording(const AlertRule &rule, const RuleRecording &recording)
{
    if (!isNameOfMetric(recording.metric))
        return withLabel(u"record.metric"_s,
                         userText("rules.invalidMetricName", u"expected a metric name without braces or control characters, got \"%1\""_s,
                                  fromUtf8(recording.metric).left(maxAlertNameLength)));
    if (std::ranges::find(rule.data, recording.from, &AlertQuery::refId) == rule.data.end())
        return withLabel(u"record.from"_s,
                         userText("rules.unknownRefId", u"expected the refId of one of the rule's queries, got \"%1\""_s, recording.from));
    return std::nullopt;
}

std::optional<UserText> validateSettings(const AlertRule &rule)
{
    const auto settings = settingsOf(rule);
    if (!settings)
        return settings.error().detail;
    return settings->recording ? validateRecording(rule, *settings->recording) : std::nullopt;
}

} // namespace

Result<void> checkAlertRule(const AlertRule &rule)
{
    if (!rule.uid.isEmpty()) {
        if (const auto problem = problemWithUid(rule.uid))
            return invalidRule(rule, *problem);
    }
    for (const auto &[member, name] : {std::pair(u"title"_s, rule.title), std::pair(u"ruleGroup"_s, rule.group)}) {
        if (const auto problem = validateName(member, name))
            return invalidRule(rule, *problem);
    }
    if (constexpr qsizetype maxLinkLength = 40; rule.dashboardUid.size() > maxLinkLength)
        return invalidRule(rule, userText("rules.dashboardUidTooLong", u"__dashboardUid__ has %1 characters: at most %2 are accepted"_s,
                                          rule.dashboardUid.size(), maxLinkLength));
    if (const auto problem = validateSettings(rule))
        return invalidRule(rule, *problem);
    if (const auto problem = validateQueries(rule))
        return invalidRule(rule, *problem);
    if (const std::size_t size = definitionOf(rule).size(); size > maxRuleBytes)
        return invalidRule(rule, userText("rules.tooLarge", u"it has %1 bytes: at most %2 are accepted"_s, size, maxRuleBytes));
    return {};
}

Result<void> checkRuleExpressions(const AlertRule &rule, const AlertRule *stored)
{
    const auto problemWith = [](const AlertQuery &query) {
        return isExpression({.datasourceUid = query.datasourceUid}) ? problemWithExpression(query.model) : UserText();
    };
    for (std::size_t i = 0; i < rule.data.size(); ++i) {
        const UserText problem = problemWith(rule.data[i]);
        const auto isKnown = [&](const AlertQuery &previous) {
            return previous.refId == rule.data[i].refId && problemWith(previous) == problem;
        };
        if (!problem.isEmpty() && !(stored && std::ranges::any_of(stored->data, isKnown)))
            return invalidRule(rule, u"data[%1].model."_s.arg(i) + problem);
    }
    return {};
}

Result<void> checkGroupInterval(std::chrono::seconds interval)
{
    constexpr qint64 maxSeconds = std::numeric_limits<qint32>::max();
    if (interval.count() <= 0 || interval % schedulerStep != std::chrono::seconds(0))
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"interval"_s, userText("rules.invalidInterval", u"expected a positive multiple of %1 seconds, got %2"_s,
                                                      schedulerStep.count(), interval.count())));
    if (interval.count() > maxSeconds)
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"interval"_s,
                              userText("rules.intervalTooLong", u"expected at most %1 seconds, got %2"_s, maxSeconds, interval.count())));
    return {};
}

Result<void> checkAlertGroup(const AlertRuleGroup &group)
{
    if (const auto problem = validateName(userText("rules.groupName", u"rule group name"_s), group.name))
        return fail(ErrorCode::InvalidInput, *problem);
    TRY(checkGroupInterval(group.interval));
    if (group.rules.size() > maxRulesInGroup)
        return fail(ErrorCode::InvalidInput, userText("rules.groupTooLarge", u"the group has %1 rules: at most %2 are accepted"_s,
                                                      group.rules.size(), maxRulesInGroup));
    std::set<QString> uids;
    for (const AlertRule &rule : group.rules) {
        TRY(checkAlertRule(rule));
        if (!rule.uid.isEmpty() && !uids.insert(rule.uid).second)
            return invalidRule(rule, userText("rules.duplicateUid", u"uid %1 occurs twice in the group"_s, rule.uid));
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
