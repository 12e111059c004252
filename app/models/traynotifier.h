#pragma once

#include "client/lookout.h"
#include "models/keyedmodel.h"

#include <map>

namespace mdash::console {

struct Ring
{
    State state = State::Down; // Ok: it is over
    QString title, text;
};

/// A few words, such as "No node responds".
[[nodiscard]] QString troubleText(Trouble trouble);

/// Decides when to ring: once when two looks in a row find the same trouble, and once when it is over. When several clusters are
/// watched and all vanish at once, it rings once, for this machine's network.
class Alarms
{
    Q_DECLARE_TR_FUNCTIONS(Alarms)

public:
    /// @p sightings: of all clusters that are watched.
    [[nodiscard]] std::vector<Ring> judge(const std::vector<Sighting> &sightings);
    /// What has rung and is not over.
    [[nodiscard]] std::vector<Ring> standing() const;

private:
    struct Known
    {
        Trouble seen = Trouble::None, rung = Trouble::None;
        Ring ring;
    };

    [[nodiscard]] bool isNetworkLost(const std::vector<Sighting> &sightings);
    [[nodiscard]] static Ring networkRing();

    std::map<QString, Known> m_known; // by id
    bool m_isNetworkLost = false;
};

} // namespace mdash::console
