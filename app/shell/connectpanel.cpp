#include "shell/connectpanel.h"

#include "client/nodeaddress.h"
#include "models/profilerows.h"
#include "widgets/banner.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDesktopServices>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

using Phase = ConnectionState::Phase;

ConnectPanel::ConnectPanel(ClusterClient &client, const Profile &profile, QWidget *parent)
    : QWidget(parent), m_client(client), m_banner(new Banner(this)), m_form(new QWidget(this)), m_user(new QLineEdit(profile.user, this)),
      m_secret(new QLineEdit(this)), m_kind(new QComboBox(this)), m_keep(new QCheckBox(tr("Save in the &keychain"), this)),
      m_userLabel(new QLabel(tr("Use&r"), this)), m_secretLabel(new QLabel(this)), m_certificate(new QLabel(this)),
      m_submit(new QPushButton(tr("Sign in"), this)), m_useBrowser(new QPushButton(tr("Sign in with a browser (SSO)"), this)),
      m_canKeep(!profile.id.isEmpty())
{
    m_kind->addItem(tr("Password"), static_cast<int>(Credentials::Kind::Password));
    m_kind->addItem(tr("Service account token"), static_cast<int>(Credentials::Kind::Token));
    m_kind->addItem(tr("One-time code"), static_cast<int>(Credentials::Kind::Code));
    m_kind->addItem(tr("Browser"), static_cast<int>(Credentials::Kind::Code));
    m_kind->setObjectName(u"kind"_s);
    m_kind->setCurrentIndex(profile.usesToken ? 1 : 0);
    m_secret->setEchoMode(QLineEdit::Password);
    m_secret->setObjectName(u"secret"_s);
    m_keep->setChecked(profile.keepsSecret);
    m_certificate->setTextFormat(Qt::PlainText);
    m_certificate->setWordWrap(true);
    m_certificate->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_userLabel->setBuddy(m_user);
    m_secretLabel->setBuddy(m_secret);
    m_submit->setDefault(true);
    setFocusProxy(profile.user.isEmpty() && !profile.usesToken ? m_user : m_secret);
    arrange();

    connect(m_kind, &QComboBox::currentIndexChanged, this, &ConnectPanel::showKind);
    connect(m_kind, &QComboBox::currentIndexChanged, m_secret, &QLineEdit::clear);
    connect(m_submit, &QPushButton::clicked, this, &ConnectPanel::submit);
    connect(m_useBrowser, &QPushButton::clicked, this, &ConnectPanel::startBrowserSignIn);
    for (QLineEdit *field : {m_user, m_secret})
        connect(field, &QLineEdit::returnPressed, this, &ConnectPanel::submit);
    connect(m_banner, &Banner::actionTriggered, this, [this] {
        if (m_browser.isWaiting())
            showKind();
        else if (!m_client.state().certificate)
            m_client.retryNow();
        else if (const auto kept = m_client.acceptCertificate(); !kept)
            Q_EMIT failed(kept.error().detail);
    });
    connect(&client, &ClusterClient::stateChanged, this, &ConnectPanel::follow);
    connect(&m_browser, &BrowserSignIn::failed, this, [this](const Error &error) { showBrowserStatus(error.detail); });
    connect(&m_browser, &BrowserSignIn::allowed, this, [this](const Secret &code) {
        showBrowserStatus({});
        Q_EMIT entered({Credentials::Kind::Code, {}, code, false});
    });
    showKind();
}

void ConnectPanel::arrange()
{
    auto *form = new QFormLayout(m_form);
    form->setContentsMargins({});
    form->addRow(tr("Sign in &with"), m_kind);
    form->addRow(m_userLabel, m_user);
    form->addRow(m_secretLabel, m_secret);
    auto *last = new QHBoxLayout;
    last->addWidget(m_keep);
    last->addStretch();
    last->addWidget(m_useBrowser);
    last->addWidget(m_submit);
    form->addRow(QString(), last);
    auto *column = new QWidget(this);
    column->setMaximumWidth(820);
    auto *layout = new QVBoxLayout(column);
    layout->setSpacing(12);
    layout->addWidget(m_banner);
    layout->addWidget(m_certificate);
    layout->addWidget(m_form);
    layout->addStretch();
    auto *middle = new QHBoxLayout(this);
    middle->addStretch();
    middle->addWidget(column, 4);
    middle->addStretch();
    setTabOrder(m_kind, m_user);
}

void ConnectPanel::showKind()
{
    const auto kind = static_cast<Credentials::Kind>(m_kind->currentData().toInt());
    m_user->setVisible(kind == Credentials::Kind::Password);
    m_userLabel->setVisible(kind == Credentials::Kind::Password);
    m_keep->setVisible(m_canKeep && kind != Credentials::Kind::Code);
    m_secretLabel->setText(kind == Credentials::Kind::Password ? tr("&Password")
                           : kind == Credentials::Kind::Token  ? tr("&Token")
                                                               : tr("&Code"));
    m_secret->setVisible(!isByBrowser());
    m_secretLabel->setVisible(!isByBrowser());
    m_useBrowser->setVisible(!isByBrowser());
    m_isBrowserRequested = false;
    m_browser.stop();
    showBrowserStatus({});
}

bool ConnectPanel::isByBrowser() const
{
    return m_kind->currentIndex() == m_kind->count() - 1;
}

void ConnectPanel::startBrowserSignIn()
{
    m_kind->setCurrentIndex(m_kind->count() - 1);
    m_isBrowserRequested = true;
    follow();
}

void ConnectPanel::signInWithBrowser()
{
    m_isBrowserRequested = false;
    const QUrl node = m_client.state().node.isEmpty() ? m_client.nodes().value(0) : m_client.state().node;
    const auto page = m_browser.start(node);
    if (!page)
        return showBrowserStatus(page.error().detail);
    const QString message = QDesktopServices::openUrl(*page)
                                ? tr("Confirm the sign-in in the browser within 5 minutes, at %1")
                                : tr("No browser was found. Open this link on this computer within 5 minutes: %1");
    showBrowserStatus(message.arg(page->toString()));
}

void ConnectPanel::showBrowserStatus(const QString &message)
{
    m_browserMessage = message;
    follow();
}

void ConnectPanel::submit()
{
    if (isByBrowser())
        return signInWithBrowser();
    if (m_secret->text().isEmpty())
        return m_secret->setFocus();
    const auto kind = static_cast<Credentials::Kind>(m_kind->currentData().toInt());
    const QString secret = kind == Credentials::Kind::Password ? m_secret->text() : m_secret->text().trimmed();
    Q_EMIT entered({kind, m_user->text().trimmed(), Secret(secret.toUtf8()), !m_keep->isHidden() && m_keep->isChecked()});
}

void ConnectPanel::follow()
{
    const ConnectionState &state = m_client.state();
    if (m_isBrowserRequested && state.phase == Phase::SignInNeeded)
        return signInWithBrowser();
    m_submit->setEnabled(state.phase != Phase::SigningIn && !(isByBrowser() && m_client.nodes().isEmpty()));
    m_submit->setText(state.phase == Phase::SigningIn ? tr("Signing in…") : isByBrowser() ? tr("Open the browser") : tr("Sign in"));
    m_certificate->setVisible(state.phase == Phase::CertificateNeeded);
    m_form->setVisible(state.phase != Phase::CertificateNeeded);
    if (state.phase == Phase::Online) {
        m_secret->clear();
        m_isBrowserRequested = false;
    }
    if (state.phase == Phase::Online || state.phase == Phase::CertificateNeeded) {
        m_browser.stop();
        m_browserMessage.clear();
    }
    if (state.phase == Phase::CertificateNeeded && state.certificate) {
        const CertificatePrompt &requested = *state.certificate;
        m_banner->showMessage(
            requested.before ? State::Down : State::Warning, requested.before ? tr("Certificate changed.") : tr("Certificate not trusted."),
            requested.before ? tr("%1 presented a different certificate before. Continue only if you know why it changed.")
                                   .arg(shortAddress(requested.node))
                             : tr("No trusted CA has signed the certificate of %1. Compare the fingerprint with the one on the node.")
                                   .arg(shortAddress(requested.node)),
            tr("Trust certificate"));
        m_certificate->setText(certificateText(requested));
    } else if (!m_browserMessage.isEmpty()) {
        m_banner->showMessage(m_browser.isWaiting() ? State::Info : State::Warning, {}, m_browserMessage,
                              m_browser.isWaiting() ? tr("Cancel") : QString());
    } else if (!state.problem.isEmpty()) {
        m_banner->showMessage(State::Warning, {}, state.problem, state.phase == Phase::Searching ? tr("Retry now") : QString());
    } else if (state.phase == Phase::SignInNeeded && isPlainHttp(state.node)) {
        m_banner->showMessage(State::Info, {},
                              tr("%1 uses plain HTTP. Signing in sends your credentials unencrypted.").arg(shortAddress(state.node)));
    } else {
        m_banner->clear();
    }
}

} // namespace mdash::console

#include "moc_connectpanel.cpp"
