#pragma once

#include "widgets/colours.h"

#include <QDBusVariant>
#include <QObject>

namespace mdash::console {

/// Light, dark, strong contrast, or as the desktop has it; changed while the program runs.
class Looks final : public QObject
{
    Q_OBJECT

public:
    enum class Choice { System, Light, Dark, Contrast };
    Q_ENUM(Choice)

    explicit Looks(QObject *parent = nullptr);

    void choose(Choice choice);
    [[nodiscard]] Choice choice() const { return m_choice; }

private Q_SLOTS:
    void onDesktopSetting(const QString &area, const QString &name, const QDBusVariant &value);

private:
    void askDesktop();
    void apply();

    Choice m_choice = Choice::System;
    Look m_desktop = Look::Light;
};

} // namespace mdash::console
