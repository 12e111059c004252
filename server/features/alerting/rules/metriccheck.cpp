#include "features/alerting/rules/metriccheck.h"

#include "api/codec/describedjson.h"
#include "base/timestamp.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/metricuse.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/datasources/queries/replicamonitor.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/config/settings.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr qint64 notSearchedYet = -1;

/// The first stage asks for the present. Each further one looks back for what is still missing, so that little data is read.
struct MetricSearchStage
{
    Millis span, step;
};
constexpr std::array<MetricSearchStage, 3> metricSearchStages{{{0s, 0s}, {2h, 1min}, {std::chrono::days(14), 30min}}};

/// `or vector(1)` adds a series without labels, which shows that the server has evaluated the query.
DataQuery metricSearchQuery(const QStringList &patterns, const MetricSearchStage &stage, TimePoint now)
{
    const std::string selector = "{__name__=~" + jsonOf(patterns.join(u'|')) + '}', step = std::to_string(stage.step / 1s) + 's';
    const bool isInstant = stage.span == 0s;
    const std::string series = isInstant ? selector : "last_over_time(" + selector + '[' + step + "])";
    DataQuery query{.range = {now - stage.span, now + stage.step}, .maxDataPoints = 10'000, .appliesFormat = false, .mostSeries = 10'000};
    JsonWriter json(query.model);
    json.beginObject().member("expr", "count by (__name__) (" + series + ") or on (__name__) vector(1)");
    json.member("instant", isInstant).member("range", !isInstant).member("interval", isInstant ? std::string() : step).endObject();
    return query;
}

/// Adds the time of the last sample of each name. The series without a name has the empty one.
void addLastSamples(std::map<std::string, qint64> &times, const Frames &frames)
{
    for (const Frame &frame : frames) {
        if (frame.rows() == 0 || frame.fields.size() != 2 || frame.fields.front().type() != FieldType::Time)
            continue;
        Labels labels = frame.fields.back().labels.value_or(Labels());
        const std::string name = labels["__name__"];
        if (labels.size() == 1)
            times[name] = std::max<qint64>(times[name], frame.fields.front().values.times().back());
    }
}

/// The sets of names of which @p query needs one each. An alternative with a selector that has no name may always have data.
std::vector<std::set<std::string>> neededMetricsOf(const AlertQuery &query)
{
    const std::vector<MetricUse> uses = metricUsesOf(query);
    std::set<std::string> exempt{"", "ALERTS", "ALERTS_FOR_STATE"};
    std::map<std::size_t, std::set<std::string>> alternatives;
    std::vector<std::set<std::string>> needed;
    for (const MetricUse &use : uses) {
        if (use.isTestedForAbsence || use.name.starts_with('$'))
            exempt.insert(use.name);
        (use.alternative ? alternatives[*use.alternative] : needed.emplace_back()).insert(use.name);
    }
    for (auto &[scope, names] : alternatives)
        needed.push_back(std::move(names));
    std::erase_if(needed,
                  [&](const auto &names) { return std::ranges::any_of(names, [&](const auto &name) { return exempt.contains(name); }); });
    return needed;
}

} // namespace

UnknownMetric unknownMetricOf(std::string name, qint64 lastSeen)
{
    const QString time = QString::fromStdString(formatTimestamp(lastSeen)).replace(u'T', u' ').replace(u'Z', " UTC"_L1);
    UserText notice = lastSeen > 0    ? userText("rules.metricGone", u"The metric %1 is gone since %2"_s, name, time)
                      : lastSeen == 0 ? userText("rules.metricNeverSeen", u"The metric %1 has never been seen in the last 14 days"_s, name)
                                      : userText("rules.metricMissing", u"The metric %1 has no recent sample"_s, name);
    return {std::move(name), lastSeen, std::move(notice)};
}

bool MetricCheck::isOn(const Settings &settings)
{
    return settings.boolean(u"unified_alerting"_s, u"metric_check"_s);
}

MetricCheck::Source &MetricCheck::sourceOf(const std::string &uid)
{
    const auto [entry, isNew] = m_sources.try_emplace(uid);
    const auto found = isNew ? m_queries.source(m_orgId, {{}, uid}, m_session).value_or(nullptr) : nullptr;
    if (found && sourceTypeOf(found->type).language == QueryLanguage::PromQl && sourceTypeOf(found->type).has(SourceCapability::Rules)) {
        entry->second.settings = *found;
        entry->second.settings.jsonData = withMembersOfObject(found->jsonData, {{"timeout", std::to_string(m_patience.count())}});
        entry->second.backend = m_queries.backendOf(*found).value_or(nullptr);
    }
    return entry->second;
}

void MetricCheck::addRecorded(const AlertRule &rule)
{
    if (const auto recording = settingsOf(rule).value_or(RuleSettings()).recording; recording && !rule.isPaused)
        m_recorded.insert(recording->metric);
}

Result<void> MetricCheck::addRecorded(AlertRulesStore &store)
{
    return store.forEachPage(m_orgId, {.mayRecord = true}, [this](const std::vector<AlertRule> &rules) {
        for (const AlertRule &rule : rules)
            addRecorded(rule);
        return Result<void>();
    });
}

void MetricCheck::add(const AlertRule &rule, const std::vector<UnknownMetric> &earlier)
{
    addRecorded(rule);
    for (const AlertQuery &query : rule.data) {
        Source *source = query.datasourceUid == "__expr__" || query.datasourceUid.empty() ? nullptr : &sourceOf(query.datasourceUid);
        if (!source || !source->backend)
            continue;
        for (std::set<std::string> &names : neededMetricsOf(query)) {
            for (const std::string &name : names) {
                qint64 &lastSeen = source->missing.try_emplace(name, notSearchedYet).first->second;
                if (const auto known = std::ranges::find(earlier, name, &UnknownMetric::name); known != earlier.end())
                    lastSeen = std::max(lastSeen, known->lastSeen);
            }
            m_needs.push_back({rule.uid, source, std::move(names)});
        }
    }
}

void MetricCheck::run(TimePoint now, std::function<void(Findings)> done)
{
    m_now = now;
    m_done = std::move(done);
    m_open = m_sources.size() + 1;
    for (auto &[uid, source] : m_sources) {
        std::erase_if(source.missing, [this](const auto &each) { return m_recorded.contains(each.first); });
        ask(source, 0);
    }
    finish();
}

void MetricCheck::ask(Source &source, std::size_t stage)
{
    constexpr qsizetype namesPerQuery = 100;
    QStringList patterns;
    for (const auto &[name, lastSeen] : source.missing) {
        static const QRegularExpression special(u"([][\\\\.+*?()|{}^$])"_s);
        if (stage == 0 || lastSeen == notSearchedYet)
            patterns.append(QString::fromStdString(name).replace(special, u"\\\\1"_s));
    }
    if (patterns.isEmpty() || stage == metricSearchStages.size())
        return finish();
    std::vector<DataQuery> queries;
    for (qsizetype first = 0; first < patterns.size(); first += namesPerQuery)
        queries.emplace_back(metricSearchQuery(patterns.mid(first, namesPerQuery), metricSearchStages[stage], m_now)).refId =
            std::to_string(first);
    whenFinished(source.backend->query(source.settings, std::move(queries)),
                 [self = shared_from_this(), &source, stage](const QueryResults &results) { self->read(source, stage, results); });
}

void MetricCheck::read(Source &source, std::size_t stage, const QueryResults &results)
{
    std::map<std::string, qint64> times;
    for (const auto &[refId, result] : results) {
        times.erase(std::string());
        addLastSamples(times, result.frames);
        for (const QueryResult &other : result.ofOtherReplicas)
            addLastSamples(times, other.frames);
        if (result.error || !times.contains({})) {
            const bool keepsEarlier = result.error && isConnectivityError(*result.error); // an outage brings no metric back
            std::erase_if(source.missing, [&](const auto &each) { return stage == 0 && (!keepsEarlier || each.second == notSearchedYet); });
            return finish();
        }
    }
    // A replica without a result may have the others.
    const bool isPartial = std::ranges::any_of(results, [](const auto &each) { return each.second.lacksReplica; });
    std::erase_if(source.missing, [&](const auto &each) {
        return stage == 0 && (times.contains(each.first) || (isPartial && each.second == notSearchedYet));
    });
    for (auto &[name, lastSeen] : source.missing) {
        if (lastSeen == notSearchedYet && (times.contains(name) || stage + 1 == metricSearchStages.size()))
            lastSeen = std::min(times[name], epochMillisOf(m_now));
    }
    ask(source, stage + 1);
}

void MetricCheck::finish()
{
    if (--m_open > 0)
        return;
    Findings findings;
    for (const Need &need : m_needs) {
        if (!std::ranges::all_of(need.names, [&](const std::string &name) { return need.source->missing.contains(name); }))
            continue;
        std::vector<UnknownMetric> &ofRule = findings[need.ruleUid];
        for (const std::string &name : need.names) {
            if (std::ranges::count(ofRule, name, &UnknownMetric::name) == 0)
                ofRule.push_back(unknownMetricOf(name, need.source->missing.at(name)));
        }
    }
    std::exchange(m_done, {})(std::move(findings));
}

} // namespace mdash
