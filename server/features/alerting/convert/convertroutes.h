#pragma once

#include "features/alerting/convert/convertservice.h"
#include "platform/http/router.h"

namespace mdash {

class Settings;

/// /api/convert: the ruler APIs of Mimir and Cortex, which mimirtool and cortextool use.
class ConvertRoutes
{
public:
    ConvertRoutes(ConvertService &service, const Settings &settings);
    void declare(Router &router);

private:
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> post(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);

    ConvertService &m_service;
    ConversionOptions m_defaults;
};

} // namespace mdash
