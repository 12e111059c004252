#pragma once

#include "features/resources/resourcekinds.h"
#include "features/resources/resourcereader.h"
#include "features/trash/trashservice.h"

namespace mdash {

/// Whose write it is, and of what.
struct ResourceWrite
{
    const Principal &caller;
    ResourceType type;
    bool isDryRun = false;
};

/// Writes resources. Each write is made from a state that was read before, and undone if that is not the one it replaced; it is then
/// made anew, unless the client named the state. A dry run is a write that is always undone. One per worker.
class ResourceWriter
{
public:
    /// Makes the wanted object of the present one.
    using Change = std::function<Result<ResourceBody>(const JsonValue &)>;

    ResourceWriter(Database &database, ContentStore &content, ResourceReader &reader, ResourceKinds kinds, TrashListService &trashList,
                   TrashService &trash)
        : m_database(database), m_content(content), m_reader(reader), m_kinds(kinds), m_trashList(trashList), m_trash(trash)
    {}

    /// Restores the object if @p body is an item of the trash.
    [[nodiscard]] Result<Resource> create(const ResourceWrite &write, const ResourceBody &body);
    [[nodiscard]] Result<Resource> update(const ResourceWrite &write, const QString &name, const Change &change);
    /// Answers what was.
    [[nodiscard]] Result<Resource> remove(const ResourceWrite &write, const QString &name, const ResourcePreconditions &preconditions);

private:
    using Step = std::function<Result<void>(const BeforeCommit &)>;
    Result<Resource> restore(const ResourceWrite &write, const TrashItem &item, ResourceBody body);
    Result<Resource> updateOnce(const ResourceWrite &write, const QString &name, const Change &change);
    /// Runs @p step, which has to lead from @p former to @p generation, and stores the metadata of @p body with it.
    Result<Resource> commit(const ResourceWrite &write, const Resource &former, qint64 generation, const ResourceBody &body,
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
