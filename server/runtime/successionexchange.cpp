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

/// The challenge, a space, and sealed: the time of the caller's newest entry, a space, and its node id.
constexpr std::string_view successionHeader = "x-md-succession";
constexpr std::string_view successionField = "succession";

qint64 newestTimeOf(const std::vector<SuccessionEntry> &entries)
{
    return entries.empty() ? 0 : std::ranges::max(entries, {}, &SuccessionEntry::since).since;
}

void readPeerEntries(const PeerCipher &cipher, const std::string &challenge, const EgressResponse &response,
                     std::vector<Succession::PeerEntry> &entries)
{
    const auto body = JsonDocument::parse(response.body);
    const auto text = cipher.open(PeerCipher::Message::Succession, challenge, body ? body->root()[successionField].string() : "");
    const auto document = JsonDocument::parse(text.value_or(""));
    const JsonValue known = document ? document->root() : JsonValue();
    for (const JsonValue &each : known["entries"].elements()) {
        if (const auto entry = SuccessionEntry::fromJson(each))
            entries.push_back({*entry, known["listsCaller"].boolean()});
    }
}

/// Certificates are not verified, because a node's address is rarely in them.
std::vector<Succession::PeerEntry> askForSuccession(const Secret &secretKey, const QStringList &urls, const QString &loadBalancerUrl,
                                                    const QString &question)
{
    const PeerCipher cipher(secretKey);
    const std::string challenge = randomAlphanumeric(24);
    const std::string header = challenge + ' ' + cipher.seal(PeerCipher::Message::SuccessionRequest, challenge, question.toStdString());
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
    std::vector<Succession::PeerEntry> entries;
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
    const auto ask = [loadBalancerUrl, configuredKey = options.security.secretKey,
                      dataPath = options.dataPath](const Succession::Peers &peers, bool alsoLoadBalancer, const QString &nodeId,
                                                   const std::vector<SuccessionEntry> &own) {
        constexpr qsizetype requests = 3; // it may send some to nodes that know nothing
        const Secret key = existingSecretKey(configuredKey, dataPath).value_or(Secret());
        const QStringList urls =
            peers.values() + QStringList(alsoLoadBalancer && !loadBalancerUrl.isEmpty() ? requests : 0, loadBalancerUrl);
        return key.isEmpty() || urls.isEmpty()
                   ? std::vector<Succession::PeerEntry>()
                   : askForSuccession(key, urls, loadBalancerUrl, u"%1 %2"_s.arg(QString::number(newestTimeOf(own)), nodeId));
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
        if (const auto opened = cipher.open(PeerCipher::Message::SuccessionRequest, challenge, words[1].toStdString())) {
            const QString question = QString::fromStdString(*opened);
            const std::vector<SuccessionEntry> entries = succession->entries();
            if (question.section(u' ', 0, 0).toLongLong() > newestTimeOf(entries))
                succession->isBehindPeer = true;
            std::string text;
            JsonWriter known(text);
            known.beginObject().member("listsCaller", succession->peers().contains(question.section(u' ', 1))).key("entries").beginArray();
            for (const SuccessionEntry &entry : entries)
                known.raw(entry.json());
            known.endArray().endObject();
            json.member(successionField, cipher.seal(PeerCipher::Message::Succession, challenge, text));
        }
        return other(header, json);
    };
}

} // namespace mdash
