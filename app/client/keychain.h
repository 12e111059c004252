#pragma once

#include "base/secret.h"

#include <QHash>
#include <QObject>

#include <functional>
#include <optional>

namespace mdash::console {

/// Stores passwords, tokens and passphrases in the desktop keychain, by profile id. Without a working keychain, they are kept in memory
/// until the program exits, and are never written to a file.
class Keychain final : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// Calls @p done asynchronously, unless @p context has been destroyed. The secret is empty if there is no entry. A locked keychain can
    /// delay the call indefinitely.
    void read(const QString &id, QObject *context, std::function<void(const Secret &)> done);
    void write(const QString &id, const Secret &secret);
    void forget(const QString &id);
    /// Keeps @p secret in memory until the program exits, without writing it to the keychain.
    void cache(const QString &id, const Secret &secret) { m_known.insert(id, secret); }
    /// Returns the secret that was cached or written in this run, or an empty one.
    [[nodiscard]] Secret cached(const QString &id) const { return m_known.value(id); }
    /// Reads a nonexistent entry to check whether a keychain is available.
    void check();

    /// Whether the keychain responded to the last read or write. Empty before the first one.
    [[nodiscard]] std::optional<bool> isAvailable() const { return m_isAvailable; }

Q_SIGNALS:
    void availabilityChecked();
    /// A keychain operation for the profile @p id failed.
    void failed(const QString &id, const QString &message);

private:
    void recordAvailability(const QString &id, bool isAvailable);

    QHash<QString, Secret> m_known;
    std::optional<bool> m_isAvailable;
};

} // namespace mdash::console
