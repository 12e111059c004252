#include "models/filedownload.h"

#include "models/offthread.h"

#include <QLocale>

namespace mdash::console {

FileDownload::FileDownload(ClusterClient &client, Jobs &jobs, const QString &title, const QString &path)
    : m_client(client), m_jobs(jobs), m_job(startChangeJob(client, jobs, title)), m_file(path)
{}

QString FileDownload::sizeText() const
{
    return QLocale().formattedDataSize(m_size);
}

bool FileDownload::checkFile(bool isWorking)
{
    if (!isWorking && m_fileError.isEmpty())
        m_fileError = tr("%1 cannot be written: %2").arg(m_file.fileName(), m_file.errorString());
    return m_fileError.isEmpty();
}

bool FileDownload::append(const QByteArray &bytes)
{
    m_hash.addData(bytes);
    m_size += bytes.size();
    return !m_job.ticket->isCancelled && checkFile(m_file.write(bytes) == bytes.size() && m_file.flush());
}

void FileDownload::receive(ApiCall call, const Next &next)
{
    if (!checkFile(m_file.open(QIODevice::WriteOnly) && m_file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner)))
        return fail(m_fileError);
    call.deadline = std::chrono::hours(24);
    call.ticket = m_job.ticket;
    call.onData = std::bind_front(&FileDownload::append, shared_from_this());
    m_client.send(call, &m_jobs, [this, self = shared_from_this(), next](const Result<ApiResponse> &response) {
        if (m_job.ticket->isCancelled)
            return;
        if (!m_fileError.isEmpty())
            return fail(m_fileError);
        if (!response && m_size > 0)
            return fail(tr("The download was interrupted, so no file was saved."));
        response ? next(self) : m_jobs.fail(m_job.number, response.error());
    });
}

void FileDownload::save(const Next &next)
{
    const auto self = shared_from_this();
    offThread(
        &m_jobs, [self] { return self->m_file.commit(); },
        [self, next](bool isSaved) { self->checkFile(isSaved) ? next(self) : self->fail(self->m_fileError); });
}

} // namespace mdash::console
