#include "widgets/banner.h"

#include "widgets/colours.h"
#include "widgets/icons.h"
#include "widgets/readonly.h"

#include <QAccessible>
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
    const QString text = word.isEmpty() ? sentence.toHtmlEscaped() : u"<b>%1</b> %2"_s.arg(word.toHtmlEscaped(), sentence.toHtmlEscaped());
    const bool isNew = text != m_text->text() || isHidden();
    requireName({});
    m_state = state;
    m_text->setText(text);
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
