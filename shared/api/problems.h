#pragma once

#include "api/survival.h"

#include <QStringList>

namespace mdash {

// GET /api/cluster/problems: each fact about the cluster's health, once.

enum class ProblemLevel { Critical, Warning, Unknown, Advice, Handled, Good }; // from worst to best
template<>
inline constexpr auto names<ProblemLevel> =
    std::array{named(ProblemLevel::Critical, "critical"), named(ProblemLevel::Warning, "warning"), named(ProblemLevel::Unknown, "unknown"),
               named(ProblemLevel::Advice, "advice"),     named(ProblemLevel::Handled, "handled"), named(ProblemLevel::Good, "good")};

struct ClusterProblem
{
    QString id; // of its check or its warning
    ProblemLevel level = ProblemLevel::Unknown;
    UserText text{}, advice{};
    UserText check{}; // the title, if it is a check
    std::optional<CheckHandling> handled{};
    QStringList nodes{};
    qint64 since = 0; // 0 if that is not recorded
    bool notifies = false; // if it lasts
    QString group{}; // of the check
};
template<>
inline constexpr auto members<ClusterProblem> = MemberList{
    member("id", &ClusterProblem::id),         member("level", &ClusterProblem::level), member("text", &ClusterProblem::text),
    sparse("advice", &ClusterProblem::advice), sparse("check", &ClusterProblem::check), sparse("handled", &ClusterProblem::handled),
    sparse("nodes", &ClusterProblem::nodes),   sparse("since", &ClusterProblem::since), member("notifies", &ClusterProblem::notifies),
    sparse("group", &ClusterProblem::group)};

struct ProblemList
{
    ProblemLevel level = ProblemLevel::Unknown; // the worst, where advice and handled checks count as good
    UserText summary{}; // for a headline; empty at the level good
    std::vector<ClusterProblem> problems{}; // the worst first
    std::vector<ClusterProblem> good{}; // the other checks
    int expectedNodes = 0; // 0 if no number is set
    std::vector<UndeliveredNotifications> undelivered{};
};
template<>
inline constexpr auto members<ProblemList> = MemberList{member("level", &ProblemList::level),
                                                        member("summary", &ProblemList::summary),
                                                        member("problems", &ProblemList::problems),
                                                        member("good", &ProblemList::good),
                                                        member("expectedNodes", &ProblemList::expectedNodes),
                                                        member("undelivered", &ProblemList::undelivered)};

/// /api/cluster/contact-point: who is notified of the problems. A request needs only the name.
struct ClusterContactPoint
{
    QString name{}; // empty for nobody
    qint64 orgId = 0;
    QString orgName{};
    bool isProvisioned = false;
    QStringList choices{}; // the contact points of the caller's organisation
};
template<>
inline constexpr auto members<ClusterContactPoint> =
    MemberList{member("name", &ClusterContactPoint::name), sparse("orgId", &ClusterContactPoint::orgId),
               sparse("orgName", &ClusterContactPoint::orgName), sparse("provisioned", &ClusterContactPoint::isProvisioned),
               sparse("choices", &ClusterContactPoint::choices)};

} // namespace mdash
