#include "platform/net/smtptransfer.h"

#include "base/utf8.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr long connectSeconds = 10;
constexpr long transferSeconds = 30;
constexpr long replySeconds = 30;
constexpr std::size_t longestReply = 300;

Error notYet(const QString &sentence)
{
    return {ErrorCode::Unavailable, sentence, u"mail.unavailable"_s, {}};
}

} // namespace

SmtpTransfer::SmtpTransfer(const SmtpOptions &server, const MailMessage &message, const std::atomic<bool> &isStopping,
                           const std::function<bool()> &mayBegin)
    : m_server(server), m_message(message), m_isStopping(isStopping), m_mayBegin(mayBegin), m_easy(curl_easy_init())
{
    for (const std::string &receiver : message.to)
        append(m_receivers, receiver.c_str());
    for (const std::string &field : message.head)
        append(m_head, field.c_str());
    append(m_head, "Content-Type: multipart/alternative");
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

void SmtpTransfer::addHtml(CURL *easy)
{
    curl_mime *whole = m_message.picture.empty() ? m_parts.get() : curl_mime_init(easy);
    curl_mime_data(addPart(whole, "text/html; charset=UTF-8"), m_message.html.data(), m_message.html.size());
    if (m_message.picture.empty())
        return;
    curl_mimepart *picture = addPart(whole, "image/png"), *related = curl_mime_addpart(m_parts.get());
    curl_mime_data(picture, m_message.picture.data(), m_message.picture.size());
    curl_slist *head = curl_slist_append(nullptr, "Content-Disposition: inline; filename=\"panel.png\"");
    curl_mime_headers(picture, curl_slist_append(head, "Content-ID: <panel.png>"), 1);
    curl_mime_type(related, "multipart/related; type=\"text/html\"");
    curl_mime_subparts(related, whole); // which owns it from now on
}

Result<void> SmtpTransfer::run()
{
    if (m_isStopping)
        return tl::unexpected(notYet(u"the node is stopping"_s));
    if (!m_easy || !m_receivers || !m_head || !m_parts)
        return tl::unexpected(notYet(u"out of memory"_s));
    setServer();
    setMessage();
    const CURLcode code = curl_easy_perform(m_easy.get());
    if (code != CURLE_OK)
        return tl::unexpected(errorOf(code));
    return {};
}

Result<double> SmtpTransfer::greet()
{
    CURL *easy = m_easy.get();
    if (m_isStopping || !easy)
        return tl::unexpected(notYet(m_isStopping ? u"the node is stopping"_s : u"out of memory"_s));
    setServer();
    curl_easy_setopt(easy, CURLOPT_CUSTOMREQUEST, "NOOP");
    curl_easy_setopt(easy, CURLOPT_NOBODY, 1L); // or the answer would go to standard output
    curl_easy_setopt(easy, CURLOPT_TIMEOUT, connectSeconds);
    curl_easy_setopt(easy, CURLOPT_SERVER_RESPONSE_TIMEOUT, connectSeconds);
    if (const CURLcode code = curl_easy_perform(easy); code != CURLE_OK)
        return tl::unexpected(errorOf(code));
    double seconds = 0;
    curl_easy_getinfo(easy, CURLINFO_TOTAL_TIME, &seconds);
    return seconds * 1000;
}

void SmtpTransfer::setServer()
{
    using Encryption = SmtpOptions::Encryption;
    CURL *easy = m_easy.get();
    curl_easy_setopt(easy, CURLOPT_URL, m_server.url.c_str());
    curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    curl_easy_setopt(easy, CURLOPT_PROXY, ""); // none from the environment
    curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(easy, CURLOPT_CONNECTTIMEOUT, connectSeconds);
    curl_easy_setopt(easy, CURLOPT_TIMEOUT, transferSeconds);
    curl_easy_setopt(easy, CURLOPT_SERVER_RESPONSE_TIMEOUT, replySeconds); // also of the goodbye, for which the other one does not count
    curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, &SmtpTransfer::onReply);
    curl_easy_setopt(easy, CURLOPT_HEADERDATA, this);
    curl_easy_setopt(easy, CURLOPT_XFERINFOFUNCTION, &SmtpTransfer::onProgress);
    curl_easy_setopt(easy, CURLOPT_XFERINFODATA, this);
    curl_easy_setopt(easy, CURLOPT_NOPROGRESS, 0L);
    const long encryption = m_server.encryption == Encryption::Always  ? CURLUSESSL_ALL
                          : m_server.encryption == Encryption::Never ? CURLUSESSL_NONE
                                                                       : CURLUSESSL_TRY;
    curl_easy_setopt(easy, CURLOPT_USE_SSL, encryption);
    // Where encryption is only taken when offered, clear text would do, too: a certificate that nobody vouches for is no worse.
    const bool isOpportunistic = m_server.encryption == Encryption::WhereOffered && m_server.url.starts_with("smtp://");
    if (!m_server.verifiesServer || isOpportunistic) {
        curl_easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, 0L);
        curl_easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, 0L);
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
    // Of unknown length, so that onRead() is asked for an empty text, too.
    curl_mime_data_cb(addPart(m_parts.get(), "text/plain; charset=UTF-8"), -1, &SmtpTransfer::onRead, nullptr, nullptr, this);
    addHtml(easy);
    curl_easy_setopt(easy, CURLOPT_HTTPHEADER, m_head.get());
    curl_easy_setopt(easy, CURLOPT_MIMEPOST, m_parts.get());
}

std::size_t SmtpTransfer::onRead(char *buffer, std::size_t, std::size_t most, void *self)
{
    auto &transfer = *static_cast<SmtpTransfer *>(self);
    if (!transfer.m_hasBegun && transfer.m_mayBegin && !transfer.m_mayBegin())
        return CURL_READFUNC_ABORT;
    transfer.m_hasBegun = true;
    const std::size_t count = transfer.m_message.text.copy(buffer, most, transfer.m_taken);
    transfer.m_taken += count;
    return count;
}

std::size_t SmtpTransfer::onReply(char *line, std::size_t, std::size_t length, void *self)
{
    static_cast<SmtpTransfer *>(self)->m_reply.assign(line, std::min(length, longestReply));
    return length;
}

int SmtpTransfer::onProgress(void *self, curl_off_t, curl_off_t, curl_off_t, curl_off_t)
{
    return static_cast<SmtpTransfer *>(self)->m_isStopping ? 1 : 0;
}

Error SmtpTransfer::errorOf(CURLcode code) const
{
    const QString reply = fromUtf8(trimmed(m_reply));
    switch (code) {
    case CURLE_URL_MALFORMAT:
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_CONNECT: return notYet(u"the mail server cannot be reached"_s);
    case CURLE_LOGIN_DENIED: return notYet(u"the mail server does not accept [smtp] user and password: %1"_s.arg(reply));
    case CURLE_USE_SSL_FAILED: return notYet(u"the mail server offers no encryption, which [smtp] startTLS_policy or a password demands"_s);
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CERTPROBLEM:
    case CURLE_SSL_CONNECT_ERROR: return notYet(u"no encrypted connection to the mail server: %1"_s.arg(QString::fromUtf8(curl_easy_strerror(code))));
    default: break;
    }
    if (m_reply.starts_with('5'))
        return {ErrorCode::BadGateway, u"the mail server refused the message: %1"_s.arg(reply), u"mail.refused"_s, {}};
    if (m_reply.starts_with('4'))
        return notYet(u"the mail server does not take the message now: %1"_s.arg(reply));
    if (m_hasBegun)
        return {ErrorCode::Timeout, u"the mail server did not say whether it took the message"_s, u"mail.unknown"_s, {}};
    return notYet(u"the mail server does not answer"_s);
}

} // namespace mdash
