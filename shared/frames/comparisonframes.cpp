#include "frames/comparisonframes.h"

#include <algorithm>

namespace mdash {
namespace {

constexpr std::string_view comparisonTimeConfig = R"({"custom":{"timeCompare":{"isTimeShiftQuery":true}}})";

Column timesMovedBy(const Column &times, Millis shift)
{
    Column moved(FieldType::Time);
    moved.reserve(times.size());
    for (std::size_t row = 0; row < times.size(); ++row) {
        if (times.isNull(row) || times.times()[row] > INT64_MAX - shift.count())
            moved.appendNull();
        else
            moved.append(std::int64_t{times.times()[row] + shift.count()});
    }
    return moved;
}

} // namespace

Frames asComparisonFrames(Frames frames, Millis shift)
{
    for (Frame &frame : frames) {
        frame.refId += comparisonRefIdSuffix;
        for (Field &field : frame.fields) {
            if (field.type() != FieldType::Time)
                continue;
            field.config.extraJson = comparisonTimeConfig;
            field.values = timesMovedBy(field.values, shift);
        }
    }
    std::erase_if(frames, [](const Frame &frame) { return frame.rows() > 0 && !isComparisonFrame(frame); });
    return frames;
}

bool isComparisonTime(const Field &field)
{
    return field.config.extraJson == comparisonTimeConfig;
}

bool isComparisonFrame(const Frame &frame)
{
    return frame.refId.ends_with(comparisonRefIdSuffix) && std::ranges::any_of(frame.fields, isComparisonTime);
}

Frame withoutComparisonMarks(Frame frame)
{
    frame.refId.resize(frame.refId.size() - comparisonRefIdSuffix.size());
    for (Field &field : frame.fields) {
        if (isComparisonTime(field))
            field.config.extraJson.clear();
    }
    return frame;
}

Frames takeComparisonFrames(Frames &frames)
{
    Frames taken;
    for (const Frame &frame : frames) {
        if (isComparisonFrame(frame))
            taken.push_back(withoutComparisonMarks(frame));
    }
    std::erase_if(frames, isComparisonFrame);
    return taken;
}

} // namespace mdash
