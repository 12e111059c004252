#include "widgets/banner.h"

#include "client/writeguard.h"
#include "models/errortext.h"
#include "widgets/bannerline.h"
#include "widgets/buttons.h"
#include "widgets/colours.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"
#include "widgets/placement.h"
#include "widgets/readonly.h"

#include <QAccessible>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QTimer>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

Banner::Banner(QWidget *parent)
    : QFrame(parent), m_text(new QLabel(this)), m_cancel(new QPushButton(tr("Cancel"), this)), m_actionButton(new QPushButton(this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(40, 8, 10, 8);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_cancel);
    layout->addWidget(m_actionButton);
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::RichText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    connect(m_actionButton, &QPushButton::clicked, this, &Banner::actionTriggered);
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        clear();
        Q_EMIT cancelled();
    });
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
    const bool isNew = accessibleName() != word + u' ' + message || (m_subject ? !m_hasMessage : isHidden());
    requireName({});
    addDetailsButton(error);
    m_state = state;
    m_text->setText(place.isEmpty() ? text : u"%1<br><small>%2</small>"_s.arg(text, place.toHtmlEscaped()));
    setAccessibleDescription(place);
    m_cancel->hide();
    setEmphasis(*m_actionButton, Emphasis::Normal);
    m_actionButton->setText(actionText);
    m_actionButton->setVisible(!actionText.isEmpty());
    setAccessibleName(word + u' ' + message);
    if (isNew && m_subject >= Subject::LastAction) {
        constexpr std::chrono::seconds readingTime{10};
        m_newUntil.setRemainingTime(readingTime);
        QTimer::singleShot(readingTime + std::chrono::seconds(1), this, [this] { BannerLine::of(*this).arrange(); });
    }
    setHasMessage(true);
    update();
    if (isNew) {
        QAccessibleEvent event(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&event);
    }
}

void Banner::confirm(const QString &prompt, const QString &impact, const QString &actionText)
{
    const bool isUpdate = !isHidden() && !m_cancel->isHidden() && !prompt.isEmpty() && prompt == m_prompt;
    const bool takesFocus = !isUpdate || m_cancel->hasFocus();
    m_prompt = prompt;
    placeBelowContent(*this);
    window()->setAttribute(Qt::WA_KeyboardFocusChange); // shows which button has the focus
    showMessage(State::Warning, prompt, impact, actionText);
    if (const QStringList items = impact.toHtmlEscaped().split(u'\n', Qt::SkipEmptyParts); items.size() > 1)
        m_text->setText(u"<b>%1</b><ul style=\"margin: 4px 0 0 16px; -qt-list-indent: 0\"><li>%2</ul>"_s.arg(prompt.toHtmlEscaped(),
                                                                                                             items.join(u"<li>"_s)));
    primary(m_actionButton);
    m_cancel->show();
    if (takesFocus)
        m_cancel->setFocus();
}

void Banner::confirmDestructive(const QString &prompt, const QString &impact, const QString &actionText, const QString &name)
{
    const QString wanted = isInProduction(*this) ? name.simplified() : QString();
    const QString typed = m_typed && !isHidden() && wanted == m_name ? m_typed->text() : QString();
    confirm(prompt,
            wanted.isEmpty() ? impact : (impact + u'\n' + tr("This is a production cluster. Type %1 to confirm.").arg(wanted)).trimmed(),
            actionText);
    destructive(m_actionButton);
    requireName(wanted);
    if (!wanted.isEmpty()) {
        m_typed->setText(typed);
        m_typed->setFocus();
    }
}

void Banner::requireName(const QString &name)
{
    if (name == m_name)
        return;
    if (!m_typed) {
        m_typed = new QLineEdit(this);
        m_typed->setAccessibleName(tr("Name to confirm"));
        static_cast<QHBoxLayout *>(layout())->insertWidget(1, m_typed);
        setTabOrder(m_typed, m_cancel);
        setTabOrder(m_cancel, m_actionButton);
        connect(m_typed, &QLineEdit::textChanged, this,
                [this](const QString &text) { m_actionButton->setEnabled(text.simplified() == m_name); });
        connect(m_typed, &QLineEdit::returnPressed, m_actionButton, &QPushButton::click);
    }
    m_name = name;
    m_typed->clear();
    m_typed->setVisible(!name.isEmpty());
    m_actionButton->setEnabled(name.isEmpty());
}

void Banner::clear()
{
    setHasMessage(false);
}

void Banner::setHasMessage(bool hasMessage)
{
    const bool hadMessage = std::exchange(m_hasMessage, hasMessage);
    if (!m_subject)
        setVisible(hasMessage);
    else if (hasMessage || hadMessage)
        BannerLine::of(*this).arrange();
}

void Banner::shareLine(Subject subject)
{
    m_subject = subject;
    m_others = new QPushButton(this);
    m_others->setObjectName(u"other-messages"_s);
    m_others->hide();
    layout()->addWidget(m_others);
    connect(m_others, &QPushButton::clicked, this, [this] { BannerLine::of(*this).toggle(); });
    parentWidget()->installEventFilter(this);
}

bool Banner::eventFilter(QObject *, QEvent *event)
{
    if (m_hasMessage && (event->type() == QEvent::Show || event->type() == QEvent::Hide))
        QMetaObject::invokeMethod(this, [this] { BannerLine::of(*this).arrange(); }, Qt::QueuedConnection);
    return false;
}

void Banner::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Cancel) && m_cancel->isVisible())
        return m_cancel->click();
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
