#pragma once

#include "features/identity/people/user.h"

#include <string>

namespace mdash {

/// A message of the channel grafana/dashboard/uid/<uid>, and of those about all dashboards.
struct DashboardNews
{
    enum class Action { Saved, Deleted, EditingStarted, EditingEnded };

    QString uid;
    Action action = Action::Saved;
    User user{};          // who did it; id 0 if nobody knows
    QString sessionId{};  // by which a browser knows what it said itself
    QString message{};    // of a save
    int version = 0;      // that was saved
    qint64 timestamp = 0; // database ms; 0: not said
    QString title{}, node{}; // in channels about all dashboards; the node is the editor's

    [[nodiscard]] std::string json() const;
};

} // namespace mdash
