#pragma once

#include "simulator/users.h"

namespace mdash::simulator {

/// Checks that a delivery is neither a repetition nor false. A fault pays for one duplicate of a notification for each case of the delivery
/// guarantee that it causes.
class DuplicateCheck
{
public:
    DuplicateCheck(World &world, const Users &users) : m_world(world), m_users(users) {}

    void add(const Delivery &delivery);
    /// Call every second.
    void step();

private:
    /// Numbered as in docs/operate/failures.md.
    enum class Case { Unanswered = 1, Unrecorded, LostCommits, SenderFailed, Separated, WrittenBackLate, WrongClock };
    struct Excuse
    {
        Case reason;
        const Fault *fault;
        const Delivery *original;
        friend auto operator<=>(const Excuse &, const Excuse &) = default;
    };
    struct Alert
    {
        int episode = 0; // the newest that has fired
        std::map<std::pair<int, bool>, std::vector<const Delivery *>> deliveries; // by episode and status
        std::vector<Excuse> conflicts; // for one correction each
        const Delivery *last = nullptr;
    };

    [[nodiscard]] int episodeOf(const Delivery &delivery) const;
    [[nodiscard]] std::optional<Excuse> ignoranceOf(const Delivery &earlier, const Delivery &delivery) const;
    [[nodiscard]] std::vector<Excuse> excusesFor(const Delivery &duplicate, const std::vector<const Delivery *> &earlier) const;
    [[nodiscard]] bool replacesNotification(const Delivery &duplicate, const Delivery &last) const;
    void checkDuplicate(const Delivery &duplicate, const std::vector<const Delivery *> &earlier);
    void checkResolution(const Delivery &delivery, const Signal &signal, int episode);

    World &m_world;
    const Users &m_users;
    std::map<QString, Alert> m_alerts;
    std::set<Excuse> m_spent;
    int m_outages = 1; // rises when a node has left outage mode, or is in it after the last outage was resolved
    bool m_isOutageResolved = false;
    std::set<int> m_onCopy;
};

} // namespace mdash::simulator
