#pragma once

#include "features/alerting/evaluation/alertstateupdate.h"

namespace mdash {

/// The rule "High load" in the folder "Ops", evaluated every 10 s, without a pending period. It queries A, reduces it to B and compares B
/// with 2.
inline AlertRule loadRule()
{
    AlertRule rule;
    rule.id = 1;
    rule.orgId = OrgId{1};
    rule.uid = QStringLiteral("load");
    rule.folderUid = QStringLiteral("ops");
    rule.folderTitle = QStringLiteral("Ops");
    rule.group = QStringLiteral("machines");
    rule.interval = std::chrono::seconds(10);
    rule.title = QStringLiteral("High load");
    rule.condition = "C";
    rule.data = {
        {.refId = "A", .datasourceUid = "prom", .queryType = {}, .model = R"({"expr":"load"})"},
        {.refId = "B", .datasourceUid = "__expr__", .queryType = {}, .model = R"({"type":"reduce","expression":"A","reducer":"last"})"},
        {.refId = "C", .datasourceUid = "__expr__", .queryType = {}, .model = R"({"type":"math","expression":"$B > 2"})"}};
    return rule;
}

/// The result of an evaluation at @p tick, with the hosts that fire and those that do not.
inline AlertOutcome found(const PreparedRule &rule, TimePoint tick, const std::vector<std::string> &firing,
                          const std::vector<std::string> &quiet = {})
{
    AlertOutcome outcome{tick, {}, {}};
    const auto add = [&](const std::string &host, double value, AlertOutcome::Condition condition) {
        const Labels series{{"host", host}};
        const AlertValues values{{"B", series, value}};
        const Labels labels = rule.labelsFor(series, values);
        outcome.series.push_back({labelsHashOf(labels), labels, values, condition});
    };
    for (const std::string &host : firing)
        add(host, 3, AlertOutcome::Condition::Alerting);
    for (const std::string &host : quiet)
        add(host, 1, AlertOutcome::Condition::Normal);
    return outcome;
}

inline AlertOutcome foundNoData(TimePoint tick)
{
    return {tick, {}, AlertOutcome::EvaluationError{false, "A", "prom", {}}};
}

inline AlertOutcome foundError(TimePoint tick)
{
    return {tick, {}, AlertOutcome::EvaluationError{true, "A", "prom", QStringLiteral("query A: refused")}};
}

} // namespace mdash
