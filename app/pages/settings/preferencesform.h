#pragma once

#include "client/keychain.h"
#include "shell/preferences.h"

#include <QWidget>

class QFormLayout;

namespace mdash::console {

/// The preferences of the program, which hold as soon as they are chosen, and how it stands with the keychain.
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
