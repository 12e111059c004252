#include "pages/access/accessform.h"

#include "models/peoplerows.h"
#include "pages/access/accesschange.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/discardprompt.h"
#include "widgets/formlabels.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

AccessForm::AccessForm(const QString &actionText, QWidget *parent)
    : Card({}, parent), m_title(new Heading({}, this, Heading::Level::Detail)), m_hint(problemLabel(this)), m_problem(new Banner(this)),
      m_fields(new QFormLayout), m_cancel(new QPushButton(tr("Cancel"), this)), m_actionButton(new QPushButton(actionText, this))
{
    m_title->setWordWrap(true);
    body().addWidget(m_title);
    body().addWidget(m_problem);
    body().addLayout(m_fields);
    body().addWidget(m_hint);
    body().addLayout(buttonRow(m_actionButton, m_cancel));
    body().addStretch();
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        if (confirmDiscard(*this, {unsavedTitle()}))
            finish();
    });
    connect(m_actionButton, &QPushButton::clicked, this, [this] {
        if (!m_isWaiting && m_submit)
            m_submit();
    });
    hide();
}

void AccessForm::addField(const QString &label, QWidget *field)
{
    m_fields->addRow(label, field);
    if (!label.isEmpty())
        field->setAccessibleName(label);
    if (m_lastField)
        setTabOrder(m_lastField, field);
    else
        setFocusProxy(field);
    m_lastField = field;
    setTabOrder(field, m_cancel);
    setTabOrder(m_cancel, m_actionButton);
}

QLineEdit *AccessForm::addText(const QString &label)
{
    auto *field = new QLineEdit(this);
    addField(label, field);
    connect(field, &QLineEdit::textChanged, this, &AccessForm::check);
    return field;
}

QLineEdit *AccessForm::addEmail()
{
    QLineEdit *field = addText(tr("E-mail"));
    addCheck([field] {
        const QString text = field->text().trimmed();
        return !field->isModified() || text.isEmpty() || isEmailAddress(text)
                   ? QString()
                   : tr("“%1” is not a valid e-mail address. Expected one such as name@example.com.").arg(text.left(80));
    });
    return field;
}

void AccessForm::addCheck(std::function<QString()> problem)
{
    m_checks.push_back(std::move(problem));
}

void AccessForm::require(QLineEdit *field, const QString &message)
{
    addCheck([field, message] { return field->text().trimmed().isEmpty() ? message : QString(); });
}

void AccessForm::check()
{
    QStringList problems;
    for (const auto &problem : m_checks)
        problems.append(problem());
    problems.removeAll(QString());
    m_hint->setText(problems.join(u'\n'));
    m_hint->setForegroundRole(unsavedTitle().isEmpty() ? QPalette::PlaceholderText : QPalette::WindowText);
    m_hint->setVisible(!problems.isEmpty());
    m_actionButton->setEnabled(problems.isEmpty());
}

QString AccessForm::unsavedTitle() const
{
    return std::ranges::any_of(findChildren<QLineEdit *>(), &QLineEdit::isModified) ? m_title->text() : QString();
}

QLineEdit *AccessForm::addPassword(const QString &label)
{
    QLineEdit *field = addText(label);
    field->setEchoMode(QLineEdit::Password);
    return field;
}

QComboBox *AccessForm::addChoice(const QString &label)
{
    auto *field = new QComboBox(this);
    field->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    addField(label, field);
    return field;
}

QComboBox *AccessForm::addRole()
{
    QComboBox *field = addChoice(tr("Role"));
    for (const QString &role : organisationRoles())
        field->addItem(roleText(role), role);
    return field;
}

QCheckBox *AccessForm::addCheckBox(const QString &label)
{
    auto *field = new QCheckBox(label, this);
    addField({}, field);
    return field;
}

bool AccessForm::open(const QString &title, std::function<void()> submit)
{
    const bool isNew = !m_isWaiting && title != m_title->text();
    if (isNew) {
        if (!confirmDiscard(*this, {unsavedTitle()}))
            return false;
        empty();
        m_title->setText(title);
        setAccessibleName(title);
    }
    if (!m_isWaiting)
        m_submit = std::move(submit);
    check();
    Q_EMIT opened();
    show();
    setFocus();
    return isNew;
}

void AccessForm::setWaiting(bool isWaiting)
{
    m_isWaiting = isWaiting;
    m_cancel->setEnabled(!isWaiting);
    for (QLineEdit *field : findChildren<QLineEdit *>())
        field->setReadOnly(isWaiting);
}

void AccessForm::wait()
{
    setWaiting(true);
    m_problem->showMessage(State::Info, {}, tr("Saving…"));
}

void AccessForm::reject(const QString &reason)
{
    setWaiting(false);
    m_problem->showMessage(State::Warning, {}, reason);
    Q_EMIT opened();
    show();
}

void AccessForm::empty()
{
    for (QLineEdit *field : findChildren<QLineEdit *>())
        field->setText({}); // unlike clear(), this also drops the undo history
    for (QComboBox *field : findChildren<QComboBox *>())
        field->setCurrentIndex(0);
    m_problem->clear();
    m_title->clear();
}

void AccessForm::finish()
{
    const bool hadKeyboard = isAncestorOf(QApplication::focusWidget());
    setWaiting(false);
    empty();
    hide();
    Q_EMIT closed();
    if (hadKeyboard)
        Q_EMIT left();
}

void AccessForm::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        (m_cancel->hasFocus() ? m_cancel : m_actionButton)->click();
    else if (event->key() == Qt::Key_Escape)
        m_cancel->click();
    else
        Card::keyPressEvent(event);
}

} // namespace mdash::console

#include "moc_accessform.cpp"
