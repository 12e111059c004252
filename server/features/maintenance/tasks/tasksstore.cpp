#include "features/maintenance/tasks/tasksstore.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "platform/cluster/nodesstore.h"
#include "platform/storage/columns.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables taskTables{{u"cluster_task"_s, Copied::Empty}};

namespace {

constexpr qint64 keptTasks = 200;
constexpr Columns taskColumns({"id", "kind", "state", "login", "started_at", "updated_at", "revision", "detail"});

ClusterTask readTask(const Row &row)
{
    const auto detail = readResponse<TaskDetail>(row.utf8(taskColumns["detail"]));
    return {row.integer(taskColumns["id"]),         row.text(taskColumns["kind"]),
            row.text(taskColumns["state"]),         row.text(taskColumns["login"]),
            row.integer(taskColumns["started_at"]), row.integer(taskColumns["updated_at"]),
            row.integer(taskColumns["revision"]),   detail ? *detail : TaskDetail{detail.error().detail}};
}

} // namespace

Result<qint64> TasksStore::insert(const QString &kind, const QString &state, const QString &login, const TaskDetail &detail)
{
    const qint64 id = TRY(m_database.insert(u"INSERT INTO cluster_task (kind, state, login, started_at, updated_at, revision, detail)"
                                            " VALUES (?, ?, ?, DBNOW, DBNOW, 0, ?)"_s,
                                            {kind, state, login, SqlValue::text(jsonOf(detail))}));
    const LastBackups backups = TRY(lastBackups());
    TRY(m_database.execute(u"DELETE FROM cluster_task WHERE id <= ? AND id <> ? AND state <> 'running'"_s,
                           {id - keptTasks, backups.received ? backups.received->id : 0}));
    return id;
}

Result<void> TasksStore::requireNoneRunning()
{
    const auto other = TRY(running());
    if (!other)
        return {};
    return fail(ErrorCode::Conflict,
                userText("tasks.busy", u"A job that %1 started is still running; wait for it or cancel it"_s, other->startedBy));
}

Result<ClusterTask> TasksStore::get(qint64 id)
{
    const auto task = TRY(m_database.selectOne(taskColumns.select(u"FROM cluster_task WHERE id = ?"_s), {id}, readTask));
    return task ? Result<ClusterTask>(*task) : fail(ErrorCode::NotFound, userText("tasks.notFound", u"Job %1 not found"_s, id));
}

Result<ClusterTask> TasksStore::begin(const QString &kind, const QString &login, const TaskDetail &detail)
{
    return m_database.transact([&](Transaction &transaction) -> Result<ClusterTask> {
        TRY(m_database.forEach(u"SELECT 1 FROM schema_state WHERE one = 1 {forupdate}"_s, {}, [](const Row &) {}));
        TRY(requireNoneRunning());
        const qint64 id = TRY(insert(kind, detail.message.isEmpty() ? ClusterTask::running : ClusterTask::failed, login, detail));
        transaction.publish(u"node"_s, {});
        return get(id);
    });
}

Result<void> TasksStore::recordBackup(const QString &login, const QString &sha256, bool isSaved)
{
    const TaskDetail detail{
        .message = userText("tasks.byCommand", u"Made with the backup command."_s), .sha256 = sha256, .isConfirmed = isSaved};
    return insert(ClusterTask::backup, ClusterTask::done, login, detail).map([](qint64) {});
}

Result<void> TasksStore::confirmBackup(const QString &sha256)
{
    auto tasks = TRY(latest());
    const auto task = std::ranges::find(tasks, sha256.toLower(), [](const ClusterTask &each) { return each.detail.sha256; });
    if (task == tasks.end() || sha256.isEmpty())
        return fail(ErrorCode::NotFound,
                    u"no recent backup has the SHA-256 \"%1\", so the saved file is incomplete or another one"_s.arg(sha256.left(80)));
    task->detail.isConfirmed = true;
    return update(*task).map([](bool) {});
}

Result<void> TasksStore::outdateBackups()
{
    auto tasks = TRY(latest());
    for (ClusterTask &task : tasks) {
        if (task.kind != ClusterTask::backup || task.state != ClusterTask::done)
            continue;
        task.detail.isOfFormerKey = true;
        task.detail.message = userText("tasks.formerKey", u"It needs a former secret key."_s);
        TRY(m_database.execute(u"UPDATE cluster_task SET detail = ?, revision = revision + 1 WHERE id = ?"_s,
                               {SqlValue::text(jsonOf(task.detail)), task.id}));
    }
    return {};
}

Result<bool> TasksStore::update(ClusterTask &task)
{
    const qint64 rows = TRY(m_database.transact([&](Transaction &transaction) {
        if (task.kind == ClusterTask::restart)
            transaction.publish(u"node"_s, {});
        return m_database.execute(u"UPDATE cluster_task SET state = ?, detail = ?, updated_at = DBNOW, revision = revision + 1"
                                  " WHERE id = ? AND revision = ?"_s,
                                  {task.state, SqlValue::text(jsonOf(task.detail)), task.id, task.revision});
    }));
    task.revision += rows;
    return rows > 0;
}

Result<bool> TasksStore::end(ClusterTask &task, const QString &state, const UserText &message)
{
    task.state = state;
    task.detail.message = message;
    const bool isStored = TRY(update(task));
    const auto step = std::ranges::find(task.detail.steps, RestartPhase::Restarting, &RestartStep::phase);
    if (isStored && step != task.detail.steps.end())
        TRY(NodesStore(m_database).markUnreturned(step->nodeId));
    return isStored;
}

Result<std::vector<ClusterTask>> TasksStore::latest()
{
    return m_database.select(taskColumns.select(u"FROM cluster_task ORDER BY id DESC"_s), {}, readTask);
}

Result<std::optional<ClusterTask>> TasksStore::running()
{
    return m_database.selectOne(taskColumns.select(u"FROM cluster_task WHERE state = 'running'"_s), {}, readTask);
}

Result<LastBackups> TasksStore::lastBackups()
{
    LastBackups last;
    const auto keep = [&](const Row &row) {
        if (last.received)
            return;
        ClusterTask task = readTask(row);
        if (task.detail.isOfFormerKey)
            last.hasOneOfFormerKey = true;
        else if (auto &newest = task.detail.isUnconfirmedDownload() ? last.unconfirmed : last.received; !newest)
            newest = std::move(task);
    };
    TRY(m_database.forEach(taskColumns.select(u"FROM cluster_task WHERE state = 'done' AND kind = 'backup' ORDER BY started_at DESC"_s), {},
                           keep));
    return last;
}

} // namespace mdash
