#pragma once

#include "features/outage/copy/copyfile.h"
#include "simulator/databaseserver.h"

namespace mdash::simulator {

/// Takes the place of LocalCopy, with an image of the database that is reduced to the declared tables. Survives the node's restarts.
class NodeCopy
{
public:
    NodeCopy(World &world, const QString &dataDirectory) : m_world(world), m_files(dataDirectory) {}

    /// @p header is without the cluster's facts, which are read from @p source.
    void update(Database &source, CopyHeader header, const QString &clusterId);
    [[nodiscard]] const std::shared_ptr<const CopyHeader> &header() const { return m_header; }
    /// Writes the file, which is too slow to do at each update.
    void write();

    Millis updatedAt{0};

private:
    void makeWay(const QString &clusterId);
    void keepOlderStates(Database &file);

    World &m_world;
    const OutageFiles m_files;
    std::shared_ptr<const CopyHeader> m_header;
    Image m_image, m_imageOfStates; // they differ while the alert states cannot be read
    bool m_isWritten = true;
};

} // namespace mdash::simulator
