#include "features/alerting/templates/markedtext.h"

#include "base/asciitext.h"

#include <algorithm>

namespace mdash::tmpl {

namespace {

constexpr char beginsValue = 0x40; // added to an Origin

/// Other values are not searched for, because a short one such as `/` also occurs in what the author wrote.
bool mayActAsSyntax(std::string_view value)
{
    return value.size() > 1 &&
           (value.find_first_of("<>|@&?#\"\\") != value.npos || value.find("..") != value.npos || value.find("](") != value.npos);
}

/// @p text and @p inserted are in lower case, because the rule may have changed the case of a value.
std::string originsInAnnotation(const std::string &text, const std::vector<std::string> &inserted)
{
    constexpr int maxComparedTags = 100;
    std::string origins(text.size(), static_cast<char>(Origin::Annotation));
    const auto mark = [&](std::size_t at, std::size_t count) { origins.replace(at, count, count, static_cast<char>(Origin::Data)); };
    for (const std::string &value : inserted) {
        for (std::size_t at = text.find(value); at != text.npos; at = text.find(value, at + value.size()))
            mark(at, value.size());
    }
    // The rule may have inserted only a part of a value, so each `<…>` is also searched for in the values.
    int compared = 0;
    for (std::size_t at = text.find('<'), end = 0; (end = text.find('>', at)) != text.npos; at = text.find('<', end)) {
        const std::string tag = text.substr(at, end + 1 - at);
        if (++compared > maxComparedTags || std::ranges::any_of(inserted, [&](const auto &value) { return value.find(tag) != value.npos; }))
            mark(at, tag.size());
    }
    return origins;
}

} // namespace

void MarkedText::append(std::string_view text, std::string_view origins)
{
    if (text.empty())
        return;
    const std::size_t first = m_bytes.size();
    m_bytes += text;
    m_origins += origins.substr(0, text.size());
    m_origins.resize(m_bytes.size(), static_cast<char>(origins.empty() ? 0 : origins.back() & ~beginsValue));
    if (originAt(first) != Origin::BuiltIn)
        m_origins[first] |= beginsValue;
}

void MarkedText::append(const MarkedText &other, std::size_t from, std::size_t count)
{
    m_bytes.append(other.m_bytes, from, count);
    m_origins.append(other.m_origins, from, count);
}

Origin MarkedText::originAt(std::size_t position) const
{
    return static_cast<Origin>(m_origins[position] & ~beginsValue);
}

std::size_t MarkedText::endOfValue(std::size_t position) const
{
    const auto kindAt = [this](std::size_t at) { return originAt(at) == Origin::Annotation ? Origin::Data : originAt(at); };
    std::size_t end = position + 1;
    while (end < m_bytes.size() && (m_origins[end] & beginsValue) == 0 && kindAt(end) == kindAt(position))
        ++end;
    return end;
}

std::string originsOf(Origin origin)
{
    return {static_cast<char>(origin)};
}

Value marked(Value value, Origin origin)
{
    value.origins = originsOf(origin);
    return value;
}

Value annotationsOf(const Labels &annotations, const Labels &labels, const std::string &valueString)
{
    std::vector<std::string> inserted;
    for (const auto &[name, value] : labels) {
        if (mayActAsSyntax(value))
            inserted.push_back(lowered(value));
    }
    if (mayActAsSyntax(valueString)) // has the labels of series that are not those of the alert
        inserted.push_back(lowered(valueString));
    std::map<std::string, Value> entries;
    for (const auto &[name, text] : annotations) {
        entries[name] = {.content = text,
                         .origins = inserted.empty() ? originsOf(Origin::Annotation) : originsInAnnotation(lowered(text), inserted)};
    }
    return mapOf(entries, Collection::Kind::AlertLabels);
}

} // namespace mdash::tmpl
