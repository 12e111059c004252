#pragma once

#include "base/clock.h"
#include "platform/work/worklabel.h"

#include <optional>

namespace mdash {

/// A report that the signal handler has written, and what it says.
struct Crash
{
    /// Empty unless @p text has at least the lines up to the signal.
    [[nodiscard]] static std::optional<Crash> parse(const QString &text);

    /// The text without its backtrace. It parses to the same.
    [[nodiscard]] QString head() const;
    /// One sentence.
    [[nodiscard]] UserText cause() const;

    QString text, id, node, version, signal, origin;
    TimePoint at; // by this node's clock
    std::optional<WorkLabel> work{}; // of the faulting thread
    bool isLifted = false; // by an administrator or by saving, so it counts towards no refusal
    bool isOwn = false; // this node must publish it
};

} // namespace mdash
