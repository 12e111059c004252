// Error details, the support bundle and nodes of another version.
#include "client/fileio.h"
#include "models/writerequests.h"
#include "shellkit.h"

#include <QClipboard>
#include <QJsonArray>
#include <QJsonDocument>

using namespace mdash;
using namespace mdash::console;
using namespace mdash::console::shelltest;

class tst_Errors : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void errorDetailsShowNodeAndTime_andTheSupportBundleHasNoSecret()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, u"teams"_s);
        MainWindow &window = console.cluster->window();
        ClusterClient &client = console.cluster->client();
        WAIT_TO_SEE(window, u"1 of 1 up"_s);
        run(window, u">window log"_s);
        const QAbstractItemModelTester tester(shownTable(window, u"Window log"_s).model());
        std::optional<Error> error;
        client.send({.path = u"/api/users/lookup?loginOrEmail=in-the-query"_s}, this,
                    [&error](const Result<ApiResponse> &response) { error = response.error(); });
        QTRY_VERIFY_WITH_TIMEOUT(error, timeoutMs);
        const QString id = requestOf(*error).value_or(RequestInfo()).id;
        QCOMPARE(id.size(), 32);
        WAIT_TO_SEE(window, u"|node-a · GET /api/users/lookup · 404 · request %1|"_s.arg(id));

        FakePage page(u"a"_s);
        page.show();
        page.setFailed(*error);
        QVERIFY2(visibleText(page).contains(u"node-a · GET /api/users/lookup · 404 · request "_s + id), qPrintable(visibleText(page)));
        press(page, u"Copy details"_s);
        QVERIFY(QApplication::clipboard()->text().contains(
            u"Node: node-a\nEndpoint: GET /api/users/lookup\nHTTP status: 404\nRequest ID: "_s + id));
        press(page, u"Retry"_s);
        QCOMPARE(page.refreshes, 1);
        page.resize(900, 90);
        saveScreenshots(page, u"error"_s);
        page.hide();
        saveScreenshots(window, u"log"_s);

        Jobs &jobs = console.cluster->jobs();
        const WriteRequest rename{.subject = marked,
                                  .call = ApiCall::submit("PUT", u"/api/folders/late"_s, R"({"title":"New","overwrite":true})"),
                                  .idempotency = WriteRequest::Idempotency::Idempotent};
        const WriteRequest create{u"late"_s, ApiCall::submit("POST", u"/api/folders"_s, R"({"uid":"late","title":"in-the-body"})")};
        runBatch(client, jobs, this, u"Rename at https://kim:in-the-address@example.org"_s, {create, create, rename}, {});
        QTRY_COMPARE_WITH_TIMEOUT(jobs.running(), 0, timeoutMs);
        QVERIFY(jobs.all().back().state == State::Down && !jobs.all().back().retry); // repeating "create" is not known to be safe
        WAIT_TO_SEE(window, u"Failed: Rename at"_s);
        press(window, u"Show jobs"_s);
        const WriteRequest remove{u"late"_s, ApiCall::submit("DELETE", u"/api/folders/late"_s)};
        runBatch(client, jobs, this, u"Rename"_s, {remove, rename, create}, {});
        WAIT_TO_SEE(window, u"|node-a · PUT /api/folders/late|"_s);
        saveScreenshots(window, u"jobs"_s);
        press(window, u"Copy details"_s);
        QVERIFY(QApplication::clipboard()->text().startsWith(u"Rename\n"_s + marked));
        press(window, u"Retry job"_s); // "remove" and "create" are not repeated
        WAIT_TO_SEE(window, u"|Rename|Done|"_s);
        QVERIFY(std::ranges::none_of(jobs.all(), [](const Jobs::Job &job) { return bool(job.retry); }));

        const QString file = console.folder.filePath(u"bundle.json"_s);
        window.saveSupportBundle(file);
        const QByteArray bytes = readSmallFile(file).value_or(QByteArray());
        const QJsonDocument bundle = QJsonDocument::fromJson(bytes);
        QCOMPARE(bundle[u"cluster"][u"nodes"][0][u"name"].toString(), u"node-a"_s);
        QCOMPARE(bundle[u"jobs"].toArray().size(), 3);
        QCOMPARE(bytes.count("DELETE /api/folders/late"), 1);
        QVERIFY(bytes.contains(id.toUtf8()));
        const QByteArray session = client.socketRequest({}).rawHeader("Authorization").mid(7);
        for (const QByteArray &secret : {password.toUtf8(), session, "in-the-"_ba})
            QVERIFY2(!bytes.contains(secret), bytes.constData());
    }

    /// The mock node supports sign-in and /api/cluster. Its other routes are missing or respond in another format.
    void versionMismatchIsReported_andNoPageHangs()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}});
        MainWindow &window = console.cluster->window();
        WAIT_TO_SEE(window, u"node-a runs 99.0.0, and this console is"_s);
        for (const Page *page : window.pageRegistry().pages()) {
            window.go(page->place().id);
            QTRY_VERIFY2_WITH_TIMEOUT(page->progress() != Page::Progress::Loading, qPrintable(page->place().id), timeoutMs);
        }
        QVERIFY(window.page(u"teams"_s)->error().detail.contains(u"older version"_s));
        QCOMPARE(requestOf(window.page(u"data-sources"_s)->error()).value_or(RequestInfo()).status, 200);
    }
};

QTEST_MAIN(tst_Errors)
#include "tst_errors.moc"
