#pragma once

#include "base/json.h"

#include <QColor>

namespace mdash::drawing {

/// Reads a JSON file that is embedded in the program.
[[nodiscard]] JsonDocument builtInJson(const QString &path);
/// resources/data/tokens.json.
[[nodiscard]] JsonValue tokens();

/// The colours of the theme `light`, `dark` or `contrast`.
class Theme
{
public:
    explicit Theme(std::string_view name) : m_name(name) {}

    /// Returns the colour of a design token, such as `surface`.
    [[nodiscard]] QColor token(std::string_view name) const;
    /// Resolves a view::Colour for filled areas.
    [[nodiscard]] QColor fill(std::string_view colour) const;
    /// Resolves a view::Colour for text on a panel.
    [[nodiscard]] QColor ink(std::string_view colour) const;
    /// As ink(), for lines and points, where a yellow or orange as dark as text would look brown.
    [[nodiscard]] QColor stroke(std::string_view colour) const;
    /// Returns the text colour for a background of @p colour.
    [[nodiscard]] QColor on(std::string_view colour) const;

private:
    std::string m_name;
};

[[nodiscard]] QColor faded(QColor colour, double opacity);

} // namespace mdash::drawing
