#pragma once

#include "client/profile.h"

#include <QObject>

#include <functional>
#include <vector>

namespace mdash::console {

struct ProfileFile
{
    std::vector<Profile> profiles;
    QString lastOpened; // id
};

/// Stores the profiles in the settings directory. Each change reloads the file first, because another console may be running. An unreadable
/// file is never overwritten. Until the file exists, each node with an accepted certificate counts as a profile.
class ProfileStore final : public QObject
{
    Q_OBJECT

public:
    explicit ProfileStore(QString folder, QObject *parent = nullptr);

    [[nodiscard]] const std::vector<Profile> &all() const { return m_content.profiles; }
    /// Why the file could not be read. Empty on success.
    [[nodiscard]] const QString &problem() const { return m_problem; }
    /// Path of the file with the accepted certificates.
    [[nodiscard]] QString certificatesFile() const;

    [[nodiscard]] std::optional<Profile> withId(const QString &id) const;
    /// Fails with NotFound, listing the existing names.
    [[nodiscard]] Result<Profile> named(const QString &name) const;
    /// Returns the profile that contains @p node. If several do, a production profile is preferred.
    [[nodiscard]] std::optional<Profile> having(const QUrl &node) const;
    /// Returns the last opened profile, unless it is production.
    [[nodiscard]] std::optional<Profile> toOpenAtStart() const;

    /// Adds @p profile if it has no id, and otherwise replaces the stored one. Returns the profile as stored.
    Result<Profile> put(const Profile &profile);
    Result<void> remove(const QString &id);
    Result<void> recordOpened(const QString &id);

    struct Imported
    {
        QStringList added, skipped; // profile names; existing profiles are skipped
    };
    /// Imports atomically. Imported profiles get new ids, so a file cannot redirect a stored secret to other nodes.
    Result<Imported> importFrom(const QString &path);
    [[nodiscard]] Result<void> exportTo(const QString &path) const;

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] QString file() const;
    [[nodiscard]] Result<ProfileFile> read() const;
    Result<void> change(const std::function<Result<void>(ProfileFile &)> &edit);

    QString m_folder, m_problem;
    ProfileFile m_content;
};

} // namespace mdash::console
