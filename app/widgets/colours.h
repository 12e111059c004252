#pragma once

#include "drawing/theme.h"
#include "models/keyedmodel.h"

#include <QPalette>

namespace mdash::console {

/// The project's colours, from resources/data/tokens.json. Colours are always looked up by the palette in use, so changing the application
/// palette updates everything at once.
enum class ColourTheme { Light, Dark, Contrast };

[[nodiscard]] QPalette paletteOf(ColourTheme theme);
/// The theme that @p palette belongs to, or Light for an unknown palette.
[[nodiscard]] ColourTheme themeOf(const QPalette &palette);

/// Looks up a colour by token name, such as `accent` or `border`.
[[nodiscard]] QColor colour(const QPalette &palette, const QString &name);

struct StateColours
{
    QColor text, background, onText; // `onText` is readable on a background in the `text` colour
};
[[nodiscard]] StateColours stateColours(const QPalette &palette, State state);

/// The colour of the chart line with the zero-based index @p number.
[[nodiscard]] QColor seriesColour(const QPalette &palette, int number);

/// The palette's colours as a theme for shared/drawing.
[[nodiscard]] drawing::Theme drawingTheme(const QPalette &palette);

/// Resolves a colour name of a panel view: `green`, `series-3`, `text`, `transparent` or `#rrggbb[aa]`.
[[nodiscard]] QColor panelColour(const QPalette &palette, const QString &name, bool isText = false);

} // namespace mdash::console
