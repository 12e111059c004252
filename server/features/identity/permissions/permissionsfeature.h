#pragma once

#include "features/permissions/permissionsservice.h"
#include "features/permissions/roleauthorizer.h"
#include "features/quotas/quotasfeature.h"

namespace mdash {

struct PermissionsWorker
{
    using Needs = Uses<QuotasWorker>;
    PermissionsWorker(WorkerBase &worker, Needs needs)
        : store(worker.database),
          service(store, worker.node.settings->boolean(QStringLiteral("users"), QStringLiteral("editors_can_admin")),
                  worker.node.settings->boolean(QStringLiteral("users"), QStringLiteral("viewers_can_edit"))),
          roleAuthorizer(service, needs.get<QuotasWorker>().service)
    {}
    [[nodiscard]] Authorizer &authorizer() { return roleAuthorizer; }

    PermissionsStore store;
    PermissionsService service;
    RoleAuthorizer roleAuthorizer;
};

} // namespace mdash
