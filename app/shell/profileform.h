#pragma once

#include "client/profile.h"
#include "client/signin.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;

namespace mdash::console {

/// The fields of a profile, and the secret with which it is tried or opened.
class ProfileForm final : public QWidget
{
    Q_OBJECT

public:
    explicit ProfileForm(QWidget *parent = nullptr);

    /// Empties the secrets.
    void setProfile(const Profile &profile);
    /// The same, but the secrets stay.
    void adopt(const Profile &profile);
    /// As it was typed.
    [[nodiscard]] Profile profile() const;
    [[nodiscard]] Credentials credentials() const;
    /// Of the client certificate's key; empty unless it was typed.
    [[nodiscard]] Secret passphrase() const;
    void focusPassphrase();

Q_SIGNALS:
    void submitted();

private:
    QLineEdit *addText(const QString &name, const QString &title, const QString &hint);
    QLineEdit *addFile(const QString &name, const QString &title, const QString &hint);
    QComboBox *addChoice(const QString &name, const QString &title, const QStringList &choices);
    QCheckBox *addSwitch(const QString &name, const QString &text);
    void showKind();

    QFormLayout *m_layout;
    QString m_id;
    QLineEdit *m_name;
    QComboBox *m_environment, *m_colour;
    QLineEdit *m_nodes;
    QComboBox *m_kind;
    QLineEdit *m_user, *m_secret;
    QCheckBox *m_keeps;
    QLineEdit *m_authority, *m_certificate, *m_key, *m_passphrase;
    QCheckBox *m_readOnly, *m_watched;
};

} // namespace mdash::console
