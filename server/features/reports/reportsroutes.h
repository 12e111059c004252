#pragma once

#include "features/reports/reportsservice.h"
#include "platform/feature/nodebase.h"
#include "platform/http/router.h"

namespace mdash {

class ReportsRoutes
{
public:
    ReportsRoutes(ReportsService &reports, LicenceService &licences, const NodeBase &node)
        : m_reports(reports), m_licences(licences), m_node(node)
    {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> read(const Request &request, const Principal &caller);
    Result<Response> history(const Request &request, const Principal &caller);
    Result<Response> status(const Request &request, const Principal &caller);
    Result<Response> create(const Request &request, const Principal &caller);
    Result<Response> update(const Request &request, const Principal &caller);
    Result<Response> setState(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    Result<Response> send(const Request &request, const Principal &caller);
    Result<Response> rejectBranding(const Request &request, const Principal &caller);
    Result<Response> rejectTestMail(const Request &request, const Principal &caller);

    ReportsService &m_reports;
    LicenceService &m_licences;
    const NodeBase &m_node;
};

} // namespace mdash
