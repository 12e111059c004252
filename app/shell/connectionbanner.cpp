#include "shell/connectionbanner.h"

#include "widgets/banner.h"

#include <QVBoxLayout>

using namespace std::chrono_literals;

namespace mdash::console {

ConnectionBanner::ConnectionBanner(ClusterClient &client, ClusterNews &news, QWidget *parent)
    : QWidget(parent), m_client(client), m_banner(new Banner(this))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(m_banner);
    m_patience.setSingleShot(true);
    m_patience.setInterval(1500ms);
    connect(&m_patience, &QTimer::timeout, this,
            [this] { m_banner->say(State::Degraded, tr("Looking for a node."), m_client.state().problem, tr("Retry now")); });
    connect(m_banner, &Banner::acted, &client, &ClusterClient::tryNow);
    connect(&client, &ClusterClient::stateChanged, this, &ConnectionBanner::follow);
    connect(&news, &ClusterNews::changed, this, [this, &news] {
        if (const MemberReport *node = news.answeringNode())
            m_otherVersion = otherVersionSentence(node->name, node->version);
        follow();
    });
}

void ConnectionBanner::follow()
{
    const ConnectionState &state = m_client.state();
    const bool isOnline = state.phase == ConnectionState::Phase::Online;
    m_wasOnline = m_wasOnline || isOnline;
    if (state.phase == ConnectionState::Phase::Searching && m_wasOnline) {
        if (!m_patience.isActive() && m_banner->isHidden())
            m_patience.start();
        return;
    }
    m_patience.stop();
    if (isOnline && !state.problem.isEmpty())
        m_banner->say(State::Warning, {}, state.problem);
    else if (isOnline && !m_otherVersion.isEmpty())
        m_banner->say(State::Info, tr("Another version."), m_otherVersion);
    else
        m_banner->clear();
}

} // namespace mdash::console

#include "moc_connectionbanner.cpp"
