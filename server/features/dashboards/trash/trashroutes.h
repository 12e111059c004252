#pragma once

#include "features/dashboards/trash/trashservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/trash`: deleted folders and dashboards, by id. One per worker.
class TrashRoutes
{
public:
    TrashRoutes(TrashListService &list, TrashService &trash) : m_list(list), m_trash(trash) {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> preview(ContentKind kind, const Request &request, const Principal &caller);
    Result<Response> restore(ContentKind kind, const Request &request, const Principal &caller);
    Result<Response> remove(ContentKind kind, const Request &request, const Principal &caller);
    Result<Response> responseOf(OrgId orgId, const Result<std::vector<TrashItem>> &items);

    TrashListService &m_list;
    TrashService &m_trash;
};

} // namespace mdash
