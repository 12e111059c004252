#pragma once

#include "api/alerting/alertbacktest.h"
#include "features/alerting/alerts/alertstatesservice.h"
#include "features/alerting/history/alerthistorystore.h"
#include "features/datasources/queries/queryservice.h"

namespace mdash {

/// Everything that a backtest needs from the database. A plain value.
struct BacktestPlan
{
    static constexpr std::chrono::seconds maxWindow = std::chrono::days(7);
    static constexpr qint64 maxQueries = 200, maxChanges = 200'000;

    struct EditedRule
    {
        std::optional<AlertRule> stored;
        AlertRule edited;
        bool isEvaluated = true; // false: its queries are unchanged, so its history supplies the results
    };

    PastAlerting past; // state at the start of the window
    TimePoint to{};
    std::vector<PastInstance> history; // within the window
    NotificationConfig before, after;
    std::vector<EditedRule> rules; // empty: all rules are affected
    std::map<std::string, DataSourceRegistry::Settings> sources; // queried by the evaluated rules, by UID
    ReadableAlerts readable; // among the rules of past and history
    std::string rootUrl;
};

/// Computes the notifications in the window with and without the edit. Blocks its thread, also while waiting for data sources. Aborts when
/// @p shouldContinue fails.
[[nodiscard]] Result<BacktestReport> runBacktest(const BacktestPlan &plan, const QueryBackends &backends,
                                                 const std::function<Result<void>()> &shouldContinue);

} // namespace mdash
