#include "pages/maintenance/backupdownload.h"

#include "api/clustertasks.h"
#include "models/offthread.h"
#include "models/writerequests.h"

#include <QCryptographicHash>
#include <QSaveFile>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

namespace {

/// Lives as long as its requests.
class BackupDownload : public std::enable_shared_from_this<BackupDownload>
{
    Q_DECLARE_TR_FUNCTIONS(BackupDownload)

public:
    BackupDownload(ClusterClient &client, Jobs &jobs, const QString &path)
        : m_client(client), m_jobs(jobs), m_job(startChangeJob(client, jobs, tr("Back up to %1").arg(path))), m_file(path)
    {}

    void start()
    {
        if (!m_file.open(QIODevice::WriteOnly) || !m_file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner))
            return reportFileError();
        ApiCall call = ApiCall::submit("POST", u"/api/admin/database/backup"_s);
        call.deadline = 24h;
        call.ticket = m_job.ticket;
        call.onData = std::bind_front(&BackupDownload::append, shared_from_this());
        m_client.send(call, &m_jobs, std::bind_front(&BackupDownload::onEnded, shared_from_this()));
    }

private:
    bool append(const QByteArray &bytes)
    {
        m_hash.addData(bytes);
        return !m_job.ticket->isCancelled && m_file.write(bytes) == bytes.size();
    }

    void onEnded(const Result<ApiResponse> &response)
    {
        if (m_job.ticket->isCancelled)
            return;
        if (m_file.error() != QFileDevice::NoError)
            return reportFileError();
        if (!response && m_file.pos() > 0)
            return reportFailure(tr("The download was interrupted, so no file was saved. The Maintenance page shows the node's result."));
        if (!response)
            return m_jobs.fail(m_job.number, response.error());
        m_client.fetch<ClusterTaskList>({.path = u"/api/cluster/tasks"_s}, &m_jobs,
                                        std::bind_front(&BackupDownload::verify, shared_from_this()));
    }

    void verify(const Result<ClusterTaskList> &list)
    {
        if (!list)
            return m_jobs.fail(m_job.number, list.error());
        const QString sha256 = QString::fromLatin1(m_hash.result().toHex());
        if (std::ranges::none_of(list->tasks, [&](const ClusterTask &task) { return task.detail.sha256 == sha256; }))
            return reportFailure(tr("The checksum of the download differs from the node's, so no file was saved."));
        const QString result =
            tr("Saved and verified: %1. A restore also needs the secret key.").arg(QLocale().formattedDataSize(m_file.pos()));
        const auto self = shared_from_this();
        offThread(
            &m_jobs, [self] { return self->m_file.commit(); },
            [self, result](bool isSaved) { isSaved ? self->m_jobs.finish(self->m_job.number, result) : self->reportFileError(); });
    }

    void reportFileError() { reportFailure(tr("%1 cannot be written: %2").arg(m_file.fileName(), m_file.errorString())); }
    void reportFailure(const QString &message) { m_jobs.fail(m_job.number, {ErrorCode::Unavailable, message, {}, {}}); }

    ClusterClient &m_client;
    Jobs &m_jobs;
    const ChangeJob m_job;
    QSaveFile m_file;
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
};

} // namespace

void downloadBackup(ClusterClient &client, Jobs &jobs, const QString &path)
{
    std::make_shared<BackupDownload>(client, jobs, path)->start();
}

} // namespace mdash::console
