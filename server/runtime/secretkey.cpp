#include "runtime/secretkey.h"

#include "platform/crypto/random.h"

#include <QDir>
#include <QSaveFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<Secret> makeKey(const QString &path)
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
    if (configured.reveal() == "SW2YcwTIb9zpOOhoPsMm") // published with the field's default settings
        return fail(ErrorCode::InvalidInput, u"[security] secret_key: everybody knows this one, expected a key of your own"_s);
    if (!configured.isEmpty())
        return configured;
    const QString path = QDir(dataPath).filePath(u"secret_key"_s);
    QFile file(path);
    if (!file.exists())
        return makeKey(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::Internal, u"cannot read the secret key in \"%1\": %2"_s.arg(path, file.errorString()));
    const Secret key(file.read(4'096).trimmed());
    if (key.reveal().size() < 32)
        return fail(ErrorCode::Internal, u"the secret key in \"%1\" is damaged: expected at least 32 characters"_s.arg(path));
    return key;
}

} // namespace mdash
