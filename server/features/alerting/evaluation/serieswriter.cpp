#include "features/alerting/evaluation/serieswriter.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/evaluation/remotewrite.h"
#include "features/alerting/routing/originbranches.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/replicarequest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr Millis alertsWriteTimeout{3'000}; // short, because the alerting rules below in the group may wait for the write

AlertOutcome alertsSamplesOf(const PreparedRule &rule, const AlertInstances &instances, TimePoint tick)
{
    AlertOutcome samples{tick, {}, {}};
    for (const auto &[hash, one] : instances) {
        if (one.state == AlertState::Normal || isOfSource(one))
            continue;
        Labels labels = one.labels;
        if (!rule.hasPrometheusLabels)
            labels.erase("grafana_folder");
        labels["__name__"] = alertsMetric;
        labels["alertstate"] = one.isFiring() ? "firing" : "pending";
        samples.series.push_back({.labels = std::move(labels), .value = 1});
    }
    return samples;
}

void addToWritten(TrackedRule &rule, WrittenSeries series)
{
    if (const auto previous = rule.written(); previous && previous->targetUid == series.targetUid) {
        series.labels.insert(previous->labels.begin(), previous->labels.end());
        series.problem = previous->problem;
    }
    rule.setWritten(std::make_shared<const WrittenSeries>(std::move(series)));
}

using OnWritten = SeriesWriter::OnWritten;

/// Sends one write, and repeats what may succeed. Prometheus discards a whole request for one sample that it refuses, so such a request is
/// halved until that sample is alone.
class PersistentWrite : public std::enable_shared_from_this<PersistentWrite>
{
public:
    using Done = std::function<void(const Result<EgressResponse> &)>;

    PersistentWrite(EvaluationSharedState &shared, EgressRequest request, Done done)
        : m_shared(shared), m_waiting{std::move(request)}, m_done(std::move(done))
    {}

    void sendNext()
    {
        thenOn(m_shared.executor, m_shared.egress->send(m_waiting.back()),
               [self = shared_from_this()](const Result<EgressResponse> &response) {
                   self->read(response);
                   return true;
               });
    }

private:
    void read(Result<EgressResponse> response)
    {
        constexpr int maxSplits = 64; // finds at least four refused samples among 10,000
        if (response && response->status / 100 == 5 && m_mayRetry) {
            m_mayRetry = false;
            return sendNext();
        }
        const EgressRequest request = std::move(m_waiting.back());
        m_waiting.pop_back();
        if (!isRefusalOfSamples(response) && !remoteWriteResult(response))
            return m_done(response);
        if (isRefusalOfSamples(response)) {
            const std::vector<EgressRequest> halves = ++m_splits <= maxSplits ? halvesOfWrite(request) : std::vector<EgressRequest>();
            m_waiting.insert(m_waiting.end(), halves.begin(), halves.end());
            if (halves.empty() && !m_refusal) {
                m_refusal = *response;
                m_refusal->body = firstSeriesOfWrite(request) + ": " + m_refusal->body;
            }
        }
        if (m_waiting.empty())
            return m_done(m_refusal ? *m_refusal : response);
        sendNext();
    }

    EvaluationSharedState &m_shared;
    std::vector<EgressRequest> m_waiting; // the last one is being sent
    const Done m_done;
    std::optional<EgressResponse> m_refusal;
    int m_splits = 0;
    bool m_mayRetry = true;
};

/// Tries @p alternative, if there is one, after a 404. If both return that, the first response counts, because Prometheus explains it.
void sendWrite(EvaluationSharedState &shared, const EgressRequest &request, const std::string &alternative, const OnWritten &done)
{
    const auto isNotFound = [](const Result<EgressResponse> &response) { return response && response->status == 404; };
    const auto onResponse = [=, &shared](const Result<EgressResponse> &first) {
        if (!isNotFound(first) || alternative.empty())
            return done(first, request.url);
        EgressRequest other = request;
        other.url = alternative;
        sendWrite(shared, other, {}, [=](const Result<EgressResponse> &second, const std::string &url) {
            isNotFound(second) ? done(first, {}) : done(second, second && second->status / 100 == 2 ? url : std::string());
        });
    };
    std::make_shared<PersistentWrite>(shared, request, onResponse)->sendNext();
}

struct WriteResponse
{
    Result<EgressResponse> response;
    std::string url{};
    bool isSent = true;

    [[nodiscard]] bool isOfFailingServer() const { return !response || (response->status >= 502 && response->status <= 504); }
};

/// The cluster warns of a replica that is down while another one works, so that is no error of the rule.
int weightOfWrite(const std::pair<std::size_t, WriteResponse> &write)
{
    return write.second.isOfFailingServer() ? 0 : remoteWriteResult(write.second.response) ? 1 : 2;
}

} // namespace

std::string writeTargetOf(const PreparedRule &rule, const std::string &defaultUid)
{
    if (rule.settings.recording && !rule.settings.recording->targetUid.empty())
        return rule.settings.recording->targetUid;
    return defaultUid.empty() && !rule.queries.empty() ? rule.queries.front().query.datasourceUid : defaultUid;
}

SeriesWriter::SeriesWriter(EvaluationSharedState &shared, std::shared_ptr<TrackedRule> tracked, PreparedRulePtr rule)
    : m_shared(shared), m_tracked(std::move(tracked)), m_rule(std::move(rule)), m_targetUid(writeTargetOf(*m_rule, shared.recordingTarget))
{}

/// A replica that the rule has queried gets its own result, and any other server the joined one.
Result<std::vector<SeriesWriter::Write>> SeriesWriter::writesOf(const AlertOutcome &outcome, const std::vector<std::string> &ended) const
{
    const auto target = TRY(m_shared.queries.source(m_rule->rule.orgId, {{}, m_targetUid}, withoutSession));
    const auto previous = m_tracked->written();
    const bool hasOwnResults = outcome.ofReplicas && m_rule->sourceUids().contains(m_targetUid);
    std::vector<Write> writes;
    for (const DataSourceSettings &server :
         m_shared.queries.replicas()->choose(*target, hasOwnResults ? ReplicaMonitor::Choice::All : ReplicaMonitor::Choice::Running)) {
        if (hasOwnResults && !outcome.ofReplicas->contains(server.replica))
            continue;
        const auto &samples = hasOwnResults ? outcome.ofReplicas->at(server.replica) : outcome.series;
        std::vector<std::string> stale = ended;
        if (hasOwnResults && previous && previous->targetUid == m_targetUid) {
            stale.clear();
            std::ranges::set_difference(previous->labels, writtenSeriesOf(m_targetUid, {.series = samples}).labels,
                                        std::back_inserter(stale));
        }
        EgressRequest request = TRY(remoteWriteRequest(server, samples, stale, outcome.tick - m_rule->queryOffset()));
        if (!m_rule->settings.recording)
            request.timeout = alertsWriteTimeout;
        std::string alternative = alternativeWriteUrl(server, request);
        if (previous && !alternative.empty() && previous->url == alternative)
            request.url.swap(alternative);
        writes.push_back({std::move(request), std::move(alternative), server.replica});
    }
    return writes;
}

void SeriesWriter::write(const AlertOutcome &outcome, Done done)
{
    // A rule that was paused only briefly continues after its stale markers, because Prometheus refuses older samples.
    if (const auto previous = m_tracked->written(); previous && previous->labels.empty() && previous->tick > outcome.tick) {
        AlertOutcome resumed = outcome;
        resumed.tick = previous->tick + Millis(1);
        return write(resumed, std::move(done));
    }
    const auto current = std::make_shared<WrittenSeries>(writtenSeriesOf(m_targetUid, outcome));
    std::vector<std::string> ended;
    if (const auto previous = m_tracked->written(); previous && previous->targetUid == m_targetUid)
        std::ranges::set_difference(previous->labels, current->labels, std::back_inserter(ended));
    if (outcome.keepsAlerts && !writesToItsSource()) { // it is unknown whether they have ended
        ended.resize(std::min(ended.size(), AlertOutcome::maxInstances));
        current->labels.insert(ended.begin(), ended.end());
        ended.clear();
    }
    const bool isEmpty = ended.empty() && (current->labels.empty() || (outcome.series.empty() && outcome.keepsAlerts));
    const auto writes = isEmpty ? std::vector<Write>() : writesOf(outcome, ended);
    if (writes && writes->empty()) {
        m_tracked->setWritten(current);
        return done(std::nullopt);
    }
    ended.resize(std::min(ended.size(), AlertOutcome::maxInstances)); // bounds what failed writes accumulate
    const bool hasSeveralTargets = writes && writes->size() > 1;
    const auto end = [tracked = m_tracked, refId = m_rule->condition(), current, ended = std::move(ended), hasSeveralTargets,
                      done = std::move(done)](const Result<EgressResponse> &response, const std::string &url) {
        current->url = url;
        std::optional<AlertOutcome::EvaluationError> error;
        if (const auto result = remoteWriteResult(response); !result) {
            current->problem =
                userText("evaluation.writeFailed", u"failed to write to %1: %2"_s, current->targetUid, result.error().detail);
            error = {true, refId, current->targetUid, current->problem, false, result.error().reason};
            // Rules still read that replica. After a refusal, it has all samples but the refused ones.
            if (hasSeveralTargets && response && !isRefusalOfSamples(response)) {
                error->text = missingDataNotice(error->text);
                error->isIncomplete = true;
            }
            // A stale marker is rejected each time if another rule has taken over its series.
            if (!isRefusalOfSamples(response))
                current->labels.insert(ended.begin(), ended.end());
        }
        tracked->setWritten(current);
        done(std::move(error));
    };
    if (!writes)
        return end(tl::unexpected(writes.error()), {});
    if (m_shared.egress)
        send(*writes, end);
}

void SeriesWriter::send(const std::vector<Write> &writes, const OnWritten &done)
{
    const auto target = m_shared.queries.source(m_rule->rule.orgId, {{}, m_targetUid}, withoutSession);
    if (!target || (*target)->replicas.empty() || writes.size() == 1)
        return sendWrite(m_shared, writes.front().request, writes.front().alternativeUrl, done);
    using Request = ReplicaRequest<WriteResponse>;
    const auto sendTo = [&shared = m_shared, writes](const DataSourceSettings &server, const Request::Unwanted &isUnwanted) {
        const auto write = std::ranges::find(writes, server.replica, &Write::replica);
        if (write == writes.end()) // it has not responded to the query
            return readyFuture(WriteResponse{.response = tl::unexpected(slowReplicaError()), .isSent = false});
        const auto promise = std::make_shared<QPromise<WriteResponse>>();
        promise->start();
        EgressRequest request = write->request;
        request.isUnwanted = isUnwanted;
        sendWrite(shared, request, write->alternativeUrl, [promise](const Result<EgressResponse> &response, const std::string &url) {
            promise->addResult(WriteResponse{response, url});
            promise->finish();
        });
        return promise->future();
    };
    const Request::Steps steps{.send = sendTo,
                               .hasFailed = [](const WriteResponse &each) { return each.isSent && each.isOfFailingServer(); },
                               .ofError = [](const Error &error) { return WriteResponse{tl::unexpected(error)}; },
                               .isServed = std::not_fn(&WriteResponse::isOfFailingServer),
                               .grace = Millis(2'000),
                               .cancelsLate = false};
    thenOn(m_shared.executor, Request::run(m_shared.queries.replicas(), **target, ReplicaMonitor::Choice::Running, steps),
           [done](const Request::Values &all) {
               const WriteResponse &decisive = std::ranges::max_element(all, {}, weightOfWrite)->second;
               done(decisive.response, decisive.url);
               return true;
           });
}

void SeriesWriter::writeLate(const ServerOutcome &late)
{
    if (!m_shared.egress || !writesToItsSource()) // otherwise the next evaluation writes the joined series
        return;
    AlertOutcome outcome{.tick = late.outcome.tick};
    outcome.ofReplicas = std::make_shared<const std::map<std::size_t, std::vector<AlertOutcome::Series>>>(
        std::map<std::size_t, std::vector<AlertOutcome::Series>>{{late.server.position, late.outcome.series}});
    if (const auto writes = writesOf(outcome, {}); writes && !writes->empty())
        send(*writes, [](const Result<EgressResponse> &, const std::string &) {});
}

/// The former owner can have written once more after the last evaluation that it recorded.
std::set<TimePoint> SeriesWriter::ticksWrittenElsewhere(TimePoint tick) const
{
    constexpr Millis lookback = std::chrono::minutes(5); // Prometheus ignores older samples
    const Millis interval = m_rule->schedule.interval;
    const TimePoint recorded =
        m_rule->schedule.newest(std::min(tick - interval, m_tracked->isHeld() ? m_tracked->recordedTo() : tick - 2 * interval));
    if (const auto own = m_tracked->written(); own && own->tick >= recorded)
        return {};
    std::set<TimePoint> ticks{recorded, recorded + interval, tick - interval};
    std::erase_if(ticks, [&](TimePoint each) { return each >= tick || each <= tick - lookback; });
    return ticks;
}

void SeriesWriter::adoptRecorded(TimePoint tick, std::function<void()> done)
{
    const MemoryBudget budget(m_rule->memoryOwner);
    std::vector<DataQuery> queries;
    for (const PreparedRule::Query &one : m_rule->queries)
        queries.emplace_back(queryAt(one.query, tick)).memory = MemoryCharge(budget);
    thenOn(m_shared.executor, m_shared.queries.run(m_rule->rule.orgId, std::move(queries), withoutSession),
           [tracked = m_tracked, rule = m_rule, targetUid = m_targetUid, tick, done = std::move(done)](const QueryResults &results) {
               addToWritten(*tracked, writtenSeriesOf(targetUid, evaluateResults(*rule, tick, results)));
               done();
               return true;
           });
}

bool SeriesWriter::writesAlerts()
{
    if (m_rule->kind != RuleKind::Prometheus || m_rule->settings.recording || m_rule->queries.empty() || !m_tracked->isHeld() ||
        !m_shared.mayWriteSeries())
        return false;
    const auto source = m_shared.queries.source(m_rule->rule.orgId, {{}, m_rule->queries.front().query.datasourceUid}, withoutSession);
    return source && writesAlertsSeries((*source)->jsonData) && !isInShadowMode();
}

/// True if that is unknown. A file or an API client can remove the origin of a rule, so any rule without one may belong to a shadow run.
bool SeriesWriter::isInShadowMode()
{
    const auto origins = m_shared.configs.origins(m_rule->rule.orgId);
    const auto origin = m_rule->rule.labels.find(originLabel);
    if (!origins || origins->withholdsAll() || origin == m_rule->rule.labels.end())
        return !origins || origins->isShadowRunning();
    const bool isPromoted = origins->hasShadowRun() && !origins->isShadowRunning();
    return fromUtf8(origin->second) == origins->ofShadow() && !isPromoted;
}

void SeriesWriter::adoptAlerts()
{
    addToWritten(*m_tracked, writtenSeriesOf(m_targetUid, alertsSamplesOf(*m_rule, m_tracked->instances(), {})));
}

void SeriesWriter::writeAlerts(TimePoint tick, Done done)
{
    const AlertOutcome samples = alertsSamplesOf(*m_rule, m_tracked->instances(), tick);
    if (m_tracked->isHeld())
        write(samples, std::move(done));
    else
        done(std::nullopt); // the new owner continues the series
}

} // namespace mdash
