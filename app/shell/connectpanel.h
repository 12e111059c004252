#pragma once

#include "client/browsersignin.h"
#include "client/clusterclient.h"
#include "client/profile.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace mdash::console {

class Banner;

/// Asks in its place for what the connection lacks: who asks, or whether a certificate is trusted. What was typed stays, whatever
/// comes of it.
class ConnectPanel final : public QWidget
{
    Q_OBJECT

public:
    ConnectPanel(ClusterClient &client, const Profile &profile, QWidget *parent = nullptr);

Q_SIGNALS:
    /// `signsInAgain` says whether the secret is to be kept in the keychain.
    void entered(const mdash::console::Credentials &credentials);
    void failed(const QString &sentence);

private:
    void arrange();
    void follow();
    void showKind();
    void submit();
    void askTheBrowser();
    void sayOfTheBrowser(const QString &sentence);
    [[nodiscard]] bool isByBrowser() const;

    ClusterClient &m_client;
    Banner *m_banner;
    QWidget *m_form;
    QLineEdit *m_user, *m_secret;
    QComboBox *m_kind;
    QCheckBox *m_keep;
    QLabel *m_userLabel, *m_secretLabel, *m_certificate;
    QPushButton *m_submit;
    bool m_canKeep;
    BrowserSignIn m_browser;
    QString m_browserSentence; // how it stands with that; empty: it was not asked
};

} // namespace mdash::console
