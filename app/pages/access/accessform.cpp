#include "pages/access/accessform.h"

#include "models/peoplerows.h"
#include "widgets/banner.h"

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

AccessForm::AccessForm(const QString &act, QWidget *parent)
    : QFrame(parent), m_title(new QLabel(this)), m_problem(new Banner(this)), m_fields(new QFormLayout),
      m_cancel(new QPushButton(tr("Cancel"), this)), m_act(new QPushButton(act, this))
{
    setFrameShape(StyledPanel);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    QFont strong = m_title->font();
    strong.setWeight(QFont::DemiBold);
    m_title->setFont(strong);
    m_title->setTextFormat(Qt::PlainText);
    m_title->setWordWrap(true);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_act);
    buttons->addWidget(m_cancel);
    buttons->addStretch();
    m_fields->addRow(QString(), buttons);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_title);
    layout->addWidget(m_problem);
    layout->addLayout(m_fields);
    connect(m_cancel, &QPushButton::clicked, this, &AccessForm::finish);
    connect(m_act, &QPushButton::clicked, this, [this] {
        if (!m_isWaiting && m_submit)
            m_submit();
    });
    hide();
}

void AccessForm::addField(const QString &label, QWidget *field)
{
    field->setMaximumWidth(fontMetrics().averageCharWidth() * 68);
    m_fields->insertRow(m_fields->rowCount() - 1, label, field);
    if (!label.isEmpty())
        field->setAccessibleName(label);
    if (m_lastField)
        setTabOrder(m_lastField, field);
    else
        setFocusProxy(field);
    m_lastField = field;
    setTabOrder(field, m_act);
    setTabOrder(m_act, m_cancel);
}

QLineEdit *AccessForm::addText(const QString &label)
{
    auto *field = new QLineEdit(this);
    addField(label, field);
    return field;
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

QCheckBox *AccessForm::addTick(const QString &label)
{
    auto *field = new QCheckBox(label, this);
    addField({}, field);
    return field;
}

bool AccessForm::open(const QString &title, std::function<void()> submit)
{
    const bool isNew = !m_isWaiting && title != m_title->text();
    if (isNew) {
        empty();
        m_title->setText(title);
        setAccessibleName(title);
    }
    if (!m_isWaiting)
        m_submit = std::move(submit);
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
    m_problem->say(State::Info, {}, tr("Saving…"));
}

void AccessForm::refuse(const QString &reason)
{
    setWaiting(false);
    m_problem->say(State::Warning, {}, reason);
    show();
}

void AccessForm::empty()
{
    for (QLineEdit *field : findChildren<QLineEdit *>())
        field->setText({}); // unlike clear(), this cannot be undone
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
    if (hadKeyboard)
        Q_EMIT left();
}

void AccessForm::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        (m_cancel->hasFocus() ? m_cancel : m_act)->click();
    else if (event->key() == Qt::Key_Escape)
        m_cancel->click();
    else
        QFrame::keyPressEvent(event);
}

} // namespace mdash::console

#include "moc_accessform.cpp"
