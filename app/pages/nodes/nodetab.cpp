#include "pages/nodes/nodetab.h"

#include "widgets/banner.h"
#include "widgets/freshness.h"

namespace mdash::console {

NodeTab::NodeTab(QWidget *parent) : QWidget(parent), m_body(new QVBoxLayout(this)), m_problem(new Banner(this))
{
    m_body->setContentsMargins(0, 8, 0, 0);
    m_body->addWidget(m_problem);
}

void NodeTab::showProblem(const Error &error)
{
    showFailure(*this, error);
    if (error.messageId.startsWith(QLatin1StringView("database.")) || error.code == ErrorCode::Unauthenticated)
        return m_problem->clear();
    m_problem->showMessage(State::Warning, tr("Loading failed."), error.detail);
}

void NodeTab::clearProblem()
{
    setFreshness(*this, Freshness::Fresh);
    m_problem->clear();
}

} // namespace mdash::console

#include "moc_nodetab.cpp"
