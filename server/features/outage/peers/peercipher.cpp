#include "features/outage/peers/peercipher.h"

#include "base/try.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/sealedsecret.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

SecretPlace placeOfMessage(PeerCipher::Message kind, const std::string &challenge)
{
    return {OrgId(), u"peer"_s, QString::fromStdString(challenge), QString::number(static_cast<int>(kind))};
}

} // namespace

PeerCipher::PeerCipher(const Secret &secretKey) : m_key(deriveKey(secretKey, "outage peers")) {}

std::string PeerCipher::seal(Message kind, const std::string &challenge, const std::string &text) const
{
    return sealSecret(m_key, DataKeyId{1}, placeOfMessage(kind, challenge), Secret(QByteArray::fromStdString(text)))
        .toBase64()
        .toStdString();
}

Result<std::string> PeerCipher::open(Message kind, const std::string &challenge, std::string_view sealed) const
{
    const Secret text =
        TRY(openSecret(m_key, placeOfMessage(kind, challenge), QByteArray::fromBase64(QByteArrayView(sealed).toByteArray())));
    return text.reveal().toStdString();
}

} // namespace mdash
