#pragma once

#include "features/dashboards/annotations/storedannotation.h"
#include "platform/storage/conditions.h"

namespace mdash {

/// Retention of dashboard annotations or of organisation annotations. 0 means no limit.
struct AnnotationRetention
{
    bool isOfDashboards = false;
    qint64 ageMs = 0, count = 0;
};

/// Accesses the tables annotation and annotation_tag. Call the writing functions in a transaction.
class AnnotationsStore
{
public:
    explicit AnnotationsStore(Database &database) : m_database(database) {}

    /// Sorted by end time, latest first.
    [[nodiscard]] Result<std::vector<StoredAnnotation>> annotations(OrgId orgId, const AnnotationFilter &filter, qint64 offset);
    /// Like annotations(), but reads the alert state history, which is not copied to the annotation tables.
    [[nodiscard]] Result<std::vector<StoredAnnotation>> stateChanges(OrgId orgId, const AnnotationFilter &filter, qint64 offset);
    /// Empty while the annotation's dashboard is in the trash.
    [[nodiscard]] Result<std::optional<StoredAnnotation>> find(OrgId orgId, qint64 id);
    /// The dashboards that have annotations. 0 stands for the organisation.
    [[nodiscard]] Result<std::vector<qint64>> dashboardIds(OrgId orgId);

    struct TagUse
    {
        QString tag;
        qint64 dashboardId = 0, count = 0;
    };
    [[nodiscard]] Result<std::vector<TagUse>> tagsWith(OrgId orgId, const QString &text);

    Result<qint64> insert(OrgId orgId, const StoredAnnotation &annotation);
    /// Call in a transaction.
    Result<void> insertAll(OrgId orgId, const std::vector<StoredAnnotation> &annotations);
    /// Sets the annotation's update time, which locks its row.
    Result<void> touch(OrgId orgId, qint64 id);
    Result<void> update(OrgId orgId, const StoredAnnotation &annotation);
    Result<void> remove(const SqlValues &ids);
    Result<void> removeOfPanel(OrgId orgId, qint64 dashboardId, qint64 panelId);
    /// Deletes at most @p limit annotations and returns their number.
    Result<qint64> prune(const AnnotationRetention &retention, qint64 limit);

private:
    Result<void> insertTags(OrgId orgId, const std::vector<StoredAnnotation> &annotations);

    Database &m_database;
};

} // namespace mdash
