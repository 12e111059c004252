#pragma once

#include "features/alerting/states/alertinstance.h"

#include <QByteArray>

#include <map>

namespace mdash {

/// Identifies an instance in a NotifiedSet. The same on every node.
[[nodiscard]] quint64 instanceHashOf(const QString &ruleUid, std::string_view labelsHash);
[[nodiscard]] inline quint64 instanceHashOf(const AlertInstance &instance)
{
    return instanceHashOf(instance.ruleUid, instance.labelsHash);
}

/// The instances of a group that a receiver holds as firing. Each is confirmed, or unconfirmed after a notification with unknown delivery
/// status. Stored in alert_told.told and alert_outbox.tells as sorted entries of an 8-byte hash and a 1-byte flag.
class NotifiedSet
{
public:
    /// For corrupt input, returns the entries before the corruption.
    [[nodiscard]] static NotifiedSet fromBytes(QByteArrayView bytes);
    [[nodiscard]] QByteArray bytes() const;

    void add(quint64 instance, bool isConfirmed) { m_confirmed[instance] = isConfirmed; }
    void remove(quint64 instance) { m_confirmed.erase(instance); }
    /// Whether the instance is in the set, confirmed or not.
    [[nodiscard]] bool has(quint64 instance) const { return m_confirmed.contains(instance); }
    [[nodiscard]] bool isConfirmed(quint64 instance) const
    {
        const auto found = m_confirmed.find(instance);
        return found != m_confirmed.end() && found->second;
    }
    [[nodiscard]] bool isEmpty() const { return m_confirmed.empty(); }
    [[nodiscard]] const std::map<quint64, bool> &entries() const { return m_confirmed; }

    /// The set after a notification with the given set that may or may not have arrived. Only instances confirmed in both sets stay
    /// confirmed.
    [[nodiscard]] NotifiedSet mergeUnconfirmed(const NotifiedSet &notifiedSet) const;

    friend bool operator==(const NotifiedSet &, const NotifiedSet &) = default;

private:
    std::map<quint64, bool> m_confirmed;
};

} // namespace mdash
