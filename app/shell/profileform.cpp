#include "shell/profileform.h"

#include "client/nodeaddress.h"
#include "models/profilerows.h"
#include "widgets/filechoice.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

const QList<std::optional<bool>> plainHttpChoices{std::nullopt, true, false};

/// Another machine is reached by HTTPS, unless the user writes http://. Further addresses follow the first one.
QStringList enteredAddresses(QString text)
{
    QStringList nodes = text.replace(u',', u' ').simplified().split(u' ', Qt::SkipEmptyParts);
    if (!nodes.value(0).contains("://"_L1) && parseNodeAddress(nodes.value(0)).map(isPlainHttp).value_or(false))
        nodes.first().prepend("https://"_L1);
    return nodes;
}

} // namespace

ProfileForm::ProfileForm(QWidget *parent)
    : QWidget(parent), m_basic(new QFormLayout(this)), m_layout(m_basic),
      m_nodes(addText(u"nodes"_s, tr("A&ddress"), tr("Node or load balancer, such as https://node-a:3000"))),
      m_user(addText(u"user"_s, tr("&User"), {})), m_secret(addText(u"secret"_s, tr("&Password"), {})),
      m_keeps(addSwitch(u"keeps"_s, tr("Save in the &keychain"))), m_advanced(startAdvanced()),
      m_name(addText(u"name"_s, tr("&Name"), tr("Default: the address"))),
      m_environment(addChoice(u"environment"_s, tr("&Environment"),
                              {tr("None"), environmentText(Environment::Test), environmentText(Environment::Production)})),
      m_colour(addChoice(u"colour"_s, tr("&Colour"), {tr("Default"), tr("Red"), tr("Orange"), tr("Green"), tr("Blue"), tr("Purple")})),
      m_kind(addChoice(u"kind"_s, tr("Sign in &with"), {tr("Password"), tr("Service account token")})),
      m_caField(addFile(u"authority"_s, tr("C&A certificate"), tr("System CAs"))),
      m_certificate(addFile(u"certificate"_s, tr("C&lient certificate"), tr("None"))),
      m_key(addFile(u"key"_s, tr("Private ke&y"), tr("In the certificate file"))),
      m_passphrase(addText(u"passphrase"_s, tr("Key passphrase"), tr("Only for an encrypted key"))),
      m_plainHttp(addChoice(u"plainHttp"_s, tr("Plain HTTP to nodes"), {tr("Ask"), tr("Allow"), tr("Do not allow")})),
      m_readOnly(addSwitch(u"readOnly"_s, tr("&Read-only"))),
      m_watched(addSwitch(u"watched"_s, tr("Monitor in t&he tray and notify on failure")))
{
    m_basic->setContentsMargins({});
    m_basic->setSpacing(10);
    m_nodes->setToolTip(tr("Separate several addresses with spaces. The console discovers the other nodes automatically."));
    m_plainHttp->setToolTip(tr("Failover to nodes without TLS sends your credentials unencrypted."));
    m_secret->setEchoMode(QLineEdit::Password);
    m_passphrase->setEchoMode(QLineEdit::Password);
    setFocusProxy(m_nodes);
    connect(m_kind, &QComboBox::currentIndexChanged, this, &ProfileForm::showKind);
}

/// Starts the "Advanced" section. The returned button shows and hides all fields added after this call.
QToolButton *ProfileForm::startAdvanced()
{
    auto *button = new QToolButton(this);
    button->setText(tr("Advanced"));
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setAutoRaise(true);
    button->setArrowType(Qt::RightArrow);
    auto *section = new QWidget(this);
    section->hide();
    m_basic->addRow(button);
    m_basic->addRow(section);
    m_layout = new QFormLayout(section);
    m_layout->setContentsMargins({});
    connect(button, &QToolButton::clicked, this, [button, section] {
        section->setVisible(section->isHidden());
        button->setArrowType(section->isHidden() ? Qt::RightArrow : Qt::DownArrow);
    });
    return button;
}

void ProfileForm::showAdvanced()
{
    if (m_advanced->arrowType() == Qt::RightArrow)
        m_advanced->click();
}

QLineEdit *ProfileForm::addText(const QString &name, const QString &title, const QString &hint)
{
    auto *field = new QLineEdit(this);
    field->setObjectName(name);
    field->setPlaceholderText(hint);
    m_layout->addRow(title, field);
    connect(field, &QLineEdit::returnPressed, this, &ProfileForm::submitted);
    return field;
}

QLineEdit *ProfileForm::addFile(const QString &name, const QString &title, const QString &hint)
{
    auto *field = new QLineEdit(this);
    field->setObjectName(name);
    field->setPlaceholderText(hint);
    auto *label = new QLabel(title, this);
    label->setBuddy(field);
    auto *choose = new QToolButton(this);
    choose->setText(tr("Choose…"));
    connect(choose, &QToolButton::clicked, this, [this, field] {
        chooseFileToRead(this, tr("Choose a file"), tr("PEM files (*.pem *.crt *.cer *.key);;All files (*)"),
                         [field](const QString &path) { field->setText(path); });
    });
    auto *row = new QHBoxLayout;
    row->addWidget(field);
    row->addWidget(choose);
    m_layout->addRow(label, row);
    connect(field, &QLineEdit::returnPressed, this, &ProfileForm::submitted);
    return field;
}

QComboBox *ProfileForm::addChoice(const QString &name, const QString &title, const QStringList &choices)
{
    auto *field = new QComboBox(this);
    field->setObjectName(name);
    field->addItems(choices);
    m_layout->addRow(title, field);
    return field;
}

QCheckBox *ProfileForm::addSwitch(const QString &name, const QString &text)
{
    auto *field = new QCheckBox(text, this);
    field->setObjectName(name);
    m_layout->addRow(QString(), field);
    return field;
}

void ProfileForm::showKind()
{
    const bool usesToken = m_kind->currentIndex() == 1;
    m_user->setEnabled(!usesToken);
    if (auto *label = qobject_cast<QLabel *>(m_basic->labelForField(m_secret)))
        label->setText(usesToken ? tr("Token") : tr("&Password"));
}

void ProfileForm::setProfile(const Profile &profile)
{
    m_secret->setText({}); // unlike clear(), this cannot be undone
    m_passphrase->setText({});
    adopt(profile);
}

void ProfileForm::adopt(const Profile &profile)
{
    m_id = profile.id;
    m_name->setText(profile.name);
    m_environment->setCurrentIndex(static_cast<int>(profile.environment));
    m_colour->setCurrentIndex(static_cast<int>(profileColours().indexOf(profile.colour)) + 1);
    m_nodes->setText(profile.nodes.join(u"  "_s));
    m_nodes->setCursorPosition(0);
    m_kind->setCurrentIndex(profile.usesToken ? 1 : 0);
    m_user->setText(profile.user);
    m_secret->setPlaceholderText(profile.keepsSecret ? tr("From the keychain") : QString());
    m_keeps->setChecked(profile.keepsSecret);
    m_caField->setText(profile.caFile);
    m_certificate->setText(profile.certificateFile);
    m_key->setText(profile.keyFile);
    m_plainHttp->setCurrentIndex(static_cast<int>(plainHttpChoices.indexOf(profile.allowsPlainHttp)));
    m_readOnly->setChecked(profile.isReadOnly);
    m_watched->setChecked(profile.isWatched);
}

Profile ProfileForm::profile() const
{
    const QStringList nodes = enteredAddresses(m_nodes->text());
    const QString address = parseNodeAddress(nodes.value(0), u"https"_s).map(shortAddress).value_or(nodes.value(0));
    return {.id = m_id,
            .name = m_name->text().trimmed().isEmpty() ? address : m_name->text(),
            .environment = static_cast<Environment>(m_environment->currentIndex()),
            .colour = profileColours().value(m_colour->currentIndex() - 1),
            .nodes = nodes,
            .usesToken = m_kind->currentIndex() == 1,
            .user = m_user->text().trimmed(),
            .keepsSecret = m_keeps->isChecked(),
            .caFile = m_caField->text().trimmed(),
            .certificateFile = m_certificate->text().trimmed(),
            .keyFile = m_key->text().trimmed(),
            .isReadOnly = m_readOnly->isChecked(),
            .isWatched = m_watched->isChecked(),
            .allowsPlainHttp = plainHttpChoices.value(m_plainHttp->currentIndex())};
}

Credentials ProfileForm::credentials() const
{
    return credentialsOf(profile(), Secret(m_secret->text().toUtf8()));
}

Secret ProfileForm::passphrase() const
{
    return Secret(m_passphrase->text().toUtf8());
}

void ProfileForm::focusPassphrase()
{
    showAdvanced();
    m_passphrase->setFocus();
}

} // namespace mdash::console

#include "moc_profileform.cpp"
