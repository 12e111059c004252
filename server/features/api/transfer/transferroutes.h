#pragma once

#include "features/api/transfer/contentimport.h"
#include "platform/http/router.h"

namespace mdash {

class TransferRoutes
{
public:
    explicit TransferRoutes(const TransferDependencies &deps) : m_deps(deps) {}
    void declare(Router &router);

private:
    Result<Response> exportSelection(const Request &request, const Principal &caller);
    Result<Response> import(ImportMode mode, const Request &request, const Principal &caller);

    const TransferDependencies m_deps;
};

} // namespace mdash
