#pragma once

#include "frames/frame.h"

namespace mdash {

/// Total bytes of names and values. Alerts that other programs post have the same limit.
inline constexpr std::size_t maxAlertLabelBytes = 32u << 10;

/// Replaces U+0000 and invalid UTF-8 in @p text with U+FFFD. Data sources and templates can produce both, and databases reject them.
[[nodiscard]] std::string storableText(std::string text);

/// @p labels with storable texts. If they exceed maxAlertLabelBytes in total, each name and value is truncated to 1 KiB and gets a hash of
/// its full text, so that different series stay distinct. A very large number of labels can still exceed the limit.
[[nodiscard]] Labels storableLabels(Labels labels);
[[nodiscard]] std::size_t textBytesOf(const Labels &labels);

} // namespace mdash
