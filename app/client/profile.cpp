#include "client/profile.h"

#include "base/try.h"
#include "client/fileio.h"
#include "client/nodeaddress.h"

#include <QCoreApplication>
#include <QSslKey>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ProfileTexts
{
    Q_DECLARE_TR_FUNCTIONS(ProfileTexts)
};

const QString lockedKey = u"console.lockedKey"_s;

Result<QStringList> checkedNodes(const QStringList &typed)
{
    QStringList nodes;
    for (const QString &each : typed) {
        const QUrl first(nodes.value(0));
        const auto node = TRY(parseNodeAddress(each, nodes.isEmpty() ? u"http"_s : first.scheme()));
        if (!nodes.isEmpty() && (!isAtLeastAsSecureAs(node, first) || !isAtLeastAsSecureAs(first, node)))
            return fail(
                ErrorCode::InvalidInput,
                ProfileTexts::tr(
                    "The nodes %1 and %2 mix http and https. Use the same scheme for all nodes, because each one receives the password.")
                    .arg(first.toString(), node.toString()));
        nodes.append(node.toString());
    }
    if (nodes.isEmpty())
        return fail(ErrorCode::InvalidInput, ProfileTexts::tr("Enter at least one node URL, such as https://node-a:3000"));
    nodes.removeDuplicates();
    return nodes;
}

Result<QList<QSslCertificate>> certificatesIn(const QString &file)
{
    const auto text = TRY(readSmallFile(file));
    const auto certificates = QSslCertificate::fromData(text);
    if (certificates.isEmpty())
        return fail(ErrorCode::InvalidInput, ProfileTexts::tr("%1 contains no certificate in PEM format.").arg(file));
    return certificates;
}

Result<QSslKey> privateKeyIn(const QString &file, const Secret &passphrase)
{
    const auto text = TRY(readSmallFile(file));
    const bool isLocked = text.contains("BEGIN ENCRYPTED PRIVATE KEY") || text.contains("Proc-Type: 4,ENCRYPTED");
    if (isLocked && passphrase.isEmpty())
        return fail(ErrorCode::InvalidInput,
                    ProfileTexts::tr("The key in %1 is encrypted. Enter its passphrase in the Clusters window.").arg(file), lockedKey);
    for (const QSsl::KeyAlgorithm algorithm : {QSsl::Rsa, QSsl::Ec}) {
        if (const QSslKey key(text, algorithm, QSsl::Pem, QSsl::PrivateKey, passphrase.reveal()); !key.isNull())
            return key;
    }
    if (isLocked)
        return fail(ErrorCode::InvalidInput, ProfileTexts::tr("Could not decrypt an RSA or EC key in %1. Check the passphrase.").arg(file),
                    lockedKey);
    return fail(ErrorCode::InvalidInput,
                ProfileTexts::tr("%1 contains no private key. Expected an RSA or EC key in PEM format.").arg(file));
}

} // namespace

QList<QUrl> Profile::addresses() const
{
    return QUrl::fromStringList(nodes);
}

QStringList profileColours()
{
    return {u"red"_s, u"orange"_s, u"green"_s, u"blue"_s, u"purple"_s};
}

Profile profileAt(const QUrl &node)
{
    return {.name = shortAddress(node), .nodes = {node.toString()}};
}

Credentials credentialsOf(const Profile &profile, const Secret &secret)
{
    return {profile.usesToken ? Credentials::Kind::Token : Credentials::Kind::Password, profile.user, secret, profile.keepsSecret};
}

Result<Profile> checked(Profile profile)
{
    profile.name = profile.name.simplified();
    const auto nodes = TRY(checkedNodes(profile.nodes));
    if (profile.name.isEmpty() || profile.name.size() > 80)
        return fail(ErrorCode::InvalidInput,
                    ProfileTexts::tr("The name is \"%1\", expected 1 to 80 characters.").arg(profile.name.left(100)));
    if (!profile.colour.isEmpty() && !profileColours().contains(profile.colour))
        return fail(
            ErrorCode::InvalidInput,
            ProfileTexts::tr("The colour is \"%1\", expected one of %2.").arg(profile.colour.left(100), profileColours().join(u", "_s)));
    if (profile.certificateFile.isEmpty() && !profile.keyFile.isEmpty())
        return fail(ErrorCode::InvalidInput, ProfileTexts::tr("The private key %1 needs a client certificate.").arg(profile.keyFile));
    profile.nodes = nodes;
    return profile;
}

bool lacksPassphrase(const Error &error)
{
    return error.messageId == lockedKey;
}

QString passphraseId(const Profile &profile)
{
    return profile.id + u"/key"_s;
}

Result<std::optional<QSslConfiguration>> tlsOf(const Profile &profile, const Secret &passphrase)
{
    if (profile.caFile.isEmpty() && profile.certificateFile.isEmpty())
        return std::nullopt;
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    if (!profile.caFile.isEmpty()) {
        const auto authorities = TRY(certificatesIn(profile.caFile));
        tls.setCaCertificates(authorities);
    }
    if (!profile.certificateFile.isEmpty()) {
        const auto chain = TRY(certificatesIn(profile.certificateFile));
        const auto key = TRY(privateKeyIn(profile.keyFile.isEmpty() ? profile.certificateFile : profile.keyFile, passphrase));
        tls.setLocalCertificateChain(chain);
        tls.setPrivateKey(key);
    }
    return tls;
}

} // namespace mdash::console
