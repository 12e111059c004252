#include "features/datasources/queries/elastic/elasticdocuments.h"

#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/sparsetable.h"
#include "features/datasources/queries/sql/sqlrows.h"

namespace mdash {

namespace {

using FlatDocument = std::map<std::string, JsonValue>;

void flattenDocument(FlatDocument &flat, const JsonValue &object, const std::string &prefix)
{
    constexpr std::size_t maxPrefixLength = 500;
    for (const auto &[key, value] : object.members()) {
        const std::string name = prefix + std::string(key);
        if (value.isObject() && name.size() < maxPrefixLength)
            flattenDocument(flat, value, name + '.');
        else
            flat.emplace(name, value);
    }
}

/// Prefers the indexed value, because documents may use any time format.
std::optional<std::int64_t> timeOfHit(const JsonValue &hit, const std::string &field, const JsonValue &written)
{
    const std::vector<JsonValue> indexed = hit["fields"][field].elements();
    const JsonValue time = indexed.empty() ? written : indexed.front();
    return time.isNumber() || numberInText(time.string()) ? std::optional<std::int64_t>(integerSetting(time)) : parseSqlTime(time.string());
}

void addLogLine(SparseTable &table, const JsonValue &source, const FlatDocument &flat, const ElasticTarget &target)
{
    const std::string field = target.options.messageField.empty() ? "message" : target.options.messageField;
    const auto message = flat.find(field), level = flat.find(target.options.levelField);
    const bool needsKnownName = target.query.appliesFormat && field != "message"; // panels look the field up by name
    table.setText(needsKnownName ? "line" : field, textSetting(message == flat.end() ? source : message->second));
    if (level != flat.end())
        table.setText("level", textSetting(level->second));
}

} // namespace

Frame elasticDocumentFrame(const JsonValue &hits, const ElasticTarget &target)
{
    const std::string &timeField = target.options.timeField;
    const bool isLogs = target.firstType() == "logs";
    SparseTable table;
    for (const JsonValue &hit : hits.elements()) {
        FlatDocument flat{{"_id", hit["_id"]}, {"_index", hit["_index"]}};
        flattenDocument(flat, hit["_source"], {});
        table.setTime(timeField, timeOfHit(hit, timeField, flat[timeField]));
        if (isLogs)
            addLogLine(table, hit["_source"], flat, target);
        for (const auto &[name, value] : flat)
            table.set(name, value);
        table.endRow();
    }
    Frame frame = table.take();
    frame.meta.preferredVisualisationType = isLogs ? "logs" : "table";
    return frame;
}

} // namespace mdash
