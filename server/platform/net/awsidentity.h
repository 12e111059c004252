#pragma once

#include "platform/net/awssignature.h"

#include <QDateTime>
#include <QMap>
#include <map>
#include <mutex>

namespace mdash {

class Settings;

/// The node's own AWS identity and the roles that it assumes, within what `[aws_identity]` allows for one purpose. Thread-safe.
class AwsIdentity
{
public:
    using OnKeys = std::function<void(const Result<AwsCredentials> &)>;

    /// The keys in `[aws_identity]` that list what is allowed.
    struct ListKeys
    {
        QString roles, orgIds, endpoints;
    };
    AwsIdentity(const Settings &settings, ListKeys keys);

    /// Calls @p done with the keys for @p request, at once or on the thread of @p egress, through which STS is asked.
    void findKeys(Egress &egress, const EgressRequest &request, const OnKeys &done);

private:
    struct Session
    {
        AwsCredentials keys;
        QDateTime renewAt, usableUntil; // invalid without keys
        std::vector<OnKeys> waiting; // not empty while STS is being asked
    };

    [[nodiscard]] Result<void> checkAllowed(const EgressRequest &request) const;
    void findOwnKeys(Egress &egress, const OnKeys &done);
    void assumeRole(Egress &egress, AwsCredentials caller, const AwsCredentials &wanted, const OnKeys &done);
    void askSts(Egress &egress, const std::string &action, EgressRequest request, const OnKeys &done);
    void finishSession(const QByteArray &key, const std::string &action, const Result<EgressResponse> &response);

    const ListKeys m_listKeys;
    const QStringList m_roles, m_orgIds, m_endpoints;
    const std::string m_stsEndpoint, m_stsRegion;
    const QMap<QString, QString> m_environment;

    std::mutex m_mutex;
    std::map<QByteArray, Session> m_sessions; // by the hash of the request and its keys
};

[[nodiscard]] std::shared_ptr<AwsIdentity> awsIdentityForDataSources(const Settings &settings);
[[nodiscard]] std::shared_ptr<AwsIdentity> awsIdentityForReceivers(const Settings &settings);

} // namespace mdash
