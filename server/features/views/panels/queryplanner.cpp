#include "features/views/panels/queryplanner.h"

#include "api/codec/bodyreader.h"
#include "base/duration.h"
#include "base/epochtime.h"
#include "base/queryinterval.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/queryzone.h"
#include "features/views/panels/answers.h"
#include "features/views/panels/panelfilters.h"
#include "features/views/panels/timecomparison.h"
#include "model/accessdenied.h"
#include "panels/queries/graphitetarget.h"
#include "panels/queries/metricmath.h"
#include "panels/queries/querytext.h"
#include "panels/queries/variablesite.h"
#include "panels/sourcetypes/sourcetype.h"
#include "panels/variables/grouping.h"
#include "panels/variables/interpolate.h"
#include "panels/variables/properties.h"
#include "panels/views/viewexemplars.h"

#include <QDateTime>

#include <algorithm>
#include <array>
#include <numeric>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int deepestReuse = 3; // panels that show the result of one that shows the result of one …

constexpr int mostBorrowed = 50; // by one panel, with those that the others borrow

qint64 pointsFor(const PlanInput &input)
{
    if (input.panel.maxDataPoints)
        return *input.panel.maxDataPoints;
    constexpr int grain = 50; // so that windows of nearly the same size ask the same
    return (input.width + grain - 1) / grain * grain;
}

bool hasMinStep(const JsonValue &model)
{
    return model["interval"].isNumber() || !model["interval"].string().empty();
}

/// Whether @p model is a Prometheus query whose step is the panel's interval.
bool isOnPanelSteps(const JsonValue &model, QueryLanguage language)
{
    return language == QueryLanguage::PromQl && !asBoolean(model["instant"]).value_or(false) && !hasMinStep(model);
}

/// Prometheus's start and end are rounded down to whole steps anyway, so a moving range of whole steps can move by a step without
/// changing the result. Any other range moves by a part of the step, at most 10 s, which leaves the steps where they are.
Millis grainOf(const JsonValue &model, QueryLanguage language, const PanelTime &time, Millis interval)
{
    const bool movesByWholeSteps = time.moving.from && time.moving.to && time.range.length() % std::max(interval, Millis(1)) == Millis(0);
    return movesByWholeSteps && isOnPanelSteps(model, language) ? interval : rangeStepOf(interval);
}

/// The offset that aligns the steps of a query to the days of the dashboard's zone. As in Grafana, a Prometheus query over an absolute
/// range in the browser's zone has none. It is 0 also where it would move nothing, so that viewers in different zones share the query.
Millis stepOffsetOf(const PlanInput &input, const JsonValue &model, QueryLanguage language, const DataQuery &query)
{
    const bool isPromQl = language == QueryLanguage::PromQl;
    const bool isInstant = asBoolean(model["instant"]).value_or(false) && !asBoolean(model["range"]).value_or(false);
    if ((!isPromQl && language != QueryLanguage::LogsQl) || isInstant ||
        (isPromQl && input.isBrowserZone && !input.isRelative && !input.isMoving))
        return Millis(0);
    const QDateTime end = QDateTime::fromMSecsSinceEpoch(query.range.to.time_since_epoch().count(), Qt::UTC);
    const Millis offset = std::chrono::seconds(input.calendar.zone.offsetFromUtc(end));
    const bool isStepKnown = (isPromQl ? isOnPanelSteps(model, language) : !model["step"].isNumber() && model["step"].string().empty()) &&
                             !hasMinStep(model) && asNumber(model["intervalFactor"]).value_or(1) <= 1 &&
                             query.interval >= safeInterval(query.range);
    return isStepKnown && offset % query.interval == Millis(0) ? Millis(0) : offset;
}

/// VictoriaLogs takes one offset for all steps, so its days before a change of the clocks do not begin at midnight.
std::optional<UserText> shiftedDaysNotice(const JsonValue &model, const DataQuery &query, const QTimeZone &zone)
{
    const bool hasSteps = query.queryType == "statsRange" || query.queryType == "hits";
    if (!hasSteps || parseMinInterval(model["step"].string()).value_or(query.interval) < std::chrono::days(1))
        return std::nullopt;
    const QDateTime change =
        zone.nextTransition(QDateTime::fromMSecsSinceEpoch(query.range.from.time_since_epoch().count(), Qt::UTC)).atUtc;
    if (!change.isValid() || change.toMSecsSinceEpoch() >= query.range.to.time_since_epoch().count())
        return std::nullopt;
    return userText("panels.shiftedDays", u"The clocks changed on %1, so earlier steps do not begin at midnight."_s,
                    change.toTimeZone(zone).date().toString(Qt::ISODate));
}

bool isPrometheus(std::string_view type)
{
    return queryLanguageOf(type) == QueryLanguage::PromQl;
}

Millis leastInterval(const PlanInput &input, const DataSourceEntry *source)
{
    if (const auto own = parseMinInterval(interpolate(input.panel.minInterval, input.scope)))
        return *own;
    if (source) {
        if (const auto ofSource = parseMinInterval(source->minInterval))
            return *ofSource;
        if (isPrometheus(source->type))
            return Millis(15'000);
        if (sourceTypeOf(source->type).connection == SourceConnection::Database)
            return Millis(60'000);
    }
    return Millis(1);
}

/// "6h" in words: "last 6 hours"; the text itself where it is no plain length.
UserText lengthInWords(const std::string &text)
{
    const std::string count = text.substr(0, text.empty() ? 0 : text.size() - 1);
    const bool isPlain = !count.empty() && count.find_first_not_of("0123456789") == std::string::npos, isOne = count == "1";
    switch (isPlain ? text.back() : '\0') {
    case 's':
        return isOne ? userText("timeRange.lastSecond", u"last second"_s) : userText("timeRange.lastSeconds", u"last %1 seconds"_s, count);
    case 'm':
        return isOne ? userText("timeRange.lastMinute", u"last minute"_s) : userText("timeRange.lastMinutes", u"last %1 minutes"_s, count);
    case 'h': return isOne ? userText("timeRange.lastHour", u"last hour"_s) : userText("timeRange.lastHours", u"last %1 hours"_s, count);
    case 'd': return isOne ? userText("timeRange.lastDay", u"last day"_s) : userText("timeRange.lastDays", u"last %1 days"_s, count);
    case 'w': return isOne ? userText("timeRange.lastWeek", u"last week"_s) : userText("timeRange.lastWeeks", u"last %1 weeks"_s, count);
    case 'M':
        return isOne ? userText("timeRange.lastMonth", u"last month"_s) : userText("timeRange.lastMonths", u"last %1 months"_s, count);
    case 'y': return isOne ? userText("timeRange.lastYear", u"last year"_s) : userText("timeRange.lastYears", u"last %1 years"_s, count);
    default: return u"last "_s + fromUtf8(text);
    }
}

/// `6h` and `now/d` reach up to now, `+6h` from now on.
void applyRelativeTime(PanelTime &time, const std::string &text, const PlanInput &input)
{
    static const std::map<std::string, UserText> named{{"now/d", userText("timeRange.todaySoFar", u"today so far"_s)},
                                                       {"now/w", userText("timeRange.weekSoFar", u"this week so far"_s)},
                                                       {"now/M", userText("timeRange.monthSoFar", u"this month so far"_s)},
                                                       {"now/y", userText("timeRange.yearSoFar", u"this year so far"_s)}};
    const bool isAhead = text.starts_with('+') || text.starts_with("now+");
    std::string end = text.starts_with("now") ? text : (isAhead || text.starts_with('-') ? "now" : "now-") + text;
    if (text.find('-') == 4 && !parseTime(end, input.now, input.calendar, RoundTo::Start))
        end = text; // a date
    const auto range = parseTimeRange(isAhead ? "now" : end, isAhead ? end : "now", input.now, input.calendar);
    if (!range)
        time.problems.push_back(
            userText("panels.invalidRelativeTime",
                     u"The panel's relative time (timeFrom) \"%1\" is ignored: expected a value such as 6h, now/d or now-2y/y."_s, text));
    if (!range || !input.isRelative)
        return;
    time.range = *range;
    if (input.isMoving)
        time.moving = {isAhead || followsClock(end), !isAhead || followsClock(end)};
    if (named.contains(end))
        time.info = named.at(end);
    else if (end.starts_with("now-") && end.find_first_of("/+-", 4) == std::string::npos)
        time.info = lengthInWords(end.substr(4));
    else if (end.starts_with("now"))
        time.info = isAhead ? userText("timeRange.until", u"until now%1"_s, end.substr(3))
                            : userText("timeRange.since", u"since now%1"_s, end.substr(3));
    else
        time.info = u"since "_s + fromUtf8(end);
}

/// Into the past, with `+` into the future; days and months by the calendar.
void applyTimeShift(PanelTime &time, const std::string &text, const Calendar &calendar)
{
    const std::string math = text.starts_with("now") ? text : (text.starts_with('+') ? "now" : "now-") + text;
    const auto begin = parseTime(math, time.range.from, calendar, RoundTo::Start);
    const auto end = parseTime(math, time.range.to, calendar, RoundTo::End);
    if (!begin || !end || *begin > *end) {
        time.problems.push_back(userText("panels.invalidTimeShift",
                                         u"The panel's time shift (timeShift) \"%1\" is ignored: expected a value such as 1d or 1M/M."_s,
                                         text));
        return;
    }
    time.shiftMs = epochMillisOf(time.range.from) - epochMillisOf(*begin);
    time.range = {*begin, *end};
    if (!followsClock(math))
        time.moving = {};
    time.info = time.info.isEmpty() ? userText("timeRange.shifted", u"shifted by %1"_s, text)
                                    : userText("timeRange.rangeShifted", u"%1, shifted by %2"_s, time.info, text);
}

const PanelModel *panelWithId(const DashboardModel &dashboard, qint64 id)
{
    for (const PanelModel &panel : dashboard.panels) {
        if (panel.id == id)
            return &panel;
        for (const PanelModel &inner : panel.panels) {
            if (inner.id == id)
                return &inner;
        }
    }
    return nullptr;
}

/// VictoriaMetrics' plugin keeps a dashboard's WITH templates in a constant.
std::string withMetricsQlTemplates(const std::string &model, const Scope &scope)
{
    const auto templates = scope.find("withTemplate");
    if (!templates || !templates->trusted || templates->values.empty() || trimmed(templates->values.front()).empty())
        return model;
    const std::string defined =
        interpolateQuery(templates->values.front(), scope, QueryLanguage::PromQl).value_or(templates->values.front());
    return withMembersOfObject(
        model, {{"expr", doubleQuoted("WITH(\n" + defined + "\n)\n" + std::string(jsonOrEmpty(model).root()["expr"].string()))}});
}

class Planning
{
public:
    Planning(const PlanInput &input, int depth, int &borrowings) : m_input(input), m_depth(depth), m_borrowings(borrowings)
    {
        m_plan.time = timeOf(input);
        m_plan.zone = input.calendar.zone;
    }

    PanelPlan make()
    {
        m_plan.notices = m_plan.time.problems;
        addTargetsOf(m_input.panel);
        for (PlannedQuery &planned : m_plan.queries)
            planned.query.feedsExpression |= !m_plan.expressions.empty() && isSql(queryLanguageOf(planned.source.type));
        m_plan.hasSeveralTables = m_tables > 1;
        return std::move(m_plan);
    }

private:
    bool borrows(const Target &target) const
    {
        return target.datasource.isDashboard() || (m_input.panel.datasource.isDashboard() && !target.datasource.isExpression());
    }

    void addTargetsOf(const PanelModel &panel)
    {
        const bool hasExpressions = std::any_of(panel.targets.begin(), panel.targets.end(), [](const Target &target) { return target.datasource.isExpression(); });
        for (const Target &target : panel.targets) {
            if (target.hidden && !hasExpressions)
                continue;
            m_plan.order.push_back(target.refId);
            if (target.hidden)
                m_plan.hidden.push_back(target.refId);
            if (borrows(target))
                addTargetsOfOther(target);
            else if (target.datasource.isExpression())
                addExpression(target);
            else
                addQuery(panel, target);
        }
        if (panel.targets.empty())
            addUsualQuery(panel);
    }

    /// Test data draws something without being asked for it.
    void addUsualQuery(const PanelModel &panel)
    {
        const auto uid = firstValue(panel.datasource.uid);
        const DataSourceEntry *source = uid ? m_input.sources.find({*uid, panel.datasource.type}) : nullptr;
        if (!source || !sourceTypeOf(source->type).has(SourceCapability::Scenarios))
            return;
        m_plan.order.emplace_back("A");
        addQuery(panel, {.refId = "A", .datasource = panel.datasource, .model = {}});
    }

    /// The target is the result of another panel.
    void addTargetsOfOther(const Target &target)
    {
        const PanelModel *other = panelWithId(m_input.dashboard, target.model["panelId"].integer());
        if (!other || m_depth >= deepestReuse || ++m_borrowings > mostBorrowed) {
            m_plan.errors.emplace_back(
                target.refId, Error{ErrorCode::NotFound,
                                    userText("panels.sourcePanelNotFound", u"The panel whose results this panel uses was not found"_s),
                                    u"panels.sourcePanelNotFound"_s,
                                    {}});
            return;
        }
        const bool hasOwnTime = !other->timeFrom.empty() || !other->timeShift.empty();
        const PlanInput input{m_input.dashboard,
                              *other,
                              m_input.scope,
                              m_input.sources,
                              hasOwnTime ? m_input.range : m_plan.time.range,
                              m_input.isRelative,
                              m_input.isMoving,
                              m_input.calendar,
                              m_input.now,
                              m_input.width,
                              m_input.reuses,
                              m_input.isBrowserZone,
                              {},
                              false,
                              hasOwnTime ? m_input.moving : m_plan.time.moving,
                              m_input.readsStreams};
        BorrowedResult result{target.refId, Planning(input, m_depth + 1, m_borrowings).make(), {}, {}};
        if (result.plan.queries.empty() && !result.plan.errors.empty()) {
            m_plan.errors.emplace_back(target.refId, result.plan.errors.front().second);
            return;
        }
        if (target.model["withTransforms"].boolean())
            result.transformations = other->transformations;
        for (PlannedQuery planned : result.plan.queries) {
            planned.query.refId = result.askedAs.emplace_back(freeRefId(planned.query.refId));
            m_plan.queries.push_back(std::move(planned));
        }
        if (hasOwnTime && m_input.panel.datasource.isDashboard())
            m_plan.time = result.plan.time;
        m_plan.interval = result.plan.interval;
        m_plan.notices += result.plan.notices;
        m_plan.borrowed.push_back(std::move(result));
    }

    /// @p wanted, after which made-up data is named, unless another question has it.
    std::string freeRefId(const std::string &wanted)
    {
        if (m_refIds.empty()) {
            for (const Target &target : m_input.panel.targets)
                m_refIds.insert(borrows(target) ? std::string() : target.refId);
        }
        std::string refId = wanted;
        while (!m_refIds.insert(refId).second)
            refId += '/' + std::to_string(m_refIds.size());
        return refId;
    }

    void addExpression(const Target &target)
    {
        auto query = queryOf(target, nullptr);
        if (query)
            m_plan.expressions.push_back(std::move(*query));
    }

    void addQuery(const PanelModel &panel, const Target &target)
    {
        const auto uid = firstValue(target.datasource.uid);
        if (!uid) {
            m_plan.errors.emplace_back(target.refId, uid.error());
            return;
        }
        const SourceRef wanted{*uid, target.datasource.type};
        const DataSourceEntry *source = m_input.sources.find(wanted);
        if (!source) {
            m_plan.errors.emplace_back(target.refId, sourceNotFound(wanted));
            return;
        }
        const QueryLanguage written = queryLanguageOf(target.datasource.type);
        const QueryLanguage spoken = queryLanguageOf(source->type);
        if (written != QueryLanguage::None && written != spoken) {
            m_plan.errors.emplace_back(target.refId,
                                       Error{ErrorCode::NotImplemented,
                                             userText("panels.dataSourceTypeMismatch",
                                                      u"The query is for data sources of type %1, but its data source is of type %2."_s,
                                                      target.datasource.type, source->type),
                                             u"panels.unsupportedSource"_s,
                                             {}});
            return;
        }
        const bool isBlank = target.model[spoken == QueryLanguage::Graphite ? "target" : "expr"].string().find_first_not_of(" \t\r\n") ==
                             std::string_view::npos;
        if (isBlank && (spoken == QueryLanguage::PromQl || spoken == QueryLanguage::LogQl || spoken == QueryLanguage::Graphite))
            return; // as an editor leaves it
        auto query = spoken == QueryLanguage::Graphite     ? graphiteQueryOf(target, source)
                     : spoken == QueryLanguage::AwsMetrics ? awsQueryOf(target, source)
                                                           : queryOf(target, source);
        if (!query)
            return;
        if (source->uid == "grafana" && query->queryType == "measurements")
            return addStream(*source, *std::move(query));
        const bool isMadeUp = sourceTypeOf(source->type).has(SourceCapability::Synthetic);
        query->panelId = isMadeUp ? panel.id : 0;
        const bool isTable = target.model["format"].string() == "table" && !isSql(spoken) && !isFormLanguage(spoken);
        m_tables += isTable ? 1 : 0;
        const Millis keepFor = m_input.reuses && !m_input.isMoving ? keptForReuse : std::min(m_plan.interval, keptForViewers);
        m_plan.queries.push_back(
            {*source, std::move(*query), keepFor, isTable, spoken == QueryLanguage::PromQl && !hasMinStep(target.model)});
    }

    /// Its result changes with each message, so it is not shared.
    void addStream(const DataSourceEntry &source, DataQuery query)
    {
        if (!m_input.readsStreams) {
            m_plan.errors.emplace_back(query.refId,
                                       accessDenied(userText("live.channelOrgMember", u"member of the channel's organisation"_s)));
            return;
        }
        query.range = m_plan.time.range;
        const std::string channel(jsonOrEmpty(query.model).root()["channel"].string());
        m_plan.queries.push_back({.source = source, .query = std::move(query), .stream = channel});
    }

    /// Each query is asked by itself, so it takes along the text of those that it refers to.
    std::optional<DataQuery> graphiteQueryOf(Target target, const DataSourceEntry *source)
    {
        if (m_models.empty()) {
            for (const Target &each : m_input.panel.targets)
                m_models.emplace(each.refId, each.model);
        }
        const auto whole = wholeGraphiteTarget(target.model, m_models).and_then([&](const std::string &text) {
            std::string model;
            JsonWriter json(model);
            json.beginObject().member("target", text);
            if (const JsonValue run = target.model["requestId"]; run.exists()) // an editor's new run is a new question
                json.rawMember("requestId", run.json());
            json.endObject();
            return JsonDocument::parse(model);
        });
        if (!whole) {
            m_plan.errors.emplace_back(target.refId, whole.error());
            return std::nullopt;
        }
        target.model = whole->root();
        return queryOf(target, source);
    }

    std::optional<DataQuery> awsQueryOf(Target target, const DataSourceEntry *source)
    {
        const auto whole = withReferencedMetrics(target.model.json(), [&] {
            std::map<std::string, std::string> models;
            for (const Target &each : m_input.panel.targets) {
                if (each.datasource.uid == target.datasource.uid)
                    models.emplace(each.refId, each.model.json());
            }
            return models;
        });
        const auto document = JsonDocument::parse(whole.value_or(""));
        target.model = document ? document->root() : target.model;
        return queryOf(target, source);
    }

    /// Of a data source variable with several values a query takes the first.
    Result<std::string> firstValue(const std::string &uid) const
    {
        return interpolateChoice(uid, m_input.scope, "csv").map([&uid](const std::string &text) {
            return text == uid ? text : text.substr(0, text.find(','));
        });
    }

    /// @p model with the dashboard's ad-hoc filters for @p source in its query text.
    Result<std::string> filtered(std::string model, const DataSourceEntry &source)
    {
        const std::vector<LabelFilter> filters = TRY(filtersFor({m_input.dashboard, m_input.scope, m_input.sources}, source));
        const QueryLanguage language = queryLanguageOf(source.type);
        if (!filters.empty() &&
            (language == QueryLanguage::Lucene || language == QueryLanguage::InfluxQl || language == QueryLanguage::LogsQl))
            return withSearchFilters(model, filters);
        if (filters.empty() || takesFilters(source))
            return filters.empty() ? std::move(model) : withFilters(model, filters, language);
        UserText notice =
            userText("panels.filtersUnsupported", u"Ad hoc filters are not applied to data sources of type %1."_s, source.type);
        if (!m_plan.notices.contains(notice))
            m_plan.notices.push_back(std::move(notice));
        return model;
    }

    /// They cost a request, so they are fetched only where they are drawn.
    bool needsExemplars(const Target &target) const
    {
        const auto isOn = [&target](const char *name) { return asBoolean(target.model[name]).value_or(false); };
        return isOn("exemplar") && (isOn("range") || !isOn("instant")) && target.model["format"].string() != "table" && !target.hidden &&
               m_input.showsExemplars && drawsExemplars(m_input.panel.type);
    }

    std::optional<DataQuery> queryOf(const Target &target, const DataSourceEntry *source)
    {
        static constexpr std::array<std::string_view, 7> ours = {"refId",     "hide",     "datasource",  "key",
                                                                 "$$hashKey", "exemplar", "utcOffsetSec"};
        const QueryLanguage language = source ? queryLanguageOf(source->type) : QueryLanguage::Expression;
        if (const auto known = checkProperties(target.model, m_input.scope); !known && !m_plan.notices.contains(known.error().detail))
            m_plan.notices.push_back(known.error().detail);
        auto model = interpolateJson(target.model, m_input.scope, language, ours);
        if (model && source)
            model = filtered(withGrouping(std::move(*model), m_input.dashboard, m_input.scope, m_input.sources, *source), *source);
        if (model && source && sourceTypeOf(source->type).has(SourceCapability::WithTemplates))
            model = withMetricsQlTemplates(*model, m_input.scope);
        if (!model) {
            m_plan.errors.emplace_back(target.refId, model.error());
            return std::nullopt;
        }
        DataQuery query;
        query.refId = target.refId;
        query.datasourceUid = source ? source->uid : "__expr__";
        query.datasourceType = source ? source->type : "__expr__";
        query.model = std::move(*model);
        if (source && needsExemplars(target) && sourceTypeOf(source->type).has(SourceCapability::Exemplars))
            query.model = withMembersOfObject(query.model, {{"exemplar", "true"}});
        if (source)
            query.model = withViewerZone(std::move(query.model), source->type, m_input.calendar.zone);
        query.queryType = std::string(target.model["queryType"].string());
        query.maxDataPoints = pointsFor(m_input);
        query.interval = calculateInterval(m_plan.time.range, query.maxDataPoints, leastInterval(m_input, source));
        query.range = m_plan.time.range;
        const Millis offset = stepOffsetOf(m_input, target.model, language, query);
        const auto shifted =
            language == QueryLanguage::LogsQl ? shiftedDaysNotice(jsonOrEmpty(query.model).root(), query, m_plan.zone) : std::nullopt;
        if (shifted && !m_plan.notices.contains(*shifted))
            m_plan.notices.push_back(*shifted);
        if (offset != Millis(0))
            query.model =
                withTopLevelMembers(query.model, {{"utcOffsetSec", std::to_string(offset.count() / 1'000)}}).value_or(query.model);
        query.range = sharedRange(query.range, m_plan.time.moving, grainOf(target.model, language, m_plan.time, query.interval), offset);
        query.hidden = target.hidden;
        m_plan.interval = query.interval;
        return query;
    }

    const PlanInput &m_input;
    const int m_depth;
    int &m_borrowings;
    std::set<std::string> m_refIds;
    QueryModels m_models;
    PanelPlan m_plan;
    int m_tables = 0;
};

} // namespace

Millis rangeStepOf(Millis interval)
{
    return Millis(std::gcd(interval.count(), keptForViewers.count()));
}

PanelPlan planPanel(const PlanInput &input)
{
    int borrowings = 0;
    PanelPlan plan = Planning(input, 0, borrowings).make();
    addTimeComparison(plan, input);
    return plan;
}

PanelTime timeOf(const PlanInput &input)
{
    PanelTime time{input.range, {}, {}, input.isMoving ? input.moving : MovingEnds()};
    if (const std::string from(trimmed(interpolate(input.panel.timeFrom, input.scope))); !from.empty())
        applyRelativeTime(time, from, input);
    if (const std::string shift(trimmed(interpolate(input.panel.timeShift, input.scope))); !shift.empty())
        applyTimeShift(time, shift, input.calendar);
    if (input.panel.hideTimeOverride)
        time.info.clear();
    return time;
}

} // namespace mdash
