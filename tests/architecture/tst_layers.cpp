#include "support/sourcepath.h"

#include <QDirIterator>
#include <QFile>
#include <QLibraryInfo>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::Literals::StringLiterals;

namespace {

/// One row of the table in docs/architecture.md.
struct Part
{
    QString name;
    QList<QRegularExpression> files;
    QStringList mayInclude;
};

/// `server/features/*/*store.{h,cpp}` as a pattern for whole paths: ** crosses folders, * does not.
QRegularExpression patternOf(const QString &glob)
{
    QString text = QRegularExpression::escape(glob);
    text.replace(u"\\{h\\,cpp\\}"_s, u"(h|cpp)"_s);
    text.replace(u"\\*\\*"_s, u".+"_s).replace(u"\\*"_s, u"[^/]+"_s);
    return QRegularExpression(QRegularExpression::anchoredPattern(text));
}

QList<Part> readTable()
{
    QFile page(mdash::sourcePath(u"docs/architecture.md"));
    QList<Part> parts;
    if (!page.open(QIODevice::ReadOnly))
        return parts;
    const QString text = QString::fromUtf8(page.readAll());
    const QString section = text.section(u"## Who may include whom"_s, 1).section(u"\n## "_s, 0, 0);
    static const QRegularExpression code(u"`([^`]+)`"_s);
    for (const QString &line : section.split(u'\n')) {
        const QStringList cells = line.split(u'|');
        if (cells.size() != 5 || !cells[2].contains(u'`'))
            continue;
        Part part{.name = cells[1].trimmed(), .mayInclude = cells[3].simplified().split(u' ', Qt::SkipEmptyParts)};
        for (auto it = code.globalMatch(cells[2]); it.hasNext();)
            part.files.append(patternOf(it.next().captured(1)));
        parts.append(part);
    }
    return parts;
}

/// The first row that names @p path; rows stand from the particular to the general.
const Part *partOf(const QList<Part> &parts, const QString &path)
{
    for (const Part &part : parts) {
        for (const QRegularExpression &pattern : part.files) {
            if (pattern.match(path).hasMatch())
                return &part;
        }
    }
    return nullptr;
}

QStringList sources()
{
    QStringList paths;
    const QDir root(mdash::sourcePath());
    for (const QString &folder : {u"shared"_s, u"server"_s, u"app"_s}) {
        QDirIterator it(root.filePath(folder), {u"*.h"_s, u"*.cpp"_s}, QDir::Files, QDirIterator::Subdirectories);
        while (it.hasNext()) {
            const QString path = root.relativeFilePath(it.next());
            if (!path.contains("node_modules"_L1))
                paths.append(path);
        }
    }
    return paths;
}

/// Path in the tree of what `#include "…"` in @p from means; empty if it is not ours.
QString resolve(const QString &from, const QString &included)
{
    const QDir root(mdash::sourcePath());
    for (const QString &base : {u"shared/"_s, from.section(u'/', 0, 0) + u'/', u"server/"_s, from.section(u'/', 0, -2) + u'/'}) {
        if (QFile::exists(root.filePath(base + included)))
            return base + included;
    }
    return {};
}

QString textOf(const QString &path)
{
    QFile file(mdash::sourcePath(path));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

struct Include
{
    QString path, target; // in the tree
};

/// Every `#include "…"` of ours.
QList<Include> includes()
{
    static const QRegularExpression include(u"^#include \"([^\"]+)\""_s, QRegularExpression::MultilineOption);
    QList<Include> all;
    for (const QString &path : sources()) {
        for (auto it = include.globalMatch(textOf(path)); it.hasNext();) {
            if (const QString target = resolve(path, it.next().captured(1)); !target.isEmpty())
                all.append({path, target});
        }
    }
    return all;
}

/// The feature that a file belongs to, such as "identity/quotas", or "alerting/." in a domain's own directory. Empty if none.
bool isMigration(const QString &path)
{
    return path.endsWith("migration.cpp"_L1) || path.endsWith("migration.h"_L1);
}

QString featureOf(const QString &path)
{
    const QStringList names = path.split(u'/');
    if (!path.startsWith("server/features/"_L1) || names.size() < 4)
        return {};
    return names[2] + u'/' + (names.size() > 4 ? names[3] : u"."_s);
}

/// All features in the order of the table in docs/architecture.md.
QStringList readFeatureOrder()
{
    const QString section = textOf(u"docs/architecture.md"_s).section(u"## Which feature may use which"_s, 1).section(u"\n## "_s, 0, 0);
    static const QRegularExpression code(u"`([^`]+)`"_s);
    QStringList features;
    for (const QString &line : section.split(u'\n')) {
        const QStringList cells = line.split(u'|');
        for (auto it = code.globalMatch(cells.size() == 4 ? cells[2] : QString()); it.hasNext();)
            features.append(cells[1].trimmed() + u'/' + it.next().captured(1));
    }
    return features;
}

} // namespace

class tst_Layers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void table_namesOnlyKnownParts()
    {
        const QList<Part> parts = readTable();
        QVERIFY(parts.size() > 10);
        for (const Part &part : parts) {
            for (const QString &other : part.mayInclude)
                QVERIFY2(std::any_of(parts.begin(), parts.end(), [&](const Part &each) { return each.name == other; }), qPrintable(part.name + u": "_s + other));
        }
    }

    void everyFileBelongsToAPart()
    {
        const QList<Part> parts = readTable();
        for (const QString &path : sources())
            QVERIFY2(partOf(parts, path), qPrintable(path));
    }

    void includes_areAllowedByTheTable()
    {
        const QList<Part> parts = readTable();
        QStringList violations;
        for (const auto &[path, target] : includes()) {
            const Part *own = partOf(parts, path), *other = partOf(parts, target);
            if (own && other && other != own && !own->mayInclude.contains(other->name))
                violations.append(u"%1 (%2) includes %3 (%4)"_s.arg(path, own->name, target, other->name));
        }
        QVERIFY2(violations.isEmpty(), qPrintable(violations.join(u'\n')));
    }

    void featureTable_listsExactlyTheFeatures()
    {
        QStringList found;
        for (const QString &path : sources())
            found.append(featureOf(path));
        found.removeAll(QString());
        found.removeDuplicates();
        found.sort();
        QStringList listed = readFeatureOrder();
        listed.sort();
        QVERIFY(found.size() > 50);
        QCOMPARE(listed.join(u' '), found.join(u' '));
    }

    void features_includeOnlyThoseBeforeThem()
    {
        const QStringList order = readFeatureOrder();
        QStringList violations;
        for (const auto &[path, target] : includes()) {
            if (const QString own = featureOf(path); !own.isEmpty() && order.indexOf(featureOf(target)) > order.indexOf(own))
                violations.append(path + u" includes "_s + target);
        }
        QVERIFY2(violations.isEmpty(), qPrintable(violations.join(u'\n')));
    }

    void everyDomainHasAReadme()
    {
        const QDir features(mdash::sourcePath(u"server/features"));
        for (const QString &domain : features.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            QVERIFY2(features.exists(domain + u"/README.md"_s), qPrintable(domain));
    }

    void pages_includeNoOtherPage()
    {
        const auto pageOf = [](const QString &path) { return path.startsWith("app/pages/"_L1) ? path.section(u'/', 2, 2) : QString(); };
        for (const auto &[path, target] : includes()) {
            if (const QString page = pageOf(path), other = pageOf(target); !page.isEmpty() && !other.isEmpty())
                QVERIFY2(page == other, qPrintable(path + u" includes "_s + target));
        }
    }

    void clientAndModels_needNoWidgets()
    {
        const QDir widgets(QLibraryInfo::path(QLibraryInfo::HeadersPath) + u"/QtWidgets"_s);
        QVERIFY(widgets.exists(u"QWidget"_s));
        static const QRegularExpression include(u"^#include <(?:QtWidgets/)?(Q\\w+)>"_s, QRegularExpression::MultilineOption);
        for (const QString &path : sources()) {
            if (!path.startsWith("app/client/"_L1) && !path.startsWith("app/models/"_L1))
                continue;
            for (auto it = include.globalMatch(textOf(path)); it.hasNext();) {
                const QString header = it.next().captured(1);
                QVERIFY2(!widgets.exists(header), qPrintable(path + u" includes "_s + header));
            }
        }
    }

    /// platform/work/continuation.h says why.
    void continuations_areNotQts()
    {
        static const QRegularExpression call(uR"(^(?!\s*//).*((\.|->)(then|onFailed|onCanceled)|QtFuture::when\w+)\()"_s,
                                             QRegularExpression::MultilineOption);
        for (const QString &path : sources())
            QVERIFY2(!textOf(path).contains(call), qPrintable(path + u": use whenFinished()"_s));
    }

    /// Two headers that define `mdash::X` compile, link, and run the other one's destructor.
    void outbox_isWrittenOnlyByItsStore()
    {
        static const QRegularExpression write(uR"((INTO|UPDATE|DELETE FROM) alert_outbox\b|Rows\([^;]*u"alert_outbox")"_s);
        for (const QString &path : sources())
            QVERIFY2(path.contains("/outbox/outbox"_L1) || !textOf(path).contains(write), qPrintable(path + u": use OutboxStore"_s));
    }

    void integrationTypes_areNamedOnlyInTheirOwnFile()
    {
        static const QRegularExpression declaration(uR"(\.type = ("[\w-]+"))"_s), comment(u"// .*"_s);
        const QStringList ordinaryWords{uR"("email")"_s, uR"("teams")"_s};
        QHash<QString, QString> fileOf;
        for (const QString &path : sources().filter(u"/integrations/types/"_s)) {
            if (const QString name = declaration.match(textOf(path)).captured(1); !name.isEmpty() && !ordinaryWords.contains(name))
                fileOf.insert(name, path);
        }
        QVERIFY(fileOf.size() > 20);
        const QRegularExpression names(fileOf.keys().join(u'|'));
        for (const QString &path : sources().filter(u"server/"_s)) {
            for (const QRegularExpressionMatch &match : names.globalMatch(isMigration(path) ? QString() : textOf(path).remove(comment)))
                QCOMPARE(path, fileOf[match.captured()]);
        }
    }

    void earlierReleases_areNamedOnlyInMigrations()
    {
        static const QRegularExpression release(uR"((?<![\d.\x22])0\.\d\.0(?!\.\d)|[Rr]elease [2-4]\b)"_s);
        for (const QString &path : sources()) {
            if (!isMigration(path) && !path.contains("/previousrelease."_L1))
                QVERIFY2(!textOf(path).contains(release), qPrintable(path));
        }
    }

    void classNames_areGivenOnce()
    {
        static const QRegularExpression definition(u"^(?:class|struct|enum class) (\\w+)(?: final)?(?: :[^;]*)?\\n?\\s*\\{"_s,
                                                   QRegularExpression::MultilineOption);
        QHash<QString, QString> definedIn;
        QStringList twice;
        for (const QString &path : sources()) {
            if (!path.endsWith(".h"_L1))
                continue;
            const QString text = textOf(path);
            for (auto it = definition.globalMatch(text); it.hasNext();) {
                const auto match = it.next();
                const QString space = text.first(match.capturedStart()).section(u"\nnamespace "_s, -1).section(u' ', 0, 0);
                const QString name = space + u"::"_s + match.captured(1);
                if (const QString other = definedIn.value(name, path); other != path)
                    twice.append(u"%1: %2 and %3"_s.arg(name, other, path));
                definedIn.insert(name, path);
            }
        }
        QVERIFY(definedIn.size() > 100);
        QVERIFY2(twice.isEmpty(), qPrintable(twice.join(u'\n')));
    }
};

QTEST_APPLESS_MAIN(tst_Layers)
#include "tst_layers.moc"
