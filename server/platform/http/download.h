#pragma once

#include "platform/http/request.h"
#include "platform/http/response.h"
#include "platform/work/bodystream.h"

#include <QDeadlineTimer>
#include <QTemporaryFile>

namespace mdash {

/// A file for a client, which is buffered on disk until its length is known. Over HTTP/2, some proxies end a broken response normally, so
/// only the length shows the loss. A proxy may not wait for a slow file, though. Unless it says that it does, in
/// X-Mdash-Waits-For-Downloads, such a file is sent as it grows. Thread-safe.
class Download
{
public:
    /// The buffer in @p directory has no name, so a crash leaves nothing behind.
    Download(const Request &request, const QString &directory);
    /// Aborts unless it has finished.
    ~Download();

    [[nodiscard]] Response response(std::string contentType, const std::string &fileName) const;
    [[nodiscard]] BodyStream &stream() const { return *m_stream; }
    [[nodiscard]] bool hasClientLeft() const { return m_stream->isCancelled() || (m_isUnwanted && *m_isUnwanted); }

    Result<void> append(QByteArrayView bytes);
    /// Call after the last append().
    void complete();
    /// Sends more if the client is ready for it. True once the file is complete, and only its last byte is left for finish().
    Result<bool> forward();
    void finish();
    /// The client gets @p error, or a response that is too short.
    void abort(const Error &error);
    [[nodiscard]] qint64 size() const { return m_size; }

private:
    Result<void> requireBuffer(bool isWorking) const;

    const QString m_directory;
    const std::shared_ptr<BodyStream> m_stream = std::make_shared<BodyStream>();
    const std::shared_ptr<const std::atomic<bool>> m_isUnwanted;
    const QDeadlineTimer m_proxyPatience;
    std::atomic<qint64> m_size{0};
    std::mutex m_mutex; // guards the members below
    QTemporaryFile m_buffer;
    qint64 m_sent = 0;
    std::string m_lastByte;
    bool m_isComplete = false;
};

} // namespace mdash
