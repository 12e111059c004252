#include "features/annotations/annotationsservice.h"

#include "base/badrequest.h"
#include "model/accessdenied.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype mostNoteTags = 100;

ContentRight rightOnOrganisationNotes(const Principal &caller)
{
    return {.right = caller.role >= OrgRole::Editor ? Right::Edit : caller.role == OrgRole::Viewer ? Right::View : Right::None};
}

/// Also puts its times and tags in order.
Result<void> checkNote(StoredAnnotation &note)
{
    constexpr qsizetype longestTag = 500;
    constexpr qint64 endOfYear9999 = 253'402'300'799'999;
    const QString failed = u"Failed to save annotation"_s;
    if (note.text.isEmpty())
        return refuse(failed, u"text: expected text, got none"_s);
    for (const auto &[name, time] : {std::pair(u"time"_s, note.time), std::pair(u"timeEnd"_s, note.timeEnd)}) {
        if (time > endOfYear9999 || time < -endOfYear9999)
            return refuse(failed, u"%1: expected milliseconds since 1970, got %2"_s.arg(name).arg(time));
    }
    if (note.time > note.timeEnd)
        std::swap(note.time, note.timeEnd);
    note.tags = tidyAnnotationTags(note.tags);
    if (note.tags.size() > mostNoteTags)
        return refuse(failed, u"tags: expected at most %1, got %2"_s.arg(mostNoteTags).arg(note.tags.size()));
    for (const QString &tag : note.tags) {
        if (tag.size() > longestTag)
            return refuse(failed, u"tags: expected at most %1 characters in each, got %2"_s.arg(longestTag).arg(tag.size()));
    }
    return {};
}

} // namespace

/// The dashboard; the organisation if none is named.
Result<ContentRight> AnnotationsService::holder(const Principal &caller, const QString &uid, qint64 id, Right least)
{
    if (uid.isEmpty() && id == 0) {
        if (rightOnOrganisationNotes(caller).right < least)
            return tl::unexpected(accessDenied(least == Right::View ? u"annotations:read"_s : u"annotations:write"_s));
        return ContentRight();
    }
    auto dashboard = m_rights.dashboard(caller, uid, id);
    if (dashboard && dashboard->id == 0)
        return refuse(u"Invalid dashboard UID in annotation request"_s,
                      (uid.isEmpty() ? u"dashboardId %1"_s.arg(id) : u"dashboardUID \"%1\""_s.arg(uid.left(100))) +
                          u": no such dashboard"_s);
    if (dashboard && dashboard->right < least)
        return fail(ErrorCode::Forbidden, u"Access denied to this dashboard"_s);
    return dashboard;
}

/// Those that stay get the uid of their dashboard.
Result<void> AnnotationsService::dropHidden(const Principal &caller, const ContentRights &known, std::vector<StoredAnnotation> &found)
{
    std::set<qint64> dashboardIds, folderIds;
    for (const StoredAnnotation &each : found) {
        if (!known.contains(each.dashboardId))
            dashboardIds.insert(each.dashboardId);
        if (each.ruleId != 0)
            folderIds.insert(each.ruleFolderId);
    }
    auto dashboards = m_rights.dashboards(caller, dashboardIds);
    auto folders = folderIds.empty() ? ContentRights() : m_rights.folders(caller, folderIds);
    if (!dashboards || !folders)
        return tl::unexpected(dashboards ? folders.error() : dashboards.error());
    dashboards->insert(known.begin(), known.end());
    std::erase_if(found, [&](const StoredAnnotation &each) {
        return (*dashboards)[each.dashboardId].right < Right::View ||
               (each.ruleId != 0 && (*folders)[each.ruleFolderId].right < Right::View);
    });
    for (StoredAnnotation &each : found)
        each.dashboardUid = (*dashboards)[each.dashboardId].uid;
    return {};
}

Result<std::vector<qint64>> AnnotationsService::visibleIds(const Principal &caller, const AnnotationFilter &filter,
                                                           const ContentRights &known)
{
    const auto ofDashboards = [&](const std::vector<qint64> &ids) {
        return m_rights.dashboards(caller, {ids.begin(), ids.end()}).map([&](const ContentRights &others) {
            ContentRights all = known;
            all.insert(others.begin(), others.end());
            return all;
        });
    };
    const auto holders = filter.withNotes ? m_store.dashboardIds(caller.orgId).and_then(ofDashboards) : m_rights.folders(caller);
    return holders.map([](const ContentRights &all) {
        std::vector<qint64> ids;
        for (const auto &[id, holder] : all) {
            if (holder.right >= Right::View)
                ids.push_back(id);
        }
        return ids;
    });
}

/// Notes, or changes of state if the filter is without notes. Reads on, in growing batches, for those that rights took away; if they are
/// many, it starts again and lets the database leave them out.
Result<std::vector<StoredAnnotation>> AnnotationsService::visible(const Principal &caller, AnnotationFilter filter,
                                                                  const ContentRights &known)
{
    constexpr qsizetype mostOfAll = 20, mostOfAny = 500; // each of "all" is a join
    if (const qsizetype most = filter.matchesAnyTag ? mostOfAny : mostOfAll; filter.tags.size() > most)
        return badRequestData(u"tags: expected at most %1, got %2"_s.arg(most).arg(filter.tags.size()));
    constexpr qint64 largestBatch = 20'000, manyHidden = 500;
    constexpr std::size_t maxVisibleIds = 16'384; // parameters of a statement
    const auto wanted = static_cast<std::size_t>(filter.limit);
    std::vector<StoredAnnotation> all;
    for (qint64 offset = 0; all.size() < wanted; filter.limit = std::min(filter.limit * 4, largestBatch)) {
        auto batch = filter.withNotes ? m_store.notes(caller.orgId, filter, offset) : m_store.stateChanges(caller.orgId, filter, offset);
        if (!batch)
            return batch;
        const bool isLast = std::ssize(*batch) < filter.limit;
        if (const auto done = dropHidden(caller, known, *batch); !done)
            return tl::unexpected(done.error());
        std::ranges::move(*batch, std::back_inserter(all));
        if (isLast)
            break;
        offset += filter.limit;
        if (filter.visibleIds || all.size() >= wanted || offset - std::ssize(all) < manyHidden)
            continue;
        auto ids = visibleIds(caller, filter, known);
        if (!ids)
            return tl::unexpected(ids.error());
        if (ids->size() <= maxVisibleIds) {
            filter.visibleIds = *std::move(ids);
            filter.limit = static_cast<qint64>(wanted);
            return visible(caller, std::move(filter), known);
        }
    }
    all.resize(std::min(all.size(), wanted));
    return all;
}

Result<std::vector<StoredAnnotation>> AnnotationsService::list(const Principal &caller, AnnotationFilter filter)
{
    ContentRights known{{0, rightOnOrganisationNotes(caller)}};
    if (!filter.dashboardUid.isEmpty()) {
        const auto dashboard = holder(caller, filter.dashboardUid, 0, Right::None);
        if (!dashboard)
            return tl::unexpected(dashboard.error());
        filter.dashboardId = dashboard->id;
        known[dashboard->id] = *dashboard;
    }
    Result<std::vector<StoredAnnotation>> found;
    if (filter.withNotes && filter.ruleId == 0 && filter.ruleUid.isEmpty())
        found = visible(caller, filter, known);
    if (!found || !filter.withAlerts || !filter.tags.isEmpty() || filter.userId != 0)
        return found;
    filter.withNotes = false;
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
    const ContentRight seen{.right = Right::View};
    return visible(caller, filter, {{0, seen}, {viewed.value, seen}});
}

Result<StoredAnnotation> AnnotationsService::get(const Principal &caller, qint64 id, Right least)
{
    return m_store.find(caller.orgId, id).and_then([&](std::optional<StoredAnnotation> note) -> Result<StoredAnnotation> {
        if (!note)
            return fail(ErrorCode::NotFound, u"Annotation not found"_s, u"annotations.notFound"_s);
        return holder(caller, {}, note->dashboardId, least).map([&](const ContentRight &dashboard) {
            note->dashboardUid = dashboard.uid;
            return *note;
        });
    });
}

Result<std::map<QString, qint64>> AnnotationsService::tags(const Principal &caller, const QString &prefix)
{
    const auto uses = m_store.tagsWith(caller.orgId, prefix);
    if (!uses)
        return tl::unexpected(uses.error());
    std::set<qint64> ids;
    for (const auto &use : *uses)
        ids.insert(use.dashboardId);
    return m_rights.dashboards(caller, ids).map([&](ContentRights dashboards) {
        dashboards[0] = rightOnOrganisationNotes(caller);
        std::map<QString, qint64> counts;
        for (const auto &[tag, dashboardId, count] : *uses) {
            const bool fits = tag.startsWith(prefix, Qt::CaseInsensitive) || tag.section(u':', 1).startsWith(prefix, Qt::CaseInsensitive);
            if (fits && dashboards[dashboardId].right >= Right::View)
                counts[tag] += count;
        }
        return counts;
    });
}

Result<qint64> AnnotationsService::create(const Principal &caller, StoredAnnotation note)
{
    const auto dashboard = holder(caller, note.dashboardUid, note.dashboardId, Right::Edit);
    if (!dashboard)
        return tl::unexpected(dashboard.error());
    note.dashboardId = dashboard->id;
    note.userId = caller.userId;
    if (note.time == 0)
        note.time = m_clock.now().time_since_epoch().count();
    if (note.timeEnd == 0)
        note.timeEnd = note.time;
    return checkNote(note).and_then([&] { return m_database.transact([&](Transaction &) { return m_store.insert(caller.orgId, note); }); });
}

Result<void> AnnotationsService::change(const Principal &caller, qint64 id, const AnnotationChange &wanted)
{
    const auto write = [&](StoredAnnotation note) {
        note.time = wanted.time != 0 ? wanted.time : note.time;
        note.timeEnd = wanted.timeEnd != 0 ? wanted.timeEnd : note.timeEnd;
        note.text = wanted.text.value_or(note.text);
        note.tags = wanted.tags.value_or(note.tags);
        note.data = wanted.data.value_or(note.data);
        return checkNote(note).and_then([&] { return m_store.update(caller.orgId, note); });
    };
    return m_database.transact([&](Transaction &) {
        return m_store.touch(caller.orgId, id).and_then([&] { return get(caller, id, Right::Edit); }).and_then(write);
    });
}

Result<void> AnnotationsService::remove(const Principal &caller, qint64 id)
{
    return get(caller, id, Right::Edit).and_then([&](const StoredAnnotation &) {
        return m_database.transact([&](Transaction &) { return m_store.remove({id}); });
    });
}

Result<void> AnnotationsService::removeOfPanel(const Principal &caller, const QString &dashboardUid, qint64 dashboardId, qint64 panelId)
{
    return holder(caller, dashboardUid, dashboardId, Right::Edit).and_then([&](const ContentRight &dashboard) {
        return m_database.transact([&](Transaction &) { return m_store.removeOfPanel(caller.orgId, dashboard.id, panelId); });
    });
}

} // namespace mdash
