#pragma once

#include "features/annotations/storedannotation.h"
#include "platform/storage/conditions.h"

namespace mdash {

/// How much is kept of the annotations of dashboards, or of those of organisations; 0: no limit.
struct AnnotationRetention
{
    bool isOfDashboards = false;
    qint64 ageMs = 0, count = 0;
};

/// Rows of annotation and annotation_tag. What changes them is called in a transaction.
class AnnotationsStore
{
public:
    explicit AnnotationsStore(Database &database) : m_database(database) {}

    /// By their end, latest first.
    [[nodiscard]] Result<std::vector<StoredAnnotation>> notes(OrgId orgId, const AnnotationFilter &filter, qint64 offset);
    /// The same of the history of alerts, of which no copy is kept here.
    [[nodiscard]] Result<std::vector<StoredAnnotation>> stateChanges(OrgId orgId, const AnnotationFilter &filter, qint64 offset);
    /// None while its dashboard is in the trash.
    [[nodiscard]] Result<std::optional<StoredAnnotation>> find(OrgId orgId, qint64 id);
    /// Those that have notes; 0 for the organisation.
    [[nodiscard]] Result<std::vector<qint64>> dashboardIds(OrgId orgId);

    struct TagUse
    {
        QString tag;
        qint64 dashboardId = 0, count = 0;
    };
    [[nodiscard]] Result<std::vector<TagUse>> tagsWith(OrgId orgId, const QString &text);

    Result<qint64> insert(OrgId orgId, const StoredAnnotation &note);
    /// Sets the time of its last change, which locks it.
    Result<void> touch(OrgId orgId, qint64 id);
    Result<void> update(OrgId orgId, const StoredAnnotation &note);
    Result<void> remove(const SqlValues &ids);
    Result<void> removeOfPanel(OrgId orgId, qint64 dashboardId, qint64 panelId);
    /// Deletes at most @p most; answers how many.
    Result<qint64> prune(const AnnotationRetention &retention, qint64 most);

private:
    Result<void> insertTags(OrgId orgId, qint64 id, const StoredAnnotation &note);

    Database &m_database;
};

} // namespace mdash
