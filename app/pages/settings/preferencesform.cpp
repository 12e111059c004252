#include "pages/settings/preferencesform.h"

#include "shell/commands.h"
#include "widgets/statelabel.h"

#include <QComboBox>
#include <QFormLayout>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

PreferencesForm::PreferencesForm(Preferences &preferences, Keychain &keychain, QWidget *parent) : QWidget(parent)
{
    auto *form = new QFormLayout(this);
    form->setFieldGrowthPolicy(QFormLayout::FieldsStayAtSizeHint);
    form->setSpacing(10);
    for (const Preference &preference : preferences.all())
        addPreference(*form, preferences, preference);
    addKeychain(*form, keychain);
}

void PreferencesForm::addPreference(QFormLayout &form, Preferences &preferences, const Preference &preference)
{
    auto *box = new QComboBox(this);
    box->setObjectName(preference.id);
    box->setMinimumContentsLength(24);
    for (const Preference::Choice &choice : preference.choices)
        box->addItem(bareTitle(choice.title), choice.value);
    form.addRow(bareTitle(preference.title), box); // strips the menu mnemonics
    const auto follow = [box, &preferences] { box->setCurrentIndex(std::max(0, box->findData(preferences.value(box->objectName())))); };
    connect(&preferences, &Preferences::changed, this, follow);
    connect(box, &QComboBox::activated, this,
            [box, &preferences] { preferences.choose(box->objectName(), box->currentData().toString()); });
    follow();
}

void PreferencesForm::addKeychain(QFormLayout &form, Keychain &keychain)
{
    auto *active = new StateLabel(this);
    auto *check = new QPushButton(tr("Check the keychain"), this);
    form.addRow(tr("Keychain"), active);
    form.addRow(QString(), check);
    const auto follow = [active, &keychain] {
        if (!keychain.isAvailable())
            active->showMessage(State::Unknown, tr("Not checked yet."));
        else if (*keychain.isAvailable())
            active->showMessage(State::Ok, tr("Available."));
        else
            active->showMessage(State::Warning, tr("Missing or locked. Passwords are kept until you quit the console."));
    };
    connect(&keychain, &Keychain::availabilityChecked, this, follow);
    connect(check, &QPushButton::clicked, &keychain, &Keychain::check);
    follow();
}

} // namespace mdash::console

#include "moc_preferencesform.cpp"
