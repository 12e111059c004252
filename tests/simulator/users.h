#pragma once

#include "simulator/world.h"

namespace mdash::simulator {

struct Services;

/// A program that posts an alert, and a user who silences a rule before it fires. Each tries one node after the other.
class Users
{
public:
    explicit Users(World &world) : m_world(world) {}

    /// Call every second.
    void step();

    struct Silence
    {
        Millis at;
        int value; // of the signal
        int node;
        bool isOnCopy;
        Millis storedAt = Millis::max(); // when a node first used the database afterwards
    };
    std::vector<Silence> silences;
    int postedValue = 0; // the last that a node has accepted
    bool isPostAccepted = false; // the last one
    /// The latest date that a node whose clock is ahead of the database's has given to a post, in the world's time.
    Millis misdatedUntil{0};

private:
    void postAlert(const Signal &signal);
    void silence(const Signal &signal, std::size_t change);

    World &m_world;
    Millis m_postsAt{0};
};

} // namespace mdash::simulator
