#include "shell/connectpanel.h"

#include "client/nodeaddress.h"
#include "models/profilerows.h"
#include "widgets/banner.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

using Phase = ConnectionState::Phase;

ConnectPanel::ConnectPanel(ClusterClient &client, const Profile &profile, QWidget *parent)
    : QWidget(parent), m_client(client), m_banner(new Banner(this)), m_form(new QWidget(this)), m_user(new QLineEdit(profile.user, this)),
      m_secret(new QLineEdit(this)), m_kind(new QComboBox(this)), m_keep(new QCheckBox(tr("&Keep it in the keychain"), this)),
      m_userLabel(new QLabel(tr("&User"), this)), m_secretLabel(new QLabel(this)), m_certificate(new QLabel(this)),
      m_submit(new QPushButton(tr("Sign in"), this)), m_canKeep(!profile.id.isEmpty())
{
    m_kind->addItem(tr("Password"), static_cast<int>(Credentials::Kind::Password));
    m_kind->addItem(tr("Token of a service account"), static_cast<int>(Credentials::Kind::Token));
    m_kind->addItem(tr("One-time code"), static_cast<int>(Credentials::Kind::Code));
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
    connect(m_submit, &QPushButton::clicked, this, &ConnectPanel::submit);
    for (QLineEdit *field : {m_user, m_secret})
        connect(field, &QLineEdit::returnPressed, this, &ConnectPanel::submit);
    connect(m_banner, &Banner::acted, this, [this] {
        if (!m_client.state().certificate)
            m_client.tryNow();
        else if (const auto kept = m_client.acceptCertificate(); !kept)
            Q_EMIT failed(kept.error().detail);
    });
    connect(&client, &ClusterClient::stateChanged, this, &ConnectPanel::follow);
    showKind();
    follow();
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
}

void ConnectPanel::submit()
{
    if (m_secret->text().isEmpty())
        return m_secret->setFocus();
    Q_EMIT entered({static_cast<Credentials::Kind>(m_kind->currentData().toInt()), m_user->text().trimmed(),
                    Secret(m_secret->text().toUtf8()), !m_keep->isHidden() && m_keep->isChecked()});
}

void ConnectPanel::follow()
{
    const ConnectionState &state = m_client.state();
    m_submit->setEnabled(state.phase != Phase::SigningIn);
    m_submit->setText(state.phase == Phase::SigningIn ? tr("Signing in…") : tr("Sign in"));
    m_certificate->setVisible(state.phase == Phase::CertificateNeeded);
    m_form->setVisible(state.phase != Phase::CertificateNeeded);
    if (state.phase == Phase::Online)
        m_secret->clear();
    if (state.phase == Phase::CertificateNeeded && state.certificate) {
        const CertificateQuestion &asked = *state.certificate;
        m_banner->say(asked.before ? State::Down : State::Warning, asked.before ? tr("Another certificate.") : tr("Unknown certificate."),
                      asked.before
                          ? tr("%1 showed another one before. Go on only if you know why it changed.").arg(shortAddress(asked.node))
                          : tr("Nobody vouches for %1. Compare the fingerprint with the one on its machine.").arg(shortAddress(asked.node)),
                      tr("Trust it"));
        m_certificate->setText(certificateText(asked));
    } else if (!state.problem.isEmpty()) {
        m_banner->say(State::Warning, {}, state.problem, state.phase == Phase::Searching ? tr("Retry now") : QString());
    } else {
        m_banner->clear();
    }
}

} // namespace mdash::console

#include "moc_connectpanel.cpp"
