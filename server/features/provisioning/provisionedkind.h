#pragma once

#include "features/yaml/yamlvalue.h"
#include "model/principal.h"

#include <functional>

namespace mdash {

struct ProvisioningRules
{
    bool mayDelete = true; // what no file names any more
    bool mayDeleteAll = false; // also what came from a folder without any file
    std::function<bool()> goesOn = [] { return true; }; // false: stop before the next file
    std::function<void(const QString &)> tell = [](const QString &) {}; // what was not applied, and why
};

struct ProvisioningFile
{
    QString path;
    YamlValue content;
};

/// Something that a feature reads from provisioning files of its own. One per worker.
class ProvisionedKind
{
public:
    virtual ~ProvisionedKind() = default;
    /// Where its YAML files are, below the provisioning path: "alerting". Several kinds may share a folder, and its files.
    [[nodiscard]] virtual QString folder() const = 0;
    /// Members of a file that it reads. A file without a member that anybody reads is refused.
    [[nodiscard]] virtual QStringList keys() const = 0;
    /// Brings what all files together say into the database; the same files again write nothing. True if all of it was applied:
    /// what cannot be saved is told and tried again. Fails only if a file cannot be understood.
    virtual Result<bool> apply(const std::vector<ProvisioningFile> &files, const ProvisioningRules &rules) = 0;
};
using ProvisionedKinds = std::vector<ProvisionedKind *>;

/// Provisioning acts as an administrator of the organisation who is no user.
[[nodiscard]] Principal provisioner(OrgId orgId);

/// The folders of @p kinds, each once, sorted.
[[nodiscard]] QStringList foldersOf(const ProvisionedKinds &kinds);
/// What the kinds of @p folder read.
[[nodiscard]] QStringList keysIn(const ProvisionedKinds &kinds, const QString &folder);

} // namespace mdash
