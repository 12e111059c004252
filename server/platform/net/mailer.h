#pragma once

#include "base/secret.h"
#include "platform/net/mailmessage.h"

#include <QFuture>
#include <QThreadPool>

#include <atomic>
#include <functional>
#include <memory>

namespace mdash {

class SmtpTokens;

/// The operator's mail server; `[smtp]`.
struct SmtpOptions
{
    enum class Encryption { WhereOffered, Always, Never }; // of what begins in clear text

    std::string url; // smtp://host:port/greeting, or smtps://, which is encrypted from the first byte; empty: no mail is sent
    std::string user;
    Secret password;
    Encryption encryption = Encryption::WhereOffered;
    bool verifiesServer = true;
    std::string certFile, keyFile; // PEM, what this node shows
    MailAddress from;
    std::string tokenUrl, clientId, scopes; // with a token URL, XOAUTH2 replaces the password
    Secret clientSecret;
    Millis timeout = std::chrono::minutes(5); // for the greeting, and for the reply to each command
    Millis dataTimeout = std::chrono::minutes(10); // for the confirmation of a message
};

/// Optional callbacks, which run on the sending thread.
struct MailHooks
{
    /// Called before each part of the text leaves, and may take some seconds. If the first call returns false, the result is Unavailable.
    std::function<bool()> mayBegin{};
    /// Called at least once a second, with the time since sending began. Returning false has the effect of a timeout.
    std::function<bool(Millis elapsed)> keepsWaiting{};
};

/// For Mail::to, then for each of Mail::others.
using ReceiverResults = std::vector<Result<void>>;

/// Error::messageId where the mail server works and has put off a message or a receiver (4xx).
inline constexpr QLatin1StringView mailDeferredId{"mail.deferred"};

/// Sends e-mail, on threads of its own: libcurl 7.88 holds its thread until the server has judged a message, so the
/// thread of all other outgoing requests would wait with it. Thread-safe; futures finish on a thread that must not be held.
/// Four e-mails are sent at a time, because mail servers limit connections. Those that take more than a second do not count.
class Mailer
{
public:
    /// @p clock outlives this object.
    Mailer(SmtpOptions options, const Clock &clock);
    ~Mailer();
    Mailer(const Mailer &) = delete;
    Mailer &operator=(const Mailer &) = delete;

    [[nodiscard]] bool isOn() const { return !m_options.url.empty(); }

    /// May take minutes, see the timeouts of SmtpOptions. Fails with a sentence for whoever caused the mail:
    /// PreconditionFailed if no mail is sent here, InvalidInput for an address that is none, BadGateway if the server refused the
    /// message for good, Unavailable if it surely did not take it and may do so later, Timeout if nobody knows. The server's reply, or why
    /// the connection failed, is in Error::reason.
    [[nodiscard]] QFuture<Result<void>> send(const Mail &mail);
    /// As send(), for several receivers: one that the server refuses does not keep the mail from the others.
    [[nodiscard]] QFuture<Result<ReceiverResults>> sendToAll(const Mail &mail, MailHooks hooks);
    /// As sendToAll(), on the calling thread, so that no other mail waits for it. Ends within a second once @p isStopping is set.
    [[nodiscard]] Result<ReceiverResults> transmit(const Mail &mail, const MailHooks &hooks, const std::atomic<bool> &isStopping) const;
    /// Connects, encrypts and signs in as send() would, and sends nothing; gives the ms that this took. Fails as send().
    [[nodiscard]] QFuture<Result<double>> greet(Millis timeout);
    /// Ends what is under way within a second; from now on everything is Unavailable.
    void stop() { m_isStopping = true; }

private:
    template<class Value>
    [[nodiscard]] QFuture<Result<Value>> enqueue(MailHooks hooks, std::function<Result<Value>(const MailHooks &)> talk);
    void runInPool(const MailHooks &hooks, const std::function<void(const MailHooks &)> &job);

    const SmtpOptions m_options;
    const Clock &m_clock;
    const std::unique_ptr<SmtpTokens> m_tokens; // null without XOAUTH2
    std::atomic<int> m_slow{0}; // e-mails whose thread does not count towards the limit
    std::atomic<bool> m_isStopping{false};
    std::atomic<int> m_waiting{0}; // or under way
    QThreadPool m_threads;
};

} // namespace mdash
