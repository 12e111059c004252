#include "base/urlcredentials.h"

#include "base/asciitext.h"

namespace mdash {
namespace {

std::string withoutUserInfo(std::string_view text, std::string_view mask)
{
    constexpr std::string_view separator = "://";
    std::string out;
    for (std::size_t scheme = text.find(separator); scheme != text.npos; scheme = text.find(separator)) {
        out += text.substr(0, scheme + separator.size());
        text.remove_prefix(scheme + separator.size());
        const std::size_t at = text.substr(0, text.find_first_of("/?# \t\r\n")).rfind('@');
        if (at != text.npos) {
            out += mask;
            text.remove_prefix(at);
        }
    }
    return out.append(text);
}

std::string withoutCredentialParameters(std::string_view text, std::string_view mask)
{
    std::string out;
    for (std::size_t begin = text.find_first_of("?&"); begin != text.npos; begin = text.find_first_of("?&")) {
        out += text.substr(0, begin + 1);
        text.remove_prefix(begin + 1);
        const std::size_t nameEnd = text.find_first_of("=?&# \t\r\n");
        if (nameEnd == text.npos || text[nameEnd] != '=' || !isCredentialName(text.substr(0, nameEnd)))
            continue;
        out += text.substr(0, nameEnd + 1);
        text.remove_prefix(nameEnd + 1);
        const std::string_view value = text.substr(0, text.find_first_of("&# \t\r\n\"<"));
        out += value.empty() || value.starts_with("{{") ? value : mask; // a template is not the credential itself
        text.remove_prefix(value.size());
    }
    return out.append(text);
}

} // namespace

bool isCredentialName(std::string_view name)
{
    constexpr std::string_view parts[] = {"token",     "secret",     "password",   "passwd",        "apikey",         "accesskey",
                                          "signature", "credential", "passphrase", "authorization", "httpheadervalue"};
    constexpr std::string_view endings[] = {"key", "auth"};
    constexpr std::string_view wholeNames[] = {"sig", "sign", "code", "pass", "pwd", "jwt", "hmac", "bearer", "cookie"};
    std::string word = lowered(name);
    std::erase_if(word, [](char c) { return c == '_' || c == '-'; });
    return std::ranges::any_of(parts, [&](std::string_view part) { return word.find(part) != word.npos; }) ||
           std::ranges::any_of(endings, [&](std::string_view ending) { return word.ends_with(ending); }) ||
           std::ranges::count(wholeNames, std::string_view(word)) > 0;
}

std::string withoutUrlCredentials(std::string_view text, std::string_view mask)
{
    return withoutCredentialParameters(withoutUserInfo(text, mask), mask);
}

} // namespace mdash
