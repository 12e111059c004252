#pragma once

#include "shell/looks.h"
#include "shell/preferences.h"

namespace mdash::console {

/// Has all windows follow the preferences of colours, density, size of text and time zone.
class Appearance final : public QObject
{
public:
    explicit Appearance(const Preferences &preferences);

private:
    void apply(const QString &id, const QString &value);

    Looks m_looks;
};

} // namespace mdash::console
