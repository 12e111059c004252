#include "api/plotnumbers.h"

#include "base/computation.h"

#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>

namespace mdash {
namespace {

constexpr int digits = 12; // so that a number times a power of ten stays exact in a double
constexpr int longest = 32; // characters of a number, with its comma
constexpr double largest = 1e12, smallest = 1e-5;

constexpr auto powers = [] {
    std::array<std::uint64_t, 18> table{1};
    for (std::size_t i = 1; i < table.size(); ++i)
        table[i] = table[i - 1] * 10;
    return table;
}();

/// Digits before the point of @p size; 0 below 1, less below 0.1.
int wholeDigits(double size)
{
    int count = 0;
    for (; size >= static_cast<double>(powers[static_cast<std::size_t>(count)]); ++count) { }
    for (; count <= 0 && size * static_cast<double>(powers[static_cast<std::size_t>(1 - count)]) < 1; --count) { }
    return count;
}

/// @p size, from `smallest` up to `largest`, in decimal notation.
char *writeDecimal(char *out, double size)
{
    auto places = static_cast<std::size_t>(digits - wholeDigits(size));
    auto scaled = static_cast<std::uint64_t>(std::llround(size * static_cast<double>(powers[places])));
    for (const std::size_t step : {8u, 4u, 2u, 1u}) { // no zeros at the end
        while (places >= step && scaled % powers[step] == 0) {
            scaled /= powers[step];
            places -= step;
        }
    }
    out = std::to_chars(out, out + longest, scaled / powers[places]).ptr;
    if (places == 0)
        return out;
    std::uint64_t fraction = scaled % powers[places];
    *out = '.';
    for (std::size_t place = places; place > 0; --place, fraction /= 10)
        out[place] = static_cast<char>('0' + fraction % 10);
    return out + places + 1;
}

char *writeNumber(char *out, double number)
{
    if (!std::isfinite(number))
        return std::copy_n("null", 4, out);
    const double size = std::abs(number);
    if (size < 9e15 && std::trunc(number) == number)
        return std::to_chars(out, out + longest, static_cast<std::int64_t>(number)).ptr;
    if (size < smallest || size >= largest)
        return std::to_chars(out, out + longest, number).ptr;
    if (number < 0)
        *out++ = '-';
    return writeDecimal(out, size);
}

} // namespace

std::string plotNumbers(std::span<const double> numbers)
{
    constexpr std::size_t atOnce = 128;
    std::array<char, atOnce * longest> piece;
    std::string text = "[";
    text.reserve(numbers.size() * 14 + 2);
    for (std::size_t at = 0; at < numbers.size(); at += atOnce) {
        checkpoint();
        char *end = piece.data();
        for (const double number : numbers.subspan(at, std::min(atOnce, numbers.size() - at))) {
            end = writeNumber(end, number);
            *end++ = ',';
        }
        text.append(piece.data(), static_cast<std::size_t>(end - piece.data()));
    }
    if (numbers.empty())
        text += ']';
    else
        text.back() = ']';
    return text;
}

} // namespace mdash
