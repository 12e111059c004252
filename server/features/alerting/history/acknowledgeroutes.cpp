#include "api/alerthistory.h"
#include "api/describedjson.h"
#include "base/utf8.h"
#include "features/alerting/history/alerthistoryfeature.h"
#include "features/alerting/states/alertvalues.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// The value that a rule compares, and which way is worse; both, where the rule does not say.
struct WatchedValue
{
    std::string refId;
    bool fearsLow = true, fearsHigh = true;
};

WatchedValue comparedBy(std::string refId, std::string_view evaluator)
{
    return {std::move(refId), !evaluator.starts_with("gt"), !evaluator.starts_with("lt")};
}

/// By the first comparison in maths or PromQL.
WatchedValue comparedIn(std::string refId, std::string_view text)
{
    const std::size_t place = text.find_first_of("<>");
    return comparedBy(std::move(refId), place == text.npos ? "" : text[place] == '>' ? "gt" : "lt");
}

WatchedValue watchedBy(const AlertRule &rule)
{
    static const QRegularExpression variable(uR"(\$\{([^}]+)\}|\$(\w+))"_s);
    const bool isImported = std::ranges::count(rule.data, "prometheus_math", &AlertQuery::refId) > 0;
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

Acknowledgement acknowledgementOf(const AcknowledgeRequest &asked, const AlertInstance &instance, const WatchedValue &watched)
{
    Acknowledgement made{.ruleUid = instance.ruleUid,
                         .labelsHash = instance.labelsHash,
                         .refId = watched.refId,
                         .idleMs = std::llround(asked.idleMinutes * 60'000)};
    const auto values = readAlertValues(instance.value);
    if (const auto value = values.find(watched.refId); value != values.end()) {
        const double margin = std::abs(value->second) * asked.worseByPercent / 100;
        made.lowest = watched.fearsLow ? std::optional(value->second - margin) : std::nullopt;
        made.highest = watched.fearsHigh ? std::optional(value->second + margin) : std::nullopt;
    }
    return made;
}

} // namespace

Result<Response> AlertHistoryWorker::acknowledge(const Request &request, const Principal &caller)
{
    constexpr double mostMinutes = 10'080;
    const auto asked = request.json().and_then([](const JsonDocument &body) { return readBody<AcknowledgeRequest>(body.root()); });
    const auto readable = asked.and_then([&](const auto &) { return m_alerting.states.readable(caller, asked->ruleUid); });
    const auto now = readable.and_then([&](const auto &) { return m_alerting.silencesStore.now(); });
    const auto read = [&] { return m_alerting.statesStore.instance(caller.orgId, asked->ruleUid, asked->fingerprint); };
    const auto instance = now.and_then([&](qint64) { return read(); });
    if (!instance)
        return tl::unexpected(instance.error());
    if (asked->worseByPercent < 0)
        return fail(ErrorCode::InvalidInput, u"worseByPercent is %1, expected 0 or more"_s.arg(asked->worseByPercent));
    if (asked->idleMinutes < 0 || asked->idleMinutes > mostMinutes)
        return fail(ErrorCode::InvalidInput, u"idleMinutes is %1, expected 0 to %2"_s.arg(asked->idleMinutes).arg(mostMinutes));
    if (!*instance || !(*instance)->isFiring() || !readable->hasFiring(**instance))
        return fail(ErrorCode::NotFound,
                    u"no alert of rule \"%1\" fires with the fingerprint \"%2\""_s.arg(asked->ruleUid, fromUtf8(asked->fingerprint)));

    const auto rule = readable->rules.find(asked->ruleUid);
    Silence silence{.startsAt = *now,
                    .endsAt = *now + Acknowledgement::longest,
                    .comment = asked->comment,
                    .acknowledgement =
                        acknowledgementOf(*asked, **instance, rule == readable->rules.end() ? WatchedValue() : watchedBy(rule->second))};
    for (const auto &[name, value] : withoutInternal((*instance)->labels))
        silence.matchers.push_back({name, LabelMatcher::Operator::Equal, value});
    const auto id = m_alerting.silences.put(caller, std::move(silence));
    const auto meanwhile = id.and_then([&](const QString &) { return read(); }); // its end would have found no acknowledgement to end
    return meanwhile
        .and_then([&](const std::optional<AlertInstance> &one) {
            return one && one->isFiring() ? Result<void>() : m_alerting.silences.expire(caller, *id);
        })
        .map([&] { return Response::json(R"({"silenceID":)" + jsonOf(*id) + '}'); });
}

} // namespace mdash
