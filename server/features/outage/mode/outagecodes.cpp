#include "features/outage/mode/outagecodes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/identity/sessions/createsignincode.h"
#include "features/identity/sessions/signincodesstore.h"
#include "features/outage/mode/timemark.h"
#include "platform/cluster/outagetimers.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QByteArray codePrefixOf(const QString &nodeId)
{
    return sha256Hex(nodeId.toUtf8()).left(8);
}

} // namespace

QString OutageCodes::pathOf(const Secret &code) const
{
    return m_files.workingDirectory + "/code-"_L1 + QString::fromLatin1(sha256Hex(code.reveal()));
}

bool OutageCodes::isYoungerThan(const QString &path, Millis age) const
{
    const auto written = readTimeMark(path);
    return written && std::chrono::abs(m_clock.now() - *written) < age;
}

void OutageCodes::setAccepted(bool isAccepted) const
{
    if (isAccepted)
        writeTimeMark(m_acceptedMark, m_clock.now());
    else
        QFile::remove(m_acceptedMark);
}

bool OutageCodes::areAccepted() const
{
    return isYoungerThan(m_acceptedMark, timers::stuckRound);
}

Result<Secret> OutageCodes::create(const QString &login, const QString &operatorName) const
{
    const auto copy = TRY(Database::open(localFileOptions(m_files.workingCopy)));
    const auto header = TRY(readCopyHeader(*copy));
    const User user = TRY(userForSignInCode(*copy, login));
    const Secret code(codePrefixOf(header.value_or(CopyHeader()).nodeId) + randomAlphanumeric(SignInCodesStore::codeLength).c_str());
    QFile file(pathOf(code));
    const QFile::Permissions readable = QFile::ReadOwner | QFile::ReadGroup | QFile::ReadOther; // root may run the command
    if (!file.open(QIODevice::WriteOnly) || !file.setPermissions(readable) ||
        file.write(jsonOf(CodeGrant{user.id.value, operatorName}).c_str()) < 0 || !file.flush())
        return fail(ErrorCode::Unavailable, u"%1 cannot be created: %2"_s.arg(file.fileName(), file.errorString()));
    return code;
}

Result<std::optional<ListedNode>> OutageCodes::issuerOf(const Secret &code) const
{
    const auto copy = TRY(Database::open(localFileOptions(m_files.workingCopy)));
    const auto header = TRY(readCopyHeader(*copy));
    for (const ListedNode &node : header ? header->cluster.nodes : std::vector<ListedNode>()) {
        if (code.reveal().startsWith(codePrefixOf(node.id)))
            return node;
    }
    return std::nullopt;
}

Result<CodeGrant> OutageCodes::take(const Secret &code) const
{
    if (!areAccepted())
        return fail(ErrorCode::Unavailable, {});
    QFile file(pathOf(code));
    if (!isYoungerThan(file.fileName(), SignInCodesStore::lifetime) || !file.open(QIODevice::ReadOnly))
        return CodeGrant();
    const std::string grant = file.readAll().toStdString();
    return file.remove() ? readResponse<CodeGrant>(grant) : CodeGrant();
}

} // namespace mdash
