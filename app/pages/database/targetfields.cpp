#include "pages/database/targetfields.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

TargetFields::TargetFields(QWidget *parent) : QWidget(parent), m_url(new QLineEdit(this)), m_password(new QLineEdit(this))
{
    m_url->setObjectName(u"url"_s);
    m_url->setPlaceholderText(tr("postgres://user@host/name"));
    m_password->setObjectName(u"password"_s);
    m_password->setEchoMode(QLineEdit::Password);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    connect(m_url, &QLineEdit::textChanged, this, [this](const QString &text) {
        const qsizetype before = std::exchange(m_length, text.size());
        if (std::abs(text.size() - before) != 1) // not while typing, because the password can contain an @
            hidePassword();
    });
    connect(m_url, &QLineEdit::returnPressed, this, &TargetFields::hidePassword);
    connect(m_url, &QLineEdit::editingFinished, this, &TargetFields::hidePassword);
    for (const auto &[field, title, stretch] : {std::tuple(m_url, tr("&URL"), 3), std::tuple(m_password, tr("&Password"), 1)}) {
        auto *label = new QLabel(title, this);
        label->setBuddy(field);
        row->addWidget(label);
        row->addWidget(field, stretch);
        connect(field, &QLineEdit::textChanged, this, &TargetFields::changed);
        connect(field, &QLineEdit::returnPressed, this, &TargetFields::entered);
    }
}

void TargetFields::hidePassword()
{
    static const QRegularExpression withPassword(uR"(^(\s*\w+://[^:/@]*):([^/?#]+)(@[^@/?#]*(?:[/?#].*)?)$)"_s);
    if (const auto parts = withPassword.match(m_url->text()); parts.hasMatch()) {
        m_password->setText(QUrl::fromPercentEncoding(parts.captured(2).toUtf8()));
        m_url->setText(parts.captured(1) + parts.captured(3));
    }
}

bool TargetFields::isEmpty() const
{
    return m_url->text().trimmed().isEmpty();
}

Result<Secret> TargetFields::url() const
{
    static const QRegularExpression upToUser(uR"(^\w+://[^:/?#]+(?=@))"_s);
    QString text = m_url->text().trimmed();
    if (m_password->text().isEmpty())
        return Secret(text.toUtf8());
    const auto user = upToUser.match(text);
    if (!user.hasMatch())
        return fail(ErrorCode::InvalidInput, tr("The URL needs a user name when you enter a password, such as postgres://user@host/name"));
    return Secret(text.insert(user.capturedEnd(), u':' + QString::fromLatin1(QUrl::toPercentEncoding(m_password->text()))).toUtf8());
}

void TargetFields::clear()
{
    m_url->clear();
    m_password->clear();
}

} // namespace mdash::console

#include "moc_targetfields.cpp"
