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

/// The profiles in a folder of settings. Each change reads the file first, since another console may run; a file that cannot be read is
/// never replaced. As long as there is none, each node whose certificate was accepted is a profile.
class ProfileStore final : public QObject
{
    Q_OBJECT

public:
    explicit ProfileStore(QString folder, QObject *parent = nullptr);

    [[nodiscard]] const std::vector<Profile> &all() const { return m_content.profiles; }
    /// Why the file could not be read; empty if it could.
    [[nodiscard]] const QString &problem() const { return m_problem; }
    /// Where accepted certificates are kept.
    [[nodiscard]] QString certificatesFile() const;

    [[nodiscard]] std::optional<Profile> withId(const QString &id) const;
    /// Fails with NotFound that lists the names.
    [[nodiscard]] Result<Profile> named(const QString &name) const;
    /// The one that has @p node; of several, one of production.
    [[nodiscard]] std::optional<Profile> having(const QUrl &node) const;
    /// The one that was opened last, unless it is production.
    [[nodiscard]] std::optional<Profile> toOpenAtStart() const;

    /// Adds one without an id, else replaces it. Returns it as it is stored.
    Result<Profile> put(const Profile &profile);
    Result<void> remove(const QString &id);
    Result<void> noteOpened(const QString &id);

    struct Imported
    {
        QStringList added, leftOut; // names; left out are those that were there
    };
    /// All or none. What is imported gets new ids, so no file can lead a kept secret to other nodes.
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
