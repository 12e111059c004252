#include "features/maintenance/tasks/backupdownload.h"

#include "base/try.h"
#include "features/maintenance/tasks/tasksstore.h"
#include "features/operations/dbmigration/backup.h"
#include "features/operations/dbmigration/dbmigrationrequest.h"

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QTemporaryFile>

#include <thread>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

constexpr qint64 backupChunkBytes = 1 << 20;
constexpr Millis backupClientTimeout = 60s;

/// Buffers in a file without a name, so that a slow client holds no snapshot open and a crash leaves nothing behind.
class BackupSender
{
public:
    BackupSender(BackupDownload &download, TasksStore &tasks, const std::atomic<bool> &isStopping)
        : m_download(download), m_tasks(tasks), m_isStopping(isStopping), m_buffer(download.dataDirectory + "/backup-XXXXXX"_L1)
    {}

    Result<void> run()
    {
        TRY(requireBuffer(m_buffer.open()));
        TRY(openForDbMigration(m_download.database, 0ms).and_then([this](const std::unique_ptr<Database> &source) {
            return streamBackup(*source, std::bind_front(&BackupSender::append, this), [](qint64) { return Result<void>(); });
        }));
        while (m_download.task.detail.bytes < m_size) {
            std::this_thread::sleep_for(5ms);
            TRY(forward(m_size));
        }
        m_download.task.detail.sha256 = QString::fromLatin1(m_hash.result().toHex());
        return {};
    }

private:
    /// Holds the last byte back, so that a backup which fails at its end cannot be restored.
    Result<void> append(const QByteArray &bytes)
    {
        TRY(requireBuffer(m_buffer.seek(m_size) && m_buffer.write(bytes) == bytes.size() && m_buffer.flush()));
        m_size += bytes.size();
        m_hash.addData(bytes);
        return forward(m_size - 1);
    }

    Result<void> forward(qint64 end)
    {
        if (qint64 &sent = m_download.task.detail.bytes; !m_download.stream->isFull()) {
            const QByteArray chunk = m_buffer.seek(sent) ? m_buffer.read(std::min(backupChunkBytes, end - sent)) : QByteArray();
            TRY(requireBuffer(!chunk.isEmpty()));
            m_download.stream->write(chunk.toStdString());
            sent += chunk.size();
            m_clientDeadline.setRemainingTime(backupClientTimeout);
        }
        if (m_download.stream->isCancelled() || m_clientDeadline.hasExpired())
            return fail(ErrorCode::Conflict, userText("backup.clientLeft", u"The client ended the download."_s));
        if (m_isStopping)
            return fail(ErrorCode::Conflict, userText("backup.nodeStopped", u"The node that made the backup has stopped."_s));
        return reportProgress();
    }

    Result<void> reportProgress()
    {
        if (!m_nextReport.hasExpired())
            return {};
        m_nextReport.setRemainingTime(1s);
        const bool isRunning = TRY(m_tasks.update(m_download.task));
        return isRunning ? Result<void>() : fail(ErrorCode::Conflict, u"it was cancelled"_s);
    }

    Result<void> requireBuffer(bool isWorking) const
    {
        if (isWorking)
            return {};
        return fail(ErrorCode::Internal, userText("backup.noBuffer", u"The node cannot buffer the backup in %1: %2"_s,
                                                  m_download.dataDirectory, m_buffer.errorString()));
    }

    BackupDownload &m_download;
    TasksStore &m_tasks;
    const std::atomic<bool> &m_isStopping;
    QTemporaryFile m_buffer;
    qint64 m_size = 0;
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
    QDeadlineTimer m_nextReport{1s}, m_clientDeadline{backupClientTimeout};
};

Result<bool> sendAndRecordBackup(BackupDownload &download, const std::atomic<bool> &isStopping)
{
    const auto database = TRY(Database::open(download.database));
    TasksStore tasks(*database);
    const auto sent = BackupSender(download, tasks, isStopping).run();
    if (sent)
        return tasks.end(download.task, ClusterTask::done);
    TRY(tasks.end(download.task, download.stream->isCancelled() ? ClusterTask::cancelled : ClusterTask::failed, sent.error().detail));
    return tl::unexpected(sent.error());
}

} // namespace

void sendBackup(BackupDownload download, const std::atomic<bool> &isStopping)
{
    const auto isDone = sendAndRecordBackup(download, isStopping);
    if (!isDone)
        qWarning().noquote() << "backup download ended early:" << isDone.error().detail;
    isDone.value_or(false) ? download.stream->finish() : download.stream->breakOff();
}

} // namespace mdash
