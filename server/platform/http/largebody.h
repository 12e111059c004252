#pragma once

#include "platform/http/response.h"

#include <QByteArray>
#include <list>

namespace mdash {

/// A JSON response that may have hundreds of megabytes. It waits compressed, and is expanded as fast as the client reads it. A small one
/// stays an ordinary response.
class LargeBody
{
public:
    /// The end of the body, to append to.
    std::string text;

    /// Call now and then. Moves `text` into a compressed part if it is longer than @p limit.
    void compact(std::size_t limit = 8u << 20);
    void append(LargeBody other);
    [[nodiscard]] Response takeResponse(int status = 200);

private:
    std::list<QByteArray> m_parts;
    std::size_t m_bytes = 0; // of the parts when expanded
};

} // namespace mdash
