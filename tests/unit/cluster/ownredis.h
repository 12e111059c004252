#pragma once

#include "platform/cluster/redisbell.h"

#include "support/testdatabase.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTest>

namespace mdash {

/// A Redis of the test's own; see REQUIRE_REDIS().
class OwnRedis
{
public:
    [[nodiscard]] static bool isInstalled() { return !QStandardPaths::findExecutable(QStringLiteral("redis-server")).isEmpty(); }

    OwnRedis()
    {
        QTcpServer probe;
        probe.listen(QHostAddress::LocalHost);
        m_port = probe.serverPort();
        probe.close();
        m_process.setChildProcessModifier([] {}); // makes Qt fork: its clone() in shared memory breaks the thread sanitizer's state
        start();
    }
    ~OwnRedis() { kill(); }
    void start()
    {
        const QString arguments = QStringLiteral("--port %1 --bind 127.0.0.1 --save  --requirepass sesame").arg(m_port);
        m_process.start(QStringLiteral("redis-server"), arguments.split(u' ')); // --save takes the empty word
        QVERIFY(m_process.waitForStarted());
    }
    void kill()
    {
        m_process.kill();
        m_process.waitForFinished();
    }
    [[nodiscard]] RedisOptions options() const
    {
        RedisOptions options;
        options.host = QStringLiteral("127.0.0.1");
        options.port = m_port;
        options.password = Secret("sesame");
        options.prefix = QStringLiteral("test");
        return options;
    }

private:
    QProcess m_process;
    quint16 m_port = 0;
};

} // namespace mdash

/// Ends the test where there is no Redis: as a failure where all servers must be there.
#define REQUIRE_REDIS()                                                                                                \
    do {                                                                                                               \
        if (mdash::OwnRedis::isInstalled())                                                                            \
            break;                                                                                                     \
        if (mdash::TestDatabase::isRequired())                                                                         \
            QFAIL("redis-server is not installed");                                                                    \
        QSKIP("redis-server is not installed");                                                                        \
    } while (false)
