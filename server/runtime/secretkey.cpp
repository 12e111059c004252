#include "runtime/secretkey.h"

#include "platform/crypto/random.h"

#include <QDir>
#include <QSaveFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString secretKeyFile(const QString &dataPath)
{
    return QDir(dataPath).filePath(u"secret_key"_s);
}

Result<Secret> createKey(const QString &path)
{
    const Secret key(randomBytes(32).toHex());
    QSaveFile file(path);
    const bool written = file.open(QIODevice::WriteOnly) && file.setPermissions(QFile::ReadOwner | QFile::WriteOwner) &&
                         file.write(key.reveal()) == key.reveal().size() && file.commit();
    if (!written)
        return fail(ErrorCode::Internal, u"cannot write the secret key to \"%1\": %2"_s.arg(path, file.errorString()));
    return key;
}

} // namespace

Result<Secret> secretKeyOf(const Secret &configured, const QString &dataPath)
{
    const auto key = existingSecretKey(configured, dataPath);
    return key && key->isEmpty() ? createKey(secretKeyFile(dataPath)) : key;
}

Result<Secret> existingSecretKey(const Secret &configured, const QString &dataPath)
{
    if (configured.reveal() == "SW2YcwTIb9zpOOhoPsMm") // published in Grafana's default settings
        return fail(ErrorCode::InvalidInput, u"[security] secret_key is Grafana's public default. Generate one: openssl rand -base64 36"_s);
    if (!configured.isEmpty())
        return configured;
    const QString path = secretKeyFile(dataPath);
    QFile file(path);
    if (!file.exists())
        return Secret();
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::Internal, u"cannot read the secret key in \"%1\": %2"_s.arg(path, file.errorString()));
    const Secret key(file.read(4'096).trimmed());
    if (key.reveal().size() < 32)
        return fail(ErrorCode::Internal, u"the secret key in \"%1\" is corrupt: expected at least 32 characters"_s.arg(path));
    return key;
}

} // namespace mdash
