#pragma once

#include "shell/preferences.h"
#include "shell/thememanager.h"

namespace mdash::console {

/// Applies the theme, density, text size and time zone preferences to all windows.
class Appearance final : public QObject
{
public:
    explicit Appearance(const Preferences &preferences);

private:
    void apply(const QString &id, const QString &value);

    ThemeManager m_themeManager;
};

} // namespace mdash::console
