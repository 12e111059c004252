#include "features/api/accesscontrol/audienceservice.h"

#include "base/try.h"
#include "features/api/accesscontrol/audiencebuilder.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const ReferenceTargets::ById &targetsOfKind(const ReferenceTargets &targets, SecuredObject::Kind kind)
{
    return targets.of(kind == SecuredObject::Kind::Folder ? Referent::Folder : Referent::Dashboard);
}

using MovedObjects = std::vector<std::pair<SecuredObject, SecuredObject>>; // before and after

void addToPreview(MovePreview &preview, const MovedObjects &moved, const CallerRights &rights, const AudienceMember &caller,
                  std::size_t maxNames)
{
    std::set<AffectedCallers *> groups;
    for (const auto &[from, to] : moved) {
        if (const Right before = rights.on(from), after = rights.on(to); before != after)
            groups.insert(before == Right::None ? &preview.gain : before < after ? &preview.raised : &preview.lowered);
    }
    preview.opensToAnonymous |= caller.kind == "anonymous"_L1 && groups.contains(&preview.gain);
    for (AffectedCallers *group : groups) {
        ++group->count;
        if (group->names.size() < maxNames)
            group->names.push_back(caller.name);
    }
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
        if (isOwn || grant.right == Right::None || !targetsOfKind(targets, grant.holderKind).contains(grant.holderId))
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

Result<UserTextList> AudienceService::effectsOfMoving(const Principal &caller, const std::vector<SecuredObject> &objects,
                                                      const std::vector<FolderId> &destination)
{
    ReferenceTargets moved{caller.orgId};
    for (const SecuredObject &object : objects) {
        if (object.kind != SecuredObject::Kind::Folder || object.folders == destination)
            continue;
        ReferenceTargets inside = TRY(m_content.of(caller.orgId, object));
        moved.objects[Referent::Folder].merge(inside.objects[Referent::Folder]);
    }
    UserTextList effects;
    for (const References::FindMoveEffects &find : m_references.moveEffects()) {
        const UserTextList found = TRY(find(caller, moved));
        effects += found;
    }
    return effects;
}

Result<MovePreview> AudienceService::previewMove(const Principal &caller, const std::vector<SecuredObject> &objects,
                                                 const std::vector<FolderId> &destination, bool showsNames)
{
    const OrgId orgId = caller.orgId;
    MovedObjects moved;
    std::set<std::pair<SecuredObject::Kind, qint64>> holders;
    for (const SecuredObject &object : objects) {
        if (destination.empty())
            continue; // see PermissionsService::keepAccess()
        moved.emplace_back(object, SecuredObject{object.kind, object.id, destination});
        holders.emplace(object.kind, object.id);
        for (const auto *folders : {&object.folders, &destination}) {
            for (const FolderId folder : *folders)
                holders.emplace(SecuredObject::Kind::Folder, folder.value);
        }
    }
    const auto teams = TRY(m_lists.rosters(orgId));
    AudienceBuilder builder({}, teams);
    TRY(m_lists.forEachGrant(orgId, [&](const ObjectGrant &grant) {
        if (holders.contains({grant.holderKind, grant.holderId}))
            builder.addGrant(grant);
    }));
    MovePreview preview;
    preview.notes = TRY(effectsOfMoving(caller, objects, destination));
    for (const References::FindCallers &find : m_references.callers()) {
        const std::vector<PossibleCaller> callers = TRY(find(orgId));
        for (const PossibleCaller &each : callers)
            addToPreview(preview, moved, builder.rightsOf(each), each.shown, showsNames ? 10 : 0);
    }
    return preview;
}

} // namespace mdash
