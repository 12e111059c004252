#include "features/alerting/rules/metriccheck.h"

#include "api/codec/describedjson.h"
#include "base/timestamp.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/datasources/queries/replicamonitor.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/config/settings.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

/// The first stage asks for the present. Each further one looks back for what is still missing, so that little data is read.
struct MetricSearchStage
{
    Millis span, step;
};
constexpr std::array<MetricSearchStage, 3> metricSearchStages{{{0s, 0s}, {2h, 1min}, {std::chrono::days(14), 30min}}};

/// A series without a name shows that the server has evaluated the query. It needs a label, because `or` disregards names.
DataQuery metricSearchQuery(const QStringList &patterns, const MetricSearchStage &stage, TimePoint now)
{
    const std::string selector = "{__name__=~" + jsonOf(patterns.join(u'|')) + '}', step = std::to_string(stage.step / 1s) + 's';
    const bool isInstant = stage.span == 0s;
    const std::string series = isInstant ? selector : "last_over_time(" + selector + '[' + step + "])";
    DataQuery query{.range = {now - stage.span, now + stage.step}, .maxDataPoints = 10'000, .appliesFormat = false, .mostSeries = 10'000};
    JsonWriter json(query.model);
    json.beginObject().member("expr", "count by (__name__) (" + series + R"() or label_replace(vector(1), "checked", "1", "", ""))");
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
        if (labels.size() == 1 + labels.count("checked"))
            times[name] = std::max<qint64>(times[name], frame.fields.front().values.times().back());
    }
}

/// A metric that the query tests for absence is expected to be missing, wherever else it stands.
std::vector<MetricUse> neededUsesOf(const AlertQuery &query)
{
    std::vector<MetricUse> uses = metricUsesOf(query);
    std::set<std::string> exempt{"", "ALERTS", "ALERTS_FOR_STATE"};
    for (const MetricUse &use : uses) {
        if (use.isTestedForAbsence || use.name.starts_with('$'))
            exempt.insert(use.name);
    }
    std::erase_if(uses, [&](const MetricUse &use) { return !use.isNeeded || exempt.contains(use.name); });
    return uses;
}

} // namespace

UnknownMetric unknownMetricOf(std::string name, qint64 lastSeen)
{
    const QString time = QString::fromStdString(formatTimestamp(lastSeen)).replace(u'T', u' ').replace(u'Z', " UTC"_L1);
    UserText notice =
        lastSeen == metricNotChecked
            ? userText("rules.metricNotChecked", u"The metric %1 could not be checked, because a query to its data source failed"_s, name)
        : lastSeen > 0  ? userText("rules.metricGone", u"The metric %1 is gone since %2"_s, name, time)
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
        m_needs.push_back({rule.uid, source, neededUsesOf(query), earlier});
        for (const MetricUse &use : m_needs.back().uses)
            source->missing.try_emplace(use.name);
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

void MetricCheck::recallLongSearches(Source &source, std::set<std::string> &names)
{
    const std::lock_guard lock(m_searches->mutex);
    std::erase_if(m_searches->byMetric, [this](const auto &each) { return m_now - each.second.first >= LongMetricSearches::validity; });
    std::erase_if(names, [&](const std::string &name) {
        const auto known = m_searches->byMetric.find({source.settings.id, name});
        if (known != m_searches->byMetric.end())
            source.missing[name] = known->second.second;
        return known != m_searches->byMetric.end();
    });
}

void MetricCheck::ask(Source &source, std::size_t stage)
{
    constexpr qsizetype namesPerQuery = 100;
    std::set<std::string> names;
    for (const auto &[name, absence] : source.missing) {
        if (absence.lastSeen == (stage == 0 ? metricNotChecked : lastSampleNotFound))
            names.insert(name);
    }
    if (stage + 1 == metricSearchStages.size())
        recallLongSearches(source, names);
    if (names.empty() || stage == metricSearchStages.size())
        return finish();
    QStringList patterns;
    for (const std::string &name : names) {
        static const QRegularExpression special(u"([][\\\\.+*?()|{}^$])"_s);
        patterns.append(QString::fromStdString(name).replace(special, u"\\\\1"_s));
    }
    std::vector<DataQuery> queries;
    for (qsizetype first = 0; first < patterns.size(); first += namesPerQuery)
        queries.emplace_back(metricSearchQuery(patterns.mid(first, namesPerQuery), metricSearchStages[stage], m_now)).refId =
            std::to_string(first);
    whenFinished(
        source.backend->query(source.settings, std::move(queries)),
        [self = shared_from_this(), &source, stage, names](const QueryResults &results) { self->read(source, stage, names, results); });
}

void MetricCheck::read(Source &source, std::size_t stage, const std::set<std::string> &names, const QueryResults &results)
{
    std::map<std::string, qint64> times;
    bool isComplete = true; // otherwise a server without a result may have the others
    for (const auto &[refId, result] : results) {
        addLastSamples(times, result.frames);
        isComplete &= !result.error;
        source.isUnreachable |= result.error && isConnectivityError(*result.error) && stage == 0;
        for (const QueryResult &other : result.ofOtherReplicas) {
            addLastSamples(times, other.frames);
            isComplete &= !other.error;
        }
    }
    if (isComplete && stage == 0 && !times.contains({})) // it does not evaluate PromQL
        source.missing.clear();
    const bool isLast = stage + 1 == metricSearchStages.size();
    for (auto each = source.missing.begin(); each != source.missing.end();) {
        auto &[name, absence] = *each;
        const auto seen = times.find(name);
        if (seen != times.end() && stage == 0) {
            each = source.missing.erase(each);
            continue;
        }
        if (seen != times.end())
            absence = {std::min(seen->second, epochMillisOf(m_now)),
                       std::chrono::duration_cast<Millis>(m_now - fromEpochMillis(seen->second))};
        else if (isComplete && names.contains(name))
            absence = {isLast ? 0 : lastSampleNotFound, std::max(metricSearchStages[stage].span, promQlLookBack)};
        if (isLast && names.contains(name)) {
            const std::lock_guard lock(m_searches->mutex);
            m_searches->byMetric[{source.settings.id, name}] = {m_now, absence};
        }
        ++each;
    }
    ask(source, isComplete ? stage + 1 : metricSearchStages.size());
}

std::vector<UnknownMetric> MetricCheck::findingsOf(const Need &need)
{
    const auto &missing = need.source->missing;
    const auto isProven = [&](const MetricUse &use) {
        const MetricAbsence &absence = missing.at(use.name);
        return absence.lastSeen != metricNotChecked && (use.lookBack <= promQlLookBack || absence.length > use.lookBack);
    };
    const auto isAbsent = [&](const MetricUse &use) {
        return missing.contains(use.name) && (isProven(use) || missing.at(use.name).lastSeen < 0);
    };
    std::vector<UnknownMetric> found;
    for (const MetricUse *use : blockingUses(need.uses, isAbsent)) {
        const auto earlier = std::ranges::find(need.earlier, use->name, &UnknownMetric::name);
        if (isProven(*use))
            found.push_back(unknownMetricOf(use->name, missing.at(use->name).lastSeen));
        else if (earlier != need.earlier.end()) // a failure brings no metric back
            found.push_back(*earlier);
        else if (!need.source->isUnreachable) // the rule shows that itself
            found.push_back(unknownMetricOf(use->name, metricNotChecked));
    }
    return found;
}

void MetricCheck::finish()
{
    if (--m_open > 0)
        return;
    Findings findings;
    for (const Need &need : m_needs) {
        for (UnknownMetric &each : findingsOf(need)) {
            if (std::vector<UnknownMetric> &ofRule = findings[need.ruleUid];
                std::ranges::count(ofRule, each.name, &UnknownMetric::name) == 0)
                ofRule.push_back(std::move(each));
        }
    }
    std::exchange(m_done, {})(std::move(findings));
}

} // namespace mdash
