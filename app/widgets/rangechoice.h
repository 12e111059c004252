#pragma once

#include <QComboBox>

namespace mdash::console {

/// Creates a time range selector. Each item's data is its `from` value, such as `now-1h`.
[[nodiscard]] QComboBox *createRangeChoice(QWidget *parent);

} // namespace mdash::console
