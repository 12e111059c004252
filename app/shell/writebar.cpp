#include "shell/writebar.h"

#include "models/texts.h"
#include "widgets/banner.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

WriteBar::WriteBar(WriteGuard &guard, QString cluster, QWidget *parent)
    : QWidget(parent), m_guard(guard), m_cluster(std::move(cluster)), m_banner(new Banner(this)), m_question(new QWidget(this)),
      m_reason(new QLineEdit(m_question))
{
    m_reason->setObjectName(u"reason"_s);
    m_reason->setMaxLength(WriteGuard::longestReason);
    m_reason->setPlaceholderText(tr("Such as the number of a ticket"));
    auto *label = new QLabel(tr("Reas&on"), m_question);
    label->setBuddy(m_reason);
    auto *open = new QPushButton(tr("Open writing for 15 minutes"), m_question);
    auto *cancel = new QPushButton(tr("Cancel"), m_question);
    auto *row = new QHBoxLayout(m_question);
    row->setContentsMargins(10, 8, 10, 0);
    for (QWidget *part : std::initializer_list<QWidget *>{label, m_reason, open, cancel})
        row->addWidget(part);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_banner);
    layout->addWidget(m_question);
    connect(open, &QPushButton::clicked, this, [this] { m_guard.open(m_reason->text()); });
    connect(m_reason, &QLineEdit::returnPressed, open, &QPushButton::click);
    connect(cancel, &QPushButton::clicked, &guard, &WriteGuard::decline);
    connect(m_banner, &Banner::acted, &guard, &WriteGuard::close);
    connect(&guard, &WriteGuard::changed, this, &WriteBar::follow);
    follow();
}

void WriteBar::follow()
{
    const bool begins = m_guard.isAsking() && m_question->isHidden();
    m_question->setVisible(m_guard.isAsking());
    setVisible(m_guard.isAsking() || m_guard.isOpen());
    const QString keeper =
        m_guard.isAlone()
            ? tr("Only this program guards it, and no audit log gets the reason: the nodes cannot, with a token or if they are older.")
            : tr("The audit log gets the reason with each change.");
    if (!m_guard.problem().isEmpty()) {
        m_banner->say(State::Down, tr("Writing was not opened."), m_guard.problem());
    } else if (m_guard.isAsking()) {
        m_banner->say(
            State::Warning, tr("%1 is production.").arg(m_cluster),
            (m_guard.hasWaitingOrders() ? tr("Your change waits until you say why. %1") : tr("Say why you change it. %1")).arg(keeper));
    } else if (m_guard.isOpen()) {
        m_banner->say(State::Warning, tr("Writing is open until %1.").arg(timeText(m_guard.closesAt())),
                      tr("Reason: \"%1\". %2").arg(m_guard.reason(), keeper), tr("Close writing"));
    }
    if (begins) {
        m_reason->setFocus();
        m_reason->selectAll();
    }
}

void WriteBar::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && m_guard.isAsking())
        m_guard.decline();
    else
        QWidget::keyPressEvent(event);
}

} // namespace mdash::console

#include "moc_writebar.cpp"
