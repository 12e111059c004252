#pragma once

#include "api/codec/described.h"

namespace mdash {

// GET /api/cluster/restart/plan: what a restart would change, and whether it is safe.

/// Secrets are masked, so both values can be equal.
struct PlannedSetting
{
    QString name, before, after;
};
template<>
inline constexpr auto members<PlannedSetting> =
    MemberList{member("name", &PlannedSetting::name), member("before", &PlannedSetting::before), member("after", &PlannedSetting::after)};

struct PlannedProgram
{
    QString path, version, commit;
    friend bool operator==(const PlannedProgram &, const PlannedProgram &) = default;
};
template<>
inline constexpr auto members<PlannedProgram> = MemberList{
    member("path", &PlannedProgram::path), member("version", &PlannedProgram::version), member("commit", &PlannedProgram::commit)};

struct NodeRestartPlan
{
    QString nodeId, name;
    std::optional<PlannedProgram> running{}, installed{}; // absent if unknown
    std::vector<PlannedSetting> settings{}; // that would change
    QStringList findings{}; // of check-config
    UserTextList notes{};
    UserTextList risks{}; // each needs a confirmation
    UserText refusal{}; // why the node cannot be restarted
    QString publicUrl{}; // set if the node responds there, as it then must after its restart
    QString digest{}; // of the installed program and its settings
    int addedConnections = 0; // to the database; negative if it needs fewer
};
template<>
inline constexpr auto members<NodeRestartPlan> =
    MemberList{member("nodeId", &NodeRestartPlan::nodeId),     member("name", &NodeRestartPlan::name),
               member("running", &NodeRestartPlan::running),   member("installed", &NodeRestartPlan::installed),
               member("settings", &NodeRestartPlan::settings), member("findings", &NodeRestartPlan::findings),
               member("notes", &NodeRestartPlan::notes),       member("risks", &NodeRestartPlan::risks),
               sparse("refusal", &NodeRestartPlan::refusal),   sparse("publicUrl", &NodeRestartPlan::publicUrl),
               sparse("digest", &NodeRestartPlan::digest),     sparse("addedConnections", &NodeRestartPlan::addedConnections)};

struct RestartPlan
{
    QString id; // changes with the nodes' programs, settings and risks
    std::vector<NodeRestartPlan> nodes; // in the order of their restarts
};
template<>
inline constexpr auto members<RestartPlan> = MemberList{member("id", &RestartPlan::id), member("nodes", &RestartPlan::nodes)};

/// POST /api/cluster/restart
struct RestartRequest
{
    QString plan; // the id of the plan that the caller confirms
};
template<>
inline constexpr auto members<RestartRequest> = MemberList{sparse("plan", &RestartRequest::plan)};

} // namespace mdash
