#pragma once

#include "client/profile.h"
#include "client/signin.h"

#include <QElapsedTimer>
#include <QObject>

#include <vector>

namespace mdash::console {

struct TestStep
{
    enum class Verdict { Good, Doubtful, Bad };
    QString node, name;
    Verdict verdict = Verdict::Good;
    QString text; // what was found, and what to do about it
    qint64 ms = 0;
};

/// Tries a profile step by step: name, connection, TLS and readiness of each node; then, at the first that answers, signing in, version
/// and role. Changes nothing, and leaves no session behind.
class ConnectionTest final : public QObject
{
    Q_OBJECT

public:
    ConnectionTest(Profile profile, Credentials credentials, const QString &certificatesFile, QObject *parent = nullptr);

    /// @p passphrase is that of the profile's key.
    void start(const Secret &passphrase = {});
    [[nodiscard]] const std::vector<TestStep> &steps() const { return m_steps; }

Q_SIGNALS:
    void stepped();
    void ended();

private:
    void note(const QString &name, TestStep::Verdict verdict, const QString &text);
    void nextNode();
    void reach();
    void hearReadiness(const NodeOutcome &outcome);
    void signIn();
    void hearVersion(const NodeOutcome &outcome);
    void hearRole(const NodeOutcome &outcome);
    void ask(const QString &path, void (ConnectionTest::*hear)(const NodeOutcome &));

    Profile m_profile;
    Credentials m_credentials;
    TrustedCertificates m_trusted;
    HttpLine m_line{m_trusted};
    QList<QUrl> m_untried;
    QUrl m_node, m_answering;
    SignedIn m_session;
    QElapsedTimer m_since;
    std::vector<TestStep> m_steps;
};

} // namespace mdash::console
