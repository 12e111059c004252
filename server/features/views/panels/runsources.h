#pragma once

#include "features/datasources/queries/tokenforwarding.h"
#include "features/views/panels/panelsources.h"

#include <map>

namespace mdash {

/// A data source that can be asked.
struct AskableSource
{
    std::shared_ptr<const DataSourceSettings> settings;
    DataSourceBackend *backend = nullptr;
};

/// The data sources that one request asks, each read once. On the worker's thread.
class RunSources
{
public:
    RunSources(PanelSources &sources, const Principal &caller)
        : m_sources(sources), m_orgId(caller.orgId), m_session(forwardedSessionOf(caller))
    {}

    /// Fails with NotFound, or with NotImplemented and messageId "panels.unsupportedSource" if nobody can ask its type.
    [[nodiscard]] Result<AskableSource> find(const std::string &uid);
    /// Whether one of those found so far receives the identity of the caller.
    [[nodiscard]] bool forwardsIdentity() const;

private:
    PanelSources &m_sources;
    OrgId m_orgId;
    SessionId m_session;
    std::map<std::string, Result<AskableSource>> m_found; // by uid
};

} // namespace mdash
