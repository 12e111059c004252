#pragma once

#include <QMap>
#include <QStringList>

namespace mdash {

// A process reads a file for these only when its inode, size or times have changed. Symbolic links are followed. Thread-safe.

/// Changes with the bytes of the file. That of a missing file is the one of an empty file.
[[nodiscard]] QByteArray digestOfFile(const QString &path);
/// Also changes with the environment variables and the files that it refers to.
[[nodiscard]] QByteArray digestOfYamlFile(const QString &path, const QMap<QString, QString> &environment);
/// Dashboards in YAML lie among providers and other manifests. By the text, so that one with a mistake is named, not deleted. Nullopt if
/// the file cannot be read.
[[nodiscard]] std::optional<bool> isYamlDashboard(const QString &path);
/// See referencesIn().
[[nodiscard]] QStringList referencesInFile(const QString &path);

/// Empty if the file cannot be read.
[[nodiscard]] QByteArray bytesOfFile(const QString &path);
[[nodiscard]] QString textOfYamlFile(const QString &path);

} // namespace mdash
