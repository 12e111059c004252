#pragma once

#include "features/alerting/templates/markedtext.h"

namespace mdash::tmpl {

using Escape = std::string (*)(std::string_view);

/// How a receiver reads the output of a template.
enum class Syntax {
    Text,
    RequestUrl,
    Link, // unlike in a request, an annotation may be a path or several parameters; text if it is not a URL
    Json, // text if the template does not write an object or a list
    Addresses,
    Names, // separated by commas or `|`
    Chat, // with links and mentions as in Slack or Markdown
};

/// Whether @p text starts with `http://`, `https://` or another scheme.
[[nodiscard]] bool beginsAsUrl(std::string_view text);

/// Escapes each value in the output of a template for its context, as HtmlContext does for HTML. It works on the finished output, because
/// what follows a value matters too, and because a nested template may be encoded as a whole.
class SyntaxContext
{
public:
    /// @p text must outlive this object. @p escape is for values in the running text of a chat.
    SyntaxContext(const MarkedText &text, Syntax syntax, Escape escape);

    /// Handles the next value. Returns false if there is none.
    bool advance();
    [[nodiscard]] const std::string &written() const { return m_written; }

private:
    [[nodiscard]] bool keepsAnnotation() const;
    [[nodiscard]] std::string escaped(std::string_view value, Origin origin, std::string_view rest) const;
    [[nodiscard]] std::string inJson(std::string_view value, Origin origin) const;
    [[nodiscard]] std::string inChat(std::string_view value, Origin origin, std::string_view rest) const;
    void writeUpTo(std::size_t end, Origin origin);

    const MarkedText &m_text;
    const Syntax m_syntax;
    const Escape m_escape;
    std::size_t m_position = 0; // in m_text
    std::string m_written;
    bool m_isInString = false, m_followsBackslash = false; // for JSON, at the end of m_written
};

} // namespace mdash::tmpl
