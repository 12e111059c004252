#include "features/panels/queryplanner.h"

#include "base/duration.h"
#include "base/queryinterval.h"
#include "base/utf8.h"
#include "features/panels/panelfilters.h"
#include "panels/queries/querytext.h"
#include "panels/variables/grouping.h"
#include "panels/variables/interpolate.h"

#include <algorithm>
#include <array>
#include <numeric>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr Millis longestKept{10'000};
constexpr int deepestReuse = 3; // panels that show the result of one that shows the result of one …

qint64 pointsFor(const PlanInput &input)
{
    if (input.panel.maxDataPoints)
        return *input.panel.maxDataPoints;
    constexpr int grain = 50; // so that windows of nearly the same size ask the same
    return (input.width + grain - 1) / grain * grain;
}

TimePoint alignedDown(TimePoint time, Millis step)
{
    const auto count = time.time_since_epoch().count();
    return TimePoint(Millis(count - count % std::max<qint64>(step.count(), 1)));
}

/// The end of what moves with the clock goes down to a whole grain, so that viewers who come within one ask the same.
TimeRange alignedRange(const TimeRange &range, Millis grain)
{
    const TimePoint to = alignedDown(range.to, grain);
    return {to - range.length(), to};
}

/// Series of a Prometheus stand on whole steps anyway. Else a part of the step, at most 10 s, which leaves the steps where they are.
Millis grainOf(const JsonValue &model, QueryLanguage language, Millis interval)
{
    const bool isOnSteps = language == QueryLanguage::PromQl && !model["instant"].boolean() && model["interval"].string().empty();
    return isOnSteps ? interval : Millis(std::gcd(interval.count(), longestKept.count()));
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
    }
    return Millis(1);
}

std::string unitWord(char unit)
{
    switch (unit) {
    case 's': return "second";
    case 'm': return "minute";
    case 'h': return "hour";
    case 'd': return "day";
    case 'w': return "week";
    case 'M': return "month";
    case 'y': return "year";
    default: return {};
    }
}

/// "6h" in words: "last 6 hours"; the text itself where it is no plain length.
std::string lengthInWords(const std::string &text)
{
    const std::string word = text.empty() ? std::string() : unitWord(text.back());
    const std::string count = text.substr(0, text.empty() ? 0 : text.size() - 1);
    if (word.empty() || count.empty() || count.find_first_not_of("0123456789") != std::string::npos)
        return "last " + text;
    return "last " + (count == "1" ? word : count + " " + word + "s");
}

/// `6h` and `now/d` reach up to now, `+6h` from now on.
void applyRelativeTime(PanelTime &time, const std::string &text, const PlanInput &input)
{
    static const std::map<std::string, std::string> named{
        {"now/d", "today so far"}, {"now/w", "this week so far"}, {"now/M", "this month so far"}, {"now/y", "this year so far"}};
    const bool isAhead = text.starts_with('+') || text.starts_with("now+");
    std::string end = text.starts_with("now") ? text : (isAhead || text.starts_with('-') ? "now" : "now-") + text;
    if (text.find('-') == 4 && !parseTime(end, input.now, input.calendar, RoundTo::Start))
        end = text; // a date
    const auto range = parseTimeRange(isAhead ? "now" : end, isAhead ? end : "now", input.now, input.calendar);
    if (!range)
        time.problems.push_back("The panel's relative time (timeFrom) \"" + text +
                                "\" is not applied: expected one like 6h, now/d or now-2y/y.");
    if (!range || !input.isRelative)
        return;
    time.range = *range;
    if (named.contains(end))
        time.info = named.at(end);
    else if (end.starts_with("now-") && end.find_first_of("/+-", 4) == std::string::npos)
        time.info = lengthInWords(end.substr(4));
    else
        time.info = (isAhead ? "until " : "since ") + end;
}

/// Into the past, with `+` into the future; days and months by the calendar.
void applyTimeShift(PanelTime &time, const std::string &text, const Calendar &calendar)
{
    const std::string math = text.starts_with("now") ? text : (text.starts_with('+') ? "now" : "now-") + text;
    const auto begin = parseTime(math, time.range.from, calendar, RoundTo::Start);
    const auto end = parseTime(math, time.range.to, calendar, RoundTo::End);
    if (!begin || !end || *begin > *end) {
        time.problems.push_back("The panel's time shift (timeShift) \"" + text + "\" is not applied: expected one like 1d or 1M/M.");
        return;
    }
    time.range = {*begin, *end};
    time.info += (time.info.empty() ? "" : ", ") + std::string("shifted by ") + text;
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

class Planning
{
public:
    explicit Planning(const PlanInput &input) : m_input(input) { m_plan.time = timeOf(input); }

    PanelPlan make()
    {
        m_plan.notices = m_plan.time.problems;
        addTargetsOf(m_input.panel, 0);
        m_plan.hasSeveralTables = m_tables > 1;
        return std::move(m_plan);
    }

private:
    void addTargetsOf(const PanelModel &panel, int depth)
    {
        const bool hasExpressions = std::any_of(panel.targets.begin(), panel.targets.end(), [](const Target &target) { return target.datasource.isExpression(); });
        for (const Target &target : panel.targets) {
            if (target.hidden && !hasExpressions)
                continue;
            m_plan.order.push_back(target.refId);
            if (target.hidden)
                m_plan.hidden.push_back(target.refId);
            if (target.datasource.isDashboard() || (panel.datasource.isDashboard() && !target.datasource.isExpression()))
                addTargetsOfOther(target, depth);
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
        if (!source || source->type != "testdata")
            return;
        m_plan.order.emplace_back("A");
        addQuery(panel, {.refId = "A", .datasource = panel.datasource, .model = {}});
    }

    /// The target is the result of another panel.
    void addTargetsOfOther(const Target &target, int depth)
    {
        const PanelModel *other = panelWithId(m_input.dashboard, target.model["panelId"].integer());
        if (!other || depth >= deepestReuse) {
            m_plan.errors.emplace_back(target.refId, Error{ErrorCode::NotFound, u"The panel whose result is shown here is not there"_s, u"panels.sourcePanelNotFound"_s, {}});
            return;
        }
        if (target.model["withTransforms"].boolean())
            m_plan.transformFirst.insert(m_plan.transformFirst.end(), other->transformations.begin(), other->transformations.end());
        addTargetsOf(*other, depth + 1);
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
            m_plan.errors.emplace_back(target.refId, Error{ErrorCode::NotImplemented, u"The query is for data sources of type %1, but its data source is of type %2."_s.arg(
                QString::fromStdString(target.datasource.type), QString::fromStdString(source->type)), u"panels.unsupportedSource"_s, {}});
            return;
        }
        const bool isBlank = target.model["expr"].string().find_first_not_of(" \t\r\n") == std::string_view::npos;
        if (isBlank && (spoken == QueryLanguage::PromQl || spoken == QueryLanguage::LogQl))
            return; // as an editor leaves it
        auto query = queryOf(target, source);
        if (!query)
            return;
        const bool isMadeUp = source->type == "testdata" || source->type == "datasource";
        query->panelId = isMadeUp ? panel.id : 0;
        const bool isTable = target.model["format"].string() == "table";
        m_tables += isTable ? 1 : 0;
        m_plan.queries.push_back({*source, std::move(*query), std::min(m_plan.interval, longestKept), isTable});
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
        const std::vector<LabelFilter> filters = filtersFor(m_input, source);
        if (filters.empty() || takesFilters(source))
            return filters.empty() ? std::move(model) : withFilters(model, filters, queryLanguageOf(source.type));
        std::string notice = "The filters are not applied to data sources of type " + source.type + ".";
        if (std::find(m_plan.notices.begin(), m_plan.notices.end(), notice) == m_plan.notices.end())
            m_plan.notices.push_back(std::move(notice));
        return model;
    }

    std::optional<DataQuery> queryOf(const Target &target, const DataSourceEntry *source)
    {
        // Exemplars: no panel draws them, and each would cost a request.
        static constexpr std::array<std::string_view, 6> ours = {"refId", "hide", "datasource", "key", "$$hashKey", "exemplar"};
        const QueryLanguage language = source ? queryLanguageOf(source->type) : QueryLanguage::Expression;
        auto model = interpolateJson(target.model, m_input.scope, language, ours);
        if (model && source)
            model = filtered(withGrouping(std::move(*model), m_input.dashboard, m_input.scope, m_input.sources, *source), *source);
        if (!model) {
            m_plan.errors.emplace_back(target.refId, model.error());
            return std::nullopt;
        }
        DataQuery query;
        query.refId = target.refId;
        query.datasourceUid = source ? source->uid : "__expr__";
        query.datasourceType = source ? source->type : "__expr__";
        query.model = std::move(*model);
        query.queryType = std::string(target.model["queryType"].string());
        query.maxDataPoints = pointsFor(m_input);
        query.interval = calculateInterval(m_plan.time.range, query.maxDataPoints, leastInterval(m_input, source));
        query.range = m_input.isMoving ? alignedRange(m_plan.time.range, grainOf(target.model, language, query.interval)) : m_plan.time.range;
        query.hidden = target.hidden;
        m_plan.interval = query.interval;
        return query;
    }

    const PlanInput &m_input;
    PanelPlan m_plan;
    int m_tables = 0;
};

} // namespace

PanelPlan planPanel(const PlanInput &input)
{
    return Planning(input).make();
}

PanelTime timeOf(const PlanInput &input)
{
    PanelTime time{input.range, {}};
    if (const std::string from(trimmed(interpolate(input.panel.timeFrom, input.scope))); !from.empty())
        applyRelativeTime(time, from, input);
    if (const std::string shift(trimmed(interpolate(input.panel.timeShift, input.scope))); !shift.empty())
        applyTimeShift(time, shift, input.calendar);
    if (input.panel.hideTimeOverride)
        time.info.clear();
    return time;
}

} // namespace mdash
