#pragma once

#include "base/clock.h"
#include "features/annotations/annotationsstore.h"
#include "features/contentrights/contentrightsservice.h"

namespace mdash {

/// What is absent stays, as does a time of 0.
struct AnnotationChange
{
    qint64 time = 0, timeEnd = 0;
    std::optional<QString> text;
    std::optional<QStringList> tags;
    std::optional<std::string> data;
};

/// Rules of annotations: those of a dashboard go by the right on it, the others by the role. One per worker.
class AnnotationsService
{
public:
    AnnotationsService(Database &database, ContentRightsService &rights, const Clock &clock)
        : m_database(database), m_rights(rights), m_clock(clock)
    {}

    /// Those that the caller may see, by their end, latest first.
    [[nodiscard]] Result<std::vector<StoredAnnotation>> list(const Principal &caller, AnnotationFilter filter);
    /// Notes for a saved query of the dashboard @p viewed: whoever sees it sees its notes, and those of the organisation.
    [[nodiscard]] Result<std::vector<StoredAnnotation>> shownOn(const Principal &caller, DashboardId viewed,
                                                                const AnnotationFilter &filter);
    [[nodiscard]] Result<StoredAnnotation> get(const Principal &caller, qint64 id, Right least = Right::View);
    /// How often each tag is used whose key or value begins with @p prefix.
    [[nodiscard]] Result<std::map<QString, qint64>> tags(const Principal &caller, const QString &prefix);

    Result<qint64> create(const Principal &caller, StoredAnnotation note);
    Result<void> change(const Principal &caller, qint64 id, const AnnotationChange &wanted);
    Result<void> remove(const Principal &caller, qint64 id);
    Result<void> removeOfPanel(const Principal &caller, const QString &dashboardUid, qint64 dashboardId, qint64 panelId);

private:
    Result<ContentRight> holder(const Principal &caller, const QString &uid, qint64 id, Right least);
    Result<std::vector<StoredAnnotation>> visible(const Principal &caller, AnnotationFilter filter, const ContentRights &known);
    Result<std::vector<qint64>> visibleIds(const Principal &caller, const AnnotationFilter &filter, const ContentRights &known);
    Result<void> dropHidden(const Principal &caller, const ContentRights &known, std::vector<StoredAnnotation> &found);

    Database &m_database;
    AnnotationsStore m_store{m_database};
    ContentRightsService &m_rights;
    const Clock &m_clock;
};

} // namespace mdash
