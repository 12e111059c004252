#pragma once

#include <QComboBox>

#include <chrono>

namespace mdash::console {

/// Creates a time range selector with ranges up to @p longest. Each item's data is its `from` value, such as `now-1h`.
[[nodiscard]] QComboBox *createRangeChoice(QWidget *parent, std::chrono::minutes longest = std::chrono::minutes::max());
/// The length of the range that is selected in @p choice.
[[nodiscard]] qint64 chosenRangeMs(const QComboBox &choice);

} // namespace mdash::console
