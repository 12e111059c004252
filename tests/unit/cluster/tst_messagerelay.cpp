#include "ownredis.h"
#include "platform/cluster/messagerelay.h"
#include "support/testdatabase.h"
#include "support/timelimits.h"

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

/// A node's relay that notes what it is told, on a database that somebody asks for the newest row.
class Listener
{
public:
    explicit Listener(const DatabaseOptions &options, std::optional<RedisOptions> redis = {})
        : relay(
              options, std::move(redis),
              [this](const std::string &topic, const std::string &text) {
                  const std::lock_guard lock(m_mutex);
                  m_heard.push_back(topic + "=" + text);
              },
              [] { return true; })
    {
        relay.start();
    }
    [[nodiscard]] std::vector<std::string> heard()
    {
        const std::lock_guard lock(m_mutex);
        return m_heard;
    }

private:
    std::mutex m_mutex;
    std::vector<std::string> m_heard;

public:
    MessageRelay relay; // ends first
};

qint64 newestRow(Database &database)
{
    return database.selectOne(u"SELECT COALESCE(MAX(id), 0) FROM live_message"_s, {}, [](const Row &row) { return row.integer(0); })->value_or(0);
}

} // namespace

class tst_messagerelay : public QObject
{
    Q_OBJECT

    /// Tells @p here small messages and a large one; @p look is called while @p there waits for them.
    static void exchange(Listener &here, Listener &there, const std::function<void()> &look)
    {
        const auto isHeard = [&](std::size_t count) {
            look();
            return there.heard().size() >= count;
        };
        QTRY_VERIFY_WITH_TIMEOUT((here.relay.send("hello", "0"), isHeard(1)), 20'000); // until it listens
        std::vector<std::string> expected;
        for (int i = 0; i < 20; ++i) {
            expected.push_back("number=" + std::to_string(i));
            here.relay.send("number", std::to_string(i));
        }
        std::string large;
        for (int i = 0; i < 20'000; ++i)
            large += "\xc3\xa4"; // several pieces, each of whose ends could cut a character
        expected.push_back("large=" + large);
        here.relay.send("large", large);
        const auto heard = [&] {
            auto all = there.heard();
            std::erase_if(all, [](const std::string &one) { return one.starts_with("hello"); });
            return all;
        };
        QTRY_VERIFY_WITH_TIMEOUT((look(), heard().size() >= expected.size()), timeLimit(10'000));
        QVERIFY(heard() == expected);
        QVERIFY(here.heard().empty()); // nobody hears himself
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addServerRows(); }

    void messages_reachTheOtherNodeInOrderAndWhole()
    {
        TEST_DATABASE(database);
        Listener here(database.options()), there(database.options());
        exchange(here, there, [&] { there.relay.tell(newestRow(database)); }); // as the cluster thread does
    }

    void messages_goThroughRedisWhereThereIsOne()
    {
        ONLY_ON(Sqlite, Mysql); // PostgreSQL carries them itself
        TEST_DATABASE(database);
        REQUIRE_REDIS();
        const OwnRedis redis;
        Listener here(database.options(), redis.options()), there(database.options(), redis.options());
        exchange(here, there, [] {});
    }

    void send_keepsTheNewestOfATopicWhenThereAreTooMany()
    {
        TEST_DATABASE(database);
        MessageRelay relay(database.options(), std::nullopt, [](const std::string &, const std::string &) {}, [] { return false; });
        for (int i = 0; i < 1'000; ++i)
            relay.send("one", std::to_string(i)); // not started: nothing is taken
        QCOMPARE(relay.lostCount(), qint64(800));
    }
};

QTEST_GUILESS_MAIN(tst_messagerelay)
#include "tst_messagerelay.moc"
