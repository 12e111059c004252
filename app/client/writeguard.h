#pragma once

#include "client/clusterclient.h"

namespace mdash::console {

/// Authorises each write of a client. With Policy::RequiresReason, writes wait until the user enables write access with a reason. Write
/// access lasts 15 minutes. Nodes that support it also enforce the restriction for the session.
class WriteGuard final : public QObject
{
    Q_OBJECT

public:
    enum class Policy { Unrestricted, RequiresReason, Never };
    /// Message id of the error for blocked writes.
    static constexpr QLatin1StringView rejection = ClusterClient::notSent;
    /// The error of a write that the user has cancelled instead of giving a reason.
    [[nodiscard]] static QString declinedText() { return tr("Nothing was changed: write access was not enabled."); }
    static constexpr int maxReasonLength = 500;

    /// @p span is the duration of write access if the node does not provide one.
    WriteGuard(ClusterClient &client, Policy policy, std::chrono::milliseconds span = std::chrono::minutes(15));

    /// Prompts for a reason, even if no write is waiting.
    void fetch();
    void open(const QString &reason);
    /// Declines the prompt. All waiting writes fail.
    void decline();
    void close();

    [[nodiscard]] Policy policy() const { return m_policy; }
    [[nodiscard]] bool isFetching() const { return m_isFetching; }
    [[nodiscard]] bool hasPendingWrites() const { return !m_waiting.empty(); }
    /// The titles of the waiting writes that have one.
    [[nodiscard]] QStringList waitingTitles() const;
    [[nodiscard]] bool isOpen() const;
    /// Epoch ms, by the local clock.
    [[nodiscard]] qint64 closesAt() const { return m_closesAt; }
    [[nodiscard]] const QString &reason() const { return m_reason; }
    /// Why the last attempt to enable write access failed.
    [[nodiscard]] const QString &problem() const { return m_problem; }
    /// Whether only the console enforces the restriction. Without a session, the server neither blocks writes nor records the reason.
    [[nodiscard]] bool isAlone() const { return m_isAlone; }

Q_SIGNALS:
    void changed();

private:
    void authorise(const ClusterClient::Permit &permit);
    void onCancelled();
    void guardSession();
    void opened(const QString &reason, std::chrono::milliseconds span);
    void closed();
    void resolveWaiting(const Result<void> &result);

    ClusterClient &m_client;
    Policy m_policy;
    std::chrono::milliseconds m_span;
    std::vector<ClusterClient::Permit> m_waiting;
    QTimer m_end, m_again;
    qint64 m_closesAt = 0;
    QString m_reason, m_problem;
    bool m_isFetching = false, m_isAlone = false;
};

} // namespace mdash::console
