#pragma once

#include "base/json.h"
#include "features/content/changelogstore.h"

#include <QMap>

#include <vector>

namespace mdash {

struct ResourceGroup
{
    ContentKind content;
    std::string name, kind, singular, plural;
    std::vector<std::string> versions; // the preferred one first
    std::vector<std::pair<std::string, std::string>> subresources; // with their kinds
};

[[nodiscard]] const std::vector<ResourceGroup> &resourceGroups();
[[nodiscard]] const ResourceGroup &resourceGroupOf(ContentKind content);

/// A kind in one of its versions.
struct ResourceType
{
    ContentKind content = ContentKind::Dashboard;
    std::string version;

    [[nodiscard]] const ResourceGroup &group() const { return resourceGroupOf(content); }
    [[nodiscard]] std::string apiVersion() const { return group().name + '/' + version; }
};

using ResourceLabels = QMap<QString, QString>;
[[nodiscard]] std::string resourceLabelsJson(const ResourceLabels &labels);

inline constexpr QLatin1StringView folderAnnotation("grafana.app/folder"), messageAnnotation("grafana.app/message"),
    managerAnnotation("grafana.app/managedBy"), fileManager("classic-file-provisioning"),
    internalIdLabel("grafana.app/deprecatedInternalID");

/// A dashboard, folder or playlist in one of its states.
struct Resource
{
    /// Of two rows that tell of one change, the earlier source here knows more.
    enum class Source { Version, Trash, Present, Tombstone };

    Source source = Source::Present;
    qint64 id = 0;
    QString name, folder, title;
    qint64 generation = 0;
    qint64 seq = 0; // the resourceVersion; minus the generation for versions that were saved without one
    qint64 createdAt = 0, updatedAt = 0; // database ms
    UserId updatedById;
    QString createdBy, updatedBy; // "user:<uid>" or "service-account:<uid>"; empty if unknown
    bool isRestricted = false; // deleted, and the defaults of roles did not hold for it
    QString note; // see ContentColumns
    std::optional<std::string> data; // of a dashboard only once it is loaded
    ResourceLabels labels, annotations; // as clients gave them
    qint64 revision = 0; // of those two
    QString provider, file; // of a provisioned dashboard
    bool allowsChanges = true;

    [[nodiscard]] bool isDeleted() const { return source == Source::Trash || source == Source::Tombstone; }
    /// metadata.uid: unlike the name, never that of another object.
    [[nodiscard]] QString uid(ContentKind kind) const;
};

[[nodiscard]] tl::unexpected<Error> resourceNotFound(ContentKind kind, const QString &name);
[[nodiscard]] tl::unexpected<Error> resourceExists(ContentKind kind, const QString &name);
/// 422 with @p field as its cause.
[[nodiscard]] tl::unexpected<Error> resourceInvalid(const QString &field, const QString &problem);
/// 410 unless the changes after the content number @p seq can be told, @p newest being the organisation's.
[[nodiscard]] Result<void> requireUnexpired(qint64 seq, qint64 newest);

} // namespace mdash
