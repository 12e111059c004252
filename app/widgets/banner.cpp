#include "widgets/banner.h"

#include "models/errortext.h"
#include "widgets/colours.h"
#include "widgets/icons.h"
#include "widgets/readonly.h"

#include <QAccessible>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

Banner::Banner(QWidget *parent) : QFrame(parent), m_text(new QLabel(this)), m_act(new QPushButton(this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(40, 8, 10, 8);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_act);
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::RichText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    connect(m_act, &QPushButton::clicked, this, &Banner::acted);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    hide();
}

void Banner::say(State state, const QString &word, const QString &sentence, const QString &act)
{
    present(state, word, sentence, act, nullptr);
}

void Banner::sayError(State state, const QString &word, const Error &error, const QString &act)
{
    present(state, word, error.detail, act, &error);
}

void Banner::offerDetails(const Error *error)
{
    m_details = error ? errorDetails(*error) : QString();
    if (error && !m_copy) {
        m_copy = new QPushButton(tr("Copy details"), this);
        layout()->addWidget(m_copy);
        setTabOrder(m_act, m_copy);
        connect(m_copy, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_details); });
    }
    if (m_copy)
        m_copy->setVisible(error != nullptr);
}

void Banner::present(State state, const QString &word, const QString &sentence, const QString &act, const Error *error)
{
    const QString text = word.isEmpty() ? sentence.toHtmlEscaped() : u"<b>%1</b> %2"_s.arg(word.toHtmlEscaped(), sentence.toHtmlEscaped());
    const QString place = error ? errorPlace(*error) : QString();
    const bool isNew = accessibleName() != word + u' ' + sentence || isHidden();
    requireName({});
    offerDetails(error);
    m_state = state;
    m_text->setText(place.isEmpty() ? text : u"%1<br><small>%2</small>"_s.arg(text, place.toHtmlEscaped()));
    setAccessibleDescription(place);
    m_act->setText(act);
    m_act->setVisible(!act.isEmpty());
    setAccessibleName(word + u' ' + sentence);
    show();
    update();
    if (isNew) {
        QAccessibleEvent event(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&event);
    }
}

void Banner::askToDestroy(const QString &question, const QString &impact, const QString &act, const QString &name)
{
    if (!standsInProduction(*this))
        return say(State::Warning, question, impact, act);
    const QString wanted = name.simplified();
    const QString typed = m_typed && !isHidden() && wanted == m_name ? m_typed->text() : QString();
    say(State::Warning, question, (impact + u' ' + tr("This is production: type %1 to go on.").arg(wanted)).trimmed(), act);
    requireName(wanted);
    if (m_typed) {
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
        m_typed->setAccessibleName(tr("The name of what is deleted"));
        static_cast<QHBoxLayout *>(layout())->insertWidget(1, m_typed);
        setTabOrder(m_typed, m_act);
        connect(m_typed, &QLineEdit::textChanged, this, [this](const QString &text) { m_act->setEnabled(text.simplified() == m_name); });
        connect(m_typed, &QLineEdit::returnPressed, m_act, &QPushButton::click);
    }
    m_name = name;
    m_typed->clear();
    m_typed->setVisible(!name.isEmpty());
    m_act->setEnabled(name.isEmpty());
}

void Banner::clear()
{
    hide();
}

void Banner::paintEvent(QPaintEvent *)
{
    const StateColours colours = stateColours(palette(), m_state);
    QPainter painter(this);
    painter.fillRect(rect(), colours.ground);
    painter.fillRect(QRect(0, 0, 4, height()), colours.text);
    drawState(painter, QRectF(16, height() / 2.0 - 7, 14, 14), m_state, palette());
}

} // namespace mdash::console

#include "moc_banner.cpp"
