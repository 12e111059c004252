#pragma once

#include <string>
#include <string_view>

namespace mdash::tmpl {

/// Tracks the HTML that a template writes, and escapes each value for its context: text, tag, attribute, URL, CSS or script. As in Go's
/// html/template, a value that cannot be made safe there becomes ZgotmplZ.
class HtmlContext
{
public:
    /// @p written is the whole output so far; it only grows between calls.
    [[nodiscard]] std::string escaped(std::string_view written, std::string_view value);
    /// The context at the end of @p written, for a new output that will be appended to it.
    [[nodiscard]] HtmlContext after(std::string_view written);

private:
    enum class State { Text, TagName, Tag, AttributeName, BeforeValue, Value, ScriptOrStyle };

    void follow(std::string_view written);
    void take(char c);
    void takeInTag(char c);
    [[nodiscard]] std::string inAttribute(std::string_view value) const;

    std::size_t m_followed = 0;
    State m_state = State::Text;
    std::string m_tag, m_attribute; // lower case
    std::string m_content; // the attribute value, script or style so far
    char m_quote = 0; // of the attribute's value; 0 if it has none
};

} // namespace mdash::tmpl
