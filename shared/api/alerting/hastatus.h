#pragma once

#include "api/cluster.h"
#include "api/problems.h"

// GET /api/alerting/ha-status: whether the organisation's notifications of a period were sent once. Times are epoch ms.

namespace mdash {

/// Each name is also a value of `state` in GET /api/alerting/notifications. `once` excludes those that follow, which can overlap.
struct HaFigures
{
    qint64 time = 0; // the beginning of the period
    qint64 due = 0, once = 0, repeated = 0, possiblyRepeated = 0, late = 0, undelivered = 0, pending = 0;
};
template<>
inline constexpr auto members<HaFigures> = MemberList{member("time", &HaFigures::time),
                                                      member("due", &HaFigures::due),
                                                      member("once", &HaFigures::once),
                                                      member("repeated", &HaFigures::repeated),
                                                      member("possiblyRepeated", &HaFigures::possiblyRepeated),
                                                      member("late", &HaFigures::late),
                                                      member("undelivered", &HaFigures::undelivered),
                                                      member("pending", &HaFigures::pending)};

struct HaNode
{
    QString name, state;
    qint64 rules = 0; // of all organisations, whose states it stores now
    qint64 sent = 0; // in the period
};
template<>
inline constexpr auto members<HaNode> = MemberList{member("name", &HaNode::name), member("state", &HaNode::state),
                                                   member("rules", &HaNode::rules), member("sent", &HaNode::sent)};

struct HaStatus
{
    qint64 from = 0, to = 0, step = 0;
    ProblemLevel level = ProblemLevel::Unknown;
    UserText summary{};
    UserTextList gaps{}; // why the record may be incomplete
    HaFigures total{};
    std::vector<HaFigures> steps{};
    // Only for those who may read the cluster:
    std::vector<EventReport> events{}; // node losses, failovers, outages and restores
    std::vector<HaNode> nodes{};
};
template<>
inline constexpr auto members<HaStatus> =
    MemberList{member("from", &HaStatus::from),   member("to", &HaStatus::to),           member("step", &HaStatus::step),
               member("level", &HaStatus::level), member("summary", &HaStatus::summary), member("gaps", &HaStatus::gaps),
               member("total", &HaStatus::total), member("steps", &HaStatus::steps),     member("events", &HaStatus::events),
               member("nodes", &HaStatus::nodes)};

} // namespace mdash
