#pragma once

namespace mdash {

/// The cluster's compatibility switch. It covers the labels and defaults of alerting that schema release 3 changed, which
/// docs/alert-rules.md lists.
enum class Behaviour {
    Current, // of a new database
    Legacy, // of a database that an earlier release created, until a server administrator changes it
};

} // namespace mdash
