#pragma once

namespace mdash {

/// The cluster's compatibility switch. It covers the labels and defaults of alerting that schema release 3 changed, which
/// docs/reference/compatibility-switches.md lists.
enum class Behaviour {
    Current, // default for a new database
    Legacy, // for a database created by an earlier release, until a server administrator changes it
};

} // namespace mdash
