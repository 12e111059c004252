#pragma once

#include "client/keychain.h"
#include "shell/preferences.h"

#include <QWidget>

class QFormLayout;

namespace mdash::console {

/// The console's preferences, which apply immediately, and the keychain status.
class PreferencesForm final : public QWidget
{
    Q_OBJECT

public:
    PreferencesForm(Preferences &preferences, Keychain &keychain, QWidget *parent);

private:
    void addPreference(QFormLayout &form, Preferences &preferences, const Preference &preference);
    void addKeychain(QFormLayout &form, Keychain &keychain);
};

} // namespace mdash::console
