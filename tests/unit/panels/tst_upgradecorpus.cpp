#include "panels/upgrade/upgrade.h"

#include "support/corpus.h"
#include "support/dashboardsummary.h"
#include "support/timelimits.h"

#include <QCryptographicHash>
#include <QTest>

#include <ctime>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

QByteArray shortDigest(const QByteArray &bytes)
{
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex().left(16);
}

/// The content of @p path, after @p actual was written there if that is asked for.
QByteArray golden(const QString &path, const QByteArray &actual)
{
    if (QFile file(path); qEnvironmentVariableIsSet("MDASH_UPDATE_GOLDEN") && !actual.isEmpty() && file.open(QIODevice::WriteOnly))
        file.write(actual);
    return fileContent(path);
}

std::string firstDifference(const QByteArray &expected, const QByteArray &actual)
{
    const QList<QByteArray> left = expected.split('\n');
    const QList<QByteArray> right = actual.split('\n');
    for (qsizetype i = 0; i < std::max(left.size(), right.size()); ++i) {
        if (left.value(i) != right.value(i))
            return "line " + std::to_string(i + 1) + "\n  expected " + left.value(i).toStdString() + "\n  got      " + right.value(i).toStdString();
    }
    return {};
}

} // namespace

/// Whole dashboards against what their upgrade gave before; see tests/corpus/README.md.
class tst_UpgradeCorpus : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void publishedDashboards_areIncluded() { verifyPublishedCorpusIsUsed(); }

    void summaries_stayAsTheyAre()
    {
        QMap<QByteArray, QString> published; // line of published.txt -> file
        QVERIFY(!corpusFiles().isEmpty());
        for (const QString &file : corpusFiles()) {
            const QByteArray json = fileContent(file);
            const auto model = upgradeDashboard(json.toStdString());
            const QByteArray actual =
                model ? QByteArray::fromStdString(summaryOf(**model)) : "refused: " + model.error().detail.toUtf8() + "\n";
            if (file.startsWith(ownCorpus())) {
                const std::string difference = firstDifference(golden(file.chopped(4) + u"txt"_s, actual), actual);
                QVERIFY2(difference.empty(), (file.toStdString() + ": " + difference).c_str());
            } else {
                published.insert(shortDigest(json) + ' ' + QByteArray::number(actual.count('\n')) + ' ' + shortDigest(actual) + '\n', file);
            }
        }
        const QByteArray known = golden(ownCorpus() + u"/published.txt"_s, published.keys().join());
        for (const auto &[line, file] : published.asKeyValueRange())
            QVERIFY2(known.contains(line) || !known.contains(line.left(16)), qPrintable(file));
    }

    void upgrade_isQuick()
    {
        std::clock_t slowest = 0; // processor time: other programs do not count
        for (const QString &file : corpusFiles()) {
            const QByteArray json = fileContent(file);
            const std::clock_t begun = std::clock();
            const auto model = upgradeDashboard(std::string_view(json.constData(), static_cast<std::size_t>(json.size())));
            slowest = std::max(slowest, std::clock() - begun);
        }
        qInfo("slowest upgrade: %.1f ms", static_cast<double>(slowest) * 1'000 / CLOCKS_PER_SEC);
        VERIFY_WITHIN(slowest * 1'000 / CLOCKS_PER_SEC, 2'000); // the aim is 15 ms
    }

    void mutatedJson_neverCrashesOrHangs()
    {
        // Cheap, repeatable disorder: each round cuts, doubles or swaps a piece of a real dashboard.
        quint32 state = 12345;
        const auto next = [&state](qsizetype below) {
            state = state * 1664525u + 1013904223u;
            return below > 0 ? static_cast<qsizetype>(state >> 8) % below : 0;
        };
        static constexpr const char *pieces[] = {"null", "[]", "{}", "\"\"", "-1", "1e300", "true", "\"$x\"", "[[null]]", "{\"a\":{}}"};
        const QStringList files = corpusFiles();
        int parsed = 0;
        for (int round = 0; round < 400; ++round) {
            const QString &file = files[next(files.size())];
            QByteArray json = fileContent(file);
            if (json.size() > 70'000)
                continue;
            // Replace some values, found after a colon, by others of any type.
            for (int change = 0; change < 20; ++change) {
                const qsizetype colon = json.indexOf(": ", next(json.size()));
                const qsizetype end = colon < 0 ? -1 : json.indexOf('\n', colon);
                if (end < 0)
                    continue;
                const bool comma = json.at(end - 1) == ',';
                const char last = json.at(end - (comma ? 2 : 1));
                if (last == '{' || last == '[')
                    continue;
                json.replace(colon + 2, end - colon - 2 - (comma ? 1 : 0), pieces[next(10)]);
            }
            if (round % 10 == 0)
                json.truncate(next(json.size()));
            const auto model = upgradeDashboard(std::string_view(json.constData(), static_cast<std::size_t>(json.size())));
            parsed += model ? 1 : 0;
        }
        QVERIFY(parsed > 50); // else the disorder is too great to reach the steps
    }
};

QTEST_APPLESS_MAIN(tst_UpgradeCorpus)
#include "tst_upgradecorpus.moc"
