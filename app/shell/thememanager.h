#pragma once

#include "widgets/colours.h"

#include <QDBusVariant>
#include <QObject>

namespace mdash::console {

/// Applies the light, dark, high-contrast or system theme. The theme can change at run time.
class ThemeManager final : public QObject
{
    Q_OBJECT

public:
    enum class Choice { System, Light, Dark, Contrast };
    Q_ENUM(Choice)

    explicit ThemeManager(QObject *parent = nullptr);

    void choose(Choice choice);
    [[nodiscard]] Choice choice() const { return m_choice; }

private Q_SLOTS:
    void onDesktopSetting(const QString &area, const QString &name, const QDBusVariant &value);

private:
    void queryDesktop();
    void apply();

    Choice m_choice = Choice::System;
    ColourTheme m_desktop = ColourTheme::Light;
};

} // namespace mdash::console
