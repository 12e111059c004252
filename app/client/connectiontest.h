#pragma once

#include "client/profile.h"
#include "client/signin.h"

#include <QElapsedTimer>
#include <QObject>

#include <vector>

namespace mdash::console {

struct TestStep
{
    enum class Outcome { Passed, Warning, Failed };
    QString node, name;
    Outcome result = Outcome::Passed;
    QString text; // the result, and what to do about it
    qint64 ms = 0;
};

/// Tests a profile step by step. Checks name resolution, connection, TLS and readiness for each node, then sign-in, version and role on the
/// first node that responds. Changes nothing and leaves no session open.
class ConnectionTest final : public QObject
{
    Q_OBJECT

public:
    ConnectionTest(Profile profile, Credentials credentials, const QString &certificatesFile, QObject *parent = nullptr);

    /// @p passphrase unlocks the profile's private key.
    void start(const Secret &passphrase = {});
    [[nodiscard]] const std::vector<TestStep> &steps() const { return m_steps; }

Q_SIGNALS:
    void stepped();
    void ended();

private:
    void record(const QString &name, TestStep::Outcome result, const QString &text);
    void nextNode();
    void connectToNode();
    void checkFailover(const QStringList &advertised);
    void handleReadiness(const NodeOutcome &outcome);
    void signIn();
    void handleVersion(const NodeOutcome &outcome);
    void handleRole(const NodeOutcome &outcome);
    void fetch(const QString &path, void (ConnectionTest::*handler)(const NodeOutcome &));

    Profile m_profile;
    Credentials m_credentials;
    TrustedCertificates m_trusted;
    HttpClient m_http{m_trusted};
    QList<QUrl> m_untried;
    QUrl m_node, m_responding;
    SignedIn m_session;
    QElapsedTimer m_since;
    std::vector<TestStep> m_steps;
};

} // namespace mdash::console
