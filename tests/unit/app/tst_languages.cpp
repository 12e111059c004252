#include "base/usertextjson.h"
#include "client/nodeerror.h"
#include "languages/servertexts.h"
#include "pagelist.h"
#include "shell/mainwindow.h"
#include "shell/uilanguage.h"
#include "support/sourcepath.h"

#include <QAbstractItemModel>
#include <QAction>
#include <QApplication>
#include <QHeaderView>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTabBar>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;

namespace {

/// Wraps in
class PseudoLanguage final : public QTranslator
{
public:
    PseudoLanguage() { QCoreApplication::installTranslator(this); }
    bool isEmpty() const override { return false; }
    QString translate(const char *context, const char *english, const char *note, int count) const override
    {
        const bool isKnown = !m_german.translator().translate(context, english, note, count).isEmpty();
        return isKnown ? u"⟦%1⟧"_s.arg(QString::fromUtf8(english)) : QString();
    }

private:
    mutable Language m_german{{u"de"_s}};
};

QString settingsFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation);
}

struct WholeConsole
{
    WholeConsole() { window.pageRegistry().createAll(); }

    QTemporaryDir folder;
    ClusterClient client{folder.filePath(u"certificates.json"_s)};
    WriteGuard guard{client, WriteGuard::Policy::RequiresReason};
    ClusterStatusFeed statusFeed{client};
    Jobs jobs;
    Preferences preferences{settingsFolder()};
    Keychain keychain;
    MainWindow window{
        Profile(), client, guard, statusFeed, jobs, preferences, pageSource({client, statusFeed, jobs, preferences, keychain})};
};

QStringList textsBelow(const QObject &parent)
{
    QStringList texts;
    for (const QObject *object : parent.findChildren<QObject *>()) {
        if (object->objectName().startsWith("qt_"_L1) || qobject_cast<QTabBar *>(object->parent())) // Qt provides their texts
            continue;
        for (const char *name : {"text", "title", "windowTitle", "toolTip", "placeholderText", "accessibleName", "currentText"})
            texts.append(object->property(name).toString());
    }
    for (const QHeaderView *header : parent.findChildren<QHeaderView *>()) {
        for (int i = 0; i < header->count(); ++i)
            texts.append(header->model()->headerData(i, header->orientation()).toString());
    }
    return texts;
}

QAction *actionNamed(const QWidget &window, const QString &text)
{
    const QList<QAction *> actions = window.findChildren<QAction *>();
    return actions.value(std::ranges::find(actions, text, &QAction::text) - actions.begin());
}

} // namespace

class tst_Languages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("XDG_CONFIG_HOME", m_settings.path().toUtf8());
        qputenv("LC_ALL", "C.UTF-8");
    }
    void cleanup() { QFile::remove(Preferences::fileIn(settingsFolder())); }

    void nearest_hasTheSameLanguageAndScript()
    {
        QCOMPARE(Language::nearest(u"de-AT"_s), u"de"_s);
        QCOMPARE(Language::nearest(u"en-US"_s), u"en"_s);
        QCOMPARE(Language::nearest(u"zh-Hans"_s), u"zh-CN"_s);
        for (const QString &other : {u"zh-TW"_s, u"no tag"_s, u"../de"_s, QString()})
            QVERIFY2(!Language::nearest(other), qPrintable(other));
    }

    void pseudoLanguage_leavesNoEnglishInTheWindow()
    {
        const PseudoLanguage pseudo;
        const WholeConsole whole;
        QStringList allowed{QDateTime::currentDateTime().timeZoneAbbreviation(), u"https://node-a:3000"_s};
        allowed.append({u"Scroll Left"_s, u"Scroll Right"_s}); // tab bar buttons, which Qt translates
        for (const QString &tag : Language::tags())
            allowed.append(Language({tag}).name());
        const QStringList texts = textsBelow(whole.window);
        QVERIFY(texts.filter(u"⟦"_s).size() > 100);
        QStringList bare;
        for (QString text : texts) {
            if (!allowed.contains(text) &&
                text.remove(QRegularExpression(u"⟦.*⟧|<[^>]*>"_s)).contains(QRegularExpression(u"[A-Za-z]{3}"_s)))
                bare.append(text);
        }
        QVERIFY2(bare.isEmpty(), qPrintable(bare.join(u'\n')));
    }

    void menu_keepsTheLanguageForTheNextStart()
    {
        {
            const WholeConsole english;
            QAction *german = actionNamed(english.window, u"Deutsch"_s);
            QVERIFY(german);
            german->trigger();
        }
        const UiLanguage language({});
        const WholeConsole next;
        QVERIFY(actionNamed(next.window, u"Konsole &beenden"_s));
        QCOMPARE(QCoreApplication::translate("QPlatformTheme", "Cancel"), u"Abbrechen"_s);
    }

    void serverText_isFormattedAsInTheBrowser_data()
    {
        QTest::addColumn<QJsonObject>("patterns");
        QTest::addColumn<QByteArray>("vector");
        QFile file(sourcePath(u"tests/vectors/servertexts.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QJsonDocument vectors = QJsonDocument::fromJson(file.readAll());
        for (const QJsonValue each : vectors[u"cases"].toArray())
            QTest::newRow(qPrintable(each[u"case"].toString()))
                << vectors[u"patterns"].toObject() << QJsonDocument(each.toObject()).toJson();
    }

    void serverText_isFormattedAsInTheBrowser()
    {
        QFETCH(QJsonObject, patterns);
        QFETCH(QByteArray, vector);
        const auto document = JsonDocument::parse(vector.toStdString());
        QVERIFY(document);
        const auto patternOf = [&](const QString &id) {
            return patterns.contains(id) ? std::optional(patterns.value(id).toString()) : std::nullopt;
        };
        const UserText text = withTranslation(u"English"_s, document->root()["translation"]);
        QCOMPARE(formatText(text, patternOf), document->root()["shown"].text(u"English"_s));
    }

    void errorResponse_isTranslatedByItsIds()
    {
        const UiLanguage language(u"de"_s);
        const auto shown = [](const char *body) { return errorIn({.status = 400, .body = body}).detail.english(); };
        QCOMPARE(shown(R"({"message":"bad request data","translation":{"id":"http.badRequestData","args":[]},)"
                       R"("error":"Data source not found","errorTranslation":{"id":"datasources.notFound","args":[]}})"),
                 u"Ungültige Angaben: Datenquelle nicht gefunden"_s);
        QCOMPARE(shown(R"({"message":"Data source not found"})"), u"Data source not found"_s);
        QCOMPARE(shown(R"({"message":"Of a newer node","translation":{"id":"future.unknown","args":[]}})"), u"Of a newer node"_s);
    }

private:
    QTemporaryDir m_settings;
};

QTEST_MAIN(tst_Languages)
#include "tst_languages.moc"
