#pragma once

#include "features/identity/people/listpage.h"
#include "platform/http/paging.h"

namespace mdash {

[[nodiscard]] inline ListFilter listFilterOf(const Request &request, const Paging &paging)
{
    return {request.query("query").value_or(QString()), paging.offset(), paging.perPage};
}

/// Reads the parameters `query`, `limit` and `page`. Without a limit, the whole list is returned.
[[nodiscard]] inline ListFilter listFilterOf(const Request &request)
{
    const qint64 limit = request.queryInteger("limit", 0);
    return listFilterOf(request, limit > 0 ? Paging::of(request, limit, Paging::unlimited) : Paging{1, Paging::unlimited});
}

} // namespace mdash
