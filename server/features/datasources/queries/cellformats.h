#pragma once

#include "features/datasources/queries/modelreader.h"

#include <QTimeZone>

namespace mdash {

/// How a document writes numbers and dates. What the query leaves open follows from the values of each column.
struct CellFormats
{
    enum class DecimalMark { Unknown, Point, Comma };
    enum class DateOrder { Unknown, DayFirst, MonthFirst };

    DecimalMark decimalMark = DecimalMark::Unknown;
    DateOrder dateOrder = DateOrder::Unknown;
    QTimeZone zone = QTimeZone::utc(); // of times without an offset
    bool isLenient = false; // reads "1,200 kB" as 1200, as the plugins do in the browser
    bool hasSemicolons = false; // as separators, which spreadsheets write where the comma is the decimal mark

    /// The options `decimalMark`, `dateOrder` and `timeZone` of a query. A parser that is lenient also follows the viewer's zone.
    [[nodiscard]] static Result<CellFormats> of(const JsonValue &model, bool isLenient, ModelReader &reader);

    using Texts = std::vector<std::string_view>;

    /// The mark that one of @p cells needs to be a number. If they need both, it is the point.
    [[nodiscard]] DecimalMark decimalMarkShownBy(const Texts &cells) const;
    /// Returns the index of a cell whose mark could have the other meaning, if the column does not tell.
    std::optional<std::size_t> settleDecimalMark(const Texts &cells);
    /// Returns the index of a cell whose day and month could be swapped, if the column does not tell. They are then read month first.
    std::optional<std::size_t> settleDateOrder(const Texts &cells);
    [[nodiscard]] std::optional<double> number(std::string_view text) const;
    /// @p layout is Go's, and may be empty.
    [[nodiscard]] std::optional<std::int64_t> time(const std::string &text, const std::string &layout) const;
};

} // namespace mdash
