#pragma once

#include "alertrows.h"
#include "features/alerting/delivery/notificationsender.h"
#include "features/alerting/delivery/notifier.h"
#include "support/fakeupstream.h"
#include "support/testclock.h"

#include <QTemporaryDir>

namespace mdash::test {

/// Runs in real time, as the database's clock does, unless the test advances it.
class AdvanceableBootClock final : public BootClock
{
public:
    [[nodiscard]] Millis now() const override { return SystemBootClock().now() + m_offset.now(); }
    void advance(Millis time) { m_offset.advance(time); }

private:
    TestBootClock m_offset;
};

/// A node that sends notifications, and the receiver of its webhook.
struct SendingNode
{
    explicit SendingNode(TestDatabase &testDatabase, QString name = QStringLiteral("a/1"))
        : owner(std::move(name)), database(testDatabase), rows(testDatabase)
    {
        rows.setReceiver(receiver.url() + "/hook");
        receiver.answer("/hook", "{}");
    }
    /// Returns false after a failed poll or a timeout.
    [[nodiscard]] bool pollUntil(const std::function<bool()> &isReached)
    {
        for (const QDeadlineTimer deadline(60'000); !isReached(); QTest::qWait(10)) {
            if (deadline.hasExpired() || !notifier.poll(true))
                return false;
        }
        return true;
    }
    /// Polls until a notification has reached @p state.
    void pollUntil(const QString &state)
    {
        const bool isReached = pollUntil([&] { return rows.states().contains(state); });
        QVERIFY2(isReached, qPrintable(rows.states().join(u' ') + u' ' + database->lastDriverText()));
    }

    const QString owner;
    TestDatabase &database;
    AlertRows rows;
    FakeUpstream receiver;
    QTemporaryDir folder;
    SystemClock clock;
    AdvanceableBootClock boot;
    OutageControl control{boot};
    prometheus::Registry registry;
    DeliveryMetrics metrics{registry};
    Mailer mailer{{}, clock};
    NotificationSender sender{{.database = database.options(),
                               .owner = owner,
                               .dataFolder = folder.path(),
                               .egress = {},
                               .mailer = mailer,
                               .clock = clock,
                               .boot = boot,
                               .metrics = metrics}};
    Notifier notifier{database, sender, {.node = rows.node(owner), .boot = boot, .metrics = metrics, .control = control}};
};

} // namespace mdash::test
