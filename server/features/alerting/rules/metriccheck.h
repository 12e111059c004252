#pragma once

#include "api/alerting/alertrules.h"
#include "features/alerting/rules/alertrule.h"
#include "features/datasources/queries/queryservice.h"

#include <set>

namespace mdash {

class AlertRulesStore;
class Settings;

[[nodiscard]] UnknownMetric unknownMetricOf(std::string name, qint64 lastSeen);

/// Asks the Prometheus data sources of one organisation which metrics of some rules have no recent sample. It says nothing of a data source
/// that cannot tell. Add the rules on the thread of the QueryService, then run it once.
class MetricCheck : public std::enable_shared_from_this<MetricCheck>
{
public:
    using Findings = std::map<QString, std::vector<UnknownMetric>>; // by rule UID
    static constexpr std::chrono::seconds patienceOfUser{5};

    /// `[unified_alerting] metric_check`.
    [[nodiscard]] static bool isOn(const Settings &settings);

    /// Each request may take @p patience. The worker of @p queries must outlive the run.
    MetricCheck(QueryService &queries, OrgId orgId, SessionId session, std::chrono::seconds patience)
        : m_queries(queries), m_orgId(orgId), m_session(session), m_patience(patience)
    {}

    /// @p earlier is its last finding, which saves the search for the last sample. The metric of a recording rule counts as known.
    void add(const AlertRule &rule, const std::vector<UnknownMetric> &earlier = {});
    /// Counts the metrics of the stored recording rules as known.
    Result<void> addRecorded(AlertRulesStore &store);
    /// Calls @p done once, on any thread.
    void run(TimePoint now, std::function<void(Findings)> done);

private:
    struct Source
    {
        DataSourceSettings settings{};
        DataSourceBackend *backend = nullptr; // null if it is not asked
        std::map<std::string, qint64> missing{}; // UnknownMetric::lastSeen of each name that is not known to have recent samples
    };
    /// Metrics of which a rule needs at least one.
    struct Need
    {
        QString ruleUid;
        const Source *source;
        std::set<std::string> names;
    };

    Source &sourceOf(const std::string &uid);
    void addRecorded(const AlertRule &rule);
    void ask(Source &source, std::size_t stage);
    void read(Source &source, std::size_t stage, const QueryResults &results);
    void finish();

    QueryService &m_queries;
    const OrgId m_orgId;
    const SessionId m_session;
    const std::chrono::seconds m_patience;
    std::map<std::string, Source> m_sources; // by UID; each is used by one thread at a time
    std::vector<Need> m_needs;
    std::set<std::string> m_recorded;
    TimePoint m_now{};
    std::function<void(Findings)> m_done;
    std::atomic<std::size_t> m_open{0};
};

} // namespace mdash
