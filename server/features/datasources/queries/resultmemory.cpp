#include "features/datasources/queries/resultmemory.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t bytesOfLabel = 112; // one map node

std::size_t sizeOfCells(const Column &column)
{
    constexpr std::size_t longNumber = 72; // a double, and a string with its digits
    if (column.type() != FieldType::String)
        return column.size() * (column.type() == FieldType::Boolean ? 1 : column.hasDigits() ? longNumber : 8);
    std::size_t bytes = 0;
    for (const std::string &text : column.strings())
        bytes += sizeof(std::string) + (text.size() > 15 ? text.capacity() : 0);
    return bytes;
}

std::size_t sizeOfFieldHead(const Field &field)
{
    constexpr std::size_t columnHead = 96;
    const FieldConfig &config = field.config;
    return sizeof(Field) + columnHead + field.name.size() + config.displayName.size() + config.displayNameFromDS.size() +
           config.extraJson.size() + (field.labels ? sizeOf(*field.labels) : 0);
}

std::size_t sizeOfFrameHead(const Frame &frame)
{
    return sizeof(Frame) + frame.name.size() + frame.refId.size() + frame.meta.executedQueryString.size() + frame.meta.customJson.size();
}

std::size_t sizeOfJsonCells(const Column &column)
{
    constexpr std::size_t time = 14, number = 20, escape = 5; // including commas
    if (column.type() != FieldType::String)
        return column.size() * (column.type() == FieldType::Number ? number : time);
    std::size_t bytes = 0;
    for (const std::string &text : column.strings())
        bytes += text.size() + 3 + escape * static_cast<std::size_t>(std::ranges::count_if(text, [](unsigned char c) { return c < ' '; }));
    return bytes;
}

std::size_t occurrencesIn(std::string_view text, std::string_view part)
{
    std::size_t count = 0;
    for (std::size_t at = text.find(part); at != std::string_view::npos; at = text.find(part, at + part.size()))
        ++count;
    return count;
}

} // namespace

std::size_t sizeOf(const Labels &labels)
{
    std::size_t bytes = 0;
    for (const auto &[name, value] : labels)
        bytes += bytesOfLabel + name.size() + value.size();
    return bytes;
}

std::size_t sizeOf(const Frame &frame)
{
    std::size_t bytes = sizeOfFrameHead(frame);
    for (const Field &field : frame.fields)
        bytes += sizeOfFieldHead(field) + sizeOfCells(field.values);
    return bytes;
}

std::size_t sizeOf(const Frames &frames)
{
    std::size_t bytes = 0;
    for (const Frame &frame : frames)
        bytes += sizeOf(frame);
    return bytes;
}

std::size_t sizeOf(const QueryResult &result)
{
    return sizeof(QueryResult) + sizeOf(result.frames);
}

std::size_t sizeOfParsing(std::string_view body)
{
    constexpr std::size_t worthSearching = 2u << 20, bytesOfSeries = 1'200;
    std::size_t bytes = 2 * body.size();
    if (body.size() < worthSearching)
        return bytes;
    // Many short series need thirty times the size of their text. These keys start a series in Prometheus, Loki, Graphite and InfluxDB.
    std::size_t series = 0;
    for (const std::string_view key : {"metric\":{", "stream\":{", "datapoints\":", "columns\":"})
        series += occurrencesIn(body, key);
    if (series > 0)
        bytes = std::max(bytes, body.size() + series * bytesOfSeries + occurrencesIn(body, ":\"") * bytesOfLabel);
    return bytes;
}

std::size_t sizeOfJson(const QueryResults &results)
{
    std::size_t bytes = 0;
    for (const auto &[refId, result] : results) {
        for (const Frame &frame : result.frames) {
            bytes += sizeOfFrameHead(frame) / 2;
            for (const Field &field : frame.fields)
                bytes += sizeOfFieldHead(field) / 2 + sizeOfJsonCells(field.values);
        }
    }
    return bytes;
}

void chargeResult(QueryResult &result, const MemoryCharge &ofQuery)
{
    if (const auto charged = ofQuery.resize(sizeOf(result.frames)); !charged) {
        result.frames = Frames();
        result.error = charged.error();
        ofQuery.release(ofQuery.bytes());
    }
    result.memory = ofQuery;
}

MemoryBudget budgetAfter(const QueryResults &results, MemoryBudget::Owner owner)
{
    std::size_t held = 0;
    for (const auto &[refId, result] : results)
        held += result.memory.bytes();
    return MemoryBudget(owner, held);
}

bool isOverBudget(const Error &error)
{
    return error.messageId.startsWith("memory."_L1);
}

} // namespace mdash
