#include "features/views/panels/runsources.h"

#include "features/datasources/queries/tokenforwarding.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

bool RunSources::forwardsIdentity() const
{
    return std::ranges::any_of(m_found, [](const auto &found) { return found.second && found.second->settings->forwardsOAuth; });
}

Result<AskableSource> RunSources::find(const std::string &uid)
{
    if (const auto known = m_found.find(uid); known != m_found.end())
        return known->second;
    const auto read = [&]() -> Result<AskableSource> {
        auto settings = m_sources.settings(m_orgId, uid);
        if (!settings)
            return tl::unexpected(settings.error());
        DataSourceBackend *backend = m_sources.backend((*settings)->type);
        if (!backend) {
            return fail(
                ErrorCode::NotImplemented,
                userText("panels.dataSourceUnsupported", u"This version cannot query data sources of type %1."_s, (*settings)->type),
                u"panels.unsupportedSource"_s);
        }
        return AskableSource{forSession(std::move(*settings), m_session), backend};
    };
    return m_found.emplace(uid, read()).first->second;
}

} // namespace mdash
