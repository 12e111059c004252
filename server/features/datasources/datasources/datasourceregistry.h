#pragma once

#include "base/error.h"
#include "base/id.h"
#include "base/secret.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace mdash {

/// A data source with its decrypted secrets, as a query needs it. Never leaves the server, never logged.
struct DataSourceSettings
{
    static constexpr qint64 unsaved = -1; // the version of settings that are only tested

    DataSourceId id;
    OrgId orgId;
    std::string uid;
    std::string type; // "prometheus", "testdata", …
    std::string name;
    std::string url;
    std::string user;
    std::string database;
    bool basicAuth = false;
    std::string basicAuthUser;
    bool withCredentials = false;
    std::string jsonData = "{}";
    std::map<std::string, Secret> secureJsonData;
    qint64 version = 0;
    bool forwardsOAuth = false; // jsonData.oauthPassThru
    std::vector<std::string> replicas{}; // further URLs; see queries/replicamonitor.h
    std::size_t replica = 0; // in the copy for one of them: its position, counting `url` as 0
    // Set only in the copy for one caller, which is never cached. See queries/tokenforwarding.h.
    SessionId session{};
    Secret accessToken{}, idToken{};

    std::shared_ptr<const DataSourceSettings> serviceMapSource{}; // the one that jsonData.serviceMap names, if it exists
};

/// Names a data source. The first member that is set decides; none of them means the organisation's default.
struct DataSourceRef
{
    DataSourceId id;
    std::string uid;
};

/// Finds the data sources of an organisation with their opened secrets. One per worker, on its thread.
class DataSourceRegistry
{
public:
    using Settings = std::shared_ptr<const DataSourceSettings>;
    virtual ~DataSourceRegistry() = default;
    /// nullptr if the organisation has none of that name.
    [[nodiscard]] virtual Result<Settings> find(OrgId orgId, const DataSourceRef &ref) = 0;
};

} // namespace mdash
