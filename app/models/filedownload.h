#pragma once

#include "models/writerequests.h"

#include <QCryptographicHash>
#include <QSaveFile>

namespace mdash::console {

/// A job that streams a response into a file. The file appears only when it is complete, and only its owner can read it. Lives as long as
/// its requests.
class FileDownload : public std::enable_shared_from_this<FileDownload>
{
    Q_DECLARE_TR_FUNCTIONS(FileDownload)

public:
    using Next = std::function<void(const std::shared_ptr<FileDownload> &)>;

    FileDownload(ClusterClient &client, Jobs &jobs, const QString &title, const QString &path);

    // These two fail the job, or else call @p next.
    void receive(ApiCall call, const Next &next);
    void save(const Next &next);

    void finish(const QString &result) { m_jobs.finish(m_job.number, result); }
    void fail(const QString &message) { m_jobs.fail(m_job.number, {ErrorCode::Unavailable, message, {}, {}}); }
    [[nodiscard]] const ChangeJob &job() const { return m_job; }
    [[nodiscard]] QString sha256() const { return QString::fromLatin1(m_hash.result().toHex()); }
    [[nodiscard]] QString sizeText() const;

private:
    bool append(const QByteArray &bytes);
    bool checkFile(bool isWorking);

    ClusterClient &m_client;
    Jobs &m_jobs;
    const ChangeJob m_job;
    QSaveFile m_file;
    QString m_fileError; // the first, because QSaveFile forgets it
    qint64 m_size = 0;
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
};

} // namespace mdash::console
