#include "features/api/accesscontrol/audienceservice.h"

#include "base/try.h"
#include "features/api/accesscontrol/audiencebuilder.h"

namespace mdash {
namespace {

const ReferenceTargets::ById &targetsOfKind(const ReferenceTargets &targets, SecuredObject::Kind kind)
{
    return targets.of(kind == SecuredObject::Kind::Folder ? Referent::Folder : Referent::Dashboard);
}

} // namespace

/// One grant stands for all with the same grantee and permission. Otherwise the list would grow with users times dashboards.
Result<void> AudienceService::addContentGrants(AudienceBuilder &builder, const SecuredObject &folder, const ReferenceTargets &targets)
{
    struct Summary
    {
        ObjectGrant oldest;
        qint64 count = 0;
    };
    std::map<std::pair<Grantee, Right>, Summary> summaries;
    const auto summarise = [&](const ObjectGrant &grant) {
        const bool isOwn = grant.holderKind == folder.kind && grant.holderId == folder.id;
        if (isOwn || !targetsOfKind(targets, grant.holderKind).contains(grant.holderId))
            return;
        Summary &summary = summaries[{grant.grantee, grant.right}];
        if (++summary.count == 1 || grant.id < summary.oldest.id)
            summary.oldest = grant;
    };
    TRY(m_lists.forEachGrant(targets.orgId, summarise));
    for (const auto &[key, summary] : summaries) {
        const ObjectGrant &grant = summary.oldest;
        builder.addContentGrant(grant, targetsOfKind(targets, grant.holderKind).at(grant.holderId).title, summary.count - 1);
    }
    return {};
}

Result<Audience> AudienceService::of(const Principal &caller, const SecuredObject &object, const std::vector<FolderEntry> &parents)
{
    const ReferenceTargets targets = TRY(m_content.of(caller.orgId, object));
    const QString title = targetsOfKind(targets, object.kind).at(object.id).title;
    const auto teams = TRY(m_lists.rosters(caller.orgId));
    const auto stored = TRY(m_grants.grantsOn(caller.orgId, object));
    const auto withDefaults = TRY(m_permissions.grantsOn(caller.orgId, object));

    AudienceBuilder builder(object, teams);
    for (const ObjectGrant &grant : stored)
        builder.addGrant(grant);
    for (const ObjectGrant &grant : withDefaults) {
        const auto parent = std::ranges::find(parents, FolderId{grant.holderId}, &FolderEntry::id);
        builder.addReason(grant, grant.isInherited && parent != parents.end() ? parent->title : title);
    }
    if (object.kind == SecuredObject::Kind::Folder)
        TRY(addContentGrants(builder, object, targets));

    DashboardShares shares = TRY(m_references.sharesOf(caller, targets));
    builder.addShares(std::move(shares));
    for (const References::FindCallers &find : m_references.callers()) {
        std::vector<PossibleCaller> callers = TRY(find(caller.orgId));
        for (PossibleCaller &each : callers)
            builder.addCaller(std::move(each));
    }
    Audience audience = builder.take();
    audience.title = title;
    return audience;
}

} // namespace mdash
