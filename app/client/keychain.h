#pragma once

#include "base/secret.h"

#include <QHash>
#include <QObject>

#include <functional>

namespace mdash::console {

/// Passwords and tokens by the id of their profile, in the desktop's keychain. Where none works they are kept until the program ends,
/// and never in a file.
class Keychain final : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// Calls @p done later, with an empty secret if there is none, unless @p context is gone. A locked keychain may take any time.
    void read(const QString &id, QObject *context, std::function<void(const Secret &)> done);
    void write(const QString &id, const Secret &secret);
    void forget(const QString &id);

Q_SIGNALS:
    /// The keychain did not do what it was asked for the profile @p id.
    void failed(const QString &id, const QString &sentence);

private:
    QHash<QString, Secret> m_known;
};

} // namespace mdash::console
