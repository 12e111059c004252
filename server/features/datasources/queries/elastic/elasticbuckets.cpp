#include "features/datasources/queries/elastic/elasticbuckets.h"

#include "base/utf8.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sparsetable.h"
#include "frames/numbertext.h"
#include "frames/reducers.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

/// Grafana's series names, which dashboard overrides match on.
std::string elasticTitle(std::string_view type)
{
    static const std::map<std::string_view, std::string_view> titles{{"count", "Count"},
                                                                     {"avg", "Average"},
                                                                     {"sum", "Sum"},
                                                                     {"max", "Max"},
                                                                     {"min", "Min"},
                                                                     {"cardinality", "Unique Count"},
                                                                     {"moving_avg", "Moving Average"},
                                                                     {"moving_fn", "Moving Function"},
                                                                     {"derivative", "Derivative"},
                                                                     {"serial_diff", "Serial Difference"},
                                                                     {"cumulative_sum", "Cumulative Sum"},
                                                                     {"bucket_script", "Bucket Script"},
                                                                     {"rate", "Rate"},
                                                                     {"top_metrics", "Top Metrics"},
                                                                     {"std_deviation", "Std Dev"},
                                                                     {"std_deviation_bounds_upper", "Std Dev Upper"},
                                                                     {"std_deviation_bounds_lower", "Std Dev Lower"}};
    const auto found = titles.find(type);
    return std::string(found == titles.end() ? type : found->second);
}

/// One of a metric's values in a bucket.
struct ElasticReading
{
    std::string title, field;
    JsonValue value;
};

std::vector<ElasticReading> elasticReadings(const JsonValue &metric, const JsonValue &bucket)
{
    const std::string type(metric["type"].string()), field(metric["field"].string());
    const JsonValue own = bucket[textSetting(metric["id"])];
    std::vector<ElasticReading> readings;
    if (type == "count") {
        readings.push_back({"Count", {}, bucket["doc_count"]});
    } else if (type == "percentiles") {
        for (const auto &[percent, value] : own["values"].members()) {
            if (!percent.ends_with("_as_string"))
                readings.push_back({'p' + std::string(percent), field, value});
        }
    } else if (type == "extended_stats") {
        for (const auto &[name, isOn] : metric["meta"].members()) {
            if (isSettingOn(isOn))
                readings.push_back({elasticTitle(name), field,
                                    name.starts_with("std_deviation_bounds_")
                                        ? own["std_deviation_bounds"][name.substr(name.rfind('_') + 1)]
                                        : own[name]});
        }
    } else if (type == "top_metrics") {
        const std::vector<JsonValue> top = own["top"].elements();
        for (const JsonValue &name : metric["settings"]["metrics"].elements())
            readings.push_back({elasticTitle(type), textSetting(name), top.empty() ? JsonValue() : top.front()["metrics"][name.string()]});
    } else {
        readings.push_back({elasticTitle(type), field, own[own["normalized_value"].exists() ? "normalized_value" : "value"]});
    }
    return readings;
}

class BucketReader
{
public:
    explicit BucketReader(const ElasticTarget &target) : m_target(target)
    {
        std::ranges::copy_if(target.metrics, std::back_inserter(m_shown),
                             [](const JsonValue &metric) { return !isSettingOn(metric["hide"]); });
    }

    Result<Frames> read(const JsonValue &aggregations)
    {
        descend(aggregations, 0);
        if (std::max(m_frames.size(), m_table.rows()) > m_target.query.mostSeries)
            return tooManySeries(m_target.query.mostSeries);
        if (m_table.rows() > 0)
            m_frames.push_back(m_table.take());
        if (m_isCut)
            addWarning(m_frames, missingDataNotice(userText("elasticsearch.resultTruncated",
                                                            u"Only the first 2,000,000 points or 100,000 series are shown."_s)));
        for (const auto &[field, limit] : m_cutTerms)
            addWarning(m_frames,
                       userText("elasticsearch.termsLimited",
                                u"The result has only %1 values of %2. To get the others, raise the limit (size) of that grouping."_s,
                                limit, field));
        return std::move(m_frames);
    }

private:
    struct Key
    {
        std::string field, text;
        JsonValue number{}; // set if the key is numeric
        bool isTime = false;
    };

    void descend(const JsonValue &outer, std::size_t depth)
    {
        if (depth == m_target.buckets.size())
            return addRow(outer);
        const JsonValue &group = m_target.buckets[depth];
        const JsonValue own = outer[textSetting(group["id"])];
        const bool isTime = group["type"].string() == "date_histogram", isLast = depth + 1 == m_target.buckets.size();
        if (group["type"].string() == "nested")
            return descend(own, depth + 1);
        if (isTime && isLast)
            return addSeries(own["buckets"].elements(),
                             static_cast<std::size_t>(std::max<qint64>(0, integerSetting(group["settings"]["trimEdges"]))));
        if (own["sum_other_doc_count"].integer() > 0 && std::cmp_greater_equal(own["buckets"].size(), elasticTermsLimit(group["settings"])))
            m_cutTerms.emplace(group["field"].text(u"script"_s), own["buckets"].size());
        const auto enter = [&](Key key, const JsonValue &bucket) {
            m_keys.push_back(std::move(key));
            descend(bucket, depth + 1);
            m_keys.pop_back();
        };
        for (const auto &[name, bucket] : own["buckets"].members())
            enter({"filter", std::string(name)}, bucket);
        for (const JsonValue &bucket : own["buckets"].elements()) {
            const bool staysNumber = isLast && !bucket["key_as_string"].exists() && !needsCompleteResponse(m_target.query);
            enter({std::string(group["field"].string(m_target.options.timeField)), elasticKeyText(bucket),
                   staysNumber || isTime ? bucket["key"] : JsonValue(), isTime},
                  bucket);
        }
    }

    void addRow(const JsonValue &bucket)
    {
        std::set<std::string> taken;
        const auto unique = [&taken](std::string name) {
            return taken.insert(name).second ? name : *taken.insert(name + ' ' + std::to_string(taken.size())).first;
        };
        for (const Key &key : m_keys) {
            if (key.isTime)
                m_table.setTime(unique(key.field), integerSetting(key.number));
            else
                key.number.isNumber() ? m_table.set(unique(key.field), key.number) : m_table.setText(unique(key.field), key.text);
        }
        for (const JsonValue &metric : m_shown) {
            const std::string_view type = metric["type"].string();
            const bool isAlone =
                type != "percentiles" && metric["settings"]["metrics"].size() < 2 &&
                std::ranges::count(m_target.metrics, type, [](const JsonValue &other) { return other["type"].string(); }) == 1;
            for (const ElasticReading &reading : elasticReadings(metric, bucket))
                m_table.set(unique(isAlone ? reading.title : longName(metric, reading)),
                            reading.value.string() == "NaN" ? JsonValue() : reading.value);
        }
        m_table.endRow();
    }

    void addSeries(const std::vector<JsonValue> &buckets, std::size_t edge)
    {
        for (const JsonValue &metric : m_shown) {
            std::map<std::string, std::size_t> places; // indexes into m_frames
            for (std::size_t i = edge; i + edge < buckets.size() && !m_isCut; ++i) {
                const std::vector<ElasticReading> readings = elasticReadings(metric, buckets[i]);
                for (const ElasticReading &reading : readings) {
                    const auto [it, isNew] = places.emplace(reading.title + reading.field, m_frames.size());
                    if (isNew)
                        m_frames.push_back(emptySeries(metric, reading, m_shown.size() > 1 || readings.size() > 1));
                    std::vector<Field> &fields = m_frames[it->second].fields;
                    fields[0].values.append(static_cast<std::int64_t>(integerSetting(buckets[i]["key"])));
                    appendNumber(fields[1].values, reading.value.isNumber() ? exactNumber(reading.value) : Reduced());
                }
                m_points += readings.size();
                m_isCut = m_points > 2'000'000 || m_frames.size() > 100'000;
            }
        }
    }

    [[nodiscard]] Frame emptySeries(const JsonValue &metric, const ElasticReading &reading, bool hasOthers) const
    {
        Field value = plainField("Value", Column(FieldType::Number));
        Labels &labels = value.labels.emplace();
        std::string name;
        for (const Key &key : m_keys) {
            labels.insert_or_assign(key.field, key.text);
            name += key.text + ' ';
        }
        if (m_keys.empty() || hasOthers)
            name += longName(metric, reading);
        if (const std::string_view alias = m_target.model.root()["alias"].string(); !alias.empty())
            name = aliased(alias, labels, reading);
        if (hasOthers && needsCompleteResponse(m_target.query)) // alerts are identified by labels
            labels.emplace("metric", longName(metric, reading));
        Frame frame;
        frame.name = value.config.displayNameFromDS = trimmed(name);
        frame.meta.type = "timeseries-multi";
        frame.fields = {plainField("Time", Column(FieldType::Time)), std::move(value)};
        return frame;
    }

    /// Returns a name such as `Average load` or `Derivative Sum bytes`, or a script with such names in place of its variables.
    [[nodiscard]] std::string longName(const JsonValue &metric, const ElasticReading &reading) const
    {
        constexpr qsizetype maxScriptLength = 1'000;
        const auto inputName = [this](const JsonValue &user) {
            const JsonValue input = m_target.inputOf(user);
            return input["type"].string() == "count" ? "Count" : elasticTitle(input["type"].string()) + ' ' + textSetting(input["field"]);
        };
        if (isElasticPipeline(metric["type"].string()))
            return reading.title + ' ' + inputName(metric);
        if (metric["type"].string() != "bucket_script")
            return reading.field.empty() ? reading.title : reading.title + ' ' + reading.field;
        const JsonValue given = metric["settings"]["script"];
        QString script = given.text(given["inline"].text());
        for (const JsonValue &variable : metric["pipelineVariables"].elements())
            script = script.left(maxScriptLength)
                         .replace(u"params."_s + variable["name"].text(), fromUtf8(inputName(variable)).left(maxScriptLength));
        return script.toStdString();
    }

    /// Replaces `{{term host}}`, `{{host}}`, `{{metric}}` and `{{field}}`.
    static std::string aliased(std::string_view alias, Labels known, const ElasticReading &reading)
    {
        known.insert({{"metric", reading.title}, {"field", reading.field}});
        std::string name;
        for (std::size_t open = 0, close = 0;
             (open = alias.find("{{")) != std::string_view::npos && (close = alias.find("}}", open)) != std::string_view::npos;) {
            const std::string_view word = trimmed(alias.substr(open + 2, close - open - 2));
            const auto found = known.find(std::string(word.starts_with("term ") ? trimmed(word.substr(5)) : word));
            name += found == known.end() ? std::string(alias.substr(0, close + 2)) : std::string(alias.substr(0, open)) + found->second;
            alias.remove_prefix(close + 2);
        }
        return name.append(alias);
    }

    const ElasticTarget &m_target;
    std::vector<JsonValue> m_shown;
    std::vector<Key> m_keys; // of the buckets that enclose the current one
    Frames m_frames;
    SparseTable m_table;
    std::size_t m_points = 0;
    bool m_isCut = false;
    std::map<QString, std::size_t> m_cutTerms; // the limit of each field that has more terms
};

} // namespace

Result<Frames> elasticBucketFrames(const JsonValue &aggregations, const ElasticTarget &target)
{
    return BucketReader(target).read(aggregations);
}

std::string elasticKeyText(const JsonValue &bucket)
{
    const JsonValue key = bucket[bucket["key_as_string"].isString() ? "key_as_string" : "key"];
    return key.isNumber() && std::abs(key.number()) < 9e15 ? plainText(key.number()) : textSetting(key);
}

} // namespace mdash
