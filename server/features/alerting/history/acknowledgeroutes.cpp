#include "api/alerting/alerthistory.h"
#include "api/codec/describedjson.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/history/alerthistoryfeature.h"
#include "features/alerting/states/fingerprint.h"
#include "frames/alertvalues.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// The value that a rule compares and the direction that is worse. Both directions count if the rule does not indicate one.
struct WatchedValue
{
    std::string refId;
    bool alertsBelow = true, alertsAbove = true;
};

WatchedValue comparedBy(std::string refId, std::string_view evaluator)
{
    return {std::move(refId), !evaluator.starts_with("gt"), !evaluator.starts_with("lt")};
}

/// Uses the first comparison in a math or PromQL expression.
WatchedValue comparedIn(std::string refId, std::string_view text)
{
    const std::size_t position = text.find_first_of("<>");
    return comparedBy(std::move(refId), position == text.npos ? "" : text[position] == '>' ? "gt" : "lt");
}

WatchedValue watchedBy(const AlertRule &rule)
{
    static const QRegularExpression variable(uR"(\$\{([^}]+)\}|\$(\w+))"_s);
    const bool isImported = std::ranges::count(rule.data, prometheusMathRefId, &AlertQuery::refId) > 0;
    const auto step = std::ranges::find(rule.data, isImported ? "query" : rule.condition, &AlertQuery::refId);
    const auto document = JsonDocument::parse(step == rule.data.end() ? "" : step->model);
    if (!document)
        return {};
    const JsonValue model = document->root();
    const auto named = variable.match(model["expression"].text());
    const std::string input = (named.hasMatch() ? named.captured(named.lastCapturedIndex()) : model["expression"].text()).toStdString();
    const auto conditions = model["conditions"].elements();
    const std::string_view type = model["type"].string(),
                           evaluator = conditions.empty() ? "" : conditions.front()["evaluator"]["type"].string();
    if (type == "threshold" || type == "classic_conditions")
        return comparedBy(type == "threshold" ? input : rule.condition + '0', evaluator);
    return type == "math" ? comparedIn(input, model["expression"].string()) : comparedIn(step->refId, model["expr"].string());
}

Acknowledgement acknowledgementOf(const AcknowledgeRequest &requested, const AlertInstance &instance, const WatchedValue &watched)
{
    Acknowledgement created{.ruleUid = instance.ruleUid,
                            .labelsHash = instance.labelsHash,
                            .refId = watched.refId,
                            .idleMs = std::llround(requested.idleMinutes * 60'000)};
    const auto values = readAlertValues(instance.value);
    if (const auto value = values.find(watched.refId); value != values.end()) {
        const double margin = std::abs(value->second) * requested.worseByPercent / 100;
        created.lowest = watched.alertsBelow ? std::optional(value->second - margin) : std::nullopt;
        created.highest = watched.alertsAbove ? std::optional(value->second + margin) : std::nullopt;
    }
    return created;
}

/// Accepts the hash of the labels too, which the history and the events call a fingerprint.
Result<std::optional<AlertInstance>> instanceWithFingerprint(AlertStatesStore &store, OrgId orgId, const QString &ruleUid,
                                                             const std::string &fingerprint)
{
    if (auto found = store.instance(orgId, ruleUid, fingerprint); !found || *found)
        return found;
    const auto state = TRY(store.find(orgId, ruleUid));
    if (!state)
        return std::nullopt;
    const auto found = std::ranges::find_if(state->instances,
                                            [&](const AlertInstance &one) { return one.isFiring() && fingerprintOf(one) == fingerprint; });
    return found == state->instances.end() ? std::nullopt : std::optional(*found);
}

} // namespace

Result<Response> AlertHistoryWorker::acknowledge(const Request &request, const Principal &caller)
{
    constexpr double maxMinutes = 10'080;
    const JsonDocument body = TRY(request.json());
    const auto requested = TRY(readBody<AcknowledgeRequest>(body.root()));
    const auto readable = TRY(m_alerting.states.readable(caller, requested.ruleUid));
    const auto now = TRY(m_alerting.silencesStore.now());
    const auto read = [&] {
        return instanceWithFingerprint(m_alerting.statesStore, caller.orgId, requested.ruleUid, requested.fingerprint);
    };
    const auto instance = TRY(read());
    if (requested.worseByPercent < 0)
        return fail(ErrorCode::InvalidInput,
                    userText("history.invalidWorseByPercent", u"worseByPercent is %1, expected 0 or more"_s, requested.worseByPercent));
    if (requested.idleMinutes < 0 || requested.idleMinutes > maxMinutes)
        return fail(ErrorCode::InvalidInput,
                    userText("history.invalidIdleMinutes", u"idleMinutes is %1, expected 0 to %2"_s, requested.idleMinutes, maxMinutes));
    if (!instance || !instance->isFiring() || !readable.hasFiring(*instance))
        return fail(ErrorCode::NotFound, userText("history.alertNotFiring", uR"(rule "%1" has no firing alert with the fingerprint "%2")"_s,
                                                  requested.ruleUid, requested.fingerprint));

    const auto rule = readable.rules.find(requested.ruleUid);
    Silence silence{.startsAt = now,
                    .endsAt = now + Acknowledgement::maxDuration,
                    .comment = requested.comment,
                    .acknowledgement =
                        acknowledgementOf(requested, *instance, rule == readable.rules.end() ? WatchedValue() : watchedBy(rule->second))};
    for (const auto &[name, value] : withoutInternal(instance->labels))
        silence.matchers.push_back({name, LabelMatcher::Operator::Equal, value});
    const QString id = TRY(m_alerting.silences.put(caller, std::move(silence)));
    // If the alert resolved in the meantime, the acknowledgement did not exist yet and was not ended.
    const auto current = TRY(read());
    if (!current || !current->isFiring())
        TRY(m_alerting.silences.expire(caller, id));
    return Response::json(R"({"silenceID":)" + jsonOf(id) + '}');
}

} // namespace mdash
