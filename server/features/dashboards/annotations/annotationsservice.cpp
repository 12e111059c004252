#include "features/dashboards/annotations/annotationsservice.h"

#include "base/badrequest.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "model/accessdenied.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype maxAnnotationTags = 100;

ContentPermission permissionOnOrganisationAnnotations(const Principal &caller)
{
    return {.permission = caller.role >= OrgRole::Editor ? Right::Edit : caller.role == OrgRole::Viewer ? Right::View : Right::None};
}

/// Also normalises the annotation's times and tags.
Result<void> checkAnnotation(StoredAnnotation &annotation)
{
    constexpr qsizetype maxTagLength = 500;
    constexpr qint64 endOfYear9999 = 253'402'300'799'999;
    const UserText failed = userText("annotations.saveFailed", u"Failed to save annotation"_s);
    if (annotation.text.isEmpty())
        return refuse(failed, withLabel(u"text"_s, userText("annotations.textMissing", u"expected text, got none"_s)));
    for (const auto &[name, time] : {std::pair(u"time"_s, annotation.time), std::pair(u"timeEnd"_s, annotation.timeEnd)}) {
        if (time > endOfYear9999 || time < -endOfYear9999)
            return refuse(failed,
                          withLabel(name, userText("annotations.invalidTime", u"expected Unix time in milliseconds, got %1"_s, time)));
    }
    if (annotation.time > annotation.timeEnd)
        std::swap(annotation.time, annotation.timeEnd);
    annotation.tags = tidyAnnotationTags(annotation.tags);
    if (annotation.tags.size() > maxAnnotationTags)
        return refuse(failed, withLabel(u"tags"_s, userText("validation.tooMany", u"expected at most %1, got %2"_s, maxAnnotationTags,
                                                            annotation.tags.size())));
    for (const QString &tag : annotation.tags) {
        if (tag.size() > maxTagLength)
            return refuse(failed, withLabel(u"tags"_s, userText("annotations.tagTooLong", u"expected at most %1 characters each, got %2"_s,
                                                                maxTagLength, tag.size())));
    }
    return {};
}

} // namespace

/// The caller's permission on the dashboard, or on the organisation if no dashboard is given.
Result<ContentPermission> AnnotationsService::container(const Principal &caller, const QString &uid, qint64 id, Right minPermission)
{
    if (uid.isEmpty() && id == 0) {
        if (permissionOnOrganisationAnnotations(caller).permission < minPermission)
            return tl::unexpected(accessDenied(minPermission == Right::View ? u"annotations:read"_s : u"annotations:write"_s));
        return ContentPermission();
    }
    auto dashboard = m_permissions.dashboard(caller, uid, id);
    if (dashboard && dashboard->id == 0)
        return refuse(userText("annotations.invalidDashboardUid", u"Invalid dashboard UID in annotation request"_s),
                      uid.isEmpty()
                          ? userText("annotations.dashboardIdNotFound", u"dashboardId %1: no such dashboard"_s, id)
                          : userText("annotations.dashboardUidNotFound", u"dashboardUID \"%1\": no such dashboard"_s, uid.left(100)));
    if (dashboard && dashboard->permission < minPermission)
        return fail(ErrorCode::Forbidden, userText("dashboards.accessDenied", u"Access denied to this dashboard"_s));
    return dashboard;
}

/// Also sets the dashboard uid of the remaining annotations.
Result<void> AnnotationsService::dropHidden(const Principal &caller, const ContentPermissions &known, std::vector<StoredAnnotation> &found)
{
    std::set<qint64> dashboardIds, folderIds;
    for (const StoredAnnotation &each : found) {
        if (!known.contains(each.dashboardId))
            dashboardIds.insert(each.dashboardId);
        if (each.ruleId != 0)
            folderIds.insert(each.ruleFolderId);
    }
    auto dashboards = TRY(m_permissions.dashboards(caller, dashboardIds));
    auto folders = TRY(folderIds.empty() ? ContentPermissions() : m_permissions.folders(caller, folderIds));
    dashboards.insert(known.begin(), known.end());
    std::erase_if(found, [&](const StoredAnnotation &each) {
        return dashboards[each.dashboardId].permission < Right::View ||
               (each.ruleId != 0 && folders[each.ruleFolderId].permission < Right::View);
    });
    for (StoredAnnotation &each : found)
        each.dashboardUid = dashboards[each.dashboardId].uid;
    return {};
}

Result<std::vector<qint64>> AnnotationsService::visibleIds(const Principal &caller, const AnnotationFilter &filter,
                                                           const ContentPermissions &known)
{
    const auto ofDashboards = [&](const std::vector<qint64> &ids) {
        return m_permissions.dashboards(caller, {ids.begin(), ids.end()}).map([&](const ContentPermissions &others) {
            ContentPermissions all = known;
            all.insert(others.begin(), others.end());
            return all;
        });
    };
    const auto owners = filter.withAnnotations ? m_store.dashboardIds(caller.orgId).and_then(ofDashboards) : m_permissions.folders(caller);
    return owners.map([](const ContentPermissions &all) {
        std::vector<qint64> ids;
        for (const auto &[id, owner] : all) {
            if (owner.permission >= Right::View)
                ids.push_back(id);
        }
        return ids;
    });
}

/// Returns annotations, or alert state changes if the filter excludes notes. Reads further, growing batches to replace rows that the caller
/// may not see. If many rows are hidden, it restarts and filters in the database.
Result<std::vector<StoredAnnotation>> AnnotationsService::visible(const Principal &caller, AnnotationFilter filter,
                                                                  const ContentPermissions &known)
{
    constexpr qsizetype maxTotal = 20, maxAnyLength = 500; // matching all tags needs a join for each
    if (const qsizetype limit = filter.matchesAnyTag ? maxAnyLength : maxTotal; filter.tags.size() > limit)
        return badRequestData(
            withLabel(u"tags"_s, userText("validation.tooMany", u"expected at most %1, got %2"_s, limit, filter.tags.size())));
    constexpr qint64 maxBatchSize = 20'000, manyHidden = 500;
    constexpr std::size_t maxVisibleIds = 16'384; // limited by the number of statement parameters
    const auto wanted = static_cast<std::size_t>(filter.limit);
    std::vector<StoredAnnotation> all;
    for (qint64 offset = 0; all.size() < wanted; filter.limit = std::min(filter.limit * 4, maxBatchSize)) {
        auto batch = TRY(filter.withAnnotations ? m_store.annotations(caller.orgId, filter, offset)
                                                : m_store.stateChanges(caller.orgId, filter, offset));
        const bool isLast = std::ssize(batch) < filter.limit;
        TRY(dropHidden(caller, known, batch));
        std::ranges::move(batch, std::back_inserter(all));
        if (isLast)
            break;
        offset += filter.limit;
        if (filter.visibleIds || all.size() >= wanted || offset - std::ssize(all) < manyHidden)
            continue;
        auto ids = TRY(visibleIds(caller, filter, known));
        if (ids.size() <= maxVisibleIds) {
            filter.visibleIds = std::move(ids);
            filter.limit = static_cast<qint64>(wanted);
            return visible(caller, std::move(filter), known);
        }
    }
    all.resize(std::min(all.size(), wanted));
    return all;
}

Result<std::vector<StoredAnnotation>> AnnotationsService::list(const Principal &caller, AnnotationFilter filter)
{
    ContentPermissions known{{0, permissionOnOrganisationAnnotations(caller)}};
    if (!filter.dashboardUid.isEmpty()) {
        const auto dashboard = TRY(container(caller, filter.dashboardUid, 0, Right::None));
        filter.dashboardId = dashboard.id;
        known[dashboard.id] = dashboard;
    }
    Result<std::vector<StoredAnnotation>> found;
    if (filter.withAnnotations && filter.ruleId == 0 && filter.ruleUid.isEmpty())
        found = visible(caller, filter, known);
    if (!found || !filter.withAlerts || !filter.tags.isEmpty() || filter.userId != 0)
        return found;
    filter.withAnnotations = false;
    return visible(caller, filter, known).map([&](std::vector<StoredAnnotation> all) {
        std::ranges::move(*found, std::back_inserter(all));
        std::ranges::stable_sort(all, std::greater(), &StoredAnnotation::timeEnd);
        all.resize(std::min(all.size(), static_cast<std::size_t>(filter.limit)));
        return all;
    });
}

Result<std::vector<StoredAnnotation>> AnnotationsService::shownOn(const Principal &caller, DashboardId viewed,
                                                                  const AnnotationFilter &filter)
{
    const ContentPermission seen{.permission = Right::View};
    return visible(caller, filter, {{0, seen}, {viewed.value, seen}});
}

Result<StoredAnnotation> AnnotationsService::get(const Principal &caller, qint64 id, Right minPermission)
{
    auto annotation = TRY(m_store.find(caller.orgId, id));
    if (!annotation)
        return fail(ErrorCode::NotFound, userText("annotations.notFound", u"Annotation not found"_s), u"annotations.notFound"_s);
    return container(caller, {}, annotation->dashboardId, minPermission).map([&](const ContentPermission &dashboard) {
        annotation->dashboardUid = dashboard.uid;
        return *annotation;
    });
}

Result<std::map<QString, qint64>> AnnotationsService::tags(const Principal &caller, const QString &prefix)
{
    const auto uses = TRY(m_store.tagsWith(caller.orgId, prefix));
    std::set<qint64> ids;
    for (const auto &use : uses)
        ids.insert(use.dashboardId);
    return m_permissions.dashboards(caller, ids).map([&](ContentPermissions dashboards) {
        dashboards[0] = permissionOnOrganisationAnnotations(caller);
        std::map<QString, qint64> counts;
        for (const auto &[tag, dashboardId, count] : uses) {
            const bool fits = tag.startsWith(prefix, Qt::CaseInsensitive) || tag.section(u':', 1).startsWith(prefix, Qt::CaseInsensitive);
            if (fits && dashboards[dashboardId].permission >= Right::View)
                counts[tag] += count;
        }
        return counts;
    });
}

Result<qint64> AnnotationsService::create(const Principal &caller, StoredAnnotation annotation)
{
    const auto dashboard = TRY(container(caller, annotation.dashboardUid, annotation.dashboardId, Right::Edit));
    annotation.dashboardId = dashboard.id;
    annotation.userId = caller.userId;
    if (annotation.time == 0)
        annotation.time = m_clock.now().time_since_epoch().count();
    if (annotation.timeEnd == 0)
        annotation.timeEnd = annotation.time;
    TRY(checkAnnotation(annotation));
    return m_database.transact([&](Transaction &) { return m_store.insert(caller.orgId, annotation); });
}

Result<void> AnnotationsService::change(const Principal &caller, qint64 id, const AnnotationChange &wanted)
{
    const auto write = [&](StoredAnnotation annotation) {
        annotation.time = wanted.time != 0 ? wanted.time : annotation.time;
        annotation.timeEnd = wanted.timeEnd != 0 ? wanted.timeEnd : annotation.timeEnd;
        annotation.text = wanted.text.value_or(annotation.text);
        annotation.tags = wanted.tags.value_or(annotation.tags);
        annotation.data = wanted.data.value_or(annotation.data);
        return checkAnnotation(annotation).and_then([&] { return m_store.update(caller.orgId, annotation); });
    };
    return m_database.transact([&](Transaction &) {
        return m_store.touch(caller.orgId, id).and_then([&] { return get(caller, id, Right::Edit); }).and_then(write);
    });
}

Result<void> AnnotationsService::remove(const Principal &caller, qint64 id)
{
    TRY(get(caller, id, Right::Edit));
    return m_database.transact([&](Transaction &) { return m_store.remove({id}); });
}

Result<void> AnnotationsService::removeOfPanel(const Principal &caller, const QString &dashboardUid, qint64 dashboardId, qint64 panelId)
{
    const ContentPermission dashboard = TRY(container(caller, dashboardUid, dashboardId, Right::Edit));
    return m_database.transact([&](Transaction &) { return m_store.removeOfPanel(caller.orgId, dashboard.id, panelId); });
}

} // namespace mdash
