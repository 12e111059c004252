#pragma once

#include "base/error.h"

namespace mdash {

/// The panels of a report that lack some or all of their data. A failed variable counts too, because it decides what the panels show.
struct FailedPanels
{
    QStringList names; // panel titles, and variables as `$name`
    QString firstError;
    bool mayRecover = false; // false if all of them need something that is not supported

    [[nodiscard]] bool isEmpty() const { return names.isEmpty(); }
    /// The first few names, and the number of the others.
    [[nodiscard]] QString shortList() const;
    /// The message for the report's history.
    [[nodiscard]] UserText summary() const;
};

/// Reads the @p lines of a dashboard view.
[[nodiscard]] Result<FailedPanels> failedPanelsIn(std::string_view lines);

} // namespace mdash
