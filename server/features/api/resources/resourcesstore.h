#pragma once

#include "features/resources/resource.h"

namespace mdash {

/// The rows of one kind in one organisation as resources, and table resource_metadata.
class ResourcesStore
{
public:
    using Resources = Result<std::vector<Resource>>;

    ResourcesStore(Database &database, ContentKind kind, OrgId orgId) : m_database(database), m_kind(kind), m_orgId(orgId) {}

    [[nodiscard]] Result<std::optional<Resource>> find(const QString &name);
    [[nodiscard]] Result<std::optional<Resource>> findDeleted(qint64 id);
    /// By name.
    [[nodiscard]] Resources after(const QString &name, qint64 most);
    /// Newest first.
    [[nodiscard]] Resources history(qint64 id, qint64 belowGeneration, qint64 most);
    /// The newest version of at most the content number @p seq.
    [[nodiscard]] Result<std::optional<Resource>> asOf(qint64 id, qint64 seq);
    /// The last one of each name that is free now, by falling id.
    [[nodiscard]] Resources trash(qint64 belowId, qint64 most);
    /// What happened after the content number @p since up to @p until, in order, each change once.
    [[nodiscard]] Resources changes(qint64 since, qint64 until);
    /// Gives @p resource its data; false if that version is gone meanwhile.
    Result<bool> load(Resource &resource);

    /// Stores labels, annotations and revision.
    Result<void> putMetadata(const Resource &resource);
    /// A change that makes no version.
    Result<void> touch(qint64 id, qint64 seq);
    Result<void> setMessage(const Resource &dashboard);
    /// Deletes at most @p most rows of metadata whose object is gone, also from the trash.
    static Result<qint64> pruneMetadata(Database &database, qint64 most);

private:
    [[nodiscard]] QString present() const;
    [[nodiscard]] QString logged() const;
    [[nodiscard]] QString versions() const;
    [[nodiscard]] QString withMetadata(const QString &states) const;

    Database &m_database;
    ContentKind m_kind;
    OrgId m_orgId;
};

} // namespace mdash
