#pragma once

#include "base/network.h"
#include "features/signin/accounts/claimreader.h"
#include "features/signin/settings/methodsettings.h"
#include "platform/http/request.h"

namespace mdash {

/// Reads the headers of `[auth.proxy]`. Thread-safe.
class AuthProxy
{
public:
    explicit AuthProxy(MethodSettings settings);

    [[nodiscard]] const MethodSettings &settings() const { return m_settings; }
    /// False while the method is not usable.
    [[nodiscard]] bool isPresent(const Request &request) const { return m_isUsable && request.hasHeader(m_userHeader); }
    /// Only the TCP peer counts. A load balancer passes on whatever a client sends.
    [[nodiscard]] Result<void> checkPeer(const Request &request) const;
    /// The subject stays empty if the header is.
    [[nodiscard]] Result<void> read(const Request &request, OrgId defaultOrg, ExternalUser &user) const;
    void strip(Request &request) const;

private:
    Result<QString> valueOf(const Request &request, const std::string &header) const;
    [[nodiscard]] QStringList groupsIn(QString header) const;

    const MethodSettings m_settings;
    const bool m_isEnabled = m_settings.boolean("enabled"), m_isUsable = m_settings.isUsable();
    const std::string m_userHeader = m_settings.text("header_name").toLower().toStdString();
    std::map<QString, std::string> m_headers; // by field, both in lower case; the field "user" is `header_name`
    std::vector<Network> m_whitelist;
};

} // namespace mdash
