#pragma once

#include "model/principal.h"
#include "platform/config/settings.h"

namespace mdash {

/// Applies `[auth.anonymous] hide_version`. The default caller is a visitor who is not signed in.
class VersionVisibility
{
public:
    VersionVisibility() = default;
    explicit VersionVisibility(const Settings &settings)
        : m_isHidden(settings.boolean(QStringLiteral("auth.anonymous"), QStringLiteral("hide_version")))
    {}

    [[nodiscard]] bool isHiddenFrom(const Principal &caller) const
    {
        return m_isHidden && (!caller.isSignedIn() || caller.kind == Principal::Kind::Anonymous);
    }
    /// Returns @p version, or an empty string if it is hidden.
    [[nodiscard]] std::string shown(const std::string &version, const Principal &caller = {}) const
    {
        return isHiddenFrom(caller) ? std::string() : version;
    }

private:
    bool m_isHidden = false;
};

} // namespace mdash
