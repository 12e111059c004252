#include "runtime/nodeoptions.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

using Encryption = SmtpOptions::Encryption;

class tst_NodeOptions : public QObject
{
    Q_OBJECT

    QTemporaryDir m_home;

    /// @p settings are "key=value" of [smtp].
    Result<SmtpOptions> smtpOf(const QStringList &settings)
    {
        QStringList overrides{u"cfg:smtp.enabled=true"_s};
        for (const QString &setting : settings)
            overrides += u"cfg:smtp."_s + setting;
        return Settings::load({m_home.path(), {}, overrides, {}}).and_then(readNodeOptions).map([](const NodeOptions &options) { return options.smtp; });
    }

    Millis drainDelayOf(const QStringList &overrides)
    {
        return Settings::load({m_home.path(), {}, overrides, {}}).and_then(readNodeOptions).map([](const NodeOptions &options) { return options.server.drainDelay; }).value();
    }

private Q_SLOTS:
    void drain_waitsForBalancersWhereOthersCouldTakeOver()
    {
        QCOMPARE(drainDelayOf({}), Millis(0));
        QCOMPARE(drainDelayOf({u"cfg:server.drain_delay=3s"_s}), Millis(3'000));
        QCOMPARE(drainDelayOf({u"cfg:database.url=postgres://u:p@db/n"_s}), Millis(5'000));
    }

    void values_thatMeanNoLimitAreTaken()
    {
        const auto options = Settings::load({m_home.path(), {}, {u"cfg:log.level=critical"_s, u"cfg:remote_cache.type=memcached"_s}, {}})
                                 .and_then(readNodeOptions);
        QVERIFY2(options, options ? "" : qPrintable(options.error().detail));
        QCOMPARE(options->log.level, LogLevel::Error);
    }

    void smtp_isOffByDefault()
    {
        QVERIFY(smtpOf({u"enabled=false"_s})->url.empty());
        QCOMPARE(smtpOf({})->url, std::string("smtp://localhost:25/"));
    }

    void smtp_namesTheServer()
    {
        QCOMPARE(smtpOf({u"host=mail.example.org:587"_s, u"ehlo_identity=md.example.org"_s})->url, std::string("smtp://mail.example.org:587/md.example.org"));
        QCOMPARE(smtpOf({u"host=[::1]:465"_s})->url, std::string("smtps://[::1]:465/"));
    }

    void smtp_waitsAsLongAsRfc5321Recommends()
    {
        QCOMPARE(smtpOf({})->timeout, Millis(std::chrono::minutes(5)));
        QCOMPARE(smtpOf({})->dataTimeout, Millis(std::chrono::minutes(10)));
    }

    void smtp_namesMissingOAuthSettings()
    {
        QVERIFY(smtpOf({u"oauth2_client_id=a"_s}).error().detail.contains("oauth2_token_url"_L1));
        QVERIFY(smtpOf({u"oauth2_token_url=https://example.org"_s}).error().detail.contains("oauth2_client_id"_L1));
    }

    void smtp_sendsNoPasswordInClearText_data()
    {
        QTest::addColumn<QStringList>("settings");
        QTest::addColumn<int>("encryption");
        const auto row = [](const char *name, const QStringList &settings, Encryption expected) {
            QTest::newRow(name) << settings << static_cast<int>(expected);
        };
        row("no password", {u"host=mail.example.org"_s}, Encryption::WhereOffered);
        row("to another machine", {u"host=mail.example.org"_s, u"user=md"_s}, Encryption::Always);
        row("a token",
            {u"host=mail.example.org"_s, u"oauth2_token_url=https://example.org"_s, u"oauth2_client_id=a"_s, u"oauth2_client_secret=b"_s},
            Encryption::Always);
        row("to this machine", {u"host=127.0.0.1"_s, u"user=md"_s}, Encryption::WhereOffered);
        row("said so", {u"host=mail.example.org"_s, u"user=md"_s, u"startTLS_policy=NoStartTLS"_s}, Encryption::Never);
        row("always", {u"startTLS_policy=MandatoryStartTLS"_s}, Encryption::Always);
    }
    void smtp_sendsNoPasswordInClearText()
    {
        QFETCH(QStringList, settings);
        QFETCH(int, encryption);
        QCOMPARE(static_cast<int>(smtpOf(settings)->encryption), encryption);
    }

    void smtp_refusesWhatCannotWork()
    {
        for (const QString &setting : {u"host=:::"_s, u"host=a b"_s, u"host=/run/mail"_s, u"from_address=nobody"_s, u"startTLS_policy=maybe"_s}) {
            const auto options = smtpOf({setting});
            QVERIFY2(!options, qPrintable(setting));
            QVERIFY2(options.error().detail.contains(setting.section(u'=', 0, 0)), qPrintable(options.error().detail));
        }
    }
};

QTEST_APPLESS_MAIN(tst_NodeOptions)
#include "tst_nodeoptions.moc"
