#pragma once

#include "api/alerting/alertrules.h"
#include "features/alerting/rules/metricuse.h"
#include "features/datasources/queries/queryservice.h"

#include <set>

namespace mdash {

class AlertRulesStore;
class Settings;

/// Values of UnknownMetric::lastSeen.
constexpr qint64 lastSampleNotFound = -1, metricNotChecked = -2;

[[nodiscard]] UnknownMetric unknownMetricOf(std::string name, qint64 lastSeen);

/// What is known of a metric that has no sample now.
struct MetricAbsence
{
    qint64 lastSeen = metricNotChecked;
    Millis length{0}; // it has had no sample for at least this long
};

/// The results of the search over 14 days, failures too. It is costly, so periodic checks rarely repeat it.
struct LongMetricSearches
{
    static constexpr std::chrono::hours validity{6};

    std::mutex mutex;
    std::map<std::pair<DataSourceId, std::string>, std::pair<TimePoint, MetricAbsence>> byMetric;
};

/// Asks the Prometheus data sources of one organisation which metrics of some rules have no sample in the time that the rules read.
/// Add the rules on the thread of the QueryService, then run it once.
class MetricCheck : public std::enable_shared_from_this<MetricCheck>
{
public:
    using Findings = std::map<QString, std::vector<UnknownMetric>>; // by rule UID
    static constexpr std::chrono::seconds patienceOfUser{5};

    /// `[unified_alerting] metric_check`.
    [[nodiscard]] static bool isOn(const Settings &settings);

    /// Each request may take @p patience. The worker of @p queries must outlive the run.
    MetricCheck(QueryService &queries, OrgId orgId, SessionId session, std::chrono::seconds patience,
                std::shared_ptr<LongMetricSearches> searches = std::make_shared<LongMetricSearches>())
        : m_queries(queries), m_orgId(orgId), m_session(session), m_patience(patience), m_searches(std::move(searches))
    {}

    /// @p earlier is its last finding, which stays while the data source is unreachable. The metric of a recording rule counts as known.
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
        std::map<std::string, MetricAbsence> missing{}; // each name that is not known to have samples now
        bool isUnreachable = false;
    };
    /// One query of a rule.
    struct Need
    {
        QString ruleUid;
        const Source *source;
        std::vector<MetricUse> uses;
        std::vector<UnknownMetric> earlier;
    };

    Source &sourceOf(const std::string &uid);
    void addRecorded(const AlertRule &rule);
    void ask(Source &source, std::size_t stage);
    void read(Source &source, std::size_t stage, const std::set<std::string> &names, const QueryResults &results);
    void recallLongSearches(Source &source, std::set<std::string> &names);
    [[nodiscard]] static std::vector<UnknownMetric> findingsOf(const Need &need);
    void finish();

    QueryService &m_queries;
    const OrgId m_orgId;
    const SessionId m_session;
    const std::chrono::seconds m_patience;
    const std::shared_ptr<LongMetricSearches> m_searches;
    std::map<std::string, Source> m_sources; // by UID; each is used by one thread at a time
    std::vector<Need> m_needs;
    std::set<std::string> m_recorded;
    TimePoint m_now{};
    std::function<void(Findings)> m_done;
    std::atomic<std::size_t> m_open{0};
};

} // namespace mdash
