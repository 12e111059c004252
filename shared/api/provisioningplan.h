#pragma once

#include "api/codec/described.h"

#include <QStringList>

#include <map>

namespace mdash {

/// A directory that is read in place of one of the node's.
struct PlannedDirectory
{
    QString path; // on the node; empty: `[paths] provisioning`
    std::map<std::string, std::string> files; // in base64, by relative path; one that ends in a slash is a directory
};

/// POST /api/admin/provisioning/plan
struct PlanRequest
{
    std::vector<PlannedDirectory> directories;
};

struct PlannedObject
{
    qint64 orgId = 0;
    QString kind, key, name; // as in the audit log
    QString action{}; // create, change or delete; for an edit, keep or overwrite
    QStringList fields{}; // that change
    QStringList gains{}; // who gets more access, such as "role Viewer: View"
};

/// A firing alert whose recipients change.
struct PlannedAlert
{
    qint64 orgId = 0;
    std::map<std::string, std::string> labels;
    QStringList before, after;
};

/// What applying a set of provisioning files would do. It has no value of a setting.
struct ProvisioningPlan
{
    std::vector<PlannedObject> changes, edits;
    std::vector<PlannedAlert> alerts;
    QStringList mistakes, warnings;
};

/// The exit status of `plan-provisioning`. 1 means that no plan could be made.
enum class PlanStatus { NoChanges = 0, Changes = 2, Mistakes = 3 };

template<>
inline constexpr auto members<PlannedDirectory> =
    MemberList{sparse("path", &PlannedDirectory::path), member("files", &PlannedDirectory::files)};
template<>
inline constexpr auto members<PlanRequest> = MemberList{member("directories", &PlanRequest::directories)};
template<>
inline constexpr auto members<PlannedObject> =
    MemberList{member("orgId", &PlannedObject::orgId), member("kind", &PlannedObject::kind),     member("key", &PlannedObject::key),
               member("name", &PlannedObject::name),   member("action", &PlannedObject::action), sparse("fields", &PlannedObject::fields),
               sparse("gains", &PlannedObject::gains)};
template<>
inline constexpr auto members<PlannedAlert> = MemberList{member("orgId", &PlannedAlert::orgId), member("labels", &PlannedAlert::labels),
                                                         member("before", &PlannedAlert::before), member("after", &PlannedAlert::after)};
template<>
inline constexpr auto members<ProvisioningPlan> =
    MemberList{member("changes", &ProvisioningPlan::changes), member("edits", &ProvisioningPlan::edits),
               member("alerts", &ProvisioningPlan::alerts), member("mistakes", &ProvisioningPlan::mistakes),
               member("warnings", &ProvisioningPlan::warnings)};

} // namespace mdash
