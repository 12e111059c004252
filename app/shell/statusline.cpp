#include "shell/statusline.h"

#include "models/texts.h"
#include "widgets/statelabel.h"

#include <QDateTime>

#include <numeric>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

StatusLine::StatusLine(QWidget *parent)
    : QStatusBar(parent), m_node(new StateLabel(this)), m_age(new StateLabel(this)), m_drafts(new StateLabel(this)),
      m_version(new QLabel(this)), m_user(new QLabel(this)), m_zone(new QLabel(this))
{
    for (QLabel *label : std::initializer_list<QLabel *>{m_node, m_version, m_user, m_age, m_drafts}) {
        label->setTextFormat(Qt::PlainText);
        label->setContentsMargins(6, 0, 10, 0);
        addWidget(label);
    }
    addPermanentWidget(m_zone);
}

void StatusLine::showConnection(const ConnectionState &state)
{
    const QString name = state.isBalancer ? tr("Load balancer %1").arg(state.nodeName) : state.nodeName;
    if (state.phase != ConnectionState::Phase::Online)
        m_node->showMessage(State::Degraded, tr("Not connected"));
    else if (state.outage && state.outage->reads && !state.databaseFault.isEmpty())
        m_node->showMessage(State::Warning, tr("%1, in outage mode").arg(name));
    else if (!state.problem.isEmpty() || !state.databaseFault.isEmpty())
        m_node->showMessage(State::Down, (state.isBalancer ? tr("No ready node behind %1") : tr("%1 is not ready")).arg(state.nodeName));
    else
        m_node->showMessage(State::Ok, name + (state.latencyMs ? u" %L1 ms"_s.arg(*state.latencyMs) : QString()));
    m_user->setText(state.user);
}

void StatusLine::showVersion(const QString &version)
{
    m_version->setText(version);
}

void StatusLine::showDrafts(const QObject &page, int count)
{
    if (count == m_draftsByPage.value(&page))
        return;
    if (!m_draftsByPage.contains(&page)) {
        connect(&page, &QObject::destroyed, this, [this](const QObject *gone) {
            m_draftsByPage.remove(gone);
            summariseDrafts();
        });
    }
    m_draftsByPage.insert(&page, count);
    summariseDrafts();
}

void StatusLine::summariseDrafts()
{
    const int all = std::accumulate(m_draftsByPage.cbegin(), m_draftsByPage.cend(), 0);
    m_drafts->showMessage(all > 0 ? State::Info : State::None, all > 0 ? tr("Unsaved drafts: %1").arg(all) : QString());
}

void StatusLine::showAge(qint64 respondedAt, bool isStale)
{
    const QDateTime now = QDateTime::currentDateTime();
    const qint64 age = now.toMSecsSinceEpoch() - respondedAt;
    if (respondedAt > 0 && isStale)
        m_age->showMessage(State::Warning, tr("Data is %1 old").arg(durationText(age / 1000 * 1000)));
    else
        m_age->showMessage(State::None, respondedAt > 0 ? tr("Updated at %1").arg(timeText(respondedAt)) : QString());
    m_zone->setText(now.timeZoneAbbreviation());
}

} // namespace mdash::console

#include "moc_statusline.cpp"
