#include "panels/views/combinedframe.h"

#include "base/asciitext.h"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <tuple>

namespace mdash {
namespace {

using CombinedParts = std::vector<const PanelFrame *>;

bool hasRoomForCells(std::size_t cells, std::size_t bytesPerCell, const MemoryCharge &memory)
{
    constexpr std::size_t mostCells = 4'000'000;
    return cells <= mostCells && memory.resize(cells * bytesPerCell);
}

bool isJoinableSeries(const PanelFrame *frame)
{
    const PanelField *time = frame->first(FieldType::Time);
    return time && !time->field.values.hasNulls() && !frame->first(FieldType::String);
}

PanelField withoutValues(PanelField field)
{
    field.field.values = Column(field.field.type());
    return field;
}

void padWithNulls(Column &column, std::size_t size)
{
    while (column.size() < size)
        column.appendNull();
}

/// @p times are sorted, and have each time of @p frame at least as often as it does.
void appendJoinedFields(const PanelFrame &frame, const std::vector<std::int64_t> &times, PanelFrame &joined)
{
    const PanelField *time = frame.first(FieldType::Time);
    const CheckedVector<std::int64_t> &own = time->field.values.times();
    std::vector<std::size_t> order(own.size());
    std::iota(order.begin(), order.end(), std::size_t(0));
    std::ranges::stable_sort(order, {}, [&own](std::size_t row) { return own[row]; });
    for (const PanelField &field : frame.fields) {
        if (&field == time)
            continue;
        Column &values = joined.fields.emplace_back(withoutValues(field)).field.values;
        for (const std::size_t row : order) {
            while (times[values.size()] < own[row])
                values.appendNull();
            values.appendFrom(field.field.values, row);
        }
        padWithNulls(values, times.size());
    }
}

std::optional<PanelFrame> partsJoinedByTime(const CombinedParts &parts, const MemoryCharge &memory)
{
    std::vector<std::int64_t> times;
    std::size_t width = 1;
    for (const PanelFrame *frame : parts) {
        std::vector<std::int64_t> own = frame->first(FieldType::Time)->field.values.times(), both;
        std::ranges::sort(own);
        std::ranges::set_union(times, own, std::back_inserter(both));
        times = std::move(both);
        width += frame->fields.size() - 1;
        if (!hasRoomForCells(times.size() * width, sizeof(double), memory))
            return std::nullopt;
    }
    PanelFrame joined;
    joined.fields.reserve(width);
    joined.fields.emplace_back(*parts.front()->first(FieldType::Time)).field.values = Column::times(times);
    for (const PanelFrame *frame : parts)
        appendJoinedFields(*frame, times, joined);
    return joined;
}

std::optional<PanelFrame> partsBelowEachOther(const CombinedParts &parts, const MemoryCharge &memory)
{
    PanelFrame all;
    std::map<std::tuple<std::string, FieldType, int>, std::size_t> places;
    std::size_t rows = 0;
    for (const PanelFrame *frame : parts) {
        std::map<std::string, int> namesakes;
        for (const PanelField &field : frame->fields) {
            const auto [place, isNew] = places.try_emplace({field.name, field.field.type(), namesakes[field.name]++}, all.fields.size());
            if (isNew)
                all.fields.push_back(withoutValues(field));
            if (!hasRoomForCells((rows + frame->rows()) * all.fields.size(), sizeof(std::string), memory))
                return std::nullopt;
            Column &values = all.fields[place->second].field.values;
            padWithNulls(values, rows);
            for (std::size_t row = 0; row < frame->rows(); ++row)
                values.appendFrom(field.field.values, row);
        }
        rows += frame->rows();
    }
    for (PanelField &field : all.fields)
        padWithNulls(field.field.values, rows);
    return all;
}

} // namespace

std::optional<PanelFrame> combinedFrame(const PanelFrames &frames, const MemoryCharge &memory)
{
    CombinedParts parts;
    for (const PanelFrame &frame : frames) {
        if (frame.rows() > 0)
            parts.push_back(&frame);
    }
    return !parts.empty() && std::ranges::all_of(parts, isJoinableSeries) ? partsJoinedByTime(parts, memory)
                                                                          : partsBelowEachOther(parts, memory);
}

std::optional<PanelFrame> combinedTable(const PanelFrames &frames, const MemoryCharge &memory)
{
    const auto isSeries = [](const PanelFrame &frame) {
        return frame.rows() == 0 || (isJoinableSeries(&frame) && lowered(frame.fields.front().field.name) == "time");
    };
    const auto isOfFirstQuery = [&frames](const PanelFrame &frame) { return frame.refId == frames.front().refId; };
    if (std::ranges::all_of(frames, isSeries) || std::ranges::all_of(frames, isOfFirstQuery))
        return combinedFrame(frames, memory);
    PanelFrames named = frames;
    for (PanelFrame &frame : named) {
        PanelField query;
        query.name = query.field.name = "Query";
        query.field.values = Column::strings(std::vector(frame.rows(), frame.refId));
        frame.fields.insert(frame.fields.begin(), std::move(query));
    }
    return combinedFrame(named, memory);
}

} // namespace mdash
