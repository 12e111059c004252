#pragma once

#include "base/json.h"
#include "features/dashboards/content/changelogstore.h"

#include <QMap>

#include <vector>

namespace mdash {

/// One kind and its API group. Kinds of alerting share their groups.
struct ResourceGroup
{
    std::optional<ContentKind> content; // none for alerting, whose objects have no history and cannot be watched
    std::string name, kind, singular, plural;
    std::vector<std::string> versions; // the preferred version first
    std::vector<std::pair<std::string, std::string>> subresources; // name, kind
};

[[nodiscard]] const std::vector<ResourceGroup> &resourceGroups();
[[nodiscard]] const ResourceGroup &resourceGroupOf(ContentKind content);

/// A kind at one API version.
struct ResourceType
{
    ContentKind content = ContentKind::Dashboard;
    std::string version;
    const ResourceGroup *alertingKind = nullptr; // if set, `content` does not apply

    /// @p kind is an element of resourceGroups().
    [[nodiscard]] static ResourceType of(const ResourceGroup &kind, std::string version)
    {
        return {kind.content.value_or(ContentKind::Folder), std::move(version), kind.content ? nullptr : &kind};
    }
    [[nodiscard]] const ResourceGroup &group() const { return alertingKind ? *alertingKind : resourceGroupOf(content); }
    [[nodiscard]] std::string apiVersion() const { return group().name + '/' + version; }
};

using ResourceLabels = QMap<QString, QString>;
[[nodiscard]] std::string resourceLabelsJson(const ResourceLabels &labels);

inline constexpr QLatin1StringView folderAnnotation("grafana.app/folder"), messageAnnotation("grafana.app/message"),
    managerAnnotation("grafana.app/managedBy"), fileManager("classic-file-provisioning"), ruleGroupLabel("grafana.com/group"),
    internalIdLabel("grafana.app/deprecatedInternalID");

/// One state of a dashboard, folder or playlist.
struct Resource
{
    /// If two rows describe the same change, the source listed earlier has more detail.
    enum class Source { Version, Trash, Present, Tombstone };

    Source source = Source::Present;
    qint64 id = 0;
    QString name, folder, title;
    qint64 generation = 0;
    qint64 seq = 0; // the resourceVersion; the negated generation for versions saved without one
    qint64 createdAt = 0, updatedAt = 0; // database ms
    UserId updatedById;
    QString createdBy, updatedBy; // "user:<uid>" or "service-account:<uid>"; empty if unknown
    bool isRestricted = false; // deleted, and the default role permissions did not apply to it
    QString note; // see ContentColumns
    std::optional<std::string> data; // for a dashboard, set only after loading
    ResourceLabels labels, annotations; // as set by clients
    qint64 revision = 0; // of the labels and annotations
    QString provider, file; // of a provisioned dashboard
    bool allowsChanges = true;

    [[nodiscard]] bool isDeleted() const { return source == Source::Trash || source == Source::Tombstone; }
    /// metadata.uid. Unlike the name, it is never reused for another object.
    [[nodiscard]] QString uid(ContentKind kind) const;
};

[[nodiscard]] tl::unexpected<Error> resourceNotFound(ContentKind kind, const QString &name);
[[nodiscard]] tl::unexpected<Error> resourceExists(ContentKind kind, const QString &name);
[[nodiscard]] tl::unexpected<Error> resourceNotFound(const ResourceGroup &group, const QString &name);
[[nodiscard]] tl::unexpected<Error> resourceExists(const ResourceGroup &group, const QString &name);
/// A 422 error with @p field as its cause.
[[nodiscard]] tl::unexpected<Error> resourceInvalid(const QString &field, const UserText &problem);
/// Fails with 410 if the changes after the content number @p seq are no longer available. @p newest is the organisation's current number.
[[nodiscard]] Result<void> requireUnexpired(qint64 seq, qint64 newest);

/// Undoes the transaction of a dry run that has passed its checks.
[[nodiscard]] tl::unexpected<Error> endOfDryRun();

} // namespace mdash
