#pragma once

#include <QString>

#include <string_view>

namespace mdash {

/// What a function of the self metrics' queries works on.
enum class SelfFunction {
    Unknown,
    Aggregation, // series, by or without labels
    OverWindow,  // a selector with a window
    OfValues,    // each value by itself
    Time         // nothing
};
[[nodiscard]] SelfFunction selfFunction(std::string_view name);

/// All their names, separated by commas.
[[nodiscard]] QString selfFunctionNames();

} // namespace mdash
