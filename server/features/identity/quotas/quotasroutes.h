#pragma once

#include "features/identity/quotas/quotasservice.h"
#include "platform/http/router.h"

namespace mdash {

/// Quotas of organisations and users.
class QuotasRoutes
{
public:
    explicit QuotasRoutes(QuotasService &quotas) : m_quotas(quotas) {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> setLimit(const Request &request, const Principal &caller);

    QuotasService &m_quotas;
};

} // namespace mdash
