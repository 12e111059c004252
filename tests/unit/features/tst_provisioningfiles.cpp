#include "features/operations/provisioning/provisioningfiles.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

class tst_provisioningfiles : public QObject
{
    Q_OBJECT

    static void write(const QTemporaryDir &folder, const QString &path, const QByteArray &text)
    {
        QVERIFY(QDir(folder.path()).mkpath(QFileInfo(path).path()));
        QFile file(folder.filePath(path));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }
    static void fill(const QTemporaryDir &folder)
    {
        write(folder, u"datasources/a.yaml"_s, "datasources: []\n");
        write(folder, u"dashboards/b.yaml"_s, "providers:\n  - name: files\n    options: {path: ../boards}\n");
        write(folder, u"boards/one.json"_s, "{}");
        write(folder, u"boards/below/two.json"_s, "{\"a\":1}");
    }
    static QString hashOf(const QTemporaryDir &folder) { return hashOfFiles(scanFiles(folder.path(), {})); }
    /// What is reported goes into @p reports.
    static UnreadItems unreadInto(QStringList &reports)
    {
        const auto append = [&reports](const QString &text) { reports.append(text); };
        return UnreadItems({.report = append, .reportFile = append});
    }

private Q_SLOTS:
    void hash_isThatOfTheFilesWhereverTheyLie()
    {
        const QTemporaryDir a, b;
        fill(a);
        fill(b);
        QCOMPARE(hashOf(a).size(), 64);
        QCOMPARE(hashOf(a), hashOf(b));
    }

    void hash_changesWithContentNameAndNumber()
    {
        const QTemporaryDir folder;
        fill(folder);
        QStringList hashes{hashOf(folder)};
        write(folder, u"boards/one.json"_s, "{ }");
        hashes.append(hashOf(folder));
        QVERIFY(QFile::rename(folder.filePath(u"boards/one.json"_s), folder.filePath(u"boards/three.json"_s)));
        hashes.append(hashOf(folder));
        QVERIFY(QFile::remove(folder.filePath(u"boards/three.json"_s)));
        hashes.append(hashOf(folder));
        write(folder, u"datasources/a.yaml"_s, "datasources: [ ]\n");
        hashes.append(hashOf(folder));
        hashes.append(hashOf(QTemporaryDir()));
        QCOMPARE(QSet<QString>(hashes.begin(), hashes.end()).size(), hashes.size());
    }

    void hash_changesWithWhatTheFilesReferTo()
    {
        const QTemporaryDir folder;
        write(folder, u"secret"_s, "one");
        write(folder, u"datasources/a.yaml"_s, "datasources:\n  - {name: x, type: t, url: $URL, user: \"$__file{" + folder.filePath(u"secret"_s).toUtf8() + "}\"}\n");
        const auto hashWith = [&](const QString &url) { return hashOfFiles(scanFiles(folder.path(), {{u"URL"_s, url}})); };
        const QString before = hashWith(u"http://a"_s);
        QVERIFY(hashWith(u"http://b"_s) != before);
        write(folder, u"secret"_s, "two");
        QVERIFY(hashWith(u"http://a"_s) != before);
    }

    void hash_coversAFileThatCannotBeUnderstood()
    {
        const QTemporaryDir folder;
        const QString before = hashOf(folder);
        write(folder, u"dashboards/b.yaml"_s, "providers: [\n");
        QVERIFY(hashOf(folder) != before);
    }

    void otherKinds_haveAFolderOfTheirOwn()
    {
        const QTemporaryDir folder;
        fill(folder);
        const QString before = hashOf(folder);
        QCOMPARE(hashOfFiles(scanFiles(folder.path(), {}, {u"alerting"_s})), before); // as nodes that do not know them
        write(folder, u"alerting/rules.yaml"_s, "groups: [{name: $NAME}]\n");
        QVERIFY(hashOfFiles(scanFiles(folder.path(), {}, {u"alerting"_s})) != before);

        QStringList reports;
        UnreadItems unread = unreadInto(reports);
        const auto files =
            readProvisioningFiles(folder.filePath(u"alerting"_s), {u"groups"_s, u"contactPoints"_s}, {{u"NAME"_s, u"cpu"_s}}, unread);
        QCOMPARE(reports, QStringList());
        QCOMPARE(files.front().content["groups"].list()->front()["name"].text().value(), u"cpu"_s);
        QVERIFY(readProvisioningFiles(folder.filePath(u"alerting"_s), {u"contactPoints"_s}, {}, unread).empty());
        QVERIFY2(reports.value(0).contains(u"expected the key contactPoints, got only groups"_s), qPrintable(reports.value(0)));
        QVERIFY(unread.names({}));
    }

    void aFaultySource_isNamed_andTheOthersAreRead()
    {
        const QTemporaryDir folder;
        write(folder, u"datasources/a.yaml"_s, "datasources: [{name: bad, type: t, isDefault: perhaps}, {name: good, type: t}]\n");
        QStringList reports;
        UnreadItems unread = unreadInto(reports);
        const auto files = readDataSourceFiles(folder.path(), {}, unread);
        QCOMPARE(files.front().sources.size(), 1u);
        QCOMPARE(files.front().sources.front().draft.source.name, u"good"_s);
        QCOMPARE(reports, QStringList(folder.filePath(u"datasources/a.yaml"_s) +
                                      uR"(: datasources[0] "bad" was not applied: datasources[0].isDefault: expected true or false,)"
                                      uR"x( got "perhaps" (line 1))x"_s));
        QVERIFY(unread.names(u"bad"_s) && !unread.names(u"other"_s) && !unread.names({}));
    }

    void sources_keepWhatYamlSays()
    {
        const QTemporaryDir folder;
        write(folder, u"datasources/a.yaml"_s, "datasources:\n  - name: x\n    type: t\n    editable: yes\n"
                                              "    jsonData: {id: 12345678901234567890, f: 1.50, t: TRUE, n: inf, q: \"7\"}\n");
        UnreadItems unread;
        const auto files = readDataSourceFiles(folder.path(), {}, unread);
        QVERIFY(unread.isEmpty());
        const DataSource &source = files.front().sources.front().draft.source;
        QCOMPARE(source.jsonData, std::string(R"({"id":12345678901234567890,"f":1.50,"t":true,"n":"inf","q":"7"})"));
        QVERIFY(!source.isReadOnly);
    }

    void providers_areRefusedWhereNothingWouldBeRead_data()
    {
        QTest::addColumn<QByteArray>("yaml");
        QTest::addColumn<QString>("words");
        QTest::newRow("misspelled key") << "provider: []\n"_ba << u"expected the key providers, got only provider"_s;
        QTest::newRow("no list") << "providers: {name: x}\n"_ba << u"providers: expected a list, got a mapping"_s;
        QTest::newRow("a list of old") << "- name: x\n"_ba << u"expected a mapping, got a list"_s;
        QTest::newRow("no path") << "providers: [{name: x}]\n"_ba << u"expected a string, got nothing"_s;
    }
    void providers_areRefusedWhereNothingWouldBeRead()
    {
        QFETCH(QByteArray, yaml);
        QFETCH(QString, words);
        const QTemporaryDir folder;
        write(folder, u"dashboards/b.yaml"_s, yaml);
        QStringList reports;
        UnreadItems unread = unreadInto(reports);
        QVERIFY(readDashboardProviders(folder.path(), {}, unread).empty());
        QVERIFY2(reports.value(0).contains(words), qPrintable(reports.value(0)));
        write(folder, u"dashboards/b.yaml"_s, "apiVersion: 1\n# providers: later\n");
        QVERIFY(readDashboardProviders(folder.path(), {}, unread).empty());
        QCOMPARE(reports.size(), 1);
    }

    void dashboardFiles_areNamedRelativeToTheProvider()
    {
        const QTemporaryDir folder;
        fill(folder);
        UnreadItems unread;
        const auto providers = readDashboardProviders(folder.path(), {}, unread);
        QCOMPARE(dashboardFilesOf(providers.front()), QStringList({u"below/two.json"_s, u"one.json"_s}));
    }
};

QTEST_GUILESS_MAIN(tst_provisioningfiles)
#include "tst_provisioningfiles.moc"
