#pragma once

#include "frames/frame.h"

namespace mdash {

/// Bytes of names and values; alerts that other programs post have the same limit.
inline constexpr std::size_t mostAlertLabelBytes = 32u << 10;

/// @p text with U+FFFD in place of U+0000 and of invalid UTF-8. Data sources and templates can produce both, and databases refuse them.
[[nodiscard]] std::string storableText(std::string text);

/// @p labels with storable texts. Beyond mostAlertLabelBytes in all, each name and value is cut to 1 KiB and gets a hash of its full text,
/// so that different series stay different. Very many labels can still exceed the limit.
[[nodiscard]] Labels storableLabels(Labels labels);
[[nodiscard]] std::size_t textBytesOf(const Labels &labels);

} // namespace mdash
