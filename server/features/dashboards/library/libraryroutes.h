#pragma once

#include "features/dashboards/library/libraryservice.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/library-elements.
class LibraryRoutes
{
public:
    explicit LibraryRoutes(LibraryService &library) : m_library(library) {}
    void declare(Router &router);

private:
    Result<Response> search(const Request &request, const Principal &caller);
    Result<Response> read(const Request &request, const Principal &caller);
    Result<Response> named(const Request &request, const Principal &caller);
    Result<Response> connections(const Request &request, const Principal &caller);
    Result<Response> save(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);

    LibraryService &m_library;
};

} // namespace mdash
