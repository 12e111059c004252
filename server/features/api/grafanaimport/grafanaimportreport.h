#pragma once

#include <QString>

#include <vector>

namespace mdash {

struct TakeoverOptions
{
    bool applies = false; // else nothing is written
    bool activatesRules = false;
    bool leavesSecrets = false;
};

struct TakeoverCount
{
    QString kind;
    qint64 added = 0, present = 0, leftOut = 0;
};

/// Something that was not taken over, or not as it was.
struct TakeoverNote
{
    QString organisation; // its name there; empty for what belongs to none
    QString kind, name;
    bool isLeftOut = false;
    QString reason;
};

struct TakeoverReport
{
    bool applied = false; // writing has begun
    bool isComplete = false;
    std::vector<TakeoverCount> counts;
    qint64 contactPoints = 0, policies = 0, muteTimings = 0, templates = 0; // that are here as there, also if they were before
    std::vector<TakeoverNote> notes;
};

[[nodiscard]] QString takeoverReportText(const TakeoverReport &report);
[[nodiscard]] QString takeoverReportJson(const TakeoverReport &report);

} // namespace mdash
