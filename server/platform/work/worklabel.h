#pragma once

#include "base/usertext.h"

#include <array>
#include <memory>
#include <string>

namespace mdash {

enum class WorkKind {
    Request, // object: the route's pattern; variant: set once a viewer is authenticated, and only then can it be refused
    Panel, // object: the dashboard's UID; part: the panel's id, or empty for the variables and the layout
    Preview, // as Panel, of a dashboard that is not stored
    Image, // object: the UID of the rule whose notifications show it
    Report, // object: its id
    Rule, // object: its UID; part: set for a query, which other rules may share. Only for scheduled evaluations
    Group, // object: the id of an alert group
    Notification, // object: the integration's UID
    DefaultNotification, // the same without the user's templates; part: the group's id
    Job, // object: its name
};

/// In the order of WorkKind. Stored in crash reports.
inline constexpr auto workKindNames = std::to_array<std::string_view>(
    {"request", "panel", "preview", "image", "report", "rule", "group", "notification", "default-notification", "job"});

/// What a thread is working on. It goes into logs and crash reports, so it holds only ids, and never a secret or a result.
struct WorkLabel
{
    WorkKind kind = WorkKind::Job;
    qint64 orgId = 0;
    std::string object{}, part{};
    qint64 version = 0; // of the object
    std::string variant{}; // a hash of whatever else determines the work
    std::string caller{}; // such as "user:5" or "report:2"
    bool isForViewer = false; // it shows data on demand, so it gets only a share of the workers

    [[nodiscard]] std::string_view kindName() const { return workKindNames[static_cast<std::size_t>(kind)]; }
    /// Such as "alert rule abc (version 3) in organisation 1".
    [[nodiscard]] UserText description() const;

    friend auto operator<=>(const WorkLabel &, const WorkLabel &) = default;
};

using WorkLabelPtr = std::shared_ptr<const WorkLabel>;

[[nodiscard]] WorkLabelPtr makeLabel(WorkLabel label);
/// Stands in a label for a long or secret @p text. It is too short to reveal it, and equal on all nodes of one version.
[[nodiscard]] std::string shortHashOf(std::string_view text);

} // namespace mdash
