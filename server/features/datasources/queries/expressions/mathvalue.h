#pragma once

#include "base/memorybudget.h"
#include "frames/frame.h"

#include <limits>
#include <optional>
#include <variant>
#include <vector>

namespace mdash {

/// A number of an expression; nullopt is "no value", which is not NaN.
using Maybe = std::optional<double>;
inline constexpr double notANumber = std::numeric_limits<double>::quiet_NaN();

struct Series
{
    Labels labels;
    std::vector<std::int64_t> times; // ms
    std::vector<Maybe> values;
    friend bool operator==(const Series &, const Series &) = default;
};

/// One value of a labelled thing, such as a reduced series.
struct Number
{
    Labels labels;
    Maybe value;
    friend bool operator==(const Number &, const Number &) = default;
};

/// A constant.
struct Scalar
{
    Maybe value;
    friend bool operator==(const Scalar &, const Scalar &) = default;
};

/// The data source had nothing.
struct NoData
{
    friend bool operator==(const NoData &, const NoData &) = default;
};

using MathValue = std::variant<NoData, Scalar, Number, Series>;

/// What a query or an expression gave.
struct ValueSet
{
    std::vector<MathValue> values;
    std::vector<Notice> notices;
    std::string customJson; // meta.custom of the output: the matches of classic conditions
    std::vector<std::string> names{}; // of each value of a query, which classic conditions report as `metric`; empty for expressions
    MemoryCharge memory{};
};

[[nodiscard]] const Labels &labelsOf(const MathValue &value);
/// Bytes in memory.
[[nodiscard]] std::size_t sizeOf(const MathValue &value);
[[nodiscard]] std::size_t sizeOf(const ValueSet &set);
inline constexpr std::size_t bytesOfSeriesPoint = sizeof(std::int64_t) + sizeof(Maybe);

/// Series, sorted by time, out of frames with a time, numbers out of rows and single samples. No rows at all is NoData.
/// Exemplars are left out. Fails with Unprocessable if a frame is neither, and over @p budget.
[[nodiscard]] Result<ValueSet> valuesOf(const Frames &frames, const std::string &refId, const MemoryBudget &budget = {});

/// Frames as the query API answers them, fields named @p refId.
[[nodiscard]] Frames framesOf(const ValueSet &set, const std::string &refId);

} // namespace mdash
