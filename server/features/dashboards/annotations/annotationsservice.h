#pragma once

#include "base/clock.h"
#include "features/dashboards/annotations/annotationsstore.h"
#include "features/dashboards/contentrights/contentpermissionsservice.h"

namespace mdash {

/// Absent fields and times of 0 are left unchanged.
struct AnnotationChange
{
    qint64 time = 0, timeEnd = 0;
    std::optional<QString> text;
    std::optional<QStringList> tags;
    std::optional<std::string> data;
};

/// Business logic for annotations. Access to dashboard annotations follows the dashboard permission. Access to the others follows the role.
/// One per worker.
class AnnotationsService
{
public:
    AnnotationsService(Database &database, ContentPermissionsService &permissions, const Clock &clock)
        : m_database(database), m_permissions(permissions), m_clock(clock)
    {}

    /// The annotations that the caller may see, sorted by end time, latest first.
    [[nodiscard]] Result<std::vector<StoredAnnotation>> list(const Principal &caller, AnnotationFilter filter);
    /// Annotations for a saved query of the dashboard @p viewed. Anyone who can view the dashboard sees its annotations and the
    /// organisation's.
    [[nodiscard]] Result<std::vector<StoredAnnotation>> shownOn(const Principal &caller, DashboardId viewed,
                                                                const AnnotationFilter &filter);
    [[nodiscard]] Result<StoredAnnotation> get(const Principal &caller, qint64 id, Right minPermission = Right::View);
    /// Usage counts of the tags whose key or value starts with @p prefix.
    [[nodiscard]] Result<std::map<QString, qint64>> tags(const Principal &caller, const QString &prefix);

    Result<qint64> create(const Principal &caller, StoredAnnotation annotation);
    Result<void> change(const Principal &caller, qint64 id, const AnnotationChange &wanted);
    Result<void> remove(const Principal &caller, qint64 id);
    Result<void> removeOfPanel(const Principal &caller, const QString &dashboardUid, qint64 dashboardId, qint64 panelId);

private:
    Result<ContentPermission> container(const Principal &caller, const QString &uid, qint64 id, Right minPermission);
    Result<std::vector<StoredAnnotation>> visible(const Principal &caller, AnnotationFilter filter, const ContentPermissions &known);
    Result<std::vector<qint64>> visibleIds(const Principal &caller, const AnnotationFilter &filter, const ContentPermissions &known);
    Result<void> dropHidden(const Principal &caller, const ContentPermissions &known, std::vector<StoredAnnotation> &found);

    Database &m_database;
    AnnotationsStore m_store{m_database};
    ContentPermissionsService &m_permissions;
    const Clock &m_clock;
};

} // namespace mdash
