#include "widgets/question.h"

#include "widgets/buttons.h"
#include "widgets/readonly.h"

#include <QAccessible>
#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

Question::Question(QWidget *parent, Place place)
    : QDialog(parent), m_area(new QScrollArea(this)), m_text(new QLabel(this)), m_typed(new QLineEdit(this)),
      m_cancel(new QPushButton(tr("Cancel"), this)), m_action(new QPushButton(this))
{
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::RichText);
    m_text->setAlignment(Qt::AlignTop);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_typed->setAccessibleName(tr("Name to confirm"));
    QHBoxLayout *buttons = buttonRow(m_action, m_cancel);
    buttons->insertWidget(0, m_typed, 1);
    auto *layout = new QBoxLayout(place == Place::Form ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom, this);
    if (place == Place::Form) {
        setWindowFlags(Qt::Widget);
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
        layout->setContentsMargins({});
        layout->addWidget(m_text, 1);
        m_area->hide();
    } else {
        setWindowTitle(tr("Confirm"));
        setWindowModality(Qt::WindowModal);
        m_area->setWidget(m_text);
        m_area->setWidgetResizable(true);
        m_area->setFrameShape(QFrame::NoFrame);
        m_area->setFocusPolicy(Qt::NoFocus);
        layout->setContentsMargins(20, 18, 20, 16);
        layout->setSizeConstraint(QLayout::SetFixedSize);
        layout->addWidget(m_area);
    }
    layout->setSpacing(14);
    layout->addLayout(buttons);
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_action, &QPushButton::clicked, this, &QDialog::accept);
    connect(m_typed, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_action->setEnabled(text.simplified() == m_name);
        m_action->setDefault(!m_name.isEmpty()); // Enter then confirms, once the name is complete
    });
}

void Question::done(int result)
{
    if (isWindow())
        QDialog::done(result);
    else if (result == Accepted)
        Q_EMIT accepted();
    else
        Q_EMIT rejected();
}

void Question::ask(const QString &prompt, const QString &impact, const QString &actionText)
{
    primary(m_action);
    present(prompt, impact, actionText, {});
}

void Question::askDestructive(const QString &prompt, const QString &impact, const QString &actionText, const QString &name)
{
    const QString wanted = isInProduction(*parentWidget()) ? name.simplified() : QString();
    destructive(m_action);
    present(prompt,
            wanted.isEmpty() ? impact : (impact + u'\n' + tr("This is a production cluster. Type %1 to confirm.").arg(wanted)).trimmed(),
            actionText, wanted);
}

void Question::present(const QString &prompt, const QString &impact, const QString &actionText, const QString &name)
{
    const bool isNew = !isVisible() || prompt.isEmpty() || prompt != m_prompt || name != m_name;
    const QStringList items = impact.toHtmlEscaped().split(u'\n', Qt::SkipEmptyParts);
    const QString heading = prompt.isEmpty() ? QString() : u"<b>%1</b>"_s.arg(prompt.toHtmlEscaped());
    m_text->setText(items.size() > 1
                        ? heading + u"<ul style=\"margin: 6px 0 0 16px; -qt-list-indent: 0\"><li>%1</ul>"_s.arg(items.join(u"<li>"_s))
                    : isWindow() && !heading.isEmpty() ? heading + u"<p>%1</p>"_s.arg(items.value(0))
                                                       : QString(heading + u' ' + items.value(0)));
    setAccessibleName(prompt + u' ' + impact);
    m_prompt = prompt;
    m_name = name;
    if (isNew)
        m_typed->clear();
    m_typed->setVisible(!name.isEmpty());
    m_action->setText(actionText);
    m_action->setVisible(!actionText.isEmpty());
    m_action->setEnabled(m_typed->text().simplified() == name);
    if (isWindow()) {
        const int width = fontMetrics().averageCharWidth() * 75;
        m_area->setFixedSize(width, std::min(m_text->heightForWidth(width), fontMetrics().lineSpacing() * 22));
    }
    show();
    if (!isNew)
        return;
    window()->setAttribute(Qt::WA_KeyboardFocusChange); // shows which button has the focus
    name.isEmpty() ? m_cancel->setFocus() : m_typed->setFocus();
    QAccessibleEvent event(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&event);
}

} // namespace mdash::console

#include "moc_question.cpp"
