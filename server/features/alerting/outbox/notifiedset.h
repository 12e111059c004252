#pragma once

#include "features/alerting/states/alertinstance.h"

#include <QByteArray>

#include <map>

namespace mdash {

/// The same on each node: told sets name instances by it.
[[nodiscard]] quint64 toldHashOf(const QString &ruleUid, std::string_view labelsHash);
[[nodiscard]] inline quint64 toldHashOf(const AlertInstance &instance)
{
    return toldHashOf(instance.ruleUid, instance.labelsHash);
}

/// The instances of a group that a receiver holds as firing, surely or maybe: after a message of which nobody knows whether it arrived
/// both can be true. As alert_told.told and alert_outbox.tells have it: sorted, 8 bytes of the hash and 1 byte.
class ToldSet
{
public:
    /// Bytes that are no such set give the entries before the damage.
    [[nodiscard]] static ToldSet fromBytes(QByteArrayView bytes);
    [[nodiscard]] QByteArray bytes() const;

    void add(quint64 instance, bool isSure) { m_sureness[instance] = isSure; }
    void remove(quint64 instance) { m_sureness.erase(instance); }
    /// Surely or maybe.
    [[nodiscard]] bool has(quint64 instance) const { return m_sureness.contains(instance); }
    [[nodiscard]] bool isSure(quint64 instance) const
    {
        const auto found = m_sureness.find(instance);
        return found != m_sureness.end() && found->second;
    }
    [[nodiscard]] bool isEmpty() const { return m_sureness.empty(); }
    [[nodiscard]] const std::map<quint64, bool> &entries() const { return m_sureness; }

    /// What the receiver holds if a message that would have told @p tells has arrived, or not: sure is what both say.
    [[nodiscard]] ToldSet doubtedBy(const ToldSet &tells) const;

    friend bool operator==(const ToldSet &, const ToldSet &) = default;

private:
    std::map<quint64, bool> m_sureness;
};

} // namespace mdash
