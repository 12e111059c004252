#include "widgets/colours.h"

#include "drawing/theme.h"

#include <QHash>

#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr std::array<std::string_view, 3> themeNames{"light", "dark", "contrast"};
constexpr std::array<std::string_view, 11> stateNames{"unknown", "ok",   "degraded", "warning", "down",   "unknown",
                                                      "info",    "down", "unknown",  "info",    "unknown"};

using drawing::tokens;

std::string_view nameOf(ColourTheme theme)
{
    return themeNames[static_cast<std::size_t>(theme)];
}

QColor colourIn(const JsonValue &value)
{
    return QColor(value.text());
}

const QHash<QString, QColor> &coloursOf(ColourTheme theme)
{
    static const auto all = [] {
        std::array<QHash<QString, QColor>, 3> themes;
        for (std::size_t i = 0; i < themes.size(); ++i) {
            for (const auto &[name, value] : tokens()["colour"][themeNames[i]].members())
                themes[i].insert(QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size())), colourIn(value));
        }
        return themes;
    }();
    return all[static_cast<std::size_t>(theme)];
}

struct RoleName
{
    std::string_view name;
    QPalette::ColorRole role;
};

constexpr std::array roles{RoleName{"Window", QPalette::Window},
                           RoleName{"WindowText", QPalette::WindowText},
                           RoleName{"Base", QPalette::Base},
                           RoleName{"AlternateBase", QPalette::AlternateBase},
                           RoleName{"ToolTipBase", QPalette::ToolTipBase},
                           RoleName{"ToolTipText", QPalette::ToolTipText},
                           RoleName{"PlaceholderText", QPalette::PlaceholderText},
                           RoleName{"Text", QPalette::Text},
                           RoleName{"Button", QPalette::Button},
                           RoleName{"ButtonText", QPalette::ButtonText},
                           RoleName{"BrightText", QPalette::BrightText},
                           RoleName{"Light", QPalette::Light},
                           RoleName{"Midlight", QPalette::Midlight},
                           RoleName{"Mid", QPalette::Mid},
                           RoleName{"Dark", QPalette::Dark},
                           RoleName{"Shadow", QPalette::Shadow},
                           RoleName{"Highlight", QPalette::Highlight},
                           RoleName{"HighlightedText", QPalette::HighlightedText},
                           RoleName{"Link", QPalette::Link},
                           RoleName{"LinkVisited", QPalette::LinkVisited}};

} // namespace

QPalette paletteOf(ColourTheme theme)
{
    const auto &colours = coloursOf(theme);
    QPalette palette;
    for (const auto &[name, token] : tokens()["console"]["qpalette"].members()) {
        const bool isDisabled = name.starts_with("Disabled.");
        const std::string_view role = isDisabled ? name.substr(9) : name;
        const auto known = std::find_if(roles.begin(), roles.end(), [&](const RoleName &each) { return each.name == role; });
        if (known == roles.end())
            continue;
        if (isDisabled)
            palette.setColor(QPalette::Disabled, known->role, colours.value(token.text()));
        else
            palette.setColor(known->role, colours.value(token.text()));
    }
    return palette;
}

ColourTheme themeOf(const QPalette &palette)
{
    const QColor window = palette.color(QPalette::Active, QPalette::Window);
    for (const ColourTheme theme : {ColourTheme::Light, ColourTheme::Dark, ColourTheme::Contrast}) {
        if (coloursOf(theme).value(u"canvas"_s) == window)
            return theme;
    }
    return ColourTheme::Light;
}

QColor colour(const QPalette &palette, const QString &name)
{
    return coloursOf(themeOf(palette)).value(name);
}

StateColours stateColours(const QPalette &palette, State state)
{
    const JsonValue colours = tokens()["state"][stateNames[static_cast<std::size_t>(state)]][nameOf(themeOf(palette))];
    return {colourIn(colours["fg"]), colourIn(colours["tint"]), colourIn(colours["on"])};
}

QColor seriesColour(const QPalette &palette, int number)
{
    const auto all = tokens()["series"][nameOf(themeOf(palette))].elements();
    return colourIn(all[static_cast<std::size_t>(number) % all.size()]);
}

drawing::Theme drawingTheme(const QPalette &palette)
{
    return drawing::Theme(nameOf(themeOf(palette)));
}

QColor panelColour(const QPalette &palette, const QString &name, bool isText)
{
    const drawing::Theme theme = drawingTheme(palette);
    return isText ? theme.ink(name.toStdString()) : theme.fill(name.toStdString());
}

} // namespace mdash::console
