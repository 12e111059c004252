#pragma once

#include "features/datasources/correlations/correlationsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/datasources/…/correlations.
class CorrelationsRoutes
{
public:
    explicit CorrelationsRoutes(CorrelationsService &correlations) : m_correlations(correlations) {}
    void declare(Router &router);

private:
    Result<Response> listAll(const Request &request, const Principal &caller);
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> read(const Request &request, const Principal &caller);
    Result<Response> create(const Request &request, const Principal &caller);
    Result<Response> change(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);

    CorrelationsService &m_correlations;
};

} // namespace mdash
