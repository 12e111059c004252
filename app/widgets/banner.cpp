#include "widgets/banner.h"

#include "client/writeguard.h"
#include "models/errortext.h"
#include "widgets/buttons.h"
#include "widgets/colours.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"
#include "widgets/question.h"

#include <QAccessible>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

Banner::Banner(QWidget *parent) : QFrame(parent), m_text(new QLabel(this)), m_actionButton(new QPushButton(this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(40, 8, 10, 8);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_actionButton);
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::RichText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    connect(m_actionButton, &QPushButton::clicked, this, &Banner::actionTriggered);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    hide();
}

void Banner::showMessage(State state, const QString &word, const QString &message, const QString &actionText)
{
    present(state, word, message, actionText, nullptr);
}

void Banner::showError(State state, const QString &word, const Error &error, const QString &actionText)
{
    present(state, word, error.detail, actionText, &error);
}

void Banner::addDetailsButton(const Error *error)
{
    m_details = error ? errorDetails(*error) : QString();
    if (error && !m_copy) {
        m_copy = new QPushButton(tr("Copy details"), this);
        layout()->addWidget(m_copy);
        setTabOrder(m_actionButton, m_copy);
        connect(m_copy, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_details); });
    }
    if (m_copy)
        m_copy->setVisible(error != nullptr);
}

void Banner::present(State state, const QString &word, const QString &message, const QString &actionText, const Error *error)
{
    // Each page reports a failed write in its own way, and none of them is a failure if the user has cancelled.
    if (state != State::Info && message.endsWith(WriteGuard::declinedText()))
        return present(State::Info, tr("Cancelled."), WriteGuard::declinedText(), actionText, nullptr);
    const QString text = word.isEmpty() ? message.toHtmlEscaped() : u"<b>%1</b> %2"_s.arg(word.toHtmlEscaped(), message.toHtmlEscaped());
    const QString place = error ? errorLocation(*error) : QString();
    const bool isNew = accessibleName() != word + u' ' + message || isHidden();
    if (m_question)
        m_question->hide();
    addDetailsButton(error);
    m_state = state;
    m_text->setText(place.isEmpty() ? text : u"%1<br><small>%2</small>"_s.arg(text, place.toHtmlEscaped()));
    setAccessibleDescription(place);
    m_actionButton->setText(actionText);
    m_actionButton->setVisible(!actionText.isEmpty());
    setAccessibleName(word + u' ' + message);
    show();
    update();
    if (isNew) {
        QAccessibleEvent event(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&event);
    }
}

Question &Banner::question()
{
    hide();
    if (!m_question) {
        m_question = new Question(this);
        connect(m_question, &QDialog::accepted, this, &Banner::actionTriggered);
        connect(m_question, &QDialog::rejected, this, &Banner::cancelled);
    }
    return *m_question;
}

void Banner::confirm(const QString &prompt, const QString &impact, const QString &actionText)
{
    question().ask(prompt, impact, actionText);
}

void Banner::confirmDestructive(const QString &prompt, const QString &impact, const QString &actionText, const QString &name)
{
    question().askDestructive(prompt, impact, actionText, name);
}

void Banner::clear()
{
    hide();
    if (m_question)
        m_question->hide();
}

void Banner::keyPressEvent(QKeyEvent *event)
{
    if (!clickFocusedButton(*event))
        QFrame::keyPressEvent(event);
}

void Banner::paintEvent(QPaintEvent *)
{
    const State state = shownState(*this, m_state);
    const StateColours colours = stateColours(palette(), state);
    QColor outline = colours.text;
    outline.setAlphaF(0.35F);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF frame = QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5);
    painter.setPen(outline);
    painter.setBrush(colours.background);
    painter.drawRoundedRect(frame, 4, 4);
    drawState(painter, QRectF(16, height() / 2.0 - 7, 14, 14), state, palette());
    painter.setClipRect(0, 0, 4, height());
    painter.setBrush(colours.text);
    painter.drawRoundedRect(frame, 4, 4);
}

} // namespace mdash::console

#include "moc_banner.cpp"
