#pragma once

#include "features/datasources/queries/modelreader.h"

#include <QTimeZone>

namespace mdash {

/// How a document writes numbers and dates. What the query leaves open follows from the values of its columns.
struct CellFormats
{
    enum class DecimalMark { Unknown, Point, Comma };
    enum class DateOrder { Unknown, DayFirst, MonthFirst, YearFirst };

    DecimalMark decimalMark = DecimalMark::Unknown;
    DateOrder dateOrder = DateOrder::Unknown;
    QTimeZone zone = QTimeZone::utc(); // of times without an offset
    bool isLenient = false; // reads "1,200 kB" as 1200, as the plugins do in the browser
    bool isZoneInDoubt = false; // the query names no zone, so UTC applies, but the viewer has another
    char separator = 0; // of CSV. Spreadsheets write semicolons where the comma is the decimal mark
    bool hasPoints = false, hasCommas = false; // as decimal marks, in any column of numbers
    bool mayHaveCommas = false; // in a column that is not known to have numbers

    /// The options `decimalMark`, `dateOrder` and `timeZone` of a query. A parser that is lenient also follows the viewer's zone.
    [[nodiscard]] static Result<CellFormats> of(const JsonValue &model, bool isLenient, ModelReader &reader);

    using Texts = std::vector<std::string_view>;

    /// The mark that one of @p cells needs to be a number. If they need both, it is the point.
    [[nodiscard]] DecimalMark decimalMarkShownBy(const Texts &cells) const;
    /// Call for each column of numbers, before the first is settled.
    void noteDecimalMark(const Texts &cells);
    /// Returns the index of a cell whose mark could have the other meaning, if neither the column nor the others tell.
    std::optional<std::size_t> settleDecimalMark(const Texts &cells);
    /// Returns the index of a cell that another order would make another date. The month is then first if it can be, or else the day.
    std::optional<std::size_t> settleDateOrder(const Texts &cells);
    [[nodiscard]] std::optional<double> number(std::string_view text) const;
    /// @p layout is Go's, and may be empty.
    [[nodiscard]] std::optional<std::int64_t> time(const std::string &text, const std::string &layout) const;
};

/// Whether the time in @p text has an offset or a zone of its own.
[[nodiscard]] bool namesItsZone(const std::string &text, const std::string &layout);

} // namespace mdash
