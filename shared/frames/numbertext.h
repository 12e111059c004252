#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace mdash {

/// Numbers as text, the way the field's dashboards write them. All take any double; NaN is `NaN`, infinities are `∞`
/// and `-∞`.

/// From this size on, a double does not hold every whole number: 2^53.
inline constexpr double smallestLongNumber = 9'007'199'254'740'992.0;

/// The exact text of a long number, without group separators and needless zeros. @p written is the text that @p number was read from.
/// Empty if the number is not long, or the text is not that number in decimal notation without an exponent.
[[nodiscard]] std::string longDigits(double number, std::string_view written);

/// Decimals that show about three significant digits: 0.00045 -> 6, 12.345 -> 1, whole numbers -> 0.
[[nodiscard]] int decimalsFor(double value);

/// @p value with @p decimals (0 to 20; absent: decimalsFor()), halves rounded up, zeros kept: 12.30.
[[nodiscard]] std::string fixedText(double value, std::optional<int> decimals);

/// Shortest form that reads back exactly; exponents only from 1e21 and below 1e-6.
[[nodiscard]] std::string plainText(double value);

/// What JavaScript's `Number(text)` returns: 0 for blanks, NaN for what is not a number.
[[nodiscard]] double numberOfText(std::string_view text);

/// The number that @p text starts with, as `parseFloat()` reads it: 10 for "10 GB". NaN if there is none.
[[nodiscard]] double leadingNumber(std::string_view text);

/// @p digits, a number in plain decimal notation, with @p decimals (0 to 20). Halves are rounded away from zero.
[[nodiscard]] std::string roundedDigits(std::string digits, int decimals);

/// @p digits, a number in plain decimal notation, with commas between the thousands.
[[nodiscard]] std::string groupedDigits(std::string digits);

/// As groupedText(), with exactly @p decimals: 1,234.50.
[[nodiscard]] std::string groupedFixedText(double value, int decimals);

/// Grouped by thousands, without trailing zeros: 1,234.5. At most @p decimals, or 3.
[[nodiscard]] std::string groupedText(double value, std::optional<int> decimals);

/// 1.23e+4 with @p decimals, or as many as needed.
[[nodiscard]] std::string scientificText(double value, std::optional<int> decimals);

/// Upper-case hexadecimal, fractions too, @p prefix behind the sign: -0x1F.8.
[[nodiscard]] std::string hexText(double value, std::optional<int> decimals, std::string_view prefix);

} // namespace mdash
