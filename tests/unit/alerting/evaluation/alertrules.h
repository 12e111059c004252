#pragma once

#include "features/alerting/evaluation/alertprogress.h"

namespace mdash {

/// A rule "High load" of folder "Ops", evaluated each 10 s, that fires at once. It asks A, reduces it to B and compares it with 2.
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

/// What an evaluation found at @p tick: the hosts that fire and those that do not.
inline AlertOutcome found(const PreparedRule &rule, qint64 tick, const std::vector<std::string> &firing,
                          const std::vector<std::string> &quiet = {})
{
    AlertOutcome outcome{tick, {}, {}};
    const auto add = [&](const std::string &host, double value, AlertOutcome::Verdict verdict) {
        const Labels series{{"host", host}};
        const AlertValues values{{"B", series, value}};
        const Labels labels = rule.labelsFor(series, values);
        outcome.series.push_back({labelsHashOf(labels), labels, values, verdict});
    };
    for (const std::string &host : firing)
        add(host, 3, AlertOutcome::Verdict::Alerting);
    for (const std::string &host : quiet)
        add(host, 1, AlertOutcome::Verdict::Normal);
    return outcome;
}

inline AlertOutcome foundNoData(qint64 tick)
{
    return {tick, {}, AlertOutcome::Trouble{false, "A", "prom", {}}};
}

inline AlertOutcome foundError(qint64 tick)
{
    return {tick, {}, AlertOutcome::Trouble{true, "A", "prom", "query A: refused"}};
}

} // namespace mdash
