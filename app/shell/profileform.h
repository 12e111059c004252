#pragma once

#include "client/profile.h"
#include "client/signin.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QToolButton;

namespace mdash::console {

/// Form for a cluster's address and credentials, with the other profile fields under "Advanced".
class ProfileForm final : public QWidget
{
    Q_OBJECT

public:
    explicit ProfileForm(QWidget *parent = nullptr);

    /// Shows @p profile and clears the secret fields.
    void setProfile(const Profile &profile);
    /// Like setProfile(), but keeps the secret fields.
    void adopt(const Profile &profile);
    /// The profile as entered. Without a name, it is named after its first address.
    [[nodiscard]] Profile profile() const;
    [[nodiscard]] Credentials credentials() const;
    /// The passphrase of the client certificate's key, or an empty secret if none was entered.
    [[nodiscard]] Secret passphrase() const;
    void focusPassphrase();
    void showAdvanced();

Q_SIGNALS:
    void submitted();

private:
    QLineEdit *addText(const QString &name, const QString &title, const QString &hint);
    QLineEdit *addFile(const QString &name, const QString &title, const QString &hint);
    QComboBox *addChoice(const QString &name, const QString &title, const QStringList &choices);
    QCheckBox *addSwitch(const QString &name, const QString &text);
    QToolButton *startAdvanced();
    void showKind();

    QFormLayout *m_basic;
    QFormLayout *m_layout; // the layout that receives new fields
    QString m_id;
    QLineEdit *m_nodes, *m_user, *m_secret;
    QCheckBox *m_keeps;
    QToolButton *m_advanced;
    QLineEdit *m_name;
    QComboBox *m_environment, *m_colour, *m_kind;
    QLineEdit *m_caField, *m_certificate, *m_key, *m_passphrase;
    QComboBox *m_plainHttp;
    QCheckBox *m_readOnly, *m_watched;
};

} // namespace mdash::console
