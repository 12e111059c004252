#pragma once

#include "base/id.h"

#include <QStringList>

#include <optional>
#include <string>
#include <vector>

namespace mdash {

/// An annotation of a point in time or a time range, or an alert state change presented as one. Times are epoch ms.
struct StoredAnnotation
{
    qint64 id = 0;
    qint64 dashboardId = 0, panelId = 0; // 0: the whole organisation, or all panels
    QString dashboardUid;
    UserId userId;
    QString login, email;
    qint64 time = 0, timeEnd = 0, createdAt = 0, updatedAt = 0;
    QString text;
    QStringList tags;
    std::string data = "{}";
    // Set for an alert state change:
    qint64 ruleId = 0, ruleFolderId = 0;
    QString ruleTitle, previousState, newState;
};

/// Fields that are 0 or empty do not filter.
struct AnnotationFilter
{
    qint64 from = 0, to = 0; // used only if both are set
    qint64 dashboardId = 0, panelId = 0, userId = 0, ruleId = 0;
    QString dashboardUid, ruleUid;
    QStringList tags; // `key` also matches `key:value`
    bool matchesAnyTag = false;
    bool withAnnotations = true, withAlerts = true;
    qint64 limit = 100;
    /// Ids of the dashboards whose annotations, or the folders whose alerts, the caller may see. Unset if not known.
    std::optional<std::vector<qint64>> visibleIds{};
};

/// Trims the tags and removes empty ones and duplicates.
[[nodiscard]] inline QStringList tidyAnnotationTags(QStringList tags)
{
    for (QString &tag : tags)
        tag = tag.trimmed();
    tags.removeAll(QString());
    tags.removeDuplicates();
    return tags;
}

} // namespace mdash
