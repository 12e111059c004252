#include "platform/http/largebody.h"

#include "platform/work/bodystream.h"

namespace mdash {

void LargeBody::compact(std::size_t limit)
{
    constexpr std::size_t partBytes = 1u << 20;
    constexpr int fastest = 1;
    if (text.size() <= limit)
        return;
    for (std::size_t at = 0; at < text.size(); at += partBytes) {
        const auto size = static_cast<qsizetype>(std::min(partBytes, text.size() - at));
        m_parts.emplace_back(qCompress(QByteArray::fromRawData(text.data() + at, size), fastest)).squeeze();
    }
    m_bytes += std::exchange(text, {}).size();
}

void LargeBody::append(LargeBody other)
{
    if (!other.m_parts.empty())
        compact(0);
    m_parts.splice(m_parts.end(), other.m_parts);
    m_bytes += other.m_bytes;
    text += other.text;
    compact();
}

Response LargeBody::takeResponse(int status)
{
    if (m_parts.empty())
        return Response::json(std::move(text), status);
    compact(0);
    const auto stream = std::make_shared<BodyStream>();
    stream->holdHead();
    stream->announce(m_bytes);
    const auto writeNext = [to = stream.get(), parts = std::make_shared<std::list<QByteArray>>(std::move(m_parts))] {
        if (parts->empty())
            return to->finish();
        std::string bytes = qUncompress(parts->front()).toStdString();
        parts->pop_front();
        to->write(std::move(bytes));
    };
    writeNext();
    stream->onDrained(writeNext);
    Response response = Response::stream(stream, "application/json");
    response.status = status;
    return response;
}

} // namespace mdash
