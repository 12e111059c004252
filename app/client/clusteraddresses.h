#pragma once

#include <QHash>
#include <QStringList>
#include <QUrl>

#include <optional>

namespace mdash::console {

/// The addresses of one cluster: which of them may receive credentials, and which are load balancers.
class ClusterAddresses
{
public:
    /// Starts over with the addresses that the user entered. Keeps the decision about plain HTTP, and the earlier load balancer.
    void reset(const QList<QUrl> &entered);
    /// Sets the addresses that the nodes advertise. If they add nothing to the entered ones, the previous ones are kept.
    void setAdvertised(const QStringList &addresses);
    /// @p address may be empty.
    void setPublicUrl(const QString &address) { m_publicUrl = parse(address); }
    /// An address at which nodes take turns is a load balancer. This needs neither a public URL nor the permission to list the nodes.
    void recordResponder(const QUrl &address, const QString &nodeName);
    /// Sets the load balancer of an earlier run, which may be down now. It counts only if it is an entered address.
    void setEarlierBalancer(const QUrl &address) { m_earlierBalancer = address; }
    void allowPlainHttp(std::optional<bool> isAllowed) { m_allowsPlainHttp = isAllowed; }

    /// Empty until the user has decided.
    [[nodiscard]] std::optional<bool> allowsPlainHttp() const { return m_allowsPlainHttp; }
    /// Empty if @p address is invalid or names no host in particular.
    [[nodiscard]] QUrl parse(const QString &address) const;
    [[nodiscard]] const QList<QUrl> &entered() const { return m_entered; }
    [[nodiscard]] const QList<QUrl> &advertised() const { return m_advertised; }
    /// The addresses that may receive credentials, starting with the entered ones.
    [[nodiscard]] QList<QUrl> usable() const;
    /// Whether @p node gets no credentials, because the user has not allowed plain HTTP.
    [[nodiscard]] bool isWithheld(const QUrl &node) const { return needsPermission(node) && m_allowsPlainHttp != true; }
    /// Whether the decision about plain HTTP affects any node.
    [[nodiscard]] bool hasPlainHttpNodes() const;
    [[nodiscard]] bool isBalancer(const QUrl &address) const;
    /// The first entered address that is a load balancer, or else the public URL. Empty if no load balancer is known.
    [[nodiscard]] QUrl balancer() const;

private:
    struct Responders
    {
        QStringList names; // in the order of their first response
        bool takeTurns = false;
    };

    [[nodiscard]] bool needsPermission(const QUrl &node) const;

    QList<QUrl> m_entered, m_advertised;
    QUrl m_publicUrl, m_earlierBalancer;
    QHash<QUrl, Responders> m_responders;
    std::optional<bool> m_allowsPlainHttp;
};

} // namespace mdash::console
