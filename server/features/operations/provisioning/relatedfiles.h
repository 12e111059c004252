#pragma once

#include "features/operations/provisioning/provisionedkind.h"

#include <mutex>

namespace mdash {

/// Finds the files that must be applied together with those that have changed, and reads no others. One per node; thread-safe.
class RelatedFiles
{
public:
    struct Selection
    {
        std::vector<ProvisioningFile> files;
        QSet<QString> elsewhere; // the subjects of the other files
    };
    using Read = std::function<std::vector<ProvisioningFile>(const QString &path)>;

    /// @p paths are all files of @p kind, in order.
    [[nodiscard]] Selection select(const ProvisionedKind &kind, const QStringList &paths, const ProvisioningRules &rules, const Read &read);

private:
    struct Subjects
    {
        QSet<QString> now, ever; // what has left a file may have to be released
    };

    std::mutex m_mutex;
    std::map<QStringList, QHash<QString, Subjects>> m_known; // by the kind's keys, and by path; guarded by m_mutex
};

} // namespace mdash
