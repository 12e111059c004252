#pragma once

#include "features/identity/people/versionvisibility.h"
#include "platform/http/router.h"

namespace mdash {

/// /api/plugins: what the node knows of panels and data sources, as clients look it up before they make one. All
/// are part of the program: nothing can be installed, switched off or set.
class PluginsRoutes
{
public:
    /// @p version is that of the program, and so of each.
    explicit PluginsRoutes(std::string version, VersionVisibility visibility = {}) : m_version(std::move(version)), m_visibility(visibility)
    {}
    void declare(Router &router);

private:
    [[nodiscard]] Result<Response> list(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> one(const Request &request, const Principal &caller);

    std::string m_version;
    VersionVisibility m_visibility;
};

} // namespace mdash
