#include "features/dashboards/content/contentrows.h"

#include "base/json.h"

namespace mdash {

QStringList readDashboardTags(const std::string &json)
{
    QStringList tags;
    if (const auto document = JsonDocument::parse(json)) {
        for (const JsonValue &tag : document->root().elements())
            tags.append(tag.text());
    }
    return tags;
}

QString dashboardTagsJson(const QStringList &tags)
{
    std::string text;
    JsonWriter writer(text);
    writer.beginArray();
    for (const QString &tag : tags)
        writer.value(tag);
    writer.endArray();
    return QString::fromStdString(text);
}

FolderEntry readFolder(const Row &row)
{
    return {row.id<FolderId>(0), row.text(1),    row.text(2),    row.text(3),           row.text(4),
            static_cast<int>(row.integer(5)), row.integer(6), row.integer(7), row.id<UserId>(8), row.id<UserId>(9)};
}

DashboardEntry readDashboard(const Row &row)
{
    return {row.id<DashboardId>(0),
            row.text(1),
            row.text(2),
            row.text(3),
            readDashboardTags(row.utf8(4)),
            static_cast<int>(row.integer(5)),
            row.integer(6),
            row.integer(7),
            row.id<UserId>(8),
            row.id<UserId>(9),
            {}};
}

} // namespace mdash
