#pragma once

#include "base/secret.h"

#include <QHash>
#include <QObject>

#include <functional>
#include <optional>

namespace mdash::console {

/// Passwords, tokens and passphrases by the id of their profile, in the desktop's keychain. Where none works they are kept until the
/// program ends, and never in a file.
class Keychain final : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// Calls @p done later, with an empty secret if there is none, unless @p context is gone. A locked keychain may take any time.
    void read(const QString &id, QObject *context, std::function<void(const Secret &)> done);
    void write(const QString &id, const Secret &secret);
    void forget(const QString &id);
    /// Until the program ends, and not in the keychain.
    void hold(const QString &id, const Secret &secret) { m_known.insert(id, secret); }
    /// What was held or written in this run; empty if nothing was.
    [[nodiscard]] Secret held(const QString &id) const { return m_known.value(id); }
    /// Asks for an entry that there is not, to learn whether a keychain answers.
    void check();

    /// Whether it did the last time; nothing before it was asked.
    [[nodiscard]] std::optional<bool> answers() const { return m_answers; }

Q_SIGNALS:
    void asked();
    /// The keychain did not do what it was asked for the profile @p id.
    void failed(const QString &id, const QString &sentence);

private:
    void hear(const QString &id, bool answers);

    QHash<QString, Secret> m_known;
    std::optional<bool> m_answers;
};

} // namespace mdash::console
