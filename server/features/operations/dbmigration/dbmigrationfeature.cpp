#include "features/move/movefeature.h"

#include "features/move/databasemove.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void MoveNode::stop()
{
    m_isStopping = true;
    const std::lock_guard lock(m_mutex);
    if (m_thread.joinable())
        m_thread.join();
}

void MoveNode::run(const MoveOrder &order, const StoredMove &begun)
{
    const std::lock_guard lock(m_mutex);
    m_thread = std::thread([this, order, begun, before = std::move(m_thread)]() mutable {
        if (before.joinable()) // it was cancelled, and notices that
            before.join();
        const auto moved = runMove(order, begun, [this](const MoveReport &) -> Result<void> {
            return m_isStopping ? fail(ErrorCode::PreconditionFailed, u"the node that copied was stopped"_s) : Result<void>();
        });
        if (!moved)
            qWarning().noquote() << "the database was not moved:" << moved.error().detail;
    });
}

} // namespace mdash
