#pragma once

#include "base/json.h"

#include <QColor>

namespace mdash::drawing {

/// A JSON file that is built into the program.
[[nodiscard]] JsonDocument builtInJson(const QString &path);
/// resources/tokens.json.
[[nodiscard]] JsonValue tokens();

/// The colours of `light`, `dark` or `contrast`.
class Theme
{
public:
    explicit Theme(std::string_view name) : m_name(name) {}

    /// By its name in the tokens, such as `surface`.
    [[nodiscard]] QColor token(std::string_view name) const;
    /// A view::Colour for areas.
    [[nodiscard]] QColor fill(std::string_view colour) const;
    /// A view::Colour for lines and figures on a panel.
    [[nodiscard]] QColor ink(std::string_view colour) const;
    /// For words on an area of @p colour.
    [[nodiscard]] QColor on(std::string_view colour) const;

private:
    std::string m_name;
};

[[nodiscard]] QColor faded(QColor colour, double opacity);

} // namespace mdash::drawing
