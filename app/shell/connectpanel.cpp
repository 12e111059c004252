#include "shell/connectpanel.h"

#include "client/nodeaddress.h"
#include "widgets/banner.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

using Phase = ConnectionState::Phase;

ConnectPanel::ConnectPanel(ClusterClient &client, QWidget *parent)
    : QWidget(parent), m_client(client), m_banner(new Banner(this)), m_address(new QLineEdit(this)), m_user(new QLineEdit(this)),
      m_secret(new QLineEdit(this)), m_kind(new QComboBox(this)), m_userLabel(new QLabel(tr("&User"), this)),
      m_secretLabel(new QLabel(this)), m_certificate(new QLabel(this)), m_submit(new QPushButton(tr("Sign in"), this))
{
    m_address->setPlaceholderText(u"https://node-a:3000"_s);
    m_kind->addItem(tr("Password"), static_cast<int>(Credentials::Kind::Password));
    m_kind->addItem(tr("Token of a service account"), static_cast<int>(Credentials::Kind::Token));
    m_kind->addItem(tr("One-time code"), static_cast<int>(Credentials::Kind::Code));
    m_secret->setEchoMode(QLineEdit::Password);
    m_certificate->setTextFormat(Qt::PlainText);
    m_certificate->setWordWrap(true);
    m_certificate->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    m_certificate->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_certificate->hide();
    m_userLabel->setBuddy(m_user);
    m_secretLabel->setBuddy(m_secret);
    m_submit->setDefault(true);

    auto *form = new QFormLayout;
    form->addRow(tr("Any &node of the cluster"), m_address);
    form->addRow(tr("Sign in &with"), m_kind);
    form->addRow(m_userLabel, m_user);
    form->addRow(m_secretLabel, m_secret);
    auto *column = new QWidget(this);
    column->setMaximumWidth(640);
    auto *layout = new QVBoxLayout(column);
    layout->setSpacing(12);
    layout->addWidget(m_banner);
    layout->addWidget(m_certificate);
    layout->addLayout(form);
    layout->addWidget(m_submit, 0, Qt::AlignRight);
    layout->addStretch();
    auto *middle = new QHBoxLayout(this);
    middle->addStretch();
    middle->addWidget(column, 4);
    middle->addStretch();

    connect(m_kind, &QComboBox::currentIndexChanged, this, &ConnectPanel::showKind);
    connect(m_submit, &QPushButton::clicked, this, &ConnectPanel::submit);
    for (QLineEdit *field : {m_address, m_user, m_secret})
        connect(field, &QLineEdit::returnPressed, this, &ConnectPanel::submit);
    connect(m_banner, &Banner::acted, this, [this] {
        if (m_client.state().certificate)
            m_client.acceptCertificate();
        else
            m_client.tryNow();
    });
    connect(&client, &ClusterClient::stateChanged, this, &ConnectPanel::follow);
    showKind();
    follow();
}

void ConnectPanel::setAddress(const QString &address, const QString &user)
{
    m_address->setText(address);
    m_user->setText(user);
    m_opened = parseNodeAddress(address).value_or(QUrl());
}

void ConnectPanel::showKind()
{
    const auto kind = static_cast<Credentials::Kind>(m_kind->currentData().toInt());
    m_user->setVisible(kind == Credentials::Kind::Password);
    m_userLabel->setVisible(kind == Credentials::Kind::Password);
    m_secretLabel->setText(kind == Credentials::Kind::Password ? tr("&Password")
                           : kind == Credentials::Kind::Token  ? tr("&Token")
                                                               : tr("&Code"));
}

void ConnectPanel::submit()
{
    const auto address = parseNodeAddress(m_address->text());
    if (!address) {
        m_banner->say(State::Warning, {}, address.error().detail);
        return m_address->setFocus();
    }
    if (m_secret->text().isEmpty())
        return m_secret->setFocus();
    const Credentials credentials{static_cast<Credentials::Kind>(m_kind->currentData().toInt()), m_user->text().trimmed(),
                                  Secret(m_secret->text().toUtf8())};
    if (m_opened == *address && m_client.state().phase != Phase::Closed)
        return m_client.signIn(credentials);
    m_opened = *address;
    Q_EMIT opened(*address, credentials.user);
    m_client.open(*address, credentials);
}

void ConnectPanel::follow()
{
    const ConnectionState &state = m_client.state();
    m_submit->setEnabled(state.phase != Phase::SigningIn);
    m_submit->setText(state.phase == Phase::SigningIn ? tr("Signing in…") : tr("Sign in"));
    m_certificate->setVisible(state.phase == Phase::CertificateNeeded);
    if (state.phase == Phase::Online)
        m_secret->clear();
    if (state.phase == Phase::CertificateNeeded && state.certificate) {
        const CertificateQuestion &asked = *state.certificate;
        m_banner->say(asked.isChanged ? State::Down : State::Warning,
                      asked.isChanged ? tr("Another certificate.") : tr("Unknown certificate."),
                      asked.isChanged
                          ? tr("%1 showed another one before. Go on only if you know why it changed.").arg(shortAddress(asked.node))
                          : tr("Nobody vouches for %1. Compare the fingerprint with the one on its machine.").arg(shortAddress(asked.node)),
                      tr("Trust it"));
        m_certificate->setText(tr("SHA-256: %1\nIssued to: %2\nIssued by: %3\nValid until: %4\nProblem: %5")
                                   .arg(asked.fingerprint, asked.owner, asked.issuer, asked.validUntil, asked.problem));
    } else if (!state.problem.isEmpty()) {
        m_banner->say(State::Warning, {}, state.problem, state.phase == Phase::Searching ? tr("Retry now") : QString());
    } else {
        m_banner->clear();
    }
}

} // namespace mdash::console

#include "moc_connectpanel.cpp"
