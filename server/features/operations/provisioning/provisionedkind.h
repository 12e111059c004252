#pragma once

#include "features/yaml/yamlvalue.h"
#include "model/principal.h"

#include <QSet>

#include <functional>
#include <optional>

namespace mdash {

struct ProvisioningRules
{
    bool mayDelete = true; // what no file names any more
    bool mayDeleteAll = false; // also what came from a folder without any file
    std::function<bool()> goesOn = [] { return true; }; // false: stop before the next file
    std::function<void(const QString &)> tell = [](const QString &) {}; // a remark for the log
    /// An item that was not applied, and why: for the log and as a cluster warning. May be called twice with one text.
    std::function<void(const QString &)> report = [](const QString &) {};
    /// The same for a whole file.
    std::function<void(const QString &)> reportFile = [](const QString &) {};
};

/// The items of one kind that could not be read. They are reported and skipped, and what they provisioned before must not be deleted.
class UnreadItems
{
public:
    explicit UnreadItems(ProvisioningRules rules = {}) : m_rules(std::move(rules)) {}

    /// The value of @p read. If it failed, nothing: @p item of the file @p path is unread, and is known by its field @p nameKey.
    template<class T>
    std::optional<T> take(Result<T> read, const QString &path, const YamlValue &item, const char *nameKey)
    {
        if (read)
            return *std::move(read);
        add(read.error(), path, item, item[nameKey].text().value_or(QString()));
        return std::nullopt;
    }
    /// The elements of the list @p value. If it is something else, none, and any item may be unread.
    [[nodiscard]] std::vector<YamlValue> list(const QString &path, const YamlValue &value);
    void addFile(const Error &error);

    [[nodiscard]] bool isEmpty() const { return m_names.isEmpty(); }
    /// Whether an item of that name or uid may be among them.
    [[nodiscard]] bool mayInclude(const QString &name) const { return m_names.contains(name) || m_names.contains(QString()); }

private:
    void add(const Error &error, const QString &path, const YamlValue &item, const QString &name);

    ProvisioningRules m_rules;
    QSet<QString> m_names; // an empty one stands for items whose names are unknown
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
    /// Brings what all files together say into the database; the same files again write nothing. What cannot be read is added
    /// to @p unread, which has the files that could not be read. False if something could not be saved: that is reported and tried again.
    virtual Result<bool> apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules) = 0;
};
using ProvisionedKinds = std::vector<ProvisionedKind *>;

/// Provisioning acts as an administrator of the organisation who is no user.
[[nodiscard]] Principal provisioner(OrgId orgId);

/// The folders of @p kinds, each once, sorted.
[[nodiscard]] QStringList foldersOf(const ProvisionedKinds &kinds);
/// What the kinds of @p folder read.
[[nodiscard]] QStringList keysIn(const ProvisionedKinds &kinds, const QString &folder);

} // namespace mdash
