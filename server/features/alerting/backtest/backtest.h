#pragma once

#include "api/alertrehearsal.h"
#include "features/alerting/alerts/alertstatesservice.h"
#include "features/alerting/history/alerthistorystore.h"
#include "features/queries/queryservice.h"

namespace mdash {

/// All that a rehearsal needs of the database. Plain value.
struct RehearsalPlan
{
    static constexpr qint64 longestWindow = 7 * 86'400'000LL, mostQueries = 200, mostChanges = 200'000;

    struct EditedRule
    {
        std::optional<AlertRule> stored;
        AlertRule edited;
        bool isEvaluated = true; // false: it asks what it asked, so its history says what it found
    };

    PastAlerting past; // where the window begins
    qint64 to = 0;
    std::vector<PastInstance> history; // of the window
    NotificationConfig before, after;
    std::vector<EditedRule> rules; // none: all are concerned
    std::map<std::string, DataSourceRegistry::Settings> sources; // that the evaluated ones ask, by uid
    ReadableAlerts readable;
    std::string rootUrl;
};

/// The messages of the window without the edit and with it. Keeps its thread, also while sources think, until @p mayGoOn fails.
[[nodiscard]] Result<RehearsalReport> rehearse(const RehearsalPlan &plan, const QueryBackends &backends,
                                               const std::function<Result<void>()> &mayGoOn);

} // namespace mdash
