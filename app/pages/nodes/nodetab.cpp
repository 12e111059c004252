#include "pages/nodes/nodetab.h"

#include "widgets/banner.h"

namespace mdash::console {

NodeTab::NodeTab(QWidget *parent) : QWidget(parent), m_body(new QVBoxLayout(this)), m_problem(new Banner(this))
{
    m_body->setContentsMargins(0, 8, 0, 0);
    m_body->addWidget(m_problem);
}

void NodeTab::sayProblem(const Error &error)
{
    const bool isUnknownRoute = error.code == ErrorCode::NotFound && error.messageId != QLatin1StringView("cluster.nodeNotFound");
    m_problem->say(State::Warning, tr("No answer."),
                   isUnknownRoute ? tr("This node does not know what the page asks for. It may run an older version than this program.")
                                  : error.detail);
}

void NodeTab::clearProblem()
{
    m_problem->clear();
}

} // namespace mdash::console

#include "moc_nodetab.cpp"
