#include "frames/numbertext.h"

#include "base/utf8.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <limits>
#include <numbers>

namespace mdash {
namespace {

constexpr int mostDecimals = 20;

std::string notFiniteText(double value)
{
    if (std::isnan(value))
        return "NaN";
    return value > 0 ? "∞" : "-∞";
}

double powerOfTen(int exponent)
{
    static constexpr std::array<double, 23> powers{1e0,  1e1,  1e2,  1e3,  1e4,  1e5,  1e6,  1e7,
                                                   1e8,  1e9,  1e10, 1e11, 1e12, 1e13, 1e14, 1e15,
                                                   1e16, 1e17, 1e18, 1e19, 1e20, 1e21, 1e22};
    return exponent >= 0 && exponent < 23 ? powers[static_cast<std::size_t>(exponent)] : std::pow(10.0, exponent);
}

/// `1.5e-07` and `1.5e+21` as they come from the library -> `1.5e-7`, `1.5e+21`.
std::string withShortExponent(std::string text)
{
    const std::size_t mark = text.find('e');
    if (mark == std::string::npos)
        return text;
    std::size_t digits = mark + 2;
    while (digits + 1 < text.size() && text[digits] == '0')
        text.erase(digits, 1);
    return text;
}

template <class... Format> std::string toText(double value, Format... format)
{
    std::array<char, 512> buffer{};
    const auto end = std::to_chars(buffer.data(), buffer.data() + buffer.size(), value, format...).ptr;
    return {buffer.data(), end};
}

/// Beyond 2^53 the shortest digits that read back are written, then zeros.
std::string largeText(double value)
{
    const std::string scientific = toText(value, std::chars_format::scientific);
    const std::size_t mark = scientific.find('e');
    const auto exponent = static_cast<std::size_t>(std::stoi(scientific.substr(mark + 1)));
    std::string digits = scientific.substr(0, mark);
    std::erase(digits, '.');
    digits.resize(exponent + 1 + (value < 0 ? 1 : 0), '0');
    return digits;
}

void trimZeros(std::string &text)
{
    if (text.find('.') == std::string::npos)
        return;
    text.erase(text.find_last_not_of('0') + 1);
    if (text.back() == '.')
        text.pop_back();
}

/// Reads a decimal number and removes it from @p text.
double takeNumber(std::string_view &text)
{
    const double sign = text.starts_with('-') ? -1 : 1;
    if (text.starts_with('-') || text.starts_with('+'))
        text.remove_prefix(1);
    if (constexpr std::string_view word = "Infinity"; text.starts_with(word)) {
        text.remove_prefix(word.size());
        return sign * std::numeric_limits<double>::infinity();
    }
    double number = std::nan("");
    if (text.find_first_of("0123456789.") == 0)
        text.remove_prefix(static_cast<std::size_t>(std::from_chars(text.data(), text.data() + text.size(), number).ptr - text.data()));
    return sign * number;
}

} // namespace

std::string longDigits(double number, std::string_view written)
{
    if (std::abs(number) < smallestLongNumber || !std::isfinite(number))
        return {};
    std::string digits(trimmed(written));
    const bool hasFraction = std::ranges::count(digits, '.') == 1;
    std::erase_if(digits, [&](char c) { return (c < '0' || c > '9') && !(c == '.' && hasFraction); }); // signs and group separators
    digits.erase(0, digits.find_first_not_of('0'));
    if (written.find_first_of("eE") != std::string_view::npos || leadingNumber(digits) != std::abs(number))
        return {};
    trimZeros(digits);
    return number < 0 ? '-' + digits : digits;
}

std::string roundedDigits(std::string digits, int decimals)
{
    if (digits.starts_with('-'))
        return '-' + roundedDigits(digits.substr(1), decimals);
    decimals = std::clamp(decimals, 0, mostDecimals);
    const std::size_t point = std::min(digits.find('.'), digits.size());
    const std::size_t kept = point + static_cast<std::size_t>(decimals);
    std::erase(digits, '.');
    bool carries = digits.size() > kept && digits[kept] >= '5';
    digits.resize(kept, '0');
    for (auto digit = digits.rbegin(); carries && digit != digits.rend(); ++digit) {
        carries = *digit == '9';
        *digit = carries ? '0' : static_cast<char>(*digit + 1);
    }
    if (decimals > 0)
        digits.insert(point, 1, '.');
    return carries ? '1' + digits : digits;
}

std::string groupedDigits(std::string digits)
{
    const std::size_t first = digits.starts_with('-') ? 1 : 0;
    for (std::size_t end = std::min(digits.find('.'), digits.size()); end > first + 3; end -= 3)
        digits.insert(end - 3, 1, ',');
    return digits;
}

double numberOfText(std::string_view text)
{
    text = trimmed(text);
    if (text.empty())
        return 0;
    if (std::uint64_t whole = 0; text.size() > 2 && (text.starts_with("0x") || text.starts_with("0X"))) {
        const auto [end, error] = std::from_chars(text.data() + 2, text.data() + text.size(), whole, 16);
        return error == std::errc{} && end == text.data() + text.size() ? static_cast<double>(whole) : std::nan("");
    }
    const double number = takeNumber(text);
    return text.empty() ? number : std::nan("");
}

double leadingNumber(std::string_view text)
{
    text = trimmed(text);
    return takeNumber(text);
}

int decimalsFor(double value)
{
    if (!std::isfinite(value) || value == 0 || std::trunc(value) == value)
        return 0;
    int decimals = 1 - static_cast<int>(std::floor(std::log(std::abs(value)) / std::numbers::ln10));
    const double leading = std::abs(value) / powerOfTen(-decimals);
    if (leading > 2.25)
        ++decimals;
    return std::max(decimals, 0);
}

std::string plainText(double value)
{
    if (!std::isfinite(value))
        return notFiniteText(value);
    if (value == 0)
        return "0";
    const double size = std::abs(value);
    if (size >= 1e21 || size < 1e-6)
        return withShortExponent(toText(value, std::chars_format::scientific));
    return size < smallestLongNumber ? toText(value, std::chars_format::fixed) : largeText(value);
}

std::string fixedText(double value, std::optional<int> decimals)
{
    if (!std::isfinite(value))
        return notFiniteText(value);
    const int places = decimals ? std::clamp(*decimals, 0, mostDecimals) : decimalsFor(value);
    const double factor = powerOfTen(places);
    const double scaled = value * factor;
    std::string text = plainText(std::isfinite(scaled) ? std::floor(scaled + 0.5) / factor : value);
    if (places == 0 || (text.find('e') != std::string::npos && value != 0))
        return text;
    const std::size_t point = text.find('.');
    if (point == std::string::npos)
        text += '.';
    const std::size_t have = point == std::string::npos ? 0 : text.size() - point - 1;
    text.append(static_cast<std::size_t>(places) > have ? static_cast<std::size_t>(places) - have : 0, '0');
    return text;
}

std::string groupedFixedText(double value, int decimals)
{
    if (!std::isfinite(value))
        return notFiniteText(value);
    // Rounds the shortest digits that read back as the value, so that 1.005 becomes 1.01.
    const double size = std::abs(value);
    const std::string digits = size < smallestLongNumber ? toText(size, std::chars_format::fixed) : largeText(size);
    return (value < 0 ? "-" : "") + groupedDigits(roundedDigits(digits, decimals));
}

std::string groupedText(double value, std::optional<int> decimals)
{
    std::string text = groupedFixedText(value, decimals.value_or(3));
    trimZeros(text);
    return text;
}

std::string scientificText(double value, std::optional<int> decimals)
{
    if (!std::isfinite(value))
        return notFiniteText(value);
    if (decimals) { // JavaScript rounds an exact half away from zero, to_chars to the even digit
        constexpr int exactDigits = 40;
        const int places = std::clamp(*decimals, 0, mostDecimals);
        const std::string exact = toText(std::abs(value), std::chars_format::scientific, exactDigits);
        const std::size_t half = 2 + static_cast<std::size_t>(places);
        const bool isHalf = exact[half] == '5' && exact.find_first_not_of('0', half + 1) == exact.find('e');
        return withShortExponent(toText(isHalf ? std::nextafter(value, 2 * value) : value, std::chars_format::scientific, places));
    }
    return withShortExponent(toText(value, std::chars_format::scientific));
}

std::string hexText(double value, std::optional<int> decimals, std::string_view prefix)
{
    static constexpr char digit[] = "0123456789ABCDEF";
    if (!std::isfinite(value))
        return notFiniteText(value);
    const int places = decimals ? std::clamp(*decimals, 0, mostDecimals) : decimalsFor(value);
    const double factor = powerOfTen(places);
    double size = std::abs(value);
    if (std::isfinite(value * factor))
        size = std::abs(std::floor(value * factor + 0.5) / factor);
    double whole = std::floor(size);
    double fraction = size - whole;
    double smallest = std::max(0.5 * (std::nextafter(size, std::numeric_limits<double>::max()) - size),
                               std::numeric_limits<double>::denorm_min());
    std::string text;
    do {
        text.insert(text.begin(), digit[static_cast<std::size_t>(std::fmod(whole, 16))]);
        whole = std::floor(whole / 16);
    } while (whole > 0);
    if (fraction >= smallest)
        text += '.';
    while (fraction >= smallest && text.size() < 512) {
        fraction *= 16;
        smallest *= 16;
        const double step = std::floor(fraction);
        text += digit[static_cast<std::size_t>(step)];
        fraction -= step;
    }
    return std::string(value < 0 && text != "0" ? "-" : "").append(prefix).append(text);
}

} // namespace mdash
