#pragma once

#include "features/alerting/import/alertimportservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/alerting/import`. One per worker.
class AlertImportRoutes
{
public:
    static constexpr std::size_t bodyLimit = 16_MiB;

    explicit AlertImportRoutes(AlertImportService &service) : m_service(service) {}
    void declare(Router &router);
    [[nodiscard]] static Result<AlertImportRequest> read(const Request &request);

private:
    Reply post(const Request &request, const Principal &caller);

    AlertImportService &m_service;
};

} // namespace mdash
