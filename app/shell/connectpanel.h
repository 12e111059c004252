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

/// Inline panel that prompts for credentials, or for trusting a certificate. The user's input is kept whatever the result.
class ConnectPanel final : public QWidget
{
    Q_OBJECT

public:
    ConnectPanel(ClusterClient &client, const Profile &profile, QWidget *parent = nullptr);

    /// Selects the browser sign-in, and opens the browser as soon as a node responds and a sign-in is needed.
    void startBrowserSignIn();

Q_SIGNALS:
    /// `signsInAgain` indicates whether to store the secret in the keychain.
    void entered(const mdash::console::Credentials &credentials);
    void failed(const QString &message);

private:
    void arrange();
    void follow();
    void showKind();
    void submit();
    void signInWithBrowser();
    void showBrowserStatus(const QString &message);
    [[nodiscard]] bool isByBrowser() const;

    ClusterClient &m_client;
    Banner *m_banner;
    QWidget *m_form;
    QLineEdit *m_user, *m_secret;
    QComboBox *m_kind;
    QCheckBox *m_keep;
    QLabel *m_userLabel, *m_secretLabel, *m_certificate;
    QPushButton *m_submit, *m_useBrowser;
    bool m_canKeep;
    bool m_isBrowserRequested = false;
    BrowserSignIn m_browser;
    QString m_browserMessage; // status of the browser sign-in; empty if it was not started
};

} // namespace mdash::console
