#pragma once

#include <QComboBox>

namespace mdash::console {

/// Chooses how far back data is asked for. The data of each item is its `from`, such as `now-1h`.
[[nodiscard]] QComboBox *makeRangeChoice(QWidget *parent);

} // namespace mdash::console
