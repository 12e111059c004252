// The start screen and the ways to sign in.
#include "client/fileio.h"
#include "keyboardreach.h"
#include "shell/clusterswindow.h"
#include "shell/connectpanel.h"
#include "shellkit.h"

#include <QDesktopServices>
#include <QNetworkReply>
#include <QUrlQuery>

using namespace mdash;
using namespace mdash::console;
using namespace mdash::console::shelltest;

namespace {

/// Simulates the browser's redirect to the callback port of @p page. Returns the console's HTTP status.
int comeBack(const QUrl &page, const QString &query)
{
    QNetworkAccessManager browser;
    const QNetworkReply *reply =
        browser.get(QNetworkRequest(u"http://127.0.0.1:%1/?%2"_s.arg(QUrlQuery(page).queryItemValue(u"port"_s), query)));
    return QTest::qWaitFor([reply] { return reply->isFinished(); }, timeoutMs)
               ? reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt()
               : -1;
}

} // namespace

/// A mock of the desktop's web browser.
class TestBrowser : public QObject
{
    Q_OBJECT

public:
    TestBrowser() { QDesktopServices::setUrlHandler(u"http"_s, this, "open"); }
    ~TestBrowser() override { QDesktopServices::unsetUrlHandler(u"http"_s); }
    QUrl page;

public Q_SLOTS:
    void open(const QUrl &url) { page = url; }
};

class tst_SignIn : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void theStartScreenAsksOnlyForAddressAndCredentials()
    {
        const QTemporaryDir folder;
        WindowManager windowManager({}, folder.path());
        QVERIFY(windowManager.start() == nullptr);
        auto &start = shown<ClustersWindow>();
        QStringList fields;
        for (const QWidget *each : start.findChildren<QWidget *>()) {
            if (each->isVisible() && isOneOf<QLineEdit, QComboBox, RowsView>(each))
                fields.append(each->objectName());
        }
        QCOMPARE(fields, (QStringList{u"nodes"_s, u"user"_s, u"secret"_s}));
        saveScreenshots(start, u"start"_s);
        press(start, u"Advanced"_s);
        QVERIFY(part<QLineEdit>(start, u"authority"_s).isVisible());
        saveScreenshots(start, u"start-advanced"_s);

        part<QLineEdit>(start, u"nodes"_s).setText(nodeUrl());
        part<QLineEdit>(start, u"user"_s).setText(u"admin"_s);
        enter(start, u"secret"_s, password);

        WAIT_TO_SEE(shown<MainWindow>(), u"1 of 1 up"_s);
        QCOMPARE(shown<MainWindow>().url().profile, QUrl(nodeUrl()).authority());
        windowManager.signOut();
    }

    void browserSignInReturnsACode()
    {
        TestBrowser browser;
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}}, {}, {});
        MainWindow &window = console.cluster->window();
        const auto begin = [&] {
            press(window, u"Open the browser"_s);
            return u"state="_s + QUrlQuery(browser.page).queryItemValue(u"state"_s);
        };
        part<QComboBox>(window.connectPanel(), u"kind"_s).setCurrentText(u"Browser"_s);
        const QString code = u"&code="_s + qEnvironmentVariable("MDASH_CODE"), first = begin();
        QCOMPARE(browser.page.toString(QUrl::RemoveQuery), nodeUrl() + u"/user/console"_s);
        saveScreenshots(window, u"browser"_s);
        QCOMPARE(comeBack(browser.page, first + u"&error=denied"_s), 200);
        WAIT_TO_SEE(window, u"denied in the browser"_s);

        const QString second = begin();
        QCOMPARE(comeBack(browser.page, first + code), 400);
        QCOMPARE(comeBack(browser.page, code), 400);
        QCOMPARE(comeBack(browser.page, second + code), 200);
        QTRY_COMPARE_WITH_TIMEOUT(console.cluster->client().state().phase, Phase::Online, timeoutMs);
        QCOMPARE(console.cluster->client().state().user, u"kim"_s);

        BrowserSignIn late;
        std::optional<ErrorCode> reason;
        connect(&late, &BrowserSignIn::failed, this, [&reason](const Error &error) { reason = error.code; });
        QVERIFY(late.start(QUrl(nodeUrl()), std::chrono::milliseconds(1)));
        QTRY_VERIFY(reason == ErrorCode::Timeout && !late.isWaiting());
    }

    void anEncryptedKeyPromptsForItsPassphrase()
    {
        const QTemporaryDir folder;
        const QString files = qEnvironmentVariable("MDASH_FILES");
        QVERIFY(ProfileStore(folder.path())
                    .put({.name = u"lab"_s,
                          .nodes = {nodeUrl()},
                          .user = u"admin"_s,
                          .caFile = files + u"/ca.pem"_s,
                          .certificateFile = files + u"/server.pem"_s,
                          .keyFile = files + u"/locked.key"_s}));
        WindowManager windowManager({.profile = u"lab"_s}, folder.path());
        QVERIFY(windowManager.start() == nullptr);
        auto &list = shown<ClustersWindow>();
        WAIT_TO_SEE(list, u"locked.key is encrypted"_s);
        enter(list, u"passphrase"_s, u"wrong"_s);
        WAIT_TO_SEE(list, u"Could not decrypt"_s);
        enter(list, u"key"_s, files + u"/huge.key"_s);
        WAIT_TO_SEE(list, u"huge.key is too large"_s);
        part<QLineEdit>(list, u"key"_s).setText(files + u"/locked.key"_s);
        part<QLineEdit>(list, u"secret"_s).setText(password);

        enter(list, u"passphrase"_s, u"open sesame"_s);

        WAIT_TO_SEE(shown<MainWindow>(), u"1 of 1 up"_s);
        windowManager.signOut();
        QVERIFY(!readSmallFile(folder.filePath(u"profiles.json"_s)).value_or("sesame").contains("sesame"));
    }

    void aPasswordMissingFromTheKeychainIsPromptedFor()
    {
        const Started console({.name = u"lab"_s, .nodes = {nodeUrl()}, .keepsSecret = true}, {}, {});
        MainWindow &window = console.cluster->window();
        QTRY_COMPARE_WITH_TIMEOUT(console.cluster->client().state().phase, Phase::SignInNeeded, timeoutMs);
        enter(window.connectPanel(), u"secret"_s, password);
        WAIT_TO_SEE(window, u"1 of 1 up"_s);
    }
};

QTEST_MAIN(tst_SignIn)
#include "tst_signin.moc"
