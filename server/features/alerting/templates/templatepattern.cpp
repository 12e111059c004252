#include "features/alerting/templates/templatepattern.h"

#include "base/asciitext.h"
#include "base/utf8.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

GoRegex searchFor(const Call &call, const std::string &pattern)
{
    auto regex = GoRegex::compile(pattern);
    if (!regex)
        call.reject(userText("expected.regex", u"a regular expression"_s), u'"' + fromUtf8(pattern) + u'"');
    return *std::move(regex);
}

} // namespace

Pattern::Pattern(const Call &call, std::size_t position) : m_call(call), m_regex(searchFor(call, call.text(position))) {}

std::optional<RegexMatch> Pattern::find(std::string_view subject, std::size_t from) const
{
    constexpr std::size_t maxSubjectLength = 64u << 10, stepsOfSearch = 10;
    if (subject.size() > maxSubjectLength)
        m_call.reject(userText("expected.string64KiB", u"a string of at most 64 KiB"_s),
                      userText("common.bytes", u"%1 bytes"_s, subject.size()));
    m_call.run.spend(stepsOfSearch);
    m_call.run.checkTime();
    auto found = m_regex.match(subject, from);
    if (!found)
        throw Failure{.message = found.error().detail, .isLimit = true};
    return *std::move(found);
}

void Pattern::appendReplacement(MarkedText &out, const MarkedText &source, const MarkedText &subject, const RegexMatch &match) const
{
    std::string_view replacement = source.bytes();
    for (std::size_t at = 0; (at = replacement.find('$')) != std::string_view::npos; checkLength(out.bytes())) {
        const std::size_t from = source.bytes().size() - replacement.size();
        out.append(source, from, at);
        replacement.remove_prefix(at + 1);
        const bool hasBraces = replacement.starts_with('{');
        const std::string_view after = replacement.substr(hasBraces ? 1 : 0), name(after.begin(), std::ranges::find_if_not(after, isWord));
        if (name.empty() || (hasBraces && !after.substr(name.size()).starts_with('}'))) {
            out.append(source, from + at, 1);
            replacement.remove_prefix(replacement.starts_with('$') ? 1 : 0);
            continue;
        }
        bool isNumber = false;
        const std::size_t number = fromUtf8(name).toUInt(&isNumber);
        isNumber = isNumber && (name.size() == 1 || name.front() != '0');
        const std::string_view group = match.group(isNumber ? number : m_regex.groupNamed(name).value_or(match.groups.size()));
        if (!group.empty())
            out.append(subject, static_cast<std::size_t>(group.data() - subject.bytes().data()), group.size());
        replacement.remove_prefix(name.size() + (hasBraces ? 2 : 0));
    }
    out.append(source, source.bytes().size() - replacement.size());
    checkLength(out.bytes());
}

MarkedText Pattern::replaced(const MarkedText &subject, const MarkedText &replacement) const
{
    const std::string &text = subject.bytes();
    MarkedText out;
    std::size_t copied = 0, from = 0;
    while (const auto match = find(text, from)) {
        out.append(subject, copied, match->begin - copied);
        if (match->end > copied || match->begin == 0) // not for an empty match right after another
            appendReplacement(out, replacement, subject, *match);
        copied = match->end;
        from = std::max(match->end, from + 1);
        while (from < text.size() && (static_cast<unsigned char>(text[from]) & 0xc0u) == 0x80u)
            ++from;
    }
    out.append(subject, copied);
    return out;
}

} // namespace mdash::tmpl
