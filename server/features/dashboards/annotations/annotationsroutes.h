#pragma once

#include "features/dashboards/annotations/annotationsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/annotations.
class AnnotationsRoutes
{
public:
    explicit AnnotationsRoutes(AnnotationsService &annotations) : m_annotations(annotations) {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> tags(const Request &request, const Principal &caller);
    Result<Response> read(const Request &request, const Principal &caller);
    Result<Response> create(const Request &request, const Principal &caller);
    Result<Response> createAsGraphite(const Request &request, const Principal &caller);
    Result<Response> change(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    Result<Response> removeMany(const Request &request, const Principal &caller);

    AnnotationsService &m_annotations;
};

} // namespace mdash
