#pragma once

#include "platform/net/mailer.h"

#include <curl/curl.h>

#include <array>
#include <memory>

namespace mdash {

/// One message on its way to the mail server: a curl easy handle and what its callbacks need.
class SmtpTransfer
{
public:
    /// All outlive this object. @p tokens is null without XOAUTH2.
    SmtpTransfer(const SmtpOptions &server, SmtpTokens *tokens, const MailMessage &message, const std::atomic<bool> &isStopping,
                 const MailHooks &hooks);
    SmtpTransfer(const SmtpTransfer &) = delete;
    SmtpTransfer &operator=(const SmtpTransfer &) = delete;

    /// Blocks until the server has judged the message. One result for each receiver, as of Mailer::sendToAll().
    [[nodiscard]] ReceiverResults run();
    /// Instead of run(): ends before the message would be announced. Gives the ms that it took.
    [[nodiscard]] Result<double> greet();

private:
    struct FreeEasy { void operator()(CURL *easy) const { curl_easy_cleanup(easy); } };
    struct FreeList { void operator()(curl_slist *list) const { curl_slist_free_all(list); } };

    using List = std::unique_ptr<curl_slist, FreeList>;

    static void append(List &list, const char *text);
    static curl_mimepart *addPart(curl_mime *whole, const char *type);
    void addHtml(CURL *easy, curl_mime *bodies);
    void addDocument(curl_mime *bodies);
    void setServer();
    void setMessage();
    void setTimeouts();
    [[nodiscard]] Result<void> perform();
    [[nodiscard]] CURLcode performWithPassword();
    [[nodiscard]] Result<CURLcode> performWithToken();
    [[nodiscard]] CURLcode performWith(const char *mechanisms);
    [[nodiscard]] bool isWanted() const;
    [[nodiscard]] bool isOverdue() const;
    [[nodiscard]] Error errorOf(CURLcode code) const;
    [[nodiscard]] Error connectionErrorOf(CURLcode code) const;
    void noteCommand(std::string_view line);
    void noteReply(std::string_view line);

    static std::size_t onRead(char *buffer, std::size_t, std::size_t most, void *self);
    static int onTrace(CURL *, curl_infotype kind, char *text, std::size_t length, void *self);
    static int onProgress(void *self, curl_off_t, curl_off_t, curl_off_t, curl_off_t);

    const SmtpOptions &m_server;
    SmtpTokens *const m_tokens;
    const MailMessage &m_message;
    const std::atomic<bool> &m_isStopping;
    const MailHooks &m_hooks;
    const std::chrono::steady_clock::time_point m_startedAt = std::chrono::steady_clock::now();
    std::chrono::steady_clock::time_point m_lastSentAt = m_startedAt;
    const std::unique_ptr<CURL, FreeEasy> m_easy;
    const std::unique_ptr<curl_mime, void (*)(curl_mime *)> m_parts{curl_mime_init(m_easy.get()), curl_mime_free};
    List m_receivers, m_head;
    bool m_hasBegun = false; // the message may have arrived
    std::size_t m_taken = 0; // bytes of its text that curl has
    enum class Stage { Greeting, Receivers, Data, Quit };
    Stage m_stage = Stage::Greeting;
    bool m_hasSentAuth = false;
    bool m_hasTimedOut = false;
    bool m_usesUtf8 = false; // curl does so if an address needs it and the server offers it
    std::string m_reply; // to the last command before QUIT; the lines of a long one are joined
    std::vector<std::string> m_receiverReplies; // to each RCPT that was sent; empty while it has none
};

} // namespace mdash
