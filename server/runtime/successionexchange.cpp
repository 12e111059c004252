#include "runtime/successionexchange.h"

#include "base/json.h"
#include "features/outage/peers/peercipher.h"
#include "platform/cluster/outagetimers.h"
#include "platform/crypto/random.h"
#include "platform/net/egress.h"
#include "platform/storage/succession.h"
#include "platform/work/executor.h"
#include "runtime/knowndatabase.h"
#include "runtime/secretkey.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The challenge, a space, and the sealed time of the caller's newest entry.
constexpr std::string_view successionHeader = "x-md-succession";
constexpr std::string_view successionField = "succession";

qint64 newestTimeOf(const std::vector<SuccessionEntry> &entries)
{
    return entries.empty() ? 0 : std::ranges::max(entries, {}, &SuccessionEntry::since).since;
}

void readPeerEntries(const PeerCipher &cipher, const std::string &challenge, const EgressResponse &response,
                     std::vector<SuccessionEntry> &entries)
{
    const auto body = JsonDocument::parse(response.body);
    const auto text = cipher.open(PeerCipher::Message::Succession, challenge, body ? body->root()[successionField].string() : "");
    const auto list = JsonDocument::parse(text.value_or(""));
    for (const JsonValue &each : list ? list->root().elements() : std::vector<JsonValue>()) {
        if (const auto entry = SuccessionEntry::fromJson(each))
            entries.push_back(*entry);
    }
}

/// Certificates are not verified, because a node's address is rarely in them.
std::vector<SuccessionEntry> askForSuccession(const Secret &secretKey, const QStringList &urls, const QString &loadBalancerUrl,
                                              qint64 ownTime)
{
    const PeerCipher cipher(secretKey);
    const std::string challenge = randomAlphanumeric(24);
    const std::string header = challenge + ' ' + cipher.seal(PeerCipher::Message::SuccessionRequest, challenge, std::to_string(ownTime));
    Egress egress({});
    std::vector<QFuture<Result<EgressResponse>>> pending;
    for (const QString &url : urls) {
        pending.push_back(egress.send({.url = url.toStdString() + "readyz",
                                       .headers = {{std::string(successionHeader), header}},
                                       .timeout = timers::peerTimeout,
                                       .maxBody = 1 << 20,
                                       .tlsSkipVerify = true,
                                       .logsFailure = false,
                                       .proxy = url == loadBalancerUrl ? std::nullopt : std::optional(OutboundProxy())}));
    }
    std::vector<SuccessionEntry> entries;
    for (auto &future : pending) {
        future.waitForFinished();
        if (const auto response = takeResultOf(future))
            readPeerEntries(cipher, challenge, *response, entries);
    }
    return entries;
}

} // namespace

std::shared_ptr<Succession> makeSuccession(const NodeOptions &options)
{
    if (options.database.kind == DatabaseKind::Sqlite)
        return nullptr;
    const bool asksRootUrl = options.server.isRootUrlConfigured && options.settings->boolean(u"server"_s, u"probe_root_url"_s);
    const QString loadBalancerUrl = asksRootUrl ? options.server.rootUrl.toString(QUrl::FullyEncoded | QUrl::RemoveUserInfo) : QString();
    const auto ask = [loadBalancerUrl, configuredKey = options.security.secretKey, dataPath = options.dataPath](
                         const Succession::Peers &peers, bool alsoLoadBalancer, const std::vector<SuccessionEntry> &own) {
        constexpr qsizetype requests = 3; // it may send some to nodes that know nothing
        const Secret key = existingSecretKey(configuredKey, dataPath).value_or(Secret());
        const QStringList urls =
            peers.values() + QStringList(alsoLoadBalancer && !loadBalancerUrl.isEmpty() ? requests : 0, loadBalancerUrl);
        return key.isEmpty() || urls.isEmpty() ? std::vector<SuccessionEntry>()
                                               : askForSuccession(key, urls, loadBalancerUrl, newestTimeOf(own));
    };
    QStringList addresses;
    for (const QByteArray &address : databaseAddresses(options.database))
        addresses.append(QString::fromUtf8(address));
    return std::make_shared<Succession>(options.dataPath + "/succession.json"_L1, addresses, ask);
}

ReadinessExtension withSuccession(ReadinessExtension other, const DatabaseOptions &database, const Secret &secretKey)
{
    if (!database.succession)
        return other;
    return [other = std::move(other), succession = database.succession, cipher = PeerCipher(secretKey)](const RequestParser::Header &header,
                                                                                                        JsonWriter &json) {
        const QByteArrayList words = QByteArray::fromStdString(header.list(successionHeader)).split(' ');
        if (words.size() != 2)
            return other(header, json);
        const std::string challenge = words[0].toStdString();
        if (const auto callersTime = cipher.open(PeerCipher::Message::SuccessionRequest, challenge, words[1].toStdString())) {
            const std::vector<SuccessionEntry> entries = succession->entries();
            if (QByteArray::fromStdString(*callersTime).toLongLong() > newestTimeOf(entries))
                succession->isBehindPeer = true;
            std::string text;
            JsonWriter list(text);
            list.beginArray();
            for (const SuccessionEntry &entry : entries)
                list.raw(entry.json());
            list.endArray();
            json.member(successionField, cipher.seal(PeerCipher::Message::Succession, challenge, text));
        }
        return other(header, json);
    };
}

} // namespace mdash
