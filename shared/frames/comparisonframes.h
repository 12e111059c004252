#pragma once

#include "frames/frame.h"

#include <string_view>

namespace mdash {

// In a time comparison, the frames of the earlier period follow the panel's own. Their marks survive in snapshots.

inline constexpr std::string_view comparisonRefIdSuffix = "-compare";
inline constexpr std::string_view comparisonNameSuffix = " (comparison)"; // not translated, because overrides match it

/// Marks @p frames, and moves their times forward by @p shift. Drops frames that have rows but no time field.
[[nodiscard]] Frames asComparisonFrames(Frames frames, Millis shift = Millis(0));

[[nodiscard]] bool isComparisonTime(const Field &field);
[[nodiscard]] bool isComparisonFrame(const Frame &frame);

/// The comparison frame @p frame without its marks. Its times stay as they are.
[[nodiscard]] Frame withoutComparisonMarks(Frame frame);

/// Removes the comparison frames from @p frames, and returns them without their marks.
[[nodiscard]] Frames takeComparisonFrames(Frames &frames);

} // namespace mdash
