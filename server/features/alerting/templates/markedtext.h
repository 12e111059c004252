#pragma once

#include "features/alerting/templates/templatevalue.h"

namespace mdash::tmpl {

/// Where a byte of text comes from, which decides whether it may act as syntax.
enum class Origin : char {
    Data, // a label, or anything else that is not known to be safe
    Author, // the template itself, or `safeUrl` and `safeHtml`
    Annotation, // the part of an annotation that no label brought in
    BuiltIn, // the plain text of a built-in template, which counts as one value
    UrlEncoded,
    JsonEncoded,
    HtmlEncoded,
};

/// A text that is put together from several values. It knows the origin of each byte, and where each value begins.
class MarkedText
{
public:
    MarkedText() = default;
    /// @p origins are as in Value::origins.
    MarkedText(std::string_view text, std::string_view origins) { append(text, origins); }

    /// Adds a further value.
    void append(std::string_view text, std::string_view origins);
    /// Adds a part of @p other, which continues the last value unless one begins there.
    void append(const MarkedText &other, std::size_t from = 0, std::size_t count = std::string::npos);

    [[nodiscard]] const std::string &bytes() const { return m_bytes; }
    [[nodiscard]] Origin originAt(std::size_t position) const;
    /// The end of the value at @p position. An annotation is one value, together with the labels in it.
    [[nodiscard]] std::size_t endOfValue(std::size_t position) const;
    [[nodiscard]] Value value() const { return {.content = m_bytes, .origins = m_origins}; }

private:
    std::string m_bytes, m_origins; // of equal length
};

/// Value::origins for a text that has only this origin.
[[nodiscard]] std::string originsOf(Origin origin);
[[nodiscard]] Value marked(Value value, Origin origin);
/// @p annotations as a map. They were expanded when the rule was evaluated, perhaps by another program, so what @p labels and the query
/// results in @p valueString brought into them is found by searching for it.
[[nodiscard]] Value annotationsOf(const Labels &annotations, const Labels &labels, const std::string &valueString);

} // namespace mdash::tmpl
