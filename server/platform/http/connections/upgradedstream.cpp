#include "platform/http/connections/upgradedstream.h"

namespace mdash {

namespace asio = boost::asio;
using boost::system::error_code;

void UpgradedStream::later(Done done, error_code error, std::size_t bytes)
{
    asio::post(m_io, [done = std::move(done), error, bytes] { done(error, bytes); });
}

void UpgradedStream::beginRead(asio::mutable_buffer into, Done done)
{
    const std::size_t bytes = m_connection ? m_connection->take(static_cast<char *>(into.data()), into.size()) : 0;
    if (!m_connection)
        return later(std::move(done), asio::error::operation_aborted, 0);
    if (bytes > 0 || into.size() == 0)
        return later(std::move(done), {}, bytes);
    m_into = into;
    m_onRead = std::move(done);
}

void UpgradedStream::onBytes()
{
    if (!m_onRead || !m_connection)
        return;
    if (const std::size_t bytes = m_connection->take(static_cast<char *>(m_into.data()), m_into.size()))
        std::exchange(m_onRead, nullptr)({}, bytes);
}

void UpgradedStream::beginWrite(const Transport::Pieces &pieces, Done done)
{
    const std::size_t size = asio::buffer_size(pieces);
    const auto written = m_connection ? m_connection->write(pieces) : Transport::Write::Failed;
    if (written == Transport::Write::Done)
        return later(std::move(done), {}, size);
    if (written == Transport::Write::Failed)
        return later(std::move(done), asio::error::operation_aborted, 0);
    m_writing = size;
    m_onWritten = std::move(done);
}

void UpgradedStream::onWritten(bool isGood)
{
    if (!m_onWritten)
        return;
    const error_code error = isGood ? error_code() : error_code(asio::error::operation_aborted);
    std::exchange(m_onWritten, nullptr)(error, isGood ? m_writing : 0);
}

void UpgradedStream::onEnded()
{
    m_connection.reset();
    for (Done *done : {&m_onRead, &m_onWritten}) {
        if (*done)
            later(std::exchange(*done, nullptr), asio::error::operation_aborted, 0);
    }
}

void UpgradedStream::finish()
{
    if (m_connection)
        m_connection->finish();
}

void UpgradedStream::abort()
{
    if (const auto connection = m_connection)
        connection->abort();
}

} // namespace mdash
