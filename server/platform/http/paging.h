#pragma once

#include "platform/http/request.h"

#include <algorithm>

namespace mdash {

/// `page` (from 1) and `perpage` of a list, as docs/reference/http-api.md says: what is missing, unreadable or below 1 is the default.
struct Paging
{
    static constexpr qint64 most = 5'000;
    static constexpr qint64 unlimited = 1'000'000'000; // more than there will ever be, and offset() still fits

    qint64 page = 1;
    qint64 perPage = 1'000;

    [[nodiscard]] qint64 offset() const { return (page - 1) * perPage; }

    [[nodiscard]] static Paging of(const Request &request)
    {
        return of(request, request.queryInteger("perpage", request.queryInteger("perPage", 0)), most);
    }

    /// For lists that call the size of a page otherwise: @p wanted, but not above @p greatest.
    [[nodiscard]] static Paging of(const Request &request, qint64 wanted, qint64 greatest)
    {
        Paging paging;
        paging.page = std::clamp<qint64>(request.queryInteger("page", 1), 1, unlimited);
        if (wanted >= 1)
            paging.perPage = std::min(wanted, greatest);
        return paging;
    }
};

} // namespace mdash
