#pragma once

#include "features/signin/settings/signinsettingsfeature.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/v1/sso-settings. Reads come from the database, so every node returns a change at once.
class SsoSettingsWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<SignInSettingsNode, SignInSettingsWorker>;
    SsoSettingsWorker(WorkerBase &worker, Dependencies deps)
        : m_file(*worker.node.settings), m_database(worker.database), m_node(deps.get<SignInSettingsNode>()),
          m_store(deps.get<SignInSettingsWorker>().store)
    {}
    void declare(Router &router) override;

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> put(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    [[nodiscard]] Result<QString> editable(const QString &provider) const;
    Response applied();

    const Settings &m_file;
    Database &m_database;
    SignInSettingsNode &m_node;
    SignInSettingsStore &m_store;
};

} // namespace mdash
