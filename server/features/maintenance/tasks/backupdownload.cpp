#include "features/maintenance/tasks/backupdownload.h"

#include "base/try.h"
#include "features/maintenance/tasks/tasksstore.h"
#include "features/operations/backup/backup.h"
#include "features/operations/dbmigration/dbmigrationrequest.h"

#include <QCryptographicHash>

#include <future>
#include <thread>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

/// The backup is read on a second thread, so that a slow statement delays neither the task's progress nor its cancellation.
class BackupSender
{
public:
    BackupSender(BackupDownload download, const std::atomic<bool> &isStopping) : m_download(std::move(download)), m_isStopping(isStopping)
    {}
    ~BackupSender() { m_hasEnded = true; }

    Result<void> run()
    {
        const auto database = TRY(Database::open(m_download.database));
        TasksStore tasks(*database);
        m_reading = std::async(std::launch::async, &BackupSender::read, this);
        auto sent = send(tasks);
        if (sent) {
            m_download.task.detail = {.bytes = m_file.size(), .sha256 = QString::fromLatin1(m_hash.result().toHex()), .isConfirmed = false};
            return tasks.end(m_download.task, ClusterTask::done).and_then(requireNotCancelled);
        }
        TRY(tasks.end(m_download.task, m_file.hasClientLeft() ? ClusterTask::cancelled : ClusterTask::failed, sent.error().detail));
        return sent;
    }

private:
    static Result<void> requireNotCancelled(bool isRunning)
    {
        return isRunning ? Result<void>() : fail(ErrorCode::Conflict, userText("backup.cancelled", u"The backup was cancelled."_s));
    }

    Result<void> read()
    {
        const auto append = [this](const QByteArray &bytes) {
            m_hash.addData(bytes);
            return m_file.append(bytes).and_then([this] { return requireNotCancelled(!m_hasEnded); });
        };
        const auto source = TRY(openForDbMigration(m_download.database, 0ms));
        TRY(streamBackup(*source, append, [](qint64) { return Result<void>(); }));
        return {};
    }

    Result<void> send(TasksStore &tasks)
    {
        for (QDeadlineTimer nextReport(1s); !m_isStopping; std::this_thread::sleep_for(5ms)) {
            if (m_reading.valid() && m_reading.wait_for(0s) == std::future_status::ready) {
                TRY(m_reading.get());
                m_file.complete();
            }
            const bool isSent = TRY(m_file.forward());
            if (isSent)
                return {};
            if (!nextReport.hasExpired())
                continue;
            m_download.task.detail.bytes = m_file.size();
            TRY(tasks.update(m_download.task).and_then(requireNotCancelled));
            nextReport.setRemainingTime(1s);
        }
        return fail(ErrorCode::Conflict, userText("backup.nodeStopped", u"The node that made the backup has stopped."_s));
    }

    BackupDownload m_download;
    Download &m_file = *m_download.file;
    const std::atomic<bool> &m_isStopping;
    std::atomic<bool> m_hasEnded{false};
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
    std::future<Result<void>> m_reading; // last, because its destructor waits for the thread
};

} // namespace

void sendBackup(const BackupDownload &download, const std::atomic<bool> &isStopping)
{
    BackupSender sender(download, isStopping);
    const auto sent = sender.run();
    if (sent)
        return download.file->finish();
    qWarning().noquote() << "backup download ended early:" << sent.error().detail;
    download.file->abort(sent.error());
}

} // namespace mdash
