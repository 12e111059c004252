#include "features/views/panels/annotations.h"

#include "base/queryinterval.h"
#include "base/try.h"
#include "features/datasources/queries/prometheus/promframes.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/queryzone.h"
#include "features/views/panels/eventqueries.h"
#include "panels/fields/viewcolours.h"
#include "panels/queries/querytext.h"
#include "panels/sourcetypes/sourcetype.h"
#include "panels/variables/interpolate.h"

#include <algorithm>
#include <cmath>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 points = 500; // of one series; enough to see when something began
constexpr Millis kept{10'000};

/// In the order of the labels, as in Grafana.
std::vector<std::string> tagsOf(std::string_view keys, const Labels &labels)
{
    const std::string listed = ',' + std::string(keys) + ',';
    std::vector<std::string> tags;
    for (const auto &[name, value] : labels) {
        if (!value.empty() && listed.find(',' + name + ',') != std::string::npos)
            tags.push_back(value);
    }
    return tags;
}

AnnotationItem itemFor(const Labels &labels, const AnnotationModel &annotation)
{
    AnnotationItem item;
    item.title = withLabelValues(annotation.model["titleFormat"].string(annotation.name), labels);
    item.text = withLabelValues(annotation.model["textFormat"].string(), labels);
    item.tags = tagsOf(annotation.model["tagKeys"].string(), labels);
    item.colour = colourNamed(annotation.colour);
    return item;
}

/// Lines of Loki have labels, which the formats of title and text may name.
void appendRowsAsEvents(const Frame &frame, const AnnotationModel &annotation, const std::vector<qint64> &panels,
                        std::vector<AnnotationItem> &items)
{
    const auto patternFor = [&](const Labels &labels) {
        AnnotationItem item = itemFor(labels, annotation);
        item.panels = panels;
        return item;
    };
    if (frame.meta.customJson.find("LabeledTimeValues") == std::string::npos)
        return appendEvents(frame, annotation.model, patternFor({}), items);
    enum { LabelsField, TimeField, LineField };
    for (std::size_t row = 0; row < frame.rows(); ++row) {
        const JsonDocument written = jsonOrEmpty(frame.fields[LabelsField].values.strings()[row]);
        Labels labels;
        for (const auto &[name, value] : written.root().members())
            labels.emplace(name, value.string());
        AnnotationItem &item = items.emplace_back(patternFor(labels));
        item.time = frame.fields[TimeField].values.times()[row];
        for (const auto &[name, value] : annotation.model["tagKeys"].string().empty() ? labels : Labels()) {
            if (!value.empty() && std::ranges::count(item.tags, value) == 0)
                item.tags.push_back(value);
        }
        if (item.text.empty())
            item.text = frame.fields[LineField].values.strings()[row];
    }
}

/// The stretches of one series: points that follow each other within a step belong together.
void appendStretches(const Field &times, const Field &values, const AnnotationItem &pattern, std::vector<AnnotationItem> &items)
{
    const auto step = static_cast<std::int64_t>(times.config.intervalMs.value_or(60'000));
    bool isOpen = false;
    for (std::size_t row = 0; row < times.values.size(); ++row) {
        const auto value = values.values.isNull(row) ? std::nullopt : values.values.asNumber(row);
        if (!value || std::isnan(*value) || *value <= 0) {
            isOpen = false;
            continue;
        }
        const std::int64_t time = times.values.times()[row];
        if (isOpen && time <= items.back().timeEnd.value_or(items.back().time) + step) {
            items.back().timeEnd = time;
            continue;
        }
        items.push_back(pattern);
        items.back().time = time;
        isOpen = true;
    }
}

bool usesValueForTime(const JsonValue &model)
{
    const JsonValue option = (model["useValueForTime"].exists() ? model : model["target"])["useValueForTime"];
    return option.boolean() || option.string() == "on";
}

/// One event for each distinct value, which is a Unix time in milliseconds.
void appendValuesAsTimes(const Column &values, const AnnotationItem &pattern, std::vector<AnnotationItem> &items)
{
    constexpr double latestDate = 8.64e15; // of a browser
    std::set<std::int64_t> seen;
    for (std::size_t row = 0; row < values.size(); ++row) {
        const double value = values.asNumber(row).value_or(0);
        if (value > 0 && value <= latestDate && seen.insert(static_cast<std::int64_t>(value)).second)
            items.emplace_back(pattern).time = static_cast<std::int64_t>(value);
    }
}

/// Empty if the annotation has no query for a data source.
Result<std::string> writtenEventQuery(const AnnotationModel &annotation, const DataSourceEntry &source, const FilterInput &input)
{
    const SourceType &type = sourceTypeOf(source.type);
    const bool isOfDocuments = type.language == QueryLanguage::Lucene;
    if (const std::string query = eventQueryOf(annotation.model, type.language); !query.empty()) {
        const std::string written = TRY(interpolateJson(query, input.scope, type.language));
        const std::vector<LabelFilter> filters = TRY(isOfDocuments ? filtersFor(input, source) : std::vector<LabelFilter>());
        return filters.empty() ? written : withSearchFilters(written, filters);
    }
    if (type.isSupported())
        return std::string();
    return fail(ErrorCode::NotImplemented,
                userText("panels.dataSourceUnsupported", u"This version cannot query data sources of type %1."_s, source.type));
}

} // namespace

Notice annotationsFailedNotice()
{
    return {"warning", userText("panels.annotationsFailed", u"Some annotations could not be loaded."_s)};
}

Notice annotationsLimitedNotice(const AnnotationModel &annotation, qint64 shown)
{
    return {"warning",
            userText("panels.annotationsLimited", u"Only %1 events of the annotations \"%2\" are shown. Choose a shorter time range."_s,
                     shown, annotation.name)};
}

bool readsStoredAnnotations(const AnnotationModel &annotation)
{
    return annotation.builtIn || annotation.datasource.isBuiltIn() || annotation.datasource.type == "grafana";
}

std::vector<qint64> panelsOf(const AnnotationModel &annotation, const DashboardModel &dashboard)
{
    if (!annotation.excludesPanels)
        return annotation.panels;
    std::vector<qint64> shown;
    const auto add = [&](const PanelModel &panel) {
        if (!panel.isRow() && std::find(annotation.panels.begin(), annotation.panels.end(), panel.id) == annotation.panels.end())
            shown.push_back(panel.id);
    };
    for (const PanelModel &panel : dashboard.panels) {
        add(panel);
        std::for_each(panel.panels.begin(), panel.panels.end(), add);
    }
    return shown;
}

std::vector<PlannedAnnotation> planAnnotations(const std::vector<const AnnotationModel *> &enabled, const FilterInput &input,
                                               const TimeRange &range, MovingEnds moving, const QTimeZone &zone)
{
    const Scope &scope = input.scope;
    std::vector<PlannedAnnotation> planned;
    for (const AnnotationModel *each : enabled) {
        const AnnotationModel &annotation = *each;
        if (readsStoredAnnotations(annotation))
            continue;
        const auto uid = interpolateChoice(annotation.datasource.uid, scope);
        const DataSourceEntry *source = uid ? input.sources.find({*uid, annotation.datasource.type}) : nullptr;
        if (!source) {
            planned.push_back({&annotation, {}, sourceNotFound({uid.value_or(annotation.datasource.uid), annotation.datasource.type})});
            continue;
        }
        const QueryLanguage language = queryLanguageOf(source->type);
        const auto written = writtenEventQuery(annotation, *source, input);
        if (!written)
            planned.push_back({&annotation, {}, written.error()});
        if (!written || written->empty())
            continue;
        DataQuery query;
        query.datasourceUid = source->uid;
        query.datasourceType = source->type;
        query.model = withViewerZone(*written, source->type, zone);
        query.queryType = std::string("annotations");
        query.maxDataPoints = points;
        const std::string_view step = annotation.model["target"]["interval"].string();
        const Millis least =
            parseMinInterval(interpolate(step.empty() ? annotation.model["step"].string() : step, scope)).value_or(Millis(60'000));
        query.interval = calculateInterval(range, points, least);
        // A moving end is rounded up, so that the newest events are included. Prometheus would return values for the future.
        const bool roundsEndUp = moving.to && language != QueryLanguage::PromQl;
        query.range = {sharedRange(range, {.from = moving.from}, kept).from,
                       sharedRange({range.from, roundsEndUp ? range.to + kept - Millis(1) : range.to}, {.to = moving.to}, kept).to};
        planned.push_back({&annotation, {*source, std::move(query), kept, false}});
    }
    return planned;
}

std::vector<AnnotationItem> annotationsIn(const Frames &frames, const AnnotationModel &annotation, const DashboardModel &dashboard)
{
    std::vector<AnnotationItem> items;
    const std::vector<qint64> panels = panelsOf(annotation, dashboard);
    for (const Frame &frame : frames) {
        const auto times = std::find_if(frame.fields.begin(), frame.fields.end(), [](const Field &field) { return field.type() == FieldType::Time; });
        const bool hasTexts = std::ranges::count(frame.fields, FieldType::String, &Field::type) > 0;
        const bool hasExpr = !annotation.model["expr"].string().empty() || !annotation.model["target"]["expr"].string().empty();
        if (times == frame.fields.end() || hasTexts || !hasExpr) {
            appendRowsAsEvents(frame, annotation, panels, items);
            continue;
        }
        for (const Field &field : frame.fields) {
            if (field.type() != FieldType::Number)
                continue;
            AnnotationItem pattern = itemFor(field.labels.value_or(Labels()), annotation);
            pattern.panels = panels;
            if (usesValueForTime(annotation.model))
                appendValuesAsTimes(field.values, pattern, items);
            else
                appendStretches(*times, field, pattern, items);
        }
    }
    std::stable_sort(items.begin(), items.end(), [](const AnnotationItem &a, const AnnotationItem &b) { return a.time < b.time; });
    return items;
}

} // namespace mdash
