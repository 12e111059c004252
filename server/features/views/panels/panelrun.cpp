#include "features/views/panels/panelrun.h"

#include "api/framejson.h"
#include "base/commontexts.h"
#include "base/regexbudget.h"
#include "features/datasources/queries/expressions/expressionengine.h"
#include "features/datasources/queries/prometheus/promframes.h"
#include "features/datasources/queries/responselimits.h"
#include "frames/comparisonframes.h"
#include "frames/fieldnames.h"
#include "frames/transformations.h"
#include "panels/variables/builtins.h"
#include "panels/variables/interpolate.h"
#include "panels/views/viewbuilders.h"
#include "panels/views/viewdata.h"
#include "panels/views/viewexemplars.h"

#include <algorithm>
#include <set>
#include <span>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostPoints = 2'000'000; // read for one panel

struct Failure
{
    std::string refId;
    Error error;
};

/// The frames of what is shown, in the order of the panel's queries, and what went wrong.
struct Collected
{
    Frames frames;
    Frames exemplars;
    std::vector<Failure> failures;
    std::vector<Notice> ofHidden; // such as that the input of an expression was cut
};

bool isHidden(const PanelPlan &plan, const std::string &refId)
{
    return std::find(plan.hidden.begin(), plan.hidden.end(), refId) != plan.hidden.end();
}

/// Answers are shared among panels, so they know nothing of the refId that this panel asked with.
void nameFrames(Frames &frames, const std::string &refId, bool tellValuesApart)
{
    for (Frame &frame : frames) {
        const bool isInstantHalf = frame.refId.ends_with(instantRefIdSuffix);
        frame.refId = isInstantHalf ? refId + std::string(instantRefIdSuffix) : refId;
        if (!tellValuesApart || isInstantHalf)
            continue;
        for (Field &field : frame.fields) {
            if (field.name == "Value")
                field.name = "Value #" + refId;
        }
    }
}

bool asksForTable(const PanelPlan &plan, const std::string &refId)
{
    return std::any_of(plan.queries.begin(), plan.queries.end(), [&](const PlannedQuery &planned) {
        return planned.query.refId == refId && planned.isTable;
    });
}

/// Loki's numbers of one moment are rows of one table, with a column for each label, as the field's dashboards expect them.
Frames asShown(const PanelPlan &plan, const std::string &refId, Frames frames)
{
    const bool isOfLoki = std::any_of(plan.queries.begin(), plan.queries.end(), [&](const PlannedQuery &planned) {
        return planned.query.refId == refId && queryLanguageOf(planned.source.type) == QueryLanguage::LogQl;
    });
    const bool isOfOneMoment = !frames.empty() && frames.front().meta.type == "numeric-multi";
    return isOfLoki && isOfOneMoment ? promTable(frames, "Value #" + refId, LabelColumns::Sorted) : std::move(frames);
}

bool isOfPrometheus(const PlannedQuery &planned)
{
    return queryLanguageOf(planned.source.type) == QueryLanguage::PromQl;
}

/// Among several Prometheus tables, one without rows keeps its columns, as in Grafana: later steps refer to them by name.
void addEmptyPromTables(const PanelPlan &plan, QueryResults &answers)
{
    const auto isShownWithData = [&plan](const auto &answer) { return !answer.second.frames.empty() && !isHidden(plan, answer.first); };
    if (!plan.hasSeveralTables || !plan.expressions.empty() || std::ranges::none_of(answers, isShownWithData))
        return;
    for (const PlannedQuery &planned : plan.queries) {
        const auto answer = answers.find(planned.query.refId);
        if (planned.isTable && isOfPrometheus(planned) && answer != answers.end() && answer->second.frames.empty() && !answer->second.error)
            answer->second.frames.push_back(
                {{}, {}, {.type = "table"}, {plainField("Time", Column::times({})), plainField("Value", Column::numbers({}))}});
    }
}

/// Grafana's Prometheus data source returns series first, then tables, then heat maps.
void orderPromFormats(const PanelPlan &plan, Frames &frames)
{
    const auto isOfFirstSource = [&plan](const PlannedQuery &planned) { return planned.source.uid == plan.queries.front().source.uid; };
    if (plan.queries.size() < 2 || !plan.borrowed.empty() || !isOfPrometheus(plan.queries.front()) ||
        !std::ranges::all_of(plan.queries, isOfFirstSource))
        return;
    const auto rank = [](const Frame &frame) { return frame.meta.type == "heatmap-rows" ? 2 : int{frame.meta.type == "table"}; };
    if (!std::ranges::is_sorted(frames, {}, rank))
        std::ranges::stable_sort(frames, {}, rank);
}

Frames afterSteps(Frames frames, const std::vector<JsonValue> &steps, const ViewContext &context)
{
    std::vector<Notice> notices; // the panel that has the steps says them
    RegexBudget watch;
    frames = transformed(std::move(frames), steps, [&](std::string_view text) { return context.withValues(text); }, context.zone, notices);
    if (watch.hasFailed()) {
        frames.assign(1, Frame());
        frames.front().meta.notices.push_back({"error", watch.result().error().detail});
    }
    return frames;
}

/// The results of other panels, for which their answers are taken out of @p answers.
QueryResults takeBorrowed(const PanelPlan &plan, QueryResults &answers, const ViewContext &context)
{
    QueryResults results;
    for (const BorrowedResult &borrowed : plan.borrowed) {
        QueryResults theirs;
        for (std::size_t i = 0; i < borrowed.askedAs.size(); ++i) {
            if (const auto answer = answers.find(borrowed.askedAs[i]); answer != answers.end()) {
                theirs[borrowed.plan.queries[i].query.refId] = std::move(answer->second);
                answers.erase(answer);
            }
        }
        QueryResult &result = results[borrowed.refId] = shownData(borrowed.plan, std::move(theirs), *context.scope, context.zone);
        std::vector<Notice> ofQueries; // most transformations make new frames
        addFrameNotices(result.frames, ofQueries);
        result.frames = afterSteps(std::move(result.frames), borrowed.transformations, context);
        addNotices(result, ofQueries);
        if (borrowed.earlierBy > Millis(0))
            result.frames = asComparisonFrames(std::move(result.frames), borrowed.earlierBy);
    }
    return results;
}

void cutToBudget(Frames &frames)
{
    if (pointsOf(frames) <= mostPoints)
        return;
    keepFirstPoints(frames, mostPoints);
    if (!frames.empty())
        frames.front().meta.notices.push_back(
            {"warning", userText("panels.pointsTruncated",
                                 u"Only the first 2,000,000 points are shown: choose a shorter time range or fewer series."_s)});
}

Collected collect(const PanelPlan &plan, QueryResults answers, const ViewContext &context)
{
    Collected collected;
    QueryResults borrowed = takeBorrowed(plan, answers, context);
    addEmptyPromTables(plan, answers);
    for (auto &[refId, answer] : answers) {
        nameFrames(answer.frames, refId, plan.hasSeveralTables && asksForTable(plan, refId));
        std::ranges::move(takeExemplarFrames(answer.frames), std::back_inserter(collected.exemplars));
    }
    answers.merge(borrowed);
    for (const auto &[refId, answer] : answers) {
        if (isHidden(plan, refId))
            addFrameNotices(answer.frames, collected.ofHidden);
    }
    for (const auto &[refId, error] : plan.errors)
        collected.failures.push_back({refId, error});
    bool isCauseHidden = false; // an expression lacks a query that is not shown, so that query's error is what helps
    if (!plan.expressions.empty()) {
        for (const auto &[refId, error] : plan.errors)
            answers[refId].error = error;
        answers = evaluateExpressions(plan.expressions, std::move(answers), {});
        for (const auto &[refId, error] : plan.errors)
            answers.erase(refId);
        isCauseHidden = std::any_of(answers.begin(), answers.end(), [](const auto &answer) {
            return answer.second.error && answer.second.error->messageId == "sse.dependencyError"_L1;
        });
    }
    for (const std::string &refId : plan.order) {
        const auto answer = answers.find(refId);
        if (answer == answers.end())
            continue;
        if (answer->second.error && (isCauseHidden || !isHidden(plan, refId)))
            collected.failures.push_back({refId, *answer->second.error});
        if (isHidden(plan, refId))
            continue;
        Frames frames = asShown(plan, refId, std::move(answer->second.frames));
        std::move(frames.begin(), frames.end(), std::back_inserter(collected.frames));
    }
    orderPromFormats(plan, collected.frames);
    cutToBudget(collected.frames);
    return collected;
}

/// A query with the values of its variables, to go on with it elsewhere: its text, or all its JSON where a text alone does not say it.
std::string expressionIn(const JsonValue &model, QueryLanguage language, const std::string &executed)
{
    if (isSql(language) || isFormLanguage(language) || language == QueryLanguage::Graphite || language == QueryLanguage::Lucene)
        return model.json();
    return language == QueryLanguage::InfluxQl ? executed : std::string(model["expr"].string());
}

/// The name of the data source if it is down or too slow. Empty if the query is at fault.
std::string failedSourceOf(const PanelPlan &plan, const Failure &failure)
{
    const ErrorCode code = failure.error.code;
    if (code != ErrorCode::BadGateway && code != ErrorCode::Timeout)
        return {};
    const auto failed = std::ranges::find(plan.queries, failure.refId, [](const PlannedQuery &planned) { return planned.query.refId; });
    return failed == plan.queries.end() ? std::string() : failed->source.name;
}

std::vector<view::QueryInfo> queryInfos(const PanelPlan &plan, const QueryResults &answers)
{
    std::vector<view::QueryInfo> infos;
    // Without the repeats of a time comparison.
    const bool compares = !plan.borrowed.empty() && plan.borrowed.back().earlierBy > Millis(0);
    for (const PlannedQuery &planned :
         std::span(plan.queries).first(plan.queries.size() - (compares ? plan.borrowed.back().askedAs.size() : 0))) {
        view::QueryInfo info;
        info.refId = planned.query.refId;
        info.source = planned.source.name;
        info.text = planned.query.model;
        if (const auto answer = answers.find(info.refId); answer != answers.end()) {
            info.milliseconds = static_cast<double>(answer->second.took.count());
            info.points = pointsOf(answer->second.frames);
            if (!answer->second.frames.empty() && !answer->second.frames.front().meta.executedQueryString.empty())
                info.text = answer->second.frames.front().meta.executedQueryString;
        }
        info.sourceUid = planned.source.uid;
        if (const auto model = JsonDocument::parse(planned.query.model))
            info.expression = expressionIn(model->root(), queryLanguageOf(planned.source.type), info.text);
        infos.push_back(std::move(info));
    }
    return infos;
}

ViewContext contextOf(const PanelRequest &request, const PanelPlan &plan, const Scope &scope, const BuiltInValues &values, TimePoint now)
{
    ViewContext context;
    context.range = plan.time.range;
    context.zone = values.zone;
    context.dateFormats = values.dateFormats;
    context.now = now;
    context.width = request.width;
    context.height = request.height;
    context.inspect = request.inspect;
    context.allRows = request.allRows;
    context.footerFilters = request.footerFilters;
    context.frame = request.frame;
    context.scope = &scope;
    context.exploreTargets = request.exploreTargets;
    context.timeInfo = plan.time.info;
    context.timeShiftMs = plan.time.shiftMs;
    return context;
}

/// Fields bear the names by which transformations and overrides find them. @p counts gets how many rows each frame really has.
void writeStage(JsonWriter &json, JsonWriter &counts, const Frames &frames)
{
    constexpr std::size_t mostStageRows = 100, mostStageFrames = 1'000;
    std::size_t cellsLeft = 20'000;
    const auto shownNames = fieldDisplayNames(frames);
    json.beginArray();
    counts.beginArray();
    for (std::size_t i = 0; i < std::min(frames.size(), mostStageFrames); ++i) {
        Frame frame = frames[i];
        counts.value(frame.rows());
        keepFirstRows(frame, std::clamp<std::size_t>(cellsLeft / (frame.fields.size() + 1), 1, mostStageRows));
        cellsLeft -= std::min(cellsLeft, frame.rows() * frame.fields.size());
        for (std::size_t field = 0; field < frame.fields.size(); ++field)
            frame.fields[field].config.displayName = shownNames[i][field];
        writeFrame(json, frame);
    }
    json.endArray();
    counts.endArray();
}

} // namespace

void withholdHiddenSeries(view::Body &body)
{
    if (auto *slices = std::get_if<view::SlicesBody>(&body))
        slices->hiddenItems.clear();
    if (auto *bars = std::get_if<view::BarsBody>(&body))
        bars->hiddenSeries.clear();
    if (auto *logs = std::get_if<view::LogsBody>(&body); logs && logs->details == "none" && !logs->showLabels) {
        for (view::LogLine &line : logs->lines) {
            line.labels.clear();
            line.detail.clear();
        }
    }
    auto *graph = std::get_if<view::TimeSeriesBody>(&body);
    if (!graph || graph->candles) // candles refer to series by index
        return;
    std::set<std::string> edgesOfFills;
    for (const view::Series &series : graph->series)
        edgesOfFills.insert(series.fillBelowTo);
    const auto isNeverShown = [&](const view::Series &series) {
        return series.hidden.viz && (series.hidden.tooltip || graph->tooltip.mode == "none") &&
               (series.hidden.legend || !graph->legend.shown) && !edgesOfFills.contains(series.name);
    };
    graph->series.erase(std::remove_if(graph->series.begin(), graph->series.end(), isNeverShown), graph->series.end());
}

view::PanelError panelErrorOf(const Error &error)
{
    const bool hidesDetail = error.code == ErrorCode::Internal && error.messageId != workFailed;
    return {(error.messageId.isEmpty() ? defaultMessageId(error.code) : error.messageId).toStdString(),
            hidesDetail ? userText("common.internalError", u"Internal error"_s) : error.detail};
}

QueryResult shownData(const PanelPlan &plan, QueryResults answers, const Scope &scope, const QTimeZone &zone)
{
    ViewContext context;
    context.scope = &scope;
    context.zone = zone;
    Collected collected = collect(plan, std::move(answers), context);
    QueryResult result;
    result.frames = std::move(collected.frames);
    if (!collected.failures.empty())
        result.error = collected.failures.front().error;
    addNotices(result, collected.ofHidden);
    return result;
}

std::string stagesLine(const PanelRequest &request, const PanelPlan &plan, QueryResults answers, const Scope &scope,
                       const BuiltInValues &values, TimePoint now)
{
    constexpr std::size_t mostStages = 50;
    const PanelModel &panel = *request.instance.panel;
    Scope display(&scope);
    setDisplayBuiltIns(display, values, plan.interval);
    const ViewContext context = contextOf(request, plan, display, values, now);
    Frames frames = collect(plan, std::move(answers), context).frames;

    std::string line, rows;
    JsonWriter json(line), counts(rows);
    json.beginObject().member("kind", "stages").member("id", panel.id).key("stages").beginArray();
    counts.beginArray();
    writeStage(json, counts, frames);
    for (std::size_t i = 0; i < std::min(panel.transformations.size(), mostStages); ++i) {
        frames = afterSteps(std::move(frames), {panel.transformations[i]}, context);
        writeStage(json, counts, frames);
    }
    counts.endArray();
    json.endArray().rawMember("rows", rows).endObject();
    return line + '\n';
}

PanelView viewOf(const PanelRequest &request, const PanelPlan &plan, QueryResults answers, const Scope &scope, const BuiltInValues &values,
                 TimePoint now)
{
    const PanelModel &panel = plan.shownAs ? *plan.shownAs : *request.instance.panel;
    Scope display(&scope);
    setDisplayBuiltIns(display, values, plan.interval);
    const ViewContext context = contextOf(request, plan, display, values, now);
    std::vector<view::QueryInfo> infos;
    if (request.showsQueries)
        infos = queryInfos(plan, answers);
    Collected collected = collect(plan, std::move(answers), context);
    PanelView view;
    if (collected.frames.empty() && !collected.failures.empty()) {
        view::PanelError error = panelErrorOf(collected.failures.front().error);
        error.refId = collected.failures.front().refId;
        error.source = failedSourceOf(plan, collected.failures.front());
        view = buildErrorView(panel, std::move(error), context);
        if (collected.failures.front().error.code == ErrorCode::NotImplemented)
            view.state = view::PanelState::Unsupported;
    } else {
        if (!request.data)
            std::ranges::move(collected.exemplars, std::back_inserter(collected.frames));
        view = request.data ? buildDataView(panel, std::move(collected.frames), *request.data, context)
                            : buildPanelView(panel, std::move(collected.frames), context);
        std::ranges::copy(collected.ofHidden, std::back_inserter(view.notices));
        for (const Failure &failure : collected.failures)
            view.notices.push_back({"error", withLabel(failure.refId, panelErrorOf(failure.error).message)});
    }
    for (const UserText &notice : plan.notices)
        view.notices.push_back({"warning", notice});
    for (const PlannedQuery &planned : plan.queries) {
        if (!planned.stream.empty() && view.state != view::PanelState::Error)
            view.streams.push_back(planned.stream);
    }
    if (!values.mayQuery)
        withholdHiddenSeries(view.body);
    view.queries = std::move(infos);
    return view;
}

} // namespace mdash
