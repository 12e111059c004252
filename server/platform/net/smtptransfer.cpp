#include "platform/net/smtptransfer.h"

#include "base/try.h"
#include "base/utf8.h"
#include "platform/net/curltrust.h"
#include "platform/net/smtptokens.h"

#include <netinet/in.h>
#include <netinet/tcp.h>

#include <cerrno>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr Millis quitTimeout{500};
constexpr std::size_t longestReply = 300;

Error notYet(const UserText &sentence, const UserText &reason = {})
{
    return {ErrorCode::Unavailable, sentence, u"mail.unavailable"_s, {}, reason};
}

bool isSmtpRefusal(std::string_view reply)
{
    return reply.starts_with('4') || reply.starts_with('5');
}

/// Old servers reply to RCPT with 552 where they mean 452 (RFC 5321, 4.5.3.1.10). A status of the mailbox or the message says otherwise.
bool meansTooManyReceivers(std::string_view reply)
{
    return reply.starts_with("552") && reply.find("5.2.") != 4 && reply.find("5.3.") != 4;
}

/// @p reply begins with 4 or 5.
Error smtpRefusalOf(std::string_view reply, bool isTemporary = false)
{
    if (reply.starts_with("530")) // the operator can correct that, so the message is kept
        return notYet(userText("smtp.authenticationRequired", u"the mail server requires [smtp] user and password, or encryption"_s),
                      fromUtf8(reply));
    if (reply.starts_with('5') && !isTemporary)
        return {ErrorCode::BadGateway,
                userText("smtp.messageRejected", u"the mail server rejected the message"_s),
                u"mail.refused"_s,
                {},
                fromUtf8(reply)};
    return {ErrorCode::Unavailable,
            userText("smtp.messageDeferred", u"the mail server temporarily rejected the message"_s),
            mailDeferredId,
            {},
            fromUtf8(reply)};
}

/// Makes curl try the server's next address after about 15 s. Its own connect timeout cannot, because that includes the greeting.
int limitConnectionAttempts(void *, curl_socket_t socket, curlsocktype)
{
    constexpr int retransmissions = 3;
    setsockopt(socket, IPPROTO_TCP, TCP_SYNCNT, &retransmissions, sizeof retransmissions);
    return CURL_SOCKOPT_OK;
}

} // namespace

SmtpTransfer::SmtpTransfer(const SmtpOptions &server, SmtpTokens *tokens, const MailMessage &message, const std::atomic<bool> &isStopping,
                           const MailHooks &hooks)
    : m_server(server), m_tokens(tokens), m_message(message), m_isStopping(isStopping), m_hooks(hooks), m_easy(curl_easy_init())
{
    for (const std::string &receiver : message.to)
        append(m_receivers, receiver.c_str());
    for (const std::string &field : message.head)
        append(m_head, field.c_str());
    append(m_head, message.document.bytes.empty() ? "Content-Type: multipart/alternative" : "Content-Type: multipart/mixed");
}

void SmtpTransfer::append(List &list, const char *text)
{
    list.reset(curl_slist_append(list.release(), text));
}

curl_mimepart *SmtpTransfer::addPart(curl_mime *whole, const char *type)
{
    curl_mimepart *part = curl_mime_addpart(whole);
    curl_mime_type(part, type);
    curl_mime_encoder(part, "base64");
    return part;
}

void SmtpTransfer::addHtml(CURL *easy, curl_mime *bodies)
{
    curl_mime *whole = m_message.picture.empty() ? bodies : curl_mime_init(easy);
    curl_mime_data(addPart(whole, "text/html; charset=UTF-8"), m_message.html.data(), m_message.html.size());
    if (m_message.picture.empty())
        return;
    curl_mimepart *picture = addPart(whole, "image/png"), *related = curl_mime_addpart(bodies);
    curl_mime_data(picture, m_message.picture.data(), m_message.picture.size());
    curl_slist *head = curl_slist_append(nullptr, "Content-Disposition: inline; filename=\"panel.png\"");
    curl_mime_headers(picture, curl_slist_append(head, "Content-ID: <panel.png>"), 1);
    curl_mime_type(related, "multipart/related; type=\"text/html\"");
    curl_mime_subparts(related, whole); // which owns it from now on
}

/// Takes ownership of @p bodies, the text and the HTML.
void SmtpTransfer::addDocument(curl_mime *bodies)
{
    curl_mimepart *alternatives = curl_mime_addpart(m_parts.get());
    curl_mime_type(alternatives, "multipart/alternative");
    curl_mime_subparts(alternatives, bodies);
    curl_mimepart *document = addPart(m_parts.get(), "application/pdf");
    curl_mime_data(document, m_message.document.bytes.data(), m_message.document.bytes.size());
    const QByteArray disposition = // RFC 2231
        "Content-Disposition: attachment;\r\n filename*=UTF-8''" + m_message.document.fileName.toUtf8().toPercentEncoding();
    curl_mime_headers(document, curl_slist_append(nullptr, disposition.constData()), 1);
}

ReceiverResults SmtpTransfer::run()
{
    if (m_isStopping || !m_easy || !m_receivers || !m_head || !m_parts)
        return ReceiverResults(m_message.to.size(),
                               tl::unexpected(notYet(m_isStopping ? userText("smtp.nodeStopping", u"the node is stopping"_s)
                                                                  : userText("smtp.outOfMemory", u"out of memory"_s))));
    setServer();
    setMessage();
    ReceiverResults results(m_message.to.size(), perform());
    for (std::size_t i = 0; i < std::min(results.size(), m_receiverReplies.size()); ++i) {
        if (!isSmtpRefusal(m_receiverReplies[i]))
            continue;
        Error refusal = smtpRefusalOf(m_receiverReplies[i], meansTooManyReceivers(m_receiverReplies[i]));
        if (!m_usesUtf8 && std::ranges::any_of(m_message.to[i], [](unsigned char byte) { return byte > 0x7f; }))
            refusal.detail = userText("smtp.utf8Unsupported", u"the mail server does not support non-ASCII addresses (SMTPUTF8)"_s);
        results[i] = tl::unexpected(refusal);
    }
    return results;
}

Result<void> SmtpTransfer::perform()
{
    const CURLcode code = TRY(m_tokens ? performWithToken() : Result<CURLcode>(performWithPassword()));
    if (code == CURLE_OK || (m_hasBegun && m_reply.starts_with("250"))) // curl also reports an abort after the confirmation
        return {};
    return tl::unexpected(errorOf(m_hasTimedOut ? CURLE_OPERATION_TIMEDOUT : code));
}

/// Left to itself, curl prefers Kerberos, for which a node has no ticket, and NTLM. Grafana's mechanisms come first.
CURLcode SmtpTransfer::performWithPassword()
{
    const CURLcode code = performWith("AUTH=CRAM-MD5;AUTH=PLAIN;AUTH=LOGIN");
    return code != CURLE_LOGIN_DENIED || m_hasSentAuth ? code : performWith("AUTH=DIGEST-MD5;AUTH=NTLM");
}

Result<CURLcode> SmtpTransfer::performWithToken()
{
    const auto signInWith = [this](const Secret &token) {
        curl_easy_setopt(m_easy.get(), CURLOPT_XOAUTH2_BEARER, token.reveal().constData());
        return performWith("AUTH=XOAUTH2");
    };
    if (const auto cached = m_tokens->cached()) { // it may have been revoked
        if (const CURLcode code = signInWith(*cached); code != CURLE_LOGIN_DENIED || !m_hasSentAuth)
            return code;
    }
    return m_tokens->fetch([this] { return isWanted(); }).map(signInWith);
}

CURLcode SmtpTransfer::performWith(const char *mechanisms)
{
    m_stage = Stage::Greeting;
    m_reply.clear();
    m_lastSentAt = std::chrono::steady_clock::now();
    curl_easy_setopt(m_easy.get(), CURLOPT_LOGIN_OPTIONS, mechanisms);
    return curl_easy_perform(m_easy.get());
}

Result<double> SmtpTransfer::greet()
{
    CURL *easy = m_easy.get();
    if (m_isStopping || !easy)
        return tl::unexpected(notYet(m_isStopping ? userText("smtp.nodeStopping", u"the node is stopping"_s)
                                                  : userText("smtp.outOfMemory", u"out of memory"_s)));
    setServer();
    curl_easy_setopt(easy, CURLOPT_CUSTOMREQUEST, "NOOP");
    curl_easy_setopt(easy, CURLOPT_NOBODY, 1L); // or the answer would go to standard output
    TRY(perform());
    double seconds = 0;
    curl_easy_getinfo(easy, CURLINFO_TOTAL_TIME, &seconds);
    return seconds * 1000;
}

/// onProgress() applies the timeouts, because curl's cannot differ between the steps.
void SmtpTransfer::setTimeouts()
{
    constexpr long oneDay = 86'400;
    CURL *easy = m_easy.get();
    curl_easy_setopt(easy, CURLOPT_CONNECTTIMEOUT, oneDay);
    curl_easy_setopt(easy, CURLOPT_SERVER_RESPONSE_TIMEOUT, oneDay);
    curl_easy_setopt(easy, CURLOPT_XFERINFOFUNCTION, &SmtpTransfer::onProgress);
    curl_easy_setopt(easy, CURLOPT_XFERINFODATA, this);
    curl_easy_setopt(easy, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(easy, CURLOPT_FORBID_REUSE, 1L); // otherwise QUIT is sent during the cleanup, which does not call onProgress()
    curl_easy_setopt(easy, CURLOPT_SOCKOPTFUNCTION, &limitConnectionAttempts);
    curl_easy_setopt(easy, CURLOPT_TCP_KEEPALIVE, 1L); // firewalls drop idle connections
}

void SmtpTransfer::setServer()
{
    using Encryption = SmtpOptions::Encryption;
    CURL *easy = m_easy.get();
    curl_easy_setopt(easy, CURLOPT_URL, m_server.url.c_str());
    curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    curl_easy_setopt(easy, CURLOPT_PROXY, ""); // none from the environment
    curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
    setTimeouts();
    // Only the trace shows to which command a reply belongs. Nothing of it is logged.
    curl_easy_setopt(easy, CURLOPT_DEBUGFUNCTION, &SmtpTransfer::onTrace);
    curl_easy_setopt(easy, CURLOPT_DEBUGDATA, this);
    curl_easy_setopt(easy, CURLOPT_VERBOSE, 1L);
    const long encryption = m_server.encryption == Encryption::Always  ? CURLUSESSL_ALL
                          : m_server.encryption == Encryption::Never ? CURLUSESSL_NONE
                                                                       : CURLUSESSL_TRY;
    curl_easy_setopt(easy, CURLOPT_USE_SSL, encryption);
    // Where encryption is only taken when offered, clear text would do, too: a certificate that nobody vouches for is no worse.
    const bool isOpportunistic = m_server.encryption == Encryption::WhereOffered && m_server.url.starts_with("smtp://");
    if (!m_server.verifiesServer || isOpportunistic) {
        curl_easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, 0L);
        curl_easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, 0L);
    } else {
        useTrustStore(easy);
    }
    if (!m_server.certFile.empty()) {
        curl_easy_setopt(easy, CURLOPT_SSLCERT, m_server.certFile.c_str());
        curl_easy_setopt(easy, CURLOPT_SSLKEY, m_server.keyFile.c_str());
    }
    if (!m_server.user.empty()) {
        curl_easy_setopt(easy, CURLOPT_USERNAME, m_server.user.c_str());
        curl_easy_setopt(easy, CURLOPT_PASSWORD, m_server.password.reveal().constData());
    }
}

void SmtpTransfer::setMessage()
{
    CURL *easy = m_easy.get();
    curl_easy_setopt(easy, CURLOPT_MAIL_FROM, m_message.from.c_str());
    curl_easy_setopt(easy, CURLOPT_MAIL_RCPT, m_receivers.get());
    curl_easy_setopt(easy, CURLOPT_MAIL_RCPT_ALLLOWFAILS, 1L);
    const bool hasDocument = !m_message.document.bytes.empty();
    curl_mime *bodies = hasDocument ? curl_mime_init(easy) : m_parts.get();
    // Of unknown length, so that onRead() is asked for an empty text, too.
    curl_mime_data_cb(addPart(bodies, "text/plain; charset=UTF-8"), -1, &SmtpTransfer::onRead, nullptr, nullptr, this);
    addHtml(easy, bodies);
    if (hasDocument)
        addDocument(bodies);
    curl_easy_setopt(easy, CURLOPT_HTTPHEADER, m_head.get());
    curl_easy_setopt(easy, CURLOPT_MIMEPOST, m_parts.get());
}

std::size_t SmtpTransfer::onRead(char *buffer, std::size_t, std::size_t most, void *self)
{
    auto &transfer = *static_cast<SmtpTransfer *>(self);
    if (transfer.m_hooks.mayBegin && !transfer.m_hooks.mayBegin())
        return CURL_READFUNC_ABORT;
    transfer.m_hasBegun = true;
    const std::size_t count = transfer.m_message.text.copy(buffer, most, transfer.m_taken);
    transfer.m_taken += count;
    return count;
}

int SmtpTransfer::onTrace(CURL *, curl_infotype kind, char *text, std::size_t length, void *self)
{
    if (kind == CURLINFO_HEADER_OUT || kind == CURLINFO_DATA_OUT)
        static_cast<SmtpTransfer *>(self)->m_lastSentAt = std::chrono::steady_clock::now();
    if (kind == CURLINFO_HEADER_OUT)
        static_cast<SmtpTransfer *>(self)->noteCommand({text, length});
    else if (kind == CURLINFO_HEADER_IN)
        static_cast<SmtpTransfer *>(self)->noteReply(trimmed({text, length}));
    return 0;
}

void SmtpTransfer::noteCommand(std::string_view line)
{
    if (line.starts_with("QUIT\r")) {
        m_stage = Stage::Quit;
        return;
    }
    m_reply.clear();
    m_hasSentAuth = m_hasSentAuth || line.starts_with("AUTH ");
    m_usesUtf8 = m_usesUtf8 || line.ends_with(" SMTPUTF8\r\n");
    if (line.starts_with("RCPT TO:")) {
        m_stage = Stage::Receivers;
        m_receiverReplies.emplace_back();
    } else if (m_stage == Stage::Receivers) {
        m_stage = Stage::Data;
    }
}

void SmtpTransfer::noteReply(std::string_view line)
{
    constexpr std::size_t codeLength = 3;
    if (m_stage == Stage::Quit || line.size() < codeLength)
        return;
    if (m_reply.starts_with(line.substr(0, codeLength)))
        m_reply.append(" ").append(line.substr(std::min(line.size(), codeLength + 1)));
    else
        m_reply = line;
    m_reply.resize(std::min(m_reply.size(), longestReply));
    if (m_stage == Stage::Receivers)
        m_receiverReplies.back() = m_reply;
}

int SmtpTransfer::onProgress(void *self, curl_off_t, curl_off_t, curl_off_t, curl_off_t)
{
    auto &transfer = *static_cast<SmtpTransfer *>(self);
    if (!transfer.isOverdue() && transfer.isWanted())
        return 0;
    transfer.m_hasTimedOut |= transfer.m_stage != Stage::Quit && !transfer.m_isStopping;
    return 1;
}

bool SmtpTransfer::isWanted() const
{
    const auto elapsed = std::chrono::ceil<Millis>(std::chrono::steady_clock::now() - m_startedAt);
    return !m_isStopping && (!m_hooks.keepsWaiting || m_hooks.keepsWaiting(elapsed));
}

bool SmtpTransfer::isOverdue() const
{
    const Millis limit = m_hasBegun ? m_server.dataTimeout : m_server.timeout;
    return std::chrono::steady_clock::now() - m_lastSentAt >= (m_stage == Stage::Quit ? quitTimeout : limit);
}

Error SmtpTransfer::errorOf(CURLcode code) const
{
    const QString reply = isSmtpRefusal(m_reply) ? fromUtf8(m_reply) : QString();
    if (code == CURLE_LOGIN_DENIED)
        return notYet(m_tokens ? userText("smtp.tokenRejected", u"the mail server rejected the OAuth2 token for [smtp] user"_s)
                               : userText("smtp.credentialsRejected", u"the mail server rejected [smtp] user and password"_s),
                      m_hasSentAuth ? UserText(reply) : userText("smtp.noAuthMechanism", u"no supported authentication mechanism"_s));
    if (code == CURLE_USE_SSL_FAILED)
        return notYet(
            userText("smtp.tlsUnsupported",
                     u"the mail server does not support STARTTLS, which is required by [smtp] startTLS_policy or for sending a password"_s),
            reply);
    return reply.isEmpty() ? connectionErrorOf(code) : smtpRefusalOf(m_reply);
}

Error SmtpTransfer::connectionErrorOf(CURLcode code) const
{
    long systemError = 0;
    curl_easy_getinfo(m_easy.get(), CURLINFO_OS_ERRNO, &systemError);
    const UserText cause = QString::fromUtf8(curl_easy_strerror(code)),
                   unreachable = userText("smtp.unreachable", u"the mail server cannot be reached"_s);
    switch (code) {
    case CURLE_URL_MALFORMAT: return notYet(unreachable, cause);
    case CURLE_COULDNT_RESOLVE_HOST: return notYet(unreachable, userText("net.unknownHost", u"unknown host"_s));
    case CURLE_COULDNT_CONNECT:
        return notYet(unreachable, systemError == ECONNREFUSED ? userText("sql.connectionRefused", u"connection refused"_s) : cause);
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CERTPROBLEM:
    case CURLE_SSL_CONNECT_ERROR:
        return notYet(userText("smtp.tlsFailed", u"TLS connection to the mail server failed"_s), u"TLS: "_s + cause);
    default: break;
    }
    const UserText reason = code == CURLE_OPERATION_TIMEDOUT ? UserText(u"timeout"_s) : cause;
    if (m_hasBegun)
        return {ErrorCode::Timeout,
                userText("smtp.deliveryUnconfirmed", u"the mail server did not confirm that it accepted the message"_s),
                u"mail.unknown"_s,
                {},
                reason};
    return notYet(userText("smtp.timeout", u"the mail server is not responding"_s), reason);
}

} // namespace mdash
