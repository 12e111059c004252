#pragma once

#include "model/principal.h"
#include "platform/yaml/yamlvalue.h"

#include <QSet>

#include <functional>
#include <optional>

namespace mdash {

class Database;

struct ProvisioningRules
{
    bool mayDelete = true; // objects that are no longer in any file
    bool mayDeleteAll = false; // also objects from a directory that has no files at all
    std::function<bool()> continuesOnError = [] { return true; }; // false: stop before the next file
    std::function<void(const QString &)> publish = [](const QString &) {}; // logs a message
    /// Reports an item that was not applied, and why, in the log and as a cluster warning. May be called twice with the same text.
    std::function<void(const QString &)> report = [](const QString &) {};
    /// The same for a whole file.
    std::function<void(const QString &)> reportFile = [](const QString &) {};
    /// If set, it gets the integrations that cannot send and each harmfulMistake, instead of the functions above.
    std::function<void(const QString &)> reportHarm{};
    /// Takes the path of a directory that is missing or unreadable, and whose objects are therefore kept.
    std::function<void(const QString &)> reportDirectory = [](const QString &) {};
    /// Takes the audit kind and the key of an object that a user has edited since its entry was applied.
    std::function<void(const char *, OrgId, const QString &)> noteEdit = [](const char *, OrgId, const QString &) {};
    /// Call if an object has lost its name, which unchanged files may still use. The following kinds then get all their files.
    std::function<void()> noteLostName = [] {};
    /// If set, the files with these paths have changed or gone, and all others have been applied without a fault.
    std::optional<QSet<QString>> changedFiles{};
    /// Whether a file that is not passed to ProvisionedKind::apply() has this subject.
    std::function<bool(const QString &)> isElsewhere = [](const QString &) { return false; };

    [[nodiscard]] bool hasChanged(const QString &path) const { return !changedFiles || changedFiles->contains(path); }
    /// For the files directly in @p directory, except those whose names end in @p otherSuffix.
    [[nodiscard]] bool hasChangeIn(const QString &directory, QLatin1StringView otherSuffix = QLatin1StringView("/")) const;
};

/// The items of one kind that could not be read. They are reported and skipped. Objects that they provisioned earlier must not be deleted.
class UnreadItems
{
public:
    explicit UnreadItems(ProvisioningRules rules = {}) : m_rules(std::move(rules)) {}

    /// Returns the value of @p read. On failure, returns nothing and records @p item of the file @p path as unread, identified by its field
    /// @p nameKey.
    template<class T>
    std::optional<T> take(Result<T> read, const QString &path, const YamlValue &item, const char *nameKey)
    {
        if (read)
            return *std::move(read);
        add(read.error(), path, item, item[nameKey].text().value_or(QString()));
        return std::nullopt;
    }
    /// The elements of the list @p value. If it is not a list, returns nothing, and any item may be unread.
    [[nodiscard]] std::vector<YamlValue> list(const QString &path, const YamlValue &value);
    void addFile(const Error &error, const QString &path);
    /// For a file that is applied, although a part of it is skipped that may hold any item.
    void addRest(const QString &text);
    /// Warns about the keys of @p value that were not read, down to @p levels below it, and about doubtful values. Call after reading it.
    void warnAboutKeys(const QString &path, const YamlValue &value, int levels = 128) const;
    [[nodiscard]] const ProvisioningRules &rules() const { return m_rules; }

    [[nodiscard]] bool isEmpty() const { return m_names.isEmpty(); }
    /// Whether the object @p name of a delete list stays, because an unread or another faulty item may be its replacement. Reports that.
    [[nodiscard]] bool holdsDeletion(const QString &name, bool hasFaultyItem) const;
    /// Whether the item with that name or uid is unread. An empty @p name means any whose name is unknown.
    [[nodiscard]] bool names(const QString &name) const { return m_names.contains(name); }
    /// Whether a file that could not be read at all may contain @p word.
    [[nodiscard]] bool mayMention(const QString &word) const;

private:
    void add(const Error &error, const QString &path, const YamlValue &item, const QString &name);

    ProvisioningRules m_rules;
    QStringList m_fileTexts; // of those files
    QStringList m_places; // file and field of each
    QSet<QString> m_names; // an empty name stands for items whose names are unknown
};

struct ProvisioningFile
{
    QString path;
    YamlValue content;
};

/// A kind of object that a feature reads from its own provisioning files. One per worker.
class ProvisionedKind
{
public:
    virtual ~ProvisionedKind() = default;
    /// The directory of its YAML files below the provisioning path, such as "alerting". Several kinds may share a directory and its files.
    [[nodiscard]] virtual QString folder() const = 0;
    /// The top-level keys that this kind reads. A file is rejected if no kind reads any of its keys.
    [[nodiscard]] virtual QStringList keys() const = 0;
    /// What @p document says something about. If a file changes, apply() gets it with all files that share a subject with it, directly or
    /// through others. By default, the one subject is folder().
    [[nodiscard]] virtual QSet<QString> subjectsOf(const YamlValue &document) const;
    /// Whether the database has objects that are marked as coming from its files.
    [[nodiscard]] virtual Result<bool> hasProvisioned() = 0;
    /// Applies the combined content of the files to the database. Applying the same files again writes nothing. Adds unreadable items to @p
    /// unread, which already lists the unreadable files. Returns false if something could not be saved. That is reported and retried.
    virtual Result<bool> apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules) = 0;
    /// Records the missing facts about the applied files. Changes no object.
    virtual Result<void> adopt(const std::vector<ProvisioningFile> & /*files*/) { return {}; }
};
using ProvisionedKinds = std::vector<ProvisionedKind *>;

/// Provisioning acts as an organisation administrator without a user account.
[[nodiscard]] Principal provisioner(OrgId orgId);

/// Fails with NotFound that names the field `orgId`.
[[nodiscard]] Result<void> requireProvisionedOrganisation(Database &database, OrgId orgId);

/// The distinct directories of @p kinds, sorted.
[[nodiscard]] QStringList foldersOf(const ProvisionedKinds &kinds);
/// The keys that the kinds in @p folder read.
[[nodiscard]] QStringList keysIn(const ProvisionedKinds &kinds, const QString &folder);

} // namespace mdash
