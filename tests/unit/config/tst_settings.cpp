#include "platform/config/inifile.h"
#include "platform/config/settings.h"
#include "platform/config/unsupportedsettings.h"
#include "support/sourcepath.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_Settings : public QObject
{
    Q_OBJECT

private:
    QTemporaryDir m_home;

    /// Settings of a home folder whose metrics-dashboard.ini is @p ini.
    Result<Settings> load(const QByteArray &ini, const QMap<QString, QString> &environment = {}, const QStringList &overrides = {})
    {
        QFile file(m_home.filePath(u"metrics-dashboard.ini"_s));
        if (!file.open(QIODevice::WriteOnly))
            return fail(ErrorCode::Internal, file.errorString());
        file.write(ini);
        file.close();
        return Settings::load({m_home.path(), {}, overrides, environment});
    }

private Q_SLOTS:
    void load_laterSourcesWin()
    {
        const QByteArray ini = "[server]\nhttp_port = 3001\n";
        QCOMPARE(load("")->integer(u"server"_s, u"http_port"_s), 3000);
        QCOMPARE(load("", {}, {u"cfg:default.server.http_port=3009"_s})->integer(u"server"_s, u"http_port"_s), 3009);
        QCOMPARE(load(ini, {}, {u"cfg:default.server.http_port=3009"_s})->integer(u"server"_s, u"http_port"_s), 3001);
        QCOMPARE(load(ini, {{u"GF_SERVER_HTTP_PORT"_s, u"3002"_s}})->integer(u"server"_s, u"http_port"_s), 3002);
        QCOMPARE(load(ini, {{u"GF_SERVER_HTTP_PORT"_s, u"3002"_s}, {u"MD_SERVER_HTTP_PORT"_s, u"3003"_s}})->integer(u"server"_s, u"http_port"_s), 3003);
        QCOMPARE(load(ini, {{u"GF_SERVER_HTTP_PORT"_s, u"3002"_s}}, {u"cfg:server.http_port=3004"_s})->integer(u"server"_s, u"http_port"_s), 3004);
    }

    void list_keepsQuotedNamesTogether()
    {
        const auto items = [this](const QString &key, const QByteArray &value) {
            return load("[auth.generic_oauth]\n" + key.toUtf8() + " = " + value)->list(u"auth.generic_oauth"_s, key).join(u'|');
        };
        QCOMPARE(items(u"allowed_groups"_s, "a b,c ,\td"), u"a|b|c|d"_s);
        QCOMPARE(items(u"allowed_groups"_s, "ops, \"Team Leads\" \"cn=a,ou=b\""), u"ops|Team Leads|cn=a,ou=b"_s);
        QCOMPARE(items(u"allowed_groups"_s, "\"Team Leads\""), u"Team Leads"_s);
        QCOMPARE(items(u"allowed_groups"_s, "\"a, b\""), u"a|b"_s);
        QCOMPARE(items(u"org_mapping"_s, "\"a:Main Org.:Editor\""), u"a:Main Org.:Editor"_s);
        QCOMPARE(items(u"org_mapping"_s, "a:\"Main Org.\":Editor b:2"), u"a:Main Org.:Editor|b:2"_s);
        QCOMPARE(items(u"org_mapping"_s, "\"a:1:Editor b:2:Viewer\""), u"a:1:Editor|b:2:Viewer"_s);
        QCOMPARE(items(u"scopes"_s, "\"openid email\""), u"openid|email"_s);
    }

    void load_sectionsWithDotsAndKeysWithoutSectionFromEnvironment()
    {
        const auto settings = load("", {{u"GF_AUTH_ANONYMOUS_ENABLED"_s, u"true"_s}, {u"GF_DEFAULT_INSTANCE_NAME"_s, u"node-x"_s}});
        QVERIFY(settings->boolean(u"auth.anonymous"_s, u"enabled"_s));
        QCOMPARE(settings->text(u"DEFAULT"_s, u"instance_name"_s), u"node-x"_s);
    }

    void load_emptyValueChangesNothing()
    {
        QCOMPARE(load("[server]\nhttp_port =\n")->integer(u"server"_s, u"http_port"_s), 3000);
        QCOMPARE(load("", {{u"GF_SERVER_HTTP_PORT"_s, u""_s}})->integer(u"server"_s, u"http_port"_s), 3000);
    }

    void load_interpolatesAndExpands()
    {
        QFile secret(m_home.filePath(u"pw"_s));
        QVERIFY(secret.open(QIODevice::WriteOnly));
        secret.write(" p#;w \n");
        secret.close();
        const QByteArray ini = "[server]\ndomain = $__env{HOST}.example.org\n[database]\npassword = $__file{" + secret.fileName().toUtf8()
            + "}\nuser = \"\"\"a;b#c\"\"\" ; comment\n";
        const auto settings = load(ini, {{u"HOST"_s, u"md"_s}});
        QCOMPARE(settings->text(u"server"_s, u"root_url"_s), u"http://md.example.org:3000/"_s);
        QCOMPARE(settings->secret(u"database"_s, u"password"_s).reveal(), "p#;w"_ba);
        QCOMPARE(settings->text(u"database"_s, u"user"_s), u"a;b#c"_s);
    }

    void load_readsQuotesAndValuesOfSeveralLines_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("expected");
        QTest::newRow("single quotes") << "'Main Org.' ; comment"_ba << u"Main Org."_s;
        QTest::newRow("double quotes") << "\"Main Org.\""_ba << u"Main Org."_s;
        QTest::newRow("quotes of its own") << "\"a\" and \"b\""_ba << u"\"a\" and \"b\""_s;
        QTest::newRow("backticks over lines") << "`[\n  {\"a\": \"#;\"},\n]`"_ba << u"[\n  {\"a\": \"#;\"},\n]"_s;
        QTest::newRow("quotes in triple quotes") << QByteArray(4, '"').append('a').append(4, '"') << u"\"a\""_s;
        QTest::newRow("triple quotes over lines") << "\"\"\"a\n[b]\"\"\""_ba << u"a\n[b]"_s;
        QTest::newRow("joined lines") << "a \\\n   b \\\r\n c"_ba << u"a b c"_s;
    }
    void load_readsQuotesAndValuesOfSeveralLines()
    {
        QFETCH(QByteArray, value);
        QFETCH(QString, expected);
        const auto settings = load("[auth.anonymous]\norg_name = " + value + "\norg_role = Editor\n");
        QVERIFY2(settings, settings ? "" : qPrintable(settings.error().detail));
        QCOMPARE(settings->text(u"auth.anonymous"_s, u"org_name"_s), expected);
        QCOMPARE(settings->text(u"auth.anonymous"_s, u"org_role"_s), u"Editor"_s);
    }

    void load_warnsOfEnvironmentThatIsNotSet()
    {
        const auto settings = load("[database]\npassword = $__env{NO_SUCH_NAME}\nuser = a${EMPTY}b\n", {{u"EMPTY"_s, u""_s}});
        QVERIFY(settings);
        QCOMPARE(settings->secret(u"database"_s, u"password"_s).reveal(), ""_ba);
        QCOMPARE(settings->text(u"database"_s, u"user"_s), u"ab"_s);
        QCOMPARE(settings->warnings().size(), 1);
        QVERIFY(settings->warnings().front().endsWith(u"line 2: database.password refers to the environment variable NO_SUCH_NAME, which is not set"_s));
    }

    void load_refusesAndSaysWhere_data()
    {
        QTest::addColumn<QByteArray>("ini");
        QTest::addColumn<QStringList>("words");
        QTest::newRow("port") << "\n[server]\nhttp_port = 70000\n"_ba
                              << QStringList{u"metrics-dashboard.ini line 3"_s, u"[server] http_port = 70000"_s, u"0 to 65535"_s};
        QTest::newRow("enum") << "[database]\ntype = oracle\n"_ba << QStringList{u"line 2"_s, u"type = oracle"_s, u"sqlite3, postgres, mysql"_s};
        QTest::newRow("boolean") << "[auth.basic]\nenabled = perhaps\n"_ba << QStringList{u"[auth.basic] enabled = perhaps"_s, u"true or false"_s};
        QTest::newRow("duration") << "[auth]\nlogin_maximum_lifetime_duration = soon\n"_ba << QStringList{u"soon"_s, u"a duration"_s};
        QTest::newRow("url") << "[server]\nroot_url = here\n"_ba << QStringList{u"root_url = here"_s, u"a URL such as"_s};
        QTest::newRow("host with a scheme") << "[server]\ndomain = http://md.example.org\n"_ba << QStringList{u"line 2"_s, u"[server] domain"_s, u"a host name such as"_s};
        QTest::newRow("host with a port") << "[server]\ndomain = md.example.org:3000\n"_ba << QStringList{u"[server] domain"_s, u"a host name such as"_s};
        QTest::newRow("networks") << "[server]\ntrusted_proxies = 10.0.0.0/99\n"_ba << QStringList{u"trusted_proxies"_s, u"networks such as"_s};
        QTest::newRow("no equals") << "[server]\nhttp_port\n"_ba << QStringList{u"line 2"_s, u"expected key = value"_s};
        QTest::newRow("open quote") << "[server]\ndomain = \"\"\"abc\n"_ba << QStringList{u"line 2"_s, u"closing"_s};
        QTest::newRow("no file") << "[database]\npassword = $__file{/no/such/file}\n"_ba << QStringList{u"database.password"_s, u"/no/such/file"_s};
        QTest::newRow("no provider") << "[database]\npassword = $__vault{x}\n"_ba << QStringList{u"vault"_s, u"$__file{"_s};
        QTest::newRow("no such key") << "[server]\ndomain = %(nothing)s\n"_ba << QStringList{u"server.domain"_s, u"%(nothing)s"_s};
        QTest::newRow("itself") << "[server]\ndomain = %(domain)s\n"_ba << QStringList{u"server.domain"_s};
    }
    void load_refusesAndSaysWhere()
    {
        QFETCH(QByteArray, ini);
        QFETCH(QStringList, words);
        const auto settings = load(ini);
        QVERIFY(!settings);
        for (const QString &word : words)
            QVERIFY2(settings.error().detail.contains(word), qPrintable(settings.error().detail + u" lacks "_s + word));
    }

    void load_refusesUnreadableFile()
    {
        const auto settings = Settings::load({m_home.path(), m_home.filePath(u"absent.ini"_s), {}, {}});
        QVERIFY(settings.error().detail.contains(u"absent.ini"_s));
    }

    void load_warnsOnceOfUnknownKeysAndNamesTheNearest()
    {
        const auto settings = load("[server]\nhtpp_port = 1\n[nowhere]\nx = 1\n[server.custom_response_headers]\nX-A = b\n");
        QCOMPARE(settings->warnings().size(), 2);
        QVERIFY2(settings->warnings()[0].contains(u"did you mean server.http_port?"_s), qPrintable(settings->warnings()[0]));
        QCOMPARE(settings->freeSection(u"server.custom_response_headers"_s).front().second, u"b"_s);
    }

    void load_expandsFreeSections()
    {
        const auto settings = load("[server.custom_response_headers]\nX-Node = ${NODE}\nX-Mode = %(app_mode)s\nX-A = a\n", {{u"NODE"_s, u"n1"_s}},
                                   {u"cfg:server.custom_response_headers.X-A=b"_s});
        const std::vector<std::pair<QString, QString>> headers{{u"X-Node"_s, u"n1"_s}, {u"X-Mode"_s, u"production"_s}, {u"X-A"_s, u"b"_s}};
        QCOMPARE(settings->freeSection(u"server.custom_response_headers"_s), headers);
        QVERIFY(settings->listing().contains(u"server.custom_response_headers.X-A = b    (command line)"_s));
    }

    void load_namesWhatIsProbablyMeant_data()
    {
        QTest::addColumn<QByteArray>("ini");
        QTest::addColumn<QString>("meant");
        QTest::newRow("mistyped section") << "[databse]\nhost = h\n"_ba << u"database.host"_s;
        QTest::newRow("shortened key") << "[server]\nport = 1\n"_ba << u"server.http_port"_s;
        QTest::newRow("no section") << "http_port = 1\n"_ba << u"server.http_port"_s;
        QTest::newRow("another section's") << "[security]\nhttp_port = 1\n"_ba << u"server.http_port"_s;
        QTest::newRow("a section that is not here") << "[auth.kerberos]\nenabled = true\n"_ba << QString();
        QTest::newRow("a key that is not here") << "[auth]\ndisable_everything = true\n"_ba << QString();
        QTest::newRow("a short key") << "[database]\nttl = 1\n"_ba << QString();
        QTest::newRow("a common word") << "[emails]\ntimeout = 1\n"_ba << QString();
        QTest::newRow("a key of a similar section") << "[auth.gitlab]\nteam_ids = 1\n"_ba << QString();
    }
    void load_namesWhatIsProbablyMeant()
    {
        QFETCH(QByteArray, ini);
        QFETCH(QString, meant);
        const QString warning = load(ini)->warnings().join(u'\n');
        QVERIFY2(warning.contains(u"unknown setting"_s), qPrintable(warning));
        QVERIFY2(meant.isEmpty() ? !warning.contains(u"did you mean"_s) : warning.endsWith(u"did you mean %1?"_s.arg(meant)), qPrintable(warning));
    }

    void load_saysOnceThatGossipHasNoEffect()
    {
        const auto settings =
            load("[unified_alerting]\nha_peers = a:9094,b:9094\nha_listen_address = 0.0.0.0:9094\nha_single_node_evaluation = true\n",
                 {{u"GF_UNIFIED_ALERTING_HA_PEER_TIMEOUT"_s, u"15s"_s}});
        QCOMPARE(unsupportedSettingNotices(*settings).size(), 1u);
        QVERIFY(unsupportedSettingNotices(*settings)[0].text.contains(u"have no effect"_s));
        QVERIFY(settings->boolean(u"unified_alerting"_s, u"ha_single_node_evaluation"_s));
    }

    void load_namesTheNearestVariable()
    {
        const auto warningsOf = [this](const QString &name) { return load("", {{name, u"1"_s}})->warnings().join(u'\n'); };
        QVERIFY(warningsOf(u"GF_NO_SECTION_ENABLED"_s).endsWith(u"GF_NO_SECTION_ENABLED: unknown setting"_s));
        QVERIFY(warningsOf(u"GF_SERVER_HTPP_PORT"_s).endsWith(u"did you mean GF_SERVER_HTTP_PORT?"_s));
        QVERIFY(warningsOf(u"MD_SEVER_HTTP_PORT"_s).endsWith(u"did you mean MD_SERVER_HTTP_PORT?"_s));
        QCOMPARE(warningsOf(u"MD_FAILPOINT"_s), QString());
        QCOMPARE(warningsOf(u"MD_SERVICE_HOST"_s), QString()); // of an orchestrator with a service named md
    }

    void load_presetsInheritKeysButNotValues()
    {
        const auto settings = load("[auth.generic_oauth]\nallow_sign_up = false\n", {{u"GF_AUTH_GITHUB_CLIENT_ID"_s, u"id"_s}});
        QVERIFY(settings->boolean(u"auth.github"_s, u"allow_sign_up"_s));
        QCOMPARE(settings->text(u"auth.github"_s, u"client_id"_s), u"id"_s);
        QCOMPARE(settings->text(u"auth.github"_s, u"scopes"_s), u"user:email,read:org"_s);
        QVERIFY(!settings->keys().find(u"auth.github"_s, u"teams_url"_s));
    }

    void load_addsProvidersFromTheFileAndTheEnvironment()
    {
        const auto settings =
            load("[auth.generic_oauth_My-Staff]\nclient_id = a\n", {{u"GF_AUTH_GENERIC_OAUTH_MY_STAFF_ENABLED"_s, u"true"_s},
                                                                    {u"MD_AUTH_GENERIC_OAUTH_GUESTS_ENABLED"_s, u"true"_s},
                                                                    {u"GF_AUTH_GENERIC_OAUTH_GUESTS_CLIENT_SECRET"_s, u"hunter2"_s}});
        QCOMPARE(settings->warnings(), QStringList());
        QVERIFY(settings->boolean(u"auth.generic_oauth_my-staff"_s, u"enabled"_s));
        QVERIFY(!settings->keys().hasSection(u"auth.generic_oauth_my_staff"_s));
        QCOMPARE(settings->text(u"auth.generic_oauth_guests"_s, u"name"_s), u"guests"_s);
        QVERIFY(settings->listing().contains(u"auth.generic_oauth_guests.client_secret = *********"_s));
    }

    void load_sortsUnsupportedSettings_data()
    {
        QTest::addColumn<QByteArray>("ini");
        QTest::addColumn<QString>("levels"); // of the notices: Error, lost Function, Note
        QTest::newRow("harmless") << "[analytics]\ncheck_for_updates = true\n[database]\nwal = true"_ba << u""_s;
        QTest::newRow("turned off") << "[auth.saml]\nenabled = False\nname = x"_ba << u""_s;
        QTest::newRow("turned on") << "[auth.saml]\nenabled = true\nname = x"_ba << u"E"_s;
        QTest::newRow("left on") << "[explore]\nenabled = 1"_ba << u""_s;
        QTest::newRow("cannot be turned off") << "[explore]\nenabled = false"_ba << u"E"_s;
        QTest::newRow("one function") << "[dataproxy]\nuser_agent = a\nforward_user_agent = true"_ba << u"F"_s;
        QTest::newRow("the last value counts") << "[users]\nallow_sign_up = true\nallow_sign_up = false"_ba << u""_s;
        QTest::newRow("built-in toggle") << "[feature_toggles]\nenable = ngalert\nother = false"_ba << u""_s;
        QTest::newRow("other toggles") << "[feature_toggles]\nenable = one\ntwo = true"_ba << u"F"_s;
        QTest::newRow("supported toggle") << "[feature_toggles]\npublicDashboards = false"_ba << u""_s;
        QTest::newRow("partial effect") << "[users]\neditors_can_admin = true\n[remote_cache]\ntype = memcached"_ba << u"FN"_s;
        QTest::newRow("misspelt restriction") << "[auth]\ndisable_login_from = true"_ba << u"E"_s;
        QTest::newRow("invalid restriction") << "[auth]\ndisable_login_form = perhaps"_ba << u""_s; // a broken protection
        QTest::newRow("invalid hint") << "[users]\nlogin_hint = $__vault{x}"_ba << u"F"_s;
    }
    void load_sortsUnsupportedSettings()
    {
        QFETCH(QByteArray, ini);
        const auto settings = load(ini);
        QVERIFY(settings);
        QString levels;
        for (const ConfigNotice &notice : unsupportedSettingNotices(*settings))
            levels += u"EFN"[static_cast<int>(notice.level)];
        QTEST(levels, "levels");
    }

    void load_takesChoicesInAnyCase()
    {
        QCOMPARE(load("app_mode = Development\n[live]\nha_engine = REDIS\n")->text(u"live"_s, u"ha_engine"_s), u"redis"_s);
    }

    void load_tellsWhereACommentCutAValue()
    {
        const auto settings = load("\xEF\xBB\xBF[database]\npassword: ab#cd\nuser = me ; that is me\nname = a\\#b\n");
        QCOMPARE(settings->secret(u"database"_s, u"password"_s).reveal(), "ab"_ba);
        QCOMPARE(settings->text(u"database"_s, u"user"_s), u"me"_s);
        QCOMPARE(settings->text(u"database"_s, u"name"_s), u"a#b"_s);
        QCOMPARE(settings->warnings().size(), 1);
        QVERIFY2(settings->warnings().front().contains(u"line 2: the value of password"_s), qPrintable(settings->warnings().front()));
    }

    void listing_masksSecretsAndNamesOrigins()
    {
        const QString listing = load("[database]\npassword = hunter2\n", {{u"GF_DATABASE_URL"_s, u"postgres://u:hunter2@h/n"_s}})->listing();
        QVERIFY(!listing.contains(u"hunter2"_s));
        QVERIFY(listing.contains(u"server.http_port = 3000    (default)"_s));
        QVERIFY(listing.contains(u"(environment GF_DATABASE_URL)"_s));
    }

    void everyKeyHasASentence()
    {
        const auto keys = SettingKeys::parse(SettingKeys::embeddedDefaults());
        QVERIFY2(keys, keys ? "" : qPrintable(keys.error().detail));
        for (const SettingKey &key : keys->all())
            QVERIFY2(!key.sentence.isEmpty(), qPrintable(key.name()));
    }

    /// Every `text(u"section"_s, u"key"_s)` in the server is declared, and every declared key is read somewhere.
    void keysAreDeclaredAndRead()
    {
        const auto keys = SettingKeys::parse(SettingKeys::embeddedDefaults());
        static const QRegularExpression read(uR"re((?:text|secret|path|boolean|integer|duration|list)\(\s*u"([\w.]+)"_s,\s*u"([\w.]+)"_s\))re"_s);
        QSet<QString> unread;
        for (const SettingKey &key : keys->all())
            unread.insert(key.name());
        QDirIterator files(sourcePath(u"server"), {u"*.cpp"_s, u"*.h"_s}, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QString text = QString::fromUtf8(file.readAll());
            for (auto matches = read.globalMatch(text); matches.hasNext();) {
                const auto match = matches.next();
                QVERIFY2(keys->find(match.captured(1), match.captured(2)), qPrintable(file.fileName() + u" reads "_s + match.captured(0)));
            }
            for (const SettingKey &key : keys->all()) { // a feature may name its section once, for all its keys
                if (!unread.contains(key.name()))
                    continue;
                const bool isOfMethod = isSignInMethodSection(*keys, key.section); // read through MethodSettings
                if ((isOfMethod ? file.fileName().contains("/signin/"_L1) : text.contains(u'"' + key.section + u'"')) &&
                    text.contains(u'"' + key.key + u'"'))
                    unread.remove(key.name());
            }
        }
        QVERIFY2(unread.isEmpty(), qPrintable(u"nothing reads "_s + unread.values().join(u", "_s)));
    }

    void documentationIsMadeFromTheTable()
    {
        QFile page(sourcePath(u"docs/reference/configuration.md"));
        QVERIFY(page.open(QIODevice::ReadOnly));
        const QString text = QString::fromUtf8(page.readAll());
        QVERIFY2(text.endsWith(SettingKeys::parse(SettingKeys::embeddedDefaults())->markdown()),
                 "docs/reference/configuration.md is old: run `metrics-dashboard-server config docs`");
    }
};

QTEST_APPLESS_MAIN(tst_Settings)
#include "tst_settings.moc"
