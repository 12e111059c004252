#pragma once

#include "platform/cluster/redisbell.h"

#include "support/testdatabase.h"

#include <QStandardPaths>
#include <QTcpServer>
#include <QTest>

#include <csignal>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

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
        start();
    }
    ~OwnRedis() { kill(); }
    /// Not by QProcess, whose clone() in shared memory breaks the thread sanitizer's own state.
    void start()
    {
        const std::string port = std::to_string(m_port);
        const char *words[] = {"redis-server",  "--port", port.c_str(), "--bind",    "127.0.0.1", "--save", "",
                               "--requirepass", "sesame", "--logfile",  "/dev/null", nullptr};
        QCOMPARE(posix_spawnp(&m_pid, words[0], nullptr, nullptr, const_cast<char **>(words), environ), 0);
    }
    void kill()
    {
        if (m_pid > 0 && ::kill(m_pid, SIGKILL) == 0)
            waitpid(m_pid, nullptr, 0);
        m_pid = 0;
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
    pid_t m_pid = 0;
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
