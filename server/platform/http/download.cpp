#include "platform/http/download.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr qint64 downloadChunkBytes = 1 << 20;
constexpr std::chrono::seconds usualProxyPatience{20};

} // namespace

Download::Download(const Request &request, const QString &directory)
    : m_directory(directory), m_isUnwanted(request.isUnwanted),
      m_proxyPatience(request.headerList("x-mdash-waits-for-downloads").empty() ? QDeadlineTimer(usualProxyPatience)
                                                                                : QDeadlineTimer::Forever),
      m_buffer(directory + "/download-XXXXXX"_L1)
{
    m_stream->holdHead();
}

Download::~Download()
{
    abort({ErrorCode::Unavailable, userText("http.serverStopping", u"the server is stopping"_s), {}, {}});
}

Response Download::response(std::string contentType, const std::string &fileName) const
{
    return Response::stream(m_stream, std::move(contentType)).header("Content-Disposition", "attachment; filename=\"" + fileName + '"');
}

Result<void> Download::requireBuffer(bool isWorking) const
{
    if (isWorking)
        return {};
    return fail(ErrorCode::Conflict,
                userText("download.noBuffer", u"The node cannot buffer the download in %1: %2"_s, m_directory, m_buffer.errorString()));
}

Result<void> Download::append(QByteArrayView bytes)
{
    if (bytes.isEmpty())
        return {};
    const std::lock_guard lock(m_mutex);
    TRY(requireBuffer((m_buffer.isOpen() || m_buffer.open()) && m_buffer.seek(m_size) &&
                      m_buffer.write(bytes.data(), bytes.size()) == bytes.size() && m_buffer.flush()));
    m_size += bytes.size();
    m_lastByte = bytes.back();
    return {};
}

void Download::complete()
{
    const std::lock_guard lock(m_mutex);
    m_isComplete = true;
    m_stream->announce(static_cast<std::size_t>(m_size));
}

Result<bool> Download::forward()
{
    if (hasClientLeft())
        return fail(ErrorCode::Conflict, userText("backup.clientLeft", u"The client ended the download."_s));
    const std::lock_guard lock(m_mutex);
    if (!m_isComplete && !m_proxyPatience.hasExpired())
        return false;
    m_stream->announce({});
    if (const qint64 left = m_size - 1 - m_sent; left > 0 && !m_stream->isFull()) {
        const QByteArray chunk = m_buffer.seek(m_sent) ? m_buffer.read(std::min(downloadChunkBytes, left)) : QByteArray();
        TRY(requireBuffer(!chunk.isEmpty()));
        m_stream->write(chunk.toStdString());
        m_sent += chunk.size();
    }
    return m_isComplete && m_sent >= m_size - 1;
}

void Download::finish()
{
    const std::lock_guard lock(m_mutex);
    m_stream->write(std::exchange(m_lastByte, {}));
    m_stream->finish();
}

void Download::abort(const Error &error)
{
    m_stream->announce(tl::unexpected(error));
    m_stream->breakOff();
}

} // namespace mdash
