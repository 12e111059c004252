#include "features/datasources/queries/elastic/elasticsearchbody.h"

#include "base/asciitext.h"
#include "base/duration.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"
#include "panels/queries/labelfilters.h"

namespace mdash {

namespace {

std::string_view elasticFilterName(const JsonValue &filter)
{
    const std::string_view label = filter["label"].string(), text = filter["query"].string();
    return !label.empty() ? label : !text.empty() ? text : "*";
}

class SearchWriter
{
public:
    SearchWriter(std::string &out, const ElasticTarget &target) : m_json(out), m_target(target) {}

    void write()
    {
        m_json.beginObject();
        conditions();
        if (m_target.wantsDocuments()) {
            documents();
        } else {
            m_json.member("size", 0);
            aggregations(0, {});
        }
        m_json.endObject();
    }

private:
    JsonWriter &open(std::string_view name) { return m_json.key(name).beginObject(); }

    void lucene(std::string_view text)
    {
        m_json.beginObject();
        open("query_string").member("analyze_wildcard", true).member("query", trimmed(text).empty() ? "*" : text).endObject().endObject();
    }

    void timeRange(const std::string &field, std::optional<TimePoint> from, std::optional<TimePoint> to)
    {
        m_json.beginObject();
        open("range");
        open(field);
        if (from)
            m_json.member("gte", epochMillisOf(*from));
        if (to)
            m_json.member("lte", epochMillisOf(*to));
        m_json.member("format", "epoch_millis").endObject().endObject().endObject();
    }

    /// A region matches if it starts before the end of the range, and starts or ends after the start of the range.
    void timeConditions()
    {
        const TimeRange &range = m_target.query.range;
        const std::string &begin = m_target.options.timeField;
        if (m_target.timeEndField.empty())
            return timeRange(begin, range.from, range.to);
        timeRange(begin, std::nullopt, range.to);
        m_json.beginObject();
        open("bool").member("minimum_should_match", 1).key("should").beginArray();
        timeRange(begin, range.from, std::nullopt);
        timeRange(m_target.timeEndField, range.from, std::nullopt);
        m_json.endArray().endObject().endObject();
    }

    void conditions()
    {
        const JsonValue model = m_target.model.root();
        open("query");
        open("bool").key("filter").beginArray();
        timeConditions();
        if (const std::string text = textSetting(model["query"]); !trimmed(text).empty())
            lucene(text);
        for (const JsonValue &text : model["labelFilters"].elements()) {
            if (const auto filter = readLabelFilter(text.string()))
                adHocFilter(*filter);
        }
        m_json.endArray().endObject().endObject();
    }

    void adHocFilter(const LabelFilter &filter)
    {
        const std::string &operation = filter.operation;
        const bool isRange = operation.starts_with('<') || operation.starts_with('>');
        const std::string bound = std::string(operation.starts_with('<') ? "lt" : "gt") + (operation.ends_with('=') ? "e" : "");
        const std::string &levelField = m_target.options.levelField; // log lines show it as `level`
        const std::string &field = filter.label == "level" && !levelField.empty() ? levelField : filter.label;
        m_json.beginObject();
        open("bool").key(operation.starts_with('!') ? "must_not" : "should").beginArray();
        for (const std::string &value : filter.values) {
            m_json.beginObject();
            if (isRange)
                open("range").key(field).beginObject().member(bound, value).endObject();
            else
                open(operation.ends_with('~') ? "regexp" : "match_phrase").member(field, value);
            m_json.endObject().endObject();
        }
        m_json.endArray().endObject().endObject();
    }

    void documents()
    {
        const JsonValue settings = m_target.metrics.front()["settings"];
        const bool ascends = lowered(settings["sortDirection"].string(settings["order"].string())) == "asc";
        m_json.member("size", m_target.documentLimit()).key("sort").beginArray().beginObject();
        open(m_target.options.timeField)
            .member("order", ascends ? "asc" : "desc")
            .member("unmapped_type", "boolean")
            .endObject()
            .endObject()
            .endArray();
        m_json.key("docvalue_fields")
            .beginArray()
            .beginObject()
            .member("field", m_target.options.timeField)
            .member("format", "epoch_millis")
            .endObject()
            .endArray();
    }

    /// @p ordering is the metric that sorts the enclosing terms aggregation. It must be a direct child of that aggregation.
    void aggregations(std::size_t depth, const JsonValue &ordering)
    {
        open("aggs");
        if (depth == m_target.buckets.size()) {
            for (const JsonValue &each : m_target.metrics)
                metric(each);
        } else {
            metric(ordering);
            const JsonValue &group = m_target.buckets[depth];
            const std::string orderBy = textSetting(group["settings"]["orderBy"]);
            const JsonValue own = m_target.metricWithId(orderBy.substr(0, orderBy.find_first_of("[.")));
            open(textSetting(group["id"]));
            bucket(group, own);
            aggregations(depth + 1, own);
            m_json.endObject();
        }
        m_json.endObject();
    }

    void bucket(const JsonValue &group, const JsonValue &ordering)
    {
        const std::string_view type = group["type"].string(), field = group["field"].string();
        const JsonValue settings = group["settings"];
        open(type);
        if (type != "filters" && !(type == "terms" && field.empty() && !settings["script"].isNull()))
            m_json.member(type == "nested" ? "path" : "field",
                          field.empty() && type == "date_histogram" ? std::string_view(m_target.options.timeField) : field);
        if (type == "terms" || type.ends_with("histogram")) {
            m_json.member("min_doc_count", integerSetting(settings["min_doc_count"], type == "terms" ? 1 : 0));
            setting("missing", settings["missing"]);
        }
        if (type == "date_histogram")
            dateHistogram(settings);
        else if (type == "terms")
            terms(settings, ordering);
        else if (type == "filters")
            filters(settings["filters"]);
        else if (type == "histogram")
            m_json.member("interval", numberInText(textSetting(settings["interval"])).value_or(1'000));
        else if (type == "geohash_grid")
            m_json.member("precision", integerSetting(settings["precision"], 3));
        m_json.endObject();
    }

    void dateHistogram(const JsonValue &settings)
    {
        std::string interval = textSetting(settings["interval"]);
        const bool isOfCalendar = interval == "1w" || interval == "1M" || interval == "1q" || interval == "1y";
        if (interval.empty() || interval == "auto")
            interval = std::to_string(m_target.interval.count()) + "ms";
        else if (const auto length = parseDuration(interval); length && !isOfCalendar && interval.find_first_of("wMy") != std::string::npos)
            interval = std::to_string(length->count()) + "ms";
        m_json.member(isOfCalendar ? "calendar_interval" : "fixed_interval", interval).member("format", "epoch_millis");
        open("extended_bounds")
            .member("min", epochMillisOf(m_target.query.range.from))
            .member("max", epochMillisOf(m_target.query.range.to))
            .endObject();
        setting("offset", settings["offset"]);
        if (settings["timeZone"].string() != "utc" && settings["timeZone"].string() != "browser")
            setting("time_zone", settings["timeZone"]);
    }

    void terms(const JsonValue &settings, const JsonValue &ordering)
    {
        const std::string by = textSetting(settings["orderBy"]);
        m_json.member("size", elasticTermsLimit(settings));
        setting("script", settings["script"]);
        if (!by.empty())
            open("order")
                .member(by == "_term" || by == "_key" ? "_key"
                        : isSent(ordering)            ? by
                                                      : "_count",
                        settings["order"].string("desc"))
                .endObject();
    }

    void filters(const JsonValue &list)
    {
        std::set<std::string_view> written;
        open("filters");
        for (const JsonValue &filter : list.elements()) {
            if (!written.insert(elasticFilterName(filter)).second)
                continue;
            m_json.key(elasticFilterName(filter));
            lucene(filter["query"].string());
        }
        m_json.endObject();
    }

    [[nodiscard]] bool isSent(const JsonValue &each) const
    {
        const std::string_view type = each["type"].string();
        if (isElasticPipeline(type))
            return m_target.inputOf(each).exists();
        return type != "count" && (hasField(each) || !each["settings"]["script"].isNull() || type == "top_metrics" || type == "rate");
    }

    static bool hasField(const JsonValue &each) { return !each["field"].string().empty() && each["field"].string() != "select field"; }
    static std::string pathTo(const JsonValue &input) { return input["type"].string() == "count" ? "_count" : textSetting(input["id"]); }

    void metric(const JsonValue &each)
    {
        if (!isSent(each))
            return;
        const std::string_view type = each["type"].string();
        open(textSetting(each["id"]));
        open(type);
        if (type == "bucket_script") {
            open("buckets_path");
            for (const JsonValue &variable : each["pipelineVariables"].elements()) {
                if (const JsonValue input = m_target.inputOf(variable); input.exists())
                    m_json.member(variable["name"].string(), pathTo(input));
            }
            m_json.endObject();
        } else if (isElasticPipeline(type)) {
            m_json.member("buckets_path", pathTo(m_target.inputOf(each)));
        } else if (type != "top_metrics" && hasField(each)) {
            m_json.member("field", each["field"].string());
        }
        type == "top_metrics" ? topMetrics(each["settings"]) : allSettings(each["settings"]);
        m_json.endObject().endObject();
    }

    void topMetrics(const JsonValue &settings)
    {
        m_json.member("size", 1).key("metrics").beginArray();
        for (const JsonValue &field : settings["metrics"].elements())
            m_json.beginObject().member("field", field.string()).endObject();
        m_json.endArray().key("sort").beginArray().beginObject();
        m_json.member(settings["orderBy"].string(m_target.options.timeField), settings["order"].string("desc")).endObject().endArray();
    }

    void allSettings(const JsonValue &settings)
    {
        for (const auto &[name, value] : settings.members())
            setting(name, value["inline"].exists() ? value["inline"] : value);
    }

    /// Editors store numbers as strings, and unset values as empty strings.
    void setting(std::string_view name, const JsonValue &value)
    {
        const auto number = numberInText(value.string());
        if (name == "settings") {
            open(name);
            allSettings(value);
            m_json.endObject();
        } else if (number && name != "script" && name != "missing" && name != "format") {
            m_json.member(name, *number);
        } else if (!textSetting(value).empty()) {
            m_json.rawMember(name, value.json());
        }
    }

    JsonWriter m_json;
    const ElasticTarget &m_target;
};

} // namespace

std::string elasticSearchBody(const ElasticTarget &target)
{
    std::string body;
    SearchWriter(body, target).write();
    return body;
}

} // namespace mdash
