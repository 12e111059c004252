#pragma once

#include "base/id.h"

#include <QStringList>

#include <optional>
#include <string>
#include <vector>

namespace mdash {

/// A note on a moment or a stretch of time, or the change of an alert's state as one. Times are epoch ms.
struct StoredAnnotation
{
    qint64 id = 0;
    qint64 dashboardId = 0, panelId = 0; // 0: of the organisation, of all panels
    QString dashboardUid;
    UserId userId;
    QString login, email;
    qint64 time = 0, timeEnd = 0, createdAt = 0, updatedAt = 0;
    QString text;
    QStringList tags;
    std::string data = "{}";
    // Of an alert:
    qint64 ruleId = 0, ruleFolderId = 0;
    QString ruleTitle, previousState, newState;
};

/// What is 0 or empty does not restrict.
struct AnnotationFilter
{
    qint64 from = 0, to = 0; // count only together
    qint64 dashboardId = 0, panelId = 0, userId = 0, ruleId = 0;
    QString dashboardUid, ruleUid;
    QStringList tags; // `key` also finds `key:value`
    bool matchesAnyTag = false;
    bool withNotes = true, withAlerts = true;
    qint64 limit = 100;
    /// Ids of the dashboards whose notes, or of the folders whose alerts, the caller may see. None: not known.
    std::optional<std::vector<qint64>> visibleIds{};
};

/// Without white space around them, empty ones and repetitions.
[[nodiscard]] inline QStringList tidyAnnotationTags(QStringList tags)
{
    for (QString &tag : tags)
        tag = tag.trimmed();
    tags.removeAll(QString());
    tags.removeDuplicates();
    return tags;
}

} // namespace mdash
