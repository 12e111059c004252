#pragma once

#include "features/api/resources/resource.h"

#include <span>

namespace mdash {

/// Reads the rows of one kind in one organisation as resources, and accesses the table resource_metadata.
class ResourcesStore
{
public:
    using Resources = Result<std::vector<Resource>>;

    ResourcesStore(Database &database, ContentKind kind, OrgId orgId) : m_database(database), m_kind(kind), m_orgId(orgId) {}

    [[nodiscard]] Result<std::optional<Resource>> find(const QString &name);
    [[nodiscard]] Result<std::optional<Resource>> findDeleted(qint64 id);
    /// Sorted by name.
    [[nodiscard]] Resources after(const QString &name, qint64 limit);
    /// Newest first.
    [[nodiscard]] Resources history(qint64 id, qint64 belowGeneration, qint64 limit);
    /// The latest version whose content number is at most @p seq.
    [[nodiscard]] Result<std::optional<Resource>> asOf(qint64 id, qint64 seq);
    /// The last deleted object for each name, by descending id. A playlist whose name is in use counts as restored.
    [[nodiscard]] Resources trash(qint64 belowId, qint64 limit);
    /// The changes after the content number @p since, up to @p until, in order and without duplicates.
    [[nodiscard]] Resources changes(qint64 since, qint64 until);
    /// Loads the data of @p resource. Returns false if that version no longer exists.
    Result<bool> load(Resource &resource);
    /// Loads the data of those @p resources that are small and unchanged, so that load() needs no statement for them.
    Result<void> preload(std::span<Resource> resources);

    /// Stores labels, annotations and revision.
    Result<void> putMetadata(const Resource &resource);
    /// Records a change that creates no version.
    Result<void> touch(qint64 id, qint64 seq);
    Result<void> setMessage(const Resource &dashboard);
    /// Deletes at most @p limit metadata rows whose object no longer exists, not even in the trash.
    static Result<qint64> pruneMetadata(Database &database, qint64 limit);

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
