#include "pages/users/newuserform.h"

#include "models/peoplerows.h"
#include "widgets/banner.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

NewUserForm::NewUserForm(QWidget *parent)
    : QFrame(parent), m_banner(new Banner(this)), m_login(new QLineEdit(this)), m_name(new QLineEdit(this)), m_email(new QLineEdit(this)),
      m_password(new QLineEdit(this)), m_role(new QComboBox(this))
{
    setFrameShape(StyledPanel);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    m_password->setEchoMode(QLineEdit::Password);
    for (const QString &role : {u"Viewer"_s, u"Editor"_s, u"Admin"_s})
        m_role->addItem(roleText(role), role);
    auto *buttons = new QHBoxLayout;
    auto *add = new QPushButton(tr("Add user"), this);
    auto *cancel = new QPushButton(tr("Cancel"), this);
    buttons->addStretch();
    buttons->addWidget(cancel);
    buttons->addWidget(add);
    auto *form = new QFormLayout(this);
    form->addRow(m_banner);
    form->addRow(tr("&Login"), m_login);
    form->addRow(tr("&Name"), m_name);
    form->addRow(tr("&E-mail"), m_email);
    form->addRow(tr("&Password"), m_password);
    form->addRow(tr("&Role"), m_role);
    form->addRow(buttons);
    connect(add, &QPushButton::clicked, this, &NewUserForm::submit);
    connect(cancel, &QPushButton::clicked, this, &QWidget::hide);
    for (QLineEdit *field : {m_login, m_name, m_email, m_password})
        connect(field, &QLineEdit::returnPressed, this, &NewUserForm::submit);
    hide();
}

void NewUserForm::open()
{
    show();
    m_login->setFocus();
}

void NewUserForm::submit()
{
    if (m_login->text().trimmed().isEmpty() && m_email->text().trimmed().isEmpty()) {
        refuse(tr("Expected a login or an e-mail address."));
        return m_login->setFocus();
    }
    m_banner->clear();
    Q_EMIT submitted({m_login->text().trimmed(), m_name->text().trimmed(), m_email->text().trimmed(), Secret(m_password->text().toUtf8())},
                     m_role->currentData().toString());
}

void NewUserForm::refuse(const QString &reason)
{
    m_banner->say(State::Warning, {}, reason);
    show();
}

void NewUserForm::clear()
{
    for (QLineEdit *field : {m_login, m_name, m_email, m_password})
        field->clear();
    m_banner->clear();
    hide();
}

} // namespace mdash::console

#include "moc_newuserform.cpp"
