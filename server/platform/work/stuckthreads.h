#pragma once

#include "platform/work/worklabel.h"

#include <chrono>
#include <optional>

namespace mdash {

// Finds threads that are stuck in a computation. Only CPU time counts, so a thread that waits, or is not scheduled, is never stuck.

/// Watches this thread until it ends. Further calls do nothing. @p name must be a literal.
void watchThisThread(const char *name);
/// Call in each round of a thread's loop.
void noteThreadProgress();
/// Called by Work.
void noteThreadLabel(const WorkLabelPtr &label);
/// The name and work of a watched thread that has used more than @p limit without progress. Call it regularly: the time counts from the
/// first call after the thread's last progress.
[[nodiscard]] std::optional<QString> findStuckThread(std::chrono::milliseconds limit);

} // namespace mdash
