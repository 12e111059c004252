#pragma once

#include "features/identity/permissions/permissionsservice.h"
#include "features/identity/permissions/roleauthorizer.h"
#include "features/identity/quotas/quotasfeature.h"

namespace mdash {

struct PermissionsWorker final : WorkerPart
{
    using Dependencies = Uses<QuotasWorker>;
    PermissionsWorker(WorkerBase &worker, Dependencies deps)
        : store(worker.database),
          service(store, worker.node.settings->boolean(QStringLiteral("users"), QStringLiteral("editors_can_admin")),
                  worker.node.settings->boolean(QStringLiteral("users"), QStringLiteral("viewers_can_edit"))),
          roleAuthorizer(service, deps.get<QuotasWorker>().service)
    {}
    [[nodiscard]] Authorizer &authorizer() { return roleAuthorizer; }
    void declareReferences(References &references) override;

    PermissionsStore store;
    PermissionsService service;
    RoleAuthorizer roleAuthorizer;
};

} // namespace mdash
