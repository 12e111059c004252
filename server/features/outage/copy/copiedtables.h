#pragma once

#include <QStringList>

#include <vector>

namespace mdash {

/// A table of the local copy. Any other table is omitted, so a request that needs it fails with 503 in outage mode.
struct CopiedTable
{
    enum class Use {
        Read,
        Announced, // as Read, and compared only after a cluster event or once a minute, because it is large
        Written, // also by outage mode, in its working copy
        Empty, // no rows are copied, but outage mode needs it
    };

    QString name;
    Use use = Use::Read;
    QStringList unhashed{}; // columns that are large and never change alone, or whose changes do not matter
    QString rows{}; // SQL after "FROM name t" that selects the rows to copy
    QStringList withheld{}; // nullable columns that are not copied
};

[[nodiscard]] const std::vector<CopiedTable> &copiedTables();

} // namespace mdash
