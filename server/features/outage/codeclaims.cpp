#include "features/outage/codeclaims.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/identity/people/usersstore.h"
#include "features/operations/audit/auditstore.h"
#include "features/outage/journal/outageentries.h"
#include "features/outage/mode/outagesettings.h"
#include "platform/crypto/random.h"
#include "platform/feature/nodebase.h"
#include "platform/work/executor.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Also audits the command, which could not reach the audit log itself.
LoginRoutes::CodeOwner ownerOfGrant(Database &copy, OutageJournal &journal, const QString &issuer, const Result<CodeGrant> &grant)
{
    if (!grant)
        return fail(
            ErrorCode::BadGateway,
            userText("outage.codeIssuerAway",
                     u"The node that made this code does not respond, or no longer serves users. Create a code on another node."_s));
    const auto user = TRY(UsersStore(copy).find(UserId{grant->userId}));
    if (!user || user->isDisabled)
        return std::nullopt;
    AuditEvent event = localAuditEvent(issuer, u"command-line"_s, u"admin sign-in-code"_s, u"session"_s);
    event.actor = grant->operatorName;
    event.object = user->login;
    event.traceId = QString::fromLatin1(randomBytes(16).toHex());
    TRY(AuditStore(copy).insert(event));
    const OutageEntries entries = TRY(entriesOfAuditEvent(copy, event.traceId));
    TRY(journal.add(entries));
    return SignInCodesStore::Owner{{user->id, user->login}, {}};
}

} // namespace

CodeClaims::CodeClaims(NodeBase &node)
    : m_codes(OutageFiles(OutageSettings::of(*node.settings).dataDirectory), node.clock), m_cipher(node.secretKey),
      m_peers(node.outage.isOnCopy() ? std::make_unique<PeerClient>(node.secretKey) : nullptr)
{}

void CodeClaims::serve(const RequestParser::Header &header, DirectAnswer &response) const
{
    const std::string challenge = header.list(PeerCipher::challengeHeader);
    const auto code = m_cipher.open(PeerCipher::Message::Code, challenge, header.list(PeerCipher::requestHeader));
    const auto grant = code.and_then([this](const std::string &text) { return m_codes.take(Secret(QByteArray::fromStdString(text))); });
    response.status = grant ? 200 : code ? 503 : 401;
    response.contentType = "text/plain; charset=utf-8";
    if (grant)
        response.owned = m_cipher.seal(PeerCipher::Message::CodeGrant, challenge, jsonOf(*grant));
}

QFuture<LoginRoutes::CodeOwner> CodeClaims::use(const WorkerBase &worker, OutageJournal &journal, const Secret &code)
{
    const auto issuer = m_codes.issuerOf(code);
    if (!issuer || !*issuer)
        return readyFuture(issuer.map([](const auto &) { return std::optional<SignInCodesStore::Owner>(); }));
    const auto ownerOf = std::bind_front(ownerOfGrant, std::ref(worker.database), std::ref(journal), (*issuer)->name);
    if ((*issuer)->id == worker.node.nodeId)
        return readyFuture(ownerOf(m_codes.take(code)));
    const std::string challenge = randomBytes(16).toHex().toStdString();
    const auto open = [this, challenge](const EgressResponse &response) {
        return m_cipher.open(PeerCipher::Message::CodeGrant, challenge, response.body).and_then(readResponse<CodeGrant>);
    };
    return continueOn(worker.worker, m_peers->claimCode((*issuer)->url, challenge, code),
                      [ownerOf, open](const Result<EgressResponse> &response) { return ownerOf(response.and_then(open)); });
}

} // namespace mdash
