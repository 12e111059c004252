#include "platform/http/uri.h"

#include <curl/curl.h>

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

bool isUtf8(std::string_view text)
{
    return simdjson::validate_utf8(text.data(), text.size());
}

bool isControl(char c)
{
    return static_cast<unsigned char>(c) < 0x20 || c == 0x7f;
}

auto badPath(const QString &why)
{
    return fail(ErrorCode::InvalidInput, u"request path %1"_s.arg(why), u"request.badPath"_s);
}

/// Decodes one segment; an encoded slash becomes EncodedSlash.
Result<std::string> decodeSegment(std::string_view raw)
{
    std::string segment = percentDecode(raw);
    if (std::ssize(raw) - std::ssize(segment) != 2 * std::ranges::count(raw, '%'))
        return badPath(u"contains a '%' that is not followed by two hex digits"_s);
    if (std::ranges::any_of(segment, isControl))
        return badPath(u"contains a control character"_s);
    std::ranges::replace(segment, '/', EncodedSlash);
    if (!isUtf8(segment))
        return badPath(u"is not valid UTF-8"_s);
    return segment;
}

} // namespace

/// Qt's decoder takes any two characters after a '%' for an escape.
std::string percentDecode(std::string_view text)
{
    if (text.empty()) // libcurl would look for a terminator
        return {};
    int size = 0;
    const std::unique_ptr<char, decltype(&curl_free)> plain(curl_easy_unescape(nullptr, text.data(), static_cast<int>(text.size()), &size),
                                                            curl_free);
    if (!plain)
        throw std::bad_alloc();
    return {plain.get(), static_cast<std::size_t>(size)};
}

std::string decodeQueryComponent(std::string_view text)
{
    std::string withSpaces(text);
    std::ranges::replace(withSpaces, '+', ' ');
    return percentDecode(withSpaces);
}

Result<std::string> canonicalPath(std::string_view rawPath)
{
    if (!rawPath.starts_with('/'))
        return badPath(u"does not start with '/'"_s);
    std::vector<std::string> segments;
    for (std::size_t at = 1; at <= rawPath.size();) {
        const std::size_t end = std::min(rawPath.find('/', at), rawPath.size());
        auto segment = decodeSegment(rawPath.substr(at, end - at));
        if (!segment)
            return segment;
        at = end + 1;
        if (*segment == "..") {
            if (segments.empty())
                return badPath(u"points outside the root"_s);
            segments.pop_back();
        } else if (!segment->empty() && *segment != ".") {
            segments.push_back(std::move(*segment));
        }
    }
    std::string path;
    path.reserve(rawPath.size());
    for (const std::string &segment : segments)
        (path += '/') += segment;
    return path.empty() ? std::string("/") : path;
}

bool isPlainPath(std::string_view rawPath)
{
    if (rawPath == "/")
        return true;
    char previous = 0;
    for (const char c : rawPath) {
        if (c == '%' || isControl(c) || static_cast<signed char>(c) < 0 || (previous == '/' && (c == '/' || c == '.')))
            return false;
        previous = c;
    }
    return rawPath.starts_with('/') && previous != '/';
}

bool isWellFormedQuery(std::string_view rawQuery)
{
    if (std::all_of(rawQuery.begin(), rawQuery.end(), [](char c) { return c != '%' && c > 0; }))
        return true;
    const std::string decoded = decodeQueryComponent(rawQuery);
    return decoded.find('\0') == std::string::npos && isUtf8(decoded);
}

std::optional<RequestTarget> splitTarget(std::string_view target)
{
    RequestTarget parts;
    for (const std::string_view scheme : std::array<std::string_view, 2>{"http://", "https://"}) {
        if (!target.starts_with(scheme))
            continue;
        target.remove_prefix(scheme.size());
        const std::size_t end = std::min(target.find_first_of("/?"), target.size());
        parts.authority = target.substr(0, end);
        target.remove_prefix(end);
        if (parts.authority.empty())
            return std::nullopt;
        if (!target.starts_with('/')) {
            parts.query = target.empty() ? target : target.substr(1);
            parts.path = "/";
            return parts;
        }
        break;
    }
    if (!target.starts_with('/') || target.find('#') != std::string_view::npos)
        return std::nullopt;
    const std::size_t mark = std::min(target.find('?'), target.size());
    parts.path = target.substr(0, mark);
    if (mark < target.size())
        parts.query = target.substr(mark + 1);
    return parts;
}

} // namespace mdash
