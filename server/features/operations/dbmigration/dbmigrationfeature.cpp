#include "features/operations/dbmigration/dbmigrationfeature.h"

#include "features/operations/dbmigration/dbmigration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void DbMigrationNode::stop()
{
    m_isStopping = true;
    const std::lock_guard lock(m_mutex);
    if (m_thread.joinable())
        m_thread.join();
}

void DbMigrationNode::run(const DbMigrationRequest &request, const StoredDbMigration &started)
{
    const std::lock_guard lock(m_mutex);
    m_thread = std::thread([this, request, started, before = std::move(m_thread)]() mutable {
        if (before.joinable()) // the previous migration was cancelled and will notice
            before.join();
        const auto migrated = runDbMigration(request, started, [this](const DbMigrationReport &) -> Result<void> {
            return m_isStopping ? fail(ErrorCode::PreconditionFailed,
                                       userText("dbMigration.nodeStopped", u"the node that was copying the data was stopped"_s))
                                : Result<void>();
        });
        if (!migrated)
            qWarning().noquote() << "database migration failed:" << migrated.error().detail;
    });
}

} // namespace mdash
