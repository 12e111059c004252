#include "features/alerting/templates/scalarformat.h"

#include "base/utf8.h"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cmath>

namespace mdash::tmpl {

namespace {

bool beginsCharacter(char byte)
{
    return (static_cast<unsigned char>(byte) & 0xc0u) != 0x80u;
}

/// With the flag 0, zeros are inserted at @p zerosAt, unless that is npos.
std::string padded(std::string text, const Conversion &how, std::size_t zerosAt = 0)
{
    const auto lack = how.width == 0 ? 0 : how.width - std::ranges::count_if(text, beginsCharacter);
    if (lack <= 0)
        return text;
    const auto count = static_cast<std::size_t>(lack);
    if (how.has('-'))
        return text.append(count, ' ');
    return how.has('0') && zerosAt != std::string::npos ? text.insert(zerosAt, count, '0') : text.insert(0, count, ' ');
}

std::string signText(bool isNegative, const Conversion &how)
{
    return isNegative ? "-" : how.has('+') && how.verb != 'v' ? "+" : how.has(' ') ? " " : "";
}

std::string inCaseOfVerb(const std::string &digits, const Conversion &how)
{
    return how.isOneOf("XEG") ? QByteArray::fromStdString(digits).toUpper().toStdString() : digits;
}

std::string digitsOf(quint64 number, int base, int minDigits)
{
    return QByteArray::number(number, base).rightJustified(minDigits, '0').toStdString();
}

std::string characterText(char32_t character)
{
    return QString::fromUcs4(&character, 1).toStdString();
}

std::string escapedCharacter(char32_t c, char quote, bool isAsciiOnly)
{
    constexpr std::u32string_view special = U"\a\b\f\n\r\t\v\\";
    if (const std::size_t position = special.find(c); position != std::u32string_view::npos)
        return {'\\', "abfnrtv\\"[position]};
    if (c == static_cast<char32_t>(quote))
        return {'\\', quote};
    if (isPrintable(c) && (c < 0x80 || !isAsciiOnly))
        return characterText(c);
    return c < 0x80 ? "\\x" + digitsOf(c, 16, 2) : c < 0x10000 ? "\\u" + digitsOf(c, 16, 4) : "\\U" + digitsOf(c, 16, 8);
}

std::string inQuotes(std::string_view text, char quote, bool isAsciiOnly)
{
    std::string out(1, quote);
    for (const char32_t character : fromUtf8(text).toStdU32String())
        out += escapedCharacter(character, quote, isAsciiOnly);
    return out + quote;
}

/// For the verbs c, q and U.
std::string integerAsCharacter(qint64 number, const Conversion &how)
{
    const bool isValid = number >= 0 && number <= QChar::LastValidCodePoint && !QChar::isSurrogate(static_cast<char32_t>(number));
    const char32_t character = isValid ? static_cast<char32_t>(number) : U'\uFFFD';
    if (how.verb != 'U')
        return padded(how.verb == 'c' ? characterText(character) : inQuotes(characterText(character), '\'', how.has('+')), how);
    std::string text = "U+" + inCaseOfVerb(digitsOf(static_cast<quint64>(number), 16, std::max(how.precision, 4)), {.verb = 'X'});
    if (how.has('#') && isValid && isPrintable(character))
        text += " '" + characterText(character) + '\'';
    return padded(text, how, std::string::npos);
}

/// `4503599627370496p-52`
std::string binaryRealText(double size)
{
    constexpr int fractionBits = 52, bias = 1023;
    const auto bits = std::bit_cast<quint64>(size);
    const auto biased = static_cast<int>(bits >> fractionBits);
    const quint64 one = quint64{1} << fractionBits;
    const int exponent = std::max(biased, 1) - bias - fractionBits;
    return std::to_string((bits & (one - 1)) | (biased > 0 ? one : 0)) + (exponent < 0 ? "p" : "p+") + std::to_string(exponent);
}

/// `0x1.8p+01`
std::string hexadecimalRealText(double size, int precision)
{
    int exponent = 0;
    const double fraction = 2 * std::frexp(size, &exponent);
    std::array<char, maxFieldWidth + 30> buffer{};
    char *const begin = buffer.data(), *const end = begin + buffer.size();
    constexpr auto hex = std::chars_format::hex;
    std::string text(begin,
                     (precision < 0 ? std::to_chars(begin, end, fraction, hex) : std::to_chars(begin, end, fraction, hex, precision)).ptr);
    text.erase(text.find('p'));
    exponent -= size == 0 || text.front() == '2' ? 0 : 1; // rounding may have carried
    if (text.front() == '2')
        text.front() = '1';
    return "0x" + text + (exponent < 0 ? "p-" : "p+") + digitsOf(static_cast<quint64>(std::abs(exponent)), 10, 2);
}

/// The flag #: forces a decimal point and pads with zeros to @p digits significant digits.
std::string withDecimalPoint(std::string text, int digits, bool isHexadecimal)
{
    const std::size_t tail = std::min(text.find(isHexadecimal ? 'p' : 'e'), text.size());
    const std::string mantissa = text.substr(0, tail);
    const std::string significant = mantissa.substr(std::min(mantissa.find_first_not_of("0."), tail));
    const auto present = mantissa == "0" ? 1 : std::ssize(significant) - std::ranges::count(significant, '.');
    const std::string zeros(static_cast<std::size_t>(std::max<std::ptrdiff_t>(digits - present, 0)), '0');
    return text.insert(tail, (mantissa.find('.') == std::string::npos ? "." : "") + zeros);
}

/// @p size must be finite and non-negative.
std::string realDigits(double size, const Conversion &how, bool isPlain)
{
    const int precisionOrSix = how.precision < 0 ? 6 : how.precision;
    std::string text;
    if (how.verb == 'b')
        return binaryRealText(size);
    if (how.verb == 'd')
        return numberText(size, 'f', 0);
    if (how.isOneOf("xX"))
        text = hexadecimalRealText(size, how.precision);
    else if (how.isOneOf("eEfF"))
        text = numberText(size, how.isOneOf("eE") ? 'e' : 'f', precisionOrSix);
    else
        text = numberText(size, isPlain && how.precision < 0 && size >= 1e-6 && size < 1e21 ? 'f' : 'g', how.precision);
    if (how.has('#') && how.verb != 'v')
        text = withDecimalPoint(text, how.isOneOf("gGx") ? precisionOrSix : 0, how.isOneOf("xX"));
    return inCaseOfVerb(text, how);
}

std::string bytesInHexadecimal(std::string_view text, const Conversion &how)
{
    std::string out;
    for (const char byte : text.substr(0, how.precision < 0 ? text.size() : static_cast<std::size_t>(how.precision))) {
        const bool isFirst = out.empty();
        if (!isFirst && how.has(' '))
            out += ' ';
        if (how.has('#') && (isFirst || how.has(' ')))
            out += "0x";
        out += digitsOf(static_cast<unsigned char>(byte), 16, 2);
    }
    return inCaseOfVerb(out, how);
}

} // namespace

std::string formatInteger(qint64 number, const Conversion &how)
{
    if (how.isOneOf("cqU"))
        return integerAsCharacter(number, how);
    if (number == 0 && how.precision == 0)
        return std::string(static_cast<std::size_t>(how.width), ' ');
    const int base = how.isOneOf("xX") ? 16 : how.isOneOf("oO") ? 8 : how.verb == 'b' ? 2 : 10;
    const std::string sign = signText(number < 0, how);
    const bool fillsWidth = how.precision < 0 && how.has('0') && !how.has('-');
    std::string digits = digitsOf(number < 0 ? 0 - static_cast<quint64>(number) : static_cast<quint64>(number), base,
                                  fillsWidth ? how.width - static_cast<int>(sign.size()) : how.precision);
    if (how.has('#') && base != 10)
        digits.insert(0, base == 16 ? "0x" : base == 2 ? "0b" : digits.front() == '0' ? "" : "0");
    return padded(sign + (how.verb == 'O' ? "0o" : "") + inCaseOfVerb(digits, how), how, std::string::npos);
}

std::string formatReal(double number, const Conversion &how, bool isPlain)
{
    const std::string sign = signText(!std::isnan(number) && std::signbit(number), how);
    if (std::isfinite(number))
        return padded(sign + realDigits(std::abs(number), how, isPlain), how, sign.size());
    return padded(std::isnan(number) ? sign + "NaN" : (sign.empty() ? "+" : sign) + "Inf", how, std::string::npos);
}

std::string formatText(std::string text, const Conversion &how)
{
    if (how.isOneOf("xX"))
        return padded(bytesInHexadecimal(text, how), how);
    if (how.precision >= 0 && how.isOneOf("svq")) {
        int count = 0;
        text.erase(std::ranges::find_if(text, [&](char c) { return beginsCharacter(c) && count++ == how.precision; }), text.end());
    }
    const auto fitsBackquotes = [](char c) { return c == '\t' || (static_cast<unsigned char>(c) >= ' ' && c != '`' && c != '\x7f'); };
    if (how.verb == 'q' && how.has('#') && std::ranges::all_of(text, fitsBackquotes))
        return padded('`' + text + '`', how);
    if (how.verb == 'q' || (how.verb == 'v' && how.has('#')))
        return padded(inQuotes(text, '"', how.verb == 'q' && how.has('+')), how);
    return padded(std::move(text), how);
}

std::string numberText(double number, char verb, int precision)
{
    if (!std::isfinite(number))
        return std::isnan(number) ? "NaN" : number > 0 ? "+Inf" : "-Inf";
    if (verb == 'g' && precision < 0)
        verb = number == 0 || (std::abs(number) >= 1e-4 && std::abs(number) < 1e6) ? 'f' : 'e';
    const auto form = verb == 'f' ? std::chars_format::fixed : verb == 'e' ? std::chars_format::scientific : std::chars_format::general;
    std::array<char, maxFieldWidth + 400> text{};
    char *const end = text.data() + text.size();
    return {text.data(),
            (precision < 0 ? std::to_chars(text.data(), end, number, form) : std::to_chars(text.data(), end, number, form, precision)).ptr};
}

bool isPrintable(char32_t character)
{
    return character == ' ' || (QChar::isPrint(character) && !QChar::isSpace(character));
}

} // namespace mdash::tmpl
