#pragma once

#include <string>
#include <string_view>

namespace mdash::tmpl {

/// Follows the HTML that a template writes, and escapes each value for the place where it is inserted: text, a tag, an attribute, a URL,
/// CSS or a script. As in Go's html/template, a value that cannot be made safe there becomes ZgotmplZ.
class HtmlPlace
{
public:
    /// @p written is the whole output so far; it only grows between calls.
    [[nodiscard]] std::string escaped(std::string_view written, std::string_view value);
    /// The place at the end of @p written, for an output that begins empty and will be appended to it.
    [[nodiscard]] HtmlPlace after(std::string_view written);

private:
    enum class State { Text, TagName, Tag, AttributeName, BeforeValue, Value, ScriptOrStyle };

    void follow(std::string_view written);
    void take(char c);
    void takeInTag(char c);
    [[nodiscard]] std::string inAttribute(std::string_view value) const;

    std::size_t m_followed = 0;
    State m_state = State::Text;
    std::string m_tag, m_attribute; // lower case
    std::string m_content; // of the attribute's value, the script or the style, so far
    char m_quote = 0; // of the attribute's value; 0 if it has none
};

} // namespace mdash::tmpl
