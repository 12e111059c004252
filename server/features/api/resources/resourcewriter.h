#pragma once

#include "features/api/resources/resourcekinds.h"
#include "features/api/resources/resourcereader.h"
#include "features/dashboards/trash/trashservice.h"

namespace mdash {

/// The caller and the resource type of a write.
struct ResourceWrite
{
    const Principal &caller;
    ResourceType type;
    bool isDryRun = false;
};

/// Writes resources with optimistic concurrency. A write is rolled back if the state that it was based on has changed. It is then retried,
/// unless the client specified that state. A dry run is a write that is always rolled back. One per worker.
class ResourceWriter
{
public:
    /// Computes the desired object from the current one.
    using Change = std::function<Result<ResourceBody>(const JsonValue &)>;

    ResourceWriter(Database &database, ContentStore &content, ResourceReader &reader, ResourceKinds kinds, TrashListService &trashList,
                   TrashService &trash)
        : m_database(database), m_content(content), m_reader(reader), m_kinds(kinds), m_trashList(trashList), m_trash(trash)
    {}

    /// Restores the object if @p body is an item in the trash.
    [[nodiscard]] Result<Resource> create(const ResourceWrite &write, const ResourceBody &body);
    [[nodiscard]] Result<Resource> update(const ResourceWrite &write, const QString &name, const Change &change);
    /// Returns the deleted object.
    [[nodiscard]] Result<Resource> remove(const ResourceWrite &write, const QString &name, const ResourcePreconditions &preconditions);

private:
    using Step = std::function<Result<void>(const BeforeCommit &)>;
    Result<Resource> restore(const ResourceWrite &write, const TrashItem &item, ResourceBody body);
    Result<Resource> updateOnce(const ResourceWrite &write, const QString &name, const Change &change);
    /// Runs @p step, which must advance @p previous to @p generation, and stores the metadata of @p body in the same transaction.
    Result<Resource> commit(const ResourceWrite &write, const Resource &previous, qint64 generation, const ResourceBody &body,
                            const Step &step);
    Result<void> touch(const ResourceWrite &write, const Resource &resource, const BeforeCommit &last);

    Database &m_database;
    ContentStore &m_content;
    ResourceReader &m_reader;
    ResourceKinds m_kinds;
    TrashListService &m_trashList;
    TrashService &m_trash;
};

} // namespace mdash
